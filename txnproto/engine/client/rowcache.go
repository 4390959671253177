package client

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// rowCache holds copies of rows that the attempt has locked, so that the program can access them without sending
// messages. Writes are applied in place. Each write is also recorded in an undo log, for rollbacks to savepoints.
type rowCache struct {
	s    *session
	rows []txnproto.Row
	undo []undoRecord // the undo log, oldest record first
}

// undoRecord is the before-image of rows[at].
type undoRecord struct {
	at        int
	row       txnproto.Row
	savepoint savepointID
}

// active reports whether the program runs on cached rows.
func (c *rowCache) active() bool { return len(c.rows) > 0 }

// dirty reports whether the program has written a cached row.
func (c *rowCache) dirty() bool { return len(c.undo) > 0 }

// load replaces the contents of the cache with the given rows. It does not copy the slice.
func (c *rowCache) load(rows []txnproto.Row) { c.rows, c.undo = rows, c.undo[:0] }

func (c *rowCache) clear()                        { c.load(c.rows[:0]) }
func (c *rowCache) add(row *txnproto.Row)         { c.rows = append(c.rows, *row) }
func (c *rowCache) set(at int, row *txnproto.Row) { c.rows[at] = *row }

// search returns the index of key k. REQUIRES: the rows are sorted by key.
func (c *rowCache) search(k txnproto.Key) (int, bool) { return searchRows(c.rows, k) }

// rollBackTo undoes the writes that were made since the given savepoint was set.
func (c *rowCache) rollBackTo(target savepointID) {
	n := len(c.undo)
	for ; n > 0 && c.undo[n-1].savepoint >= target; n-- {
		c.rows[c.undo[n-1].at] = c.undo[n-1].row
	}
	c.undo = c.undo[:n]
}

// apply runs op on rows[at]. It returns the result, or the reason why op aborts the attempt.
func (c *rowCache) apply(op *txnproto.Op, at int) (*txnproto.Result, txnproto.AbortReason) {
	s, row := c.s, c.rows[at]
	duplicate := op.Kind == txnproto.Insert && row.Exists
	if duplicate && !op.Try {
		return nil, txnproto.Constraint
	}
	if op.Kind.Reads() && !row.Own {
		s.reads.add(row.Key, row.Version)
	}
	if duplicate {
		return s.c.result(txnproto.Result{Row: row, Refused: txnproto.Constraint}), txnproto.NoReason
	}
	if op.Kind.Writes() {
		c.undo = append(c.undo, undoRecord{at, row, s.savepoints.latest})
		c.rows[at] = wire.AfterWrite(op, row.Value)
	}
	if !op.Kind.Reads() {
		row = txnproto.Row{Key: op.Key}
	}
	s.attempt.countOps(1)
	return s.c.result(txnproto.Result{Row: row}), txnproto.NoReason
}
