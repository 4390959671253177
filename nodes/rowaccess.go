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
	all := h.machine.store.Scan(m.Op.Key, m.Op.End, m.Op.Snapshot, m.Result.Rows)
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
		at := len(rows)
		for j := range rows {
			if rows[j].Key >= p.Key {
				at = j
				break
			}
		}
		if at < len(rows) && rows[at].Key == p.Key {
			rows[at] = own
			continue
		}
		rows = append(rows, txnproto.Row{})
		copy(rows[at+1:], rows[at:])
		rows[at] = own
	}
	m.Result.Rows = append(all[:from], rows...)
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
				at, found := slices.BinarySearchFunc(result.Rows, p.Key, func(r txnproto.Row, k txnproto.Key) int { return cmp.Compare(r.Key, k) })
				if found {
					result.Rows[at] = row
				} else {
					result.Rows = slices.Insert(result.Rows, at, row)
				}
			}
		}
	}
}
