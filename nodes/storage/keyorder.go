package storage

import (
	"iter"

	"interleave/internal/base/keytree"
	"interleave/txnproto"
)

// Access to a store in key order. The keys that have ever held a row are the workload's initial
// ones, which are computed, and Store.inserted.

// NextKey returns the smallest present key >= k of the shard.
func (s *Store) NextKey(k txnproto.Key) (found txnproto.Key, ok bool) {
	found, ok = s.nextStored(k)
	if ok && s.tombstones > 0 {
		if run, ok := s.tombstoneRuns.from(found); ok && run.first <= found {
			found, ok = s.nextStored(run.last + 1)
			return found, ok && found > run.last // the run may end at the largest key
		}
	}
	return found, ok
}

// nextStored returns the smallest key >= k of the shard that holds a row or a tombstone.
func (s *Store) nextStored(k txnproto.Key) (found txnproto.Key, ok bool) {
	found, ok = s.nextInitial(k)
	if ok && (s.sparse == nil || found == k) {
		return found, true // no inserted key can be smaller
	}
	s.inserted.Ascend(k, func(b txnproto.Key) bool {
		if !ok || b < found {
			found, ok = b, true
		}
		return false
	})
	return found, ok
}

// Scan appends the shard's rows of [lo, hi) in key order, as At finds them:
// those present, and those known to be absent by a version.
func (s *Store) Scan(lo, hi txnproto.Key, v txnproto.Version, rows []txnproto.Row) []txnproto.Row {
	// Listing the keys first lets the cache misses of their rows overlap.
	from := len(rows)
	for k := range s.keys(lo, hi) {
		rows = append(rows, txnproto.Row{Key: k})
		s.rows.prefetch(k)
	}
	for i := from; i < len(rows); i++ {
		s.rows.hashed.PrefetchEntry(rows[i].Key)
	}
	found := rows[:from]
	for i := from; i < len(rows); i++ {
		if row := s.At(rows[i].Key, v); row.Exists || row.Version != 0 {
			found = append(found, row)
		}
	}
	return found
}

// WrittenAfter returns the first key of [lo, hi), present or deleted, whose newest version is above v.
func WrittenAfter(s *Store, lo, hi txnproto.Key, v txnproto.Version) (txnproto.Key, bool) {
	if hi == lo+1 { // needs no search in key order
		return lo, s.find(lo).version() > v
	}
	for k := range s.keys(lo, hi) {
		if s.find(k).version() > v {
			return k, true
		}
	}
	return 0, false
}

// EstimateRows returns how many rows a scan of [lo, hi) visits, up to limit. Dense keys are assumed
// to be spread evenly over the shards, unless those are ranges; sparse ones are counted.
func EstimateRows(s *Store, lo, hi txnproto.Key, shards, limit uint64) uint64 {
	if s.sparse != nil {
		return s.rowsIn(lo, hi, limit)
	}
	keys := uint64(hi-lo) / shards
	// A shard of consecutive keys has its overlap with the range, not an even share of it.
	if _, step, belowHi := s.place.Initial(s.shard, hi); step == 1 && belowHi > 0 && lo < hi {
		_, _, belowLo := s.place.Initial(s.shard, lo)
		keys = belowHi - belowLo
	}
	return min(keys, uint64(s.initial)/shards+uint64(s.inserted.Len()), limit)
}

// rowsIn counts the shard's present rows in [lo, hi), up to limit.
func (s *Store) rowsIn(lo, hi txnproto.Key, limit uint64) (n uint64) {
	for from, ok := s.NextKey(lo); ok && from < hi; from, ok = s.NextKey(from) {
		end := hi // of the rows before the next tombstones
		if run, ok := s.tombstoneRuns.from(from); ok {
			end = min(hi, run.first)
		}
		for range s.keys(from, end) {
			if n++; n >= limit {
				return n
			}
		}
		from = end
	}
	return n
}

// keys yields the shard's keys of [lo, hi) that have held a row at any time, in order.
func (s *Store) keys(lo, hi txnproto.Key) iter.Seq[txnproto.Key] {
	return func(yield func(txnproto.Key) bool) {
		next, more := s.nextInitial(lo)
		proceed := true
		initial := func(end txnproto.Key) { // yields the initial keys before end
			for ; proceed && more && next < end; next, more = s.nextInitial(next + 1) {
				proceed = yield(next)
			}
		}
		if s.inserted.Len() > 0 {
			s.inserted.Ascend(lo, func(b txnproto.Key) bool {
				if b < hi {
					initial(b)
					proceed = proceed && yield(b)
				}
				return proceed && b < hi
			})
		}
		initial(hi)
	}
}

// tombstoneRun is a range of keys, both ends included, in which no row is present.
type tombstoneRun struct{ first, last txnproto.Key }

// tombstoneRuns lets NextKey skip any number of tombstones in one step.
//
// Invariant of Store.tombstoneRuns: every tombstone is in a run, and there is a present row between any two runs.
type tombstoneRuns struct {
	firstByLast keytree.Map[txnproto.Key, txnproto.Key]
}

// from returns the first run that ends at k or later.
func (d *tombstoneRuns) from(k txnproto.Key) (run tombstoneRun, ok bool) {
	d.firstByLast.Ascend(k, func(last, first txnproto.Key) bool {
		run, ok = tombstoneRun{first, last}, true
		return false
	})
	return run, ok
}

// upTo returns the last run that ends at k or earlier.
func (d *tombstoneRuns) upTo(k txnproto.Key) (run tombstoneRun, ok bool) {
	last, first, ok := d.firstByLast.Floor(k)
	return tombstoneRun{first, last}, ok
}

// addTombstone adds the tombstone of k to the runs of d.
func (s *Store) addTombstone(d *tombstoneRuns, k txnproto.Key) {
	run := tombstoneRun{k, k}
	if next, ok := d.from(k); ok {
		if next.first <= k {
			return
		}
		if s.noneStored(k+1, next.first) {
			run.last = next.last
		}
	}
	if prev, ok := d.upTo(k); ok && s.noneStored(prev.last+1, k) {
		run.first = prev.first
		d.firstByLast.Delete(prev.last)
	}
	d.firstByLast.Set(run.last, run.first)
}

// noneStored reports whether [lo, hi) has neither rows nor tombstones.
func (s *Store) noneStored(lo, hi txnproto.Key) bool {
	k, ok := s.nextStored(lo)
	return !ok || k >= hi
}

// split takes k, which now holds a row, out of its run, and reports whether it was in one.
func (d *tombstoneRuns) split(k txnproto.Key) bool {
	run, ok := d.from(k)
	if !ok || run.first > k {
		return false
	}
	if k < run.last {
		d.firstByLast.Set(run.last, k+1)
	} else {
		d.firstByLast.Delete(k)
	}
	if run.first < k {
		d.firstByLast.Set(k-1, run.first)
	}
	return true
}
