//go:build slow

package sim_test

import (
	"bytes"
	"fmt"
	"math"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
)

// The time that a follower needs to install a Raft snapshot must reflect the snapshot's size. The snapshot at log
// entry 32,768 covers 65,536 uniform writes to 100,000 keys. It therefore has 100,000 × (1 − e^−0.655) = 48,000 rows
// of 20 kB each. The restarted follower's log disk needs 1.9 s to write those rows.
func TestSnapshotCostsItsSize(t *testing.T) {
	_, a := availabilityOf(t, "protocol=2pl distribution=uniform shards=1 ops=2 update=1 clients=16 workload-param=value-bytes=20000 log-writes=async "+
		"fault=crash:n3@100ms+8s,crash:n2@8700ms+3s duration=12s")
	const restarted = 8100 * time.Millisecond
	if len(a.Outages) != 1 || len(a.Failovers) > 0 {
		t.Fatalf("%+v", a)
	}
	// Catching up on the entries after the snapshot takes another 0.7 s.
	if took := time.Duration(a.Outages[0].ToNS) - restarted; took < 1900*time.Millisecond || took > 3200*time.Millisecond {
		t.Errorf("the follower caught up in %v", took)
	}
}

func TestSlowdownIsDegradedNotUnavailable(t *testing.T) {
	for _, settings := range []string{
		"fault=slow-disk=50:leader0@1s+2s", "clients=4 fault=slow-disk=300:leader0@1s+2s", "clients=4 fault=delay=20ms:n1@1s+2s",
	} {
		_, a := availabilityOf(t, "protocol=2pl distribution=uniform duration=3500ms "+settings)
		if a.UnavailableNS > 0 || a.RecoveryNS == nil || math.Abs(float64(*a.DegradedNS-2e9)) > 2e8 || math.Abs(float64(*a.RecoveryNS-2e9)) > 2e8 {
			t.Errorf("%s: %+v", settings, a)
		}
	}
}

func TestHarmlessFaultsCauseNoLoss(t *testing.T) {
	for _, c := range []struct {
		settings   string
		seeds      int
		conclusive bool
	}{
		{"protocol=occ distribution=zipfian fault=clock-jump=1us:n1@200ms+1ms duration=3s", 3, false},
		{"protocol=2pl distribution=uniform clients=4 shards=1 ops=2 think=4ms fault=loss=0.01:nodes/nodes@200ms+2s duration=2500ms", 5, true},
		{"protocol=2pl-timeout distribution=zipfian shards=1 fault=crash:follower0@300ms+500ms duration=2s", 3, false},
		{"protocol=2pl-timeout distribution=zipfian theta=1.3 fault=clock-jump=1us:n1@0s+1s duration=2s", 2, false},
		{"protocol=silo distribution=zipfian think=exp:50ms fault=duplicate=0.01:all@500ms+1s duration=2s", 2, true},
	} {
		for seed := 1; seed <= c.seeds; seed++ {
			_, a := availabilityOf(t, fmt.Sprint(c.settings, " seed=", seed))
			none := a.RecoveryNS != nil && *a.RecoveryNS == 0 && *a.DegradedNS == 0
			if a.UnavailableNS > 0 || a.LastingLoss != nil || !none && (c.conclusive || a.Baseline > 0) {
				t.Errorf("%s, seed %d: %+v", c.settings, seed, a)
			}
		}
	}
}

func TestShortInterruptionIsAnOutage(t *testing.T) {
	_, a := availabilityOf(t, "protocol=2pl distribution=uniform clients=4 fault=pause:leader0@500ms+50ms duration=1s")
	if math.Abs(float64(a.UnavailableNS-50e6)) > 10e6 || a.RecoveryNS == nil || math.Abs(float64(*a.RecoveryNS-50e6)) > 10e6 {
		t.Errorf("%+v", a)
	}
}

func TestLastingLossNamesDisplacedLeaders(t *testing.T) {
	for _, c := range []struct{ settings, cause string }{
		{"clients=48 cpus=1 cpu-op=200us ops=4 fault=crash:n1@1s+100ms duration=10s", "leads 2 shards instead of 1"},
		// After the crash, one node leads two shards here too. With only four clients that node is not saturated, so
		// the report must not blame the placement of the leaders.
		{"clients=4 fault=crash:n1@1s+100ms duration=4s", ""},
	} {
		r, _ := availabilityOf(t, "protocol=2pl distribution=uniform "+c.settings)
		var b bytes.Buffer
		if err := reports.WriteAnswer(&b, []*reports.Result{r}, reports.Width); err != nil {
			t.Fatal(err)
		}
		text := strings.Join(strings.Fields(b.String()), " ")
		if strings.Contains(text, "because leaders did not move back") != (c.cause != "") || !strings.Contains(text, c.cause) {
			t.Errorf("%s:\n%s", c.settings, b.String())
		}
	}
}

