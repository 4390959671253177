package catalog

import (
	"slices"

	"interleave/internal/sql/diag"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// Reference is a foreign key from a child table to a parent table.
type Reference struct {
	Name               string
	From, To           *Table
	Columns            []int
	Index              *Index // of the referenced columns
	OnDelete, OnUpdate Action
	Deferred           bool // INITIALLY DEFERRED
}

// Action is a referential action, encoded as in the parse tree.
type Action byte

const (
	NoAction   Action = 'a'
	restrict   Action = 'r'
	Cascade    Action = 'c'
	SetNull    Action = 'n'
	SetDefault Action = 'd'
)

func (a Action) Writes() bool { return a != NoAction && a != restrict }

// Exempt reports whether a child has a null in the foreign key, and so needs no parent.
func (f *Reference) Exempt(child []value.Value) bool {
	return slices.ContainsFunc(f.Columns, func(at int) bool { return child[at].IsNull() })
}

// Target returns the key in f.index that a child references, or false if no parent can match.
func (f *Reference) Target(child []value.Value) (txnproto.Key, bool) {
	values := make([]value.Value, len(f.Columns))
	for i, at := range f.Columns {
		var ok bool
		if values[i], ok = f.Index.Fit(i, child[at]); !ok {
			return 0, false
		}
	}
	return f.Index.At(values).First, true
}

// Links reports whether child references parent.
func (f *Reference) Links(child, parent []value.Value) bool {
	for i, at := range f.Columns {
		if child[at].IsNull() || !value.Equal(child[at], parent[f.Index.Columns[i]]) {
			return false
		}
	}
	return true
}

// ChildIndex returns the first index that starts with the columns of a foreign key, or nil.
func (f *Reference) ChildIndex() *Index {
	for x := range f.From.AllIndexes {
		if x.Where == nil && len(x.Columns) >= len(f.Columns) && slices.Equal(x.Columns[:len(f.Columns)], f.Columns) {
			return x
		}
	}
	return nil
}

func (f *Reference) MissingParent(code diag.Code) *diag.Error {
	return diag.Errorf(code, "insert or update on table %q violates foreign key constraint %q", f.From.Name, f.Name)
}

func (f *Reference) StillReferenced(code diag.Code) *diag.Error {
	return diag.Errorf(code, "update or delete on table %q violates foreign key constraint %q on table %q", f.To.Name, f.Name, f.From.Name)
}

func (f *Reference) OrderingAdvice() string {
	return "lock the referencing rows of " + f.From.Name + " first, ordered by a unique key"
}

func (d *Catalog) Orphan(f *Reference, child txnproto.Key) *diag.Error {
	return diag.Errorf(diag.ForeignKeyViolation, "row %s violates foreign key constraint %q", d.RowName(child), f.Name)
}

// SuspendReferences stops the checks of all foreign keys, as a dump does before it loads its rows.
func (d *Catalog) SuspendReferences() {
	d.Declared.Unchecked = true
	for _, t := range d.Tables {
		for _, f := range t.Refers {
			d.Declared.Pending = append(d.Declared.Pending, func() {
				if d.Table(t.Name) == t {
					f.Resume(d)
				}
			})
		}
		t.Refers, t.Referred = nil, nil
	}
}

func (f *Reference) Resume(d *Catalog) {
	if d.Table(f.To.Name) != f.To {
		diag.Raise(diag.NotSupported, "dropping table %q, which foreign key %q references, is not supported", f.To.Name, f.Name)
	}
	f.From.Refers = append(f.From.Refers, f)
	f.To.Referred = append(f.To.Referred, f)
}

// ResumeReferences puts the pending foreign keys into effect.
func (d *Catalog) ResumeReferences() (err *diag.Error) {
	defer func() {
		if err != nil { // its position is in another statement
			err.At, err.Text = -1, "in a foreign key: "+err.Text
		}
	}()
	defer diag.Catch(&err)
	pending := d.Declared.Pending
	d.Declared.Unchecked, d.Declared.Pending = false, nil
	for _, add := range pending {
		add()
	}
	return nil
}
