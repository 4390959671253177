package sim_test

import (
	"strings"
	"testing"

	"interleave/txnproto/engine/wire"
)

// TestExplainCountsOfParts checks the whole latency under each commit protocol.
func TestBreakdownOfTwoPhaseCommit(t *testing.T) {
	for _, run := range specOf(t, strings.Fields(onlyLinks+twoShards+"replication=quorum protocol=occ clients=1 ops=2 read=0 rmw=1 requests=5 "+
		"commit=two-phase write-path=immediate,buffered read-path=lease,read-index")...) {
		r := runOne(t, run)
		mustBeOK(t, r)
		if atCoordinator := r.Breakdown[wire.PartCommit] + r.Breakdown[wire.PartDisk]; atCoordinator != 5*4*delay {
			t.Errorf("five requests wait %v for votes, want 4 delays each: %s", atCoordinator, r.Command)
		}
	}
}

// The run must succeed although processing a prepare takes longer than its retransmission interval. If every
// retransmitted prepare were processed in full, the retransmissions alone could keep the CPUs busy forever.
func TestRepeatedMessagesDoNotOverloadTheCPU(t *testing.T) {
	mustBeOK(t, runWith(t, strings.Fields("replication=raft protocol=2pl-basic param=recoverable=true param=detect-after=100ms param=detect-interval=100ms "+
		"workload=bank distribution=uniform keys=16 clients=7 think=exp:14ms backoff-max=20ms placement=range network=500us cpus=2 cpu-op=0s "+
		"cpu-commit=exp:3ms fsync=8ms fault=slow-disk=25:follower2@636ms election-timeout=100ms rpc-timeout=10ms duration=1.086s warmup=0s")...))
}
