package sql

import "github.com/pgplex/pgparser/nodes"

// declarations is what a schema has declared besides tables and sequences.
type declarations struct {
	enums        map[string]*domain
	views        map[string]bool   // skipped, and refused where they are used
	skippedTypes map[string]string // likewise; the values are "type" and "domain"
	collations   map[*table]string // defaults; the key nil is the database

	functions     map[string]bool // the names of stored ones, even if dropped: another may have the same
	eventTriggers []string
	refusedTypes  map[string]bool

	loading   bool     // Exec is running
	unchecked bool     // foreign-key checks are off
	pending   []func() // each puts a foreign key into effect
	keepZeros bool     // sql_mode has NO_AUTO_VALUE_ON_ZERO

}

func put[K comparable, V any](m *map[K]V, key K, value V) {
	if *m == nil {
		*m = map[K]V{}
	}
	(*m)[key] = value
}

func (d *declarations) noteView(name string) { put(&d.views, name, true) }

// setCollation does nothing if o is nil.
func (d *declarations) setCollation(t *table, o *nodes.DefElem) {
	if o != nil {
		put(&d.collations, t, optionText(o))
	}
}

// option returns the last attribute of that name in a table or column definition, or nil.
func option(l *nodes.List, name string) (found *nodes.DefElem) {
	for _, n := range items(l) {
		if o, ok := n.(*nodes.DefElem); ok && o.Defname == name {
			found = o
		}
	}
	return found
}

func optionText(o *nodes.DefElem) string {
	if o == nil {
		return ""
	}
	return argument(&nodes.A_Const{Val: o.Arg})
}
