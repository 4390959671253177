package client

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// dryRun discovers the read and write set of a program that is not a txnproto.Declarer, for protocols that need
// the set in advance. The program first runs without concurrency control, and its writes are kept at the client.
// The accesses of this dry run become the program's declaration, and the program runs again. If the data has
// changed in between and the program reaches an undeclared row, the attempt aborts. The next attempt repeats the
// dry run. This is optimistic lock location prediction (Thomson et al., "Calvin: fast distributed transactions for
// partitioned database systems", SIGMOD 2012, 3.2.1).
//
// Only a read on which other keys depend is reconnaissance; see txnproto.KeyDecider. A real client would not make the
// other reads. The simulated program needs their rows in order to continue, so it gets them at once and at no cost.
type dryRun struct {
	s       *session
	handler accessSetHandler
	done    bool                 // the current attempt has completed a dry run
	ops     []txnproto.Op        // the program's operations so far
	writes  []dryWrite           // the program's writes so far, oldest first
	latest  map[txnproto.Key]int // maps each written key to 1 + the index in d.writes of its latest write

	// The operation in progress.
	op       *txnproto.Op
	then     resultHandler
	scanRows []txnproto.Row // the rows that the current scan has collected from the shards so far
	peeked   []txnproto.Row // the buffer of peek
}

// rowPeeker is a Cluster that can show its rows outside the simulation.
type rowPeeker interface {
	// Peek appends the latest committed rows in the range of op. It reports false if the shard has no leader.
	Peek(shard txnproto.ShardID, op txnproto.Op, rows []txnproto.Row) ([]txnproto.Row, bool)
}

// dryWrite is a row as the dry run has written it.
type dryWrite struct {
	txnproto.Row
	savepoint savepointID
}

func (d *dryRun) reset() { d.done = false }

// start begins the dry run. When the dry run ends, it passes the program's operations to h.
func (d *dryRun) start(h accessSetHandler) {
	d.handler, d.ops = h, d.ops[:0]
	d.rollBackTo(0)
	d.advance(nil)
}

// advance is the counterpart of attempt.advance for a dry run. A dry run skips think times, makes no round trips
// between statements, and does not report its steps to Config.Programs.
func (d *dryRun) advance(last *txnproto.Result) {
	s, act := d.s, &d.s.attempt.act
	for ; ; last = nil {
		switch s.request.prog.Next(last, act) {
		case txnproto.StepOp:
			d.run(&act.Op, d)
			return
		case txnproto.StepOps:
			s.serial.start(act.Ops, d, d)
			return
		case txnproto.StepCommit, txnproto.StepRollback:
			d.finish()
			return
		case txnproto.StepSavepoint:
			s.savepoints.set(act.Savepoint)
		case txnproto.StepRollbackTo:
			d.rollBackTo(s.savepoints.rewind(act.Savepoint))
		case txnproto.StepTalk:
			s.timestamps.endStatement()
		case txnproto.StepThink:
		default:
			panic("client: unknown step")
		}
	}
}

func (d *dryRun) onResult(r *txnproto.Result) { d.advance(r) }

// finish rewinds the program for its real execution.
func (d *dryRun) finish() {
	d.done = true
	d.s.savepoints.clear()
	d.s.attempt.startProgram()
	d.handler.onAccessSet(d.ops)
}

// rollBackTo undoes the writes since a savepoint, or all writes if target is 0.
func (d *dryRun) rollBackTo(target savepointID) {
	d.writes = slices.DeleteFunc(d.writes, func(w dryWrite) bool { return w.savepoint >= target })
	if d.latest == nil {
		d.latest = map[txnproto.Key]int{}
	}
	clear(d.latest)
	for i := range d.writes {
		d.latest[d.writes[i].Key] = i + 1
	}
}

// run performs an operation of the program without concurrency control.
func (d *dryRun) run(op *txnproto.Op, then resultHandler) {
	d.op, d.then = op, then
	d.ops = append(d.ops, *op)
	d.ops[len(d.ops)-1].Limit = 0
	if op.Kind == txnproto.Scan {
		d.scanRows = d.scanRows[:0]
		d.continueScan(noShard)
		return
	}
	if own, ok := d.lastWrite(op.Key); ok || !op.Kind.Reads() || op.Kind == txnproto.Insert && !op.Try {
		d.completeRow(own)
		return
	}
	d.read(d.s.c.cluster.ShardOf(op.Key), op.Key+1)
}

