package storage

import (
	"sort"

	"interleave/internal/base/keytree"
	"interleave/txnproto"
)

// deadRows counts the rows that a multiversion system has deleted, but must keep for an open snapshot. Every search
// that covers such a row has to test it for visibility, so a long snapshot slows the transactions beside it.
//
// A row stops counting as soon as no snapshot needs it. InnoDB's purge then removes the record. PostgreSQL marks its
// index entry as dead (heap_hot_search_buffer, kill_prior_tuple), after which passing it takes a few nanoseconds.
type deadRows struct {
	// updates is set if an update also leaves a dead row; see CountUpdatesAsDead.
	updates bool
	// horizon is the highest version passed to PurgeDead. Rows that died at or before it no longer count.
	horizon txnproto.Version
	queue   []deadRow // the oldest first, from head on
	head    int
	// byKey has the rows of queue[head:indexed]. Only a scan adds to it, so that runs without scans do not pay for it.
	byKey   keytree.Bag
	indexed int
}

// deadRow is a row that the given version has deleted or replaced.
type deadRow struct {
	key txnproto.Key
	by  txnproto.Version
}

// CountUpdatesAsDead makes every update leave a dead row, as in PostgreSQL. Its searches reach a row's versions from the
// oldest one, through a HOT chain or an index entry for each, so that even the newest snapshot passes them all.
func CountUpdatesAsDead(s *Store) { s.dead.updates = true }

// versionsPerStep is how many versions of one row a lookup passes in one step. Most are next to each other in a page, and
// take PostgreSQL 25 to 65 ns each.
const versionsPerStep = 3

// HasDead reports whether s retains any dead row.
func HasDead(s *Store) bool { return s.dead.head < len(s.dead.queue) }

// PurgeDead stops counting the rows that died at or before horizon. Their versions can be read until Collect drops them.
func PurgeDead(s *Store, horizon txnproto.Version) {
	d := &s.dead
	d.horizon = max(d.horizon, horizon)
	for ; HasDead(s) && d.queue[d.head].by <= d.horizon; d.head++ {
		if row := d.queue[d.head]; d.head < d.indexed {
			d.byKey.Delete(uint64(row.key), uint64(row.by))
		}
	}
	if 2*d.head > len(d.queue) {
		d.queue = d.queue[:copy(d.queue, d.queue[d.head:])]
		d.indexed = max(d.indexed-d.head, 0)
		d.head = 0
	}
}

// PassDead adds the dead rows that a search for op's rows passes to the result of TakeWork.
func PassDead(s *Store, op *txnproto.Op) {
	switch d := &s.dead; {
	case op.Kind == txnproto.Scan && op.Key < op.End:
		for _, row := range d.queue[max(d.head, d.indexed):] {
			d.byKey.Insert(uint64(row.key), uint64(row.by))
		}
		d.indexed = len(d.queue)
		s.skipped += uint64(d.byKey.CountBelow(uint64(op.End)) - d.byKey.CountBelow(uint64(op.Key)))
	case op.Kind != txnproto.Scan && d.updates:
		if at, ok := s.rows.find(op.Key); ok && s.rows.at(at).version() > d.horizon {
			// A version is purged if the next one is at or before the horizon.
			chain := s.chainAt(at)
			purged := sort.Search(len(chain)-1, func(i int) bool { return chain[i+1].version > d.horizon })
			s.skipped += uint64(len(chain)-purged+versionsPerStep-1) / versionsPerStep
		}
	}
}
