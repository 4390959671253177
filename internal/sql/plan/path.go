package plan

import (
	"math"
	"slices"

	"interleave/internal/sql/catalog"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/storage"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Path is how a statement comes to the rows of a table: by their keys, by an index, or by
// reading all of them, as the plan of a real server would.
type Path struct {
	Table *catalog.Table
	Index *catalog.Index // &table.key: the rows themselves
	// Equal has for the index's first columns the values that they can have; low and high are
	// the bounds of the next.
	Equal     [][]*expr.Expr
	Low, High *Bound
	Ordered   bool // the query relies on the order of the index
	Backward  bool // in descending order
	Noted     bool // see NoteAccess
}

// BestPath returns the best way to the rows of a part, when the rows of the parts in known are
// known, and how good it is.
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

// allows reports whether the part's index hint permits an index.
func (p *Relation) allows(x *catalog.Index) bool { return p.Hint == nil || p.Hint(x) }

// Score estimates how selective a path is; 0: it reads the whole table.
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
		score++ // saves a lookup
	}
	return score
}

// IsUniqueLookup reports whether the path leads to single rows by their keys.
func (p *Path) IsUniqueLookup() bool {
	return p.Index.Unique && len(p.Equal) == len(p.Index.Columns) && len(p.Equal) > 0 && !p.findsNulls()
}

// IsUnbounded reports whether the path reads its whole index.
func (p *Path) IsUnbounded() bool { return len(p.Equal) == 0 && p.Low == nil && p.High == nil }

// IsSequential reports whether the path is a sequential scan.
func (p *Path) IsSequential() bool { return p.Index.Primary() && p.IsUnbounded() && !p.Ordered }

// KeyRanges returns the keys to read, in their order.
func (p *Path) KeyRanges(f *expr.Frame) []storage.KeyRange {
	if len(p.Equal) == 0 {
		return p.appendRange(f, nil, nil)
	}
	var all []storage.KeyRange
	p.eachKey(f, nil, func(values []value.Value) { all = p.appendRange(f, all, values) })
	return storage.Disjoint(all)
}

// IsSingleRow reports whether the path leads to one row at most.
func (p *Path) IsSingleRow() bool {
	return p.IsUniqueLookup() && !slices.ContainsFunc(p.Equal, func(e []*expr.Expr) bool { return len(e) > 1 })
}

// SingleKey returns the key of the one row, or entry, of a path that is single; false: there is none.
func (p *Path) SingleKey(f *expr.Frame) (storage.KeyRange, bool) {
	if x := p.Index; x.Direct { // the usual case, without the allocation that a label needs
		v, ok := p.Index.SearchKey(0, p.Equal[0][0].Eval(f))
		if !ok {
			return storage.KeyRange{}, false
		}
		k := x.Start() | x.DirectOffset(v)
		return storage.KeyRange{First: k, End: k + 1}, true
	}
	values := make([]value.Value, 0, len(p.Equal))
	for i, e := range p.Equal {
		v, ok := p.Index.SearchKey(i, e[0].Eval(f))
		if !ok {
			return storage.KeyRange{}, false
		}
		values = append(values, v)
	}
	return p.Index.KeysOf(values), true
}

// eachKey calls do for every combination of values.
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

// appendRange appends the keys with those values in the first columns, and within the bounds.
func (p *Path) appendRange(f *expr.Frame, all []storage.KeyRange, values []value.Value) []storage.KeyRange {
	r := storage.KeyRange{First: p.Index.Start(), End: p.Index.End()}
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

// evalBound evaluates a bound, and reports false if it is null. A value that the column cannot hold
// widens the range: rows are tested again.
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

// Direction is the flag that the path's scans have for their order.
func (p *Path) Direction() txnproto.SQLFlags {
	if p.Backward {
		return txnproto.Backward
	}
	return 0
}

func (p *Path) HasRange() bool { return p.Low != nil || p.High != nil }

// ChildPath is the access path to the rows that may reference parent.
func ChildPath(f *catalog.ForeignKey, parent []value.Value) *Path {
	var bounds []Bound
	for i, at := range f.Columns {
		bounds = append(bounds, Bound{Column: at, Op: "=", Values: []*expr.Expr{expr.LiteralValue(parent[f.Index.Columns[i]])}})
	}
	p, _ := BestPath(&Relation{Table: f.Child}, 0, bounds, 0)
	return p
}
