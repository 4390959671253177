package catalog

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/internal/sql/ast"
	"interleave/internal/sql/value"
)

// declarations is what a schema has declared besides tables and sequences.
type declarations struct {
	Enums        map[string]*value.Domain
	Views        map[string]bool   // skipped, and refused where they are used
	SkippedTypes map[string]string // likewise; the values are "type" and "domain"
	Collations   map[*Table]string // defaults; the key nil is the database

	Functions     map[string]bool // the names of stored ones, even if dropped: another may have the same
	EventTriggers []string
	RefusedTypes  map[string]bool

	Loading            bool     // Exec is running
	ForeignKeysOff     bool     // foreign-key checks are off
	PendingForeignKeys []func() // each puts a foreign key into effect
	KeepZeros          bool     // sql_mode has NO_AUTO_VALUE_ON_ZERO
}

func Put[K comparable, V any](m *map[K]V, key K, text V) {
	if *m == nil {
		*m = map[K]V{}
	}
	(*m)[key] = text
}

func (d *declarations) NoteView(name string) { Put(&d.Views, name, true) }

// SetCollation does nothing if o is nil.
func (d *declarations) SetCollation(t *Table, o *nodes.DefElem) {
	if o != nil {
		Put(&d.Collations, t, ast.OptionText(o))
	}
}
