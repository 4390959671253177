package host

import (
	"time"

	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// batchLog implements Host.Log, with which a controller logs batches of transactions. It divides a batch's log
// write among the branches that wait for it. If the host has an executor, it also passes their inputs to it.
type batchLog struct {
	h       *Host
	scratch []commit.Input
}

// propose proposes a batch to the shard's log.
func (l *batchLog) propose(batch *txnproto.Batch) {
	h := l.h
	e := h.c.newEntry(shardlog.EntryBatch)
	e.Batch.Set(batch)
	for i := range batch.Txns {
		if b := l.waiting(&batch.Txns[i]); b != nil {
			b.extras().proposed = h.proposer.nextProposalTime()
		}
	}
	if h.executor != nil && len(batch.Txns) > 0 {
		shardlog.SetNote(e, h.executor.LogBatch(batch, l.inputs(batch)))
	}
	h.proposer.propose(e)
}

// waiting returns the branch that waits for its place in a batch, or nil if it has ended.
func (l *batchLog) waiting(t *txnproto.BatchTxn) *branch {
	b := l.h.branches.slots[t.Slot]
	if t.ID == 0 || b.tx.ID != t.ID || b.state != branchWaitingOp {
		return nil
	}
	return b
}

// inputs returns the inputs of a batch with their latency until now. They are valid until the next call.
func (l *batchLog) inputs(batch *txnproto.Batch) []commit.Input {
	now := l.h.Now()
	l.scratch = l.scratch[:0]
	for i := range batch.Txns {
		b := l.waiting(&batch.Txns[i])
		if b == nil {
			panic("nodes: " + batch.Txns[i].ID.String() + " is in a batch, but does not wait for its place")
		}
		l.scratch = append(l.scratch, commit.Input{Tx: b.msg.Tx, Seed: b.msg.Key, Call: b.msg.OpSeq, Latency: latencyOf(b.msg), Since: now})
		latency := &l.scratch[i].Latency
		latency[wire.PartLockWait] += l.bookLogWait(b, latency, now.Sub(b.waitSince))
	}
	return l.scratch
}

// onLogged notifies the controller that its oldest batch is in the log. The batch's
// transactions share the disk time.
func (l *batchLog) onLogged(a *shardlog.Applied) {
	h, batch := l.h, &a.Entry.Batch
	for i := range batch.Txns {
		if b := l.waiting(&batch.Txns[i]); b != nil {
			b.extras().synced = min(a.SyncedAt, h.Now())
			b.disk += a.DiskShare / time.Duration(len(batch.Txns))
		}
	}
	if h.executor != nil && len(batch.Txns) > 0 {
		h.executor.BatchLogged(l.inputs(batch))
	}
	txnproto.MustAs[txnproto.Logger](h.ctl).Logged()
}

// bookLogWait adds to parts the shares that the log and the sequencer's stage have in b's wait d for a place, which
// ends now. It returns the remainder: the wait for the end of the epoch.
func (l *batchLog) bookLogWait(b *branch, parts *wire.Parts, d time.Duration) time.Duration {
	x := b.extras()
	if x.synced == 0 {
		return d // its batch is not logged
	}
	disk, replication := x.synced.Sub(x.proposed), l.h.Now().Sub(x.synced)
	parts[wire.PartDisk] += disk
	parts[wire.PartReplication] += replication
	turn := b.tx.Turn
	turn.Done = min(turn.Done, x.proposed)
	stage := bookTurn(parts, b.waitSince, turn).Sub(b.waitSince)
	return d - disk - replication - stage
}
