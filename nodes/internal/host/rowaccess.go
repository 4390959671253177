package host

import (
	"slices"

	"interleave/nodes/internal/storage"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// How the executor reads and writes rows for a granted operation.

// perform executes a granted operation. It reports false on a constraint violation.
func (x *executor) perform(b *branch, m *wire.Message) bool {
	h := x.h
	op := &m.Op
	if op.Newest && op.SQL.Has(txnproto.Candidate) {
		h.c.SearchedUnlocked = true
	}
	if op.Kind == txnproto.Scan {
		from := len(m.Result.Rows) // a continued scan already has rows
		x.scan(b, m, from)
		if h.observer != nil {
			x.notifyObserver(b, m, from)
		}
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
			storage.Read(h.machine.Store, row, op.Snapshot)
		}
	}
	if h.exposer != nil && op.Kind.Writes() {
		h.reportSuperseded(b, b.tx.Put(op.Key))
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
	if h.observer != nil {
		x.notifyObserver(b, m, 0)
	}
	return true
}

// notifyObserver reports a performed operation to the controller. A scan's rows start at from.
func (x *executor) notifyObserver(b *branch, m *wire.Message, from int) {
	op := &m.Op
	if op.SQL.Has(txnproto.Dirty) {
		x.readDirty(b, op, &m.Result) // the result is incomplete without it; repeating it is harmless
	}
	var rows []txnproto.Row
	switch {
	case op.Kind == txnproto.Sequence, op.Kind == txnproto.Begin, op.Kind == txnproto.RollbackTo:
		return
	case op.Kind == txnproto.Scan:
		rows = m.Result.Rows[from:]
	case op.Kind.Reads() && !op.OnlyLocks():
		x.rowRead[0] = m.Result.Row
		rows = x.rowRead[:]
	}
	x.h.observer.Performed(&b.tx, op, rows)
}

// scan appends the range's rows to the result, overlaid with the branch's own writes.
func (x *executor) scan(b *branch, m *wire.Message, from int) {
	h := x.h
	all, omitted := storage.ScanOp(h.machine.Store, &m.Op, m.Result.Rows)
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
		rows = storage.Overlay(rows, own)
	}
	for _, run := range omitted {
		h.c.Purges.Omitted = true
		at, _ := storage.SearchRows(rows, run.Key)
		rows = slices.Insert(rows, at, run)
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
				result.Rows = storage.Overlay(result.Rows, row)
			}
		}
	}
}

// reconnoitre scans a range, without concurrency control, for a client that needs its keys.
func (x *executor) reconnoitre(m *wire.Message) {
	h := x.h
	if x.deferBehindOlder(m) {
		return
	}
	if m.Op.Limit != 0 {
		storage.LimitScan(h.machine.Store, m)
	}
	m.Result.Rows, _ = storage.ScanOp(h.machine.Store, &m.Op, m.Result.Rows)
	h.cpu.chargeReconnaissance(m)
	m.Kind = wire.MsgReply
	h.router.toClient(m)
}
