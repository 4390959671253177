package sql

import (
	"slices"

	"interleave/txnproto"
)

// Foreign keys are enforced at these times:
//
//	            parent lookup, NO ACTION       RESTRICT, CASCADE, SET …
//	PostgreSQL  end of statement, or commit    end of statement
//	SQLite      end of statement, or commit    each row
//
// For InnoDB, see innodbkeys.go.

// keyEvent is a write that a foreign key must check or propagate.
type keyEvent struct {
	*reference
	old []Value      // the parent before the write; nil: a child was written
	row []Value      // the row after the write; nil: it was deleted
	key txnproto.Key // of the child
}

func (e *keyEvent) action() action {
	switch {
	case e.old == nil:
		return noAction
	case e.row == nil:
		return e.onDelete
	default:
		return e.onUpdate
	}
}

// checkParents schedules the checks for a written child: of all foreign keys if old is nil, and
// otherwise of those that changed.
func (fk *keyEnforcer) checkParents(t *table, key txnproto.Key, old, row []Value) {
	for _, f := range t.refers {
		if !f.exempt(row) && (old == nil || differ(old, row, f.columns)) {
			fk.schedule(keyEvent{reference: f, row: row, key: key})
		}
	}
}

// parentEvents lists the foreign keys affected by updating old to row, or deleting it if row is nil.
func (t *table) parentEvents(old, row []Value) []keyEvent {
	var events []keyEvent
	for _, f := range t.referred {
		if row != nil && !differ(old, row, f.index.columns) {
			continue
		}
		if _, ok := f.index.values(old); ok {
			events = append(events, keyEvent{reference: f, old: old, row: row})
		}
	}
	return events
}

func (fk *keyEnforcer) afterParentChange(t *table, old, row []Value) {
	for _, e := range t.parentEvents(old, row) {
		fk.schedule(e)
	}
}

func (fk *keyEnforcer) schedule(e keyEvent) {
	if fk.run.rules.ActsOnEachRow && e.action() != noAction {
		fk.enforce(e, false)
	} else {
		fk.pending = append(fk.pending, e)
	}
}

// enforcePending ends a statement. Referential actions append further events.
func (fk *keyEnforcer) enforcePending() {
	var deferred []keyEvent
	for i := 0; i < len(fk.pending); i++ {
		if e := fk.pending[i]; e.deferred && e.action() == noAction {
			deferred = append(deferred, e)
		} else {
			fk.enforce(e, fk.cascaded || fk.run.rules.ActsOnEachRow)
		}
	}
	fk.run.session.txn.dirtyPages = fk.run.session.txn.dirtyPages || fk.writer.inserted
	if fk.run.session.open {
		fk.run.session.deferred = append(fk.run.session.deferred, deferred...)
	} else if err := fk.enforceDeferred(deferred); err != nil {
		panic(err)
	}
}

func (fk *keyEnforcer) enforceDeferred(events []keyEvent) (err *Error) {
	defer catch(&err)
	for _, e := range events {
		fk.enforce(e, true)
	}
	return nil
}

// enforce handles one event. With stale, later writes may have superseded it.
func (fk *keyEnforcer) enforce(e keyEvent, stale bool) {
	switch {
	case e.old == nil:
		if stale {
			if now := fk.access.readNewest(e.key); !now.Exists || differ(fk.db.columnsOf(e.from, &now), e.row, e.columns) {
				return
			}
		}
		if target, ok := e.target(e.row); !ok || !fk.lockParent(e.reference, target) {
			panic(e.missingParent(ForeignKeyViolation))
		}
	case e.action().writes():
		fk.propagate(e)
		if e.action() == setDefault && !fk.parentReplaced(e) { // the default may be the removed key
			fk.requireNoChildren(e)
		}
	case e.action() == noAction && (stale || e.row != nil || fk.run.engine.SearchesReplacedParent()) && fk.parentReplaced(e):
	default:
		fk.requireNoChildren(e)
	}
}

