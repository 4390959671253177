package sessions

import (
	"interleave/internal/kernel/event"
	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
	"interleave/txnproto/schedule"
)

// observer receives the events of the bench. It attributes transactions and conflicts to sessions, and passes the
// history to the recorder.
type observer struct{ run *run }

// Sent implements client.Watcher. A transaction's first message identifies its session.
func (o observer) Sent(m *wire.Message, _, _ event.Time) {
	if o.run.owner[m.Tx.ID] != nil {
		return
	}
	s := o.run.sessions[m.Tx.Client]
	o.run.owner[m.Tx.ID] = s
	s.txns = append(s.txns, m.Tx.ID)
}

// Answered implements client.Watcher.
func (observer) Answered(*wire.Message, event.Time) {}

// Blocked implements nodes.BlockObserver.
func (o observer) Blocked(_ txnproto.ShardID, tx *txnproto.Info, key txnproto.Key, blockers []txnproto.TxnID, _ event.Time) {
	conflict := trace.Reason{Kind: trace.LockConflict}
	if !o.run.protocol.LocksDatabase { // otherwise the key is not what is locked
		conflict.Item = schedule.Item(o.run.db.KeyName(key))
	}
	for _, t := range blockers {
		if s := o.run.owner[t]; s != nil {
			conflict.Blockers = append(conflict.Blockers, trace.Blocker{Txn: schedule.Txn(s.id)})
		}
	}
	o.run.sessions[tx.Client].conflict = conflict
}

// Installed implements nodes.InstallRecorder.
func (o observer) Installed(shard txnproto.ShardID, _ uint64, txn txnproto.TxnID, puts []txnproto.Put) {
	o.run.recorder.Installed(shard, txn, puts)
}

// TakenBack implements nodes.InstallRecorder.
func (o observer) TakenBack(shard txnproto.ShardID, txn txnproto.TxnID, puts []txnproto.Put) {
	o.run.recorder.TakenBack(shard, txn, puts)
}

// Committed implements client.Recorder.
func (o observer) Committed(c *client.CommitRecord) { o.run.recorder.Committed(c) }

// AttemptEnded implements client.Observer.
func (observer) AttemptEnded(*client.AttemptRecord) {}

// RequestEnded implements client.Observer.
func (observer) RequestEnded(*client.RequestRecord) {}
