package postgres

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Soft deadlocks
//
// An edge of PostgreSQL's waits-for graph is hard if it leads to a holder, and soft if it leads to an
// earlier waiter. The deadlock check reverses the soft edges of a cycle one at a time, by moving the
// waiter ahead of its blocker, and backtracks until no cycle passes through itself or any transaction
// of a reversed edge. Only if that fails is there a victim.
//
// Source: src/backend/storage/lmgr/README and deadlock.c. Edges are tried in the server's order, which
// decides who is granted a lock first. Departure: the number of trials is bounded.

// maxReorderTrials bounds a search that is exponential in the worst case. Reaching it counts as a deadlock.
const maxReorderTrials = 1000

var softDeadlocks = txnproto.RegisterCounter(txnproto.Counter{
	Name: "soft-deadlocks", Help: "deadlocks resolved by reordering wait queues",
	Better: txnproto.LowerIsBetter, Diagnostic: true,
})

// softEdge leads from a waiter to a conflicting request ahead of it in the queue.
type softEdge struct{ waiter, blocker *lockmgr.Request }

// queueOrder is a proposed order of an entry's queue.
type queueOrder struct {
	entry    *lockmgr.Entry
	requests []*lockmgr.Request
}

// reordering is the search state of one deadlock check.
type reordering struct {
	locks    *lockmgr.Manager
	waits    *rowWaits
	checker  *lockmgr.Txn
	reversed []softEdge
	orders   []queueOrder // the proposed orders of the queues with a reversed edge
	trials   int
	search   uint64 // marks the transactions that the current depth-first search has visited
}

// resolveByReordering reorders wait queues so that checker is on no cycle, and reports whether it could.
func resolveByReordering(locks *lockmgr.Manager, waits *rowWaits, checker *lockmgr.Txn) bool {
	s := reordering{locks: locks, waits: waits, checker: checker}
	if !s.solve() {
		return false
	}
	if len(s.orders) > 0 {
		softDeadlocks.Add(locks.Host.Stats(), 1)
	}
	for _, order := range s.orders {
		waits.timers.dissolve(order.entry)
		locks.Table.Reorder(order.entry, order.requests)
	}
	return true
}

// solve extends s.reversed until no cycle is left, and reports whether it could.
func (s *reordering) solve() bool {
	if s.trials++; s.trials > maxReorderTrials || !s.sortQueues() {
		return false
	}
	var starts []*lockmgr.Txn
	for _, e := range s.reversed {
		starts = append(starts, e.waiter.Txn, e.blocker.Txn)
	}
	// The soft edges of the last cycle found. The checking transaction is searched last, so that its
	// own cycle is resolved first.
	var candidates []softEdge
	for _, start := range append(starts, s.checker) {
		s.search = s.locks.WaitsFor.NewSearch()
		if soft, found := s.pathTo(start, start); found {
			if candidates = soft; len(soft) == 0 {
				return false
			}
		}
	}
	for _, e := range candidates {
		if s.reversed = append(s.reversed, e); s.solve() {
			return true
		}
		s.reversed = s.reversed[:len(s.reversed)-1]
	}
	return len(candidates) == 0
}

// pathTo searches depth first, hard edges before soft ones, for a path from one transaction to another.
// It returns the path's soft edges, the last one first.
func (s *reordering) pathTo(goal, from *lockmgr.Txn) (soft []softEdge, found bool) {
	from.Visited = s.search
	if !from.Waiting() {
		return nil, false
	}
	leadsToGoal := func(next *lockmgr.Txn) bool {
		s.locks.Table.Work.Steps++
		if found = next == goal; !found && next.Visited != s.search {
			soft, found = s.pathTo(goal, next)
		}
		return found
	}
	r := from.Wait.Request
	if slices.ContainsFunc(s.hardBlockers(r), leadsToGoal) || s.waits.of(from).awaited != nil {
		return soft, found
	}
	for _, ahead := range s.queue(r.Entry) {
		if ahead == r {
			break
		}
		if blocksInQueue(ahead, r) && leadsToGoal(ahead.Txn) {
			return append(soft, softEdge{r, ahead}), true
		}
	}
	return nil, false
}

// hardBlockers returns the targets of r's hard edges: the holders of the transaction-ID, table,
// advisory or tuple lock that r waits for.
func (s *reordering) hardBlockers(r *lockmgr.Request) (holders []*lockmgr.Txn) {
	switch awaited := s.waits.of(r.Txn).awaited; {
	case awaited != nil:
		return []*lockmgr.Txn{awaited}
	case isNamed(r.Want):
		for h := range r.Entry.Holders() {
			if h != r && lockmgr.Conflict(h.Held, r.Want) {
				holders = append(holders, h.Txn)
			}
		}
	default: // the waiters that have reached a transaction-ID lock hold the tuple lock
		for w := range r.Entry.Waiters() {
			if s.waits.of(w.Txn).awaited != nil && blocksInQueue(w, r) {
				holders = append(holders, w.Txn)
			}
		}
	}
	return holders
}

// queue returns e's waiters in the proposed order or, if there is none, in the actual order.
func (s *reordering) queue(e *lockmgr.Entry) []*lockmgr.Request {
	if i := slices.IndexFunc(s.orders, func(o queueOrder) bool { return o.entry == e }); i >= 0 {
		return s.orders[i].requests
	}
	return slices.Collect(e.Waiters())
}

// sortQueues derives s.orders from s.reversed. It reports false if the reversals contradict each other.
func (s *reordering) sortQueues() bool {
	s.orders = s.orders[:0]
	for _, edge := range slices.Backward(s.reversed) {
		e := edge.waiter.Entry
		if slices.ContainsFunc(s.orders, func(o queueOrder) bool { return o.entry == e }) {
			continue
		}
		requests := s.queue(e)
		if !sortQueue(requests, s.reversed) {
			return false
		}
		s.orders = append(s.orders, queueOrder{e, requests})
	}
	return true
}

// sortQueue puts each waiter of reversed ahead of its blocker and otherwise keeps the order. It fills
// the queue from its end, each time with the last request that need not precede a remaining one.
func sortQueue(queue []*lockmgr.Request, reversed []softEdge) bool {
	for ; len(queue) > 0; queue = queue[:len(queue)-1] {
		i := len(queue) - 1
		precedes := func(e softEdge) bool { return e.waiter == queue[i] && slices.Contains(queue, e.blocker) }
		for i >= 0 && slices.ContainsFunc(reversed, precedes) {
			i--
		}
		if i < 0 {
			return false
		}
		last := queue[i]
		copy(queue[i:], queue[i+1:])
		queue[len(queue)-1] = last
	}
	return true
}
