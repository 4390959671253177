// Package caveat detects what keeps a comparison from being taken at face value.
//
// A side of a comparison is a group of runs that differ only in their seeds. [Of] returns the caveats of one side, and
// [Against] those that it has beside another. Package rank adds those that depend on the metric, and decides the
// outcome. Package finding defines the kinds, with their wording and their severity.
package caveat

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/peakload"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/steady"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/history"
)

// Side is one or more runs that differ only in their seeds, with the name under which they are shown.
type Side struct {
	Name string
	Runs []*result.Result
}

// Of returns the caveats that a side has whatever it is compared with.
func Of(s Side) finding.Caveats {
	state := steady.Of(s.Runs...)
	all := slices.Concat(s.clientLimit(), s.shutOut(state), s.steadiness(state), s.overload(state), s.noFault(), s.freshKeys(), s.recovery(), s.losses(),
		s.neverRan(), s.peak(), s.phaseBacklog(), finding.Detect(s.Runs))
	for i := range all {
		all[i].Side = s.Name
		if s.Runs[0].Phases != nil && conflictsWithPhases(all[i].Advice) {
			all[i].Advice = nil
		}
	}
	return all.Judged(finding.Context{Runs: s.Runs})
}

// Against returns the respects in which a side does or guarantees less than its rival.
// Requests that miss their deadlines are not among them, because goodput counts those.
func Against(s, rival Side) finding.Caveats { return against(result.GoodputMetric.Metric, s, rival) }

