package load

import (
	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
)

// dryRun finds the operations of a program that does not declare them. It runs the program without concurrency control,
// and keeps its writes at the client.
type dryRun struct {
	a      *attempt
	ops    []txnproto.Op
	writes txnproto.Txn
}

// accessSet returns the operations that the program of a is expected to run.
func accessSet(a *attempt) ([]txnproto.Op, error) {
	if p, ok := a.s.Program.(txnproto.Declarer); ok {
		return p.Declare(nil), nil
	}
	x := &dryRun{a: a}
	var last *txnproto.Result
	var action txnproto.Action
	for {
		switch step := a.s.Program.Next(last, &action); step {
		case txnproto.StepCommit, txnproto.StepRollback:
			a.startProgram()
			return x.ops, nil
		case txnproto.StepThink:
			last = nil
		default:
			result, _, err := runStep(x, step, &action)
			if err != nil {
				return nil, err
			}
			last = &result
		}
	}
}

func (x *dryRun) runBatch(ops []txnproto.Op) (txnproto.Result, error) {
	return oneByOne(len(ops), func(i int) (txnproto.Result, error) { return x.run(ops[i]) })
}

func (x *dryRun) run(op txnproto.Op) (txnproto.Result, error) {
	if op.Kind == txnproto.Scan {
		return x.scan(op)
	}
	x.ops = append(x.ops, op)
	result := txnproto.Result{Row: txnproto.Row{Key: op.Key}}
	needsRow := op.Kind.Reads() && (op.Kind != txnproto.Insert || op.Try)
	if own := x.writes.Put(op.Key); own != nil {
		result.Row = transport.OwnRow(*own)
	} else if needsRow {
		rows, err := x.read(&op, op.Key+1, 0)
		if err != nil {
			return result, err
		}
		if len(rows) > 0 {
			result.Row = rows[0]
		}
	}
	if put, allowed := transport.WriteOf(&op, result.Row); !allowed && op.Try {
		result.Refused = txnproto.Constraint
	} else if op.Kind.Writes() {
		x.writes.SetPut(put)
	}
	return result, nil
}

// scan declares the range up to the last row that it needs.
func (x *dryRun) scan(op txnproto.Op) (txnproto.Result, error) {
	limit := op.Limit
	if limit > 0 { // The shards still have the rows that the dry run has deleted.
		limit += uint32(len(transport.WithOwnWrites(&op, nil, x.writes.Puts)))
	}
	rows, err := x.read(&op, op.End, limit)
	rows, reached := firstRows(transport.WithOwnWrites(&op, rows, x.writes.Puts), op.Limit)
	if reached {
		op.End = rows[len(rows)-1].Key + 1
	}
	x.ops = append(x.ops, op)
	return txnproto.Result{Rows: rows}, err
}

// read returns the committed rows from op.Key up to end. Only a read that decides other keys is reconnaissance, which a
// real client would need too.
func (x *dryRun) read(op *txnproto.Op, end txnproto.Key, limit uint32) (rows []txnproto.Row, _ error) {
	kind := transport.Op
	if p, ok := x.a.s.Program.(txnproto.KeyDecider); ok && limit == 0 && !p.DecidesKeys(op) {
		kind = transport.Peek
	}
	for _, shard := range shardsOf(x.a.s.db, op) {
		x.a.send(shard, &transport.Message{Kind: kind, Ops: []txnproto.Op{{Kind: txnproto.Reconnoitre, Key: op.Key, End: end, Limit: limit}}})
		reply, err := x.a.receive(nil)
		if err != nil {
			return nil, err
		}
		rows = append(rows, reply.Rows...)
	}
	return sorted(rows), nil
}
