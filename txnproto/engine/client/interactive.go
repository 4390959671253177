package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// interactive is the default implementation of the execution interface. It sends each operation to the leader of the
// key's shard as soon as the program issues the operation. It then waits for the reply, as a client of a
// conventional database does.
type interactive struct {
	s    *session
	then resultHandler // receives the result of the single operation in progress

	batch    shardBatch
	scan     scan
	rollback rollback
}

func (e *interactive) reset() {}

func (e *interactive) begin() { e.s.attempt.advance(nil) }

func (e *interactive) run(op *txnproto.Op, then resultHandler) {
	e.then = then
	if ts := &e.s.timestamps; ts.setsSnapshots() && !ts.setSnapshot(op) {
		ts.askOracle(e)
		return
	}
	e.send(op)
}

// onTimestamp resumes interactive.run when the timestamp oracle has returned a snapshot timestamp.
func (e *interactive) onTimestamp(ts txnproto.Timestamp) {
	op := &e.s.attempt.op
	e.s.timestamps.setOracleSnapshot(op, ts)
	e.send(op)
}

// send sends the current operation to its shard, or starts a scan of all shards in its range.
func (e *interactive) send(op *txnproto.Op) {
	s := e.s
	if op.Kind == txnproto.Scan {
		e.scan.start(e.then)
		return
	}
	s.ops.send(s.c.cluster.ShardOf(op.Key), e)
}

// onReply records what a single-row operation has read, and passes its result on.
func (e *interactive) onReply(m *wire.Message) {
	s, row := e.s, &m.Result.Row
	if m.Refused {
		e.then.onResult(s.ops.refusal(m))
		return
	}
	if m.Op.SQL != 0 {
		s.reads.noteSQL(&m.Op, row, s.c.cluster)
	}
	s.reads.noteRead(&s.attempt.op, &m.Op, row)
	s.attempt.countOps(1)
	e.then.onResult(&m.Result)
}

func (e *interactive) runBatch(ops []txnproto.Op, then resultHandler) {
	if s := e.s; s.c.cfg.OneByOne || s.timestamps.asksOraclePerStatement() {
		s.serial.start(ops, &s.attempt, then)
		return
	}
	e.batch.start(ops, then)
}

func (e *interactive) rollBackTo(target savepointID) { e.rollback.start(target) }

func (e *interactive) commit() {
	c := &e.s.commit
	c.start(c.choosePath(), readValidation{}, coordinatedCommit{})
}
