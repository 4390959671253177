package reports

import (
	"cmp"
	"maps"
	"slices"

	"interleave/internal/analysis/tally"
	"interleave/txnproto"
)

// Reports handle abort reasons by name, because a result may come from a program with other protocols.

// defineReasons stores the help of the registered reasons among aborts.
func (r *Result) defineReasons(aborts tally.Aborts) {
	for _, c := range aborts {
		if c.Reason < txnproto.NumReasons {
			continue
		}
		if r.ReasonHelp == nil {
			r.ReasonHelp = map[string]string{}
		}
		r.ReasonHelp[c.Reason.String()] = c.Reason.Help()
	}
}

// predefinedReason returns the reason of that name, or NumReasons if it is not predefined.
func predefinedReason(name string) txnproto.AbortReason {
	reason := txnproto.NoReason + 1
	for reason < txnproto.NumReasons && reason.String() != name {
		reason++
	}
	return reason
}

// reasonHelp defines an abort reason of the run in a phrase.
func (r *Result) reasonHelp(name string) string {
	return cmp.Or(predefinedReason(name).Help(), r.ReasonHelp[name], "defined by the protocol")
}

// reasonsOf returns the reasons that occurred, in the order of txnproto.Reasons.
func reasonsOf(counts map[string]uint64) []string {
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(counts)), func(name string) bool { return counts[name] == 0 })
	slices.SortStableFunc(names, func(x, y string) int { return cmp.Compare(predefinedReason(x), predefinedReason(y)) })
	return names
}

// ReasonsIn returns the names of the abort reasons that occurred in any of the runs, in the order of
// txnproto.Reasons.
func ReasonsIn(results []*Result) []string {
	all := map[string]uint64{}
	for _, r := range results {
		for name, n := range r.Aborts { // order: into a map
			all[name] |= n
		}
	}
	return reasonsOf(all)
}

// reasonsByCount returns the reasons that occurred, the most frequent first.
func reasonsByCount(counts map[string]uint64) []string {
	names := reasonsOf(counts)
	slices.SortStableFunc(names, func(x, y string) int { return cmp.Compare(counts[y], counts[x]) })
	return names
}

func total(counts map[string]uint64) uint64 {
	sum := uint64(0)
	for _, n := range counts { // order: a sum
		sum += n
	}
	return sum
}

// reasonLegend defines the abort reasons that occurred in any run.
func (c *comparison) reasonLegend() []string {
	var lines []string
	for _, name := range ReasonsIn(c.results) {
		at := slices.IndexFunc(c.results, func(r *Result) bool { return r.Aborts[name] > 0 })
		lines = append(lines, name+": "+c.results[at].reasonHelp(name))
	}
	return lines
}
