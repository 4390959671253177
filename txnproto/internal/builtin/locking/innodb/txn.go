package innodb

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// txnState is a transaction's state on one shard. It is reused for the next transaction in its slot.
type txnState struct {
	id txnproto.TxnID // 0 once Finish has begun
	tx *txnproto.Txn

	// The current operation.
	op     *txnproto.Op
	first  txnproto.Key // op.Key as requested; a scan advances op.Key past the records that it skips
	cursor txnproto.Key // the next key to examine
	found  uint32       // live records found so far

	locks   []*recordLock
	structs []lockStruct
	tables  []tableLock
	undo    []undoRecord
	changes int // rows changed: the entries of undo for clustered records

	waiter
}

// waiter is a transaction's current lock wait.
type waiter struct {
	request    *recordLock // nil if there is no wait
	blocker    *txnState   // see waitsFor
	handovers  uint64      // lockQueue.handovers when blocker was set
	epoch      uint64      // identifies the wait on its shard
	timeout    event.Timer
	reported   []txnproto.TxnID // the blockers sent to the central detector
	lastMatch  int              // the index in reported of the previous blocker, where the next search starts
	dependents int              // transactions that wait for it; see lockManager.countDependents
	visited    uint64           // the last call of appendBlockers that listed it
}

// waitsFor returns the transaction that w waits for: its only edge in the waits-for graph. REQUIRES: w has a request.
func (w *waiter) waitsFor() *txnState {
	if q := w.request.queue; q.handovers != w.handovers {
		return q.heir
	}
	return w.blocker
}

func (w *waiter) waitFor(blocker *txnState) {
	w.blocker, w.handovers = blocker, w.request.queue.handovers
}

// blockerReported reports whether w's blocker is in w.reported. The blocker usually advances through
// that list as the queue drains, so the search starts at the last match.
func (w *waiter) blockerReported() bool {
	blocker := w.waitsFor().id
	from := min(w.lastMatch, len(w.reported))
	if i := slices.Index(w.reported[from:], blocker); i >= 0 {
		w.lastMatch = from + i
		return true
	}
	w.lastMatch = 0
	return slices.Contains(w.reported[:from], blocker)
}

// tableLock is an intention lock. These never conflict, but each adds to the transaction's weight in
// victim selection.
type tableLock struct {
	table uint8
	mode  lockmgr.Mode
}

// lockTable takes the intention lock for record locks of mode m on the operation's table.
func (t *txnState) lockTable(m lockmgr.Mode) {
	for _, l := range t.tables {
		if l.table == t.op.Index.Table && l.mode >= m {
			return
		}
	}
	t.tables = append(t.tables, tableLock{t.op.Index.Table, m})
}

// weight estimates the cost of rolling t back.
func (t *txnState) weight() int { return t.changes + len(t.structs) + len(t.tables) }
