package fake

import (
	"bytes"
	"fmt"

	"interleave/reports/result"
)

// CutLeader is the fault plan that WithFaultPlan describes.
const CutLeader = "partition:leader0@1s+3s"

// WithFaultPlan fabricates a run under a fault plan, with an outage of 1.5 s unless that is none.
func WithFaultPlan(protocol, plan string, seed int, throughput float64) *result.Result {
	r := &result.Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,"workload":"ycsb","fault":%q,"seed":%d}`, protocol, plan, seed),
		Command: "simulate run --fault " + plan, Digest: "d", Verdict: result.VerdictOK, Committed: 100, Throughput: throughput,
		Isolation: result.Isolation{Promised: "serializable", Found: "serializable"},
		Classes:   []result.Class{{Committed: 100, Starved: 24}}, StarvedCount: 24, Starved: 0.24,
	}
	if plan == "none" {
		return r
	}
	r.Spec = bytes.Replace(r.Spec, []byte(`"seed"`), []byte(`"lease":"100ms","seed"`), 1)
	r.Checks = []result.Check{{Name: "isolation", Status: result.CheckPassed}, {Name: "durability", Status: result.CheckPassed}, {Name: "progress", Status: result.CheckPassed}}
	r.SetAvailability(&result.Availability{
		Faults:        []result.Fault{{Name: "partition:leader0", Targets: "n1", FromNS: 1e9, ToNS: 4e9}},
		UnavailableNS: 15e8, Outages: []result.Outage{{FromNS: 1e9, ToNS: 25e8}}, RecoveryNS: new(int64(16e8)), DegradedNS: new(int64(1e8)), Baseline: 1000,
		Failovers: []result.Failover{{Shard: "s1", From: "n1", To: "n2", ElectedNS: 24e8, DurationNS: 14e8}}, ElectionTimeoutNS: 1e9,
		Verdict: result.Recovered,
	})
	return r
}

// AddFault gives r a fault after one second, with the effect a. The verdict on recovery may be left to its other fields.
func AddFault(r *result.Result, a result.Availability) {
	a.Faults, a.MinOutageNS, a.Baseline = []result.Fault{{FromNS: 1000 * 1e6}}, 50*1e6, 100
	switch {
	case a.Backlog != nil:
		a.Verdict = a.Backlog.Verdict
	case a.Verdict != "":
	case a.RecoveryNS != nil:
		a.Verdict = result.Recovered
	default:
		a.Verdict = result.StillDegraded
	}
	r.SetAvailability(&a)
}
