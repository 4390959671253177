package rowstore

import (
	"cmp"
	"slices"
	"time"

	"interleave/txnproto"
)

// Store is a transaction in which statements run. workloads.Tx implements it.
type Store interface {
	// Try runs one operation. If the operation is refused, the transaction continues.
	Try(op txnproto.Op) *txnproto.Result
	// Savepoint sets a savepoint, and RollbackTo undoes the operations since that savepoint.
	Savepoint(name int)
	RollbackTo(name int)
}

// StoreWrapper is embedded by stores that intercept a statement's operations.
type StoreWrapper struct{ Store }

// Think forwards a pause, such as that of pg_sleep, to the wrapped store.
func (s StoreWrapper) Think(d time.Duration) { Think(s.Store, d) }

// Think pauses a transaction, if its store simulates time.
func Think(store Store, d time.Duration) {
	if s, ok := store.(interface{ Think(time.Duration) }); ok && d > 0 {
		s.Think(d)
	}
}

// KeyRange is the half-open range of keys from First to End.
type KeyRange struct{ First, End txnproto.Key }

// IsPoint reports whether the range contains exactly one key.
func (i KeyRange) IsPoint() bool { return i.End == i.First+1 }

// Disjoint sorts ranges and merges those that overlap, in place.
func Disjoint(all []KeyRange) []KeyRange {
	slices.SortFunc(all, func(a, b KeyRange) int { return cmp.Compare(a.First, b.First) })
	merged := all[:0]
	for _, keys := range all {
		if n := len(merged) - 1; n >= 0 && keys.First < merged[n].End {
			merged[n].End = max(merged[n].End, keys.End)
		} else {
			merged = append(merged, keys)
		}
	}
	return merged
}
