package caveat

import (
	"slices"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/peakload"
	"interleave/internal/analysis/steady"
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
	all := slices.Concat(s.clientLimit(), s.state(), s.recovery(), s.losses(), s.neverRan(), s.peak())
	for i := range all {
		all[i].Side = s.Name
	}
	return all
}

// Against returns the respects in which a side does or guarantees less than its rival.
// Requests that miss their deadlines are not among them, because goodput counts those.
func Against(s, rival Side) List { return against(result.GoodputMetric.Metric, s, rival) }

func against(m metric.Metric, s, rival Side) List {
	all := s.otherWork(m, rival)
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

// ofState has the caveat of each kind of state that has one.
var ofState = map[steady.Kind]Kind{steady.ShortWindow: ShortWindow, steady.Unsteady: Unsteady, steady.TooShort: TooShort, steady.Unstable: Unstable}

// OfState returns the kind of caveat that runs in a state have, or "" if they have none.
func OfState(s steady.State) Kind {
	if s.Failure != nil && s.Kind != steady.Unstable {
		return Failed
	}
	return ofState[s.Kind]
}

// state returns the most serious reason why the runs do not measure a steady state.
func (s Side) state() List {
	state := steady.Of(s.Runs...)
	c := Caveat{Kind: OfState(state)}
	switch {
	case c.Kind == "":
		return nil
	case c.Kind == Failed:
		c.Detail = string(state.Failure.Verdict)
	case state.Evidence.Verdict.NoProgress():
		c.Detail = string(state.Evidence.Verdict)
	default:
		c.Advice = state.Remedy
	}
	return List{c}
}

// peak returns the caveats of a load that a search chose.
func (s Side) peak() (all List) {
	p := s.Runs[0].Peak
	if p == nil || steady.Of(s.Runs...).Kind == steady.Unstable || s.Runs[0].Verdict.Failed() {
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
