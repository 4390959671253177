package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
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
			"repeated rows on a congested link",
			"protocol=calvin param=calvin.epoch=4ms workload-param=op-think=2ms workload-param=rollback=0.1 workload-param=scan-length-min=1 " +
				"distribution=uniform keys=100 ops=3 update=0.3 rmw=0.3 scan=0.2 classes=phantoms:1:ops=4,scan=0.4,insert=0.4,update=0.2 clients=12 " +
				"logic=node rate=10021 max-open=5 backoff=200us backoff-max=4ms fresh-keys=true shards=4 machines=5 network=uniform:0s,800us " +
				"bandwidth=20MB cpus=8 serve=granted cpu-op=5us cpu-commit=exp:200us cpu-step=400ns fsync=uniform:0s,3ms " +
				"fault=pause:follower3+n3@97ms+30ms,partition:clients/leader3@136ms+1ms,partition:n1+clients/n5@193ms+24ms," +
				"delay=100us:leader0@218ms+90ms,delay=7ms:follower1@238ms+7ms,partition:clients/n1@280ms+70ms,delay=700us:n3+n2+clients@386ms+5ms " +
				"election-timeout=20ms lease=5ms rpc-timeout=4ms duration=499ms seed=570507",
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
			timeout := ""
			if strings.Contains(c.settings, "loss=") {
				// The timeout equals the retransmission delay, so that timeouts race with retransmissions. Later
				// messages must be able to overtake a lost one.
				timeout = "rpc-timeout=200ms loss-recovery=timeout "
			}
			r := runOne(t, specOf(t, strings.Fields("replication=raft warmup=0s "+timeout+c.settings)...)[0])
			mustBeOK(t, r)
			if r.Committed == 0 {
				t.Error("nothing committed")
			}
		})
	}
}

// Service resumes as soon as a new leader is elected, without waiting for locks to expire. That requires a
// coordinator to send its aborts even to a participant that it considers unreachable.
func TestServiceResumesWithTheElection(t *testing.T) {
	r := runOne(t, specOf(t, strings.Fields("replication=raft protocol=2pl distribution=uniform warmup=0s duration=1s clients=8 "+
		"fault=partition:leader0@100ms election-timeout=300ms rpc-timeout=100ms backoff-max=10ms")...)[0])
	mustBeOK(t, r)
	a := r.Availability
	if len(a.Failovers) != 1 || a.RecoveryNS == nil {
		t.Fatalf("%+v", a)
	}
	// A client searches for the leader every quarter of the RPC timeout, so it finds the new leader well within 100
	// ms. If the service waited for locks to expire, the lag would be two RPC timeouts, or 200 ms.
	if lag := time.Duration(*a.RecoveryNS - a.Failovers[0].DurationNS); lag > 100*time.Millisecond {
		t.Errorf("throughput recovered %v after the election", lag)
	}
}

func runSettings(t *testing.T, settings string) *reports.Result {
	return runOne(t, specOf(t, strings.Fields("replication=raft protocol=2pl distribution=uniform clients=4 warmup=0s "+settings)...)[0])
}

// Each of two partitions lasts 100 ms, and a client retries within its RPC timeout plus its backoff. The run must
// therefore recover from the first partition before the second begins, and report two outages.
func TestSeparateFaultsRecoverSeparately(t *testing.T) {
	r := runSettings(t, "duration=1500ms election-timeout=100ms rpc-timeout=20ms backoff-max=10ms fault=partition:clients@200ms+100ms,partition:clients@1s+100ms")
	a := r.Availability
	if a.RecoveryNS == nil || len(a.Outages) != 2 {
		t.Fatalf("%+v", a)
	}
	if d := time.Duration(*a.RecoveryNS); d < 100*time.Millisecond || d > 160*time.Millisecond {
		t.Errorf("time to recover %v, want 100 to 160 ms", d)
	}
}

func TestOutageOnSlowNetwork(t *testing.T) {
	r := runSettings(t, "network=five-regions nodes=3 duration=40s fault=partition:clients@10s+8s")
	if d := time.Duration(r.Availability.UnavailableNS); d < 8*time.Second || d > 14*time.Second {
		t.Errorf("unavailable for %v of an 8 s partition", d)
	}
}

func TestFalseTimeoutsAreNoted(t *testing.T) {
	for timeout, want := range map[string]bool{"100ms": true, "20s": false} {
		r := runSettings(t, "loss=0.05 loss-recovery=timeout duration=5s fault=duplicate:all@4s+1ms rpc-timeout="+timeout)
		if got := strings.Contains(strings.Join(r.Notes, "\n"), "while no fault was in effect"); got != want {
			t.Errorf("rpc-timeout %s: notes %q", timeout, r.Notes)
		}
	}
}

func TestPermanentPartitionIsNoLivelock(t *testing.T) {
	r := runSettings(t, "requests=300 fault=partition:clients@50ms")
	if r.Verdict != reports.VerdictStalled || !strings.Contains(r.Why, "faults in effect: partition:clients@50ms") {
		t.Errorf("%s: %s", r.Verdict, r.Why)
	}
}
