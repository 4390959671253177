package locking

import (
	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

func init() {
	registerStrict(txnproto.Protocol{
		Name:   "2pl-waitdie",
		Help:   "2PL with wait-die deadlock prevention: a requester waits if it is older than the conflicting holders and waiters, and otherwise aborts",
		Source: "Rosenkrantz, Stearns, Lewis 1978 (wait-die)",
		Draws:  txnproto.DrawsFirst, Priorities: true,
		Params: []txnproto.Param{{
			Name: "queue", Kind: txnproto.ParamChoice, Default: "fifo", Choices: []string{"fifo", "youngest", "youngest-guarded"},
			Help: "order of a lock's waiters: fifo (a requester also dies for an older waiter), youngest (youngest first, so only holders count, as in DBx1000) " +
				"or youngest-guarded (the same, but a reader that would pass a waiter dies if any holder is older, as in Bamboo's testbed)",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		}},
		Departures: []txnproto.Departure{{
			Text:    "also aborts if an older transaction waits, unlike DBx1000",
			Cost:    func(run *txnproto.RunSummary) float64 { return run.CostOfAborts(run.Counters[deathsBehindWaiter.Name]) },
			Applies: func(run *txnproto.RunSummary) bool { return run.Counters[deathsBehindWaiter.Name] > 0 },
		}},
	}, func(locks *lockmgr.Manager, p txnproto.Params) lockmgr.Policy {
		return newWaitDie(locks, p.Choice("queue"))
	})
}

var deathsBehindWaiter = counter("deaths-behind-waiter", "wait-die aborts for an older waiter, with no older holder", txnproto.LowerIsBetter)

// waitDie is the non-preemptive form of prevention. When Ti requests a lock for which Tj blocks it:
//
//	if ts(Ti) < ts(Tj), Ti waits
//	otherwise,          Ti dies: it aborts, and restarts with the same timestamp
//
// Every edge of the waits-for graph thus leads from an older transaction to a younger one. The
// exception is a retry, which may wait for its own aborted attempt.
//
// With queue=youngest, waiters are ordered as in Row_lock of github.com/yxymit/DBx1000. Those ahead of Ti
// are younger, so only a holder can make it die. Younger readers can then keep an old writer waiting.
// Row_lock of github.com/ScarletGuo/Bamboo-Public prevents that, which is queue=youngest-guarded.
type waitDie struct {
	prevention
	guardsWaiters bool // queue=youngest-guarded
}

func newWaitDie(locks *lockmgr.Manager, queue string) *waitDie {
	p := &waitDie{prevention: prevention{locks: locks}, guardsWaiters: queue == "youngest-guarded"}
	if queue != "fifo" {
		locks.Table.Precedes, locks.Table.NewAtHead = p.youngestFirst, true
	}
	if p.guardsWaiters {
		locks.Table.MayOvertake = func(t *lockmgr.Txn, e *lockmgr.Entry) bool { return p.olderHolder(t, e) == nil }
	}
	return p
}

// youngestFirst is a total order. Of two attempts of one request, the earlier comes first.
func (p *waitDie) youngestFirst(a, b *lockmgr.Txn) bool {
	return p.older(b, a) || !p.older(a, b) && a.ID < b.ID
}

// olderHolder returns a holder of e, in any mode, that is older than t, or nil.
func (p *waitDie) olderHolder(t *lockmgr.Txn, e *lockmgr.Entry) *lockmgr.Txn {
	for h := range e.Holders() {
		if p.locks.Table.Work.Steps++; p.older(h.Txn, t) {
			return h.Txn
		}
	}
	return nil
}

// OnConflict makes the requester die if any of its blockers is older.
func (p *waitDie) OnConflict(r *lockmgr.Request) txnproto.AbortReason {
	ti := r.Txn
	if p.guardsWaiters {
		if tj := p.olderHolder(ti, r.Entry); tj != nil {
			return p.die(ti, tj)
		}
		return txnproto.NoReason
	}
	for _, tj := range p.locks.WaitsFor.Blockers(r) { // the holders come first
		if p.older(tj, ti) {
			if !lockmgr.Conflict(p.locks.Table.Held(tj, r.Entry.Key), r.Want) {
				deathsBehindWaiter.Add(p.locks.Host.Stats(), 1)
			}
			return p.die(ti, tj)
		}
	}
	return txnproto.NoReason
}

// die reports that ti aborts because of the older tj, and returns the reason.
func (p *waitDie) die(ti, tj *lockmgr.Txn) txnproto.AbortReason {
	if h, ok := p.locks.Host.(dieObserver); ok {
		h.Dies(ti.Tx, tj.Tx)
	}
	return txnproto.WaitDie
}

// Check applies the same rule to a transaction that is already waiting.
func (p *waitDie) Check(t *lockmgr.Txn) {
	if reason := p.OnConflict(t.Wait.Request); reason != txnproto.NoReason {
		p.locks.Abort(t, reason)
	}
}

// dieObserver is implemented by hosts that explain aborts, as simulate schedule does.
type dieObserver interface {
	// Dies reports that tx aborts because it would wait for older.
	Dies(tx, older *txnproto.Txn)
}
