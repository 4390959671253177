package sim

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

// auditor records the clients' operations and their outcomes in an audit.Service, which finds outages and checks
// progress. The auditor also forwards each event to the client.Observer and client.Watcher that it wraps. Only a run
// with a fault plan has an auditor.
type auditor struct {
	client.Observer
	watcher client.Watcher // nil unless a timeline is recorded

	loop    *event.Loop
	shardOf func(txnproto.Key) txnproto.ShardID
	service *audit.Service
}

// Sent implements client.Watcher.
func (a *auditor) Sent(m *wire.Message, now, reaches event.Time) {
	switch {
	case m.Kind == wire.MsgOp:
		a.service.Asked(&m.Tx, m.Shard, m.Op.Key, now)
	case m.Kind == wire.MsgRequest:
		a.service.Submitted(&m.Tx, now)
	// Timelines do not show messages to the oracle or to a service, or out of band, so the watcher is not told of them.
	case m.Kind == wire.MsgTimestamp, m.Shard < commit.Client, m.OutOfBand:
		a.service.Submitted(&m.Tx, now)
		return
	}
	if a.watcher != nil {
		a.watcher.Sent(m, now, reaches)
	}
}

// Answered implements client.Watcher.
func (a *auditor) Answered(m *wire.Message, now event.Time) {
	if m.Kind == wire.MsgReply && (m.Reason == txnproto.NoReason || m.Refused) {
		a.service.Answered(&m.Tx, now)
	}
	if a.watcher != nil {
		a.watcher.Answered(m, now)
	}
}

// AttemptEnded implements client.Observer.
func (a *auditor) AttemptEnded(r *client.AttemptRecord) {
	reason := r.Reason
	switch reason {
	case txnproto.Constraint: // a constraint violation counts as a rollback, not as a failure
		reason = txnproto.NoReason
	case clienthook.DeadlineAbort, clienthook.TimeoutAbort: // unlike a conflict, it does not show that the shards are serving
		reason = txnproto.RPCTimeout
	default:
	}
	a.service.AttemptEnded(&txnproto.Info{ID: r.Txn, Request: r.Request, Client: r.Client}, reason, r.End)
	a.Observer.AttemptEnded(r)
}

// RequestEnded implements client.Observer.
func (a *auditor) RequestEnded(r *client.RequestRecord) {
	if r.Client >= 0 {
		a.service.RequestEnded(r.Client, r.End)
	}
	a.Observer.RequestEnded(r)
}

// auditedClients wraps the clients, and tells the auditor which shards a program has used under deterministic
// execution. The program then runs at the shards, so the auditor sees no messages for the program's operations.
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
	return ran
}
