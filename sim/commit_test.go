package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/txnproto/engine/wire"
)

// The latency of a transaction must be the number of message delays that docs/concepts/model.md gives, for each combination of
// commit protocol, write path and read path. The transaction reads and writes one row at each of two shards.
func TestMessageDelaysOfParts(t *testing.T) {
	const roundTrip = 2
	consensusRounds := map[string]int{"two-phase": 2, "coordinator-log": 1, "parallel": 1}
	runs := specOf(t, strings.Fields(onlyLinks+twoShards+"replication=quorum protocol=occ clients=1 ops=2 read=0 rmw=1 requests=5 "+
		"commit=two-phase,coordinator-log,parallel write-path=immediate,buffered read-path=lease,read-index")...)
	if len(runs) != 12 {
		t.Fatalf("%d runs, want 12", len(runs))
	}
	for _, run := range runs {
		read, write := roundTrip, roundTrip
		if run.ReadPath == "read-index" {
			read += roundTrip
		}
		if run.WritePath == "buffered" {
			write = 0
		}
		// The commit takes one round trip for the client's commit request, one for the votes, and one for each
		// sequential log write.
		commit := roundTrip + roundTrip + consensusRounds[run.Commit]*roundTrip
		want := 2*(read+write) + commit
		r := runOne(t, run)
		mustBeOK(t, r)
		if got := time.Duration(r.Latency.MeanNS); got != time.Duration(want)*delay {
			t.Errorf("latency %v, want %d delays: %s", got, want, r.Command)
		}
		if atCoordinator := r.Breakdown[wire.PartCommit] + r.Breakdown[wire.PartDisk]; run.Commit == "two-phase" && atCoordinator != 5*4*delay {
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

func TestPartsWithoutEffectAreNoted(t *testing.T) {
	for settings, want := range map[string]bool{
		"shards=1 commit=parallel": true, "shards=2 commit=parallel": false,
		"replicas=1 read-path=read-index": true, "replicas=3 read-path=read-index": false,
	} {
		r := runWith(t, strings.Fields("protocol=2pl clients=1 requests=5 "+settings)...)
		if noted := strings.Contains(strings.Join(r.Notes, "\n"), "has no effect"); noted != want {
			t.Errorf("%s: notes are %q", settings, r.Notes)
		}
	}
}
