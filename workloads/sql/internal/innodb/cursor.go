package innodb

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/rowstore"
)

// A scan of the clustered index locks its first rows one at a time. It locks the rest in batches of growing size,
// because a separate operation costs more than one more row in a batch. With LIMIT, a batch can lock too many rows,
// so batching starts later.
const (
	singleSteps        = 16
	singleStepsOfLimit = 1000
)

// lockFor returns the lock that reading a relation takes, or nil for a consistent read.
func (en *engine) lockFor(q *plan.Query, at int) *plan.RowLock {
	level := en.level()
	switch {
	case q.Locks[at] != nil:
		return q.Locks[at]
	case en.locksReads, en.Run.Writes && level >= txnproto.RepeatableRead,
		level == txnproto.Serializable && (en.Run.Session.Open() || en.Run.Session.Level(nil) == txnproto.DefaultLevel):
		return &plan.RowLock{Strength: txnproto.ForShare}
	default:
		return nil
	}
}

// cursor is a locking read of one table.
type cursor struct {
	engine *engine
	*plan.Path
	lock    *plan.RowLock
	step    *plan.Step
	frame   *expr.Frame
	next    func(rows int64) bool
	wanted  int          // the number of rows needed, or 0 for all
	used    uint64       // the bit set of the columns that the query reads
	visited int          // the number of records visited so far
	skipTo  txnproto.Key // the scan skips the keys before this one

	gaps           bool // gaps are locked; if not, rows that fail the conditions are unlocked
	semiConsistent bool // the scan waits only for rows whose committed version matches
	covering       bool // the index has all columns used, and the rows are not locked
	onlyTable      bool // the query has no other table
	selects        bool // the scan is for a SELECT or a join, not a single-table UPDATE or DELETE
	semijoins      bool // IN with a subquery is a join, so a row that fails it stays locked
	extreme        bool // the scan looks up MIN or MAX, and so reads the neighbour of an empty range
	keepsLocks     bool // rows that fail the conditions stay locked
}

// lockingScan implements ScanTable for a locking read.
func (en *engine) lockingScan(q *plan.Query, s *plan.Step, f *expr.Frame, lock *plan.RowLock, wanted int, next func(rows int64) bool) bool {
	c := &cursor{
		engine: en, Path: en.optimizer.withIntegerKeys(s.Path, f), lock: lock, step: s, frame: f, next: next, wanted: wanted, used: q.Relations[s.Relation].UsedColumns,
	}
	c.onlyTable = len(q.Steps) == 1
	c.selects, c.semijoins = !q.IsWriteSearch || !c.onlyTable, !en.lacksSemijoin(q)
	c.keepsLocks = en.rereadsTarget && en.lacksSemijoin(q) // a DELETE that collects its rows first
	c.semiConsistent = !en.locksGaps() && q == en.updating && s == &q.Steps[0] && !joinsTables(q) && c.Index.Primary() && !c.IsUniqueLookup() &&
		(en.level() == txnproto.ReadUncommitted || !en.server.checksSnapshot)
	if q.Relations[s.Relation].Hint == nil {
		defer c.checkSelectivity()
	}
	return c.read(q.Backward)
}

// read visits the rows of the path, and reports whether it reached the end.
func (c *cursor) read(backward bool) bool {
	c.gaps, c.covering = c.engine.locksGaps(), c.lock.Strength <= txnproto.ForShare && isCovering(c.Index, c.used)
	c.engine.Run.NoteAccess(c.Path)
	if c.lock.Wait == txnproto.WaitNot && c.engine.server.mysql {
		defer renameNoWait()
	}
	read := func(keys rowstore.KeyRange, _ int) bool {
		switch keys.First = max(keys.First, c.skipTo); {
		case c.IsUniqueLookup() && !c.extreme:
			return c.lookup(keys.First)
		case backward:
			return c.scanBackward(keys)
		default:
			return c.scan(keys)
		}
	}
	if !backward {
		return c.engine.Access.EachRange(c.Path, c.frame, 0, read)
	}
	var all []rowstore.KeyRange
	c.engine.Access.EachRange(c.Path, c.frame, 0, func(keys rowstore.KeyRange, _ int) bool { all = append(all, keys); return true })
	slices.Reverse(all)
	return !slices.ContainsFunc(all, func(keys rowstore.KeyRange) bool { return !read(keys, 0) })
}

