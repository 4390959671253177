package client

import "interleave/txnproto"

// opRunner performs one operation and passes the result to the given handler.
type opRunner interface {
	run(op *txnproto.Op, then resultHandler)
}

// serialBatch runs the operations of a batch one at a time, as if the program had issued them separately. It is
// used by types such as earlyRelease, which implement the execution interface and must handle each operation
// individually.
type serialBatch struct {
	s      *session
	runner opRunner
	then   resultHandler
	ops    []txnproto.Op
	rows   []txnproto.Row // the results, parallel to ops
	next   int            // the index of the first operation that has not begun
}

// reset drops the operations that have not begun.
func (b *serialBatch) reset() { b.next = len(b.ops) }

// remaining returns the operations that have not begun.
func (b *serialBatch) remaining() []txnproto.Op { return b.ops[b.next:] }

// start runs the operations one at a time through runner, and passes the resulting rows to the given handler.
func (b *serialBatch) start(ops []txnproto.Op, runner opRunner, then resultHandler) {
	b.runner, b.then, b.next = runner, then, 0
	b.ops = append(b.ops[:0], ops...)
	b.s.timestamps.setBatchSnapshot(b.ops)
	b.rows = b.rows[:0]
	for range ops {
		b.rows = append(b.rows, txnproto.Row{})
	}
	b.runNext()
}

func (b *serialBatch) runNext() {
	if b.next == len(b.ops) {
		b.then.onResult(b.s.c.result(txnproto.Result{Rows: b.rows}))
		return
	}
	b.next++
	b.runner.run(&b.ops[b.next-1], b)
}

// onResult handles the result of one operation. If the operation was refused (Result.Refused), the remaining
// operations are not run.
func (b *serialBatch) onResult(r *txnproto.Result) {
	if r.Refused != txnproto.NoReason {
		b.reset()
		r.Rows = b.rows
		b.then.onResult(r)
		return
	}
	b.rows[b.next-1] = r.Row
	b.runNext()
}
