package client

import "interleave/txnproto"

// accessSetHandler receives the operations that an attempt is expected to perform.
type accessSetHandler interface {
	onAccessSet(ops []txnproto.Op)
}

// accessSet finds the program's read/write set, from the program's declaration or else from a dry run (see dryRun).
// The types named predeclared, sequenced and deterministic all use it.
//
// If a scan has a limit, a dry run declares the scan's range only up to the last row that the dry run needed. The
// real scan must stay within the declared range on every shard, or the shards would refuse the scan in every attempt.
// accessSet therefore narrows the real scan to the declared range. If that range no longer holds enough rows to reach
// the limit, accessSet aborts the attempt.
type accessSet struct {
	execution
	s      *session
	dryRun dryRun
	// mispredicted is the abort reason to use when a narrowed scan finds too few rows.
	mispredicted txnproto.AbortReason

	// These fields describe the scan in progress, if it has a limit.
	then     resultHandler
	limit    uint32
	narrowed bool
}

func newAccessSet(s *session, inner execution, mispredicted txnproto.AbortReason) accessSet {
	return accessSet{execution: inner, s: s, dryRun: dryRun{s: s}, mispredicted: mispredicted}
}

func (a *accessSet) reset() {
	a.dryRun.reset()
	a.execution.reset()
}

// find passes the read and write set to h.
func (a *accessSet) find(h accessSetHandler) {
	if p, ok := a.s.request.prog.(txnproto.Declarer); ok {
		h.onAccessSet(a.s.c.declare(p))
		return
	}
	a.dryRun.start(h)
}

func (a *accessSet) run(op *txnproto.Op, then resultHandler) {
	if !a.dryRun.done || op.Kind != txnproto.Scan || op.Limit == 0 {
		a.execution.run(op, then)
		return
	}
	end := a.dryRun.declaredEnd(op)
	a.then, a.limit, a.narrowed = then, op.Limit, end != op.End
	op.End = end
	a.execution.run(op, a)
}

// onResult truncates the rows of a scan to its limit, as the dry run did. It aborts the attempt if a narrowed scan
// has returned too few rows.
func (a *accessSet) onResult(r *txnproto.Result) {
	if r.Refused == txnproto.NoReason {
		var enough bool
		if r.Rows, enough = firstRows(r.Rows, a.limit); a.narrowed && !enough {
			a.s.attempt.countOps(-1) // the scan was counted as completed, so undo that
			a.s.attempt.abort(a.mispredicted)
			return
		}
	}
	a.then.onResult(r)
}

// reconnoitre reads a range at a shard without concurrency control. Under full replication, it
// reads the copy in the session's own region.
func reconnoitre(s *session, shard txnproto.ShardID, op *txnproto.Op, h replyHandler) {
	s.c.reconnoitred = true
	s.attempt.setOp(op, blameNone)
	s.ops.sendWithoutBranch(s.remote.localCopy(shard), h)
}

// Reconnoitred reports whether any client has read rows in order to find its read/write set.
func (c *Clients) Reconnoitred() bool { return c.reconnoitred }
