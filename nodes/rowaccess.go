package nodes

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// How the executor reads and writes rows for a granted operation.

// perform executes a granted operation. It reports false on a constraint violation.
func (x *executor) perform(b *branch, m *wire.Message) bool {
	h := x.h
	op := &m.Op
	if op.Kind == txnproto.Scan {
		x.scan(b, m)
		return true
	}
	row := &m.Result.Row // a row built elsewhere would have to be copied
	*row = txnproto.Row{}
	row.Key = op.Key
	if op.Skip {
		row.Skipped = true
		return true
	}
	if op.Kind.Reads() && !op.OnlyLocks() {
		own := b.tx.Put(op.Key)
		switch {
		case own != nil:
			row.Value, row.Exists, row.Own = own.Value, !own.Deleted, true
		case h.exposer != nil:
			*row = h.exposer.See(&b.tx, op.Key)
		default:
			h.machine.store.read(row, op.Snapshot)
		}
	}
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate, txnproto.Scan, txnproto.LockShared, txnproto.LockExclusive,
		txnproto.RollbackTo, txnproto.Sequence, txnproto.Begin:
	case txnproto.Write:
		b.put(txnproto.Put{Key: op.Key, Value: op.Value})
	case txnproto.Modify:
		b.put(txnproto.Put{Key: op.Key, Value: row.Value + op.Value})
	case txnproto.Insert:
		if row.Exists {
			return false
		}
		b.put(txnproto.Put{Key: op.Key, Value: op.Value})
	case txnproto.Delete:
		b.put(txnproto.Put{Key: op.Key, Deleted: true})
	default:
		panic("nodes: unknown operation")
	}
	return true
}

// limitScan shortens a scan's range to the rows that currently satisfy its limit, and saves the
// original end in Op.Value. If some are gone by the time it is granted, continueScan covers the
// rest. REQUIRES: the scan has a limit.
func limitScan(store *Store, m *wire.Message) {
	op := &m.Op
	if op.Value == 0 {
		op.Value = txnproto.Value(op.End)
	}
	op.End = op.Key
	for n := countExisting(m.Result.Rows); n < op.Limit; n++ {
		k, ok := store.NextKey(op.End)
		if !ok || k >= txnproto.Key(op.Value) {
			op.End = txnproto.Key(op.Value)
			return
		}
		op.End = k + 1
	}
}

// limitBackward shortens a backward scan's range to its last Op.Value rows. The store searches only
// forwards, so it bisects for each.
func limitBackward(store *Store, m *wire.Message) {
	op := &m.Op
	first, ok := store.NextKey(op.Key)
	start := op.End
	for n := op.Value; ok && n > 0 && first < start; n-- {
		low, high := first, start // low is present, and nothing is from high up to start
		for step := txnproto.Key(1); low+1 < high; step = min(16*step, 1<<txnproto.RelationBits) {
			probe := high - min(step, (high-low)/2)
			if k, found := store.NextKey(probe); found && k < high {
				low = k
			} else {
				high = probe
			}
		}
		start = low
	}
	if ok && first < start && start < op.End {
		op.Key = start
		m.Result.Rows = append(m.Result.Rows, txnproto.Row{Key: start - 1, Skipped: true})
	}
}

// continueScan advances a scan to the rest of its range and reports true, if the range has a
// rest and the limit is not reached.
func continueScan(m *wire.Message) bool {
	op := &m.Op
	if op.End >= txnproto.Key(op.Value) || countExisting(m.Result.Rows) >= op.Limit {
		return false
	}
	op.Key = op.End
	return true
}

func countExisting(rows []txnproto.Row) (n uint32) {
	for i := range rows {
		if rows[i].Exists {
			n++
		}
	}
	return n
}

// scan appends the range's rows to the result, overlaid with the branch's own writes.
func (x *executor) scan(b *branch, m *wire.Message) {
	h := x.h
	from := len(m.Result.Rows) // a continued scan already has rows
	if m.Op.Newest && m.Op.SQL.Has(txnproto.Candidate) {
		h.c.searchedUnlocked = true
	}
	all, omitted := scanStore(h.machine.store, &m.Op, m.Result.Rows)
	rows := all[from:]
	if h.exposer != nil {
		rows = h.exposer.SeeRange(&b.tx, m.Op.Key, m.Op.End, rows)
	}
	for i := range b.tx.Puts {
		p := &b.tx.Puts[i]
		if p.Key < m.Op.Key || p.Key >= m.Op.End {
			continue
		}
		own := txnproto.Row{Key: p.Key, Value: p.Value, Exists: !p.Deleted, Own: true}
		rows = overlay(rows, own)
	}
	for _, run := range omitted {
		h.c.purges.omitted = true
		at, _ := searchRows(rows, run.Key)
		rows = slices.Insert(rows, at, run)
	}
	m.Result.Rows = append(all[:from], rows...)
}

// UnlockedSearchNote is the caveat for a result if SearchedUnlocked is true.
const UnlockedSearchNote = "two-phase locking searches for LIMIT … SKIP LOCKED rows without locks, " +
	"so the isolation check covers only the rows that it then locks"

// SearchedUnlocked reports whether a controller has let a search for SKIP LOCKED run without its
// usual locks. Such a search is not in the history.
func (c *Cluster) SearchedUnlocked() bool { return c.searchedUnlocked }

// scanStore appends the committed rows of a scan, and returns the placeholders of those it omits.
func scanStore(store *Store, op *txnproto.Op, rows []txnproto.Row) (_, omitted []txnproto.Row) {
	if !op.SQL.Has(txnproto.OmitPurged) {
		return store.Scan(op.Key, op.End, op.Snapshot, rows), nil
	}
	return store.scanUnpurged(op.Key, op.End, op.Snapshot, rows, nil)
}

func searchRows(rows []txnproto.Row, k txnproto.Key) (int, bool) {
	return slices.BinarySearchFunc(rows, k, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
}

// overlay puts an uncommitted row among sorted ones, in place of its committed version.
func overlay(rows []txnproto.Row, row txnproto.Row) []txnproto.Row {
	at, found := searchRows(rows, row.Key)
	if !found || rows[at].Purged {
		return slices.Insert(rows, at, row)
	}
	rows[at] = row
	return rows
}

// readDirty lays the other branches' uncommitted writes over the result of a read or scan. Their
// write locks ensure that a key has at most one.
func (x *executor) readDirty(reader *branch, op *txnproto.Op, result *txnproto.Result) {
	for _, b := range x.h.branches.slots {
		if b == reader || b.state == branchFree || b.state == branchDead {
			continue
		}
		for _, p := range b.tx.Puts {
			row := txnproto.Row{Key: p.Key, Value: p.Value, Exists: !p.Deleted, Dirty: true}
			switch {
			case op.Kind != txnproto.Scan:
				if p.Key == op.Key {
					result.Row = row
				}
			case op.Key <= p.Key && p.Key < op.End:
				result.Rows = overlay(result.Rows, row)
			}
		}
	}
}
