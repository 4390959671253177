//go:build long

package sim_test

import (
	"strings"
	"testing"
)

// By Little's law, 2,000 requests a second that take 6 s each keep 12,000 open, which is above the usual max-open.
func TestDefaultMaxOpenIsNotTheLimit(t *testing.T) {
	r := runWith(t, strings.Fields("protocol=occ distribution=uniform keys=1000000 ops=1 read=1 replication=none shards=1 nodes=1 logic=node network=3s rate=2000")...)
	if mustBeOK(t, r); r.Unstable() || r.TurnedAway > 0 || r.ClientsUsed < 12000 || r.Throughput < 1900 {
		t.Errorf("%d clients, %d rejected, throughput %v, outcome %v", r.ClientsUsed, r.TurnedAway, r.Throughput, r.Outcome())
	}
}

func TestGivenMaxOpenIsTheLimit(t *testing.T) {
	r := runWith(t, strings.Fields("protocol=to distribution=uniform keys=100000000 ops=1 read=1 replication=quorum network=1s rate=6000 duration=10s max-open=10000")...)
	if r.TurnedAway < 5000 {
		t.Errorf("%d arrivals were rejected with %d clients, want about a fifth of all", r.TurnedAway, r.ClientsUsed)
	}
}
