package client

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// buffered implements the execution interface under Config.BufferWrites. It keeps an attempt's writes at the
// client, and sends them with the commit request.
//
// The first row of this table that matches an operation applies:
//
//	Operation                                        Message sent at once
//	any access to one row that is in the buffer      none
//	a Read, ReadForUpdate, Modify or Insert
//	  of a row in a commit.Cache                     none
//	Modify, Insert                                   a ReadForUpdate, which also protects the row
//	Write or Delete that needs a lock at once        a ReadForUpdate
//	any other Write or Delete                        none
//	Scan                                             the Scan; the buffer is overlaid on its result
//	any other operation                              the operation itself
//
// A blind Write or Delete needs a lock at once in two cases; see needsShard. Either a commit.Locker asks for the
// lock, or the protocol declares WaitClauses and the operation has Op.Try or WaitSkip set.
//
// At the commit, each written row is sent as a Write or Delete, never as an Insert or Modify. Those two operations
// read the row, and an optimistic controller may block a read. Such a wait could deadlock once another branch of
// the attempt has prepared.
type buffered struct {
	execution
	s      *session
	buffer *writeBuffer
	batch  bufferedBatch

	// driver is the commit.Driver, or nil if there is none. The field cache holds the driver if the driver implements
	// commit.Cache, and is nil otherwise. Likewise, locker holds the driver if the driver implements commit.Locker.
	driver commit.Driver
	cache  commit.Cache
	locker commit.Locker

	// write is the write operation that is waiting for its shard to return the row. The handler buffered.then
	// receives the write's result.
	write txnproto.Op
	then  resultHandler
}

// newBuffered wraps the execution inner so that writes are kept in the given buffer. driver may be nil.
func newBuffered(s *session, inner execution, buffer *writeBuffer, driver commit.Driver) *buffered {
	e := &buffered{execution: inner, s: s, buffer: buffer, driver: driver}
	e.batch.e = e
	e.cache, _ = driver.(commit.Cache)
	if e.locker, _ = driver.(commit.Locker); e.locker != nil {
		e.execution = newStatementRetry(s, inner, e.locker)
	}
	s.hooks.prepend(e)
	return e
}

func (e *buffered) reset() {
	e.buffer.reset()
	e.execution.reset()
}

func (e *buffered) run(op *txnproto.Op, then resultHandler) {
	switch row, local := e.fetchLocally(op); {
	case local:
		e.s.attempt.countOps(1)
		e.complete(op, row, then)
	case op.Kind.Writes():
		e.write, e.then = *op, then
		asRead(op)
		e.execution.run(op, e)
	default:
		e.execution.run(op, then)
	}
}

// onResult completes a write with the row that its shard has returned.
func (e *buffered) onResult(r *txnproto.Result) {
	if r.Refused != txnproto.NoReason {
		e.then.onResult(r)
		return
	}
	e.complete(&e.write, r.Row, e.then)
}

// complete applies a single operation to the write buffer, and passes the result to the given handler.
func (e *buffered) complete(op *txnproto.Op, fetched txnproto.Row, then resultHandler) {
	s := e.s
	switch row, ok := e.buffer.apply(op, fetched); {
	case ok:
		then.onResult(s.c.result(txnproto.Result{Row: row}))
	case op.Try:
		then.onResult(s.c.result(txnproto.Result{Row: row, Refused: txnproto.Constraint}))
	default:
		s.attempt.abortOp(txnproto.Constraint)
	}
}

// needsShard reports whether the buffer alone cannot answer op.
func (e *buffered) needsShard(op *txnproto.Op) bool {
	switch {
	case !onOneRow(op):
		return true
	case e.buffer.has(op.Key):
		return false
	case op.Kind.Reads(), e.locker != nil && e.locker.NeedsLock(op.Key):
		return true
	default:
		// A blind write needs the shard only with Op.Try or WaitSkip, because the program must then learn at once whether
		// the lock is granted.
		return e.s.c.cfg.Protocol.WaitClauses && (op.Try || op.Wait == txnproto.WaitSkip)
	}
}

