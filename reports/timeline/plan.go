package timeline

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/reports"
	"interleave/reports/render/label"
	"interleave/reports/render/overview"
)

// Plan selects the runs and the time interval of a comparison's timeline. The interval is long enough
// to show how the runs differ, and short enough to distinguish attempts. Equal results give equal
// plans.
type Plan struct {
	Runs     []*reports.Result
	From, To event.Time
	title    string
	names    []string
	several  bool // the comparison has several seeds; the timeline shows only the first
}

const (
	maxRuns = 5
	// attemptsInLine limits the length of the time interval: even in the run with the most attempts, a client's
	// line has at most 15 attempts on average.
	attemptsInLine = 15
)

// NewPlan selects the runs for a timeline. With several protocols, it takes their runs in the configuration where
// they differ most. With one protocol, it takes that protocol's runs in several configurations. It returns nil if
// no run has a measurement window.
func NewPlan(o *overview.Overview) *Plan {
	p := &Plan{}
	if s := focus(o); s != nil {
		for _, e := range layout.Sampled(s.Entries, maxRuns) {
			name := cmp.Or(e.Label, e.Name)
			if !e.Serializable && s.Entries[0].Serializable {
				name += " (weaker than serializable)"
			}
			p.add(name, &e)
		}
		p.title = cmp.Or(s.Label, s.Title, label.KeysOf(s.Entries[0].Runs[0]))
	} else {
		for _, s := range layout.Sampled(o.Scenes, maxRuns) {
			name := cmp.Or(s.Entries[0].Label, s.Entries[0].Name)
			if s.Title != "" && len(o.Scenes) > 1 {
				name += ", " + cmp.Or(s.Label, s.Title)
			}
			p.add(name, &s.Entries[0])
		}
	}
	if len(p.Runs) == 0 {
		return nil
	}
	p.choose()
	return p
}

// focus returns the configuration that the timeline shows: the one with the largest relative difference in
// throughput between protocols, preferring configurations with a run in steady state. It returns nil if no
// configuration has protocols to compare.
func focus(o *overview.Overview) *overview.Scene {
	const steadyBonus = 2 // the maximum of difference, so that steady state always takes precedence
	var scene *overview.Scene
	most := 0.0
	for i := range o.Scenes {
		d := difference(&o.Scenes[i])
		if d > 0 && slices.ContainsFunc(o.Scenes[i].Entries, func(e overview.Entry) bool { return !e.Unsteady }) {
			d += steadyBonus
		}
		if d > most {
			scene, most = &o.Scenes[i], d
		}
	}
	return scene
}

// difference returns 1 + (max - min) / max over the throughputs in a configuration, or 0 if there is nothing to
// compare.
func difference(s *overview.Scene) float64 {
	least, most := s.Entries[0].Throughput.Mean, s.Entries[0].Throughput.Mean
	for i := range s.Entries {
		least, most = min(least, s.Entries[i].Throughput.Mean), max(most, s.Entries[i].Throughput.Mean)
	}
	if len(s.Entries) < 2 || most == 0 {
		return 0
	}
	return 1 + (most-least)/most
}

func (p *Plan) add(name string, e *overview.Entry) {
	if r := e.Runs[0]; r.WindowNS > 0 {
		p.Runs, p.names = append(p.Runs, r), append(p.names, name)
		p.several = p.several || len(e.Runs) > 1
	}
}

// choose sets the time interval, From and To. It starts after the shortest minimum warm-up of the runs, and its
// length is 1, 2 or 5 times a power of ten.
func (p *Plan) choose() {
	longest := time.Duration(p.Runs[0].WindowNS)
	length, warmup := time.Duration(math.MaxInt64), time.Duration(math.MaxInt64)
	for _, r := range p.Runs {
		warmup = min(warmup, r.Settings().Warmup)
		longest = min(longest, time.Duration(r.WindowNS))
		if perLine := r.AttemptsPerS / float64(clientsOf(r)); perLine > 0 {
			length = min(length, time.Duration(attemptsInLine/perLine*float64(time.Second)))
		}
	}
	length = min(length, longest)
	for unit := time.Duration(1); unit <= length; unit *= 10 {
		for _, n := range []time.Duration{1, 2, 5} {
			if n*unit <= length {
				p.To = event.Time(n * unit)
			}
		}
	}
	p.From = event.Time(warmup)
	p.To += p.From
}

func clientsOf(r *reports.Result) int { return max(r.Settings().Clients, 1) }

// Stretch returns a Keeper for the plan's interval, to record one run.
func (p *Plan) Stretch() *Stretch { return &Stretch{From: p.From, To: p.To} }

// Picture returns the timeline, given the recorded Stretch of each run.
func (p *Plan) Picture(kept []*Stretch) *Clients {
	c := &Clients{From: p.From, To: p.To}
	for i, r := range p.Runs {
		n := clientsOf(r)
		note := units.Rate(r.Throughput) + " txn/s"
		if p.several {
			note += ", seed " + r.Setting("seed")
		}
		if n > maxLines {
			note = fmt.Sprintf("%d of %d clients, ", maxLines, n) + note
		}
		c.Runs = append(c.Runs, Lines{Name: p.names[i], Note: note, Clients: n, Attempts: kept[i].Attempts, backoffs: kept[i].allBackoffs()})
	}
	c.Title = "Client timeline (" + plain(p.To.Sub(p.From)) + ")"
	if p.title != "" {
		c.Title += ", " + p.title
	}
	return c
}
