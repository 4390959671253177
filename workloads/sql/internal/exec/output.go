package exec

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// resultSink applies sorting, locking, DISTINCT, OFFSET and LIMIT to the rows of a query.
type resultSink struct {
	q               *plan.Query
	skip, remaining int
	seen            map[string]bool // for DISTINCT, the keys of the rows seen so far
	held            RowBuffer       // the memory used by the fields seen and rows
	rows            []sortedRow     // the rows waiting to be sorted
	yield           func(*expr.Frame, []value.Value) bool
}

type sortedRow struct {
	keys  []value.Value
	frame *expr.Frame
}

// buffer saves a row until all rows can be sorted.
func (o *resultSink) buffer(f *expr.Frame) {
	l := sortedRow{frame: o.held.HoldFrame(f, len(o.q.Sort))}
	for _, s := range o.q.Sort {
		l.keys = append(l.keys, s.By.Eval(f))
	}
	o.rows = append(o.rows, l)
}

// flush emits the buffered rows, and reports whether more are wanted. If reorders is set, it first permutes the rows
// within the LIMIT, as far as ORDER BY allows, so that they are locked in a different order.
func (o *resultSink) flush(r *Reader, reorders bool) bool {
	lines := o.rows
	if reorders {
		if o.remaining > 0 {
			o.rows = lines[:min(len(lines), o.skip+o.remaining)]
		}
		reorder(r.run, o.rows)
		o.sort()
	}
	o.rows = nil
	return !slices.ContainsFunc(lines, func(l sortedRow) bool { return !o.add(r, l.frame) })
}

func (o *resultSink) sort() {
	slices.SortStableFunc(o.rows, func(a, b sortedRow) int {
		for i, s := range o.q.Sort {
			if c := s.Compare(a.keys[i], b.keys[i]); c != 0 {
				return c
			}
		}
		return 0
	})
}

// add locks a row if the query has a locking clause, and emits it. It reports false when no more rows are
// wanted.
func (o *resultSink) add(r *Reader, f *expr.Frame) bool {
	if len(o.q.Locks) > 0 && !r.lockRows(o.q, f) {
		return true
	}
	row := r.project(o.q, f)
	if o.q.Distinct {
		if o.seen == nil {
			o.seen = map[string]bool{}
		}
		if k := o.q.DistinctKey(row); o.seen[k] {
			return true
		} else {
			o.held.hold(f, row)
			o.seen[k] = true
		}
	}
	if o.skip > 0 {
		o.skip--
		return true
	}
	if !o.yield(f, row) {
		return false
	}
	if o.remaining--; o.remaining == 0 && r.run.Statement != nil {
		r.run.engine.LimitReached(o.q)
	}
	return o.remaining != 0
}

// sortByHeap sorts the buffered rows by ORDER BY, and breaks ties by heap order.
func (o *resultSink) sortByHeap() {
	position := func(l sortedRow) txnproto.Value { return HeapPosition(l.frame.Refs[o.q.Steps[0].Relation].Version) }
	slices.SortStableFunc(o.rows, func(a, b sortedRow) int { return cmp.Compare(position(a), position(b)) })
	o.sort()
}

// HeapPosition returns a sort key for the position of a row version in PostgreSQL's heap. It assumes that no space is
// reused, so versions lie in the order in which they were written. Generated rows come first.
func HeapPosition(word txnproto.Value) txnproto.Value { return max(word, 0) }
