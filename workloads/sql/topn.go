package sql

import "slices"

// topN is a path that yields the first rows of ORDER BY … LIMIT without a sort, where the usual one
// does not: it reads an index backwards, or another index, or relies on the absence of nulls.
type topN struct {
	path    *path
	columns uint64 // the set of columns, as in part.used, whose nulls would be out of order
}

// findTopN sets q.topN if there is one. REQUIRES: the sort keys are plain columns.
func (q *query) findTopN() {
	first := &q.steps[0]
	if first.path == nil || first.path.exact() {
		return
	}
	t, backward := first.path.table, q.sort[0].down
	var ascending, withoutNulls []sorting
	var columns uint64
	for _, s := range q.sort {
		if s.down != backward {
			return
		}
		ascending = append(ascending, sorting{by: s.by, nullFirst: s.nullFirst != backward})
		withoutNulls = append(withoutNulls, sorting{by: s.by, nullFirst: true})
		for at := range t.columns {
			if s.by.origin == &t.columns[at].attribute {
				columns |= 1 << min(at, maxUsedColumn)
			}
		}
	}
	for _, p := range slices.Concat([]*path{first.path}, first.candidates) {
		if p.score() < first.path.score() && p.index.where == nil || !p.sortedBy(withoutNulls, first.part) {
			continue
		}
		if p.sortedBy(ascending, first.part) {
			columns = 0
		}
		ordered := *p
		ordered.ordered, ordered.backward = true, backward
		q.topN = &topN{&ordered, columns}
		return
	}
}

// planTopN returns q with the path of q.topN, if that can be used at present.
func (r *reader) planTopN(q *query, f *frame) *query {
	top := q.topN
	if r.run.engine.ScansSequentially(top.path.table) ||
		top.columns&top.path.index.nulls != 0 || top.path.backward && !r.access.scansBackward() {
		return q
	}
	planned := *q
	planned.steps, planned.sorted, planned.needsIndexEnd = slices.Clone(q.steps), true, false
	if planned.steps[0].path = top.path; !planned.inOrder(f) {
		return q
	}
	return &planned
}

// scansBackward reports whether the store shortens a backward scan. A protocol that declares its
// ranges must know their start beforehand.
func (a *accessor) scansBackward() bool {
	p := a.db.protocol
	return p != nil && a.run.simulated && !p.Declares && !p.Sequenced
}
