package sql

import (
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
)

// collation says whether comparisons of a text ignore case. In MySQL the greater one prevails.
type collation uint8

const (
	noCollation collation = iota // a literal or variable, which takes that of the other operand
	caseInsensitive
	caseSensitive
)

// folder maps a text to the form in which it is compared. The nil folder keeps it.
type folder func(string) string

func (f folder) apply(v Value) Value {
	if f != nil && v.kind == Text {
		v.s = f(v.s)
	}
	return v
}

func (f folder) equal(a, b Value) bool { return equal(alike(f.apply(a), f.apply(b))) }

// foldText returns the form in which texts are equal under MySQL's default collations, which
// ignore case and the accents of Latin letters.
func foldText(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= 0x300 && r <= 0x36f { // combining diacritical marks
			return -1
		}
		return r
	}, norm.NFD.String(strings.ToUpper(s)))
}

// foldASCII is SQLite's NOCASE.
func foldASCII(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'A' && r <= 'Z' {
			return r + 'a' - 'A'
		}
		return r
	}, s)
}

func collationOf(col *attribute) collation {
	switch {
	case col.typ.kind != Text:
		return noCollation
	case col.foldCase:
		return caseInsensitive
	default:
		return caseSensitive
	}
}

// deriveCollation gives e the collation of the texts it is computed from. In SQLite only a column has one.
func (eb *builder) deriveCollation(e *expression, from ...*expression) {
	for _, a := range from {
		if a.kind == Text && eb.semantics.DerivesCollations {
			e.collation = max(e.collation, a.collation)
		}
	}
}

// folder returns how values that are compared with each other are folded.
func (eb *builder) folder(values ...*expression) folder {
	common := noCollation
	for _, e := range values {
		if e.kind != Text || e.collation == noCollation {
			continue
		}
		if common != noCollation && common != e.collation {
			eb.refuseUnder(onSQLite, e.name, "comparing columns of different collations")
		}
		common = max(common, e.collation)
	}
	if common == caseInsensitive || common == noCollation && eb.semantics.DerivesCollations {
		return eb.semantics.Fold
	}
	return nil
}

// folded returns e as a key for sorting or grouping.
func (eb *builder) folded(e *expression) *expression {
	fold := eb.folder(e)
	if fold == nil || e.kind != Text {
		return e
	}
	key := *e
	key.eval = func(f *frame) Value { return fold.apply(e.eval(f)) }
	return &key
}

// distinctKey identifies a row of the result for DISTINCT.
func (q *query) distinctKey(row []Value) string {
	key := slices.Clone(row)
	for i, fold := range q.folders {
		key[i] = fold.apply(key[i])
	}
	return joined(key)
}
