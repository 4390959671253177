package sim_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// By the utilization law, a saturated CPU completes one transaction per service demand. A read-only transaction on one
// shard costs its operations, their requests and replies, and the message that ends it.
func TestMessagesLimitThroughput(t *testing.T) {
	const saturated = "protocol=2pl distribution=uniform ops=4 read=1 cpus=1 clients=16 cpu-check=2us cpu-message=8us warmup=5ms requests=1000 "
	for settings, messages := range map[string]float64{"": 9, "pipeline=true": 3} {
		r := runInMemory(t, saturated+settings)
		demand := 4*10 + 4*2 + messages*8
		wantNear(t, "throughput with "+settings, r.Throughput, 1e6/demand)
		use := runset.BusiestCPU(r).Use
		wantNear(t, "share of operations", use.Operations, 4*10/demand)
		wantNear(t, "share of concurrency control", use.ConcurrencyControl, 4*2/demand)
		wantNear(t, "share of messages", use.Messages, messages*8/demand)
		want := "cpu-op"
		if messages*8 > 4*10 {
			want = "cpu-message"
		}
		if n, _ := note.Find(r.NoteDetails, finding.CPUSaturated); n.Args.Setting != want {
			t.Errorf("%s: the notes do not name %s: %q", settings, want, r.Notes)
		}
	}
}

// Each message on the critical path delays a single client at each of its ends that is a machine.
func TestMessagesDelayASingleClient(t *testing.T) {
	const (
		alone      = "protocol=2pl distribution=uniform clients=1 think=100ms requests=5 ops=1 cpu-op=0s network=10ms cpu-message=1ms "
		replicated = "machines=3 replication=quorum "
	)
	for _, c := range []struct {
		settings   string
		hops, ends time.Duration
	}{
		{"read=1", 2, 2},
		{"read=1 cpu-wakeup=3ms", 2, 5},
		{"update=1 cpu-wakeup=3ms cpu-message=0s " + replicated, 6, 12}, // two requests, an append and its response
		{"update=1", 4, 4},
		{"update=1 logic=node", 2, 2},                                    // the procedure's messages stay within the node
		{"update=1 " + replicated, 6, 8},                                 // and an append to the first follower, and its response
		{"read=1 read-path=read-index " + replicated, 4, 6},              // and a heartbeat, and its response
		{"read=1 protocol=to timestamps=oracle oracle-service=0s", 4, 4}, // the oracle is a machine, too
	} {
		r := runInMemory(t, alone+c.settings)
		wantNear(t, c.settings, float64(r.Latency.MeanNS), float64(c.hops*10*time.Millisecond+c.ends*time.Millisecond))
	}
}

// A stored procedure's node pays for the requests that it sends to other nodes, and for their replies.
func TestStoredProceduresPayForRemoteOperations(t *testing.T) {
	r := runInMemory(t, "protocol=si distribution=uniform clients=1 requests=200 ops=2 read=1 logic=node shards=2 machines=2 "+
		"workload-param=txn-shards=2 cpu-op=0s network=10ms cpu-message=1ms")
	// The request and the result have one end at a machine, and the remote read and its reply have two.
	wantNear(t, "CPU service", float64(r.Breakdown[wire.PartCPUService])/float64(r.Committed), float64(6*time.Millisecond))
}

// With one client, nothing is batched: a follower receives and acknowledges each commit, and applies its rows.
func TestFollowersPayForTheLog(t *testing.T) {
	const settings = "protocol=2pl distribution=uniform clients=1 requests=300 ops=3 update=1 machines=3 cpus=1 network=1ms cpu-message=20us cpu-apply=7us "
	var digests []string
	for _, replication := range []string{"raft", "quorum"} {
		r := runInMemory(t, settings+"replication="+replication)
		follower := stationNamed(t, r, "n2 cpu")
		wantNear(t, replication, follower.Utilisation*float64(r.WindowNS)/float64(r.Committed), 2*20e3+3*7e3)
		wantNear(t, "share of replication", follower.Use.Replication, 1)
		digests = append(digests, r.Digest)
	}
	if digests[0] != digests[1] {
		t.Errorf("the digests of Raft and its model are %q", digests)
	}
}

func stationNamed(t *testing.T, r *reports.Result, name string) result.Station {
	t.Helper()
	for _, s := range r.Resources.Stations {
		if s.Name == name {
			return s
		}
	}
	t.Fatalf("no station %s", name)
	return result.Station{}
}

// The note on a saturated machine names the cost that fills it.
func TestBottleneckNamesTheMainCost(t *testing.T) {
	const busy = "replication=quorum distribution=uniform shards=1 ops=2 update=1 clients=60 warmup=50ms requests=300 "
	for _, c := range []struct {
		settings string
		kind     note.Kind
		want     string
	}{
		{"protocol=2pl cpus=1 cpu-apply=1ms", finding.CPUSaturated, "cpu-apply"},
		{"protocol=calvin cpus=1 cpu-sequence=500us cpu-schedule=1ms", finding.CPUSaturated, "cpu-schedule"},
		{"protocol=si cpus=0 timestamps=oracle cpu-message=200us", finding.OracleSaturated, "cpu-message"},
		{"protocol=foundationdb cpus=0 cpu-message=200us", finding.ServiceSaturated, "cpu-message"},
		{"protocol=2pl cpus=1 cpu-wakeup=200us", finding.CPUSaturated, "cpu-wakeup"},
	} {
		r := runOne(t, specOf(t, strings.Fields(busy+c.settings)...)[0])
		if n, _ := note.Find(r.NoteDetails, c.kind); n.Args.Setting != c.want {
			t.Errorf("%s: want a note %s that names %s, got %q", c.settings, c.kind, c.want, r.Notes)
		}
	}
}

// Timeouts repeat messages without regard to the CPU queues. If every repetition cost CPU time, those would never drain.
func TestRepeatedMessagesDoNotOverloadCPUs(t *testing.T) {
	for _, s := range specOf(t, strings.Fields("protocol=2pl distribution=uniform clients=30 read-path=read-index cpu-message=20ms "+
		"fault=crash:leader0@30ms+300ms requests=5 warmup=0s seed=400,402,418")...) {
		mustBeOK(t, runOne(t, s))
	}
}

// Moving CPU time from the operations to their messages must not hide the work of aborted attempts.
func TestWastedWorkIncludesMessages(t *testing.T) {
	const contended = "protocol=occ distribution=uniform keys=40 ops=4 rmw=1 clients=8 fsync=100us network=20us requests=2000 "
	whole := runInMemory(t, contended+"cpu-op=20us").WastedWork
	if divided := runInMemory(t, contended+"cpu-op=4us cpu-message=7us").WastedWork; math.Abs(divided-whole) > 0.03 {
		t.Errorf("the wasted work is %.3f with a cost for messages, and %.3f with that time in the operations", divided, whole)
	}
}
