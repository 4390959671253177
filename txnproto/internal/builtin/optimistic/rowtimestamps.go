package optimistic

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// validity is the range of timestamps in which a row's current version is known to be valid.
type validity struct{ wts, rts txnproto.Timestamp }

// rowTimestamps holds TicToc's wts and rts for every row accessed, in about 30 bytes per row.
type rowTimestamps struct {
	index   keymap.Map // key → position in all
	all     []validity
	initial txnproto.Timestamp // the wts and rts of a row that has not been accessed
}

func newRowTimestamps(initial txnproto.Timestamp) rowTimestamps {
	return rowTimestamps{all: make([]validity, 1), initial: initial}
}

// at returns the timestamps of k. The pointer is valid until the next call.
func (s *rowTimestamps) at(k txnproto.Key) *validity {
	ref := s.index.Ref(k)
	if *ref == 0 {
		*ref = int32(len(s.all))
		s.all = append(s.all, validity{wts: s.initial, rts: s.initial})
	}
	return &s.all[*ref]
}

// tombstones holds the commit_ts of each deleted row, in key order. A scan reads the absence of
// such a row, so it must not commit before the delete.
type tombstones struct {
	commitTS keymap.Ordered[txnproto.Timestamp]
}

// update adds a tombstone for a committed delete, or removes it for any other write.
func (s *tombstones) update(p *txnproto.Put, commitTS txnproto.Timestamp) {
	switch {
	case p.Deleted:
		s.commitTS.Set(p.Key, commitTS)
	case s.commitTS.Len() > 0:
		s.commitTS.Delete(p.Key)
	}
}

// latestIn returns the highest commit_ts of a tombstone in r, or 0.
func (s *tombstones) latestIn(r keyRange) txnproto.Timestamp {
	if s.commitTS.Len() == 0 {
		return 0
	}
	var latest txnproto.Timestamp
	for k, ts, ok := s.commitTS.Ceil(r.lo); ok && k < r.hi; k, ts, ok = s.commitTS.Ceil(k + 1) {
		latest = max(latest, ts)
	}
	return latest
}
