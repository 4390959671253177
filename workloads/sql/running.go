package sql

import "interleave/txnproto"

// do runs an operation. One that is refused ends the statement.
func (a *accessor) do(op txnproto.Op) *txnproto.Result {
	found := a.try(op)
	if found.Refused != txnproto.NoReason {
		panic(AbortError(found.Refused))
	}
	return found
}

// try runs an operation, which the store may refuse.
func (a *accessor) try(given txnproto.Op) *txnproto.Result {
	op := &a.op
	*op = given
	a.run.session.settings.timeouts.apply(op)
	op.Database, op.Newest = max(op.Database, a.run.session.database), op.Newest || a.newest
	if a.run.writes {
		op.Database = max(op.Database, txnproto.DatabaseToWrite)
	}
	if op.Kind.Writes() || op.Database != txnproto.DatabaseAsNeeded && !a.run.session.wrote {
		a.run.session.written, a.run.session.wrote = op.Key, true
	}
	if op.Limit != 0 || op.SQL.Has(txnproto.Backward) {
		op.SQL |= txnproto.OmitPurged
	}
	if op.Database == txnproto.DatabaseToCommit && a.run.session.txn.dirtyPages {
		op.SQL |= txnproto.DirtyPages
	}
	a.run.engine.Annotate(op)
	return a.store.Try(*op)
}

// readNewest reads the latest committed version of a key, regardless of the snapshot.
func (a *accessor) readNewest(k txnproto.Key) txnproto.Row {
	return a.do(txnproto.Op{Kind: txnproto.Read, Key: k, Newest: true}).Row
}

// lockNewest locks a key as a new statement would. A transaction-level snapshot still applies.
func (a *accessor) lockNewest(k txnproto.Key, s txnproto.Strength) txnproto.Row {
	return a.do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: k, Strength: s, Newest: true}).Row
}

func foundAt(row *txnproto.Row, locked bool) found {
	return found{key: row.Key, word: row.Value, locked: locked, own: row.Own}
}

// query yields the rows of a query's result, and what they were made of. wanted is how many rows
// will do; 0: all.
func (r *reader) query(q *query, around *frame, wanted int, yield func(*frame, []Value) bool) {
	if r.run.session.readOnly {
		r.run.checkReadOnly(q)
	}
	if q.source != nil {
		r.sourceRows(q.source, yield)
		return
	}
	f := r.run.newFrame(len(q.parts), around)
	if q.values != nil {
		for _, l := range q.values {
			if !yield(f, evaluate(l, f)) {
				return
			}
		}
		return
	}
	q = r.run.engine.PlanQuery(q, f)
	skip, most := r.bounds(q, f)
	if most == 0 {
		return
	}
	if q.rescannable && r.run.follows(rescannedSubquery) {
		most = -1 // as many rows as repeated runs could find
	}
	out := &output{q: q, skip: skip, most: most, yield: yield}
	reorders := q.unordered && r.run.engine.ReordersLocks()
	keep := func() bool {
		out.keep(f)
		return true
	}
	switch {
	case q.grouped:
		if !r.run.engine.ReadExtremes(q, f, out.keep) {
			r.groups(q, f, out.keep)
		}
		out.sort()
	case r.run.follows(limitInHeapOrder) && q.limitsUnordered():
		r.join(q, f, 0, keep)
		out.sortByHeap()
	case len(q.sort) > 0 && (!q.sorted || r.run.engine.ScansSequentially(q.steps[0].path.table) || !q.inOrder(f)):
		r.join(q, f, 0, keep)
		out.sort()
	default:
		if most > 0 && !q.distinct {
			wanted = skip + most
		}
		if !reorders {
			r.join(q, f, wanted, func() bool { return out.add(r, f) })
			return
		}
		more := r.join(q, f, wanted, func() bool {
			return keep() && (len(out.lines) != wanted || out.flush(r, reorders))
		})
		if !more {
			return
		}
	}
	out.flush(r, reorders)
}

