package workloads

import (
	"interleave/internal/base/note"
	"interleave/txnproto"
)

// A workload drifts if its own transactions keep changing what later ones do, so that a longer run measures something
// else. The workloads in this file declare their drift from their parameters, because a run of the default length is too
// short to detect it: SmallBank then rolls back about two requests, and a long run several percent.
//
// bank has no note. Its rollbacks also become more frequent, but its throughput and latency do not change measurably.
// docs/evidence/simulator.md has the measurements.

// Drifts reports whether a workload declares that it drifts. It is part of the simulator's implementation.
func Drifts(w txnproto.Workload) bool {
	d, ok := w.(interface{ drifts() bool })
	return ok && d.drifts()
}

// driftIf returns the note on drift if the workload drifts.
func driftIf(drifts bool) []note.Note {
	if !drifts {
		return nil
	}
	return []note.Note{note.WorkloadDrifts.Note()}
}

// Notes has the note on drift, if it applies.
func (w *smallBank) Notes(txnproto.View) []note.Note { return driftIf(w.drifts()) }

// Notes has the note on drift, if it applies.
func (w *tpcc) Notes(txnproto.View) []note.Note { return driftIf(w.drifts()) }

// drifts reports whether the mix has a transaction that rolls back for lack of money, because ever more accounts are
// empty. The other transactions execute the same operations whatever the balances are.
func (w *smallBank) drifts() bool {
	return w.weights[classTransactSavings]+w.weights[classSendPayment] > 0
}

// drifts reports whether Deliveries remove orders faster than New-Orders add them. A Delivery takes one order from each
// district, and writes nothing once there are none. Under the standard mix, the backlog grows instead, at no cost.
func (w *tpcc) drifts() bool {
	return tpccDistricts*w.weights[classDelivery] > w.weights[classNewOrder]
}
