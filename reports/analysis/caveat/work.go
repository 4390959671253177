package caveat

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tally"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Two sides did the same work unless a share of their requests differs by more than runset.MaxExtraLoss plus this many
// standard errors.
const standardErrors = 3

// fewestRequests is the number of requests from which it is no accident that none of them committed.
const fewestRequests = 10

// groupIn returns a class or a zone of a run, or all its requests for "". A group that the run lacks is empty.
func groupIn(r *result.Result, group string) *result.Class {
	if k := r.MeasuredClass(cmp.Or(group, metric.All)); k != nil {
		return k
	}
	return &result.Class{}
}

// classesOf names the transaction classes of the sides. It returns only "", for all requests, if no side has several.
func classesOf(sides ...Side) (names []string) {
	if !slices.ContainsFunc(sides, func(s Side) bool { return len(s.Runs[0].Classes) > 1 }) {
		return []string{""}
	}
	for _, s := range sides {
		for i := range s.Runs[0].Classes {
			if name := s.Runs[0].Classes[i].Name; !slices.Contains(names, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// A count returns a number of requests of a group, and the number of which they are a share.
type count func(r *result.Result, k *result.Class) (part, whole uint64)

func ended(k *result.Class) uint64 { return k.Committed + k.RolledBack + k.GivenUp }

// lost counts the requests that were given up. Rejected arrivals have no class yet, so each class has its share of them.
func lost(r *result.Result, k *result.Class) (part, whole uint64) {
	rejected := uint64(float64(r.TurnedAway) * stats.Ratio(ended(k), r.Committed+r.RolledBack+r.GivenUp))
	return k.GivenUp + rejected, ended(k) + rejected
}

// rejected counts the rejected arrivals among the lost requests.
func rejected(r *result.Result, k *result.Class) (part, whole uint64) {
	all, _ := lost(r, k)
	return all - k.GivenUp, all
}

// rolledBack leaves out the requests that were given up, since these never got to decide.
func rolledBack(_ *result.Result, k *result.Class) (part, whole uint64) {
	return k.RolledBack, k.Committed + k.RolledBack
}

func endedByError(_ *result.Result, k *result.Class) (part, whole uint64) { return k.Errors, ended(k) }

func ofCommits(r *result.Result, k *result.Class) (part, whole uint64) {
	return k.Committed, r.Committed
}

// share is a count over all seeds.
type share struct {
	part, whole uint64
	seedError   float64 // the standard error by the variation between seeds
}

func (s Side) share(group string, of count) (sum share) {
	var seeds []float64
	for _, r := range s.Runs {
		part, whole := of(r, groupIn(r, group))
		sum.part += part
		sum.whole += whole
		seeds = append(seeds, stats.Ratio(part, whole))
	}
	_, sum.seedError = stats.MeanAndError(seeds)
	return sum
}

func (x share) value() float64 { return stats.Ratio(x.part, x.whole) }

// exceeds reports whether x is clearly more than margin above y. Requests can fail in bursts, so the variation between
// seeds counts if it is more than binomial.
func (x share) exceeds(y share, margin float64) bool {
	if x.whole == 0 || y.whole == 0 {
		return false
	}
	binomial := stats.DifferenceError(x.value(), float64(x.whole), y.value(), float64(y.whole))
	betweenSeeds := math.Sqrt(float64(x.seedError*x.seedError) + float64(y.seedError*y.seedError))
	return x.value()-y.value()-margin > standardErrors*max(binomial, betweenSeeds)
}

// losses returns the classes that never commit, and those that lose many requests.
func (s Side) losses() (all finding.Caveats) {
	if slices.ContainsFunc(s.Runs, func(r *result.Result) bool { return r.Verdict.Failed() }) {
		return nil // the failure explains them
	}
	for _, class := range classesOf(s) {
		keepsAborting := slices.ContainsFunc(s.Runs[0].NeverCommitted(), func(k result.Class) bool { return class == "" || k.Name == class })
		x, errors := s.share(class, lost), s.share(class, endedByError).value()
		if errors > 0 && errors+x.value() > outcome.MaxFailed {
			first, _ := note.Find(s.Runs[0].NoteDetails, finding.Errors)
			all = append(all, finding.Caveat{Kind: finding.Errors, Group: class, Value: errors, Evidence: first})
		}
		switch {
		case s.share(class, ofCommits).part == 0 && (keepsAborting || x.whole >= fewestRequests):
			all = append(all, finding.Caveat{Kind: finding.MissingClass, Group: class, Detail: s.mainReason(class)})
		case x.value() > runset.MaxExtraLoss:
			all = append(all, finding.Caveat{
				Kind: finding.GivenUp, Group: class, Value: x.value(), Rejected: s.share(class, rejected).value(), Detail: s.mainReason(class),
			})
		}
	}
	return all
}

// neverRan returns the classes of which some run drew no request, so that it measured another workload.
func (s Side) neverRan() (all finding.Caveats) {
	if slices.ContainsFunc(s.Runs, func(r *result.Result) bool { return r.Verdict.Failed() || r.Committed == 0 }) {
		return nil // these runs have a more serious caveat
	}
	classes := slices.DeleteFunc(classesOf(s), func(class string) bool { return !s.hasWeight(class) })
	var advice note.Changes
	first := s.Runs[0]
	plainLoop := first.Settings().Rate == 0 && first.Peak == nil && first.Measured == nil
	if plainLoop && !s.Dedicated() && first.Settings().Clients >= len(classes) {
		advice = advice.Set("dedicated-clients", "true")
	}
	for _, class := range classes {
		without := 0
		for _, r := range s.Runs {
			if groupIn(r, class).Requests() == 0 {
				without++
			}
		}
		if without > 0 {
			all = append(all, finding.Caveat{Kind: finding.NeverRan, Group: class, Value: float64(without) / float64(len(s.Runs)), Advice: advice})
		}
	}
	return all
}

// hasWeight reports whether a class is part of the workload's mix, since a result also lists the classes whose weight is 0. If the
// workload does not declare its weights, the class must have occurred in a run or in the pilot run, which searches for rare classes.
func (s Side) hasWeight(class string) bool {
	return slices.ContainsFunc(s.Runs, func(r *result.Result) bool {
		k := groupIn(r, class)
		inPilot := k.Starvation != nil && k.Starvation.Threshold != nil && k.Starvation.Threshold.UncontendedNS > 0
		return k.NeverDrawn || inPilot || k.Requests() > 0
	})
}

// Dedicated reports whether each class has its own clients. The mix of commits then follows from the speed of each class.
func (s Side) Dedicated() bool { return s.Runs[0].Settings().DedicatedClients }

// AgainstIn is Against for a comparison in one metric. With dedicated clients, the mix of commits does not affect the
// metric of a single class, whose clients do the same work on both sides.
func AgainstIn(m metric.Metric, s, rival Side) finding.Caveats {
	all := against(m, s, rival)
	if m.OfDeadlines() {
		all = append(all, s.longerDeadline(m, rival)...)
	}
	ofOneClass := m.PerClass && m.Class != metric.All && !strings.HasPrefix(m.Class, metric.ZonePrefix) && !m.OfPhase() || m.OfWorstClass()
	if ofOneClass && s.Dedicated() && rival.Dedicated() {
		return all.Without(finding.OtherMix)
	}
	return all
}

// mainReason names and defines the most frequent abort reason of a class, if aborts keep most of its requests from
// ending by themselves. A longer run does not help those.
func (s Side) mainReason(class string) string {
	r := s.Runs[0]
	k := groupIn(r, class)
	reasons := tally.NamesByCount(k.Aborts)
	if len(reasons) == 0 || k.GivenUp < k.Committed+k.RolledBack {
		return ""
	}
	return reasons[0] + " (" + r.DescribeReason(reasons[0]) + ")"
}

// otherWork returns the most serious respect in which s did less work than its rival, for a comparison in m.
func (s Side) otherWork(m metric.Metric, rival Side) finding.Caveats {
	// A miss counts against a rate or the missed share, but it makes a latency look too low.
	countsMisses := result.HasDeadlines(s.Runs[0], rival.Runs[0]) && (m.Unit == metric.Rate || m.OfDeadlines())
	uncounted := lost
	if countsMisses {
		uncounted = lostBeforeDeadline
	}
	// Both sides then finished a finite workload, and further rollbacks only found nothing left to do.
	sameCommits := runset.Committed(s.Runs) == runset.Committed(rival.Runs)
	dedicated := s.Dedicated() && rival.Dedicated()
	var all finding.Caveats
	for _, class := range classesOf(rival, s) {
		add := func(kind note.Kind, x, y share) {
			all = append(all, finding.Caveat{Kind: kind, Group: class, Value: x.value(), RivalValue: y.value(), Detail: s.mainReason(class)})
		}
		// A loss is no advantage in the metric that counts it.
		if x, y := s.share(class, uncounted), rival.share(class, uncounted); x.exceeds(y, runset.MaxExtraLoss) && m.Name != metric.Failed {
			add(finding.GivenUp, x, y)
		}
		if x, y := s.share(class, rolledBack), rival.share(class, rolledBack); x.exceeds(y, runset.MaxExtraLoss) && !sameCommits {
			add(finding.RolledBack, x, y)
		}
		// The margin shrinks for a rare class, or most of that class could vanish unnoticed.
		switch x, y := s.share(class, ofCommits), rival.share(class, ofCommits); {
		case x.part == 0 && min(float64(y.part), y.value()*float64(x.whole)) >= fewestRequests:
			add(finding.MissingClass, x, y)
		case (dedicated || countsMisses) && !s.slowerIn(class, rival): // its share fell only because other classes gained
		case countsMisses && !y.exceeds(x, y.value()*(1-y.value())/4):
			// Misses always shift the mix a little. A class is dropped if it loses about a quarter relative to the others.
		case y.exceeds(x, min(runset.MaxExtraLoss, y.value()/4)) && !s.heavierMix(rival):
			add(finding.OtherMix, x, y)
		}
	}
	// With dedicated clients, another mix is a consequence of transactions that do less, and must not hide them.
	if fewer := s.fewerWrites(rival); all == nil || dedicated && fewer != nil && len(all.Without(finding.OtherMix)) == 0 {
		return fewer
	}
	worst := all.ByKind()[0][0]
	if worst.Kind == finding.GivenUp && !countsMisses { // with deadlines, a rejected arrival is a miss
		worst.Rejected = s.share(worst.Group, rejected).value()
	}
	// A workload that drifts rolls back more in a longer run.
	own, other := ended(groupIn(s.Runs[0], "")), ended(groupIn(rival.Runs[0], ""))
	if _, drifts := note.Find(s.Runs[0].NoteDetails, finding.WorkloadDrifts); drifts && own > other && worst.Kind == finding.RolledBack {
		worst.Advice = note.Changes{}.Set("requests", strconv.FormatUint(own, 10))
	}
	return finding.Caveats{worst}
}

// fewerWrites finds a class whose transactions still commit but have lost their effect, as when an UPDATE matches no row.
// Neither sign suffices alone: an index saves operations, and a better commit protocol saves log entries. Both counts
// depend on the protocol, so different protocols are not compared.
func (s Side) fewerWrites(rival Side) finding.Caveats {
	const fewerEntries, fewerOperations, fewestCommits = 0.9, 0.8, 100
	entries := func(r *result.Result, _ *result.Class) (uint64, uint64) { return r.Resources.LogEntries, r.Committed }
	own, other := s.Runs[0], rival.Runs[0]
	if own.Settings().ProtocolLabel != other.Settings().ProtocolLabel || s.share("", entries).value() >= fewerEntries*rival.share("", entries).value() {
		return nil
	}
	for i := range own.Classes {
		x := &own.Classes[i]
		if y := other.Class(x.Name); y != nil && min(x.Committed, y.Committed) >= fewestCommits && x.OpsMean < fewerOperations*y.OpsMean {
			c := finding.Caveat{Kind: finding.FewerWrites, Value: x.OpsMean, RivalValue: y.OpsMean}
			if len(own.Classes) > 1 {
				c.Group = x.Name
			}
			return finding.Caveats{c}
		}
	}
	return nil
}

// slowerIn reports whether a class clearly has a lower throughput under s than under its rival.
func (s Side) slowerIn(class string, rival Side) bool {
	// As a share of the window's nanoseconds, the commits have the standard error of a Poisson process.
	rate := func(r *result.Result, k *result.Class) (uint64, uint64) { return k.Committed, uint64(r.WindowNS) }
	x, y := s.share(class, rate), rival.share(class, rate)
	return y.exceeds(x, float64(runset.MaxExtraLoss*y.value()))
}

// heavierMix reports whether the classes that take long have a larger share of the commits of s than of its rival's. Such
// a mix is no advantage: a protocol that starves its long transactions must not keep a faster one from winning.
func (s Side) heavierMix(rival Side) bool {
	both, excess := Side{Runs: slices.Concat(s.Runs, rival.Runs)}, 0.0
	for _, class := range classesOf(rival, s) {
		latency := both.share(class, func(_ *result.Result, k *result.Class) (uint64, uint64) {
			return uint64(k.Latency.SumNS), k.Committed
		})
		excess += float64((s.share(class, ofCommits).value() - rival.share(class, ofCommits).value()) * latency.value())
	}
	return excess > 0
}