// bounds are offset and limit; -1: there is no limit.
func (r *reader) bounds(q *query, f *frame) (skip, most int) {
	number := func(e *expression, what string) int {
		v := convert(e.eval(f), Int, "bigint")
		if v.n < 0 && e == q.offset {
			raise("2201X", "OFFSET must not be negative")
		}
		if !v.IsNull() && v.n < 0 {
			raise(InvalidLimit, "%s must not be negative", what)
		}
		return int(min(v.n, 1<<40))
	}
	most = -1
	if q.limit != nil && !q.limit.eval(f).IsNull() {
		most = number(q.limit, "LIMIT")
	}
	if q.offset != nil {
		skip = number(q.offset, "OFFSET")
	}
	return skip, most
}

func evaluate(list []*expression, f *frame) []Value {
	row := make([]Value, len(list))
	for i, e := range list {
		row[i] = e.eval(f)
	}
	return row
}

// join calls yield with f filled in for each combination of rows that belong together. It
// reports false when yield has.
func (r *reader) join(q *query, f *frame, wanted int, yield func() bool) bool {
	times := int64(1)
	if wanted > 0 && wanted <= maxExamined {
		times = 0 // it may stop early
	}
	return !holds(q.first, f) || r.joinFrom(q, f, 0, wanted, times, yield)
}

// joinFrom is join from one step on. The step is known to be reached that many times in all, or 0
// if that is unknown; an oversized join thus fails at its first row.
func (r *reader) joinFrom(q *query, f *frame, depth, wanted int, times int64, yield func() bool) bool {
	if depth == len(q.steps) {
		if !q.grouped && !q.distinct && q.limit == nil && q.offset == nil && q.locks == nil {
			f.expected = times
		}
		return yield()
	}
	s := &q.steps[depth]
	if len(q.steps) > 1 && depth > 0 {
		wanted = 0
	}
	matched := false
	next := func(rows int64) bool {
		r.run.examined++
		total := times * rows
		r.run.checkExamined(max(r.run.examined, total))
		if len(s.on)+len(s.filters) > 0 {
			total = min(total, 1)
		}
		if !holds(s.on, f) {
			return true
		}
		matched = true
		return !holds(s.filters, f) || r.joinFrom(q, f, depth+1, wanted, total, yield)
	}
	if !r.partRows(q, s, f, wanted, next) {
		return false
	}
	f.rows[s.part] = nil
	if s.outer && !matched && holds(s.filters, f) {
		return r.joinFrom(q, f, depth+1, wanted, 0, yield)
	}
	return true
}

func holds(conditions []*expression, f *frame) bool {
	for _, c := range conditions {
		if !c.eval(f).IsTrue() {
			return false
		}
	}
	return true
}

// partRows calls next with each row of a part that may belong to the others. Its argument is the
// number of these rows, or 1 if that is unknown.
func (r *reader) partRows(q *query, s *step, f *frame, wanted int, next func(rows int64) bool) bool {
	p := q.parts[s.part]
	switch {
	case q.union != nil:
		return r.unionRows(q.union, f.around, wanted, func(row []Value) bool {
			f.rows[s.part] = row
			return next(1)
		})
	case p.series != nil:
		from, to, by := p.series[0].eval(f), p.series[1].eval(f), IntValue(1)
		if len(p.series) > 2 {
			by = p.series[2].eval(f)
		}
		if from.IsNull() || to.IsNull() || by.IsNull() {
			return true
		}
		if by.n == 0 {
			raise(InvalidParameter, "step size cannot equal zero")
		}
		rows := seriesLength(from.n, to.n, by.n)
		for i := range rows {
			f.rows[s.part] = []Value{IntValue(from.n + i*by.n)}
			if !next(rows) {
				return false
			}
		}
		return true
	case p.derived != nil:
		return r.run.engine.ScanDerived(q, s, f, wanted, next)
	case p.query != nil:
		return r.queryRows(q, s, f, next)
	default:
		return r.run.engine.ScanTable(q, s, f, wanted, next)
	}
}