// renameNoWait changes the error of a failed NOWAIT to MySQL's error 3572. It must be called with defer.
func renameNoWait() {
	p := recover()
	if err, ok := p.(*diag.Error); ok && err.Code == diag.LockNotAvailable {
		diag.Raise(lockNoWait, "could not acquire a lock immediately, and NOWAIT is set")
	}
	if p != nil {
		panic(p)
	}
}

const lockNoWait diag.Code = "3572"

// isCovering reports whether x is a secondary index that contains all the given columns, which are a bit set.
func isCovering(x *catalog.Index, columns uint64) bool { return !x.Primary() && hasColumns(x, columns) }

// hasColumns reports whether x and the primary key together contain all the given columns, which are a bit set.
func hasColumns(x *catalog.Index, columns uint64) bool {
	for _, at := range slices.Concat(x.Columns, x.Table.Key.Columns) {
		if at < catalog.MaxUsedColumn {
			columns &^= 1 << at
		}
	}
	return columns == 0
}

// lockRecord locks one record of an index without its gap, or the gap if there is no record.
func (c *cursor) lockRecord(x *catalog.Index, k txnproto.Key) txnproto.Row {
	op := c.lock.Op(k)
	op.Index = describeAccess(x, indexop.Lookup, 0)
	return c.engine.Access.Do(op).Row
}

// unlock releases the lock on a record that fails the conditions. That happens only below repeatable read.
func (c *cursor) unlock(x *catalog.Index, k txnproto.Key) {
	if !c.gaps && !c.keepsLocks {
		c.engine.Access.Do(txnproto.Op{Kind: txnproto.Read, Key: k, Strength: c.lock.Strength, Newest: true, Index: describeAccess(x, indexop.Unlock, 0)})
	}
}

// lookup visits the record with a unique key.
func (c *cursor) lookup(k txnproto.Key) bool {
	record := c.lockRecord(c.Index, k)
	return !record.Exists || c.visit(&record, true)
}

// scan visits the records of a range.
func (c *cursor) scan(keys rowstore.KeyRange) bool {
	// MySQL compares a clustered record with the end of a range before it locks it.
	overruns := keys.End != c.Index.End() && (c.extreme || c.HasRange() && !(c.engine.server.mysql && c.Index.Primary() && c.gaps))
	op := txnproto.Op{
		Kind: txnproto.Scan, Key: keys.First, End: keys.End, Limit: 1, Strength: c.lock.Strength, Wait: c.lock.Wait,
		Index: describeAccess(c.Index, indexop.Lookup, 0), Newest: c.lock.Wait == txnproto.WaitSkip,
	}
	if overruns {
		op.Index.Purpose = indexop.Range
	}
	if c.semiConsistent {
		op.Index.Flags |= indexop.SemiConsistent | indexop.Instant
		if c.engine.server.checksSnapshot { // the server then tests the uncommitted version
			op.SQL |= txnproto.Dirty
		}
	}
	if k, ok := c.exactStart(keys); ok {
		op.Key, op.Index.Flags = k, op.Index.Flags|indexop.ExactStart
	}
	if c.locksAllAtOnce() {
		c.engine.Run.CheckExamined(c.engine.DB.Rows.CountGenerated(keys))
		op.Limit = exec.MaxBatch
	}
	for steps := 1; op.Key < keys.End; steps++ {
		records := slices.DeleteFunc(slices.Clone(c.engine.Access.Do(op).Rows), func(r txnproto.Row) bool { return !r.Exists })
		for i := range records {
			locked := !op.Index.Has(indexop.Instant) && !(op.Newest && c.Index.Primary()) && !(i > 0 && c.engine.Keys.Cascaded)
			if !c.visit(&records[i], locked) {
				return false
			}
		}
		if len(records) < int(op.Limit) {
			break
		}
		op.Key = records[len(records)-1].Key + 1
		op.Index.Flags &^= indexop.ExactStart
		if (steps >= singleSteps && c.wanted == 0 || steps >= singleStepsOfLimit) && c.Index.Primary() && !op.Newest {
			if steps == singleSteps {
				c.engine.Run.CheckExamined(c.engine.DB.Rows.CountGenerated(keys))
			}
			if op.Limit = min(4*op.Limit, exec.MaxBatch); !c.gaps {
				op.Index.Flags |= indexop.Instant
			}
		}
	}
	exhausted := op.Key == keys.End
	op.Key, op.End, op.Limit, op.Newest = keys.End, c.Index.End(), 1, true
	switch {
	case keys.End == c.Index.End():
	case overruns && (exhausted || !c.gaps || !c.Index.Primary()):
		c.lockNext(op)
	case exhausted && c.gaps && c.High != nil && c.High.Op == "<":
		c.lockGap(keys.End)
	}
	return true
}

