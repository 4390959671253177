package rank

import (
	"cmp"
	"slices"

	"interleave/internal/base/parts"
	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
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
// has the same request and commit path.
func (v *Variant) boundBy(candidates []*Variant) BoundStatus {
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
		return (row.Defaultable || parts.Is(row.Name) && row.Name != "commit") && !result.SameSetting(x, y, row.Name)
	}
	return !runset.IsSystem(x) && !runset.IsSystem(y) && (x.Measured == nil) == (y.Measured == nil) && e.Unlogged == f.Unlogged &&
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
	return v.leads(&o, Alpha)
}

// With returns the names of the protocols that have the status.
func (b *Bounds) With(status BoundStatus) []string {
	return slices.DeleteFunc(slices.Clone(b.others), func(name string) bool { return b.status[name] != status })
}

// All reports whether the run without isolation is an upper bound for every other protocol. It is false if there
// are no other protocols.
func (b *Bounds) All() bool { return len(b.others) > 0 && len(b.With(Bounded)) == len(b.others) }
