package storage

import "interleave/txnproto"

// A store keeps every tombstone, because its version orders later writes of the key. A scan for the
// head of a queue would return all of them, and its record in the history would keep them. So a SQL scan
// omits long runs of old tombstones. The thresholds keep recent deletions and scattered ones in it.
// They only save the simulator's time and memory: deadRows determines what the scan costs.
const (
	purgeLag = 64 // a tombstone is old after so many more deletions, if every snapshot has it
	// If a long snapshot lacks more tombstones than this, they become old without waiting for it.
	maxPending = 1024
	walkBefore = 16 // consecutive tombstones that a scan returns before it omits any
)

// purged indexes the old tombstones of a store.
type purged struct {
	runs tombstoneRuns
	// pending has the tombstones that are not old yet, or that some snapshot lacks, the oldest first. The first
	// early of them are already in runs.
	pending []tombstone
	early   int
	newest  txnproto.Version // of the tombstones that have left pending
	log     *PurgeLog        // nil: none
}

// PurgeLog records, for all stores of a run, whether purging may have hidden a dependency.
type PurgeLog struct {
	Omitted  bool // a scan has omitted a run
	Refilled bool // a key inside a run has been written
	// Early is the newest tombstone that has become old while a snapshot lacked it. Outlived is set when a
	// transaction that began before that deletion commits a write.
	Early    txnproto.Version
	Outlived bool
}

type tombstone struct {
	key     txnproto.Key
	version txnproto.Version
	newest  txnproto.Version // of this tombstone and the earlier ones; set when it enters runs
}

// updatePurged is called after a write that has inserted or deleted row r of key k.
func (s *Store) updatePurged(k txnproto.Key, r *cell) {
	p := &s.purged
	if p.runs.firstByLast.Len() > 0 && p.runs.split(k) && p.log != nil {
		p.log.Refilled = true
	}
	if !r.deleted() {
		return
	}
	p.pending = append(p.pending, tombstone{key: k, version: r.version()})
	for {
		for p.early > 0 && s.inEverySnapshot(p.pending[0].version) {
			p.newest = p.pending[0].newest
			p.pending = p.pending[1:]
			p.early--
		}
		if len(p.pending)-p.early <= purgeLag || len(p.pending) <= maxPending && !s.inEverySnapshot(p.pending[p.early].version) {
			return
		}
		s.purgeNext()
	}
}

func (s *Store) inEverySnapshot(v txnproto.Version) bool {
	return v <= s.watermark || !s.versioning.KeepsOld()
}

// purgeNext adds the next pending tombstone to the runs, if it is still the newest version of its row.
func (s *Store) purgeNext() {
	p := &s.purged
	t := &p.pending[p.early]
	t.newest = p.newest
	if p.early > 0 {
		t.newest = p.pending[p.early-1].newest
	}
	p.early++
	switch r := s.find(t.key); {
	case !r.deleted():
	case r.version() != t.version: // deleted again, or restored from a snapshot
		p.pending = append(p.pending, tombstone{key: t.key, version: r.version()})
	default:
		t.newest = max(t.newest, t.version)
		s.addTombstone(&p.runs, t.key)
		if p.log != nil && !s.inEverySnapshot(t.version) {
			p.log.Early = max(p.log.Early, t.version)
		}
	}
}

// firstLacked returns a key of [lo, hi] below which snapshot v has all of the range's tombstones that are in runs.
func (p *purged) firstLacked(lo, hi txnproto.Key, v txnproto.Version) txnproto.Key {
	if v != 0 && v < p.newest {
		return lo
	}
	for i := p.early - 1; v != 0 && i >= 0 && p.pending[i].newest > v; i-- {
		if k := p.pending[i].key; k >= lo {
			hi = min(hi, k)
		}
	}
	return hi
}

// scanUnpurged is Scan without the long runs of old tombstones. It appends a Purged row to
// omitted for each.
func (s *Store) scanUnpurged(lo, end txnproto.Key, v txnproto.Version, rows, omitted []txnproto.Row) (_, _ []txnproto.Row) {
	if s.purged.runs.firstByLast.Len() == 0 {
		return s.Scan(lo, end, v, rows), omitted
	}
	hi := s.purged.firstLacked(lo, end, v)
	for lo < hi {
		walked, resume := 0, hi
		for k := range s.keys(lo, hi) {
			if walked >= walkBefore {
				if run, ok := s.purged.runs.from(k); ok && run.first <= k {
					resume = min(run.last, hi-1) + 1
					omitted = append(omitted, txnproto.Row{Key: k, Value: txnproto.Value(resume), Purged: true})
					break
				}
			}
			row := s.At(k, v)
			if walked++; row.Exists {
				walked = 0
			}
			if row.Exists || row.Version != 0 {
				rows = append(rows, row)
			}
		}
		lo = resume
	}
	return s.Scan(hi, end, v, rows), omitted
}

// Watermark is the highest that was passed to Collect.
func Watermark(s *Store) txnproto.Version { return s.watermark }

// SetPurgeLog makes s record in log when a purged range is written.
func SetPurgeLog(s *Store, log *PurgeLog) { s.purged.log = log }
