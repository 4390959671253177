package sim_test

import (
	"strings"
	"testing"
	"time"
)

// TestRecoveryRaces replays runs in which a retransmitted message races with recovery.
// The fuzzer searches for more.
func TestRecoveryRaces(t *testing.T) {
	const scans = " ops=3 update=0.2 insert=0.1 scan=0.2 workload-param=delete=0.1 workload-param=scan-length-max=5"
	for _, c := range []struct{ name, settings string }{
		{
			"request lost while the next node is down for good",
			"protocol=occ-forward workload=queue keys=16 clients=5 logic=node think=exp:23ms backoff-max=10ms shards=1 machines=5 " +
				"fault=crash:leader0@130ms,crash:n5@181ms+1ms election-timeout=50ms rpc-timeout=10ms duration=432ms seed=77258",
		},
		{
			"first attempt lost before its timestamp",
			"protocol=2pl-woundwait timestamps=oracle oracle-service=1ms workload=bank distribution=uniform keys=4 clients=8 " +
				"fault=client-death:clients@2ms+2ms election-timeout=20ms rpc-timeout=4ms duration=200ms",
		},
		{
			"dead client holds the only admission slot",
			"protocol=2pl distribution=uniform clients=2 mpl=1 mpl-keep=true fault=client-death:c0@20ms election-timeout=20ms rpc-timeout=4ms duration=500ms",
		},
		{
			"status query overtakes commit",
			"protocol=2pl distribution=uniform keys=1000 ops=2 logic=node shards=1 loss=0.05 crash=n2@1s+1s duration=10s seed=16",
		},
		{
			"status query overtakes sequencer input",
			"protocol=calvin distribution=uniform keys=30 logic=node shards=1 machines=4 loss=0.2 crash=n2@870ms+1ms,n2@1294ms+1ms duration=5s seed=655" + scans,
		},
		{
			"two answers to a recovering leader",
			"protocol=2pl-nowait workload=bank distribution=uniform keys=200 logic=node shards=2 machines=4 commit=coordinator-log loss=0.05 " +
				"crash=n1@1494ms+20ms,n2@135ms+150ms,n2@364ms+150ms,n3@278ms+20ms duration=5s seed=1973",
		},
		{
			"duplicate of a finished request",
			"protocol=occ-version distribution=uniform keys=30 clients=48 logic=node shards=5 machines=5 commit=coordinator-log loss=0.2 " +
				"crash=n3@883ms+20ms,n3@1839ms+1ms duration=5s seed=7097" + scans,
		},
		{
			"acknowledgement for an earlier leader",
			"protocol=mv2pl workload=bank distribution=uniform keys=30 clients=48 pipeline=true shards=2 commit=coordinator-log loss=0.2 " +
				"page-io=exp:5ms page-writes=commit crash=n2@1127ms+150ms,n2@2225ms+700ms,n1@1208ms+1ms duration=5s seed=25696",
		},
		{
			"input refused after its timeout",
			"protocol=calvin sql=simple-update+tpcb-like shards=5 machines=3 loss=0.1 " +
				"crash=n3@200ms+20ms,n1@573ms+1ms,n1@1301ms+700ms duration=5s seed=26551",
		},
		{
			"abort in the middle of a batch",
			"protocol=2pl-basic distribution=uniform keys=200 clients=8 logic=node pipeline=true shards=5 loss=0.1 crash=n2@1069ms+1ms duration=5s seed=667" + scans,
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := runOne(t, specOf(t, strings.Fields("replication=raft warmup=0s "+c.settings)...)[0])
			mustBeOK(t, r)
			if r.Committed == 0 {
				t.Error("nothing committed")
			}
		})
	}
}

// TestServiceResumesWithTheElection: once a new leader is elected, no lock is left to expire. A
// coordinator once aborted commits without telling the participant that it thought unreachable.
func TestServiceResumesWithTheElection(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields("replication=raft protocol=2pl distribution=uniform warmup=0s duration=1s "+
		"fault=partition:leader0@100ms election-timeout=300ms rpc-timeout=100ms backoff-max=10ms")...)[0])
	mustBeOK(t, r)
	a := r.Availability
	if len(a.Failovers) != 1 || a.RecoveryNS == nil {
		t.Fatalf("%+v", a)
	}
	// A client searches for the leader every quarter of the RPC timeout; expiry takes two timeouts.
	if lag := time.Duration(*a.RecoveryNS - a.Failovers[0].DurationNS); lag > 100*time.Millisecond {
		t.Errorf("throughput recovered %v after the election", lag)
	}
}
