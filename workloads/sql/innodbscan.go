package sql

import (
	"slices"

	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// The first rows of a clustered range are locked one at a time. The rest come in growing batches,
// because an operation costs more than a row of a scan. With LIMIT, a batch can lock too much.
const (
	singleSteps        = 16
	singleStepsOfLimit = 1000
)

// maxBatch is the most rows that one scan operation asks for.
const maxBatch = 1 << 16

// innodbLock returns the lock that reading a part takes, or nil for a consistent read.
func (en *innodbEngine) innodbLock(q *query, at int) *locking {
	level := en.innodbLevel()
	switch {
	case q.locks[at] != nil:
		return q.locks[at]
	case en.locksReads, en.run.writes && level >= txnproto.RepeatableRead,
		level == txnproto.Serializable && (en.run.session.Open() || en.run.session.Level(nil) == txnproto.DefaultLevel):
		return &locking{strength: txnproto.ForShare}
	default:
		return nil
	}
}

// cursor is a locking read of one table.
type cursor struct {
	engine *innodbEngine
	*path
	lock    *locking
	step    *step
	frame   *frame
	next    func(rows int64) bool
	wanted  int          // rows that will do; 0: all
	used    uint64       // see part.used
	visited int          // records
	skipTo  txnproto.Key // the keys before it are not read

	gaps      bool // otherwise rows that fail the condition are unlocked
	semi      bool // a semi-consistent read: it waits only for rows whose committed version matches
	covering  bool // the index has all columns used, and the rows are not locked
	alone     bool // the query has no other table
	selects   bool // it is not the search of an UPDATE or DELETE
	semijoins bool // IN with a subquery is a join, so a row that fails it stays locked
	extreme   bool // it looks up MIN or MAX, and so reads the neighbour of an empty range
	keeps     bool // it unlocks nothing
}

// innodbRows is partRows for a table that is read with a lock.
func (en *innodbEngine) innodbRows(q *query, s *step, f *frame, lock *locking, wanted int, next func(rows int64) bool) bool {
	c := &cursor{
		engine: en, path: en.optimizer.withIntegerKeys(s.path, f), lock: lock, step: s, frame: f, next: next, wanted: wanted, used: q.parts[s.part].used,
	}
	c.alone = len(q.steps) == 1
	c.selects, c.semijoins = !q.changes || !c.alone, !en.lacksSemijoin(q)
	c.keeps = en.rereadsTarget && en.lacksSemijoin(q) // a DELETE that collects its rows first
	c.semi = !en.locksGaps() && q == en.updating && s == &q.steps[0] && !q.joinsTables() && c.index.primary() && !c.exact() &&
		(en.innodbLevel() == txnproto.ReadUncommitted || !en.server.checksSnapshot)
	if q.parts[s.part].hint == nil {
		defer c.checkSelectivity()
	}
	return c.read(q.backward)
}

// read visits the rows of the path, and reports whether it came to the end.
func (c *cursor) read(backward bool) bool {
	c.gaps, c.covering = c.engine.locksGaps(), c.lock.strength <= txnproto.ForShare && c.index.holds(c.used)
	c.engine.run.noteAccess(c.path)
	if c.lock.wait == txnproto.WaitNot && c.engine.server.mysql {
		defer renameNoWait()
	}
	read := func(keys interval, _ int) bool {
		switch keys.first = max(keys.first, c.skipTo); {
		case c.exact() && !c.extreme:
			return c.lookup(keys.first)
		case backward:
			return c.scanBackward(keys)
		default:
			return c.scan(keys)
		}
	}
	if !backward {
		return c.engine.access.eachInterval(c.path, c.frame, 0, read)
	}
	var all []interval
	c.engine.access.eachInterval(c.path, c.frame, 0, func(keys interval, _ int) bool { all = append(all, keys); return true })
	slices.Reverse(all)
	return !slices.ContainsFunc(all, func(keys interval) bool { return !read(keys, 0) })
}

// renameNoWait is deferred to give a failed NOWAIT the code that it has in MySQL.
func renameNoWait() {
	p := recover()
	if err, ok := p.(*Error); ok && err.Code == LockNotAvailable {
		raise(lockNoWait, "could not acquire a lock immediately, and NOWAIT is set")
	}
	if p != nil {
		panic(p)
	}
}

const lockNoWait Code = "3572"

// holds reports whether a secondary index has a set of columns.
func (x *index) holds(columns uint64) bool { return !x.primary() && x.hasColumns(columns) }

// hasColumns reports whether a set of columns is among those of x and the primary key.
func (x *index) hasColumns(columns uint64) bool {
	for _, at := range slices.Concat(x.columns, x.table.key.columns) {
		if at < maxUsedColumn {
			columns &^= 1 << at
		}
	}
	return columns == 0
}

// lockRecord locks one record of an index without its gap, or the gap if there is no record.
func (c *cursor) lockRecord(x *index, k txnproto.Key) txnproto.Row {
	op := c.lock.op(k)
	op.Index = x.access(indexop.Lookup, 0)
	return c.engine.access.do(op).Row
}

// unlock releases a record that fails the condition, below repeatable read.
func (c *cursor) unlock(x *index, k txnproto.Key) {
	if !c.gaps && !c.keeps {
		c.engine.access.do(txnproto.Op{Kind: txnproto.Read, Key: k, Strength: c.lock.strength, Newest: true, Index: x.access(indexop.Unlock, 0)})
	}
}

// lookup visits the record with a unique key.
func (c *cursor) lookup(k txnproto.Key) bool {
	record := c.lockRecord(c.index, k)
	return !record.Exists || c.visit(&record, true)
}

// scan visits the records of a range.
func (c *cursor) scan(keys interval) bool {
	// MySQL compares a clustered record with the end of a range before it locks it.
	overruns := keys.end != c.index.end() && (c.extreme || c.hasRange() && !(c.engine.server.mysql && c.index.primary() && c.gaps))
	op := txnproto.Op{
		Kind: txnproto.Scan, Key: keys.first, End: keys.end, Limit: 1, Strength: c.lock.strength, Wait: c.lock.wait,
		Index: c.index.access(indexop.Lookup, 0), Newest: c.lock.wait == txnproto.WaitSkip,
	}
	if overruns {
		op.Index.Purpose = indexop.Range
	}
	if c.semi {
		op.Index.Flags |= indexop.SemiConsistent | indexop.Instant
		if c.engine.server.checksSnapshot { // it tests the uncommitted version
			op.SQL |= txnproto.Dirty
		}
	}
	if k, ok := c.exactStart(keys); ok {
		op.Key, op.Index.Flags = k, op.Index.Flags|indexop.ExactStart
	}
	if c.locksAllAtOnce() {
		c.engine.run.checkExamined(c.engine.db.rows.generatedIn(keys))
		op.Limit = maxBatch
	}
	for steps := 1; op.Key < keys.end; steps++ {
		records := slices.DeleteFunc(slices.Clone(c.engine.access.do(op).Rows), func(r txnproto.Row) bool { return !r.Exists })
		for i := range records {
			locked := !op.Index.Has(indexop.Instant) && !(op.Newest && c.index.primary()) && !(i > 0 && c.engine.keys.cascaded)
			if !c.visit(&records[i], locked) {
				return false
			}
		}
		if len(records) < int(op.Limit) {
			break
		}
		op.Key = records[len(records)-1].Key + 1
		op.Index.Flags &^= indexop.ExactStart
		if (steps >= singleSteps && c.wanted == 0 || steps >= singleStepsOfLimit) && c.index.primary() && !op.Newest {
			if steps == singleSteps {
				c.engine.run.checkExamined(c.engine.db.rows.generatedIn(keys))
			}
			if op.Limit = min(4*op.Limit, maxBatch); !c.gaps {
				op.Index.Flags |= indexop.Instant
			}
		}
	}
	exhausted := op.Key == keys.end
	op.Key, op.End, op.Limit, op.Newest = keys.end, c.index.end(), 1, true
	switch {
	case keys.end == c.index.end():
	case overruns && (exhausted || !c.gaps || !c.index.primary()):
		c.overrun(op)
	case exhausted && c.gaps && c.high != nil && c.high.op == "<":
		c.lockGap(keys.end)
	}
	return true
}

func (p *path) hasRange() bool { return p.low != nil || p.high != nil }

// exactStart returns the primary key at which a range starts, if the range includes that key.
func (c *cursor) exactStart(keys interval) (txnproto.Key, bool) {
	switch {
	case !c.index.primary():
		return 0, false
	case c.exact():
		return keys.first, true
	case c.low == nil || c.low.op != ">=" || len(c.equal)+1 != len(c.index.columns):
		return 0, false
	case c.index.direct:
		return keys.first, true
	}
	start := path{table: c.table, index: c.index, equal: append(slices.Clip(c.equal), c.low.values)}
	for _, key := range start.intervals(c.frame) {
		if key.first >= keys.first && key.first < keys.end && c.index.ordered() {
			return key.first, true
		}
	}
	return 0, false
}

// locksAllAtOnce reports whether nothing can happen between two rows of the scan, so that one
// operation takes the same locks in the same order.
func (c *cursor) locksAllAtOnce() bool {
	stopsAtBound := c.engine.server.mysql && c.high != nil && c.high.op == "<="
	return c.alone && !c.engine.run.writes && c.gaps && c.wanted == 0 && c.index.primary() && c.lock.wait != txnproto.WaitSkip && !stopsAtBound
}

// overrun reads the first record after a range, which is how the server finds the range's end. A
// SELECT tests that on the index entry; other statements lock the entry's row first.
func (c *cursor) overrun(op txnproto.Op) {
	op.Index.Purpose = indexop.Lookup
	switch record, ok := c.firstRecord(op); {
	case !ok:
	case c.index.primary():
		if !c.semi {
			c.unlock(c.index, record.Key)
		}
	case c.covering, c.selects && !c.index.holds(c.used):
		c.unlockEntry(record.Key, 0)
	default:
		c.lockRowOf(&record)
		c.unlockEntry(record.Key, txnproto.Key(record.Value))
	}
}

// firstRecord runs a scan and returns its first live record.
func (c *cursor) firstRecord(op txnproto.Op) (txnproto.Row, bool) {
	rows := c.engine.access.do(op).Rows
	if at := slices.IndexFunc(rows, func(r txnproto.Row) bool { return r.Exists }); at >= 0 {
		return rows[at], true
	}
	return txnproto.Row{}, false
}

// lockRowOf locks the row of an index entry outside the range. It is not a read of the transaction.
func (c *cursor) lockRowOf(entry *txnproto.Row) {
	op := c.lock.op(txnproto.Key(entry.Value))
	op.Index, op.Newest, op.Kind = c.table.key.access(indexop.Lookup, 0), true, txnproto.Read
	c.engine.access.do(op)
}

// unlockEntry releases a secondary index's entry and its row, if that is not 0.
func (c *cursor) unlockEntry(entry, row txnproto.Key) {
	if !c.engine.server.mysql {
		return
	}
	c.unlock(c.index, entry)
	if row != 0 {
		c.unlock(&c.table.key, row)
	}
}

// visit passes on the row of a record if it satisfies the condition, and reports whether to go on.
func (c *cursor) visit(record *txnproto.Row, locked bool) bool {
	c.visited++
	row := *record
	switch {
	case c.covering:
		row = c.engine.access.readNewest(txnproto.Key(record.Value))
	case !c.index.primary():
		row = c.lockRecord(&c.table.key, txnproto.Key(record.Value))
	case !locked:
		if !c.gaps && !c.matches(&row) {
			if c.lock.wait == txnproto.WaitSkip { // otherwise its lock was instant
				c.unlock(c.index, row.Key)
			}
			return true
		}
		op := c.lock.op(row.Key)
		op.Index, op.SQL, op.Value = c.index.access(indexop.Lookup, 0), txnproto.Recheck, row.Value
		row = c.engine.access.do(op).Row
	}
	switch {
	case !row.Exists:
		return true
	case c.gaps, c.selects && c.single(): // the optimizer reads a single row, and keeps its lock
		c.load(&row)
	case c.matches(&row):
	case c.index.primary():
		c.unlock(c.index, row.Key)
		return true
	case c.covering:
		c.unlockEntry(record.Key, 0)
		return true
	default:
		c.unlockEntry(record.Key, row.Key)
		return true
	}
	return c.next(1)
}

func (c *cursor) load(row *txnproto.Row) {
	c.frame.found[c.step.part] = foundAt(row, true)
	c.frame.rows[c.step.part] = c.engine.db.columnsOf(c.table, row)
}

// matches loads a row and tests the conditions of the step.
func (c *cursor) matches(row *txnproto.Row) bool {
	c.load(row)
	c.engine.run.examined++
	c.engine.run.checkExamined(c.engine.run.examined)
	fails := func(e *expression) bool { return !(e.semijoin && c.semijoins) && !e.eval(c.frame).IsTrue() }
	return holds(c.step.on, c.frame) && (c.step.outer || !slices.ContainsFunc(c.step.filters, fails))
}
