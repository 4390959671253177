package spanner_test

import (
	"fmt"
	"testing"

	"interleave/internal/testutil/suite"
)

const oneRow = "replication=quorum distribution=uniform clients=16 ops=1 requests=400 extend=none read=0 "

func TestBlindWritesDoNotConflict(t *testing.T) {
	hot, free := mustPass(t, oneRow+"update=1 keys=1"), mustPass(t, oneRow+"update=1 keys=10000000")
	if hot.AbortedAttempts != 0 || hot.LockWaits != 0 || hot.Throughput < 0.95*free.Throughput {
		t.Errorf("one row: %.0f/s, %d waits, aborts %v; want neither, and the %.0f/s of distinct rows",
			hot.Throughput, hot.LockWaits, hot.Aborts, free.Throughput)
	}
}

// An exclusive lock is held during commit wait, so a row commits at most once in 2ε = 8 ms.
func TestOtherWritesAreExclusive(t *testing.T) {
	for _, settings := range []string{"rmw=1", "update=1 param=blind-writes=exclusive"} {
		if r := mustPass(t, oneRow+"keys=1 "+settings); r.Throughput > 126 {
			t.Errorf("%s: %.0f/s, want at most 125/s", settings, r.Throughput)
		}
	}
}

func TestExclusiveWritersQueueByAge(t *testing.T) {
	const exclusive = oneRow + "keys=1 update=1 param=blind-writes=exclusive "
	age, fifo := mustPass(t, exclusive), mustPass(t, exclusive+"param=queue=fifo")
	if age.AbortedAttempts > age.Committed/20 || fifo.AbortedAttempts < fifo.Committed {
		t.Errorf("aborts %v by age and %v in FIFO order: want almost none, and most attempts", age.Aborts, fifo.Aborts)
	}
}

// With exact clocks and constant delays, different coordinators choose their timestamps at the same instant.
func TestBlindWritesOfOneRowGetDistinctTimestamps(t *testing.T) {
	mustPass(t, "replication=quorum distribution=uniform clients=32 keys=3 shards=3 ops=2 read=0 update=1 requests=2000 extend=none "+
		"clock-skew=0s network=1ms bandwidth=0 fsync=1ms cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s")
}

// Writers of a row commit out of timestamp order, among readers of every kind, and are prepared together
// when their leader crashes.
func TestBlindWritesAcrossLeaderChanges(t *testing.T) {
	const mix = "replication=raft distribution=uniform clients=12 keys=6 shards=3 duration=1s election-timeout=30ms rpc-timeout=100ms " +
		"classes=blind:8:ops=2,update=0.8,delete=0.2;rmw:2:ops=2,rmw=1;reader:1:ops=2,read=0.5,scan=0.5 " +
		"fault=crash:leader0@100ms+100ms,crash:leader1@350ms+100ms,crash:leader2@600ms+100ms "
	for seed := range suite.Choose(t, 2, 6) {
		r := mustPass(t, mix+fmt.Sprintf("seed=%d read-path=%s", seed+1, []string{"lease", "follower"}[seed%2]))
		if r.Resources.Elections == 0 {
			t.Errorf("no leader change: %s", r.Command)
		}
	}
}

// A participant's votes are lost, and it restarts while its read-modify-writes are undecided. A blind write
// that shared one of their rows would commit between the read and the write.
func TestRecoveredReadModifyWriteStaysExclusive(t *testing.T) {
	for seed := range 8 {
		mustPass(t, "replication=raft replicas=1 machines=2 shards=2 network=2ms rpc-timeout=1s duration=600ms "+
			"distribution=uniform keys=16 clients=64 think=exp:100ms classes=blind:2:ops=1,update=1;rmw:1:ops=2,rmw=1 "+
			fmt.Sprintf("fault=one-way:n2/n1@50ms+350ms,kill:leader1@120ms+10ms seed=%d", seed+1))
	}
}
