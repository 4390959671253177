package sql

import (
	"cmp"
	"slices"

	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// InnoDB checks a foreign key as it writes the index record that holds the key's columns, and
// locks only index records, in share mode.

const (
	rowIsReferenced Code = "1451"
	noReferencedRow Code = "1452"

	innodbCascadeDepth = 15
)

// requireParents locks the parents of the foreign keys that an index serves.
func (w *innodbWriter) requireParents(x *index, row []Value) {
	if w.server.checksKeysFirst {
		return
	}
	for _, f := range x.table.refers {
		if cmp.Or(f.childIndex(), &x.table.key) == x {
			w.requireParent(f, row)
		}
	}
}

// enforceKeysFirst enforces all foreign keys for a row that is about to change, if the server does
// that. old is nil for an insert, and row for a delete.
func (w *innodbWriter) enforceKeysFirst(t *table, old, row []Value) {
	if !w.server.checksKeysFirst {
		return
	}
	for _, f := range t.refers {
		if row != nil && (old == nil || differ(old, row, f.columns)) && !(f.to == t && f.links(row, row)) {
			w.requireParent(f, row)
		}
	}
	if old != nil {
		for _, e := range t.parentEvents(old, row) {
			w.applyAction(e)
		}
	}
}

func (w *innodbWriter) requireParent(f *reference, row []Value) {
	if f.exempt(row) || f == w.cascading {
		return
	}
	target, ok := f.target(row)
	op := txnproto.Op{Kind: txnproto.ReadForUpdate, Key: target, Strength: txnproto.ForKeyShare, Newest: true}
	if op.Index = f.index.access(indexop.ForeignKey, 0); !ok || !w.access.do(op).Row.Exists {
		panic(f.missingParent(noReferencedRow))
	}
}

// applyToChildren enforces the foreign keys that reference an index, after old has left it.
func (w *innodbWriter) applyToChildren(x *index, old, row []Value) {
	if w.server.checksKeysFirst {
		return
	}
	for _, e := range x.table.parentEvents(old, row) {
		if e.index == x {
			w.applyAction(e)
		}
	}
}

func (w *innodbWriter) applyAction(e keyEvent) {
	// InnoDB treats SET DEFAULT and a self-referential ON UPDATE action as RESTRICT.
	restricts := !e.action().writes() || e.action() == setDefault || e.row != nil && e.from == e.to
	w.eachChild(e, func(key txnproto.Key) {
		if restricts {
			panic(e.stillReferenced(rowIsReferenced))
		}
		w.cascade(e, key)
	})
}

// eachChild locks the index records of an event's children, and calls do with the key of each row.
func (w *innodbWriter) eachChild(e keyEvent, do func(txnproto.Key)) {
	p := &path{table: e.from, index: &e.from.key}
	if x := e.childIndex(); x != nil { // there is none while the schema loads
		p.index = x
		for _, at := range e.index.columns {
			p.equal = append(p.equal, []*expression{fixed(e.old[at])})
		}
	}
	w.run.noteAccess(p)
	for _, keys := range p.intervals(nil) {
		op := txnproto.Op{Kind: txnproto.Scan, Key: keys.first, End: keys.end, Limit: 1, Strength: txnproto.ForKeyShare, Newest: true}
		for op.Index = p.index.access(indexop.ForeignKey, 0); op.Key < keys.end; {
			rows := w.access.do(op).Rows
			at := slices.IndexFunc(rows, func(r txnproto.Row) bool { return r.Exists })
			if at < 0 {
				break
			}
			key := rows[at].Key
			if op.Key = key + 1; !p.index.primary() {
				key = txnproto.Key(rows[at].Value)
			}
			if p.equal != nil && p.index.ordered() || w.references(e, key) {
				do(key)
			}
		}
	}
}

// references reports whether a row is a child of the event's parent.
func (w *innodbWriter) references(e keyEvent, key txnproto.Key) bool {
	row := w.access.readNewest(key)
	if !row.Exists {
		return false
	}
	child := w.db.columnsOf(e.from, &row)
	target, ok := e.target(child)
	parent, _ := e.index.entry(w.db.catalogDB, e.old, 0)
	return !e.exempt(child) && ok && target == parent
}

// cascade applies CASCADE or SET NULL to one child.
func (w *innodbWriter) cascade(e keyEvent, key txnproto.Key) {
	if w.keys.depth+1 == innodbCascadeDepth {
		raise(LimitExceeded, "foreign key %q cascades through more than the limit of %d levels", e.name, w.keys.depth)
	}
	locked := w.access.do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: key, Strength: txnproto.ForUpdate, Index: e.from.key.access(indexop.Lookup, 0)}).Row
	if !locked.Exists { // it is being deleted further up the cascade
		return
	}
	w.keys.cascaded = true
	w.run.examined++
	w.run.checkExamined(w.run.examined)
	outer := w.cascading
	w.keys.depth, w.cascading = w.keys.depth+1, e.reference
	if old := w.db.columnsOf(e.from, &locked); e.row == nil && e.action() == cascade {
		w.innodbDelete(e.from, key, old)
	} else {
		w.innodbUpdate(e.from, key, old, w.keys.redirected(e, old))
	}
	w.keys.depth, w.cascading = w.keys.depth-1, outer
}
