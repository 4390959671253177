package load

import (
	"slices"

	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// predeclared locks a program's read and write set before it runs, one shard after another, which prevents deadlocks.
// The program then runs on the rows that came with the locks, and its writes go to their shards at the end. A program
// that scans runs interactively instead, because only the shards know what a range contains.
type predeclared struct {
	interactive
	declared []txnproto.Op
	cache    map[txnproto.Key]*lockedRow // empty if the program scans
}

type lockedRow struct {
	lock txnproto.Op
	row  txnproto.Row // unknown while lock.LockOnly is set
}

// executePredeclared runs the program of a up to its commit.
func executePredeclared(a *attempt) error {
	declared, err := accessSet(a)
	if err != nil {
		return err
	}
	x := &predeclared{interactive{a: a}, declared, map[txnproto.Key]*lockedRow{}}
	locks := client.LockSet(nil, declared, a.s.db)
	if err := x.lock(locks); err != nil {
		return err
	}
	if err := a.runProgram(x); err != nil {
		return err
	}
	var writes []txnproto.Op
	for _, lock := range locks {
		switch c := x.cache[lock.Op.Key]; {
		case c == nil || !c.row.Own:
		case c.row.Exists:
			writes = append(writes, txnproto.Op{Kind: txnproto.Write, Key: c.row.Key, Value: c.row.Value})
		default:
			writes = append(writes, txnproto.Op{Kind: txnproto.Delete, Key: c.row.Key})
		}
	}
	_, err = x.sendBatch(writes, true)
	return err
}

func (x *predeclared) lock(locks []client.ShardLock) error {
	scans := slices.ContainsFunc(locks, func(l client.ShardLock) bool { return l.Op.LocksRange() })
	for len(locks) > 0 {
		shard, m := locks[0].Shard, &transport.Message{}
		for ; len(locks) > 0 && locks[0].Shard == shard; locks = locks[1:] {
			op := locks[0].Op
			op.LockOnly = op.LockOnly || scans
			m.Ops = append(m.Ops, op)
		}
		reply, err := x.a.call(shard, m)
		if err != nil {
			return err
		}
		for i := 0; !scans && i < len(m.Ops); i++ {
			x.cache[m.Ops[i].Key] = &lockedRow{m.Ops[i], reply.Rows[i]}
		}
	}
	return nil
}

func (x *predeclared) run(op txnproto.Op) (txnproto.Result, error) {
	c := x.cache[op.Key]
	switch {
	case op.Kind == txnproto.Scan:
		return x.scan(op)
	case c == nil, op.Kind.Writes() && c.lock.Kind != txnproto.LockExclusive:
		return x.interactive.run(op) // The controller decides about an operation that was not declared.
	case op.Kind.Reads() && c.lock.LockOnly: // Only a blind write was declared.
		fetched, err := x.interactive.run(txnproto.Op{Kind: txnproto.Read, Key: op.Key})
		if err != nil {
			return fetched, err
		}
		c.row = fetched.Row
	}
	c.lock.LockOnly = false
	x.a.reads.addRow(&op, c.row)
	result := txnproto.Result{Row: txnproto.Row{Key: op.Key}}
	if op.Kind.Reads() {
		result.Row = c.row
	}
	switch put, allowed := transport.WriteOf(&op, c.row); {
	case !op.Kind.Writes():
	case allowed:
		c.row = transport.OwnRow(put)
	case op.Try:
		result.Refused = txnproto.Constraint
	default:
		return result, &AbortError{txnproto.Constraint, op.Key}
	}
	return result, nil
}

func (x *predeclared) runBatch(ops []txnproto.Op) (txnproto.Result, error) {
	if len(x.cache) == 0 {
		return x.interactive.runBatch(ops)
	}
	return oneByOne(len(ops), func(i int) (txnproto.Result, error) { return x.run(ops[i]) })
}

// scan keeps a scan with a limit within its declared range. It aborts if that no longer has enough rows.
func (x *predeclared) scan(op txnproto.Op) (txnproto.Result, error) {
	end := op.Key
	for _, d := range x.declared {
		if d.Kind == txnproto.Scan && d.Key <= op.Key {
			end = max(end, d.End)
		}
	}
	if op.Limit == 0 || end == op.Key || end >= op.End {
		return x.interactive.run(op)
	}
	op.End = end
	result, err := x.interactive.run(op)
	if _, enough := firstRows(result.Rows, op.Limit); err == nil && !enough {
		err = &AbortError{Reason: txnproto.CannotLock}
	}
	return result, err
}