// fetchLocally reports whether op needs no message. The returned row is the zero value unless it comes from the
// commit.Cache.
func (e *buffered) fetchLocally(op *txnproto.Op) (row txnproto.Row, ok bool) {
	if !e.needsShard(op) {
		return row, true
	}
	if e.cache == nil || !onOneRow(op) || !op.Kind.Reads() {
		return row, false
	}
	if row, ok = e.cache.Cached(op.Key); ok {
		e.buffer.noteCachedRead()
		e.s.reads.noteRead(op, op, &row)
	}
	return row, ok
}

// asRead changes op, if it is a write, into the ReadForUpdate that fetches the row to be written.
func asRead(op *txnproto.Op) {
	if op.Kind.Writes() {
		op.Kind, op.Value = txnproto.ReadForUpdate, 0
	}
}

func (e *buffered) runBatch(ops []txnproto.Op, then resultHandler) {
	if anyTry(ops) { // run serially, because the operations after a refused operation must not run
		e.s.serial.start(ops, &e.s.attempt, then)
		return
	}
	e.batch.start(ops, then)
}

func (e *buffered) rollBackTo(target savepointID) {
	e.buffer.rollBackTo(target)
	e.execution.rollBackTo(target)
}

func (e *buffered) commit() {
	e.buffer.seal()
	e.execution.commit()
}

func (e *buffered) beforeSend(m *wire.Message) {
	switch {
	case m.Kind == wire.MsgOp:
		if m.Op.Limit > 0 {
			e.buffer.widenScan(m)
		}
	case e.driver != nil:
		// Attach only this shard's writes. The commit.Driver sends the writes of the other shards; see
		// commit.Round.Submit.
		e.buffer.attachShard(m)
	default:
		e.buffer.attachAll(m)
	}
}

func (e *buffered) afterReceive(m *wire.Message) {
	switch op := &e.s.attempt.op; {
	case m.Kind == wire.MsgReply && op.Kind == txnproto.Scan && !m.Refused:
		e.buffer.overlayScan(m, op.Key)
	case m.Kind == wire.MsgOutcome && m.Outcome == txnproto.Aborted:
		// A shard may have rejected a buffered write because the attempt's timestamp was too old. The client may then
		// have to advance its clock for the retry.
		e.s.timestamps.catchUp(m)
	}
}

// bufferedBatch runs a batch in two steps. First it sends, as one batch, the reads that the operations need. Then it
// applies all operations to the write buffer, in order.
type bufferedBatch struct {
	e      *buffered
	then   resultHandler
	ops    []txnproto.Op
	rows   []txnproto.Row // parallel to ops
	source []int32        // for each of ops, the index of its read in bufferedBatch.reads; -1 if it needs no read
	reads  []txnproto.Op
}

// start runs ops. REQUIRES: no operation has Try set.
func (b *bufferedBatch) start(ops []txnproto.Op, then resultHandler) {
	b.ops, b.then = ops, then
	b.reads, b.source, b.rows = b.reads[:0], b.source[:0], b.rows[:0]
	for i := range ops {
		at := int32(-1)
		row, local := b.e.fetchLocally(&ops[i])
		if !local {
			at = int32(len(b.reads))
			b.reads = append(b.reads, ops[i])
			asRead(&b.reads[at])
		}
		b.source, b.rows = append(b.source, at), append(b.rows, row)
	}
	if len(b.reads) == 0 {
		b.finish(nil)
		return
	}
	b.e.execution.runBatch(b.reads, b)
}

func (b *bufferedBatch) onResult(r *txnproto.Result) { b.finish(r.Rows) }

// finish performs the operations, given the results of the reads.
func (b *bufferedBatch) finish(fetched []txnproto.Row) {
	s := b.e.s
	for i, at := range b.source {
		row := b.rows[i]
		if at >= 0 {
			row = fetched[at]
		}
		row, ok := b.e.buffer.apply(&b.ops[i], row)
		if !ok {
			s.attempt.setOp(&b.ops[i], blameKey)
			s.attempt.abortOp(txnproto.Constraint)
			return
		}
		b.rows[i] = row
	}
	s.attempt.countOps(len(b.ops) - len(fetched))
	b.then.onResult(s.c.result(txnproto.Result{Rows: b.rows}))
}
