package sql

import (
	"cmp"
	"math"
	"math/bits"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// path is how a statement comes to the rows of a table: by their keys, by an index, or by
// reading all of them, as the plan of a real server would.
type path struct {
	table *table
	index *index // &table.key: the rows themselves
	// equal has for the index's first columns the values that they can have; low and high are
	// the bounds of the next.
	equal     [][]*expression
	low, high *bound
	ordered   bool // the query relies on the order of the index
	backward  bool // in descending order
	noted     bool // see noteAccess
}

// bound is a condition that a path can use: column op value.
type bound struct {
	part, column int
	op           string // = < <= > >=
	values       []*expression
	condition    nodes.Node // set instead of the others: a whole condition, for partial indexes
}

// bounds finds those in a condition that must be true.
func (c *joinPlanner) bounds(n nodes.Node) []bound {
	all := c.comparisonBounds(n)
	partial := func(x *index) bool { return x.where != nil }
	for at, p := range c.binder.scope.parts {
		if p.table != nil && slices.ContainsFunc(p.table.indexes, partial) {
			if e := c.exprs.expression(n); e.parts == 1<<at && !e.outside {
				all = append(all, bound{part: at, condition: n})
			}
		}
	}
	return all
}

func (c *joinPlanner) comparisonBounds(n nodes.Node) []bound {
	if test, ok := n.(*nodes.NullTest); ok {
		return c.nullBounds(test)
	}
	if or, ok := n.(*nodes.BoolExpr); ok && or.Boolop == nodes.OR_EXPR {
		return c.disjunctionBounds(or)
	}
	e, ok := n.(*nodes.A_Expr)
	if !ok {
		return nil
	}
	op := names(e.Name)[0]
	switch e.Kind {
	case nodes.AEXPR_OP:
		if l, ok := e.Lexpr.(*nodes.RowExpr); ok && op == "=" {
			var all []bound
			for i, x := range l.Args.Items {
				all = append(all, c.comparisonBounds(&nodes.A_Expr{Name: e.Name, Lexpr: x, Rexpr: e.Rexpr.(*nodes.RowExpr).Args.Items[i]})...)
			}
			return all
		}
		if _, ok := comparisons[op]; !ok || e.Lexpr == nil {
			return nil
		}
		mirrored := map[string]string{"=": "=", "<": ">", ">": "<", "<=": ">=", ">=": "<="}
		return append(c.boundOn(e.Lexpr, op, e.Rexpr), c.boundOn(e.Rexpr, mirrored[op], e.Lexpr)...)
	case nodes.AEXPR_IN:
		if op == "=" {
			return c.boundOn(e.Lexpr, op, e.Rexpr.(*nodes.List).Items...)
		}
	case nodes.AEXPR_OP_ANY:
		if a, ok := e.Rexpr.(*nodes.A_ArrayExpr); ok && op == "=" && a.Elements.Len() > 0 {
			return c.boundOn(e.Lexpr, op, a.Elements.Items...)
		}
	case nodes.AEXPR_LIKE:
		return c.likeBounds(e)
	case nodes.AEXPR_BETWEEN:
		ends := e.Rexpr.(*nodes.List).Items
		both := append(c.boundOn(e.Lexpr, ">=", ends[0]), c.boundOn(e.Lexpr, "<=", ends[1])...)
		for _, b := range both {
			b.values[0].foldable = false
		}
		return both
	}
	return nil
}

func (c *joinPlanner) boundOn(column nodes.Node, op string, values ...nodes.Node) []bound {
	ref, ok := column.(*nodes.ColumnRef)
	if !ok || op == "" || op == "<>" || op == "!=" {
		return nil
	}
	e := c.exprs.expression(ref)
	if bits.OnesCount64(e.parts) != 1 || e.outside {
		return nil
	}
	at := bits.TrailingZeros64(e.parts)
	p := c.binder.scope.parts[at]
	if p.table == nil && p.derived == nil {
		return nil
	}
	b := bound{part: at, column: p.column(e.name), op: op}
	for _, v := range values {
		x := typed(c.exprs.expression(v), e)[0]
		x.foldable = x.foldable && len(values) == 1
		b.values = append(b.values, x)
	}
	if len(values) == 1 {
		b.values[0] = b.values[0].compared()
	}
	return []bound{b}
}

// pathTo returns the best way to the rows of a part, when the rows of the parts in known are
// known, and how good it is.
func pathTo(p *part, at int, bounds []bound, known uint64) (*path, int) {
	best, most := &path{table: p.table, index: &p.table.key}, 0
	for _, w := range pathsTo(p, at, bounds, known) {
		if score := w.score(); score > most {
			best, most = w, score
		}
	}
	return best, most
}

// pathsTo returns a path for each index that can be used, the primary key first.
func pathsTo(p *part, at int, bounds []bound, known uint64) []*path {
	usable := func(column int, ops ...string) *bound {
		for i := range bounds {
			b := &bounds[i]
			if b.part == at && b.column == column && slices.Contains(ops, b.op) &&
				!slices.ContainsFunc(b.values, func(e *expression) bool { return e.parts&^known != 0 }) {
				return b
			}
		}
		return nil
	}
	var all []*path
	for _, x := range append([]*index{&p.table.key}, p.table.indexes...) {
		if x.where != nil && !implies(bounds, at, x) || !p.allows(x) {
			continue
		}
		w := &path{table: p.table, index: x}
		for _, c := range x.columns {
			b := usable(c, "=")
			if b == nil {
				w.low, w.high = usable(c, ">", ">="), usable(c, "<", "<=")
				break
			}
			w.equal = append(w.equal, b.values)
		}
		all = append(all, w)
	}
	return all
}

// allows reports whether the part's index hint permits an index.
func (p *part) allows(x *index) bool { return p.hint == nil || p.hint(x) }

// score estimates how selective a path is; 0: it reads the whole table.
func (p *path) score() int {
	score, perBound := 0, 10
	switch {
	case p.exact():
		score = 100
	case len(p.equal) == 1 && p.findsNulls(): // nulls are rarely selective
		score, perBound = 6, 4
	case len(p.equal) > 0:
		score, perBound = min(38+6*len(p.equal), 54), 2
	case p.index.where != nil:
		score = 5
	}
	for _, b := range []*bound{p.low, p.high} {
		if b != nil {
			score += perBound
		}
	}
	if score > 0 && p.index.primary() {
		score++ // saves a lookup
	}
	return score
}

// exact reports whether the path leads to single rows by their keys.
func (p *path) exact() bool {
	return p.index.unique && len(p.equal) == len(p.index.columns) && len(p.equal) > 0 && !p.findsNulls()
}

// unbounded reports whether the path reads its whole index.
func (p *path) unbounded() bool { return len(p.equal) == 0 && p.low == nil && p.high == nil }

// sequential reports whether the path is a sequential scan.
func (p *path) sequential() bool { return p.index.primary() && p.unbounded() && !p.ordered }

// intervals returns the keys to read, in their order.
func (p *path) intervals(f *frame) []interval {
	if len(p.equal) == 0 {
		return p.ranged(f, nil, nil)
	}
	var all []interval
	p.each(f, nil, func(values []Value) { all = p.ranged(f, all, values) })
	return disjoint(all)
}

// disjoint sorts intervals and merges those that overlap, in place.
func disjoint(all []interval) []interval {
	slices.SortFunc(all, func(a, b interval) int { return cmp.Compare(a.first, b.first) })
	merged := all[:0]
	for _, keys := range all {
		if n := len(merged) - 1; n >= 0 && keys.first < merged[n].end {
			merged[n].end = max(merged[n].end, keys.end)
		} else {
			merged = append(merged, keys)
		}
	}
	return merged
}

// single reports whether the path leads to one row at most.
func (p *path) single() bool {
	return p.exact() && !slices.ContainsFunc(p.equal, func(e []*expression) bool { return len(e) > 1 })
}

// key returns the key of the one row, or entry, of a path that is single; false: there is none.
func (p *path) key(f *frame) (interval, bool) {
	if x := p.index; x.direct { // the usual case, without the allocation that a label needs
		v, ok := p.index.fit(0, p.equal[0][0].eval(f))
		if !ok {
			return interval{}, false
		}
		k := x.start() | x.whole56(v)
		return interval{k, k + 1}, true
	}
	values := make([]Value, 0, len(p.equal))
	for i, e := range p.equal {
		v, ok := p.index.fit(i, e[0].eval(f))
		if !ok {
			return interval{}, false
		}
		values = append(values, v)
	}
	return p.index.at(values), true
}

// each calls do for every combination of values.
func (p *path) each(f *frame, values []Value, do func([]Value)) {
	if len(values) == len(p.equal) {
		do(values)
		return
	}
	for _, e := range p.equal[len(values)] {
		if v, ok := p.index.fit(len(values), e.eval(f)); ok || e == isNull {
			p.each(f, append(values[:len(values):len(values)], v), do)
		}
	}
}

// fit returns v as the index's column has it, and false where none can be equal to it.
func (x *index) fit(i int, v Value) (Value, bool) {
	t := &x.table.columns[x.columns[i]].typ
	if v.IsNull() {
		return v, false
	}
	w := v
	if v.kind != t.kind {
		w = convert(v, t.kind, t.name)
	}
	w = t.time.exact().convert(w)
	if t.pads {
		w = trimPadding(w)
	}
	return w, v.kind == Text || order(v, w) == 0
}

// ranged appends the keys with those values in the first columns, and within the bounds.
func (p *path) ranged(f *frame, all []interval, values []Value) []interval {
	r := interval{p.index.start(), p.index.end()}
	switch {
	case p.low != nil || p.high != nil:
		low, lowOK := p.limit(p.low, f)
		high, highOK := p.limit(p.high, f)
		if !lowOK || !highOK {
			return all
		}
		r = p.index.within(values, low, high)
	case len(values) > 0:
		r = p.index.at(values)
	}
	if r.first >= r.end {
		return all
	}
	return append(all, r)
}

// limit evaluates a bound, and reports false if it is null. A value that the column cannot hold
// widens the range: rows are tested again.
func (p *path) limit(b *bound, f *frame) (limit, bool) {
	if b == nil {
		return limit{}, true
	}
	v := b.values[0].eval(f)
	t := &p.table.columns[b.column].typ
	switch {
	case v.IsNull():
		return limit{}, false
	case t.kind == Text && v.kind != Text:
		return limit{}, true
	case t.kind == Bool:
		v = convert(v, Bool, t.name)
	case t.kind != Text && v.kind == Text:
		v = convert(v, Numeric, "numeric")
	}
	w := t.time.exact().convert(v)
	if t.pads {
		w = trimPadding(w)
	}
	if (p.index.direct || p.index.narrow) && (v.kind == Numeric || v.kind == Float) {
		if x := v.Float(); !(math.Abs(x) < middle) {
			return limit{}, true
		}
		w = convert(v, Int, "bigint")
	}
	return limit{w, len(b.op) == 1 && order(v, w) == 0}, true
}

// each yields the rows that a path leads to, and reports whether it came to the end. wanted is how many rows will do,
// as far as is known; 0: all. With lock, they are locked as they are read.
func (a *accessor) each(p *path, f *frame, wanted int, lock *locking, flags txnproto.SQLFlags, yield func(*txnproto.Row) bool) bool {
	return a.eachInterval(p, f, wanted, func(keys interval, wanted int) bool {
		return a.by(p.index, keys, wanted, lock, flags|p.direction(), yield)
	})
}

// direction is the flag that the path's scans have for their order.
func (p *path) direction() txnproto.SQLFlags {
	if p.backward {
		return txnproto.Backward
	}
	return 0
}

// eachInterval calls read for each interval of a path, until it reports false.
func (a *accessor) eachInterval(p *path, f *frame, wanted int, read func(keys interval, wanted int) bool) bool {
	if p.single() {
		keys, ok := p.key(f)
		return !ok || read(keys, 0)
	}
	lookups := int64(1)
	for _, values := range p.equal {
		lookups *= int64(len(values))
		a.run.checkExamined(lookups)
	}
	all := p.intervals(f)
	if p.backward {
		slices.Reverse(all)
	}
	for _, keys := range all {
		if !read(keys, wanted) {
			return false
		}
	}
	return true
}

// by yields the rows that entries of an index with those keys lead to.
func (a *accessor) by(x *index, keys interval, wanted int, lock *locking, flags txnproto.SQLFlags, yield func(*txnproto.Row) bool) bool {
	if a.db.ranges[x.number].index == nil { // they are the rows themselves
		return a.rows(keys, wanted, lock, flags, yield)
	}
	return a.rows(keys, wanted, nil, flags, func(entry *txnproto.Row) bool {
		row := txnproto.Key(entry.Value)
		return a.rows(interval{row, row + 1}, 0, lock, flags, yield)
	})
}

// rows yields the rows there are with those keys.
func (a *accessor) rows(keys interval, wanted int, lock *locking, flags txnproto.SQLFlags, yield func(*txnproto.Row) bool) bool {
	if keys.one() {
		op := txnproto.Op{Kind: txnproto.Read, Key: keys.first, SQL: flags &^ txnproto.Backward}
		if lock != nil {
			op = lock.op(keys.first)
		}
		row := a.do(op).Row
		return !row.Exists || row.Skipped || yield(&row)
	}
	return a.scan(txnproto.Op{Kind: txnproto.Scan, SQL: flags}, keys, wanted, nil, yield)
}

// scan yields the rows of an interval in growing batches, each sorted by order unless that is nil.
func (a *accessor) scan(op txnproto.Op, keys interval, wanted int, order func(a, b txnproto.Row) int, yield func(*txnproto.Row) bool) bool {
	if wanted == 0 || wanted > maxExamined {
		a.run.checkExamined(a.db.rows.generatedIn(keys))
	}
	if op.SQL.Has(txnproto.Backward) {
		return a.scanFromEnd(op, keys, wanted, yield)
	}
	for keys.first < keys.end {
		op.Key, op.End, op.Limit = keys.first, keys.end, uint32(wanted)
		rows := slices.Clone(a.do(op).Rows) // the next operation takes them away
		if a.scanned = int64(len(rows)); len(rows) == 0 {
			break
		}
		keys.first = rows[len(rows)-1].Key + 1
		rows = slices.DeleteFunc(a.withHidden(rows), func(row txnproto.Row) bool { return !row.Exists })
		if order != nil {
			slices.SortStableFunc(rows, order)
		}
		for i := range rows {
			if !yield(&rows[i]) {
				return false
			}
		}
		if wanted == 0 || len(rows) < wanted {
			break
		}
		wanted = min(4*wanted, 1<<16)
	}
	return true
}

// scanFromEnd is scan in descending order.
func (a *accessor) scanFromEnd(op txnproto.Op, keys interval, wanted int, yield func(*txnproto.Row) bool) bool {
	for wanted = max(wanted, 1); keys.first < keys.end; wanted = min(4*wanted, maxBatch) {
		op.Key, op.End, op.Value = keys.first, keys.end, txnproto.Value(wanted)
		rows := a.withHidden(slices.Clone(a.do(op).Rows))
		keys.end = keys.first
		for _, row := range rows {
			if row.Skipped { // of several shards, the last counts
				keys.end = row.Key + 1
			}
		}
		for i := len(rows) - 1; i >= 0 && rows[i].Key >= keys.end; i-- {
			if rows[i].Exists && !yield(&rows[i]) {
				return false
			}
		}
	}
	return true
}
