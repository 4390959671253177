package host

import (
	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// answerHandover answers another shard's query at a host that serves. Undecided commits that involve
// that shard are aborted, and the others are reported if it needs their writes.
func answerHandover(h *Host, query *wire.Message) {
	var n int32
	for _, co := range h.coordinations.slots {
		if co.indexOf(query.From) > 0 {
			h.coordinations.abort(co.tx.ID, txnproto.LeaderChange)
		}
		if i := co.indexOf(query.From); i > 0 && co.outcome != txnproto.Aborted && len(co.Writes(i)) > 0 {
			n++
			sendPending(h.c.pool, h.lead, query, &co.tx, co.outcome, co.Writes(i))
		}
	}
	if o, ok := h.role.(commit.PeerObserver); ok {
		o.PeerRecovering(query.From)
	}
	sendPendingCount(h.lead, query, n)
	h.effects.drain()
}

// sendPending sends one commit of the answer to a handover query.
func sendPending(pool *wire.Pool, net Network, query *wire.Message, tx *txnproto.Info, o txnproto.Outcome, puts []txnproto.Put) {
	m := pool.New(wire.MsgPending)
	m.Tx, m.Outcome, m.Shard, m.From, m.Term, m.Query = *tx, o, query.From, query.Shard, query.Term, query.Query
	m.Puts = append(m.Puts, puts...)
	m.Key = rng.Hash(query.Key, uint64(tx.ID))
	net.ToShard(m)
}

// sendPendingCount reuses a handover query as the last message of its answer.
func sendPendingCount(net Network, m *wire.Message, commits int32) {
	m.Kind, m.Commits = wire.MsgRecovered, commits
	m.Shard, m.From = m.From, m.Shard
	m.Key = rng.Hash(m.Key, uint64(wire.MsgRecovered))
	net.ToShard(m)
}

// AnswerHandoverFromLog answers another shard's query at a leader that does not serve yet.
func AnswerHandoverFromLog(m *shardlog.Machine, pool *wire.Pool, net Network, query *wire.Message) {
	var n int32
	for _, d := range shardlog.ByTxn(&m.Decided) {
		for i, puts := range d.RemotePuts() {
			if d.Participants[i] == query.From && len(puts) > 0 {
				n++
				sendPending(pool, net, query, &d.Info, txnproto.Committed, puts)
			}
		}
	}
	sendPendingCount(net, query, n)
}
