package deterministic

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/txnproto"
)

// Describe implements txnproto.Describer. It lists the sequencer's batches, the scheduler's
// transactions in the global order, and the lock table:
//
//	next batch: T3
//	order: T1, T2
//	x: T1 X | waiting: T2 S
//	range locks of T2: [a..c]
func (c *calvin) Describe(n *txnproto.Names) string {
	var b strings.Builder
	var names []string
	for _, t := range c.sequencer.open.Txns {
		if t.ID != 0 {
			names = append(names, n.Txn(t.ID))
		}
	}
	writeList(&b, "next batch", names)
	names = nil
	for _, e := range c.sequencer.unsent {
		if e.batch == nil {
			continue
		}
		for _, t := range e.batch.Txns {
			names = append(names, n.Txn(t.ID))
		}
	}
	writeList(&b, "being logged", names)
	names = nil
	for _, t := range sortedByPlace(&c.txns) {
		names = append(names, n.Txn(t.id))
	}
	writeList(&b, "order", names)
	c.locks.Describe(&b, n, func(ref txnRef) txnproto.TxnID { return c.txns.at(ref).id })
	return b.String()
}

// Inspect implements txnproto.Inspector.
func (c *calvin) Inspect(s *txnproto.State) {
	s.Locks = append(s.Locks, c.locks.Locks(func(ref txnRef) txnproto.TxnID { return c.txns.at(ref).id })...)
}

func writeList(b *strings.Builder, title string, names []string) {
	if len(names) > 0 {
		b.WriteString(title + ": " + strings.Join(names, ", ") + "\n")
	}
}

// sortedByPlace returns the open transactions in the global order.
func sortedByPlace(txns *txnTable) []*txnState {
	var open []*txnState
	for i := range txns.all {
		if t := &txns.all[i]; t.id != 0 && t.stage != cancelled {
			open = append(open, t)
		}
	}
	slices.SortFunc(open, func(x, y *txnState) int { return cmp.Or(cmp.Compare(x.place, y.place), cmp.Compare(x.id, y.id)) })
	return open
}

func (c *calvin) String() string { return c.Describe(nil) }

// HoldsLocks implements txnproto.LockReporter.
func (c *calvin) HoldsLocks() bool { return c.locks.Len() > 0 }

// TimerName implements txnproto.TimerNamer.
func (c *calvin) TimerName(timer uint64) string {
	if timer == queueTimer {
		return "sequencer's queue"
	}
	return "end of epoch"
}

// Leftover implements conformance.Leaker.
func (c *calvin) Leftover() string {
	s := &c.sequencer
	if c.txns.index.Len()+len(s.queued)+len(s.open.Txns)+len(s.unsent) == 0 && !c.HoldsLocks() && !s.timerSet {
		return ""
	}
	return c.String() + fmt.Sprintf("%d transactions, %d rows, %d epochs, timer %v", c.txns.index.Len(), c.locks.Len(), len(s.unsent), s.timerSet)
}
