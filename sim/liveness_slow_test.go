//go:build slow

package sim_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
)

// After a leader crashes or is cut off, the cluster must recover within 1.3 s, which is enough for one election. The
// runs use the default timeouts and the default seed, with which the election takes 1.01 s.
func TestRecoveryTakesOneElection(t *testing.T) {
	for _, settings := range []string{
		"protocol=ssi clients=4 ops=4 think=5ms fault=client-death:c0@1s,crash:leader0@2s+1s duration=8s",
		"protocol=ssi clients=4 ops=4 think=5ms fault=client-death:c0@1s+4s,crash:leader0@2s+1s duration=8s",
		"protocol=2pl ops=2 clients=8 think=5ms logic=node fault=partition:n1/nodes@200ms+6s duration=7s",
	} {
		r := runFaulty(t, "replication=raft distribution=uniform "+settings)
		mustBeOK(t, r)
		const most = int64(1300 * time.Millisecond)
		if a := r.Availability; statuses(r) != "" || a.UnavailableNS > most || a.RecoveryNS == nil || *a.RecoveryNS > most {
			t.Errorf("%s: %s, %+v", settings, statuses(r), a)
		}
	}
}

// In these runs, many transactions ask for missing rows in every tick. That must not keep the lost batch, which they are
// all waiting for, from being retransmitted.
func TestRepeatedRequestsDoNotStarveTheChannel(t *testing.T) {
	for _, settings := range []string{
		"distribution=uniform think=20ms fault=loss=0.1:all@1s+2s duration=4s",
		"distribution=scrambled-zipfian theta=0.7 clients=64 think=exp:20ms shards=2 fault=loss=0.05:all@100ms+600ms " +
			"election-timeout=200ms rpc-timeout=200ms duration=1s warmup=0s seed=59534",
	} {
		r := runOne(t, specOf(t, strings.Fields("protocol=calvin "+settings)...)[0])
		passed := slices.ContainsFunc(r.Checks, func(c result.Check) bool { return c.Name == "progress" && c.Status == result.CheckPassed })
		if r.Verdict != reports.VerdictOK || !passed {
			t.Errorf("%s: %s: %s", r.Command, r.Verdict, r.Why)
		}
	}
}
