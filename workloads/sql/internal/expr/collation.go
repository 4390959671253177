package expr

import (
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// collation says whether string comparisons ignore case. When operands differ in MySQL, the collation with the
// higher constant takes precedence.
type collation uint8

const (
	noCollation collation = iota // a literal or variable, which takes the collation of the other operand
	caseInsensitive
	caseSensitive
)

// CollationOf returns the collation of a column.
func CollationOf(col *Attribute) collation {
	switch {
	case col.Type.Kind != value.Text:
		return noCollation
	case col.FoldCase:
		return caseInsensitive
	default:
		return caseSensitive
	}
}

// DeriveCollation gives e the collation of its string operands, if the dialect derives collations.
func (eb *Builder) DeriveCollation(e *Expr, from ...*Expr) {
	for _, a := range from {
		if a.Kind == value.Text && eb.Semantics.DerivesCollations {
			e.Collation = max(e.Collation, a.Collation)
		}
	}
}

// Folder returns the collation under which the given values are compared with each other.
func (eb *Builder) Folder(values ...*Expr) value.Folder {
	common := noCollation
	for _, e := range values {
		if e.Kind != value.Text || e.Collation == noCollation {
			continue
		}
		if common != noCollation && common != e.Collation {
			eb.RefuseUnder(diag.SQLite, e.Name, "comparing columns of different collations")
		}
		common = max(common, e.Collation)
	}
	if common == caseInsensitive || common == noCollation && eb.Semantics.DerivesCollations {
		return eb.Semantics.Fold
	}
	return nil
}

// FoldedKey returns e as a key for sorting or grouping.
func (eb *Builder) FoldedKey(e *Expr) *Expr {
	fold := eb.Folder(e)
	if fold == nil || e.Kind != value.Text {
		return e
	}
	key := *e
	key.Eval = func(f *Frame) value.Value { return fold.Fold(e.Eval(f)) }
	return &key
}