func against(m metric.Metric, s, rival Side) finding.Caveats {
	all := s.otherWork(m, rival)
	// As in every ranking, serializability and strict serializability count as equal.
	if level := s.level(); level < min(rival.level(), history.Serializable) {
		all = append(all, finding.Caveat{Kind: finding.Weaker, Detail: s.Runs[0].Isolation.Promised})
	} else if s.StalerThan(rival) {
		all = append(all, finding.Caveat{Kind: finding.Weaker, Detail: "stale reads"})
	}
	if s.Runs[0].RegionLoss != nil && rival.Runs[0].RegionLoss == nil {
		all = append(all, finding.Caveat{Kind: finding.Async})
	}
	if s.Runs[0].Unlogged() && !rival.Runs[0].Unlogged() {
		all = append(all, finding.Caveat{Kind: finding.Unlogged})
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
	_, found := note.Find(s.Runs[0].NoteDetails, finding.WaitClauseIgnored, finding.PrioritiesIgnored)
	return found
}

func (s Side) level() history.Level {
	level, _ := history.ParseLevel(s.Runs[0].Isolation.Promised) // no level, if it has none
	return level
}

// OfState returns the kind of caveat that says why runs do not measure a steady state, or "" if they do.
func OfState(s steady.State) note.Kind {
	return map[outcome.Outcome]note.Kind{
		outcome.NoProgress: finding.Unstable, outcome.GrowingBacklog: finding.Unstable, outcome.FailedCheck: finding.Failed,
		outcome.TooShort: finding.TooShort, outcome.Trend: finding.Unsteady, outcome.ShortWindow: finding.ShortWindow,
	}[(s.Outcome & (steady.Steadiness | outcome.FailedCheck)).Cause()]
}

// showing returns the runs that have a symptom. If some do not, it records their numbers in c.
func (s Side) showing(symptom outcome.Outcome, c *finding.Caveat) []*result.Result {
	runs := slices.DeleteFunc(slices.Clone(s.Runs), func(r *result.Result) bool { return !r.Outcome().Has(symptom) })
	if len(runs) < len(s.Runs) {
		c.Affected, c.Seeds = len(runs), len(s.Runs)
	}
	return runs
}

// steadiness returns the caveat of the kind that OfState gives.
func (s Side) steadiness(state steady.State) finding.Caveats {
	c := finding.Caveat{Kind: OfState(state)}
	if c.Kind == finding.Unstable {
		s.showing(outcome.Unstable, &c)
	}
	switch {
	case c.Kind == "":
		return nil
	case c.Kind == finding.Failed:
		c.Detail = string(state.Failure.Verdict)
	case state.Has(outcome.NoProgress):
		c.Detail = string(state.Evidence.Verdict)
	default:
		c.Advice = state.Remedy
		c.Evidence, _ = note.Find(state.Evidence.NoteDetails, finding.Unsteady)
	}
	return finding.Caveats{c}
}

// shutOut returns a caveat if some clients are never served. It has their mean number, in the runs that have any.
func (s Side) shutOut(state steady.State) finding.Caveats {
	if !state.Has(outcome.ShutOut) {
		return nil
	}
	c := finding.Caveat{Kind: finding.ShutOut, Clients: s.Runs[0].MostClients()}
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
	return finding.Caveats{c}
}

// overload returns a caveat if most requests, or most of one class, are late. It is implied if the runs do not sustain their
// load.
func (s Side) overload(state steady.State) finding.Caveats {
	symptom := (state.Outcome & (outcome.MostlyLate | outcome.LateClass)).Cause()
	if symptom == 0 || state.Has(outcome.FallsBehind&^outcome.TooShort) {
		return nil
	}
	c := finding.Caveat{Kind: finding.Overloaded}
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
	return finding.Caveats{c}
}

// noFault returns a caveat if a fault of the plan never took effect.
func (s Side) noFault() finding.Caveats {
	for _, r := range s.Runs {
		n, found := note.Find(r.NoteDetails, finding.NoFault)
		if !found || r.Verdict.Failed() {
			continue
		}
		c := finding.Caveat{Kind: finding.NoFault, Evidence: n}
		_, finite := r.Measure(metric.All, metric.Makespan)
		if notStarted := n.Args.Duration > 0; notStarted && !finite {
			c.Advice = c.Advice.Set("duration", units.Duration(2*n.Args.Duration))
			if r.Settings().WasGiven("requests") {
				c.Advice = c.Advice.Omit("requests")
			}
		}
		return finding.Caveats{c}
	}
	return nil
}

// freshKeys returns a caveat if many attempts abort, and their retries then draw other keys. That spares a protocol the
// more conflicts, the sooner it aborts.
func (s Side) freshKeys() finding.Caveats {
	aborted, _ := metric.Mean(result.AbortRateMetric.Metric, s.Runs)
	if s.Runs[0].Setting("fresh-keys") != "true" || aborted < result.Contended {
		return nil
	}
	return finding.Caveats{{Kind: finding.FreshKeys, Value: aborted}}
}

// peak returns the caveats of a load that a search chose.
func (s Side) peak() (all finding.Caveats) {
	p := s.Runs[0].Peak
	if p == nil || steady.Of(s.Runs...).Has(outcome.Unstable) || s.Runs[0].Verdict.Failed() {
		return nil
	}
	condition, _ := peakload.ParseCondition(p.SubjectTo) // nil if it names a metric that this build lacks
	if p.Shape == result.PeakNone {
		c := finding.Caveat{Kind: finding.NoPeak, Clients: p.Clients, Detail: p.SubjectTo}
		if at := slices.IndexFunc(condition, func(c metric.Comparison) bool { return peakload.TooRare(c.Metric, s.Runs[0]) }); at >= 0 {
			c.Group = condition[at].Metric.Class
		}
		return finding.Caveats{c}
	}
	if p.Shape == result.PeakKnee || p.Shape == result.PeakRising {
		all = finding.Caveats{{Kind: finding.LowerBound, Clients: p.Clients, Value: p.Headroom, Detail: string(p.Limit)}}
	}
	for _, c := range condition {
		switch value, defined := metric.Mean(c.Metric, s.Runs); {
		case defined && !c.Holds(value):
			all = append(all, finding.Caveat{Kind: finding.MissedCondition, Metric: c.Metric.String(), Value: value, Detail: c.String()})
		case !defined && c.Metric.NeedsHistogram():
			all = append(all, finding.Caveat{Kind: finding.Undefined, Metric: c.Metric.String()})
		}
	}
	return all
}

// ForMeasurement replaces the advice to let a prediction extend itself, because a measurement has a fixed length.
func ForMeasurement(caveats finding.Caveats, predicted []*result.Result) finding.Caveats {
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
