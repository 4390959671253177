package optimistic

import "interleave/txnproto"

// tick is a shard's logical time. It orders reads relative to the commits on that shard.
type tick uint64

// keyRange is the half-open range [lo, hi).
type keyRange struct{ lo, hi txnproto.Key }

func (r keyRange) contains(k txnproto.Key) bool { return r.lo <= k && k < r.hi }

// accessSets holds a transaction's read set, as keys and scanned ranges. Its write set is tx.Puts.
type accessSets struct {
	tx     *txnproto.Txn
	reads  []txnproto.Key
	ranges []keyRange
}

// writeIn returns the first key of tx's write set that lies in one of the ranges.
func writeIn(tx *txnproto.Txn, ranges []keyRange) (txnproto.Key, bool) {
	if len(ranges) == 0 {
		return 0, false
	}
	for i := range tx.Puts {
		for _, r := range ranges {
			if k := tx.Puts[i].Key; r.contains(k) {
				return k, true
			}
		}
	}
	return 0, false
}

// rowRead is a read set entry for the protocols that validate by version.
type rowRead struct {
	key     txnproto.Key
	version txnproto.Version

	// TicToc only.
	wts, rts   txnproto.Timestamp // the version is known to be valid from wts to rts
	extendable bool               // at validation it was current and unlocked, so its rts can be raised
}

// rangeRead is a read set entry for a scan. Each row that the scan found is a rowRead as well.
type rangeRead struct {
	keyRange
	at  tick               // the time of the scan
	wts txnproto.Timestamp // TicToc only: an upper bound for the commit_ts of earlier deletes in the range
}
