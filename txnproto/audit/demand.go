package audit

import (
	"time"

	"interleave/internal/base/freelist"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Demand is the work of a run's committed transactions, as their programs saw it. No count exceeds what
// any protocol has to do: a row counts once for each transaction, since a client may cache it.
type Demand struct {
	ReadOnlyCommits, WriteCommits uint64

	Operations  []uint64 // by class: reads and writes of rows, of which an increment is one
	RowsRead    uint64
	RowsWritten uint64
	RowsStored  uint64 // those written and not deleted
	BlindWrites uint64 // those written and not read
	MostWritten uint64 // by one transaction

	// Scans counts the longest scan of each transaction, and RowsScanned the rows of those; see readSet.addScan.
	Scans, RowsScanned uint64

	RetriedOperations []uint64      // by class: the Operations of the transactions that committed in a retry
	Retries           uint64        // all that began, whatever their outcome
	RetryDelay        time.Duration // the total time between those and the aborts before them

	WriteTime time.Duration // the total duration of the attempts that committed writes

	// Samples is the number of timed commits with writes, and SampledLatency their total. A commit is timed
	// if no other is when it starts. So each sample needs a log sync of its own, despite group commit,
	// and the choice does not favour fast ones.
	Samples        uint64
	SampledLatency time.Duration
}

// readSet counts the distinct rows that an attempt reads. A hash collision only lowers the count.
type readSet struct {
	seen        [16]uint64 // a bit for the hash of each key
	rows        uint64
	increments  uint64 // of rows; these are also writes
	scanned     bool
	longestScan uint64 // in rows
}

func (s *readSet) bitOf(k txnproto.Key) (word *uint64, bit uint64) {
	h := uint64(k) * 0x9e3779b97f4a7c15 >> 54
	return &s.seen[h/64], 1 << (h % 64)
}

func (s *readSet) add(op *txnproto.Op, row *txnproto.Row) {
	checksDuplicate := op.Kind == txnproto.Insert || op.SQL.Has(txnproto.AwaitWriter|txnproto.MustBeVisible)
	if row.Own || checksDuplicate { // a duplicate check needs only the index
		return
	}
	if word, bit := s.bitOf(op.Key); *word&bit == 0 {
		*word |= bit
		s.rows++
		if op.Kind == txnproto.Modify {
			s.increments++
		}
	}
}

// addScan counts only the rows of the initial state, because others may have been inserted after the scan was charged.
func (s *readSet) addScan(op *txnproto.Op, rows []txnproto.Row) {
	s.scanned = s.scanned || len(rows) > 0
	var n uint64
	for i := range rows {
		if r := &rows[i]; r.Exists && r.Version == 0 && !r.Own {
			n++
		}
	}
	// A scan that stops early may return more rows than it needs.
	if op.Limit > 0 {
		n = min(n, uint64(op.Limit))
	} else if op.SQL.Has(txnproto.Backward) {
		n = min(n, 1)
	}
	s.longestScan = max(s.longestScan, n)
}

// demandMeter accumulates a Demand.
type demandMeter struct {
	Demand
	timed *attempt
	since event.Time
}

// commitStarted times a, unless another commit is being timed.
func (m *demandMeter) commitStarted(a *attempt, now func() event.Time) {
	if m.timed == nil {
		m.timed, m.since = a, now()
	}
}

// forget stops timing a.
func (m *demandMeter) forget(a *attempt) {
	if m.timed == a {
		m.timed = nil
	}
}

// committed adds the work of a, whose commit has just been acknowledged.
func (m *demandMeter) committed(a *attempt, tx *txnproto.Info, began event.Time, now func() event.Time) {
	read, increments, written := a.read.rows, a.read.increments, uint64(len(a.writes))
	if a.read.scanned { // one access to a range may have fetched them all
		read, increments = 1, 0
		m.Scans++
		m.RowsScanned += a.read.longestScan
	}
	operations := read - min(increments, written) + written
	*freelist.At(&m.Operations, int(tx.Class)) += operations
	if tx.Attempt > 1 {
		*freelist.At(&m.RetriedOperations, int(tx.Class)) += operations
	}
	m.RowsRead += read
	if written == 0 {
		m.ReadOnlyCommits++
		return
	}
	m.WriteCommits++
	m.WriteTime += now().Sub(began)
	m.RowsWritten, m.MostWritten = m.RowsWritten+written, max(m.MostWritten, written)
	for i := range a.writes {
		if a.writes[i].exists {
			m.RowsStored++
		}
		if word, bit := a.read.bitOf(a.writes[i].key); *word&bit == 0 && !a.read.scanned {
			m.BlindWrites++
		}
	}
	if m.timed == a {
		m.Samples++
		m.SampledLatency += now().Sub(m.since)
	}
}
