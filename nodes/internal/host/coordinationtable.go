package host

import (
	"interleave/internal/base/freelist"
	"interleave/internal/kernel/rng"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// coordinationTable holds the commits that a host coordinates. It takes the clients' requests and
// queries to the commit protocol, and repeats its unanswered calls.
type coordinationTable struct {
	h      *Host
	slots  []*coordination
	unused []*coordination
	byTxn  shardlog.TxnTable[coordination]
	// unreported takes the latency of commits for which no client waits.
	unreported wire.Parts
}

func (t *coordinationTable) open(tx *txnproto.Info, seed uint64) *coordination {
	if t.byTxn.Get(tx.ID) != nil {
		panic(t.h.c.commit.misuse(tx, "it already has a coordination at %v", t.h.shard))
	}
	co := freelist.Record(&t.unused)
	if co.h == nil {
		co.h, co.slot = t.h, int32(len(t.slots))
		t.slots = append(t.slots, co)
	}
	co.coordinationState = coordinationState{}
	co.tx = *tx
	co.seed, co.latency = seed, commitLatency{&t.unreported, t.h.Now(), tx.Client}
	t.byTxn.Put(tx.ID, co)
	return co
}

func (t *coordinationTable) free(co *coordination) {
	t.byTxn.Remove(co.tx.ID)
	co.tx.ID, co.participants = 0, co.participants[:0]
	t.unused = append(t.unused, co)
}

func (t *coordinationTable) idle() bool { return t.byTxn.Len() == 0 }

// awaitedByClient returns the coordination of txn if its client waits for the outcome, or nil.
func (t *coordinationTable) awaitedByClient(txn txnproto.TxnID) *coordination {
	if co := t.byTxn.Get(txn); co != nil && co.request != nil {
		return co
	}
	return nil
}

// onCommit starts the commit that a client requests.
func (t *coordinationTable) onCommit(m *wire.Message) {
	h := t.h
	co := t.open(&m.Tx, m.Key)
	co.request, co.latency.parts = m, &m.Parts
	participants := co.setParticipants(len(m.Participants))
	for i, p := range m.Participants {
		participants[i] = commit.Participant{Shard: p.Shard, Wrote: p.Wrote}
	}
	h.cpu.chargeMessage(h.branches.of(&m.Tx), m)
	h.role.Commit(co)
	h.effects.drain()
}

// resume opens a coordination for a commit of an earlier leader.
func (t *coordinationTable) resume(tx *txnproto.Info, others []txnproto.ShardID) *coordination {
	h := t.h
	co := t.open(tx, rng.Hash(uint64(tx.ID), h.term))
	h.lead.Wake()
	b := h.branches.of(tx)
	participants := co.setParticipants(1 + len(others))
	participants[0] = commit.Participant{Shard: h.shard, Wrote: b != nil && len(b.tx.Puts) > 0}
	for i, s := range others {
		participants[1+i] = commit.Participant{Shard: s, Wrote: true}
	}
	if b != nil && b.restored {
		co.attachLocal(b)
	}
	return co
}

// onStatus answers a client whose commit request has timed out. The query can overtake the request:
//
//	client sends commit(T1), which is lost and waits for retransmission
//	client times out and sends status(T1); the shard has no record and answers "aborted"
//	commit(T1) arrives, but the client has already retried
//
// So the attempt is fenced first. That needs no log entry, because a commit needs the attempt's
// branch at the coordinator: this leader aborts that branch, and a later leader never has it.
func (t *coordinationTable) onStatus(m *wire.Message) {
	h := t.h
	if b := h.branches.of(&m.Tx); b != nil && !b.committing() && t.byTxn.Get(m.Tx.ID) == nil {
		h.branches.close(b, txnproto.Aborted)
	}
	query := h.env.unpack(m)
	query.Shards = make([]txnproto.ShardID, len(m.Participants))
	for i, p := range m.Participants {
		query.Shards[i] = p.Shard
	}
	switch m.Outcome = h.role.Status(query); m.Outcome {
	case txnproto.Committed:
		m.Wrote = -1 // the row count is no longer known
	case txnproto.Aborted:
		m.Reason = txnproto.LeaderChange
	default:
	}
	h.router.replyOutcome(m)
	h.effects.drain()
}

// onTimestamp handles the oracle's reply, unless an earlier leader asked or the commit has aborted.
func (t *coordinationTable) onTimestamp(m *wire.Message) {
	if co := t.byTxn.Get(m.Tx.ID); co != nil && co.stamping {
		co.latency.onTimestamp(t.h)
		co.onStamped(m.Tx.CommitTS)
	}
	t.h.c.pool.Free(m)
	t.h.effects.drain()
}

// onWound handles a participant's request to abort a commit.
func (t *coordinationTable) onWound(m *wire.Message) {
	t.abort(m.Tx.ID, m.Reason)
	t.h.c.pool.Free(m)
	t.h.effects.drain()
}

// abort asks the role to abort txn, unless it is decided.
func (t *coordinationTable) abort(txn txnproto.TxnID, reason txnproto.AbortReason) {
	if co := t.byTxn.Get(txn); co != nil && co.outcome == txnproto.Undecided {
		t.h.role.Abort(co, reason)
	}
}

// giveUp aborts a commit that waits for an unreachable participant, unless it is decided.
func (t *coordinationTable) giveUp(co *coordination) {
	t.abort(co.tx.ID, txnproto.RPCTimeout)
	t.h.effects.drain()
}

// onPeerServing repeats the calls that peer's earlier leader has not answered.
func (t *coordinationTable) onPeerServing(peer txnproto.ShardID) {
	for _, co := range t.slots {
		if i := co.indexOf(peer); co.awaits(i) {
			co.repeat(i)
		}
	}
}

// tick repeats the overdue calls. An answer may take any time, because a prepare can be blocked,
// so the role is asked to abort only if the participant stops answering probes.
func (t *coordinationTable) tick() {
	peers := t.h.lead
	for _, co := range t.slots {
		co.ticks++
		if co.stampTicks++; co.stamping && co.stampTicks > RetryTicks && t.h.c.OracleMayFail {
			co.askOracle(true)
		}
		for i := 1; i < len(co.participants) && co.ticks > 1; i++ {
			if !co.awaits(i) {
				continue
			}
			peer := co.participants[i].Shard
			peers.Probe(peer)
			if !peers.Reachable(peer) {
				t.giveUp(co)
			}
			if co.awaits(i) && peers.Overdue(peer, int(co.ticks)) && peers.MayRepeat(peer) {
				co.repeat(i)
			}
		}
	}
}

// abandonAll ends the calls at the end of the leadership. If the node is up, the waiting clients
// are told that their commits are undecided.
func (t *coordinationTable) abandonAll() {
	for _, co := range t.slots {
		co.endCalls()
		if !t.h.node.Down {
			co.sendOutcome(txnproto.NoReason)
		}
		co.dropRequest()
	}
}
