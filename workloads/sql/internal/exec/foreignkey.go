package exec

import (
	"maps"
	"slices"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/catalog"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/plan"
	"interleave/workloads/sql/internal/value"
)

// KeyEnforcer checks foreign keys and runs their referential actions.
type KeyEnforcer struct {
	run    *Run
	db     *Database
	access *Accessor
	writer *Writer

	pending  []KeyEvent // the events to enforce at the end of the statement
	Cascaded bool       // a referential action has written a row
	Depth    int        // the current nesting depth of referential actions
}

// Foreign keys are enforced at these times:
//
//	            parent lookup, NO ACTION       RESTRICT, CASCADE, SET …
//	PostgreSQL  end of statement, or commit    end of statement
//	SQLite      end of statement, or commit    each row
//
// Package innodb enforces them by its own rules.

// KeyEvent is a write that a foreign key must check or propagate.
type KeyEvent struct {
	*catalog.ForeignKey
	Old []value.Value // the parent row before the write, or nil if a child was written
	Row []value.Value // the row after the write, or nil if it was deleted
	key txnproto.Key  // the key of the child row
}

// Action returns the referential action that applies to the event.
func (e *KeyEvent) Action() catalog.Action {
	switch {
	case e.Old == nil:
		return catalog.NoAction
	case e.Row == nil:
		return e.OnDelete
	default:
		return e.OnUpdate
	}
}

// checkParents schedules the foreign-key checks for a child row that was updated. It checks all foreign keys
// if old is nil, and otherwise those that changed.
func (fk *KeyEnforcer) checkParents(t *catalog.Table, key txnproto.Key, old, row []value.Value) {
	for _, f := range t.ForeignKeys {
		if !f.HasNull(row) && (old == nil || value.ColumnsDiffer(old, row, f.Columns)) {
			fk.schedule(KeyEvent{ForeignKey: f, Row: row, key: key})
		}
	}
}

// afterInsert schedules the checks of a new row. A null key needs no parent, but PostgreSQL still opens the parent table.
func (fk *KeyEnforcer) afterInsert(t *catalog.Table, key txnproto.Key, row []value.Value) {
	for _, f := range t.ForeignKeys {
		if !f.HasNull(row) || fk.access.needsTableLock(f.Parent, txnproto.RowShare) {
			fk.schedule(KeyEvent{ForeignKey: f, Row: row, key: key})
		}
	}
}

// ParentEvents lists the foreign keys affected by updating old to row, or deleting it if row is nil.
func ParentEvents(t *catalog.Table, old, row []value.Value) []KeyEvent {
	var events []KeyEvent
	for _, f := range t.ReferencedBy {
		if row != nil && !value.ColumnsDiffer(old, row, f.Index.Columns) {
			continue
		}
		if _, ok := f.Index.Values(old); ok {
			events = append(events, KeyEvent{ForeignKey: f, Old: old, Row: row})
		}
	}
	return events
}

func (fk *KeyEnforcer) afterParentChange(t *catalog.Table, old, row []value.Value) {
	for _, e := range ParentEvents(t, old, row) {
		fk.schedule(e)
	}
}

func (fk *KeyEnforcer) schedule(e KeyEvent) {
	switch {
	case !fk.run.engine.EnforcesForeignKeys():
	case fk.run.Rules.ActsOnEachRow && e.Action() != catalog.NoAction:
		fk.enforce(e, false)
	default:
		fk.pending = append(fk.pending, e)
	}
}

// enforcePending handles the pending events at the end of a statement. Referential actions append further
// events.
func (fk *KeyEnforcer) enforcePending() {
	var deferred []KeyEvent
	for i := 0; i < len(fk.pending); i++ {
		if e := fk.pending[i]; fk.run.Session.defers(e.ForeignKey) && e.Action() == catalog.NoAction {
			deferred = append(deferred, e)
		} else {
			fk.enforce(e, fk.Cascaded || fk.run.Rules.ActsOnEachRow)
		}
	}
	fk.run.Session.Txn.dirtyPages = fk.run.Session.Txn.dirtyPages || fk.writer.inserted
	if fk.run.Session.open {
		fk.run.Session.deferred = append(fk.run.Session.deferred, deferred...)
	} else if err := fk.enforceDeferred(deferred); err != nil {
		panic(err)
	}
}

func (fk *KeyEnforcer) enforceDeferred(events []KeyEvent) (err *diag.Error) {
	defer diag.Catch(&err)
	for _, e := range events {
		fk.enforce(e, true)
	}
	return nil
}

// SetConstraints defers the checks of some foreign keys for the rest of the transaction, or makes them immediate and
// runs those that were deferred.
func (fk *KeyEnforcer) SetConstraints(keys []*catalog.ForeignKey, deferred bool) {
	s := fk.run.Session
	modes := maps.Clone(s.Settings.deferredKeys) // Savepoints and copies of the session share the old map.
	for _, f := range keys {
		catalog.Put(&modes, f, deferred)
	}
	s.Settings.deferredKeys = modes
	var later []KeyEvent
	for _, e := range s.deferred {
		if s.defers(e.ForeignKey) {
			later = append(later, e)
		} else {
			fk.enforce(e, true)
		}
	}
	s.deferred = later
}

