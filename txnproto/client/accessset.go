package client

import "interleave/txnproto"

// accessSetHandler receives the operations that an attempt is expected to perform.
type accessSetHandler interface {
	onAccessSet(ops []txnproto.Op)
}

// accessSet is the part that predeclared, sequenced and deterministic share. It finds the
// program's read and write set, from its declaration or else from a dry run.
//
// A dry run declares the range of a scan with a limit only up to the last row that it needed. The
// real scan must stay within that range on every shard, or the shards would refuse it in every
// attempt. accessSet therefore narrows such a scan, and aborts the attempt if the range no longer
// holds enough rows.
type accessSet struct {
	execution
	s      *session
	dryRun dryRun
	// mispredicted is the reason for that abort.
	mispredicted txnproto.AbortReason

	// The scan with a limit that is in progress.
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

// onResult cuts the rows of a scan at its limit, as the dry run did.
func (a *accessSet) onResult(r *txnproto.Result) {
	if r.Refused == txnproto.NoReason {
		var enough bool
		if r.Rows, enough = firstRows(r.Rows, a.limit); a.narrowed && !enough {
			a.s.attempt.countOps(-1) // the scan has not completed after all
			a.s.attempt.abort(a.mispredicted)
			return
		}
	}
	a.then.onResult(r)
}

// reconnoitre reads a range at a shard without concurrency control. Under full replication, it
// reads the copy in the session's own region.
func reconnoitre(s *session, shard txnproto.ShardID, op *txnproto.Op, h replyHandler) {
	s.attempt.setOp(op, blameNone)
	s.ops.sendWithoutBranch(s.remote.localCopy(shard), h)
}
