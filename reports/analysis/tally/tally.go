// Package tally counts aborts by reason, including the reasons that protocols register.
package tally

import (
	"cmp"
	"slices"

	"interleave/txnproto"
)

// Count is the number of aborts for one reason.
type Count struct {
	Reason txnproto.AbortReason
	N      uint64
}

// Aborts lists the reasons that occurred, in the order of txnproto.Reasons. A run has few of them,
// so a list is smaller and faster to reset than an array.
type Aborts []Count

// Add counts n aborts.
func (a *Aborts) Add(reason txnproto.AbortReason, n uint64) {
	for i := range *a {
		if c := &(*a)[i]; c.Reason == reason {
			c.N += n
			return
		}
	}
	at, _ := slices.BinarySearchFunc(*a, reason, func(c Count, r txnproto.AbortReason) int { return c.Reason.Compare(r) })
	*a = slices.Insert(*a, at, Count{reason, n})
}

// Merge adds all the counts of other to a.
func (a *Aborts) Merge(other Aborts) {
	for _, c := range other {
		a.Add(c.Reason, c.N)
	}
}

// Reset empties the list and keeps its memory.
func (a *Aborts) Reset() { *a = (*a)[:0] }

// Total returns the number of aborts.
func (a Aborts) Total() (n uint64) {
	for _, c := range a {
		n += c.N
	}
	return n
}

// Commonest returns the most frequent reason, or NoReason if there are no aborts. A tie goes to the reason that
// is listed first.
func (a Aborts) Commonest() txnproto.AbortReason {
	if len(a) == 0 {
		return txnproto.NoReason
	}
	return slices.MaxFunc(a, func(x, y Count) int { return cmp.Compare(x.N, y.N) }).Reason
}

// ByName returns the counts as results store them.
func (a Aborts) ByName() map[string]uint64 {
	counts := map[string]uint64{}
	for _, c := range a {
		counts[c.Reason.String()] += c.N
	}
	return counts
}
