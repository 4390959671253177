package locking

import (
	"interleave/internal/base/param"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

func init() {
	registerStrict(txnproto.Protocol{
		Name:   "2pl-woundwait",
		Help:   "2PL with wound-wait deadlock prevention: an older requester aborts (wounds) a younger lock holder that has not prepared; otherwise the requester waits, in order of age",
		Source: "Rosenkrantz, Stearns, Lewis 1978 (wound-wait)",
		Draws:  txnproto.DrawsFirst, Priorities: true,
		Params: []txnproto.Param{{
			Name: "queue", Kind: txnproto.ParamChoice, Default: "age", Choices: []string{"age", "fifo"},
			Help:  "order of a lock's waiters: age (oldest first; only holders are wounded) or fifo (a requester also wounds younger waiters ahead of it)",
			Needs: []*txnproto.ParamNeed{param.Conflicts},
		}, {
			Name: "timestamp", Kind: txnproto.ParamChoice, Default: "request", Choices: []string{"request", "attempt", "count"},
			Help: "when a transaction gets its timestamp: request (retries keep it, as in the paper), attempt (a retry is younger and can starve, as in Bamboo's testbed) " +
				"or count (like request, but each client counts its own attempts, so a little-used client wins, as in Janus's testbed)",
		}},
		Adapt: func(p *txnproto.Protocol, params txnproto.Params) {
			p.AgeByCount = params.Choice("timestamp") == "count"
			if params.Choice("timestamp") == "attempt" {
				p.Draws |= txnproto.DrawsBegin
			}
		},
	}, func(locks *lockmgr.Manager, p txnproto.Params) lockmgr.Policy {
		return newWoundWait(prevention{locks: locks, renewTimestamps: p.Choice("timestamp") == "attempt"}, p.Choice("queue") == "fifo")
	})
}

// WoundWait configures the lock table of 2pl-woundwait for a system that builds on it.
type WoundWait struct {
	// FIFO is the parameter queue=fifo.
	FIFO bool
	// WriterShared lets blind writes and deletes of one row share its lock. The system must then install
	// them in serialization order, and never roll back to a savepoint. Recover restores write locks as
	// shared; a read of the row then makes its lock exclusive.
	WriterShared bool
}

// NewWoundWait returns the controller of 2pl-woundwait for one shard, with row locks. It is also a
// Recoverer, Timed and a LockReporter.
func NewWoundWait(h txnproto.Host, w WoundWait) txnproto.Controller {
	locks, o := lockmgr.New(h), defaultOptions
	if w.WriterShared {
		o.blindWriteMode = lockmgr.WriterShared
	}
	return newTwoPhase(locks, newWoundWait(prevention{locks: locks}, w.FIFO), o)
}

// woundWait is the preemptive form of prevention. When Ti requests a lock that conflicts with one that Tj
// holds:
//
//	if ts(Ti) < ts(Tj), Ti wounds Tj: Tj aborts, and restarts with the same timestamp
//	otherwise,          Ti waits
//
// In both cases Ti stays in the queue until Tj has released the lock. An older transaction thus waits
// for a younger one only if that one is aborting or committing.
//
// Waiters are queued oldest first, as in Row_ww of github.com/ScarletGuo/Bamboo-Public, so those ahead of
// Ti are older. In a FIFO queue they can be younger, and Ti must wound them too.
type woundWait struct {
	prevention
	candidates func(*lockmgr.Request) []*lockmgr.Txn // the blockers that can be younger
}

func newWoundWait(p prevention, fifo bool) *woundWait {
	if fifo {
		return &woundWait{p, p.locks.WaitsFor.Blockers}
	}
	p.locks.Table.Precedes = p.oldestFirst
	return &woundWait{p, p.locks.WaitsFor.BlockingHolders}
}

// oldestFirst extends older to a total order: of two attempts of one request, the earlier comes first.
func (p prevention) oldestFirst(a, b *lockmgr.Txn) bool {
	return p.older(a, b) || !p.older(b, a) && a.ID < b.ID
}

// Check wounds every blocker that is younger than ti.
func (p *woundWait) Check(ti *lockmgr.Txn) {
	for _, tj := range p.candidates(ti.Wait.Request) {
		if !tj.Wounded && p.older(ti, tj) {
			tj.Wounded = p.wound(tj.Tx)
		}
	}
}

// wound starts to abort tx, and reports whether it could. A shard cannot abort a prepared transaction,
// and normally need not, since that requests no more locks. But with buffered writes it may still be
// waiting on another shard, so its coordinator is asked to abort it.
func (p *woundWait) wound(tx *txnproto.Txn) bool {
	if p.locks.Host.Kill(tx, txnproto.Wounded) {
		return true
	}
	if h, ok := p.locks.Host.(txnproto.Wounder); ok && tx.Buffered {
		h.Wound(tx, txnproto.Wounded)
		return true
	}
	return false
}
