package innodb

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/indexop"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/exec"
	"interleave/workloads/sql/internal/expr"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// InnoDB checks a foreign key as it writes the index record that holds the key's columns, and
// locks only index records, in share mode.

const (
	rowIsReferenced diag.Code = "1451"
	noReferencedRow diag.Code = "1452"

	maxCascadeDepth = 15
)

// requireParents checks and locks the parent rows of the foreign keys that use an index.
func (w *writer) requireParents(x *catalog.Index, row []value.Value) {
	if w.server.checksKeysFirst {
		return
	}
	for _, f := range x.Table.ForeignKeys {
		if cmp.Or(f.ChildIndex(), &x.Table.Key) == x {
			w.requireParent(f, row)
		}
	}
}

// enforceKeysFirst enforces all foreign keys for a row that is about to change, if the server checks them before it
// writes the row (server.checksKeysFirst). old is nil for an insert, and row is nil for a delete.
func (w *writer) enforceKeysFirst(t *catalog.Table, old, row []value.Value) {
	if !w.server.checksKeysFirst {
		return
	}
	for _, f := range t.ForeignKeys {
		if row != nil && (old == nil || value.ColumnsDiffer(old, row, f.Columns)) && !(f.Parent == t && f.References(row, row)) {
			w.requireParent(f, row)
		}
	}
	if old != nil {
		for _, e := range exec.ParentEvents(t, old, row) {
			w.applyAction(e)
		}
	}
}

func (w *writer) requireParent(f *catalog.ForeignKey, row []value.Value) {
	if f.HasNull(row) || f == w.cascading {
		return
	}
	target, ok := f.ParentKey(row)
	op := txnproto.Op{Kind: txnproto.ReadForUpdate, Key: target, Strength: txnproto.ForKeyShare, Newest: true}
	if op.Index = describeAccess(f.Index, indexop.ForeignKey, 0); !ok || !w.access.Do(op).Row.Exists {
		panic(f.MissingParentError(noReferencedRow))
	}
}

// applyToChildren enforces the foreign keys that reference index x. It is called after the record of the parent row
// old has been deleted from x.
func (w *writer) applyToChildren(x *catalog.Index, old, row []value.Value) {
	if w.server.checksKeysFirst {
		return
	}
	for _, e := range exec.ParentEvents(x.Table, old, row) {
		if e.Index == x {
			w.applyAction(e)
		}
	}
}

func (w *writer) applyAction(e exec.KeyEvent) {
	// InnoDB treats SET DEFAULT and a self-referential ON UPDATE action as RESTRICT.
	restricts := !e.Action().Writes() || e.Action() == catalog.SetDefault || e.Row != nil && e.Child == e.Parent
	w.eachChild(e, func(key txnproto.Key) {
		if restricts {
			panic(e.StillReferencedError(rowIsReferenced))
		}
		w.cascade(e, key)
	})
}

// eachChild locks the index records of the rows that reference the event's parent, and calls the function do with the
// key of each row.
func (w *writer) eachChild(e exec.KeyEvent, do func(txnproto.Key)) {
	p := &plan.Path{Table: e.Child, Index: &e.Child.Key}
	if x := e.ChildIndex(); x != nil { // the index does not exist yet while the schema loads
		p.Index = x
		for _, at := range e.Index.Columns {
			p.Equal = append(p.Equal, []*expr.Expr{expr.LiteralValue(e.Old[at])})
		}
	}
	w.run.NoteAccess(p)
	for _, keys := range p.KeyRanges(nil) {
		op := txnproto.Op{Kind: txnproto.Scan, Key: keys.First, End: keys.End, Limit: 1, Strength: txnproto.ForKeyShare, Newest: true}
		for op.Index = describeAccess(p.Index, indexop.ForeignKey, 0); op.Key < keys.End; {
			rows := w.access.Do(op).Rows
			at := slices.IndexFunc(rows, func(r txnproto.Row) bool { return r.Exists })
			if at < 0 {
				break
			}
			key := rows[at].Key
			if op.Key = key + 1; !p.Index.Primary() {
				key = txnproto.Key(rows[at].Value)
			}
			if p.Equal != nil && p.Index.Ordered() || w.references(e, key) {
				do(key)
			}
		}
	}
}

// references reports whether a row is a child of the event's parent.
func (w *writer) references(e exec.KeyEvent, key txnproto.Key) bool {
	row := w.access.ReadNewest(key)
	if !row.Exists {
		return false
	}
	child := w.db.ReadRow(e.Child, &row)
	target, ok := e.ParentKey(child)
	parent, _ := e.Index.Entry(w.db.Catalog, e.Old, 0)
	return !e.HasNull(child) && ok && target == parent
}

// cascade applies CASCADE or SET NULL to one child.
func (w *writer) cascade(e exec.KeyEvent, key txnproto.Key) {
	if w.keys.Depth+1 == maxCascadeDepth {
		diag.Raise(diag.LimitExceeded, "foreign key %q cascades through more than the limit of %d levels", e.Name, w.keys.Depth)
	}
	locked := w.access.Do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: key, Strength: txnproto.ForUpdate, Index: describeAccess(&e.Child.Key, indexop.Lookup, 0)}).Row
	if !locked.Exists { // an earlier step of the cascade is deleting the row
		return
	}
	w.keys.Cascaded = true
	w.run.Examined++
	w.run.CheckExamined(w.run.Examined)
	outer := w.cascading
	w.keys.Depth, w.cascading = w.keys.Depth+1, e.ForeignKey
	if old := w.db.ReadRow(e.Child, &locked); e.Row == nil && e.Action() == catalog.Cascade {
		w.deleteRow(e.Child, key, old)
	} else {
		w.updateRow(e.Child, key, old, w.keys.UpdatedChild(e, old))
	}
	w.keys.Depth, w.cascading = w.keys.Depth-1, outer
}
