package exec

import (
	"cmp"
	"slices"

	"interleave/internal/sql/expr"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// output is what becomes of the rows of a query.
type output struct {
	q          *plan.Query
	skip, most int
	seen       map[string]bool // with distinct
	held       HeldRows        // of seen and lines
	lines      []line          // to be sorted
	yield      func(*expr.Frame, []value.Value) bool
}

type line struct {
	by    []value.Value
	frame *expr.Frame
}

// keep puts a row aside until all are known.
func (o *output) keep(f *expr.Frame) {
	l := line{frame: o.held.HoldFrame(f, len(o.q.Sort))}
	for _, s := range o.q.Sort {
		l.by = append(l.by, s.By.Eval(f))
	}
	o.lines = append(o.lines, l)
}

// flush adds the rows that were kept, and reports whether more are wanted. With reorders, those that
// LIMIT needs are locked in another of the orders that ORDER BY allows.
func (o *output) flush(r *Reader, reorders bool) bool {
	lines := o.lines
	if reorders {
		if o.most > 0 {
			o.lines = lines[:min(len(lines), o.skip+o.most)]
		}
		reorder(r.run, o.lines)
		o.sort()
	}
	o.lines = nil
	return !slices.ContainsFunc(lines, func(l line) bool { return !o.add(r, l.frame) })
}

func (o *output) sort() {
	slices.SortStableFunc(o.lines, func(a, b line) int {
		for i, s := range o.q.Sort {
			if c := s.Compare(a.by[i], b.by[i]); c != 0 {
				return c
			}
		}
		return 0
	})
}

// add locks a row if that is asked for, and passes it on. It reports false when no more are
// wanted.
func (o *output) add(r *Reader, f *expr.Frame) bool {
	if len(o.q.Locks) > 0 && !r.secure(o.q, f) {
		return true
	}
	row := r.outputOf(o.q, f)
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
	if o.most--; o.most == 0 && r.run.Statement != nil {
		r.run.engine.LimitReached(o.q)
	}
	return o.most != 0
}

// sortByHeap puts the kept rows in heap order, as far as ORDER BY allows.
func (o *output) sortByHeap() {
	position := func(l line) txnproto.Value { return HeapPosition(l.frame.Found[o.q.Steps[0].Part].Word) }
	slices.SortStableFunc(o.lines, func(a, b line) int { return cmp.Compare(position(a), position(b)) })
	o.sort()
}

// HeapPosition orders row versions as a heap without free space does: as they were written.
// Generated rows come first.
func HeapPosition(word txnproto.Value) txnproto.Value { return max(word, 0) }
