//go:build long

package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/result"
)

// 1,000 clients that think for 2 s on average offer 500 requests per second, like an open loop.
func TestClosedLoopWithThinkTimeCollapses(t *testing.T) {
	const load = "protocol=2pl distribution=zipfian clients=1000 think=exp:2s fault=slow-disk=10:n1@10s+1s duration=16s"
	if r, a := availabilityOf(t, load); r.RecoveryVerdict() != result.Collapsed || !strings.Contains(a.LastingLoss.Cause, "collapsed") {
		t.Errorf("recovery %v and loss %+v, want a collapse", a.RecoveryNS, a.LastingLoss)
	}
	if _, a := availabilityOf(t, strings.Replace(load, "+1s", "+60s", 1)); a.Verdict != result.Overloaded || !strings.Contains(a.LastingLoss.Cause, "while the fault lasts") {
		t.Errorf("with a lasting fault: loss %+v, want one that is no collapse", a.LastingLoss)
	}
	if r, a := availabilityOf(t, load+" mpl=16"); r.Degraded() || a.LastingLoss != nil {
		t.Errorf("with an admission limit: loss %+v, want none", a.LastingLoss)
	}
}

// Hundreds of thinking clients hide a loss from the test on throughput, but not from that on their backlog.
func TestCongestedClosedLoopReportsItsLoss(t *testing.T) {
	for _, c := range []struct {
		settings string
		want     result.Recovery
	}{
		{"check=false protocol=2pl distribution=uniform keys=2000 cpus=1 cpu-op=400us " +
			"clients=337 think=exp:1s seed=766 mpl=16 fault=crash:leader0@4s+100ms duration=12s", result.Recovered},
		{"check=false protocol=occ distribution=uniform cpus=1 cpu-op=500us clients=603 " +
			"think=exp:2s seed=782 fault=crash:leader0@4s+400ms duration=36s", result.StillDegraded},
	} {
		r := runWith(t, strings.Fields("replication=raft "+c.settings)...)
		if r.RecoveryVerdict() != c.want {
			t.Errorf("%s: %+v, want %s", c.settings, r.Availability, c.want)
		}
		mustSummarize(t, r, "because leaders did not move back")
	}
}
