//go:build slow

package sim_test

import (
	"strings"
	"testing"
)

// Runs with buffered writes must keep committing under contention, and must pass the isolation check. With buffered
// writes, a transaction can wait for a write lock at one shard while it is prepared at another. A protocol that
// mishandled that case would deadlock, or commit transactions that form a dependency cycle.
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

// An attempt that lasts longer than the RPC timeout must still commit its buffered blind writes. A shard rejects a
// timestamp that is below the garbage collection watermark (client.Clients.OldestTS). A slow attempt stops holding
// the watermark back once the attempt is committing and its branch at the coordinator has ended. With buffered blind
// writes, that branch does not exist until the commit request arrives. The watermark must not mistake a branch that
// does not exist yet for one that has ended.
func TestSlowAttemptOpensItsCoordinatorsBranch(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields("protocol=mvto write-path=buffered clients=4 ops=2 read=0 update=1 distribution=uniform "+
		"workload-param=op-think=uniform:30ms,60ms network=2ms fault=slow-disk=2:n1@0s+1s election-timeout=100ms rpc-timeout=20ms duration=3s")...)[0])
	mustBeOK(t, r)
	if r.Committed == 0 || r.AbortedAttempts > 0 {
		t.Errorf("%d commits and %d aborts: want no aborts: %s", r.Committed, r.AbortedAttempts, r.Command)
	}
}
