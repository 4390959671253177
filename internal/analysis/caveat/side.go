package caveat

import (
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/peakload"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/note"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

// Side is one or more runs that differ only in their seeds, with the name under which they are shown.
type Side struct {
	Name string
	Runs []*result.Result
}

// Of returns the caveats that a side has whatever it is compared with.
func Of(s Side) List {
	all := slices.Concat(s.clientLimit(), s.state(), s.losses(), s.neverRan(), s.peak())
	for i := range all {
		all[i].Side = s.Name
	}
	return all
}

// Against returns the respects in which a side does or guarantees less than its rival.
func Against(s, rival Side) List {
	all := s.otherWork(rival)
	// As in every ranking, serializability and strict serializability count as equal.
	if level := s.level(); level < min(rival.level(), history.Serializable) {
		all = append(all, Caveat{Kind: Weaker, Detail: s.Runs[0].Isolation.Promised})
	}
	if s.Runs[0].RegionLoss != nil && rival.Runs[0].RegionLoss == nil {
		all = append(all, Caveat{Kind: Async})
	}
	for i := range all {
		all[i].Side, all[i].Rival = s.Name, rival.Name
	}
	return all
}

func (s Side) level() history.Level {
	level, _ := history.ParseLevel(s.Runs[0].Isolation.Promised) // no level, if it has none
	return level
}

// state returns the most serious reason why the runs do not measure a steady state.
func (s Side) state() List {
	if r := runset.FirstCollapsed(s.Runs); r != nil {
		c := Caveat{Kind: Unstable}
		if r.Verdict.NoProgress() {
			c.Detail = string(r.Verdict)
		}
		return List{c}
	}
	if at := slices.IndexFunc(s.Runs, func(r *result.Result) bool { return r.Verdict.Failed() }); at >= 0 {
		return List{{Kind: Failed, Detail: string(s.Runs[at].Verdict)}}
	}
	// Like the test for steady state, that for a short window has false positives, so a few runs among many do not count.
	switch noted, advice := s.noted(note.Unsteady, note.WarmupTooShort, note.WindowTooShort); {
	case slices.ContainsFunc(s.Runs, runset.TooShort):
		return List{{Kind: TooShort, Advice: advice}}
	case runset.NotSteady(s.Runs):
		return List{{Kind: Unsteady, Advice: advice}}
	case 2*noted >= len(s.Runs):
		return List{{Kind: ShortWindow, Advice: advice}}
	default:
		return nil
	}
}

// noted counts the runs that have a note of one of the kinds, and returns the first advice of these notes.
func (s Side) noted(kinds ...note.Kind) (runs int, advice note.Changes) {
	for _, r := range s.Runs {
		notes := r.TypedNotes()
		if at := slices.IndexFunc(notes, func(n result.Note) bool { return slices.Contains(kinds, n.Kind) }); at >= 0 {
			runs++
			if advice == (note.Changes{}) {
				advice = notes[at].Args.Changes
			}
		}
	}
	return runs, advice
}

// peak returns the caveats of a load that a search chose.
func (s Side) peak() (all List) {
	p := s.Runs[0].Peak
	if p == nil || runset.FirstCollapsed(s.Runs) != nil || s.Runs[0].Verdict.Failed() {
		return nil
	}
	condition, _ := peakload.ParseCondition(p.SubjectTo) // nil if it names a metric that this build lacks
	if p.Shape == result.PeakNone {
		c := Caveat{Kind: NoPeak, Clients: p.Clients, Detail: p.SubjectTo}
		if at := slices.IndexFunc(condition, func(c metric.Comparison) bool { return peakload.TooRare(c.Metric, s.Runs[0]) }); at >= 0 {
			c.Group = condition[at].Metric.Class
		}
		return List{c}
	}
	if p.Shape == result.PeakKnee || p.Shape == result.PeakRising {
		all = List{{Kind: LowerBound, Clients: p.Clients, Value: p.Headroom, Detail: string(p.Limit)}}
	}
	for _, c := range condition {
		switch value, defined := metric.Mean(c.Metric, s.Runs); {
		case defined && !c.Holds(value):
			all = append(all, Caveat{Kind: MissedCondition, Metric: c.Metric.String(), Value: value, Detail: c.String()})
		case !defined && c.Metric.NeedsHistogram():
			all = append(all, Caveat{Kind: Undefined, Metric: c.Metric.String()})
		}
	}
	return all
}
