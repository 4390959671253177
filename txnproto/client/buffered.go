package client

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// buffered is the execution that keeps an attempt's writes at the client, and sends them with the commit request
// (Config.BufferWrites). The first row of this table that matches an operation applies:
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
// lock, or the protocol has WaitClauses and the operation has Try or WaitSkip.
//
// At the commit, each written row is sent as a Write or Delete, never as an Insert or Modify. Those two operations
// read the row, and an optimistic controller may block a read. Such a wait could deadlock once another branch of
// the attempt has prepared.
type buffered struct {
	execution
	s      *session
	buffer *writeBuffer
	batch  bufferedBatch

	// driver is the commit.Driver, or nil if there is none. cache and locker are the same value as driver if it
	// implements their interfaces, and nil otherwise.
	driver commit.Driver
	cache  commit.Cache
	locker commit.Locker

	// write is the write operation that is waiting for its shard to return the row. Its result goes to then.
	write txnproto.Op
	then  resultHandler
}

// newBuffered wraps inner so that writes are kept in buffer. driver may be nil.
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

// complete performs a single operation in the buffer, and passes its result on.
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
	default: // a blind write; with Try or WaitSkip, the program must learn now whether the lock is granted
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

// asRead turns a write into the read that precedes it.
func asRead(op *txnproto.Op) {
	if op.Kind.Writes() {
		op.Kind, op.Value = txnproto.ReadForUpdate, 0
	}
}

func (e *buffered) runBatch(ops []txnproto.Op, then resultHandler) {
	if anyTry(ops) { // the operations after a refused one must not run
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
	case e.driver != nil: // the driver sends the other shards' writes; see commit.Round.Submit
		e.buffer.attachShard(m)
	default:
		e.buffer.attachAll(m)
	}
}

func (e *buffered) afterReceive(m *wire.Message) {
	switch op := &e.s.attempt.op; {
	case m.Kind == wire.MsgReply && op.Kind == txnproto.Scan && !m.Refused:
		e.buffer.overlayScan(m, op.Key)
	case m.Kind == wire.MsgOutcome && m.Outcome == txnproto.Aborted: // a shard may have rejected a write as too old
		e.s.timestamps.catchUp(m)
	}
}

// bufferedBatch runs a batch in two steps. It sends the reads that the operations need as one
// batch, and then performs all operations in the buffer, in order.
type bufferedBatch struct {
	e      *buffered
	then   resultHandler
	ops    []txnproto.Op
	rows   []txnproto.Row // parallel to ops
	source []int32        // parallel to ops: the index in reads of the operation's read, or -1 if it needs none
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
