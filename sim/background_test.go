package sim_test

import (
	"testing"
	"time"
)

// Closed timestamps, which the leader logs for follower reads, must not queue up ahead of commits. The leader would
// log 1,000 of them per second here, but the log accepts only 640 entries per second. Without a queue, a commit takes
// at most four syncs. It needs one sync at the leader and one at a follower, and each may have to wait for a sync of
// closed timestamps.
func TestClosedTimestampsDoNotPileUp(t *testing.T) {
	const settings = "protocol=si clients=1 shards=1 read-path=follower staleness=5ms fsync=100ms requests=100 replication="
	library, model := runSettings(t, settings+"raft"), runSettings(t, settings+"quorum")
	mustBeOK(t, model)
	if p99 := time.Duration(model.Latency.P99NS); p99 > 410*time.Millisecond {
		t.Errorf("p99 latency %v, want at most four syncs", p99)
	}
	if library.Digest != model.Digest {
		t.Errorf("the digest is %s under Raft, and %s under its model", library.Digest, model.Digest)
	}
}

// In each case, a periodic message is due more often than a link or a CPU can handle it. The latency must stay
// within a small factor of the latency of a reference run, in which the message is rare.
func TestPeriodicMessagesDoNotPileUp(t *testing.T) {
	const (
		load      = "keys=30 ops=3 read=0.5 rmw=0.5 clients=8 per-client=5 max-virtual-time=300s "
		faultFree = "replication=quorum "
		// This fault has almost no effect, but it enables the timeouts and retransmissions.
		detecting = "fault=slow-disk=1.1:n1@0s+600s "
	)
	mean := func(settings string) time.Duration {
		r := runSettings(t, load+settings)
		mustBeOK(t, r)
		return time.Duration(r.Latency.MeanNS)
	}
	for name, c := range map[string]struct{ settings, frequent, rare string }{
		"empty epochs at a CPU":  {faultFree + "protocol=calvin cpu-commit=100ms ", "param=epoch=10ms", "param=epoch=200ms"},
		"empty epochs on a link": {faultFree + "protocol=calvin bandwidth=20000 ", "param=epoch=1ms", "param=epoch=100ms"},
		"closed timestamps on a link": {
			faultFree + "protocol=si read-path=follower bandwidth=20000 ", "staleness=5ms", "staleness=5s",
		},
		"heartbeats of locks":        {faultFree + "protocol=tidb bandwidth=20000 ", "param=lock-ttl=4ms", "param=lock-ttl=20s"},
		"heartbeats of transactions": {faultFree + "protocol=cockroach bandwidth=20000 keys=3000 ", "param=txn-expiry=10ms", "param=txn-expiry=5s"},
		"repeated refreshes":         {"protocol=cockroach cpu-commit=300ms cpus=1 " + detecting, "rpc-timeout=200ms", "rpc-timeout=20s"},
		"repeated peeks":             {"protocol=foundationdb cpu-op=300ms " + detecting, "rpc-timeout=200ms", "rpc-timeout=20s"},
		"repeated commits":           {"protocol=foundationdb cpu-commit=50ms " + detecting, "rpc-timeout=100ms", "rpc-timeout=20s"},
	} {
		if got, reference := mean(c.settings+c.frequent), mean(c.settings+c.rare); got > 3*reference {
			t.Errorf("%s: mean latency %v with %s, but %v with %s", name, got, c.frequent, reference, c.rare)
		}
	}
}
