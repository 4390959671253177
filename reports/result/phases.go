package result

import (
	"cmp"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/percentile"
)

// Phase has the metrics of one phase of a run. Its Class describes the requests that arrived in it, whenever they ended,
// so that a backlog counts against the phase that caused it. The rates count what ended during the phase.
type Phase struct {
	Class
	Settings map[string]string `json:"settings,omitempty"`      // the settings that the phase gives, by name
	Rate     float64           `json:"rate,omitempty"`          // open loop: its arrival rate, whether given or that of the run
	Clients  int               `json:"clients" former:"absent"` // its active clients, whether given or those of the run
	FromNS   int64             `json:"from_ns"`                 // when it began, counted from the start of the clients
	ToNS     int64             `json:"to_ns"`                   // when it was to end
	WindowNS int64             `json:"window_ns"`               // the part of it that was measured; 0 if it lies within the warm-up, or was not reached

	Throughput Interval `json:"throughput"`        // the commits per second of that part
	Goodput    *float64 `json:"goodput,omitempty"` // with deadlines: those of them that were in time
	TurnedAway uint64   `json:"turned_away"`       // open loop: the arrivals rejected at the --max-open limit

	// ShutOut has the number of clients of a closed loop that the phase has shut out, by the class of their request.
	ShutOut map[string]uint64 `json:"shut_out,omitempty"`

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

// MostClients returns the number of clients, or with phases that of the phase that has the most.
func (r *Result) MostClients() int {
	most := 0
	for i := range r.Phases {
		most = max(most, r.Phases[i].Clients)
	}
	return cmp.Or(most, r.Settings().Clients)
}

// backlogSymptom returns the symptom of a run that ends with the backlog of a phase, or 0.
func (r *Result) backlogSymptom() outcome.Outcome {
	switch {
	case !r.ChangesOverTime() || r.findPhase((*Phase).leavesBacklog) == nil:
		return 0
	case r.Phases[len(r.Phases)-1].leavesBacklog():
		return outcome.OverCapacity
	default:
		return outcome.NoRecovery
	}
}

// findPhase returns the first phase that matches, or nil. Unlike slices.IndexFunc, it does not copy each phase, which would take
// most of the time of a report on hundreds of them.
func (r *Result) findPhase(matches func(*Phase) bool) *Phase {
	for i := range r.Phases {
		if matches(&r.Phases[i]) {
			return &r.Phases[i]
		}
	}
	return nil
}

func (p *Phase) leavesBacklog() bool { return p.Backlog != nil && !p.Backlog.Drained }

// endsUnfinished reports whether a class is a phase whose backlog is still there at the end of the run.
func (r *Result) endsUnfinished(k *Class) bool {
	p := r.phaseOf(k.Name)
	return p != nil && p.leavesBacklog() && k.Unfinished > 0
}

// cutsOff reports whether the latency m of a class would be noticeably higher if it included the requests that the end of the run cut
// off, at the ages that they had reached. A steady run makes up for those with the requests that began in its warm-up, but a
// phase does not.
func (r *Result) cutsOff(k *Class, m metric.Metric) bool {
	const noticeable = 1.05
	committed, unfinished := r.Histograms(k)
	all := percentile.Merge(committed, unfinished)
	p, isPercentile := metric.ParsePercentile(m.Name)
	// Requests that are old enough to raise the mean will end in the tail, even if they have not reached it yet.
	if (!isPercentile || p > 50) && all.Mean() > noticeable*committed.Mean() {
		return true
	}
	if m.Name == metric.Latency("max").Name {
		p, isPercentile = 100, true
	}
	return isPercentile && float64(all.At(p)) > noticeable*float64(committed.At(p))
}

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
	if p := r.findPhase(func(p *Phase) bool { return p.Name == name }); p != nil && p.WindowNS > 0 {
		return p
	}
	return nil
}
