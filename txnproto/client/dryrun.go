package client

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// dryRun discovers the read and write set of a program that is not a txnproto.Declarer, for
// protocols that need it in advance. The program runs once with unprotected reads and with its
// writes kept at the client. It then runs again, with those accesses as its declaration. If the
// data has changed and it reaches an undeclared row, the attempt aborts and the next one repeats
// the dry run. This is optimistic lock location prediction (Thomson et al., "Calvin: fast
// distributed transactions for partitioned database systems", SIGMOD 2012, 3.2.1).
type dryRun struct {
	s            *session
	active, done bool
	ops          []txnproto.Op        // the program's operations so far
	writes       []txnproto.Row       // oldest first
	latest       map[txnproto.Key]int // key -> the number of writes up to its latest
	scanRows     []txnproto.Row       // of the shards that the current scan has visited
}

func (d *dryRun) reset() { d.active, d.done = false, false }

// start begins the dry run.
func (d *dryRun) start() {
	d.active = true
	d.ops = d.ops[:0]
	d.undoTo(0)
	d.s.attempt.advance(nil)
}

// finish restarts the program for its real execution.
func (d *dryRun) finish() {
	d.active, d.done = false, true
	d.s.savepoints.clear()
	d.s.attempt.startProgram()
	d.s.attempt.execute()
}

// undoTo undoes all writes but the first n.
func (d *dryRun) undoTo(n int) {
	if d.latest == nil {
		d.latest = map[txnproto.Key]int{}
	}
	clear(d.latest)
	d.writes = d.writes[:n]
	for i := range d.writes {
		d.latest[d.writes[i].Key] = i + 1
	}
}

// run runs the program's operation without concurrency control.
func (d *dryRun) run(op *txnproto.Op) {
	d.ops = append(d.ops, *op)
	d.ops[len(d.ops)-1].Limit = 0
	if op.Kind == txnproto.Scan {
		d.scanRows = d.scanRows[:0]
		d.continueScan(op, -1)
		return
	}
	if own, ok := d.lastWrite(op.Key); ok || !op.Kind.Reads() || op.Kind == txnproto.Insert && !op.Try {
		d.completeRow(op, own)
		return
	}
	d.read(op, d.s.c.cluster.ShardOf(op.Key), op.Key+1)
}

// read reads a shard's rows from op.Key up to end.
func (d *dryRun) read(op *txnproto.Op, shard txnproto.ShardID, end txnproto.Key) {
	d.s.attempt.issue(phaseDryRun, shard, &txnproto.Op{Kind: txnproto.Reconnoitre, Key: op.Key, End: end, Limit: d.shardLimit(op), SQL: op.SQL & txnproto.OmitPurged})
}

// onReply handles the rows that read has requested.
func (d *dryRun) onReply(m *wire.Message) {
	a := &d.s.attempt
	op := &a.act.Op
	a.setOp(phaseDryRun, op)
	if op.Kind == txnproto.Scan {
		d.scanRows = append(d.scanRows, m.Result.Rows...)
		d.continueScan(op, a.shard)
		return
	}
	var row txnproto.Row
	if len(m.Result.Rows) > 0 {
		row = m.Result.Rows[0]
	}
	d.completeRow(op, row)
}

// completeRow completes a single-row operation, given the row before it.
func (d *dryRun) completeRow(op *txnproto.Op, row txnproto.Row) {
	row.Key = op.Key
	result := txnproto.Result{Row: row}
	switch {
	case op.Kind == txnproto.Insert && op.Try && row.Exists:
		result.Refused = txnproto.Constraint
	case op.Kind.Writes():
		d.writes = append(d.writes, afterWrite(op, row.Value))
		d.latest[op.Key] = len(d.writes)
	}
	d.s.attempt.complete(d.s.c.result(result))
}

// continueScan reads the next shard after the given one, or completes the scan.
func (d *dryRun) continueScan(op *txnproto.Op, after txnproto.ShardID) {
	if shard := nextShard(d.s.c.cluster, op, after); shard >= 0 {
		d.read(op, shard, op.End)
		return
	}
	d.scanRows = slices.DeleteFunc(d.scanRows, func(r txnproto.Row) bool { return d.latest[r.Key] > 0 })
	for i := range d.writes {
		if k := d.writes[i].Key; k >= op.Key && k < op.End && d.latest[k] == i+1 {
			d.scanRows = append(d.scanRows, d.writes[i])
		}
	}
	sortRows(d.scanRows)
	if rows, reached := firstRows(d.scanRows, op.Limit); reached {
		d.scanRows = rows
		d.ops[len(d.ops)-1].End = rows[len(rows)-1].Key + 1 // the rest of the range is not needed
	}
	d.s.attempt.complete(d.s.c.result(txnproto.Result{Rows: d.scanRows}))
}

// lastWrite returns the program's latest write to key k.
func (d *dryRun) lastWrite(k txnproto.Key) (txnproto.Row, bool) {
	if n := d.latest[k]; n > 0 {
		return d.writes[n-1], true
	}
	return txnproto.Row{}, false
}

// declaredEnd returns where scan op must end to stay within a declared range. If no range
// contains its start, the end is unchanged and the shard will refuse the scan.
func (d *dryRun) declaredEnd(op *txnproto.Op) txnproto.Key {
	end := op.Key
	for i := range d.ops {
		if scan := &d.ops[i]; scan.Kind == txnproto.Scan && scan.Key <= op.Key {
			end = max(end, scan.End)
		}
	}
	if end == op.Key {
		return op.End
	}
	return min(end, op.End)
}

// shardLimit returns how many rows a dry run of op must fetch from each shard. The shards
// still have the rows that the dry run has deleted.
func (d *dryRun) shardLimit(op *txnproto.Op) uint32 {
	limit := op.Limit
	if limit == 0 {
		return 0
	}
	for i := range d.writes {
		if w := &d.writes[i]; !w.Exists && op.Key <= w.Key && w.Key < op.End {
			limit++
		}
	}
	return limit
}
