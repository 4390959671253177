package storage

import "interleave/txnproto"

// A store keeps every tombstone, because its version orders later writes of the key. A scan for the
// head of a queue would return all of them, where a real server has purged the entries. So a SQL scan
// with a limit omits long runs of old tombstones, and so does its record in the history. The two
// thresholds keep recent deletions and scattered ones in it.
const (
	purgeLag   = 64 // a tombstone is old after so many more deletions, if every snapshot has it
	walkBefore = 16 // consecutive tombstones that a scan returns before it omits any
)

// purged indexes the old tombstones of a store.
type purged struct {
	runs    tombstoneRuns
	newest  txnproto.Version // of the tombstones in runs
	pending []tombstone      // the oldest first
	log     *PurgeLog        // nil: none
}

// PurgeLog records, for all stores of a run, whether purging may have hidden a dependency.
type PurgeLog struct {
	Omitted  bool // a scan has omitted a run
	Refilled bool // a key inside a run has been written
}

type tombstone struct {
	key     txnproto.Key
	version txnproto.Version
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
	p.pending = append(p.pending, tombstone{k, r.version()})
	for len(p.pending) > purgeLag && (p.pending[0].version <= s.watermark || !s.versioning.KeepsOld()) {
		t := p.pending[0]
		p.pending = p.pending[1:]
		switch r := s.find(t.key); {
		case !r.deleted():
		case r.version() != t.version: // deleted again, or restored from a snapshot
			p.pending = append(p.pending, tombstone{t.key, r.version()})
		default:
			p.newest = max(p.newest, t.version)
			s.addTombstone(&p.runs, t.key)
		}
	}
}

// scanUnpurged is Scan without the long runs of old tombstones. It appends a Purged row to
// omitted for each.
func (s *Store) scanUnpurged(lo, hi txnproto.Key, v txnproto.Version, rows, omitted []txnproto.Row) (_, _ []txnproto.Row) {
	if s.purged.runs.firstByLast.Len() == 0 || v != 0 && v < s.purged.newest {
		return s.Scan(lo, hi, v, rows), omitted
	}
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
	return rows, omitted
}

// Watermark is the highest that was passed to Collect.
func Watermark(s *Store) txnproto.Version { return s.watermark }

// SetPurgeLog makes s record in log when a purged range is written.
func SetPurgeLog(s *Store, log *PurgeLog) { s.purged.log = log }