// read asks a shard for its rows in the range [d.op.Key, end), without concurrency control.
func (d *dryRun) read(shard txnproto.ShardID, end txnproto.Key) {
	op := txnproto.Op{Kind: txnproto.Reconnoitre, Key: d.op.Key, End: end, Limit: d.shardLimit(d.op), SQL: d.op.SQL & txnproto.OmitPurged}
	if d.peek(shard, &op) {
		d.onRows(shard, d.peeked)
		return
	}
	reconnoitre(d.s, shard, &op, d)
}

// peek puts the rows that the given read would return in d.peeked. It reports false if they must be read from the shard.
func (d *dryRun) peek(shard txnproto.ShardID, read *txnproto.Op) (ok bool) {
	program, knows := d.s.request.prog.(txnproto.KeyDecider)
	cluster, peeks := d.s.c.cluster.(rowPeeker)
	// The rows of a scan with a limit decide where its declared range ends.
	if !knows || !peeks || read.Limit != 0 || program.DecidesKeys(d.op) {
		return false
	}
	d.peeked, ok = cluster.Peek(d.s.remote.localCopy(shard), *read, d.peeked[:0])
	return ok
}

// onReply handles the rows that dryRun.read has requested.
func (d *dryRun) onReply(m *wire.Message) { d.onRows(d.s.ops.shard, m.Result.Rows) }

func (d *dryRun) onRows(shard txnproto.ShardID, rows []txnproto.Row) {
	if d.op.Kind == txnproto.Scan {
		d.scanRows = append(d.scanRows, rows...)
		d.continueScan(shard)
		return
	}
	var row txnproto.Row
	if len(rows) > 0 {
		row = rows[0]
	}
	d.completeRow(row)
}

// completeRow completes a single-row operation. The argument is the row as it was before the operation.
func (d *dryRun) completeRow(row txnproto.Row) {
	op := d.op
	row.Key = op.Key
	result := txnproto.Result{Row: row}
	switch {
	case op.Kind == txnproto.Insert && op.Try && row.Exists:
		result.Refused = txnproto.Constraint
	case op.Kind.Writes():
		d.writes = append(d.writes, dryWrite{wire.AfterWrite(op, row.Value), d.s.savepoints.latest})
		d.latest[op.Key] = len(d.writes)
	}
	d.then.onResult(d.s.c.result(result))
}

// continueScan sends the current scan to the next shard that holds part of its range. The argument is the shard that
// was scanned last, or noShard at the start. If no shard remains, continueScan merges the dry run's own writes into
// the rows and completes the scan.
func (d *dryRun) continueScan(after txnproto.ShardID) {
	op := d.op
	if shard := nextShard(d.s.c.cluster, op, after); shard != noShard {
		d.read(shard, op.End)
		return
	}
	d.scanRows = slices.DeleteFunc(d.scanRows, func(r txnproto.Row) bool { return d.latest[r.Key] > 0 })
	for i := range d.writes {
		if k := d.writes[i].Key; k >= op.Key && k < op.End && d.latest[k] == i+1 {
			d.scanRows = append(d.scanRows, d.writes[i].Row)
		}
	}
	sortRows(d.scanRows)
	if rows, reached := firstRows(d.scanRows, op.Limit); reached {
		d.scanRows = rows
		// The scan has reached its limit, so declare its range only up to the last row returned.
		d.ops[len(d.ops)-1].End = rows[len(rows)-1].Key + 1
	}
	d.then.onResult(d.s.c.result(txnproto.Result{Rows: d.scanRows}))
}

// lastWrite returns the program's latest write to key k.
func (d *dryRun) lastWrite(k txnproto.Key) (txnproto.Row, bool) {
	if n := d.latest[k]; n > 0 {
		return d.writes[n-1].Row, true
	}
	return txnproto.Row{}, false
}

// declaredEnd returns the key at which the scan op must end to stay within a range that the dry run has declared. If
// no declared range contains op.Key, it returns op.End, and the shard will refuse the scan.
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

// shardLimit returns how many rows a dry run of op must fetch from each shard. The shards still have the rows that
// the dry run has deleted, so each such row raises the limit by one.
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
