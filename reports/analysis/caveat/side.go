package caveat

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/peakload"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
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
	state := steady.Of(s.Runs...)
	all := slices.Concat(s.clientLimit(), s.shutOut(state), s.steadiness(state), s.overload(state), s.noFault(), s.freshKeys(), s.recovery(), s.losses(),
		s.neverRan(), s.peak(), s.phaseBacklog(), s.phaseChange(), s.ownHotSets())
	for i := range all {
		all[i].Side = s.Name
		if s.Runs[0].Phases != nil && conflictsWithPhases(all[i].Advice) {
			all[i].Advice = nil
		}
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
	} else if s.StalerThan(rival) {
		all = append(all, Caveat{Kind: Weaker, Detail: "stale reads"})
	}
	if s.Runs[0].RegionLoss != nil && rival.Runs[0].RegionLoss == nil {
		all = append(all, Caveat{Kind: Async})
	}
	if s.Runs[0].Unlogged() && !rival.Runs[0].Unlogged() {
		all = append(all, Caveat{Kind: Unlogged})
	}
	for i := range all {
		all[i].Side, all[i].Rival = s.Name, rival.Name
	}
	return all
}

// StalerThan reports whether s reads old snapshots at followers, while a rival with as much isolation does not.
func (s Side) StalerThan(rival Side) bool {
	return s.readsStale() && !rival.readsStale() && rival.level() >= min(s.level(), history.Serializable)
}

func (s Side) readsStale() bool {
	return slices.ContainsFunc(s.Runs, func(r *result.Result) bool { return r.FollowerReads != nil && r.FollowerReads.Transactions > 0 })
}

// IgnoresWorkload reports whether the protocol ran without a part of the workload's meaning that it cannot honour.
func (s Side) IgnoresWorkload() bool {
	_, found := note.Find(s.Runs[0].NoteDetails, note.WaitClauseIgnored, note.PrioritiesIgnored)
	return found
}

func (s Side) level() history.Level {
	level, _ := history.ParseLevel(s.Runs[0].Isolation.Promised) // no level, if it has none
	return level
}

// OfState returns the kind of caveat that says why runs do not measure a steady state, or "" if they do.
func OfState(s steady.State) Kind {
	return map[outcome.Outcome]Kind{
		outcome.NoProgress: Unstable, outcome.GrowingBacklog: Unstable, outcome.FailedCheck: Failed,
		outcome.TooShort: TooShort, outcome.Trend: Unsteady, outcome.ShortWindow: ShortWindow,
	}[(s.Outcome & (steady.Steadiness | outcome.FailedCheck)).Cause()]
}

// showing returns the runs that have a symptom. If some do not, it records their numbers in c.
func (s Side) showing(symptom outcome.Outcome, c *Caveat) []*result.Result {
	runs := slices.DeleteFunc(slices.Clone(s.Runs), func(r *result.Result) bool { return !r.Outcome().Has(symptom) })
	if len(runs) < len(s.Runs) {
		c.Affected, c.Seeds = len(runs), len(s.Runs)
	}
	return runs
}

// steadiness returns the caveat of the kind that OfState gives.
func (s Side) steadiness(state steady.State) List {
	c := Caveat{Kind: OfState(state)}
	if c.Kind == Unstable {
		s.showing(outcome.Unstable, &c)
	}
	switch {
	case c.Kind == "":
		return nil
	case c.Kind == Failed:
		c.Detail = string(state.Failure.Verdict)
	case state.Has(outcome.NoProgress):
		c.Detail = string(state.Evidence.Verdict)
	default:
		// An automatic length that is too short has reached its limit, so the run is far from steady state.
		c.Critical = c.Kind == ShortWindow && state.Evidence.Settings().ExtendsRequests
		c.Advice = state.Remedy
		c.Evidence, _ = note.Find(state.Evidence.NoteDetails, note.Unsteady)
	}
	return List{c}
}

