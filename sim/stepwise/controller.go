package stepwise

import (
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/schedule"
)

// tracedController wraps the controller, and records its answers as steps. It forwards each call unchanged.
type tracedController struct {
	txnproto.Wrapper
	r *execution
}

// tracedHost wraps the host, and records the waits, grants and aborts that the controller reports to it.
type tracedHost struct {
	txnproto.Host
	r *execution
}

func (h *tracedHost) Rand() *rng.Stream { return h.Host.(txnproto.RandHost).Rand() }

// Access implements txnproto.Controller.
func (c *tracedController) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind == txnproto.Sequence {
		c.r.owner[tx.ID].sequencing = true
		return c.Controller.Access(tx, op)
	}
	return c.r.callController(tx, op, func() txnproto.Answer { return c.r.stamps.access(c.Controller, tx, op) })
}

// Prepare implements txnproto.Controller.
func (c *tracedController) Prepare(tx *txnproto.Txn) txnproto.Answer {
	return c.r.callController(tx, nil, func() txnproto.Answer {
		v := c.Controller.Prepare(tx)
		c.r.recordWriters(tx)
		return v
	})
}

// Performed implements txnproto.OpObserver.
func (c *tracedController) Performed(tx *txnproto.Txn, op *txnproto.Op, rows []txnproto.Row) {
	if i, ok := txnproto.As[txnproto.OpObserver](c.Controller); ok {
		i.Performed(tx, op, rows)
		c.r.recordWriters(tx)
	}
}

// Shrink implements txnproto.Exposer.
func (c *tracedController) Shrink(tx *txnproto.Txn, ahead []txnproto.Op) {
	txnproto.MustAs[txnproto.Exposer](c.Controller).Shrink(tx, ahead)
	c.r.recordWriters(tx)
}

// recordWriters records tx as the writer of its uncommitted versions that other transactions can read.
func (r *execution) recordWriters(tx *txnproto.Txn) {
	for i := range tx.Puts {
		if p := &tx.Puts[i]; p.Version != 0 {
			r.writers[client.ReadVersion{Key: p.Key, Version: p.Version}] = tx.ID
		}
	}
}

// Finish implements txnproto.Controller.
func (c *tracedController) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	p := c.r.owner[tx.ID]
	switch {
	case o == txnproto.Committed:
		c.r.recordEnd(p, tx.ID, Step{Event: StepCommitted, Skipped: c.r.skipped[tx.ID]})
	case p.operation() == nil || p.operation().Kind != schedule.Abort:
		c.r.recordEnd(p, tx.ID, Step{Event: StepAborted})
	}
	c.Controller.Finish(tx, o)
}

// Resolve implements txnproto.Host.
func (h *tracedHost) Resolve(tx *txnproto.Txn, v txnproto.Answer) {
	h.Host.Resolve(tx, v)
	p := h.r.owner[tx.ID]
	if reason, denied := v.Denied(); denied {
		step := abortStep(reason)
		step.answer = h.r.call.isOf(tx) && !p.blocked
		h.r.nameFirstCommitter(&step, tx, v)
		h.r.recordEnd(p, tx.ID, step)
		return
	}
	if p.sequencing {
		p.sequencing = false
		h.r.sequenced++
		h.r.record(p, Step{Event: StepPlaced, Op: "place", Place: h.r.sequenced})
		return
	}
	h.r.waits.resume(p.txn)
	p.blocked = false
	if p.operation() != nil && p.operation().Kind == schedule.Commit {
		return // Finish records the commit
	}
	h.r.record(p, Step{Event: StepGranted, Late: true})
}

// Kill implements txnproto.Host.
func (h *tracedHost) Kill(tx *txnproto.Txn, reason txnproto.AbortReason) bool {
	if !h.Host.Kill(tx, reason) {
		return false
	}
	s := abortStep(reason)
	if c := h.r.call; c.isOf(tx) {
		s.answer = !c.waited
	} else if c != nil {
		s.by = &h.r.owner[c.tx.ID].txn
		s.By = s.by.String()
	}
	h.r.recordEnd(h.r.owner[tx.ID], tx.ID, s)
	return true
}

// Blocked implements txnproto.Host.
func (h *tracedHost) Blocked(tx *txnproto.Txn, key txnproto.Key, on []txnproto.TxnID) {
	h.Host.Blocked(tx, key, on)
	b := block{key, append([]txnproto.TxnID(nil), on...)}
	p := h.r.owner[tx.ID]
	h.r.addWait(p, b)
	step := Step{Event: StepWaits, Late: true, For: h.r.txnsOf(b.on), Over: h.r.workload.name(key), overGap: h.r.workload.isGap(key)}
	c := h.r.call
	if !c.isOf(tx) {
		h.r.record(p, step)
		return
	}
	step.Late, p.blocked = c.waited, true
	h.r.record(p, step)
	c.waited = true
}