// A few times in each run, a deadlock stalls all clients until a timer of one second expires. These stalls must not
// be reported as outages.
func TestTimerStallsAreNoOutages(t *testing.T) {
	const contended = " distribution=uniform keys=8 ops=2 update=1 shards=1 clients=4 think=exp:20ms duration=6s "
	for _, protocol := range []string{"postgres", "2pl-timeout param=lock-timeout=1s", "2pl param=detect=interval param=detect-interval=1s"} {
		stalls := 0
		for seed := 1; seed <= 4; seed++ {
			settings := fmt.Sprint("protocol=", protocol, contended, "seed=", seed)
			_, a := availabilityOf(t, settings+" fault=clock-jump=1us:n1@1s+1ms")
			if a.UnavailableNS > 0 || a.Baseline > 0 && (a.RecoveryNS == nil || *a.RecoveryNS > 0) {
				t.Errorf("%s: %+v", settings, a)
			}
			if a.MinOutageNS > 5e8 {
				stalls++
			}
			if _, a = availabilityOf(t, settings+" fault=crash:leader0@1s+2s"); a.UnavailableNS < 9e8 {
				t.Errorf("%s: the failover is no outage: %+v", settings, a)
			}
		}
		if stalls == 0 {
			t.Errorf("%s never stalled", protocol)
		}
	}
}

// A result reports the minimum length of an outage (MinOutageNS). That minimum must be at least as long as any gap
// between commits that was not counted as an outage. In this run, nothing commits for 786 ms. The gap is not an
// outage, because message loss below 50% counts as slowing the service rather than interrupting it.
func TestBoundCoversGapsThatAreNoOutages(t *testing.T) {
	_, a := availabilityOf(t, "protocol=2pl distribution=uniform ops=2 clients=4 think=10ms log-writes=async fault=loss=0.45:all@500ms+800ms duration=2s")
	if a.UnavailableNS > 0 || a.MinOutageNS < 786e6 || a.MinOutageNS > 1e9 {
		t.Errorf("%+v", a)
	}
}

// A crash leaves two leaders on one node. That explains a loss only if the node lacks the capacity for both.
func TestOpenLoopAfterFaults(t *testing.T) {
	const contended = "distribution=uniform keys=1000 rate=400 clients=600 duration=14s "
	for _, c := range []struct {
		settings  string
		want      result.Recovery
		displaced bool
	}{
		{contended + "fault=pause:n2@6s+400ms", result.Collapsed, false},
		{contended + "fault=crash:n2@6s+2s", result.Collapsed, false},
		{contended + "fault=crash:n1+n2@6s", result.StillDegraded, false},
		{"distribution=zipfian rate=500 clients=1000 mpl=16 fault=slow-disk=10:n1@10s+1s duration=15s", result.Recovered, false},
		{"distribution=uniform rate=600 clients=48 cpus=1 cpu-op=600us ops=4 fault=crash:n1@2s+100ms duration=10s", result.Overloaded, true},
	} {
		a := runFaulty(t, "replication=raft protocol=2pl "+c.settings).Availability
		if a.Backlog.Verdict != c.want || (a.LastingLoss != nil) != c.displaced {
			t.Errorf("%s: %+v with the cause %+v, want %s", c.settings, a.Backlog, a.LastingLoss, c.want)
		}
	}
}

// A worker loses its unreplicated lock on the head of the queue in a leader change. It then chases the other workers from
// job to job, and keeps the locks that it collects. The requests behind it wait for as long as there are jobs.
func TestWaitBehindAnAdvancingTransactionIsNoFailureToRecover(t *testing.T) {
	mustBeOK(t, runOne(t, specOf(t, "protocol=cockroach", "workload=queue", "keys=2500", "clients=48", "rate=459", "cpu-message=2ms",
		"fault=pause:follower0@1.114s+1s,partition:n1@1.119s+881ms,pause:n2@1.257s+949ms,kill:leader0@1.42s+725ms,"+
			"crash:leader2@1.445s+300ms,pause:leader2@2.007s+32ms",
		"election-timeout=1s", "rpc-timeout=500ms", "duration=5.456s", "seed=169694")[0]))
}

// An append waits for longer than its deadline at these CPUs. If the leader resent it, each copy would add to that wait.
func TestOverloadedFollowerCatchesUp(t *testing.T) {
	for _, settings := range []string{
		"protocol=occ clients=48 think=exp:110ms shards=1 shared-cpus=n2:1 cpu-apply=2ms fault=pause:n1@1s+1ms duration=7s",
		"protocol=2pl cpu-message=250ms fault=crash:n1@100ms+200ms duration=20s",
	} {
		if r := runOne(t, specOf(t, strings.Fields(settings+" distribution=uniform warmup=0s")...)[0]); r.Verdict == reports.VerdictUnrecovered {
			t.Errorf("%s: %s", r.Command, r.Why)
		}
	}
}
