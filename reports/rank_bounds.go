package reports

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/stats"
)

// A run without isolation shows what another protocol could reach if concurrency control were free. That
// holds only if the two differ in nothing else, so each pair is judged.

// boundStatus says whether a run without isolation bounds another protocol. Of several, the highest holds.
type boundStatus int

const (
	bounded   boundStatus = iota
	exceeded              // the other has a significantly higher throughput
	otherPath             // the other's requests or commits take another path
	otherWork             // the run without isolation did less or different work
	numBoundStatuses
)

// bounds has the status of each protocol over all scenes that it shares with one without isolation.
type bounds struct {
	run    *Result // a run without isolation; nil if there is none
	others []string
	status map[string]boundStatus
}

// judgeBounds sets a.bounds, and labels the contestants without isolation.
func (a *answer) judgeBounds() {
	b := bounds{status: map[string]boundStatus{}}
	var unisolated []*contestant
	for i := range a.scenes {
		var candidates []*contestant
		all := a.scenes[i].contestants
		for j := range all {
			if all[j].upperBound() {
				candidates, b.run = append(candidates, &all[j]), all[j].runs[0]
			}
		}
		for j := range all {
			if o := &all[j]; candidates != nil && !o.upperBound() {
				if _, seen := b.status[o.plain]; !seen {
					b.others = append(b.others, o.plain)
				}
				b.status[o.plain] = max(b.status[o.plain], o.boundBy(candidates))
			}
		}
		unisolated = append(unisolated, candidates...)
	}
	suffix := noIsolationLabel
	if a.bounds = b; b.all() {
		suffix = upperBoundLabel
	}
	for _, c := range unisolated {
		c.name += suffix
	}
}

// boundBy judges c against the first of the candidates that has its path, and marks those that did other work.
func (c *contestant) boundBy(candidates []*contestant) boundStatus {
	for _, n := range candidates {
		n.otherWork = n.otherWork || n.didOtherWork(c)
	}
	at := slices.IndexFunc(candidates, func(n *contestant) bool { return samePath(n.runs[0], c.runs[0]) })
	switch {
	case at < 0:
		return otherPath
	case candidates[at].didOtherWork(c):
		return otherWork
	case c.exceeds(candidates[at]):
		return exceeded
	default:
		return bounded
	}
}

// samePath reports whether the requests and commits of two runs take the same steps. Results before version
// 0.5 are judged by their settings alone.
func samePath(x, y *Result) bool {
	e, f := executionOf(x), executionOf(y)
	differs := func(setting string) bool { return x.Setting(setting) != y.Setting(setting) }
	return !isSystem(x) && !isSystem(y) && x.Measured == nil && y.Measured == nil &&
		!slices.ContainsFunc([]string{"logic", "write-path", "read-path", "leader-sync"}, differs) &&
		cmp.Or(e.Commit, x.Setting("commit")) == cmp.Or(f.Commit, y.Setting("commit")) && e.Predeclared == f.Predeclared && e.Pipelined == f.Pipelined
}

// exceeds reports whether c has a significantly higher throughput than o or, without intervals, any higher one.
func (c contestant) exceeds(other *contestant) bool {
	o := *other
	c.samples, o.samples = nil, nil
	c.evaluate(rankBy{})
	o.evaluate(rankBy{})
	if !c.value.Known() || !o.value.Known() {
		return c.value.Mean > o.value.Mean
	}
	return c.leads(&o)
}

// didOtherWork reports whether c gave up or rolled back more of its requests than o, or committed another mix
// of classes.
func (c *contestant) didOtherWork(o *contestant) bool {
	sum := func(of *contestant, count func(*Result) uint64) (n uint64) {
		for _, r := range of.runs {
			n += count(r)
		}
		return n
	}
	// excess is how far a share of c's exceeds that of o's, beyond three standard errors.
	excess := func(c, o *contestant, part, whole func(*Result) uint64) float64 {
		x, m, y, n := sum(c, part), max(sum(c, whole), 1), sum(o, part), max(sum(o, whole), 1)
		pooled := stats.Ratio(x+y, m+n)
		return stats.Ratio(x, m) - stats.Ratio(y, n) - float64(3*math.Sqrt(pooled*(1-pooled)*(1/float64(m)+1/float64(n))))
	}
	const negligible = 0.01
	committed := func(r *Result) uint64 { return r.Committed }
	failed := func(r *Result) uint64 { return r.GivenUp + r.RolledBack }
	ended := func(r *Result) uint64 { return r.Committed + failed(r) }
	return excess(c, o, failed, ended) > negligible || slices.ContainsFunc(c.runs[0].Classes, func(k Class) bool {
		ofClass := func(r *Result) uint64 { return cmp.Or(r.class(k.Name), &Class{}).Committed }
		return sum(o, committed) > 0 && max(excess(c, o, ofClass, committed), excess(o, c, ofClass, committed)) > negligible
	})
}

func (b *bounds) with(status boundStatus) []string {
	return slices.DeleteFunc(slices.Clone(b.others), func(name string) bool { return b.status[name] != status })
}

// all reports whether there are other protocols, and all are bounded.
func (b *bounds) all() bool { return len(b.others) > 0 && len(b.with(bounded)) == len(b.others) }
