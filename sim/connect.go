package sim

import (
	"interleave/reports"
	"interleave/reports/analysis/checklist"
	"interleave/reports/result"
)

// connect initializes the components that control and observe the run. Each component gets only those fields of the
// run that it uses.
//
// REQUIRES: the cluster and the clients exist.
func (r *run) connect() {
	s, report := &r.spec, &r.reporter
	protocolTimer := longestProtocolTimer(r.protocol, r.params)
	r.reporter = reporter{failures: map[reports.Verdict]string{}, hasFaults: r.faults.plan.HasFailures()}
	r.driver = driver{
		loop: r.loop, clients: r.clients, clientCount: s.Clients, total: uint64(totalRequests(s, r.workload)),
		interrupted: r.interrupted,
		onLateInterrupt: func() {
			r.fail(reports.VerdictCutShort, "interrupted after %d requests, while waiting for in-flight commits", r.clients.Ended())
		},
	}
	r.driver.work, _ = r.workload.(exhaustibleWorkload)
	r.window = window{
		loop: r.loop, clients: r.clients, cluster: r.cluster, collector: r.collector, ledger: r.ledger,
		costs:   costMeter{cluster: r.cluster, logs: r.repl},
		byClass: make([]uint64, len(r.uncontended)),
	}
	r.length = runLength{
		plan: planOf(s, r.workload), loop: r.loop, driver: &r.driver, window: &r.window, stats: &r.stats,
		clients: r.clients, collector: r.collector, uncontended: r.uncontended,
	}
	// Under admission control, a long wait does not show that the clients are too few.
	if r.mayAddClients && s.MPL == 0 && !s.Changes("admission-order") {
		r.stats.uncontended = r.uncontended
		r.length.clientCheck = uint64(roundsBeforeClientCheck * s.Clients)
	}
	r.faults.spec, r.faults.driver, r.faults.cluster, r.faults.logs = s, &r.driver, r.cluster, r.repl
	r.faults.outages = outages{
		loop: r.loop, collector: r.collector, uncontended: r.slowestUncontended, retryTime: 2*r.faults.timeouts.RPC + s.BackoffMax,
	}
	r.progress = progressMonitor{
		spec: s, loop: r.loop, driver: &r.driver, window: &r.window, faults: &r.faults, report: report,
		clients: r.clients, cluster: r.cluster, collector: r.collector, policies: r.policies,
		slowestUncontended: r.slowestUncontended, lockTimer: longestLockTimer(r.workload, protocolTimer),
		explainAbortsAlone: r.explainAbortsAlone,
	}
	r.liveness = liveness{
		spec: s, loop: r.loop, driver: &r.driver, faults: &r.faults, report: report,
		clients: r.clients, cluster: r.cluster, keyName: r.keyName, policies: r.policies,
		slowestUncontended: r.slowestUncontended, protocolTimer: protocolTimer,
		detectionOff: detectionOff(r.protocol, r.params), skipped: skip{result.SkipNoFinalState, "the run stopped early"},
	}
	r.checks = finalChecks{
		spec: s, report: report, cluster: r.cluster, workload: r.workloads, ledger: r.ledger, guarantee: r.guarantee,
		replicated: hasCopies(s, r.cluster, r.library), hasInvariant: checklist.HasInvariant(r.workload),
	}
}