// queryRows is partRows for a subquery in FROM.
func (r *reader) queryRows(q *query, s *step, f *frame, next func(rows int64) bool) bool {
	more := true
	r.query(q.parts[s.part].query, f.around, 0, func(inner *frame, row []Value) bool {
		f.rows[s.part] = row
		more = next(max(inner.expected, 1))
		return more
	})
	return more
}

// tableRows is partRows for a table. It chooses the access path, and has the engine scan that.
func (r *reader) tableRows(q *query, s *step, f *frame, wanted int, next func(rows int64) bool) bool {
	if r.usesArms(s, wanted) {
		return r.armRows(s, f, next)
	}
	p := r.run.engine.ChoosePath(s.path)
	r.run.noteAccess(p)
	return r.run.engine.ScanPath(q, s, p, f, wanted, next)
}

// pathRows reads the rows on an access path. It locks those that it looks up by a unique key, and leaves
// the others to secure.
func (r *reader) pathRows(q *query, s *step, p *path, f *frame, wanted int, next func(rows int64) bool) bool {
	lock := q.locks[s.part]
	locked := lock != nil && p.exact() && !(r.run.session.options.ReadsFirst && len(s.filters) > len(p.equal))
	var flags txnproto.SQLFlags
	if !locked {
		if lock != nil && lock.wait == txnproto.WaitSkip && q.limit != nil {
			flags = txnproto.Candidate
		}
		lock = nil
	}
	var rows int64
	return r.access.each(p, f, wanted, lock, flags, func(row *txnproto.Row) bool {
		f.found[s.part] = foundAt(row, locked)
		f.rows[s.part] = r.db.columnsOf(p.table, row)
		if rows == 0 && p.unbounded() {
			rows = r.access.scanned
		}
		return next(max(rows, 1))
	})
}

// secure locks the rows of f that are to be locked, and reports whether they still belong to
// the result: another transaction may have changed them before.
func (r *reader) secure(q *query, f *frame) bool {
	changed := false
	for at, p := range q.parts {
		lock := q.locks[at]
		if lock == nil || f.rows[at] == nil || f.found[at].locked {
			continue
		}
		was := &f.found[at]
		row := r.lockInQuery(q, lock, was)
		if row.Skipped || !row.Exists {
			return false
		}
		if row.Value != was.word {
			f.rows[at], changed = r.db.columnsOf(p.table, &row), true
		}
		*was = foundAt(&row, true)
	}
	return !changed || holds(q.all, f)
}

// groups calls yield for each group of rows, in the order of their first.
func (r *reader) groups(q *query, f *frame, yield func(*frame)) {
	type group struct {
		frame  *frame
		totals []total
	}
	var all []*group
	var held heldRows
	by := map[string]*group{}
	add := func() *group {
		g := &group{held.holdFrame(f, 2*len(q.aggregates)), make([]total, len(q.aggregates))}
		all = append(all, g)
		return g
	}
	r.join(q, f, 0, func() bool {
		k := joined(evaluate(q.groups, f))
		g := by[k]
		if g == nil {
			g = add()
			by[k] = g
		}
		for i, a := range q.aggregates {
			a.add(&g.totals[i], f)
		}
		return true
	})
	if len(all) == 0 && len(q.groups) == 0 {
		add()
	}
	for _, g := range all {
		g.frame.sums = make([]Value, len(q.aggregates))
		for i, a := range q.aggregates {
			g.frame.sums[i] = a.result(&g.totals[i])
		}
		if q.having == nil || q.having.eval(g.frame).IsTrue() {
			yield(g.frame)
		}
	}
}

// sourceRows yields the rows of a result that the statement computes only once.
func (r *reader) sourceRows(s *rowSource, yield func(*frame, []Value) bool) {
	if s.cte != nil {
		r.cteRows(s.cte, yield)
		return
	}
	r.once(s.node, s.query, 0).distinct(s.fold).each(r.run, yield)
}
