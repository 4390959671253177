package workloads

// A workload drifts if its own transactions keep changing what later ones do, so that a longer run measures something
// else. The workloads in this file declare their drift from their parameters, because a run of the default length is too
// short to detect it: SmallBank then rolls back about two requests, and a long run several percent.
// docs/evidence/simulator.md has the measurements.

// Drifts reports whether the ever more frequent rollbacks lower the throughput. In a closed loop, further requests take
// their place.
func (w *bank) Drifts(openLoop bool) bool { return openLoop && w.audit < 1 }

// Drifts reports whether the mix has a transaction that rolls back for lack of money, because ever more accounts are
// empty. The other transactions execute the same operations whatever the balances are.
func (w *smallBank) Drifts(bool) bool {
	return w.weights[classTransactSavings]+w.weights[classSendPayment] > 0
}

// Drifts reports whether Deliveries remove orders faster than New-Orders add them. A Delivery takes one order from each
// district, and writes nothing once there are none. Under the standard mix, the backlog grows instead, at no cost.
func (w *tpcc) Drifts(bool) bool {
	return tpccDistricts*w.weights[classDelivery] > w.weights[classNewOrder]
}
