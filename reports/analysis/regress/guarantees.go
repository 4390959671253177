package regress

import (
	"maps"
	"math"
	"slices"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

// checkGuarantees records what the new side of a configuration guarantees less than the old one. It does not depend on the
// digests, because a protocol can withdraw a promise without changing an event.
func (rep *Report) checkGuarantees(pairs []pair) {
	old, new := caveatSides(pairs)
	weaker := caveat.Against(new, old).Only(finding.Weaker, finding.Async, finding.Unlogged)
	if len(weaker) == 0 && losesLevel(pairs[0]) {
		weaker = finding.Caveats{{Kind: finding.Weaker, Side: NewSide, Rival: OldSide, Detail: new.Runs[0].Isolation.Promised}}
	}
	for _, c := range weaker {
		f := newFinding(Weakened, new.Runs...)
		f.Caveat = c
		rep.Findings = append(rep.Findings, f)
	}
	if copies := [2]int{runset.Replicas(old.Runs[0]), runset.Replicas(new.Runs[0])}; 0 < copies[1] && copies[1] < copies[0] {
		f := newFinding(FewerCopies, new.Runs...)
		f.Copies = copies
		rep.Findings = append(rep.Findings, f)
	}
	f := newFinding(NewAnomaly, new.Runs...)
	switch f.Anomalies = newAnomalies(old.Runs, new.Runs); {
	case len(f.Anomalies) == 0, len(weaker) > 0, slices.ContainsFunc(pairs, pair.newlyFailed): // The last two explain them.
	case rep.Comparable():
		rep.Findings = append(rep.Findings, f)
	default: // Another version has other interleavings, and may detect more.
		rep.Unconfirmed = append(rep.Unconfirmed, f)
	}
}

// losesLevel reports whether the old run's isolation level does not follow from the new one's. Unlike a ranking, it
// distinguishes strict serializability from serializability, and snapshot isolation from repeatable read.
func losesLevel(p pair) bool {
	was, _ := history.ParseLevel(p.old.Isolation.Promised)
	is, _ := history.ParseLevel(p.new.Isolation.Promised)
	// Only a run with faults is checked for strictness, unless its protocol declares it.
	if p.old.Setting("fault") != p.new.Setting("fault") || p.old.Faulted() != p.new.Faulted() || minorVersion(p.old) != minorVersion(p.new) {
		was = min(was, history.Serializable)
	}
	return !is.Implies(was)
}

// newAnomalies returns the kinds of anomalies that only the new runs have, unless they are so rare that the old runs may lack
// them by chance. If the old runs show that they have no isolation at all, it is also chance which kinds occur.
func newAnomalies(old, new []*result.Result) (names []string) {
	const alpha = 0.001 // It is small because several cycles can have one cause.
	known, before := anomaliesOf(old)
	if old[0].Isolation.Found == result.Unchecked || old[0].UpperBound() && len(known) > 0 {
		return nil
	}
	found, after := anomaliesOf(new)
	for _, name := range slices.Sorted(maps.Keys(found)) {
		// If both sides have the same rate, this is the probability that every case is among the new transactions.
		byChance := math.Pow(stats.Ratio(after, before+after), float64(found[name]))
		isNewPath := name == string(result.VerdictStaleRead) && old[0].FollowerReads == nil
		if known[name] == 0 && (byChance < alpha || isNewPath || name == result.BrokenInvariant) {
			names = append(names, name)
		}
	}
	return names
}

// anomaliesOf counts the anomalies of each kind, and the transactions that were checked.
func anomaliesOf(runs []*result.Result) (counts map[string]uint64, transactions uint64) {
	counts = map[string]uint64{}
	for _, r := range runs {
		transactions += r.Isolation.Transactions
		for _, a := range r.Isolation.Anomalies {
			counts[a.Name] += max(a.Count, 1)
		}
		if r.FollowerReads != nil && r.FollowerReads.Stale > 0 {
			counts[string(result.VerdictStaleRead)] += r.FollowerReads.Stale
		}
	}
	return counts, transactions
}

// withhold records the configurations that have no finding, but whose new runs cannot show that nothing has regressed.
func (rep *Report) withhold() {
	all := slices.Clone(rep.Unchanged)
	for _, c := range rep.Changed {
		all = append(all, c.New)
	}
	for _, runs := range all {
		reason := gate.Withheld(gate.Claim{Side: caveat.Side{Runs: runs}, Metric: result.ThroughputMetric.Metric, High: true})
		if !reason.Valid() && !slices.ContainsFunc(slices.Concat(rep.Findings, rep.Unconfirmed), about(runs)) {
			f := newFinding(Untestable, runs...)
			f.Reason = reason
			rep.Withheld = append(rep.Withheld, f)
		}
	}
}

// about returns a test for the findings of a configuration.
func about(runs []*result.Result) func(Finding) bool {
	return func(f Finding) bool { return len(f.Runs) > 0 && slices.Contains(runs, f.Runs[0]) }
}
