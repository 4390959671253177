package plan

import (
	"slices"

	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/value"
)

// useIndexOrder omits the sort if the first table's path already yields the rows in ORDER BY order. If the query has
// a LIMIT, it also replaces a sequential scan with an index that yields that order. REQUIRES: the sort keys are plain
// columns.
func (q *Query) useIndexOrder(limited bool) {
	first := &q.Steps[0]
	if first.Path == nil {
		return
	}
	q.PlainSort = true
	q.Sorted = first.Path.SortedBy(q.Sort, first.Relation)
	if first.Path.Ordered = q.Sorted; q.Sorted || !limited || first.Path.Score() > 0 {
		return
	}
	for _, x := range first.Path.Table.Indexes {
		if p := (&Path{Table: x.Table, Index: x, Ordered: true}); x.Where == nil && q.Relations[first.Relation].allows(x) && p.SortedBy(q.Sort, first.Relation) {
			first.Path, q.Sorted = p, true
			return
		}
	}
}

// SortedBy reports whether the path yields the rows of relation at in the given order, provided that
// Query.InOrder holds.
func (p *Path) SortedBy(sort []SortKey, at int) bool {
	columns, determined := p.Index.Columns, p.Index.Primary()
	if !p.Index.Unique && p.Table.Key.Direct { // equal entries are in primary-key order
		columns, determined = slices.Concat(columns, p.Table.Key.Columns), true
	}
	next := 0
	for _, s := range sort {
		if s.Descending || s.By.Relations != 1<<at || s.By.Correlated {
			return false
		}
		is := func(i int) bool { return s.By.Origin == &p.Table.Columns[columns[i]].Attribute }
		for next < len(p.Equal) && !is(next) && len(p.Equal[next]) == 1 {
			next++ // skips a column that an equality makes constant
		}
		if next == len(columns) {
			if determined && len(p.Table.Key.Columns) > 0 {
				continue
			}
			return false
		}
		bounded := next < len(p.Equal) && !slices.Contains(p.Equal[next], NullKey) || next == len(p.Equal) && (p.Low != nil || p.High != nil)
		if !is(next) || !s.NullsFirst && !bounded && !s.By.Origin.NotNull {
			return false
		}
		next++
	}
	return true
}

// InOrder reports whether the rows of a query need no sort. The result can change during a run: an index loses its
// exact order if it runs out of labels, the integers that encode its values as ordered keys (see rowstore.Labels).
func (q *Query) InOrder(f *expr.Frame) bool {
	if !q.Sorted {
		return false
	}
	x := q.Steps[0].Path.Index
	byRow := func(s SortKey) bool { return s.By.Origin == &x.Table.Columns[x.Table.Key.Columns[0]].Attribute }
	if !x.Unique && len(x.Table.ShortIDs) > 0 && len(x.Table.Key.Columns) > 0 && slices.ContainsFunc(q.Sort, byRow) {
		return false
	}
	if x.Ordered() || q.Steps[0].Path.avoidsTies(f) {
		return true
	}
	if q.Limit != nil {
		f.Env.Caveat("index " + x.Name + " no longer keeps all its keys in order, so ORDER BY … LIMIT " +
			"reads and sorts its whole range; a real server does not, and is faster")
	}
	return false
}

// avoidsTies reports whether the path selects one value of the index's first column, and no entries with that value
// share a label (see rowstore.Labels), so that they are still in order. This is common in a job queue, where only the
// entries of finished jobs have run out of labels.
func (p *Path) avoidsTies(f *expr.Frame) bool {
	if p.Index.Narrow || len(p.Equal) == 0 || len(p.Equal[0]) != 1 || !p.Equal[0][0].Infallible {
		return false
	}
	v, ok := p.Index.SearchKey(0, p.Equal[0][0].Eval(f))
	return ok && !p.Index.Labels.MayTie(p.Index.Folded([]value.Value{v})[0])
}

// topN is an alternative path that yields the first rows of ORDER BY … LIMIT without a sort. It reads an index
// backwards, uses another index, or relies on the absence of nulls.
type topN struct {
	Path    *Path
	Columns uint64 // the bit set of the columns whose nulls would be out of order
}

// findTopN sets q.TopN if some path yields the first rows of ORDER BY … LIMIT without a sort. REQUIRES: the sort keys
// are plain columns.
func (q *Query) findTopN() {
	first := &q.Steps[0]
	if first.Path == nil || first.Path.IsUniqueLookup() {
		return
	}
	t, backward := first.Path.Table, q.Sort[0].Descending
	var ascending, withoutNulls []SortKey
	var columns uint64
	for _, s := range q.Sort {
		if s.Descending != backward {
			return
		}
		ascending = append(ascending, SortKey{By: s.By, NullsFirst: s.NullsFirst != backward})
		withoutNulls = append(withoutNulls, SortKey{By: s.By, NullsFirst: true})
		for at := range t.Columns {
			if s.By.Origin == &t.Columns[at].Attribute {
				columns |= 1 << min(at, catalog.MaxUsedColumn)
			}
		}
	}
	for _, p := range slices.Concat([]*Path{first.Path}, first.Candidates) {
		if p.Score() < first.Path.Score() && p.Index.Where == nil || !p.SortedBy(withoutNulls, first.Relation) {
			continue
		}
		if p.SortedBy(ascending, first.Relation) {
			columns = 0
		}
		ordered := *p
		ordered.Ordered, ordered.Backward = true, backward
		q.TopN = &topN{&ordered, columns}
		return
	}
}
