package innodb

import (
	"math"
	"slices"

	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// The servers convert a search key to its column's type before they read an index, so id = 59/2 takes the same locks
// as id = 30, and then rejects the row. MySQL's optimizer first simplifies a comparison with a literal: id = 29.5 is
// false and locks nothing, and id >= 29.5 becomes id > 29.

// withIntegerKeys returns the path that the server reads in place of p. If p searches an integer column for a
// fractional value, the result has that value rounded. Otherwise the result is p.
func (o *optimizer) withIntegerKeys(p *plan.Path, f *expr.Frame) *plan.Path {
	read := p
	edit := func() *plan.Path {
		if read == p {
			own := *p
			read, own.Equal = &own, slices.Clone(p.Equal)
		}
		return read
	}
	for i, values := range p.Equal {
		for j, e := range values {
			v, ok := fractionFor(p, p.Index.Columns[i], e, f)
			if !ok || o.server.mysql && e.Foldable {
				continue
			}
			o.run.CaveatIf(!o.server.mysql && slices.ContainsFunc(values, func(e *expr.Expr) bool { return e.Kind == value.Int }),
				"an IN list mixes integers and fractions; MariaDB may scan and lock the whole table")
			edit().Equal[i] = slices.Clone(read.Equal[i])
			read.Equal[i][j] = expr.LiteralValue(value.Convert(v, value.Int, "bigint"))
		}
	}
	if b := o.integerBound(p, p.Low, f); b != nil {
		edit().Low = b
	}
	if b := o.integerBound(p, p.High, f); b != nil {
		edit().High = b
	}
	o.run.CaveatIf(read != p && !p.IsUniqueLookup() && (!p.HasRange() || !p.Index.Primary()),
		"a fraction is the key of a search in an integer index; the server may lock fewer rows, or return those of the rounded key")
	return read
}

// fractionFor returns the value of e if that is a fraction and the column holds integers.
func fractionFor(p *plan.Path, column int, e *expr.Expr, f *expr.Frame) (value.Value, bool) {
	if p.Table.Columns[column].Type.Kind != value.Int || e.Kind == value.Int || e.Integral || e == plan.NullKey {
		return value.Value{}, false
	}
	v := e.Eval(f)
	return v, (v.Kind() == value.Numeric || v.Kind() == value.Float) && v.Float() != math.Floor(v.Float())
}

// integerBound returns the integer bound that replaces b, which is one end of p's range. It returns nil if b
// is not a fraction.
func (o *optimizer) integerBound(p *plan.Path, b *plan.Bound, f *expr.Frame) *plan.Bound {
	if b == nil {
		return nil
	}
	v, ok := fractionFor(p, b.Column, b.Values[0], f)
	if !ok {
		return nil
	}
	key, op := value.Convert(v, value.Int, "bigint"), b.Op[:1]
	roundedUp := value.Compare(key, v) > 0
	switch folds := o.server.mysql && b.Values[0].Foldable; {
	case folds && op == ">":
		key = value.NewInt(int64(math.Floor(v.Float())))
	case folds:
		key = value.NewInt(int64(math.Ceil(v.Float())))
	case op == ">" && roundedUp, op == "<" && (!roundedUp || !o.server.mysql):
		op += "="
	}
	return &plan.Bound{Relation: b.Relation, Column: b.Column, Op: op, Values: []*expr.Expr{expr.LiteralValue(key)}}
}
