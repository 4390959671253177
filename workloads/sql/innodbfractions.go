package sql

import (
	"math"
	"slices"
)

// The servers convert a search key to its column's type before they read an index, so id = 59/2 locks
// as id = 30 does, and then rejects the row. MySQL's optimizer first folds a comparison with a literal:
// id = 29.5 is false and locks nothing, and id >= 29.5 is id > 29.

// withIntegerKeys returns the path that the server reads for p, if that has fractions for integer columns.
func (o *innodbOptimizer) withIntegerKeys(p *path, f *frame) *path {
	read := p
	edit := func() *path {
		if read == p {
			own := *p
			read, own.equal = &own, slices.Clone(p.equal)
		}
		return read
	}
	for i, values := range p.equal {
		for j, e := range values {
			v, ok := p.fractionFor(p.index.columns[i], e, f)
			if !ok || o.server.mysql && e.foldable {
				continue
			}
			o.run.caveatIf(!o.server.mysql && slices.ContainsFunc(values, func(e *expression) bool { return e.kind == Int }),
				"an IN list mixes integers and fractions; MariaDB may scan and lock the whole table")
			edit().equal[i] = slices.Clone(read.equal[i])
			read.equal[i][j] = fixed(convert(v, Int, "bigint"))
		}
	}
	if b := o.integerBound(p, p.low, f); b != nil {
		edit().low = b
	}
	if b := o.integerBound(p, p.high, f); b != nil {
		edit().high = b
	}
	o.run.caveatIf(read != p && !p.exact() && (!p.hasRange() || !p.index.primary()),
		"a fraction is the key of a search in an integer index; the server may lock fewer rows, or return those of the rounded key")
	return read
}

// fractionFor returns the value of e if that is a fraction and the column holds integers.
func (p *path) fractionFor(column int, e *expression, f *frame) (Value, bool) {
	if p.table.columns[column].typ.kind != Int || e.kind == Int || e.rounded || e == isNull {
		return Value{}, false
	}
	v := e.eval(f)
	return v, (v.kind == Numeric || v.kind == Float) && v.Float() != math.Floor(v.Float())
}

// integerBound returns the bound that replaces b, an end of p's range, or nil if b is no fraction.
func (o *innodbOptimizer) integerBound(p *path, b *bound, f *frame) *bound {
	if b == nil {
		return nil
	}
	v, ok := p.fractionFor(b.column, b.values[0], f)
	if !ok {
		return nil
	}
	key, op := convert(v, Int, "bigint"), b.op[:1]
	roundedUp := order(key, v) > 0
	switch folds := o.server.mysql && b.values[0].foldable; {
	case folds && op == ">":
		key = IntValue(int64(math.Floor(v.Float())))
	case folds:
		key = IntValue(int64(math.Ceil(v.Float())))
	case op == ">" && roundedUp, op == "<" && (!roundedUp || !o.server.mysql):
		op += "="
	}
	return &bound{part: b.part, column: b.column, op: op, values: []*expression{fixed(key)}}
}