// exactStart returns the primary key at which a range starts, if the range includes that key.
func (c *cursor) exactStart(keys rowstore.KeyRange) (txnproto.Key, bool) {
	switch {
	case !c.Index.Primary():
		return 0, false
	case c.IsUniqueLookup():
		return keys.First, true
	case c.Low == nil || c.Low.Op != ">=" || len(c.Equal)+1 != len(c.Index.Columns):
		return 0, false
	case c.Index.Direct:
		return keys.First, true
	}
	start := plan.Path{Table: c.Table, Index: c.Index, Equal: append(slices.Clip(c.Equal), c.Low.Values)}
	for _, key := range start.KeyRanges(c.frame) {
		if key.First >= keys.First && key.First < keys.End && c.Index.Ordered() {
			return key.First, true
		}
	}
	return 0, false
}

// locksAllAtOnce reports whether one operation can lock the whole range. It can if the statement does nothing between
// two rows of the scan, because the operation then takes the same locks in the same order.
func (c *cursor) locksAllAtOnce() bool {
	stopsAtBound := c.engine.server.mysql && c.High != nil && c.High.Op == "<="
	return c.onlyTable && !c.engine.Run.Writes && c.gaps && c.wanted == 0 && c.Index.Primary() && c.lock.Wait != txnproto.WaitSkip && !stopsAtBound
}

// lockNext reads and locks the first record after a range, which is how the server finds the range's end. In a
// secondary index, a SELECT detects the end from the entry alone; other statements first lock the entry's row too.
func (c *cursor) lockNext(op txnproto.Op) {
	op.Index.Purpose = indexop.Lookup
	switch record, ok := c.firstRecord(op); {
	case !ok:
	case c.Index.Primary():
		if !c.semiConsistent {
			c.unlock(c.Index, record.Key)
		}
	case c.covering, c.selects && !isCovering(c.Index, c.used):
		c.unlockEntry(record.Key, 0)
	default:
		c.lockRowOf(&record)
		c.unlockEntry(record.Key, txnproto.Key(record.Value))
	}
}

// firstRecord runs a scan and returns its first live record.
func (c *cursor) firstRecord(op txnproto.Op) (txnproto.Row, bool) {
	rows := c.engine.Access.Do(op).Rows
	if at := slices.IndexFunc(rows, func(r txnproto.Row) bool { return r.Exists }); at >= 0 {
		return rows[at], true
	}
	return txnproto.Row{}, false
}

