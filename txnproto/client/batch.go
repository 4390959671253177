package client

import (
	"slices"

	"interleave/internal/engine/commitpath"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// batch runs independent operations of the program (txnproto.StepOps) with one message per
// shard. It visits the shards one after another or, with Config.Pipeline, in parallel.
type batch struct {
	s       *session
	ops     []txnproto.Op
	rows    []txnproto.Row // results, parallel to ops
	unsent  []int32        // indexes into ops
	current int32          // index of the operation in flight, if they run singly
}

// reset drops the operations, including those not yet sent.
func (b *batch) reset() { b.ops, b.unsent = b.ops[:0], b.unsent[:0] }

func (b *batch) active() bool { return len(b.ops) > 0 }

// start runs ops.
func (b *batch) start(ops []txnproto.Op) {
	s := b.s
	b.ops = append(b.ops[:0], ops...)
	b.rows, b.unsent = b.rows[:0], b.unsent[:0]
	s.timestamps.beginStatement()
	for i := range ops {
		b.ops[i].Snapshot = s.timestamps.statement
		b.rows, b.unsent = append(b.rows, txnproto.Row{}), append(b.unsent, int32(i))
	}
	// If an operation can be refused without an abort, those after it must wait for its result.
	if s.c.cfg.Pipeline && !b.runsSingly() && !anyTry(ops) {
		b.sendParallel()
		return
	}
	b.sendNext()
}

func anyTry(ops []txnproto.Op) bool {
	return slices.ContainsFunc(ops, func(op txnproto.Op) bool { return op.Try })
}

// runsSingly reports whether each operation needs individual handling: it may run at the client,
// is displayed, may reach the lock point, or needs its own snapshot from the oracle.
func (b *batch) runsSingly() bool {
	s, cfg := b.s, &b.s.c.cfg
	return s.dryRun.active || s.cache.active() || s.buffer != nil && s.buffer.batch == nil || cfg.OneByOne || cfg.Protocol.Exposes() ||
		cfg.Stamping.Source == FromOracle && cfg.Protocol.Draws&txnproto.DrawsStatement != 0 && !s.readsStale()
}

// sendParallel sends to all shards at once, or waits until each has a leader.
func (b *batch) sendParallel() {
	s := b.s
	for i := range b.ops {
		if _, ok := s.router.route(s.c.cluster.ShardOf(b.ops[i].Key), s.readsStale()); !ok {
			s.attempt.setOp(phaseBatch, &b.ops[i])
			s.attempt.awaitLeader(phaseBatch)
			return
		}
	}
	s.c.pipelined = s.c.pipelined || len(b.ops) > 1
	s.router.nextCall()
	if b.spansShards() {
		for i := range b.ops {
			b.ops[i].Beside = true
		}
	}
	if s.intercepts() { // the other messages can then name the shard of the attempt's first lock
		locks := func(op txnproto.Op) bool { return op.Kind.Writes() || commitpath.Locks(op.Kind) }
		if i := slices.IndexFunc(b.ops, locks); i > 0 {
			s.attempt.issueParallel(phaseBatch, b.carryShardOf(int32(i)))
		}
	}
	for len(b.unsent) > 0 {
		s.attempt.issueParallel(phaseBatch, b.carryNextShard())
	}
}

// Pipelined reports whether Config.Pipeline has sent several operations together.
func (c *Clients) Pipelined() bool { return c.pipelined }

// spansShards reports whether the operations are on more than one shard.
func (b *batch) spansShards() bool {
	cluster := b.s.c.cluster
	for i := 1; i < len(b.ops); i++ {
		if cluster.ShardOf(b.ops[i].Key) != cluster.ShardOf(b.ops[0].Key) {
			return true
		}
	}
	return false
}

// sendNext runs the next operation or shard or, after the last, passes all rows to the program.
func (b *batch) sendNext() {
	s := b.s
	switch {
	case len(b.unsent) == 0 && s.locker.retries(txnproto.Row{}):
	case len(b.unsent) == 0 && s.buffer != nil && s.buffer.batch != nil:
		b.reset()
		s.buffer.finishBatch(b.rows)
	case len(b.unsent) == 0:
		b.reset()
		s.attempt.advance(s.c.result(txnproto.Result{Rows: b.rows}))
	case b.runsSingly():
		b.current = b.unsent[0]
		b.unsent = slices.Delete(b.unsent, 0, 1)
		s.attempt.beginSingle(&b.ops[b.current])
	default:
		s.attempt.issueCarried(phaseBatch, b.carryNextShard())
	}
}

func (b *batch) carryNextShard() txnproto.ShardID { return b.carryShardOf(b.unsent[0]) }

// carryShardOf puts an unsent operation, and all others on its shard, into the next message. It
// returns the shard.
func (b *batch) carryShardOf(index int32) txnproto.ShardID {
	s := b.s
	shard := s.c.cluster.ShardOf(b.ops[index].Key)
	rest := b.unsent[:0]
	for _, i := range b.unsent {
		if op := &b.ops[i]; s.c.cluster.ShardOf(op.Key) == shard {
			s.attempt.carry(op)
		} else {
			rest = append(rest, i)
		}
	}
	b.unsent = rest
	return shard
}

// onReply handles the last reply of a call.
func (b *batch) onReply(m *wire.Message) {
	b.collect(m)
	b.s.router.endParallel()
	b.sendNext()
}

// collect stores one shard's results.
func (b *batch) collect(m *wire.Message) {
	s := b.s
	n := 0
	for i := range b.ops {
		if s.c.cluster.ShardOf(b.ops[i].Key) != m.Shard {
			continue
		}
		if n == len(m.Results) { // this operation was refused
			break
		}
		op, row := &m.Ops[n], &m.Results[n].Row
		b.rows[i] = *row
		s.reads.noteRead(&b.ops[i], op, row)
		n++
	}
	s.attempt.countOps(n)
}

// onResult handles the result of an operation that ran singly, or a refusal, which ends the batch.
func (b *batch) onResult(r *txnproto.Result) {
	if r.Refused != txnproto.NoReason {
		b.reset()
		r.Rows = b.rows
		b.s.attempt.advance(r)
		return
	}
	b.rows[b.current] = r.Row
	b.sendNext()
}
