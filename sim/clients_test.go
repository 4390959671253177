package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports/analysis/runset"
	steadiness "interleave/reports/analysis/steady"
	"interleave/reports/timeline"
)

// The model chooses the number of clients, and hashicorp/raft executes the run that is reported.
func TestClientsAreAddedUnderRaft(t *testing.T) {
	const settings = "protocol=occ distribution=uniform rate=2800 duration=250ms replication="
	library, model := runWith(t, strings.Fields(settings+"raft")...), runWith(t, strings.Fields(settings+"quorum")...)
	if mustBeOK(t, library); library.RaftModel || library.ClientsUsed == 0 || library.ClientsUsed != model.ClientsUsed || library.Digest != model.Digest {
		t.Errorf("on the model: %v, with %d clients and digest %s; want the library, %d and %s",
			library.RaftModel, library.ClientsUsed, library.Digest, model.ClientsUsed, model.Digest)
	}
}

// With 24 clients, the busiest CPU is idle for a tenth of the time, although the overload is already certain.
func TestOverloadedRunReachesTheCapacity(t *testing.T) {
	for _, rate := range firstCases(t, 1, []string{"1000", "3000"}) {
		r := runWith(t, strings.Fields("protocol=2pl distribution=uniform replication=quorum ops=4 cpus=1 cpu-op=exp:500us rate="+rate)...)
		if busy := runset.HighestUtilization(r); busy < 0.95 || steadiness.Of(r).Sustained() {
			t.Errorf("rate %s: %.0f txn/s at a utilization of %.2f, want an overload with at least 0.95", rate, r.Throughput, busy)
		}
	}
}

func TestRequestsDoNotEndARunBeforeItsFaults(t *testing.T) {
	for _, fault := range []string{"crash=n1@600ms+300ms", "fault=pause:n1@600ms+300ms requests=20 clients=8 ops=2"} {
		r := runWith(t, strings.Fields("protocol=2pl distribution=uniform replication=raft ops=1 clients=40 think=5ms election-timeout=100ms rpc-timeout=20ms "+fault)...)
		if mustBeOK(t, r); !r.Faulted() || r.WarmupNS+r.WindowNS < int64(900*time.Millisecond) || r.Latency.MaxNS < int64(100*time.Millisecond) {
			t.Errorf("%s: the window of %d ns misses the fault", fault, r.WindowNS)
		}
	}
}

func TestWorstRequestCountsFromItsArrival(t *testing.T) {
	const settings = "protocol=2pl distribution=uniform replication=quorum clients=2 per-client=0 rate=3000 requests=200 warmup=0s"
	life := worstRequest(t, settings)
	r := recordTimeline(t, settings, &timeline.Worst{})
	shown := life.Queued() + life.Own[len(life.Own)-1].End.Sub(life.Own[0].Begin)
	if life.Queued() < 100*time.Millisecond || shown < time.Duration(r.Latency.MaxNS) || !strings.Contains(life.Summary()[0], "for admission") {
		t.Errorf("%v, want a request of at least %v", life.Summary(), time.Duration(r.Latency.MaxNS))
	}
}