// shutOut returns a caveat if some clients are never served. It has their mean number, in the runs that have any.
func (s Side) shutOut(state steady.State) List {
	if !state.Has(outcome.ShutOut) {
		return nil
	}
	c := Caveat{Kind: ShutOut, Clients: s.Runs[0].MostClients()}
	runs := s.showing(outcome.ShutOut, &c)
	for _, r := range runs {
		clients, _ := r.Measure(metric.All, metric.ShutOut)
		c.Value += clients / float64(len(runs))
	}
	c.Detail = runset.StarvationCause(groupIn(runs[0], ""))
	most, _ := runs[0].Measure(metric.All, metric.ShutOut)
	for i := range runs[0].Phases {
		p := &runs[0].Phases[i]
		if clients, _ := runs[0].Measure(metric.PhasePrefix+p.Name, metric.ShutOut); clients == most && p.ShutOut != nil {
			c.Group, c.Clients = metric.PhasePrefix+p.Name, p.Clients
			break
		}
	}
	return List{c}
}

// overload returns a caveat if most requests, or most of one class, are late. It is implied if the runs do not sustain their
// load.
func (s Side) overload(state steady.State) List {
	symptom := (state.Outcome & (outcome.MostlyLate | outcome.LateClass)).Cause()
	if symptom == 0 || state.Has(outcome.FallsBehind&^outcome.TooShort) {
		return nil
	}
	c := Caveat{Kind: Overloaded}
	runs := s.showing(symptom, &c)
	if symptom == outcome.LateClass {
		c.Group = runs[0].LateClasses()[0].Name
	}
	late := &result.LateMetric
	if c.Group == "" && runs[0].HasClasses() {
		late, c.Metric = &result.LateOverallMetric, metric.LateOverall
	}
	for _, r := range runs {
		c.Value += late.Value(r, cmp.Or(c.Group, metric.All)) / float64(len(runs))
	}
	if t := groupIn(runs[0], c.Group).Starvation.Threshold; t != nil {
		c.ThresholdNS = t.AfterNS
	}
	return List{c}
}

// noFault returns a caveat if a fault of the plan never took effect.
func (s Side) noFault() List {
	for _, r := range s.Runs {
		n, found := note.Find(r.NoteDetails, note.FaultNotStarted, note.FaultWithoutEffect)
		if !found || r.Verdict.Failed() {
			continue
		}
		c := Caveat{Kind: NoFault, Evidence: n}
		if _, finite := r.Measure(metric.All, metric.Makespan); n.Kind == note.FaultNotStarted && !finite {
			c.Advice = c.Advice.Set("duration", units.Duration(2*n.Args.Duration))
			if r.Settings().WasGiven("requests") {
				c.Advice = c.Advice.Omit("requests")
			}
		}
		return List{c}
	}
	return nil
}

// freshKeys returns a caveat if many attempts abort, and their retries then draw other keys. That spares a protocol the
// more conflicts, the sooner it aborts.
func (s Side) freshKeys() List {
	aborted, _ := metric.Mean(result.AbortRateMetric.Metric, s.Runs)
	if s.Runs[0].Setting("fresh-keys") != "true" || aborted < runset.Contended {
		return nil
	}
	return List{{Kind: FreshKeys, Value: aborted}}
}

// peak returns the caveats of a load that a search chose.
func (s Side) peak() (all List) {
	p := s.Runs[0].Peak
	if p == nil || steady.Of(s.Runs...).Has(outcome.Unstable) || s.Runs[0].Verdict.Failed() {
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

// ForMeasurement replaces the advice to let a prediction extend itself, because a measurement has a fixed length.
func ForMeasurement(caveats List, predicted []*result.Result) List {
	const factor = 4
	var longest time.Duration
	for _, r := range predicted {
		longest = max(longest, time.Duration(r.WarmupNS+r.WindowNS))
	}
	longer := note.Changes{}.Set("duration", units.Duration(max(factor*longest, time.Second).Round(time.Second)))
	if predicted[0].Settings().Duration == 0 {
		longer = longer.Omit("requests")
	}
	for i, c := range caveats {
		if slices.ContainsFunc(c.Advice, func(change note.Change) bool { return change.Setting == "extend" }) {
			caveats[i].Advice = longer
		}
	}
	return caveats
}
