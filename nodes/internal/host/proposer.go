package host

import (
	"cmp"
	"time"

	"interleave/internal/kernel/event"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

// proposer submits a host's entries to the shard's log. An entry waits for the node's send
// delay, and entries keep their order: under optimistic protocols it is the validation order.
type proposer struct {
	h       *Host
	forget  []txnproto.TxnID  // finished transactions; piggybacked on the next entry
	delayed []*shardlog.Entry // oldest first
	lastAt  event.Time        // when the newest entry is submitted
	hDue    event.HandlerID

	unforced []*shardlog.Entry // wait for a forced entry, or for flush
	flush    timers
	flushAt  event.Timer
}

// unforcedDelay is the default of commit.Record.MaxDelay, PostgreSQL's default wal_writer_delay.
const unforcedDelay = 200 * time.Millisecond

// newEntry returns an entry about an attempt.
func (p *proposer) newEntry(k shardlog.EntryKind, i *txnproto.Info) *shardlog.Entry {
	e := p.h.c.newEntry(k)
	shardlog.SetInfo(e, i)
	e.Versioned = p.h.c.cfg.ExposesWrites
	return e
}

// forgetLater has the next entry remove txn's decision or prepare record.
func (p *proposer) forgetLater(txn txnproto.TxnID) { p.forget = append(p.forget, txn) }

// nextProposalTime returns when an entry that is proposed now is submitted.
func (p *proposer) nextProposalTime() event.Time {
	p.lastAt = max(p.lastAt, p.h.Now().Add(p.h.node.SendDelay()))
	return p.lastAt
}

// propose submits e, behind any unforced entries.
func (p *proposer) propose(e *shardlog.Entry) {
	if len(p.unforced) > 0 {
		p.flush.cancel(p.flushAt)
		p.submitUnforced(true)
	}
	p.complete(e)
	p.submit(e)
}

// proposeUnforced keeps e until it can share a log write.
func (p *proposer) proposeUnforced(e *shardlog.Entry, maxDelay time.Duration) {
	if p.flush.h == nil {
		p.flush.init(p.h, "log.flush", event.KindLogFlush, func(uint64) { p.submitUnforced(false) })
	}
	if len(p.unforced) == 0 {
		p.flushAt = p.flush.set(cmp.Or(maxDelay, unforcedDelay), 0)
	}
	p.complete(e)
	p.unforced = append(p.unforced, e)
}

// submitUnforced submits the unforced entries. more says that a forced one follows.
func (p *proposer) submitUnforced(more bool) {
	for i, e := range p.unforced {
		e.More = more || i+1 < len(p.unforced)
		p.submit(e)
	}
	p.unforced = p.unforced[:0]
}

// complete adds what is piggybacked on e.
func (p *proposer) complete(e *shardlog.Entry) {
	h := p.h
	if h.c.cfg.Protocol.Versioning.KeepsOld() {
		switch k, keeps := txnproto.As[txnproto.Keeper](h.ctl); {
		case !keeps:
			e.Watermark = h.c.oldestTS()
		case h.c.commit.Services != nil && h.c.cfg.Protocol.Draws == 0: // a service numbers the versions
			e.Watermark = txnproto.Timestamp(k.OldestRead())
		default:
			e.Watermark = min(h.c.oldestTS(), txnproto.Timestamp(k.OldestRead()))
		}
	}
	if h.c.OldestSnapshot != 0 {
		e.Watermark = min(e.Watermark, h.c.OldestSnapshot)
	}
	if len(p.forget) > 0 {
		e.Forget = append(e.Forget, p.forget...)
		p.forget = p.forget[:0]
	}
}

// submit passes e to the log, now or after the send delay.
func (p *proposer) submit(e *shardlog.Entry) {
	h := p.h
	if at := p.nextProposalTime(); at > h.Now() || len(p.delayed) > 0 {
		p.delayed = append(p.delayed, e)
		h.c.loop.At(at, p.hDue, 0)
		return
	}
	h.lead.Propose(e)
}

// applyAndPropose applies a commit that another log has already made durable, and then proposes
// it.
func (p *proposer) applyAndPropose(e *shardlog.Entry) {
	p.h.machine.RunAhead(e)
	p.propose(e)
}

// proposeLost repeats the entries that this replica applied in an earlier term and the log lost.
func (p *proposer) proposeLost() {
	for _, a := range p.h.machine.RanAhead() {
		e := p.newEntry(a.Kind, &a.Info)
		e.Outcome, e.Coordinator, e.Data = txnproto.Committed, a.Coordinator, append(e.Data, a.Note()...)
		if a.Kind != shardlog.EntryFinish {
			e.Puts = append(e.Puts, a.Puts...)
		}
		p.propose(e)
	}
}

// onDue submits the oldest delayed entry.
func (p *proposer) onDue(uint64) {
	h := p.h
	if h.stopped {
		return // lost, like an entry that was not synced
	}
	e := p.delayed[0]
	p.delayed = append(p.delayed[:0], p.delayed[1:]...)
	h.lead.Propose(e)
}

func (p *proposer) idle() bool { return len(p.delayed)+len(p.unforced) == 0 }
