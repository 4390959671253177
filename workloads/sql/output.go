package sql

import (
	"slices"
	"strings"
)

// output is what becomes of the rows of a query.
type output struct {
	q          *query
	skip, most int
	seen       map[string]bool // with distinct
	held       heldRows        // of seen and lines
	lines      []line          // to be sorted
	yield      func(*frame, []Value) bool
}

type line struct {
	by    []Value
	frame *frame
}

// keep puts a row aside until all are known.
func (o *output) keep(f *frame) {
	l := line{frame: o.held.holdFrame(f, len(o.q.sort))}
	for _, s := range o.q.sort {
		l.by = append(l.by, s.by.eval(f))
	}
	o.lines = append(o.lines, l)
}

// flush adds the rows that were kept, and reports whether more are wanted. With reorders, those that
// LIMIT needs are locked in another of the orders that ORDER BY allows.
func (o *output) flush(r *reader, reorders bool) bool {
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
		for i, s := range o.q.sort {
			if c := s.compare(a.by[i], b.by[i]); c != 0 {
				return c
			}
		}
		return 0
	})
}

func (s sorting) compare(x, y Value) int {
	switch {
	case x.IsNull() && y.IsNull():
		return 0
	case x.IsNull() || y.IsNull():
		if x.IsNull() == s.nullFirst {
			return -1
		}
		return 1
	case s.down:
		return order(y, x)
	default:
		return order(x, y)
	}
}

// add locks a row if that is asked for, and passes it on. It reports false when no more are
// wanted.
func (o *output) add(r *reader, f *frame) bool {
	if len(o.q.locks) > 0 && !r.secure(o.q, f) {
		return true
	}
	row := r.outputOf(o.q, f)
	if o.q.distinct {
		if o.seen == nil {
			o.seen = map[string]bool{}
		}
		if k := o.q.distinctKey(row); o.seen[k] {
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
	if o.most--; o.most == 0 && r.run.statement != nil {
		r.run.engine.LimitReached(o.q)
	}
	return o.most != 0
}

// joined tells rows of values apart.
func joined(row []Value) string {
	var b strings.Builder
	for _, v := range row {
		b.WriteByte(byte(v.kind))
		b.WriteString(v.String())
		b.WriteByte(0)
	}
	return b.String()
}
