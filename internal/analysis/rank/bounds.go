package rank

import (
	"cmp"
	"math"
	"slices"

	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/reports/result"
)

// A run without isolation shows what another protocol could reach if concurrency control were free.
// That holds only if the two differ in nothing else, so each pair is checked.

// BoundStatus says whether a run without isolation is an upper bound for another protocol. If the status differs
// between configurations, the numerically largest status applies.
type BoundStatus int

// The statuses.
const (
	Bounded   BoundStatus = iota
	Exceeded              // the other protocol has a significantly higher throughput
	OtherPath             // the other protocol's requests or commits take different steps
	OtherWork             // the run without isolation did less or different work
	NumBoundStatuses
)

// Bounds records the BoundStatus of each protocol, combined over all configurations in which a protocol without
// isolation also ran.
type Bounds struct {
	Run    *result.Result // a run without isolation; nil if there is none
	others []string
	status map[string]BoundStatus
}

// checkBounds sets Bounds, and adds a suffix to the names of the variants without isolation.
func (c *Comparison) checkBounds() {
	b := Bounds{status: map[string]BoundStatus{}}
	var unisolated []*Variant
	for i := range c.Configurations {
		var candidates []*Variant
		all := c.Configurations[i].Variants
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
	if c.Bounds = b; b.All() {
		suffix = runset.UpperBoundSuffix
	}
	for _, v := range unisolated {
		v.Name += suffix
	}
}

// boundBy returns the status of v relative to the first of the candidates, the variants without isolation, that
// has the same request and commit path. It also sets OtherWork on each candidate that did different work than v.
func (v *Variant) boundBy(candidates []*Variant) BoundStatus {
	for _, n := range candidates {
		n.OtherWork = n.OtherWork || n.didOtherWork(v)
	}
	at := slices.IndexFunc(candidates, func(n *Variant) bool { return samePath(n.Runs[0], v.Runs[0]) })
	switch {
	case at < 0:
		return OtherPath
	case candidates[at].didOtherWork(v):
		return OtherWork
	case v.exceeds(candidates[at]):
		return Exceeded
	default:
		return Bounded
	}
}

// samePath reports whether the requests and commits of two runs take the same steps. Results before version
// 0.5 are judged by their settings alone.
func samePath(x, y *result.Result) bool {
	e, f := runset.Execution(x), runset.Execution(y)
	// The steps depend on the parts, and on the settings that a protocol may choose. The commit protocol is compared
	// below, since its default stands for different ones.
	changesPath := func(row settingtable.Row) bool {
		return (row.Defaultable || parts.Is(row.Name) && row.Name != "commit") && x.Setting(row.Name) != y.Setting(row.Name)
	}
	return !runset.IsSystem(x) && !runset.IsSystem(y) && (x.Measured == nil) == (y.Measured == nil) &&
		!slices.ContainsFunc(settingtable.Rows, changesPath) &&
		cmp.Or(e.Commit, x.Settings().Commit) == cmp.Or(f.Commit, y.Settings().Commit) && e.Predeclared == f.Predeclared && e.Pipelined == f.Pipelined
}

// exceeds reports whether v has a significantly higher throughput than other. If either throughput has no
// confidence interval, it simply compares the means.
func (v Variant) exceeds(other *Variant) bool {
	o := *other
	v.evaluate(By{})
	o.evaluate(By{})
	if !v.Value.Known() || !o.Value.Known() {
		return v.Value.Mean > o.Value.Mean
	}
	return v.leads(&o)
}

// didOtherWork reports whether v gave up or rolled back more of its requests than o, or committed a
// different mix of classes.
func (v *Variant) didOtherWork(o *Variant) bool {
	sum := func(of *Variant, count func(*result.Result) uint64) (n uint64) {
		for _, r := range of.Runs {
			n += count(r)
		}
		return n
	}
	// excess is the difference between the shares of two variants, minus three standard errors.
	excess := func(v, o *Variant, part, whole func(*result.Result) uint64) float64 {
		x, m, y, n := sum(v, part), max(sum(v, whole), 1), sum(o, part), max(sum(o, whole), 1)
		pooled := stats.Ratio(x+y, m+n)
		return stats.Ratio(x, m) - stats.Ratio(y, n) - float64(3*math.Sqrt(pooled*(1-pooled)*(1/float64(m)+1/float64(n))))
	}
	const negligible = 0.01
	committed := func(r *result.Result) uint64 { return r.Committed }
	failed := func(r *result.Result) uint64 { return r.GivenUp + r.RolledBack }
	ended := func(r *result.Result) uint64 { return r.Committed + failed(r) }
	return excess(v, o, failed, ended) > negligible || slices.ContainsFunc(v.Runs[0].Classes, func(k result.Class) bool {
		ofClass := func(r *result.Result) uint64 { return cmp.Or(r.Class(k.Name), &result.Class{}).Committed }
		return sum(o, committed) > 0 && max(excess(v, o, ofClass, committed), excess(o, v, ofClass, committed)) > negligible
	})
}

// With returns the names of the protocols that have the status.
func (b *Bounds) With(status BoundStatus) []string {
	return slices.DeleteFunc(slices.Clone(b.others), func(name string) bool { return b.status[name] != status })
}

// All reports whether the run without isolation is an upper bound for every other protocol. It is false if there
// are no other protocols.
func (b *Bounds) All() bool { return len(b.others) > 0 && len(b.With(Bounded)) == len(b.others) }
