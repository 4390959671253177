package host

import (
	"slices"

	"interleave/nodes/internal/shardlog"
	"interleave/nodes/storage"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// rowAccess executes granted operations. A read returns the branch's own write, or else the version that is
// visible to it. A write goes to the branch's workspace, txnproto.Txn.Puts, and reaches the store only through the log.
type rowAccess struct {
	h          *Host
	visibility visibility
	dead       deadRowCost
	observer   txnproto.OpObserver // the controller, if it is one; else nil
	rowRead    [1]txnproto.Row     // scratch space of notifyObserver
}

// visibility decides whether a branch's writes are visible to others before it commits.
type visibility interface {
	// read sets row to the version of op.Key that b sees. REQUIRES: b has no write of the key, or it is overwritten.
	read(b *branch, op *txnproto.Op, row *txnproto.Row)
	// overlayRange returns the committed rows of a scan, merged with the uncommitted writes that b sees.
	overlayRange(b *branch, op *txnproto.Op, committed []txnproto.Row) []txnproto.Row
	// overwritten reports whether another branch has replaced b's write p, so that b no longer reads it.
	overwritten(b *branch, p *txnproto.Put) bool
	// onOverwrite is called before b may replace or undo its write of k, if it has one.
	onOverwrite(b *branch, k txnproto.Key)
	// onLeaderLost is called for each branch that is alive when the term ends.
	onLeaderLost(b *branch)
}

// privateWrites is the usual visibility: branches read only committed versions.
type privateWrites struct{ machine *shardlog.Machine }

func (p privateWrites) read(_ *branch, op *txnproto.Op, row *txnproto.Row) {
	storage.Read(p.machine.Store, row, op.Snapshot)
}

func (privateWrites) overlayRange(_ *branch, _ *txnproto.Op, committed []txnproto.Row) []txnproto.Row {
	return committed
}

func (privateWrites) overwritten(*branch, *txnproto.Put) bool { return false }

func (privateWrites) onOverwrite(*branch, txnproto.Key) {}

func (privateWrites) onLeaderLost(*branch) {}

// execute executes the current operation of m, and sets m.Result. It reports false on a constraint violation.
func (r *rowAccess) execute(b *branch, m *wire.Message) bool {
	op := &m.Op
	if op.Newest && op.SQL.Has(txnproto.Candidate) {
		r.h.c.SearchedUnlocked = true
	}
	from := len(m.Result.Rows) // a continued scan already has rows
	if op.Kind == txnproto.Scan {
		r.scan(b, m, from)
	} else if !r.accessRow(b, op, &m.Result.Row) {
		return false
	}
	r.dead.charge(b, op)
	if op.SQL.Has(txnproto.Dirty) {
		r.readDirty(b, op, &m.Result)
	}
	if r.observer != nil && (op.Kind == txnproto.Scan || !op.Skip) {
		r.notifyObserver(b, m, from)
	}
	return true
}

// accessRow executes an operation on a single row. It reports false for an insert of a row that exists.
func (r *rowAccess) accessRow(b *branch, op *txnproto.Op, row *txnproto.Row) bool {
	*row = txnproto.Row{} // in place: a row built elsewhere would have to be copied
	row.Key = op.Key
	if op.Skip {
		row.Skipped = true
		return true
	}
	if op.Kind.Reads() && !op.OnlyLocks() {
		if own := b.tx.Put(op.Key); own != nil && !r.visibility.overwritten(b, own) {
			row.Value, row.Exists, row.Own = own.Value, !own.Deleted, true
		} else {
			r.visibility.read(b, op, row)
		}
	}
	if op.Kind.Writes() {
		r.visibility.onOverwrite(b, op.Key)
	}
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate, txnproto.LockShared, txnproto.LockExclusive,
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

// rollbackTo undoes the writes of b since a savepoint.
func (r *rowAccess) rollbackTo(b *branch, savepoint int) {
	for i := range b.tx.Puts {
		r.visibility.onOverwrite(b, b.tx.Puts[i].Key)
	}
	b.rollbackTo(savepoint)
}

// notifyObserver reports an executed operation to the controller. A scan's rows start at from.
func (r *rowAccess) notifyObserver(b *branch, m *wire.Message, from int) {
	op := &m.Op
	var rows []txnproto.Row
	switch {
	case op.Kind == txnproto.Sequence, op.Kind == txnproto.Begin, op.Kind == txnproto.RollbackTo:
		return
	case op.Kind == txnproto.Scan:
		rows = m.Result.Rows[from:]
	case op.Kind.Reads() && !op.OnlyLocks():
		r.rowRead[0] = m.Result.Row
		rows = r.rowRead[:]
	}
	r.observer.Performed(&b.tx, op, rows)
}

// scan appends the range's rows to the result, overlaid with the branch's own writes.
func (r *rowAccess) scan(b *branch, m *wire.Message, from int) {
	h := r.h
	all, omitted := storage.ScanOp(h.machine.Store, &m.Op, m.Result.Rows)
	rows := all[from:]
	rows = r.visibility.overlayRange(b, &m.Op, rows)
	for i := range b.tx.Puts {
		p := &b.tx.Puts[i]
		if p.Key < m.Op.Key || p.Key >= m.Op.End || r.visibility.overwritten(b, p) {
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
func (r *rowAccess) readDirty(reader *branch, op *txnproto.Op, result *txnproto.Result) {
	for _, b := range r.h.branches.slots {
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
func (r *rowAccess) reconnoitre(m *wire.Message) {
	h := r.h
	if h.branches.deferBehindOlder(m) {
		return
	}
	if m.Op.Limit != 0 {
		storage.LimitScan(h.machine.Store, &m.Op, m.Result.Rows)
	}
	m.Result.Rows, _ = storage.ScanOp(h.machine.Store, &m.Op, m.Result.Rows)
	h.cpu.chargeReconnaissance(m)
	m.Kind = wire.MsgReply
	h.router.toClient(m)
}
