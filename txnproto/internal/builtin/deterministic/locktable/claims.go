package locktable

import "interleave/txnproto"

// Claims is a transaction's predeclared read/write set on one shard. It is sorted by key, with a
// row before the ranges that start at it. For a scan it holds the range, and each row that the
// reconnaissance query found there.
type Claims []txnproto.Claim

// Cover reports whether the set permits op. For a scan, that includes the recheck of optimistic
// lock location prediction (OLLP): the range must still hold the predicted rows.
// REQUIRES: the transaction holds all its locks.
func (s Claims) Cover(op *txnproto.Op, store txnproto.Store) bool {
	switch op.Kind {
	case txnproto.Read:
		return s.findRow(op.Key) != nil || s.findRange(op.Key, op.Key+1) != nil
	case txnproto.Scan:
		r := s.findRange(op.Key, op.End)
		return op.Key >= op.End || r != nil && s.recheck(r, store)
	case txnproto.ReadForUpdate, txnproto.Write, txnproto.Modify, txnproto.Insert, txnproto.Delete:
		r := s.findRow(op.Key)
		return r != nil && r.Exclusive
	case txnproto.Begin: // with --logic node, one Begin asks to run the whole transaction
		ok := true
		for i := range s {
			if r := &s[i]; r.Ranged() && !s.recheck(r, store) {
				ok = false
			}
		}
		return ok
	case txnproto.LockShared, txnproto.LockExclusive, txnproto.RollbackTo, txnproto.Sequence, txnproto.Reconnoitre, txnproto.NumOpKinds:
		panic("locktable: not an operation for a scheduler: " + op.Kind.String())
	default:
		panic("locktable: unknown operation")
	}
}

// rechecked is the value of Claim.Rows once a range has passed the OLLP recheck. The range lock then
// keeps the range from changing.
const rechecked = -1

// recheck reports whether range r holds the rows that the reconnaissance query found: every row in
// it is in the set, and their number is unchanged.
func (s Claims) recheck(r *txnproto.Claim, store txnproto.Store) bool {
	if r.Rows == rechecked {
		return true
	}
	rows := int32(0)
	for k, ok := store.NextKey(r.Key); ok && k < r.End; k, ok = store.NextKey(k + 1) {
		if s.findRow(k) == nil {
			return false
		}
		rows++
	}
	if rows != r.Rows {
		return false
	}
	r.Rows = rechecked
	return true
}

// findRow returns the claim of row k, or nil.
func (s Claims) findRow(k txnproto.Key) *txnproto.Claim {
	lo, hi := 0, len(s)
	for lo < hi {
		mid := (lo + hi) / 2
		if s[mid].Key < k {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	if lo < len(s) && s[lo].Key == k && !s[lo].Ranged() {
		return &s[lo]
	}
	return nil
}

// findRange returns a range claim that covers [lo, hi), or nil.
func (s Claims) findRange(lo, hi txnproto.Key) *txnproto.Claim {
	for i := range s {
		if r := &s[i]; r.Ranged() && r.Key <= lo && hi <= r.End {
			return r
		}
	}
	return nil
}
