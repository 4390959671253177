package client

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/wire"
)

// shardBatch runs independent operations of the program (txnproto.StepOps) with one message per
// shard. It visits the shards one after another or, with Config.Pipeline, in parallel.
type shardBatch struct {
	s       *session
	then    resultHandler
	ops     []txnproto.Op
	rows    []txnproto.Row // the results, parallel to ops
	unsent  []int32        // the indexes in ops of the operations that have not been sent yet
	message []txnproto.Op  // the operations of the latest message
	// If locksFirst is set, the first of the parallel messages goes to the shard of the first operation that writes
	// or locks.
	locksFirst bool
}

// start runs ops, and passes their rows to the given handler.
func (b *shardBatch) start(ops []txnproto.Op, then resultHandler) {
	b.then, b.ops = then, append(b.ops[:0], ops...)
	b.s.timestamps.setBatchSnapshot(b.ops)
	b.rows, b.unsent = b.rows[:0], b.unsent[:0]
	for i := range ops {
		b.rows, b.unsent = append(b.rows, txnproto.Row{}), append(b.unsent, int32(i))
	}
	// An operation with Op.Try set can fail without aborting the attempt. The later operations of the batch must not
	// run after such a failure, so a batch with Op.Try cannot be sent in parallel.
	if b.s.c.cfg.Pipeline && !anyTry(ops) {
		b.sendParallel()
		return
	}
	b.sendNext()
}

func anyTry(ops []txnproto.Op) bool {
	return slices.ContainsFunc(ops, func(op txnproto.Op) bool { return op.Try })
}

// sendNext sends the operations of the next shard. After the last shard, it passes all rows to b.then.
func (b *shardBatch) sendNext() {
	if len(b.unsent) == 0 {
		b.then.onResult(b.s.c.result(txnproto.Result{Rows: b.rows}))
		return
	}
	shard := b.takeShardOf(b.unsent[0])
	b.s.ops.sendSeveral(shard, b.message, blameKey, b)
}

// sendParallel sends the operations to all their shards at once. It first waits until each shard has a leader.
func (b *shardBatch) sendParallel() {
	s := b.s
	for i := range b.ops {
		if _, ok := s.router.route(s.c.cluster.ShardOf(b.ops[i].Key), s.readsStale()); !ok {
			s.attempt.setOp(&b.ops[i], blameKey)
			s.router.awaitLeader(b.sendParallel)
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
	if b.locksFirst {
		locks := func(op txnproto.Op) bool { return op.Kind.Writes() || commitpath.Locks(op.Kind) }
		if i := slices.IndexFunc(b.ops, locks); i > 0 {
			b.sendShardOf(int32(i))
		}
	}
	for len(b.unsent) > 0 {
		b.sendShardOf(b.unsent[0])
	}
}

// sendShardOf sends the parallel message for the shard of ops[index].
func (b *shardBatch) sendShardOf(index int32) {
	shard := b.takeShardOf(index)
	b.s.ops.sendParallel(shard, b.message, blameKey, b)
}

// Pipelined reports whether, under Config.Pipeline, any client has sent several operations at the same time.
func (c *Clients) Pipelined() bool { return c.pipelined }

// spansShards reports whether the operations are on more than one shard.
func (b *shardBatch) spansShards() bool {
	cluster := b.s.c.cluster
	for i := 1; i < len(b.ops); i++ {
		if cluster.ShardOf(b.ops[i].Key) != cluster.ShardOf(b.ops[0].Key) {
			return true
		}
	}
	return false
}

// takeShardOf moves ops[index], and all other unsent operations on the same shard, to b.message. It returns the
// shard.
func (b *shardBatch) takeShardOf(index int32) txnproto.ShardID {
	cluster := b.s.c.cluster
	shard := cluster.ShardOf(b.ops[index].Key)
	rest := b.unsent[:0]
	b.message = b.message[:0]
	for _, i := range b.unsent {
		if cluster.ShardOf(b.ops[i].Key) == shard {
			b.message = append(b.message, b.ops[i])
		} else {
			rest = append(rest, i)
		}
	}
	b.unsent = rest
	return shard
}

func (b *shardBatch) onPartialReply(m *wire.Message) { b.collect(m) }

func (b *shardBatch) onReply(m *wire.Message) {
	b.collect(m)
	if m.Refused {
		r := b.s.ops.refusal(m)
		r.Rows = b.rows
		b.then.onResult(r)
		return
	}
	b.s.router.endParallel()
	b.sendNext()
}

// collect stores one shard's results.
func (b *shardBatch) collect(m *wire.Message) {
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
