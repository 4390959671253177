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
func (r *running) requireParents(x *index, row []Value) {
	if r.checksKeysFirst() {
		return
	}
	for _, f := range x.table.refers {
		if cmp.Or(f.childIndex(), &x.table.key) == x {
			r.requireParent(f, row)
		}
	}
}

// enforceKeysFirst enforces all foreign keys for a row that is about to change, if the server does
// that. old is nil for an insert, and row for a delete.
func (r *running) enforceKeysFirst(t *table, old, row []Value) {
	if !r.checksKeysFirst() {
		return
	}
	for _, f := range t.refers {
		if row != nil && (old == nil || differ(old, row, f.columns)) && !(f.to == t && f.links(row, row)) {
			r.requireParent(f, row)
		}
	}
	if old != nil {
		for _, e := range t.parentEvents(old, row) {
			r.applyAction(e)
		}
	}
}

func (r *running) requireParent(f *reference, row []Value) {
	if f.exempt(row) || f == r.cascading {
		return
	}
	target, ok := f.target(row)
	op := txnproto.Op{Kind: txnproto.ReadForUpdate, Key: target, Strength: txnproto.ForKeyShare, Newest: true}
	if op.Index = f.index.access(indexop.ForeignKey, 0); !ok || !r.do(op).Row.Exists {
		panic(f.missingParent(InnoDB))
	}
}

// applyToChildren enforces the foreign keys that reference an index, after old has left it.
func (r *running) applyToChildren(x *index, old, row []Value) {
	if r.checksKeysFirst() {
		return
	}
	for _, e := range x.table.parentEvents(old, row) {
		if e.index == x {
			r.applyAction(e)
		}
	}
}

func (r *running) applyAction(e keyEvent) {
	// InnoDB treats SET DEFAULT and a self-referential ON UPDATE action as RESTRICT.
	restricts := !e.action().writes() || e.action() == setDefault || e.row != nil && e.from == e.to
	r.eachChild(e, func(key txnproto.Key) {
		if restricts {
			panic(e.stillReferenced(InnoDB))
		}
		r.cascade(e, key)
	})
}

// eachChild locks the index records of an event's children, and calls do with the key of each row.
func (r *running) eachChild(e keyEvent, do func(txnproto.Key)) {
	p := &path{table: e.from, index: &e.from.key}
	if x := e.childIndex(); x != nil { // there is none while the schema loads
		p.index = x
		for _, at := range e.index.columns {
			p.equal = append(p.equal, []*expression{fixed(e.old[at])})
		}
	}
	r.noteAccess(p)
	for _, keys := range p.intervals(nil) {
		op := txnproto.Op{Kind: txnproto.Scan, Key: keys.first, End: keys.end, Limit: 1, Strength: txnproto.ForKeyShare, Newest: true}
		for op.Index = p.index.access(indexop.ForeignKey, 0); op.Key < keys.end; {
			rows := r.do(op).Rows
			at := slices.IndexFunc(rows, func(r txnproto.Row) bool { return r.Exists })
			if at < 0 {
				break
			}
			key := rows[at].Key
			if op.Key = key + 1; !p.index.primary() {
				key = txnproto.Key(rows[at].Value)
			}
			if p.equal != nil && p.index.ordered() || r.references(e, key) {
				do(key)
			}
		}
	}
}

// references reports whether a row is a child of the event's parent.
func (r *running) references(e keyEvent, key txnproto.Key) bool {
	row := r.readNewest(key)
	if !row.Exists {
		return false
	}
	child := r.db.columnsOf(e.from, &row)
	target, ok := e.target(child)
	parent, _ := e.index.entry(r.db, e.old, 0)
	return !e.exempt(child) && ok && target == parent
}

// cascade applies CASCADE or SET NULL to one child.
func (r *running) cascade(e keyEvent, key txnproto.Key) {
	if r.depth+1 == innodbCascadeDepth {
		raise(LimitExceeded, "foreign key %q cascades through more than the limit of %d levels", e.name, r.depth)
	}
	locked := r.do(txnproto.Op{Kind: txnproto.ReadForUpdate, Key: key, Strength: txnproto.ForUpdate, Index: e.from.key.access(indexop.Lookup, 0)}).Row
	if !locked.Exists { // it is being deleted further up the cascade
		return
	}
	r.cascaded = true
	r.examined++
	r.checkExamined(r.examined)
	outer := r.cascading
	r.depth, r.cascading = r.depth+1, e.reference
	if old := r.db.columnsOf(e.from, &locked); e.row == nil && e.action() == cascade {
		r.innodbDelete(e.from, key, old)
	} else {
		r.innodbUpdate(e.from, key, old, r.redirected(e, old))
	}
	r.depth, r.cascading = r.depth-1, outer
}
