package catalog

import (
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/value"
)

// ForeignKey is a foreign key from a child table to a parent table.
type ForeignKey struct {
	Name               string
	Child, Parent      *Table
	Columns            []int
	Index              *Index // the unique index on the referenced columns
	OnDelete, OnUpdate Action
	Deferrable         bool
	Deferred           bool // INITIALLY DEFERRED
}

// Action is a referential action, encoded as in the parse tree.
type Action byte

// The referential actions.
const (
	NoAction   Action = 'a'
	restrict   Action = 'r'
	Cascade    Action = 'c'
	SetNull    Action = 'n'
	SetDefault Action = 'd'
)

// Writes reports whether the action changes or deletes the child rows.
func (a Action) Writes() bool { return a != NoAction && a != restrict }

// HasNull reports whether a child has a null in the foreign key, and so needs no parent.
func (f *ForeignKey) HasNull(child []value.Value) bool {
	return slices.ContainsFunc(f.Columns, func(at int) bool { return child[at].IsNull() })
}

// ParentKey returns the key in f.Index that a child row references, or false if no parent can match.
func (f *ForeignKey) ParentKey(child []value.Value) (txnproto.Key, bool) {
	values := make([]value.Value, len(f.Columns))
	for i, at := range f.Columns {
		var ok bool
		if values[i], ok = f.Index.SearchKey(i, child[at]); !ok {
			return 0, false
		}
	}
	return f.Index.KeysOf(values).First, true
}

// References reports whether a child row references a parent row.
func (f *ForeignKey) References(child, parent []value.Value) bool {
	for i, at := range f.Columns {
		if child[at].IsNull() || !value.Equal(child[at], parent[f.Index.Columns[i]]) {
			return false
		}
	}
	return true
}

// ChildIndex returns the first index that starts with the columns of a foreign key, or nil.
func (f *ForeignKey) ChildIndex() *Index {
	for x := range f.Child.AllIndexes {
		if x.Where == nil && len(x.Columns) >= len(f.Columns) && slices.Equal(x.Columns[:len(f.Columns)], f.Columns) {
			return x
		}
	}
	return nil
}

// MissingParentError returns the error for a child row that references no parent.
func (f *ForeignKey) MissingParentError(code diag.Code) *diag.Error {
	return diag.Errorf(code, "insert or update on table %q violates foreign key constraint %q", f.Child.Name, f.Name)
}

// StillReferencedError returns the error for removing a key that a child row references.
func (f *ForeignKey) StillReferencedError(code diag.Code) *diag.Error {
	return diag.Errorf(code, "update or delete on table %q violates foreign key constraint %q on table %q", f.Parent.Name, f.Name, f.Child.Name)
}

// OrderingAdvice tells the user how to make a cascade lock its rows in a fixed order.
func (f *ForeignKey) OrderingAdvice() string {
	return "lock the referencing rows of " + f.Child.Name + " first, ordered by a unique key"
}

// OrphanError returns the error for an existing child row that violates a foreign key.
func (d *Catalog) OrphanError(f *ForeignKey, child txnproto.Key) *diag.Error {
	return diag.Errorf(diag.ForeignKeyViolation, "row %s violates foreign key constraint %q", d.RowName(child), f.Name)
}

// SuspendForeignKeys stops the checks of all foreign keys, as a dump does before it loads its rows.
func (d *Catalog) SuspendForeignKeys() {
	d.Declared.ForeignKeysOff, d.Declared.ForeignKeysPragma = true, false
	for _, t := range d.Tables {
		for _, f := range t.ForeignKeys {
			d.Declared.PendingForeignKeys = append(d.Declared.PendingForeignKeys, func() {
				if d.Table(t.Name) == t {
					f.Resume(d)
				}
			})
		}
		t.ForeignKeys, t.ReferencedBy = nil, nil
	}
}

// Resume puts the foreign key into effect. It raises a refusal if the parent table has been dropped.
func (f *ForeignKey) Resume(d *Catalog) {
	if d.Table(f.Parent.Name) != f.Parent {
		diag.Raise(diag.NotSupported, "dropping table %q, which foreign key %q references, is not supported", f.Parent.Name, f.Name)
	}
	f.Child.ForeignKeys = append(f.Child.ForeignKeys, f)
	f.Parent.ReferencedBy = append(f.Parent.ReferencedBy, f)
}

// ResumeForeignKeys puts the pending foreign keys into effect.
func (d *Catalog) ResumeForeignKeys() (err *diag.Error) {
	defer func() {
		if err != nil { // the error's position refers to an earlier statement
			err.At, err.Text = -1, "in a foreign key: "+err.Text
		}
	}()
	defer diag.Catch(&err)
	pending := d.Declared.PendingForeignKeys
	d.Declared.ForeignKeysOff, d.Declared.PendingForeignKeys = false, nil
	for _, add := range pending {
		add()
	}
	return nil
}
