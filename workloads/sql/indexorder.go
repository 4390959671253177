package sql

import "slices"

// useIndexOrder avoids the sort if the first table's path has the order. With a limit, it prefers an
// index with the order to a scan of the table. REQUIRES: the sort keys are plain columns.
func (q *query) useIndexOrder(limited bool) {
	first := &q.steps[0]
	if first.path == nil {
		return
	}
	q.plainSort = true
	q.sorted = first.path.sortedBy(q.sort, first.part)
	if first.path.ordered = q.sorted; q.sorted || !limited || first.path.score() > 0 {
		return
	}
	for _, x := range first.path.table.indexes {
		if p := (&path{table: x.table, index: x, ordered: true}); x.where == nil && q.parts[first.part].allows(x) && p.sortedBy(q.sort, first.part) {
			first.path, q.sorted = p, true
			return
		}
	}
}

// sortedBy reports whether the path yields the rows of a part in an order, provided inOrder holds.
func (p *path) sortedBy(sort []sorting, at int) bool {
	columns, determined := p.index.columns, p.index.primary()
	if !p.index.unique && p.table.key.direct { // equal entries are in primary-key order
		columns, determined = slices.Concat(columns, p.table.key.columns), true
	}
	next := 0
	for _, s := range sort {
		if s.down || s.by.parts != 1<<at || s.by.outside {
			return false
		}
		is := func(i int) bool { return s.by.origin == &p.table.columns[columns[i]].attribute }
		for next < len(p.equal) && !is(next) && len(p.equal[next]) == 1 {
			next++ // a constant
		}
		if next == len(columns) {
			if determined && len(p.table.key.columns) > 0 {
				continue
			}
			return false
		}
		bounded := next < len(p.equal) && !slices.Contains(p.equal[next], isNull) || next == len(p.equal) && (p.low != nil || p.high != nil)
		if !is(next) || !s.nullFirst && !bounded && !s.by.origin.notNull {
			return false
		}
		next++
	}
	return true
}

// inOrder reports whether the rows of a query need no sort. That can end during a run, if an index
// runs out of keys in the order of its values.
func (q *query) inOrder(f *frame) bool {
	if !q.sorted {
		return false
	}
	x := q.steps[0].path.index
	byRow := func(s sorting) bool { return s.by.origin == &x.table.columns[x.table.key.columns[0]].attribute }
	if !x.unique && len(x.table.short) > 0 && len(x.table.key.columns) > 0 && slices.ContainsFunc(q.sort, byRow) {
		return false
	}
	if x.ordered() || q.steps[0].path.avoidsTies(f) {
		return true
	}
	if q.limit != nil {
		f.run.Caveat("index " + x.name + " no longer keeps all its keys in order, so ORDER BY … LIMIT " +
			"reads and sorts its whole range; a real server does not, and is faster")
	}
	return false
}

// avoidsTies reports whether the path fixes the index's first column at a value whose entries are
// still in order, as the pending jobs of a queue often are when the finished ones are not.
func (p *path) avoidsTies(f *frame) bool {
	if p.index.narrow || len(p.equal) == 0 || len(p.equal[0]) != 1 || !p.equal[0][0].certain {
		return false
	}
	v, ok := p.index.fit(0, p.equal[0][0].eval(f))
	return ok && !p.index.labels.mayTie(p.index.folded([]Value{v})[0])
}
