package host

import (
	"interleave/internal/kernel/event"
	"interleave/nodes/storage"
	"interleave/txnproto"
)

// purger is a controller whose system removes dead rows by its own rule. Otherwise they remain while a running
// transaction holds an older snapshot or, with a txnproto.Keeper, until garbage collection drops their versions.
type purger interface {
	// PurgeHorizon returns the newest version whose deletions the system would have removed by now.
	PurgeHorizon() txnproto.Version
}

// heapKeeper is a controller whose system stores each version of a row as a row of its own; see
// storage.CountUpdatesAsDead.
type heapKeeper interface{ KeepsVersionsInHeap() }

// deadRowCost charges an operation a step for each dead row that its search passes.
type deadRowCost struct {
	h         *Host
	horizon   func() txnproto.Version // see purger; nil if only garbage collection removes dead rows
	nextPurge event.Time
}

// newDeadRowCost returns the deadRowCost of a host that has its controller.
func newDeadRowCost(h *Host) deadRowCost {
	if _, ok := txnproto.As[heapKeeper](h.ctl); ok {
		storage.CountUpdatesAsDead(h.machine.Store)
	}
	d := deadRowCost{h: h}
	if p, ok := txnproto.As[purger](h.ctl); ok {
		d.horizon = p.PurgeHorizon
	} else if _, keeps := txnproto.As[txnproto.Keeper](h.ctl); !keeps {
		d.horizon = func() txnproto.Version { return txnproto.Version(h.c.clients.OldestHeldTS()) }
	}
	return d
}

// charge is called when op has been executed.
func (d *deadRowCost) charge(b *branch, op *txnproto.Op) {
	store := d.h.machine.Store
	if !storage.HasDead(store) || !searches(op) {
		return
	}
	if op.Kind != txnproto.Scan && op.SQL.Has(txnproto.FromSQL) {
		if b.found == op.Key+1 && !op.SQL.Has(txnproto.IndexScan) { // An upsert reads and locks the row that it has found.
			return
		}
		b.found = op.Key + 1
	}
	if now := d.h.Now(); d.horizon != nil && now >= d.nextPurge {
		storage.PurgeDead(store, d.horizon())
		d.nextPurge = now.Add(d.h.c.cfg.GCInterval)
	}
	storage.PassDead(store, op)
}

// searches reports whether op has to find its rows. A SQL statement writes and rechecks only rows that it has found.
func searches(op *txnproto.Op) bool {
	switch {
	case op.Kind == txnproto.Scan:
		return true
	case op.Skip, op.OnlyLocks(), op.SQL.Has(txnproto.Recheck):
		return false
	default:
		return op.Kind.Reads() || op.Kind.Writes() && !op.SQL.Has(txnproto.FromSQL)
	}
}
