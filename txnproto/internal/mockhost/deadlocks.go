package mockhost

import (
	"errors"
	"fmt"
	"slices"

	"interleave/txnproto"
)

var (
	// ErrFalseDeadlock is the error of a run in which the victim of a deadlock was on no cycle.
	ErrFalseDeadlock = errors.New("false deadlock")
	// ErrNeedlessDeadlock is that of a cycle that the protocol has made itself, since the programs cannot deadlock.
	ErrNeedlessDeadlock = errors.New("needless deadlock")
)

const adviceOnOrder = "does a request wait for a lock that it holds already, or is the lock of a read for update shared?"

// CheckDeadlocks requires that each victim of a deadlock was on a cycle of waits, of which a member can hold a lock. Transactions
// that lock in the order of keys must not deadlock, whether a detector or a timer ends their waits.
//
// It errs only towards the protocol. A distributed detector sees stale waits, so an edge counts for ever. A controller
// need not name all blockers, and names none if it aborts the requester, so a request that is not granted at once also has
// an edge to each open branch that has asked for one of its keys.
func (e *Execution) CheckDeadlocks() error {
	d := e.Driver
	isVictim := func(c loggedCall) bool { return c.answer == txnproto.Abort(txnproto.Deadlock) }
	if !slices.ContainsFunc(d.callLog, isVictim) && e.standstills == nil {
		return nil
	}
	g := waitsFor{edges: map[txnproto.TxnID][]txnproto.TxnID{}, requests: map[txnproto.TxnID]*requests{}, coarse: e.given.Coarse}
	// Locks on pages have another order, and across shards a detector can see cycles that never were.
	requiresOrder := e.Demands.Disjoint && len(d.Shards) == 1
	for i, c := range d.callLog {
		g.apply(c)
		var flaw, advice string
		class, cause := ErrNeedlessDeadlock, "for a deadlock"
		switch {
		case !isVictim(c):
			if !requiresOrder || !slices.Contains(e.standstills, i) || g.hasUnorderedWaiter() {
				continue
			}
			cause, flaw, advice = "by a timer", "waits only for other waiters, which all lock in the order of keys", adviceOnOrder
		case !g.leads(c.txn, c.txn):
			class = ErrFalseDeadlock
			flaw, advice = "is on no cycle of waits", "correct the detector, or give another reason, such as no-wait"
		case !g.cycleHas(c.txn, func(r *requests) bool { return r.several || r.unordered }):
			flaw, advice = "is on a cycle whose members hold nothing", "does a request wait for those that are queued behind it?"
		case requiresOrder && !g.cycleHas(c.txn, func(r *requests) bool { return r.unordered }):
			flaw, advice = "is on a cycle whose members lock in the order of keys", adviceOnOrder
		default:
			continue
		}
		d.blame(i, "%v %s", c.txn, flaw)
		err := fmt.Errorf("%w: %v is aborted %s, but %s: %s", class, c.txn, cause, flaw, advice)
		return d.withCalls(err, append(g.edges[c.txn], c.txn)...)
	}
	return nil
}

// onlyConcernsItsRow is false for a scan, and for an operation on a row that may be absent. These can lock other keys or gaps.
func onlyConcernsItsRow(op txnproto.OpKind, k txnproto.Key) bool {
	return !isAbsent(k) && slices.Contains(rowOps[:4], op)
}

// waitsFor has every wait that the calls so far may have caused.
type waitsFor struct {
	edges    map[txnproto.TxnID][]txnproto.TxnID
	asked    []loggedCall // the operations of the open branches
	waiting  []loggedCall
	requests map[txnproto.TxnID]*requests
	coarse   bool // any two operations on a shard may conflict
}

// requests describes those of one transaction so far.
type requests struct {
	highest loggedCall // the first request for its highest key
	several bool
	// unordered is set unless all are reads, reads for update and blind writes of rows, in the order of their keys and without an upgrade.
	unordered bool
}

// orderedOps need only one lock, which a write after a read for update holds already.
var orderedOps = []txnproto.OpKind{txnproto.Read, txnproto.Write, txnproto.ReadForUpdate}

func (g *waitsFor) hasUnorderedWaiter() bool {
	return slices.ContainsFunc(g.waiting, func(c loggedCall) bool { return g.requests[c.txn].unordered })
}

func (g *waitsFor) noteRequest(c loggedCall) {
	isPlain := c.kind == callAccess && !isAbsent(c.key) && slices.Contains(orderedOps, c.op) && !g.coarse
	r := g.requests[c.txn]
	if r == nil {
		g.requests[c.txn] = &requests{highest: c, unordered: !isPlain}
		return
	}
	upgrades := c.key == r.highest.key && c.op != txnproto.Read && r.highest.op == txnproto.Read
	r.several, r.unordered = true, r.unordered || !isPlain || upgrades || c.key < r.highest.key
	if c.key > r.highest.key {
		r.highest = c
	}
}

func (g *waitsFor) apply(c loggedCall) {
	sameBranch := func(other loggedCall) bool { return other.txn == c.txn && other.shard == c.shard }
	switch c.kind {
	case callAccess, callPrepare:
		g.noteRequest(c)
		g.waiting = slices.DeleteFunc(g.waiting, sameBranch)
		if c.kind == callAccess {
			g.asked = append(g.asked, c)
			for _, waiter := range g.waiting {
				g.addConflict(waiter, c)
			}
		}
		if !c.answer.IsGranted() {
			g.waiting = append(g.waiting, c)
			for _, other := range g.asked {
				g.addConflict(c, other)
			}
		}
	case callBlocked:
		g.edges[c.txn] = append(g.edges[c.txn], txnproto.TxnID(c.arg))
	case callFinish:
		g.waiting, g.asked = slices.DeleteFunc(g.waiting, sameBranch), slices.DeleteFunc(g.asked, sameBranch)
	default:
	}
}

func (g *waitsFor) addConflict(waiter, other loggedCall) {
	isWide := func(c loggedCall) bool { return c.kind == callPrepare || !onlyConcernsItsRow(c.op, c.key) }
	if waiter.txn != other.txn && waiter.shard == other.shard && (waiter.key == other.key || g.coarse || isWide(waiter) || isWide(other)) {
		g.edges[waiter.txn] = append(g.edges[waiter.txn], other.txn)
	}
}

// cycleHas reports whether the requests of a member of the victim's cycles match. REQUIRES: the victim is on one.
func (g *waitsFor) cycleHas(victim txnproto.TxnID, matches func(*requests) bool) bool {
	reached := map[txnproto.TxnID]bool{}
	g.reaches(victim, 0, reached)
	for txn := range reached { // order: any will do
		if r := g.requests[txn]; r != nil && matches(r) && g.leads(txn, victim) {
			return true
		}
	}
	return false
}

func (g *waitsFor) leads(from, to txnproto.TxnID) bool {
	return g.reaches(from, to, map[txnproto.TxnID]bool{})
}

func (g *waitsFor) reaches(from, to txnproto.TxnID, seen map[txnproto.TxnID]bool) bool {
	seen[from] = true
	return slices.ContainsFunc(g.edges[from], func(next txnproto.TxnID) bool { return next == to || !seen[next] && g.reaches(next, to, seen) })
}
