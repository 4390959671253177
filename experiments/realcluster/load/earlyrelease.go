package load

import (
	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// earlyRelease tells the shards when an attempt has all its locks, so that they can release some before the commit. The
// last operation that needs a lock tells its own shard, and Release messages then tell the others. A program that cannot
// predict its operations reaches its lock point only with the commit.
type earlyRelease struct {
	a         *attempt
	held      client.Growth
	announced bool
}

func (x *earlyRelease) run(op txnproto.Op) (txnproto.Result, error) { return x.runBefore(op, nil) }

// runBatch runs the operations in turn, because any of them may be the lock point.
func (x *earlyRelease) runBatch(ops []txnproto.Op) (txnproto.Result, error) {
	return oneByOne(len(ops), func(i int) (txnproto.Result, error) { return x.runBefore(ops[i], ops[i+1:]) })
}

// runBefore runs an operation that the rest of its batch will follow.
func (x *earlyRelease) runBefore(op txnproto.Op, rest []txnproto.Op) (txnproto.Result, error) {
	a := x.a
	program, predicts := a.s.Program.(txnproto.Foreteller)
	if !predicts {
		return interactive{a: a}.run(op)
	}
	ahead := append(program.Ahead(nil), rest...)
	if !x.announced && !x.isLastLock(&op, ahead) {
		result, err := interactive{a: a}.run(op)
		if result.Refused == txnproto.NoReason && !result.Row.Skipped {
			x.held.Note(&op, result.Row.Exists)
		}
		return result, err
	}
	a.mustFinish = true
	told := map[txnproto.ShardID]bool{}
	announce := func(to txnproto.ShardID, m *transport.Message) {
		told[to], m.LockPoint = true, true
		for _, later := range ahead {
			if a.s.db.ShardOf(later.Key) == to {
				m.Ahead = append(m.Ahead, later)
			}
		}
	}
	result, err := interactive{a, announce}.run(op)
	if err != nil || x.announced {
		return result, err
	}
	x.announced = true
	for _, b := range a.branches {
		if !told[b.shard] {
			m := &transport.Message{Kind: transport.Release}
			announce(b.shard, m)
			a.send(b.shard, m)
		}
	}
	return result, nil
}

// isLastLock reports whether the locks after op will cover the operations ahead, whatever its result is.
func (x *earlyRelease) isLastLock(op *txnproto.Op, ahead []txnproto.Op) bool {
	defer x.held.Undo(x.held.Mark())
	if op.Wait != txnproto.WaitSkip {
		x.held.Note(op, false)
	}
	return !op.Try && x.held.CoversAll(ahead)
}
