package host

import (
	"time"

	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// sequencer logs the batches of a protocol that orders transactions before they execute
// (txnproto.Protocol.Sequenced). Under Config.InOrder it passes their inputs to the executor.
type sequencer struct {
	h       *Host
	scratch []commit.Input
}

// admit reports whether Sequence operation m may go to the controller. If not, it has replied to m
// and freed b.
func (s *sequencer) admit(b *branch, m *wire.Message) bool {
	h := s.h
	if h.runner == nil || h.runner.executor.Admit(&m.Tx) {
		return true
	}
	h.cpu.chargeMessage(b, m)
	h.branches.free(b, txnproto.Aborted) // the controller has not seen it
	h.executor.reject(m, txnproto.LeaderChange)
	return false
}

// logBatch proposes a batch to the shard's log.
func (s *sequencer) logBatch(batch *txnproto.Batch) {
	h := s.h
	e := h.c.newEntry(shardlog.EntryBatch)
	e.Batch.Set(batch)
	for i := range batch.Txns {
		if b := s.waiting(&batch.Txns[i]); b != nil {
			b.extras().proposed = h.proposer.nextProposalTime()
		}
	}
	if h.runner != nil && len(batch.Txns) > 0 {
		shardlog.SetNote(e, h.runner.executor.LogBatch(batch, s.inputs(batch)))
	}
	h.proposer.propose(e)
}

// waiting returns the branch that waits for its place in a batch, or nil if it has ended.
func (s *sequencer) waiting(t *txnproto.BatchTxn) *branch {
	b := s.h.branches.slots[t.Slot]
	if t.ID == 0 || b.tx.ID != t.ID || b.state != branchWaitingOp {
		return nil
	}
	return b
}

// inputs returns the inputs of a batch with their latency until now. They are valid until the next call.
func (s *sequencer) inputs(batch *txnproto.Batch) []commit.Input {
	now := s.h.Now()
	s.scratch = s.scratch[:0]
	for i := range batch.Txns {
		b := s.waiting(&batch.Txns[i])
		if b == nil {
			panic("nodes: " + batch.Txns[i].ID.String() + " is in a batch, but does not wait for its place")
		}
		s.scratch = append(s.scratch, commit.Input{Tx: b.msg.Tx, Seed: b.msg.Key, Call: b.msg.OpSeq, Latency: b.msg.Parts, Since: now})
		latency := &s.scratch[i].Latency
		latency[wire.PartLockWait] += s.bookLogWait(b, latency, now.Sub(b.waitSince))
	}
	return s.scratch
}

// onBatchLogged notifies the controller that its oldest batch is in the log. The batch's
// transactions share the disk time.
func (s *sequencer) onBatchLogged(a *shardlog.Applied) {
	h, batch := s.h, &a.Entry.Batch
	for i := range batch.Txns {
		if b := s.waiting(&batch.Txns[i]); b != nil {
			b.extras().synced = min(a.SyncedAt, h.Now())
			b.disk += a.DiskShare / time.Duration(len(batch.Txns))
		}
	}
	if h.runner != nil && len(batch.Txns) > 0 {
		h.runner.executor.BatchLogged(s.inputs(batch))
	}
	h.sessions.onClaims(batch)
	h.ctl.(txnproto.Logger).Logged()
}

// bookLogWait adds to parts the log's share of b's wait d for a place, which ends now. It returns
// the remainder: the wait for the end of the epoch.
func (s *sequencer) bookLogWait(b *branch, parts *wire.Parts, d time.Duration) time.Duration {
	x := b.extras()
	if x.synced == 0 {
		return d // its batch is not logged
	}
	disk, replication := x.synced.Sub(x.proposed), s.h.Now().Sub(x.synced)
	parts[wire.PartDisk] += disk
	parts[wire.PartReplication] += replication
	return d - disk - replication
}

// onSequenced is called when input m has its place and its batch is sent.
func (s *sequencer) onSequenced(b *branch, m *wire.Message) {
	h := s.h
	if h.c.Detecting {
		h.sessions.onReply(m, h.Now()) // another shard may send the result, so the client must ask if it is late
	}
	h.c.pool.Free(m)
	h.branches.free(b, txnproto.Committed) // the controller now tracks it by its claims
}
