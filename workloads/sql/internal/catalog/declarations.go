package catalog

import (
	"github.com/pgplex/pgparser/nodes"

	"interleave/workloads/sql/internal/ast"
	"interleave/workloads/sql/internal/value"
)

// declarations holds what a schema has declared besides tables and sequences, and the state of loading it.
type declarations struct {
	Enums        map[string]*value.Domain
	Views        map[string]bool   // views are skipped, and refused where they are used
	SkippedTypes map[string]string // maps a skipped type's name to "type" or "domain"; using it is refused
	Collations   map[*Table]string // each table's default collation; the key nil holds the database's

	Functions     map[string]bool // names of stored functions; DROP keeps a name, as an overload may remain
	EventTriggers []string
	RefusedTypes  map[string]bool

	Schema             string   // the first in the search_path of the schema file, or ""
	Loading            bool     // a schema file is being loaded
	ForeignKeysOff     bool     // foreign-key checks are turned off
	ForeignKeysPragma  bool     // the schema's last PRAGMA foreign_keys turned them on
	PendingForeignKeys []func() // each function puts a postponed foreign key into effect
	KeepZeros          bool     // sql_mode has NO_AUTO_VALUE_ON_ZERO
}

// Put sets a key of a map, which it allocates if necessary.
func Put[K comparable, V any](m *map[K]V, key K, v V) {
	if *m == nil {
		*m = map[K]V{}
	}
	(*m)[key] = v
}

func (d *declarations) NoteView(name string) { Put(&d.Views, name, true) }

// SetCollation sets the default collation of a table. It does nothing if o is nil.
func (d *declarations) SetCollation(t *Table, o *nodes.DefElem) {
	if o != nil {
		Put(&d.Collations, t, ast.OptionText(o))
	}
}
