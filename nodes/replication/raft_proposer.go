package replication

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/shardlog"
)

// proposer gathers a leader's proposals into batches, and writes one batch at a time to the log disk.
type proposer struct {
	rep      *replica
	commands commandBuffer
	pending  [][]byte // commands that wait for the previous batch's sync
	batch    [][]byte // the commands that are being written
	writing  bool     // a batch is being written; this can outlast the leadership

	batchShare    time.Duration // the disk time of the batch that was written last
	alreadySynced bool          // the instance is storing a batch that is already on disk

	unapplied []syncedBatch // oldest first
}

// syncedBatch is a batch that is on the leader's disk and has not been fully applied.
type syncedBatch struct {
	left  int // entries not applied yet
	at    event.Time
	share time.Duration // disk time per entry
}

// reset drops all proposals when a leadership begins or ends. A write in progress continues.
func (p *proposer) reset() { *p = proposer{rep: p.rep, writing: p.writing} }

// allStored reports whether every proposal is in the log and synced.
func (p *proposer) allStored() bool { return !p.writing && len(p.pending) == 0 }

// inFlight reports whether a batch has been started and not fully applied.
func (p *proposer) inFlight() bool { return p.writing || len(p.unapplied) > 0 }

// idle reports whether every proposal has been applied.
func (p *proposer) idle() bool { return !p.inFlight() && len(p.pending) == 0 }

// proposeNoop appends a no-op entry to make the instance send. Its messages carry the commit index,
// and retry a peer that has failed.
func (p *proposer) proposeNoop() { p.propose(&shardlog.Entry{Kind: shardlog.EntryNoop}) }

func (p *proposer) propose(e *shardlog.Entry) {
	p.pending = append(p.pending, p.commands.encode(e))
	p.rep.loop.onProposed()
	if !e.More {
		p.maybeStartBatch()
	}
}

// canStartBatch reports whether commands are pending, and wait neither for a batch nor for a transfer of the leadership.
func (p *proposer) canStartBatch() bool {
	return !p.writing && len(p.pending) > 0 && !p.rep.transfer.inProgress()
}

// maybeStartBatch starts to write the pending commands, if it can.
func (p *proposer) maybeStartBatch() {
	rep := p.rep
	if !p.canStartBatch() {
		return
	}
	n := min(len(p.pending), rep.cfg.maxBatch())
	p.batch = append(p.batch[:0], p.pending[:n]...)
	p.pending = slices.Delete(p.pending, 0, n)
	p.writing = true
	rep.loop.startSync(n)
	if rep.cfg.sendsBeforeSync() {
		// The batch is in the log from now on. It goes through the logWriter, so that a crash rolls it
		// back, and so that the replica acknowledges none of it early if it is deposed.
		rep.inst.propose(p.batch)
		rep.writer.writeBatch(rep.logs.hBatchWritten)
		rep.trace()
		rep.client.startCalls()
		return
	}
	bytes := 0
	for _, b := range p.batch {
		bytes += commandBytes(b, rep.cfg.ValueBytes)
	}
	rep.cfg.Disk(rep.node).WriteLog(int(rep.shard.id), bytes, rep.logs.hBatchWritten, rep.eventArg())
}

// onBatchSynced allows the batch that is now on disk to be committed, and starts the next one.
func (p *proposer) onBatchSynced() {
	rep := p.rep
	batch := p.batch // empty if the leader has been deposed meanwhile
	p.writing, p.batch = false, batch[:0]
	if len(batch) > 0 {
		p.unapplied = append(p.unapplied, syncedBatch{len(batch), rep.now(), p.batchShare / time.Duration(len(batch))})
		rep.logs.stats.Batches++
	}
	switch {
	case rep.cfg.sendsBeforeSync():
		clear(batch)
		rep.onSynced()
	case len(batch) > 0:
		p.alreadySynced = true
		rep.inst.propose(batch)
		clear(batch)
		rep.processOutput()
		p.alreadySynced = false
	}
	if rep.loop.blocked {
		p.unblock()
	} else {
		p.maybeStartBatch()
	}
}

// unblock continues after a blocking write, with the next batch and with whatever the leader's loop takes before it.
func (p *proposer) unblock() {
	rep := p.rep
	committed, verify := rep.loop.unblock(rep.inst.raft.LastIndex(), p.canStartBatch())
	if committed {
		rep.inst.fsm.applyHeld()
	}
	p.maybeStartBatch()
	if committed {
		rep.processOutput()
	}
	if verify != nil {
		verify()
	}
	rep.transfer.maybeFinish()
}

// onApplied records that the oldest proposal has been applied. It returns when the proposal was synced,
// and its share of the disk's time.
func (p *proposer) onApplied() (syncedAt event.Time, share time.Duration) {
	p.rep.loop.onApplied(1)
	b := &p.unapplied[0]
	syncedAt, share = b.at, b.share
	if b.left--; b.left == 0 {
		p.unapplied = slices.Delete(p.unapplied, 0, 1)
	}
	return syncedAt, share
}
