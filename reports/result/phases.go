package result

import (
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
)

// Phase has the metrics of one phase of a run. Its Class describes the requests that arrived in it, whenever they ended,
// so that a backlog counts against the phase that caused it. The rates count what ended during the phase.
type Phase struct {
	Class
	Settings string `json:"settings,omitempty"` // the settings of the phase, as in "theta=0.99,read=0.2"
	FromNS   int64  `json:"from_ns"`            // when it began, counted from the start of the clients
	ToNS     int64  `json:"to_ns"`              // when it was to end
	WindowNS int64  `json:"window_ns"`          // the part of it that was measured; 0 if it lies within the warm-up, or was not reached

	Throughput Interval `json:"throughput"`        // the commits per second of that part
	Goodput    *float64 `json:"goodput,omitempty"` // with deadlines: those of them that were in time
	TurnedAway uint64   `json:"turned_away"`       // open loop: the arrivals rejected at the --max-open limit

	Backlog  *PhaseBacklog `json:"backlog,omitempty"` // open loop: the backlog that grew during the phase, if one did
	OverTime OverTime      `json:"over_time"`         // the time series from its beginning, including any warm-up
}

// PhaseBacklog describes a backlog that has grown during a phase by more than chance explains.
type PhaseBacklog struct {
	Before  uint64 `json:"before"`   // the requests that were queued or in progress when the phase began
	After   uint64 `json:"after"`    // those when it ended
	LastsNS int64  `json:"lasts_ns"` // the time from then until the backlog was near its former level, or until the end of the run
	Drained bool   `json:"drained"`  // whether it got back to that level
}

// ChangesOverTime reports whether the run has several phases. Such a run is not meant to reach a steady state.
func (r *Result) ChangesOverTime() bool { return len(r.Phases) > 1 }

// PhaseClasses returns the measured phases as classes, named as in metric expressions and CSV: "phase:sale".
func (r *Result) PhaseClasses() (classes []Class) {
	for i := range r.Phases {
		if p := &r.Phases[i]; p.WindowNS > 0 {
			classes = append(classes, *p.asClass())
		}
	}
	return classes
}

func (p *Phase) asClass() *Class {
	k := p.Class
	k.Name = metric.PhasePrefix + k.Name
	return &k
}

// phaseOf returns the measured phase that a class such as "phase:sale" stands for, or nil.
func (r *Result) phaseOf(class string) *Phase {
	name, isPhase := strings.CutPrefix(class, metric.PhasePrefix)
	if !isPhase {
		return nil
	}
	i := slices.IndexFunc(r.Phases, func(p Phase) bool { return p.Name == name })
	if i < 0 || r.Phases[i].WindowNS == 0 {
		return nil
	}
	return &r.Phases[i]
}
