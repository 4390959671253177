package client

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// statementRetry lets a commit protocol that implements commit.Locker retry a statement at a new timestamp, without
// the program noticing. Here a statement is an operation on one row, or a batch of such operations. The type named
// buffered wraps statementRetry and holds back all writes. statementRetry therefore sees only reads, which are safe
// to repeat.
type statementRetry struct {
	execution
	s      *session
	single retriedOp
	batch  retriedBatch
}

func newStatementRetry(s *session, inner execution, locker commit.Locker) *statementRetry {
	return &statementRetry{
		execution: inner, s: s,
		single: retriedOp{statement: statement{s: s, locker: locker}},
		batch:  retriedBatch{statement: statement{s: s, locker: locker}, inner: inner},
	}
}

func (e *statementRetry) run(op *txnproto.Op, then resultHandler) {
	if op.Kind == txnproto.Scan {
		e.execution.run(op, then)
		return
	}
	e.single.then = then
	e.execution.run(op, &e.single)
}

func (e *statementRetry) runBatch(ops []txnproto.Op, then resultHandler) {
	e.batch.then, e.batch.ops = then, ops
	e.execution.runBatch(ops, &e.batch)
}

// statement holds the state that is needed to finish or retry the current statement; see statementRetry.
type statement struct {
	s      *session
	locker commit.Locker
	then   resultHandler
	result txnproto.Result // the statement's result, kept while a new timestamp is requested from the oracle
}

// end finishes the statement by passing its result r to st.then, unless st.locker asks for a retry. In that case,
// end requests a new timestamp from the oracle, which h will receive.
func (st *statement) end(r *txnproto.Result, h timestampHandler) {
	if r.Refused != txnproto.NoReason || !st.locker.EndStatement() {
		st.then.onResult(r)
		return
	}
	st.result = *r
	st.s.router.nextCall()
	st.s.timestamps.askOracle(h)
}

// retriedOp is a statement on one row. A retry does not repeat the operation: it passes the new timestamp to the
// commit.Locker, and the program gets the original result.
type retriedOp struct{ statement }

func (o *retriedOp) onResult(r *txnproto.Result) { o.end(r, o) }

func (o *retriedOp) onTimestamp(ts txnproto.Timestamp) {
	o.s.state = stateOp
	o.locker.Retry(ts)
	o.then.onResult(&o.result)
}

// retriedBatch is a statement on several rows. On a retry, commit.Locker.Retry decides whether the operations are
// sent again.
type retriedBatch struct {
	statement
	inner execution
	ops   []txnproto.Op
}

func (b *retriedBatch) onResult(r *txnproto.Result) { b.end(r, b) }

func (b *retriedBatch) onTimestamp(ts txnproto.Timestamp) {
	b.s.state = stateOp
	if resend := b.locker.Retry(ts); resend {
		b.s.attempt.countOps(-len(b.ops))
		b.inner.runBatch(b.ops, b)
		return
	}
	b.end(&b.result, b)
}
