package shard

import (
	"interleave/experiments/realcluster/transport"
	"interleave/nodes/storage"
	"interleave/txnproto"
)

// onOp begins to execute the operations of a client's message.
func (l *Leader) onOp(m *transport.Message) {
	if m.Ops[0].Kind == txnproto.Reconnoitre {
		l.reconnoitre(m)
		return
	}
	b := l.branches.of(&m.Tx)
	if b == nil {
		b = l.branches.open(&m.Tx)
	}
	b.request, b.rows = m, nil
	if b.state == killed {
		l.onAccess(b, txnproto.Abort(b.reason))
		return
	}
	b.state = running
	l.access(b)
}

// access submits the current operation of b to the controller.
func (l *Leader) access(b *branch) {
	if b.state != running || l.deferBehindOlder(b.request, b.tx.Ops, func() { l.access(b) }) {
		return
	}
	op := &b.request.Ops[0]
	if op.Limit != 0 {
		storage.LimitScan(l.state.store, op, b.rows)
	}
	l.onAccess(b, l.controller.Access(&b.tx, op))
}

// onAccess blocks, fails or executes the current operation of b, as the controller has answered.
func (l *Leader) onAccess(b *branch, answer txnproto.Answer) {
	m, op := b.request, &b.request.Ops[0]
	if answer.IsWaiting() {
		b.state = blocked
		return
	}
	if answer.IsGranted() {
		answer = l.execute(b, op)
	} else {
		b.rows = append(b.rows, txnproto.Row{Key: op.Key, Skipped: true})
	}
	reason, refused := answer.Refused()
	programContinues := answer.IsGranted() || refused && op.Try
	if !programContinues {
		l.end(b, txnproto.Aborted)
		l.send(transport.Clients, &transport.Message{Kind: transport.Reply, Tx: m.Tx, Ops: m.Ops[:1], Reason: reason})
		return
	}
	b.tx.Ops++
	b.keys = append(b.keys, op.Key)
	b.ranges = b.ranges || affectsRange(op)
	if !refused && b.advance() {
		b.state = running
		l.resumed = append(l.resumed, func() { l.access(b) })
		return
	}
	b.state = idle
	if m.LockPoint {
		l.exposer.Shrink(&b.tx, m.Ahead)
	}
	l.send(transport.Clients, &transport.Message{
		Kind: transport.Reply, Tx: m.Tx, Ops: m.Ops[:1], Rows: b.rows, Reason: reason, Refused: refused,
		ReadsAt: b.tx.ReadsAt, ReadsFinal: b.tx.ReadsFinal, Padding: l.db.RowBytes(int(storage.CountExisting(b.rows))),
	})
}

// advance moves to the rest of a scan or to the next operation, and reports false if there is neither.
func (b *branch) advance() bool {
	switch ops := b.request.Ops; {
	case ops[0].Limit != 0:
		return storage.ContinueScan(&ops[0], b.rows)
	case len(ops) > 1:
		b.request.Ops = ops[1:]
		return true
	default:
		return false
	}
}

// execute performs a granted operation, and appends its result to b.rows. It refuses to insert a row that exists.
func (l *Leader) execute(b *branch, op *txnproto.Op) txnproto.Answer {
	var read []txnproto.Row
	switch {
	case op.Kind == txnproto.Scan:
		read = l.scan(b, op)
	case op.Skip:
		b.rows = append(b.rows, txnproto.Row{Key: op.Key, Skipped: true})
		return txnproto.Granted
	case op.Kind.Reads() && !op.OnlyLocks():
		read = []txnproto.Row{l.read(b, op)}
	default:
		b.rows = append(b.rows, txnproto.Row{Key: op.Key})
	}
	b.rows = append(b.rows, read...)
	if op.Kind.Writes() {
		put, allowed := transport.WriteOf(op, b.rows[len(b.rows)-1])
		if !allowed {
			return txnproto.Refuse(txnproto.Constraint)
		}
		if old := b.tx.Put(op.Key); old != nil && l.exposer != nil && l.exposer.Seen(&b.tx) {
			l.report(transport.Superseded, b.tx.ID, []txnproto.Put{*old})
		}
		b.tx.SetPut(put)
	}
	if observer, ok := txnproto.As[txnproto.OpObserver](l.controller); ok {
		observer.Performed(&b.tx, op, read)
	}
	return txnproto.Granted
}

func (l *Leader) read(b *branch, op *txnproto.Op) txnproto.Row {
	if own := b.tx.Put(op.Key); own != nil {
		return transport.OwnRow(*own)
	}
	if l.exposer != nil {
		return l.exposer.See(&b.tx, op.Key)
	}
	return l.state.store.At(op.Key, op.Snapshot)
}

func (l *Leader) scan(b *branch, op *txnproto.Op) []txnproto.Row {
	rows := l.state.store.Scan(op.Key, op.End, op.Snapshot, nil)
	if l.exposer != nil {
		rows = l.exposer.SeeRange(&b.tx, op.Key, op.End, rows)
	}
	return transport.WithOwnWrites(op, rows, b.tx.Puts)
}

// reconnoitre reads a range without concurrency control, for a client that is looking for the keys to lock.
func (l *Leader) reconnoitre(m *transport.Message) {
	reply := &transport.Message{Kind: transport.Reply, Tx: m.Tx}
	if m.Kind == transport.Peek {
		reply.Kind = transport.Peek
	} else if l.deferBehindOlder(m, 0, func() { l.reconnoitre(m) }) {
		return
	}
	op := &m.Ops[0]
	if op.Limit != 0 {
		storage.LimitScan(l.state.store, op, nil)
	}
	reply.Rows = l.state.store.Scan(op.Key, op.End, 0, nil)
	l.send(transport.Clients, reply)
}
