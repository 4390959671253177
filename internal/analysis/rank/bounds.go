package rank

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// A run without isolation shows what another protocol could reach if concurrency control were free. That
// holds only if the two differ in nothing else, so each pair is judged.

// BoundStatus says whether a run without isolation bounds another protocol. Of several, the highest holds.
type BoundStatus int

const (
	Bounded   BoundStatus = iota
	Exceeded              // the other has a significantly higher throughput
	OtherPath             // the other's requests or commits take another path
	OtherWork             // the run without isolation did less or different work
	NumBoundStatuses
)

// Bounds has the status of each protocol over all scenes that it shares with one without isolation.
type Bounds struct {
	Run    *result.Result // a run without isolation; nil if there is none
	others []string
	status map[string]BoundStatus
}

// judgeBounds sets a.bounds, and labels the contestants without isolation.
func (a *Comparison) judgeBounds() {
	b := Bounds{status: map[string]BoundStatus{}}
	var unisolated []*Variant
	for i := range a.Configurations {
		var candidates []*Variant
		all := a.Configurations[i].Variants
		for j := range all {
			if all[j].UpperBound() {
				candidates, b.Run = append(candidates, &all[j]), all[j].Runs[0]
			}
		}
		for j := range all {
			if o := &all[j]; candidates != nil && !o.UpperBound() {
				if _, seen := b.status[o.PlainName]; !seen {
					b.others = append(b.others, o.PlainName)
				}
				b.status[o.PlainName] = max(b.status[o.PlainName], o.boundBy(candidates))
			}
		}
		unisolated = append(unisolated, candidates...)
	}
	suffix := runset.NoIsolationSuffix
	if a.Bounds = b; b.All() {
		suffix = runset.UpperBoundSuffix
	}
	for _, c := range unisolated {
		c.Name += suffix
	}
}

// boundBy judges c against the first of the candidates that has its path, and marks those that did other work.
func (c *Variant) boundBy(candidates []*Variant) BoundStatus {
	for _, n := range candidates {
		n.OtherWork = n.OtherWork || n.didOtherWork(c)
	}
	at := slices.IndexFunc(candidates, func(n *Variant) bool { return samePath(n.Runs[0], c.Runs[0]) })
	switch {
	case at < 0:
		return OtherPath
	case candidates[at].didOtherWork(c):
		return OtherWork
	case c.exceeds(candidates[at]):
		return Exceeded
	default:
		return Bounded
	}
}

// samePath reports whether the requests and commits of two runs take the same steps. Results before version
// 0.5 are judged by their settings alone.
func samePath(x, y *result.Result) bool {
	e, f := runset.Execution(x), runset.Execution(y)
	differs := func(setting string) bool { return x.Setting(setting) != y.Setting(setting) }
	return !runset.IsSystem(x) && !runset.IsSystem(y) && x.Measured == nil && y.Measured == nil &&
		!slices.ContainsFunc([]string{"logic", "write-path", "read-path", "leader-sync"}, differs) &&
		cmp.Or(e.Commit, x.Setting("commit")) == cmp.Or(f.Commit, y.Setting("commit")) && e.Predeclared == f.Predeclared && e.Pipelined == f.Pipelined
}

// exceeds reports whether c has a significantly higher throughput than o or, without intervals, any higher one.
func (c Variant) exceeds(other *Variant) bool {
	o := *other
	c.samples, o.samples = nil, nil
	c.evaluate(By{})
	o.evaluate(By{})
	if !c.Value.Known() || !o.Value.Known() {
		return c.Value.Mean > o.Value.Mean
	}
	return c.leads(&o)
}

// didOtherWork reports whether c gave up or rolled back more of its requests than o, or committed another mix
// of classes.
func (c *Variant) didOtherWork(o *Variant) bool {
	sum := func(of *Variant, count func(*result.Result) uint64) (n uint64) {
		for _, r := range of.Runs {
			n += count(r)
		}
		return n
	}
	// excess is how far a share of c's exceeds that of o's, beyond three standard errors.
	excess := func(c, o *Variant, part, whole func(*result.Result) uint64) float64 {
		x, m, y, n := sum(c, part), max(sum(c, whole), 1), sum(o, part), max(sum(o, whole), 1)
		pooled := stats.Ratio(x+y, m+n)
		return stats.Ratio(x, m) - stats.Ratio(y, n) - float64(3*math.Sqrt(pooled*(1-pooled)*(1/float64(m)+1/float64(n))))
	}
	const negligible = 0.01
	committed := func(r *result.Result) uint64 { return r.Committed }
	failed := func(r *result.Result) uint64 { return r.GivenUp + r.RolledBack }
	ended := func(r *result.Result) uint64 { return r.Committed + failed(r) }
	return excess(c, o, failed, ended) > negligible || slices.ContainsFunc(c.Runs[0].Classes, func(k result.Class) bool {
		ofClass := func(r *result.Result) uint64 { return cmp.Or(r.Class(k.Name), &result.Class{}).Committed }
		return sum(o, committed) > 0 && max(excess(c, o, ofClass, committed), excess(o, c, ofClass, committed)) > negligible
	})
}

func (b *Bounds) With(status BoundStatus) []string {
	return slices.DeleteFunc(slices.Clone(b.others), func(name string) bool { return b.status[name] != status })
}

// All reports whether there are other protocols, and all are bounded.
func (b *Bounds) All() bool { return len(b.others) > 0 && len(b.With(Bounded)) == len(b.others) }
