//go:build slow

package sim_test

import (
	"testing"
	"time"
)

// After a leader crashes or is cut off, the cluster must recover within 1.3 s, which is enough for one election. The
// runs use the default timeouts and the default seed, with which the election takes 1.01 s.
func TestRecoveryTakesOneElection(t *testing.T) {
	for _, settings := range []string{
		"protocol=ssi clients=4 fault=client-death:c0@1s,crash:leader0@2s+1s duration=8s",
		"protocol=ssi clients=4 fault=client-death:c0@1s+4s,crash:leader0@2s+1s duration=8s",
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
