//go:build slow

package sim_test

import (
	"strings"
	"testing"
)

// With buffered writes, a transaction can wait for a write lock at one shard while it is prepared at another. A
// protocol that mishandled that case would deadlock, or commit transactions that form a dependency cycle.
func TestBufferedWritesUnderContention(t *testing.T) {
	for _, protocol := range []string{"2pl", "2pl param=detect=probe", "2pl-woundwait", "si", "ssi", "rc"} {
		r := runWith(t, strings.Fields("protocol="+protocol+" write-path=buffered clients=8 keys=12 ops=3 read=0.4 update=0.3 rmw=0.3 "+
			"distribution=uniform requests=2000")...)
		mustBeOK(t, r)
		if r.Committed < 2000 {
			t.Errorf("%d commits: %s", r.Committed, r.Command)
		}
	}
}

// With buffered writes, an attempt's blind writes reach the shards only at commit. The attempt's timestamp must stay
// valid until then, even if the attempt lasts longer than the RPC timeout.
func TestSlowAttemptOpensItsCoordinatorsBranch(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields("protocol=mvto write-path=buffered clients=4 ops=2 read=0 update=1 distribution=uniform "+
		"workload-param=op-think=uniform:30ms,60ms network=2ms fault=slow-disk=2:n1@0s+1s election-timeout=100ms rpc-timeout=20ms duration=3s")...)[0])
	mustBeOK(t, r)
	if r.Committed == 0 || r.AbortedAttempts > 0 {
		t.Errorf("%d commits and %d aborts: want no aborts: %s", r.Committed, r.AbortedAttempts, r.Command)
	}
}
