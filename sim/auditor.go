package sim

import (
	"interleave/internal/audit"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/wire"
)

// auditor feeds package audit with what the clients observe, and passes every event on. Only
// runs with a fault plan have one.
type auditor struct {
	client.Observer
	watcher client.Watcher // nil: none

	loop    *event.Loop
	shardOf func(txnproto.Key) txnproto.ShardID
	ledger  *audit.Ledger
	service *audit.Service
}

// Sent implements client.Watcher.
func (a *auditor) Sent(m *wire.Message, now, reaches event.Time) {
	switch m.Kind {
	case wire.MsgOp:
		a.service.Asked(&m.Tx, m.Shard, m.Op.Key, now)
	case wire.MsgRequest:
		a.service.Submitted(&m.Tx, now)
	default:
	}
	if a.watcher != nil {
		a.watcher.Sent(m, now, reaches)
	}
}

// Answered implements client.Watcher.
func (a *auditor) Answered(m *wire.Message, now event.Time) {
	if m.Kind == wire.MsgReply && (m.Reason == txnproto.NoReason || m.Refused) {
		a.service.Answered(&m.Tx, now)
		if m.Several {
			for i := range m.Results { // operations after a refused one have none
				a.executed(m, &m.Ops[i], &m.Results[i].Row)
			}
		} else if !m.Refused {
			a.executed(m, &m.Op, &m.Result.Row)
		}
	}
	if a.watcher != nil {
		a.watcher.Answered(m, now)
	}
}

// executed updates the write set of m's attempt with an operation that returned row.
func (a *auditor) executed(m *wire.Message, op *txnproto.Op, row *txnproto.Row) {
	switch {
	case op.Kind == txnproto.RollbackTo:
		a.ledger.RolledBackTo(m.Tx.ID, int32(op.Value))
	case op.Kind.Writes() && !row.Skipped:
		a.ledger.Wrote(m.Tx.ID, m.Tx.Request, op.Key, m.Save)
	}
}

// AttemptEnded implements client.Observer.
func (a *auditor) AttemptEnded(r *client.AttemptRecord) {
	a.ledger.Ended(r.Txn, r.Request, r.Outcome, r.GoesOn)
	reason := r.Reason
	if reason == txnproto.Constraint { // the program's own outcome, like a rollback
		reason = txnproto.NoReason
	}
	a.service.AttemptEnded(&txnproto.Info{ID: r.Txn, Request: r.Request, Client: r.Client}, reason, r.End)
	a.Observer.AttemptEnded(r)
}

// RequestEnded implements client.Observer.
func (a *auditor) RequestEnded(r *client.RequestRecord) {
	a.service.RequestEnded(r.Client, r.End)
	a.Observer.RequestEnded(r)
}

// auditedClients reports the programs that deterministic execution runs at the shards, whose
// operations are not messages.
type auditedClients struct {
	*client.Clients
	auditor *auditor
}

// Run implements nodes.Clients.
func (c auditedClients) Run(tx *txnproto.Info, rows []txnproto.Row, refused bool) wire.Ran {
	a := c.auditor
	ran := c.Clients.Run(tx, rows, refused)
	for i := range rows {
		a.service.Used(tx, a.shardOf(rows[i].Key), a.loop.Now())
	}
	for i := range ran.Puts {
		a.ledger.Wrote(tx.ID, tx.Request, ran.Puts[i].Key, 0)
	}
	return ran
}