// parentReplaced reports whether another row now has the key that the event removed.
func (fk *keyEnforcer) parentReplaced(e keyEvent) bool {
	target, _ := e.index.entry(fk.db.catalogDB, e.old, 0)
	return fk.access.do(txnproto.Op{Kind: txnproto.Read, Key: target, Newest: true, SQL: fk.run.engine.SearchFlags(e.index)}).Row.Exists
}

// lockParent locks the parent with the given key in f.index, and reports whether it exists.
func (fk *keyEnforcer) lockParent(f *reference, target txnproto.Key) bool {
	if f.index != &f.to.key { // the row comes first, as it does for writers
		if entry := fk.access.readNewest(target); entry.Exists && !fk.access.lockNewest(txnproto.Key(entry.Value), txnproto.ForKeyShare).Exists {
			return false
		}
	}
	return fk.access.do(txnproto.Op{
		Kind: txnproto.ReadForUpdate, Key: target, Strength: txnproto.ForKeyShare, Newest: true, SQL: fk.run.engine.SearchFlags(f.index),
	}).Row.Exists
}

// children finds the latest committed rows that reference the event's parent.
func (fk *keyEnforcer) children(e keyEvent) []txnproto.Row {
	var all []txnproto.Row
	fk.access.newest = true
	defer func() { fk.access.newest = false }()
	collect := func(row *txnproto.Row) bool {
		if e.links(fk.db.columnsOf(e.from, row), e.old) {
			all = append(all, *row)
		}
		return true
	}
	p := fk.run.engine.ChoosePath(e.childPath(e.old))
	fk.run.noteAccess(p)
	fk.run.engine.ScanChildren(p, collect)
	return all
}

// lockChild locks a child and returns its columns, or nil if it no longer references the parent.
func (fk *keyEnforcer) lockChild(e keyEvent, child *txnproto.Row, s txnproto.Strength) []Value {
	if locked := fk.access.lockNewest(child.Key, s); !locked.Exists || locked.Value != child.Value {
		// A child counts even if the snapshot cannot see it; writing it then fails.
		if *child = fk.access.readNewest(child.Key); !child.Exists {
			return nil
		}
	}
	if row := fk.db.columnsOf(e.from, child); e.links(row, e.old) {
		return row
	}
	return nil
}

func (fk *keyEnforcer) requireNoChildren(e keyEvent) {
	for _, child := range fk.children(e) {
		if fk.lockChild(e, &child, txnproto.ForKeyShare) != nil {
			panic(e.stillReferenced(ForeignKeyViolation))
		}
	}
}

// sqliteCascadeDepth is the nesting depth at which SQLite rejects a referential action.
const sqliteCascadeDepth = 1000

// propagate applies CASCADE, SET NULL or SET DEFAULT to the children.
func (fk *keyEnforcer) propagate(e keyEvent) {
	deletes := e.row == nil && e.action() == cascade
	strength := txnproto.ForUpdate
	if !deletes {
		strength = e.from.updateStrength(e.columns)
	}
	fk.depth++
	children := fk.children(e)
	reorder(fk.run, children)
	for _, child := range children {
		if fk.depth == sqliteCascadeDepth {
			raise(LimitExceeded, "foreign key %q cascades through more than the limit of %d levels", e.name, fk.depth-1)
		}
		var old []Value
		fk.run.lockAt(e.reference, func() { old = fk.lockChild(e, &child, strength) })
		if old == nil {
			continue
		}
		fk.cascaded = true
		fk.run.examined++
		fk.run.checkExamined(fk.run.examined)
		if deletes {
			fk.writer.remove(e.from, child.Key, old)
		} else {
			fk.writer.replace(e.from, foundAt(&child, true), old, fk.redirected(e, old))
		}
	}
	fk.depth--
}

// redirected returns a child with the foreign key that the event's action gives it.
func (fk *keyEnforcer) redirected(e keyEvent, child []Value) []Value {
	row := slices.Clone(child)
	for i, at := range e.columns {
		switch e.action() {
		case cascade:
			row[at] = e.from.columns[at].typ.take(e.row[e.index.columns[i]])
		case setDefault:
			row[at] = e.from.columns[at].defaultValue(fk.run.newFrame(1, nil))
		case setNull:
			row[at] = Value{}
		default:
			panic("sql: the referential action does not write")
		}
	}
	return row
}