// enforce checks or propagates one event. stale means that later writes may have superseded the event.
func (fk *KeyEnforcer) enforce(e KeyEvent, stale bool) {
	switch {
	case e.Old == nil:
		if stale {
			if now := fk.access.ReadNewest(e.key); !now.Exists || value.ColumnsDiffer(fk.db.ReadRow(e.Child, &now), e.Row, e.Columns) {
				return
			}
		}
		if e.HasNull(e.Row) {
			fk.access.openTable(e.Parent)
			return
		}
		fk.access.LockTable(e.Parent, txnproto.RowShare) // PostgreSQL checks a key with SELECT FOR KEY SHARE.
		if target, ok := e.ParentKey(e.Row); !ok || !fk.lockParent(e.ForeignKey, target) {
			panic(e.MissingParentError(diag.ForeignKeyViolation))
		}
	case e.Action().Writes():
		fk.access.LockTable(e.Child, txnproto.RowExclusive) // even if there are no children
		fk.propagate(e)
		if e.Action() == catalog.SetDefault && !fk.parentReplaced(e) { // the default may be the removed key
			fk.requireNoChildren(e)
		}
	default:
		fk.access.openTable(e.Child)
		mayBeReplaced := stale || e.Row != nil || fk.run.engine.SearchesReplacedParent()
		if e.Action() == catalog.NoAction && mayBeReplaced && fk.parentReplaced(e) {
			return
		}
		fk.access.LockTable(e.Child, txnproto.RowShare)
		fk.requireNoChildren(e)
	}
}

// parentReplaced reports whether another row now has the key that the event removed.
func (fk *KeyEnforcer) parentReplaced(e KeyEvent) bool {
	target, _ := e.Index.Entry(fk.db.Catalog, e.Old, 0)
	return fk.access.Do(txnproto.Op{Kind: txnproto.Read, Key: target, Newest: true, SQL: fk.run.engine.SearchFlags(e.Index)}).Row.Exists
}

// lockParent locks the parent that has the given key in f.Index, and reports whether it exists.
func (fk *KeyEnforcer) lockParent(f *catalog.ForeignKey, target txnproto.Key) bool {
	if f.Index != &f.Parent.Key { // locks the row before its index entry, as writers do
		if entry := fk.access.ReadNewest(target); entry.Exists && !fk.access.lockNewest(txnproto.Key(entry.Value), txnproto.ForKeyShare).Exists {
			return false
		}
	}
	return fk.access.Do(txnproto.Op{
		Kind: txnproto.ReadForUpdate, Key: target, Strength: txnproto.ForKeyShare, Newest: true, SQL: fk.run.engine.SearchFlags(f.Index),
	}).Row.Exists
}

// children finds the latest committed rows that reference the event's parent.
func (fk *KeyEnforcer) children(e KeyEvent) []txnproto.Row {
	var all []txnproto.Row
	fk.access.newest = true
	defer func() { fk.access.newest = false }()
	collect := func(row *txnproto.Row) bool {
		if e.References(fk.db.ReadRow(e.Child, row), e.Old) {
			all = append(all, *row)
		}
		return true
	}
	p := fk.run.engine.ChoosePath(plan.ChildPath(e.ForeignKey, e.Old))
	fk.run.NoteAccess(p)
	fk.run.engine.ScanChildren(p, collect)
	return all
}

// lockChild locks a child and returns its columns, or nil if it no longer references the parent.
func (fk *KeyEnforcer) lockChild(e KeyEvent, child *txnproto.Row, s txnproto.Strength) []value.Value {
	if locked := fk.access.lockNewest(child.Key, s); !locked.Exists || locked.Value != child.Value {
		// A child row must be handled even if it is not in the snapshot. An attempt to write it then fails.
		if *child = fk.access.ReadNewest(child.Key); !child.Exists {
			return nil
		}
	}
	if row := fk.db.ReadRow(e.Child, child); e.References(row, e.Old) {
		return row
	}
	return nil
}

func (fk *KeyEnforcer) requireNoChildren(e KeyEvent) {
	for _, child := range fk.children(e) {
		if fk.lockChild(e, &child, txnproto.ForKeyShare) != nil {
			panic(e.StillReferencedError(diag.ForeignKeyViolation))
		}
	}
}

// maxCascadeDepth is the nesting depth at which SQLite rejects a referential action.
const maxCascadeDepth = 1000

// propagate applies CASCADE, SET NULL or SET DEFAULT to the children.
func (fk *KeyEnforcer) propagate(e KeyEvent) {
	deletes := e.Row == nil && e.Action() == catalog.Cascade
	strength := txnproto.ForUpdate
	if !deletes {
		strength = e.Child.UpdateLockMode(e.Columns)
	}
	fk.Depth++
	children := fk.children(e)
	reorder(fk.run, children)
	for _, child := range children {
		if fk.Depth == maxCascadeDepth {
			diag.Raise(diag.LimitExceeded, "foreign key %q cascades through more than the limit of %d levels", e.Name, fk.Depth-1)
		}
		var old []value.Value
		fk.run.lockAt(e.ForeignKey, func() { old = fk.lockChild(e, &child, strength) })
		if old == nil {
			continue
		}
		fk.Cascaded = true
		fk.run.Examined++
		fk.run.CheckExamined(fk.run.Examined)
		if deletes {
			fk.writer.deleteRow(e.Child, child.Key, old)
		} else {
			fk.writer.replaceRow(e.Child, RefTo(&child, true), old, fk.UpdatedChild(e, old))
		}
	}
	fk.Depth--
}

// UpdatedChild returns a copy of a child row to which the event's referential action has been applied.
func (fk *KeyEnforcer) UpdatedChild(e KeyEvent, child []value.Value) []value.Value {
	row := slices.Clone(child)
	for i, at := range e.Columns {
		switch e.Action() {
		case catalog.Cascade:
			row[at] = e.Child.Columns[at].Type.Coerce(e.Row[e.Index.Columns[i]])
		case catalog.SetDefault:
			row[at] = e.Child.Columns[at].DefaultValue(fk.run.NewFrame(1, nil))
		case catalog.SetNull:
			row[at] = value.Value{}
		default:
			panic("sql: the referential action does not write")
		}
	}
	return row
}
