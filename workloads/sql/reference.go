package sql

import (
	"cmp"
	"slices"

	"github.com/pgplex/pgparser/nodes"

	"interleave/txnproto"
)

// reference is a foreign key from a child table to a parent table.
type reference struct {
	name               string
	from, to           *table
	columns            []int
	index              *index // of the referenced columns
	onDelete, onUpdate action
	deferred           bool // INITIALLY DEFERRED
}

// action is a referential action, encoded as in the parse tree.
type action byte

const (
	noAction   action = 'a'
	restrict   action = 'r'
	cascade    action = 'c'
	setNull    action = 'n'
	setDefault action = 'd'
)

func (a action) writes() bool { return a != noAction && a != restrict }

// refer adds a foreign key. While checks are off, and in SQLite if the parent does not exist yet, it
// takes effect later and existing rows are not validated.
func (c *ddlCompiler) refer(t *table, k *nodes.Constraint, at int, name func(string) string) {
	d := c.db
	if !d.declared.unchecked && (!c.rules.BindsForeignKeysLate || d.table(k.Pktable.Relname) != nil) {
		c.addReference(t, k, at, name)
		return
	}
	k.SkipValidation = true
	d.declared.pending = append(d.declared.pending, func() {
		if d.table(t.name) == t {
			c.addReference(t, k, at, name)
		}
	})
}

// suspendReferences stops the checks of all foreign keys, as a dump does before it loads its rows.
func (d *catalogDB) suspendReferences() {
	d.declared.unchecked = true
	for _, t := range d.tables {
		for _, f := range t.refers {
			d.declared.pending = append(d.declared.pending, func() {
				if d.table(t.name) == t {
					f.resume(d)
				}
			})
		}
		t.refers, t.referred = nil, nil
	}
}

func (f *reference) resume(d *catalogDB) {
	if d.table(f.to.name) != f.to {
		raise(NotSupported, "dropping table %q, which foreign key %q references, is not supported", f.to.name, f.name)
	}
	f.from.refers = append(f.from.refers, f)
	f.to.referred = append(f.to.referred, f)
}

// resumeReferences puts the pending foreign keys into effect.
func (d *catalogDB) resumeReferences() (err *Error) {
	defer func() {
		if err != nil { // its position is in another statement
			err.At, err.Text = -1, "in a foreign key: "+err.Text
		}
	}()
	defer catch(&err)
	pending := d.declared.pending
	d.declared.unchecked, d.declared.pending = false, nil
	for _, add := range pending {
		add()
	}
	return nil
}

func (c *ddlCompiler) addReference(t *table, k *nodes.Constraint, at int, name func(string) string) {
	f := &reference{from: t, to: c.lookup.tableNamed(k.Pktable)}
	f.columns = []int{at}
	if at < 0 {
		f.columns = c.lookup.columnsNamed(t, names(k.FkAttrs))
	}
	f.name = name("_fkey")
	if at < 0 && k.Conname == "" {
		f.name = t.name + "_" + t.columns[f.columns[0]].name + "_fkey"
	}
	to := f.to.key.columns
	if k.PkAttrs != nil {
		to = c.lookup.columnsNamed(f.to, names(k.PkAttrs))
	}
	for _, x := range append([]*index{&f.to.key}, f.to.indexes...) {
		if x.unique && x.where == nil && slices.Equal(x.columns, to) && len(to) > 0 {
			f.index = x
			break
		}
	}
	c.refuseIf(f.index == nil && c.rules.AllowsNonUniqueParents, f.to.name, "a foreign key to columns that are not a unique key")
	if f.index == nil || len(to) != len(f.columns) {
		c.fail(InvalidForeignKey, f.to.name, "there is no unique constraint matching given keys for referenced table %q", f.to.name)
	}
	c.referenceOptions(f, k)
	if !k.SkipValidation {
		c.validateReference(f)
	}
	f.resume(c.db.catalogDB)
}

func (c *ddlCompiler) referenceOptions(f *reference, k *nodes.Constraint) {
	switch {
	case k.FkMatchtype == 'p':
		c.beyond("match", "MATCH PARTIAL")
	case k.FkDelsetcols.Len() > 0:
		c.beyond("set", "ON DELETE SET with a column list")
	}
	f.onDelete, f.onUpdate = cmp.Or(action(k.FkDelaction), noAction), cmp.Or(action(k.FkUpdaction), noAction)
	f.deferred = k.Initdeferred
}

// FinishSchema puts the pending foreign keys into effect, and applies a dialect's rules to the complete
// schema. Statements that were prepared earlier do not use the indexes that this adds.
func (d *frontDatabase) FinishSchema(dialect frontDialect) (err *Error) {
	defer catch(&err)
	if err := d.resumeReferences(); err != nil {
		return err
	}
	dialect.FinishSchema(d)
	d.rebuildIndexes()
	return nil
}

// rebuildIndexes restores the key order of the secondary indexes that have run out of labels.
func (d *catalogDB) rebuildIndexes() {
	for _, r := range d.ranges {
		if r.index != nil && len(r.index.labels.counts) > 0 {
			d.rebuildIndex(r.index)
		}
	}
}

// childPath is the access path to the rows that may reference parent.
func (f *reference) childPath(parent []Value) *path {
	var bounds []bound
	for i, at := range f.columns {
		bounds = append(bounds, bound{column: at, op: "=", values: []*expression{fixed(parent[f.index.columns[i]])}})
	}
	p, _ := pathTo(&part{table: f.from}, 0, bounds, 0)
	return p
}

// exempt reports whether a child has a null in the foreign key, and so needs no parent.
func (f *reference) exempt(child []Value) bool {
	return slices.ContainsFunc(f.columns, func(at int) bool { return child[at].IsNull() })
}

// target returns the key in f.index that a child references, or false if no parent can match.
func (f *reference) target(child []Value) (txnproto.Key, bool) {

	values := make([]Value, len(f.columns))
	for i, at := range f.columns {
		var ok bool
		if values[i], ok = f.index.fit(i, child[at]); !ok {
			return 0, false
		}
	}
	return f.index.at(values).first, true
}

// links reports whether child references parent.
func (f *reference) links(child, parent []Value) bool {
	for i, at := range f.columns {
		if child[at].IsNull() || !equal(child[at], parent[f.index.columns[i]]) {
			return false
		}
	}
	return true
}

func (f *reference) missingParent(code Code) *Error {
	return errorf(code, "insert or update on table %q violates foreign key constraint %q", f.from.name, f.name)
}

func (f *reference) stillReferenced(code Code) *Error {
	return errorf(code, "update or delete on table %q violates foreign key constraint %q on table %q", f.to.name, f.name, f.from.name)
}
