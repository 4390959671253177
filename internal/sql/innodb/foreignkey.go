package innodb

import (
	"cmp"
	"slices"

	"interleave/internal/sql/catalog"
	"interleave/internal/sql/diag"
	"interleave/internal/sql/exec"
	"interleave/internal/sql/expr"
	"interleave/internal/sql/indexop"
	"interleave/internal/sql/plan"
	"interleave/internal/sql/value"
	"interleave/txnproto"
)

// InnoDB checks a foreign key as it writes the index record that holds the key's columns, and
// locks only index records, in share mode.

const (
	rowIsReferenced diag.Code = "1451"
	noReferencedRow diag.Code = "1452"

	innodbCascadeDepth = 15
)

// requireParents locks the parents of the foreign keys that an index serves.
func (w *innodbWriter) requireParents(x *catalog.Index, row []value.Value) {
	if w.server.checksKeysFirst {
		return
	}
	for _, f := range x.Table.Refers {
		if cmp.Or(f.ChildIndex(), &x.Table.Key) == x {
			w.requireParent(f, row)
		}
	}
}

// enforceKeysFirst enforces all foreign keys for a row that is about to change, if the server does
// that. old is nil for an insert, and row for a delete.
func (w *innodbWriter) enforceKeysFirst(t *catalog.Table, old, row []value.Value) {
	if !w.server.checksKeysFirst {
		return
	}
	for _, f := range t.Refers {
		if row != nil && (old == nil || value.Differ(old, row, f.Columns)) && !(f.To == t && f.Links(row, row)) {
			w.requireParent(f, row)
		}
	}
	if old != nil {
		for _, e := range exec.ParentEvents(t, old, row) {
			w.applyAction(e)
		}
	}
}

func (w *innodbWriter) requireParent(f *catalog.Reference, row []value.Value) {
	if f.Exempt(row) || f == w.cascading {
		return
	}
	target, ok := f.Target(row)
	op := txnproto.Op{Kind: txnproto.ReadForUpdate, Key: target, Strength: txnproto.ForKeyShare, Newest: true}
	if op.Index = access(f.Index, indexop.ForeignKey, 0); !ok || !w.access.Do(op).Row.Exists {
		panic(f.MissingParent(noReferencedRow))
	}
}

// applyToChildren enforces the foreign keys that reference an index, after old has left it.
func (w *innodbWriter) applyToChildren(x *catalog.Index, old, row []value.Value) {
	if w.server.checksKeysFirst {
		return
	}
	for _, e := range exec.ParentEvents(x.Table, old, row) {
		if e.Index == x {
			w.applyAction(e)
		}
	}
}

func (w *innodbWriter) applyAction(e exec.KeyEvent) {
	// InnoDB treats SET DEFAULT and a self-referential ON UPDATE action as RESTRICT.
	restricts := !e.Action().Writes() || e.Action() == catalog.SetDefault || e.Row != nil && e.From == e.To
	w.eachChild(e, func(key txnproto.Key) {
		if restricts {
			panic(e.StillReferenced(rowIsReferenced))
		}
		w.cascade(e, key)
	})
}

// eachChild locks the index records of an event's children, and calls do with the key of each row.
func (w *innodbWriter) eachChild(e exec.KeyEvent, do func(txnproto.Key)) {
	p := &plan.Path{Table: e.From, Index: &e.From.Key}
	if x := e.ChildIndex(); x != nil { // there is none while the schema loads
		p.Index = x
		for _, at := range e.Index.Columns {
			p.Equal = append(p.Equal, []*expr.Expression{expr.Fixed(e.Old[at])})
		}
	}
	w.run.NoteAccess(p)
	for _, keys := range p.Intervals(nil) {
		op := txnproto.Op{Kind: txnproto.Scan, Key: keys.First, End: keys.End, Limit: 1, Strength: txnproto.ForKeyShare, Newest: true}
		for op.Index = access(p.Index, indexop.ForeignKey, 0); op.Key < keys.End; {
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
func (w *innodbWriter) references(e exec.KeyEvent, key txnproto.Key) bool {
	row := w.access.ReadNewest(key)
	if !row.Exists {
		return false
	}
	child := w.db.ColumnsOf(e.From, &row)
	target, ok := e.Target(child)
	parent, _ := e.Index.Entry(w.db.Catalog, e.Old, 0)
	return !e.Exempt(child) && ok && target == parent
}

// cascade applies CASCADE or SET NULL to one child.
func (w *innodbWriter) cascade(e exec.KeyEvent, key txnproto.Key) {
	if w.keys.Depth+1 == innodbCascadeDepth {
		diag.Raise(diag.LimitExceeded, "foreign key %q cascades through more than the limit of %d levels", e.Name, w.keys.Depth)
	}
	locked := w.access.Do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: key, Strength: txnproto.ForUpdate, Index: access(&e.From.Key, indexop.Lookup, 0)}).Row
	if !locked.Exists { // it is being deleted further up the cascade
		return
	}
	w.keys.Cascaded = true
	w.run.Examined++
	w.run.CheckExamined(w.run.Examined)
	outer := w.cascading
	w.keys.Depth, w.cascading = w.keys.Depth+1, e.Reference
	if old := w.db.ColumnsOf(e.From, &locked); e.Row == nil && e.Action() == catalog.Cascade {
		w.innodbDelete(e.From, key, old)
	} else {
		w.innodbUpdate(e.From, key, old, w.keys.Redirected(e, old))
	}
	w.keys.Depth, w.cascading = w.keys.Depth-1, outer
}
