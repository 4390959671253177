package exec

import (
	"cmp"
	"slices"

	"interleave/internal/sql/expr"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// resultSink is what becomes of the rows of a query.
type resultSink struct {
	q               *plan.Query
	skip, remaining int
	seen            map[string]bool // with distinct
	held            RowBuffer       // of seen and lines
	rows            []sortedRow     // to be sorted
	yield           func(*expr.Frame, []value.Value) bool
}

type sortedRow struct {
	keys  []value.Value
	frame *expr.Frame
}

// buffer puts a row aside until all are known.
func (o *resultSink) buffer(f *expr.Frame) {
	l := sortedRow{frame: o.held.HoldFrame(f, len(o.q.Sort))}
	for _, s := range o.q.Sort {
		l.keys = append(l.keys, s.By.Eval(f))
	}
	o.rows = append(o.rows, l)
}

// flush adds the rows that were kept, and reports whether more are wanted. With reorders, those that
// LIMIT needs are locked in another of the orders that ORDER BY allows.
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

// add locks a row if that is asked for, and passes it on. It reports false when no more are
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

// sortByHeap puts the kept rows in heap order, as far as ORDER BY allows.
func (o *resultSink) sortByHeap() {
	position := func(l sortedRow) txnproto.Value { return HeapPosition(l.frame.Refs[o.q.Steps[0].Relation].Version) }
	slices.SortStableFunc(o.rows, func(a, b sortedRow) int { return cmp.Compare(position(a), position(b)) })
	o.sort()
}

// HeapPosition orders row versions as a heap without free space does: as they were written.
// Generated rows come first.
func HeapPosition(word txnproto.Value) txnproto.Value { return max(word, 0) }
