package tally

import (
	"cmp"
	"maps"
	"slices"

	"interleave/txnproto"
)

// Results store abort reasons by name, because they may come from a program with other protocols.

// Predefined returns the predefined abort reason with that name, or NumReasons if there is none.
func Predefined(name string) txnproto.AbortReason {
	reason := txnproto.NoReason + 1
	for reason < txnproto.NumReasons && reason.String() != name {
		reason++
	}
	return reason
}

// Names returns the reasons that occurred, in the order of txnproto.Reasons.
func Names(counts map[string]uint64) []string {
	names := slices.DeleteFunc(slices.Sorted(maps.Keys(counts)), func(name string) bool { return counts[name] == 0 })
	slices.SortStableFunc(names, func(x, y string) int { return cmp.Compare(Predefined(x), Predefined(y)) })
	return names
}

// NamesByCount returns the reasons that occurred, the most frequent first.
func NamesByCount(counts map[string]uint64) []string {
	names := Names(counts)
	slices.SortStableFunc(names, func(x, y string) int { return cmp.Compare(counts[y], counts[x]) })
	return names
}

// Sum returns the number of aborts for all reasons.
func Sum(counts map[string]uint64) uint64 {
	sum := uint64(0)
	for _, n := range counts { // order: a sum does not depend on iteration order
		sum += n
	}
	return sum
}
