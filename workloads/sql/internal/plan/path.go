package plan

import (
	"math"
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Path is an access path: a lookup by primary key, an index scan or a sequential scan of a table.
type Path struct {
	Table *catalog.Table
	Index *catalog.Index // the primary index for a sequential scan
	// Equal lists the values to search for in each leading column of the index. Low and High bound the next
	// column.
	Equal     [][]*expr.Expr
	Low, High *Bound
	Ordered   bool // the query relies on the order of the index
	Backward  bool // the index is read in descending order
	Noted     bool // the executor has added the path to its access log
}

// BestPath returns the most selective path to a relation, and its score. known is the bit set of the relations
// that precede it in the join.
func BestPath(p *Relation, at int, bounds []Bound, known uint64) (*Path, int) {
	best, bestScore := &Path{Table: p.Table, Index: &p.Table.Key}, 0
	for _, w := range CandidatePaths(p, at, bounds, known) {
		if score := w.Score(); score > bestScore {
			best, bestScore = w, score
		}
	}
	return best, bestScore
}

// CandidatePaths returns a path for each index that can be used, the primary key first.
func CandidatePaths(p *Relation, at int, bounds []Bound, known uint64) []*Path {
	usable := func(column int, ops ...string) *Bound {
		for i := range bounds {
			b := &bounds[i]
			if b.Relation == at && b.Column == column && slices.Contains(ops, b.Op) &&
				!slices.ContainsFunc(b.Values, func(e *expr.Expr) bool { return e.Relations&^known != 0 }) {
				return b
			}
		}
		return nil
	}
	var all []*Path
	for _, x := range append([]*catalog.Index{&p.Table.Key}, p.Table.Indexes...) {
		if x.Where != nil && !implies(bounds, at, x) || !p.allows(x) {
			continue
		}
		w := &Path{Table: p.Table, Index: x}
		for _, c := range x.Columns {
			b := usable(c, "=")
			if b == nil {
				w.Low, w.High = usable(c, ">", ">="), usable(c, "<", "<=")
				break
			}
			w.Equal = append(w.Equal, b.Values)
		}
		all = append(all, w)
	}
	return all
}

// allows reports whether the relation's index hints permit an index.
func (p *Relation) allows(x *catalog.Index) bool { return p.Hint == nil || p.Hint(x) }

// Score estimates how selective a path is. It is 0 if the path reads the whole table.
func (p *Path) Score() int {
	score, perBound := 0, 10
	switch {
	case p.IsUniqueLookup():
		score = 100
	case len(p.Equal) == 1 && p.findsNulls(): // nulls are rarely selective
		score, perBound = 6, 4
	case len(p.Equal) > 0:
		score, perBound = min(38+6*len(p.Equal), 54), 2
	case p.Index.Where != nil:
		score = 5
	}
	for _, b := range []*Bound{p.Low, p.High} {
		if b != nil {
			score += perBound
		}
	}
	if score > 0 && p.Index.Primary() {
		score++ // the primary index needs no second lookup
	}
	return score
}

// IsUniqueLookup reports whether the path looks rows up by complete unique keys.
func (p *Path) IsUniqueLookup() bool {
	return p.Index.Unique && len(p.Equal) == len(p.Index.Columns) && len(p.Equal) > 0 && !p.findsNulls()
}

// IsUnbounded reports whether the path reads its whole index.
func (p *Path) IsUnbounded() bool { return len(p.Equal) == 0 && p.Low == nil && p.High == nil }

// IsSequential reports whether the path is a sequential scan.
func (p *Path) IsSequential() bool { return p.Index.Primary() && p.IsUnbounded() && !p.Ordered }

// KeyRanges returns the key ranges to read, in ascending order.
func (p *Path) KeyRanges(f *expr.Frame) []rowstore.KeyRange {
	if len(p.Equal) == 0 {
		return p.appendRange(f, nil, nil)
	}
	var all []rowstore.KeyRange
	p.eachKey(f, nil, func(values []value.Value) { all = p.appendRange(f, all, values) })
	return rowstore.Disjoint(all)
}

// IsSingleRow reports whether the path finds at most one row.
func (p *Path) IsSingleRow() bool {
	return p.IsUniqueLookup() && !slices.ContainsFunc(p.Equal, func(e []*expr.Expr) bool { return len(e) > 1 })
}

// SingleKey returns the key that a single-row path looks up, and false if no row can match.
func (p *Path) SingleKey(f *expr.Frame) (rowstore.KeyRange, bool) {
	if x := p.Index; x.Direct { // the common case; the key is computed without allocating a tuple
		v, ok := p.Index.SearchKey(0, p.Equal[0][0].Eval(f))
		if !ok {
			return rowstore.KeyRange{}, false
		}
		k := x.Start() | x.DirectOffset(v)
		return rowstore.KeyRange{First: k, End: k + 1}, true
	}
	values := make([]value.Value, 0, len(p.Equal))
	for i, e := range p.Equal {
		v, ok := p.Index.SearchKey(i, e[0].Eval(f))
		if !ok {
			return rowstore.KeyRange{}, false
		}
		values = append(values, v)
	}
	return p.Index.KeysOf(values), true
}

// eachKey calls the function do for every combination of the values in p.Equal.
func (p *Path) eachKey(f *expr.Frame, values []value.Value, do func([]value.Value)) {
	if len(values) == len(p.Equal) {
		do(values)
		return
	}
	for _, e := range p.Equal[len(values)] {
		if v, ok := p.Index.SearchKey(len(values), e.Eval(f)); ok || e == NullKey {
			p.eachKey(f, append(values[:len(values):len(values)], v), do)
		}
	}
}

// appendRange appends the key range whose leading columns have the given values, and whose next column is
// within the bounds.
func (p *Path) appendRange(f *expr.Frame, all []rowstore.KeyRange, values []value.Value) []rowstore.KeyRange {
	r := rowstore.KeyRange{First: p.Index.Start(), End: p.Index.End()}
	switch {
	case p.Low != nil || p.High != nil:
		low, lowOK := p.evalBound(p.Low, f)
		high, highOK := p.evalBound(p.High, f)
		if !lowOK || !highOK {
			return all
		}
		r = p.Index.KeysBetween(values, low, high)
	case len(values) > 0:
		r = p.Index.KeysOf(values)
	}
	if r.First >= r.End {
		return all
	}
	return append(all, r)
}

// evalBound evaluates a bound, and reports false if it is null. A value that the column cannot represent
// widens the range, which is safe because the conditions are tested on each row.
func (p *Path) evalBound(b *Bound, f *expr.Frame) (catalog.RangeEnd, bool) {
	if b == nil {
		return catalog.RangeEnd{}, true
	}
	v := b.Values[0].Eval(f)
	t := &p.Table.Columns[b.Column].Type
	switch {
	case v.IsNull():
		return catalog.RangeEnd{}, false
	case t.Kind == value.Text && v.Kind() != value.Text:
		return catalog.RangeEnd{}, true
	case t.Kind == value.Bool:
		v = value.Convert(v, value.Bool, t.Name)
	case t.Kind != value.Text && v.Kind() == value.Text:
		v = value.Convert(v, value.Numeric, "numeric")
	}
	w := t.Time.WithoutPrecision().Convert(v)
	if t.BlankPadded {
		w = value.TrimPadding(w)
	}
	if (p.Index.Direct || p.Index.Narrow) && (v.Kind() == value.Numeric || v.Kind() == value.Float) {
		if x := v.Float(); !(math.Abs(x) < catalog.ZeroOffset) {
			return catalog.RangeEnd{}, true
		}
		w = value.Convert(v, value.Int, "bigint")
	}
	return catalog.RangeEnd{Value: w, Open: len(b.Op) == 1 && value.Compare(v, w) == 0}, true
}

// Direction returns the scan flag for the path's direction.
func (p *Path) Direction() txnproto.SQLFlags {
	if p.Backward {
		return txnproto.Backward
	}
	return 0
}

// HasRange reports whether the path has a lower or upper bound.
func (p *Path) HasRange() bool { return p.Low != nil || p.High != nil }

// ChildPath returns the access path to the rows that may reference a parent row.
func ChildPath(f *catalog.ForeignKey, parent []value.Value) *Path {
	var bounds []Bound
	for i, at := range f.Columns {
		bounds = append(bounds, Bound{Column: at, Op: "=", Values: []*expr.Expr{expr.LiteralValue(parent[f.Index.Columns[i]])}})
	}
	p, _ := BestPath(&Relation{Table: f.Child}, 0, bounds, 0)
	return p
}