// lockRowOf locks the row of an index entry outside the range. This does not count as a read by the transaction.
func (c *cursor) lockRowOf(entry *txnproto.Row) {
	op := c.lock.Op(txnproto.Key(entry.Value))
	op.Index, op.Newest, op.Kind = describeAccess(&c.Table.Key, indexop.Lookup, 0), true, txnproto.Read
	c.engine.Access.Do(op)
}

// unlockEntry unlocks an entry of a secondary index and, if row is not 0, the row with that key. Only MySQL releases
// these locks.
func (c *cursor) unlockEntry(entry, row txnproto.Key) {
	if !c.engine.server.mysql {
		return
	}
	c.unlock(c.Index, entry)
	if row != 0 {
		c.unlock(&c.Table.Key, row)
	}
}

// visit emits the row of a record if it satisfies the conditions, and reports whether the scan should
// continue.
func (c *cursor) visit(record *txnproto.Row, locked bool) bool {
	c.visited++
	row := *record
	switch {
	case c.covering:
		row = c.engine.Access.ReadNewest(txnproto.Key(record.Value))
	case !c.Index.Primary():
		row = c.lockRecord(&c.Table.Key, txnproto.Key(record.Value))
	case !locked:
		if !c.gaps && !c.matchesUnlocked(&row) {
			if c.lock.Wait == txnproto.WaitSkip { // otherwise the lock was released as soon as it was granted
				c.unlock(c.Index, row.Key)
			}
			return true
		}
		op := c.lock.Op(row.Key)
		op.Index, op.SQL, op.Value = describeAccess(c.Index, indexop.Lookup, 0), txnproto.Recheck, row.Value
		row = c.engine.Access.Do(op).Row
	}
	switch {
	case !row.Exists:
		return true
	case c.gaps, c.selects && c.IsSingleRow(): // the optimizer reads a single row, and keeps its lock
		c.load(&row)
	case c.matches(&row):
	case c.Index.Primary():
		c.unlock(c.Index, row.Key)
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
	c.frame.Refs[c.step.Relation] = exec.RefTo(row, true)
	c.frame.Rows[c.step.Relation] = c.engine.DB.ReadRow(c.Table, row)
}

// matches loads a row and tests the conditions of the step.
func (c *cursor) matches(row *txnproto.Row) bool {
	c.load(row)
	c.engine.Run.Examined++
	c.engine.Run.CheckExamined(c.engine.Run.Examined)
	fails := func(e *expr.Expr) bool { return !(e.Semijoin && c.semijoins) && !e.Eval(c.frame).IsTrue() }
	return expr.AllTrue(c.step.On, c.frame) && (c.step.Outer || !slices.ContainsFunc(c.step.Filters, fails))
}

// matchesUnlocked is matches for a row that the scan has not locked yet. The server locks a free row before it tests
// the row, so a failed conversion leaves the row locked.
func (c *cursor) matchesUnlocked(row *txnproto.Row) (matches bool) {
	var err *diag.Error
	func() {
		defer diag.Catch(&err)
		matches = c.matches(row)
	}()
	if err == nil {
		return matches
	}
	if err.Code == mysqlTruncatedValue || err.Code == mariadbOverflow {
		op := c.lock.Op(row.Key)
		op.Index, op.Wait = describeAccess(c.Index, indexop.Lookup, 0), txnproto.WaitSkip
		c.engine.Access.Do(op)
	}
	panic(err)
}

// checkSelectivity adds a caveat if a search has read so much of a large table through a secondary index that the
// optimizer may scan the table instead. It uses MariaDB's threshold, which is lower than MySQL's (see prefersScan).
func (c *cursor) checkSelectivity() {
	if !c.onlyTable || c.Index.Primary() || c.IsUniqueLookup() || c.covering || c.wanted > 0 || c.engine.DB.HasAtMost(c.Table, smallTable) {
		return
	}
	if c.engine.DB.HasAtMost(c.Table, 6*c.visited) {
		c.engine.Run.CaveatIf(true, "an index search reads over a sixth of table "+c.Table.Name+"; InnoDB may scan and lock the whole table")
	}
}
