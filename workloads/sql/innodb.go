package sql

import (
	"cmp"
	"slices"

	"interleave/internal/sql/indexop"
	"interleave/txnproto"
)

// innodbLevel returns the isolation level in effect.
func (en *innodbEngine) innodbLevel() txnproto.Level {
	return cmp.Or(en.run.session.Level(nil), en.server.level, txnproto.RepeatableRead)
}

func (en *innodbEngine) locksGaps() bool { return en.innodbLevel() >= txnproto.RepeatableRead }

// Annotate adds to an operation what depends on the rest of a locking statement.
func (en *innodbEngine) Annotate(op *txnproto.Op) {
	if !en.locksRanges || en.run.statement == nil {
		return
	}
	locks := op.Index.Table != 0
	if locks && en.run.statement.noWait && op.Wait == txnproto.WaitBlock && !en.server.mysql { // MariaDB sets the statement's timeout to 0
		op.Wait = txnproto.WaitNot
	}
	switch {
	case en.hasView:
		op.Index.Flags |= indexop.HasView
	case !locks && !op.Newest && (op.Kind == txnproto.Read || op.Kind == txnproto.Scan) && !en.run.statement.OnlyReads() && !en.locksGaps():
		en.hasView, op.Index.Flags = true, indexop.OpensView|indexop.HasView
	}
}

// access describes an operation on the index.
func (x *index) access(p indexop.Purpose, flags indexop.Flags) indexop.Access {
	if !x.primary() {
		flags |= indexop.Secondary
	}
	return indexop.Access{Table: uint8(x.table.key.number + 1), Purpose: p, Flags: flags}
}

// allIndexes yields the clustered index and then the others, in the order in which InnoDB writes them.
func (t *table) allIndexes(yield func(*index) bool) {
	if yield(&t.key) {
		slices.Values(t.indexes)(yield)
	}
}

// childIndex returns the first index that starts with the columns of a foreign key, or nil.
func (f *reference) childIndex() *index {
	for x := range f.from.allIndexes {
		if x.where == nil && len(x.columns) >= len(f.columns) && slices.Equal(x.columns[:len(f.columns)], f.columns) {
			return x
		}
	}
	return nil
}
