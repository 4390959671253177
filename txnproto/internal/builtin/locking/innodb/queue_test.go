package innodb

import (
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/controltest"
)

// start returns a controller for two rows, and a transaction for each operation, which it has requested.
func start(mySQL bool, ops ...txnproto.Op) (*Controller, []txnproto.Txn) {
	c := controltest.NewBare(&txnproto.Protocol{New: func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
		return New(h, Config{MySQL: mySQL, Gaps: func(*txnproto.Txn) bool { return false }})
	}}, 2).Controller().(*Controller)
	txns := make([]txnproto.Txn, len(ops))
	for i := range txns {
		txns[i].ID, txns[i].Slot = txnproto.TxnID(i+1), i
		c.Access(&txns[i], &ops[i])
	}
	return c, txns
}

func TestHandoverChargesForWaitersWithoutVisitingThem(t *testing.T) {
	const n = 300
	for _, mySQL := range []bool{false, true} {
		c, txns := start(mySQL, slices.Repeat([]txnproto.Op{{Kind: txnproto.Write}}, n)...)
		last, visited := c.locks.txns[n-1], 0
		for i := range n - 1 {
			if got := last.waitsFor(); got != c.locks.txns[i] || got.request != nil {
				t.Fatalf("MySQL %v: after %d commits, the last waits for %v", mySQL, i, got.id)
			}
			if got := c.table.appendBlockers(nil, last); len(got) != n-1-i || got[0] != txns[i].ID {
				t.Fatalf("MySQL %v: after %d commits, its blockers are %v", mySQL, i, got)
			}
			c.Finish(&txns[i], txnproto.Committed)
			visited += len(c.locks.candidates)
		}
		if got, want := c.locks.work.Steps, uint64(n*(n-1)/2); got != want {
			t.Errorf("MySQL %v: charged %d steps, want %d", mySQL, got, want)
		}
		if visited > 0 || c.table.visit > 0 {
			t.Errorf("MySQL %v: %d waiters were visited, and %d queues searched for blockers", mySQL, visited, c.table.visit)
		}
	}
}

// T2's scan gets row 0 from T1, and then waits for row 1. Its holder T3 was queued behind T2, and now waits for it.
func TestDeadlockThroughAHandover(t *testing.T) {
	for _, mySQL := range []bool{false, true} {
		c, txns := start(mySQL, txnproto.Op{Kind: txnproto.Write},
			txnproto.Op{Kind: txnproto.Scan, End: 2, Strength: txnproto.ForUpdate}, txnproto.Op{Kind: txnproto.Write, Key: 1})
		c.Access(&txns[2], &txnproto.Op{Kind: txnproto.Write})
		c.Finish(&txns[0], txnproto.Committed)
		if deadlocks, handovers := c.host.Stats().Deadlocks, c.table.queue(0).handovers; deadlocks != 1 || handovers != 1 {
			t.Errorf("MySQL %v: %d deadlocks after %d handovers, want 1 after 1", mySQL, deadlocks, handovers)
		}
	}
}
