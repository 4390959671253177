package load

import (
	"cmp"
	"slices"

	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// interactive sends each operation to its shard when the program issues it.
type interactive struct {
	a *attempt
	// beforeLast, unless it is nil, may add to the last message of an operation.
	beforeLast func(to txnproto.ShardID, m *transport.Message)
}

// run visits the operation's shards one after another. Only a scan can have several.
func (x interactive) run(op txnproto.Op) (txnproto.Result, error) {
	var rows []txnproto.Row
	shards := shardsOf(x.a.s.db, &op)
	for i, shard := range shards {
		m := &transport.Message{Ops: []txnproto.Op{op}}
		if x.beforeLast != nil && i == len(shards)-1 {
			x.beforeLast(shard, m)
		}
		reply, err := x.a.call(shard, m)
		if err != nil {
			return txnproto.Result{}, err
		}
		if op.Kind != txnproto.Scan || reply.Refused {
			row := reply.Rows[len(reply.Rows)-1]
			x.a.reads.addRow(&op, row)
			return txnproto.Result{Row: row, Refused: reply.Reason}, nil
		}
		op.Snapshot = reply.Ops[0].Snapshot // The remaining shards read the same snapshot.
		x.a.reads.addScan(&op, reply)
		rows = append(rows, reply.Rows...)
	}
	rows, _ = firstRows(sorted(rows), op.Limit)
	return txnproto.Result{Rows: rows}, nil
}

// runBatch sends one message to each shard. After an operation that may be refused, the others must wait for its result.
func (x interactive) runBatch(ops []txnproto.Op) (txnproto.Result, error) {
	return x.sendBatch(ops, x.a.s.Pipeline && !slices.ContainsFunc(ops, func(op txnproto.Op) bool { return op.Try }))
}

func (x interactive) sendBatch(ops []txnproto.Op, parallel bool) (txnproto.Result, error) {
	a, result := x.a, txnproto.Result{Rows: make([]txnproto.Row, len(ops))}
	var shards []txnproto.ShardID
	positions := map[txnproto.ShardID][]int{}
	for i := range ops {
		shard := a.s.db.ShardOf(ops[i].Key)
		if positions[shard] == nil {
			shards = append(shards, shard)
		}
		positions[shard] = append(positions[shard], i)
	}
	width := 1
	if parallel {
		width = max(len(shards), 1)
	}
	sent := map[txnproto.ShardID][]txnproto.Op{}
	for round := range slices.Chunk(shards, width) {
		for _, shard := range round {
			for _, i := range positions[shard] {
				op := ops[i]
				op.Beside = width > 1
				sent[shard] = append(sent[shard], op)
			}
			a.sendOps(shard, &transport.Message{Ops: sent[shard]})
		}
		for range round {
			reply, err := a.receive(nil)
			if err != nil {
				return result, err
			}
			a.noteReply(sent[reply.From], reply)
			for n, row := range reply.Rows {
				i := positions[reply.From][n]
				a.reads.addRow(&ops[i], row)
				if reply.Refused && n == len(reply.Rows)-1 {
					result.Row, result.Refused = row, reply.Reason
					return result, nil
				}
				result.Rows[i] = row
			}
		}
	}
	return result, nil
}

// oneByOne runs a batch of n operations in turn, until one is refused.
func oneByOne(n int, run func(i int) (txnproto.Result, error)) (txnproto.Result, error) {
	rows := make([]txnproto.Row, n)
	for i := range rows {
		result, err := run(i)
		if err != nil || result.Refused != txnproto.NoReason {
			result.Rows = rows
			return result, err
		}
		rows[i] = result.Row
	}
	return txnproto.Result{Rows: rows}, nil
}

// shardsOf returns the shards that may hold rows of op.
func shardsOf(db *transport.Database, op *txnproto.Op) (shards []txnproto.ShardID) {
	if op.Kind != txnproto.Scan {
		return []txnproto.ShardID{db.ShardOf(op.Key)}
	}
	for shard := range txnproto.ShardID(db.Shards()) {
		if db.Covers(shard, op.Key, op.End) {
			shards = append(shards, shard)
		}
	}
	return shards
}

func sorted(rows []txnproto.Row) []txnproto.Row {
	slices.SortFunc(rows, func(a, b txnproto.Row) int { return cmp.Compare(a.Key, b.Key) })
	return rows
}

// firstRows applies a scan's limit, and reports whether it was reached. Each shard applies the limit to its own rows, so
// the merged rows may have gaps beyond it.
func firstRows(rows []txnproto.Row, limit uint32) (_ []txnproto.Row, reached bool) {
	for i := 0; limit > 0 && i < len(rows); i++ {
		if rows[i].Exists {
			limit--
		}
		if limit == 0 {
			return rows[:i+1], true
		}
	}
	return rows, false
}
