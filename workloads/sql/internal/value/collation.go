package value

import (
	"strings"

	"golang.org/x/text/unicode/norm"
)

// Folder maps a string to the form in which a collation compares it. A nil Folder leaves it unchanged.
type Folder func(string) string

// Fold returns a string in its folded form, and any other value unchanged.
func (f Folder) Fold(v Value) Value {
	if f != nil && v.kind == Text {
		v.s = f(v.s)
	}
	return v
}

// Equal reports whether two values are equal under the collation.
func (f Folder) Equal(a, b Value) bool { return Equal(CoercePair(f.Fold(a), f.Fold(b))) }

// FoldText implements MySQL's default collations, which ignore case and the accents of Latin letters.
func FoldText(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= 0x300 && r <= 0x36f { // combining diacritical marks
			return -1
		}
		return r
	}, norm.NFD.String(strings.ToUpper(s)))
}

// FoldASCII implements SQLite's collation NOCASE.
func FoldASCII(s string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'A' && r <= 'Z' {
			return r + 'a' - 'A'
		}
		return r
	}, s)
}
