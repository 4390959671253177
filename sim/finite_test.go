package sim_test

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
	"interleave/txnproto/engine/wire"
)

var requestEnd = regexp.MustCompile(`(?m)^request .* end (\d+)$`)

// A finite workload completes all its work, however they are divided among the clients. The window
// ends with the last request.
func TestWindowEndsWithTheWork(t *testing.T) {
	for _, clients := range firstCases(t, 3, []string{"1", "7", "130", "4", "16", "32", "64"}) {
		for _, protocol := range []string{"2pl", "occ"} {
			r := specOf(t, "workload=queue", "replication=quorum", "protocol="+protocol, "clients="+clients)[0]
			var trace bytes.Buffer
			res, err := sim.Run(context.Background(), r, sim.Options{Trace: &trace})
			if err != nil {
				t.Fatal(err)
			}
			mustBeOK(t, res)
			if res.Committed != 100 || res.RolledBack+uint64(res.Unfinished) > uint64(max(120, r.Clients)-100) || strings.Contains(fmt.Sprint(res.Notes), "left") {
				t.Errorf("%s, %s clients: %d jobs done, %d requests found none, %d unfinished, notes %q", protocol, clients, res.Committed, res.RolledBack, res.Unfinished, res.Notes)
			}
			ends := requestEnd.FindAllStringSubmatch(trace.String(), -1)
			last, err := strconv.ParseInt(ends[len(ends)-1][1], 10, 64)
			if err != nil || res.VirtualNS != last {
				t.Errorf("%s, %s clients: the run ended at %d, its last request at %d", protocol, clients, res.VirtualNS, last)
			}
		}
	}
}

// Requests or time beyond what the jobs need do not change the throughput.
func TestPollsDoNotLengthenTheWindow(t *testing.T) {
	throughput := func(settings string) float64 {
		res := runOne(t, specOf(t, strings.Fields("workload=queue workload-param=wait=block replication=quorum clients=8 "+settings)...)[0])
		mustBeOK(t, res)
		return res.Throughput
	}
	for _, c := range []struct{ common, enough, surplus string }{
		{"protocol=2pl", "requests=120", "requests=2000"},
		{"protocol=occ", "requests=120", "requests=2000"},
		{"protocol=occ keys=10", "requests=12", ""},
		{"protocol=occ", "per-client=100", "per-client=500"},
		{"protocol=occ max-attempts=1", "requests=5000", "requests=10000"},
		{"protocol=2pl rate=300", "requests=120", "duration=10s"},
	} {
		if want, got := throughput(c.common+" "+c.enough), throughput(c.common+" "+c.surplus); got != want {
			t.Errorf("%s: %.0f/s with %q, but %.0f/s with %q", c.common, got, c.surplus, want, c.enough)
		}
	}
	if locking, optimistic := throughput("protocol=2pl requests=2000"), throughput("protocol=occ requests=2000"); locking <= optimistic {
		t.Errorf("2pl takes %.0f jobs/s and occ, whose workers back off, %.0f", locking, optimistic)
	}
}

// A run that ends before all jobs are done does not violate the invariant, but gets a note.
func TestUnfinishedWorkIsNoted(t *testing.T) {
	for settings, want := range map[string]string{
		"requests=30": "70 of 100 jobs were still pending when the run ended",
		"keys=500":    "380 of 500 jobs were still pending when the run ended",
	} { // order: the cases are independent
		res := runOne(t, specOf(t, "workload=queue", "replication=none", "protocol=2pl", "warmup=0s", settings)[0])
		mustBeOK(t, res)
		if !slices.Contains(res.Notes, want) {
			t.Errorf("%s: notes %q, want %q", settings, res.Notes, want)
		}
	}
}

// If the work is finished during the warm-up, the run ends when its window would open, and explains why
// the window is empty.
func TestWorkDoneBeforeTheWindow(t *testing.T) {
	for _, settings := range []string{"workload=queue", "workload=two-transfers"} {
		res := runOne(t, specOf(t, settings, "replication=none", "protocol=2pl", "warmup=3s")[0])
		mustBeOK(t, res)
		var table strings.Builder
		if err := reports.WriteTable(&table, []*reports.Result{res}, reports.Width); err != nil {
			t.Fatal(err)
		}
		want := "note: 2pl: the workload finished during the warm-up, so nothing was measured"
		if res.Committed != 0 || res.WindowNS != 0 || !strings.Contains(table.String(), want) {
			t.Errorf("%s: %s", settings, fmt.Sprint(res.Committed, " committed in ", res.WindowNS, " ns\n", table.String()))
		}
	}
}

// With the setting per-client, all clients start at the same time. Each client waits for admission, makes the given
// number of requests, and stops.
func TestRequestsPerClient(t *testing.T) {
	r := specOf(t, "protocol=2pl", "replication=none", "distribution=uniform", "clients=30", "per-client=4", "mpl=3", "mpl-keep=true", "think=5ms")[0]
	res := runOne(t, r)
	mustBeOK(t, res)
	if res.Committed != 120 || res.Fairness.Clients == nil || *res.Fairness.Clients != 1 || res.Unfinished != 0 {
		t.Errorf("%d committed, %d unfinished, fairness %v; want 4 for each of 30 clients", res.Committed, res.Unfinished, *res.Fairness.Clients)
	}
	// Thirty clients share three admission slots, and each client keeps its slot until it has finished. Each slot thus
	// serves ten clients in turn, and the last of them waits for the other nine.
	if waited, longest := res.Breakdown.Share(wire.PartAdmission), time.Duration(res.Latency.MaxNS); waited < 0.6 || longest < 5*time.Duration(res.AttemptLatency.MeanNS) {
		t.Errorf("%v of the time is spent on waiting for connections, and the longest request takes %v", waited, longest)
	}
}

// The message traffic per job does not depend on the length of the queue. Protocols that predeclare their read/write
// sets process every job without an abort.
func TestQueueCostPerJob(t *testing.T) {
	for _, settings := range []string{
		"protocol=2pl", "protocol=2pl workload-param=wait=block", "protocol=2pl workload-param=wait=nowait",
		"protocol=2pl-basic", "protocol=si", "protocol=occ", "protocol=2pl-ordered", "protocol=calvin", "protocol=calvin logic=node",
		"protocol=calvin logic=node workload-param=wait=block", "protocol=2pl-ordered workload-param=wait=block",
	} {
		bytesPerJob := func(jobs int) float64 {
			n := strconv.Itoa(jobs)
			r := specOf(t, append(strings.Fields(settings), "workload=queue", "replication=quorum", "clients=6", "keys="+n, "requests="+n)...)[0]
			res := runOne(t, r)
			mustBeOK(t, res)
			if l := res.Latency; strings.Contains(settings, "block") && l.MaxNS > 3*l.P50NS {
				t.Errorf("%s: a worker starved: the longest request took %d ns, the median %d", settings, l.MaxNS, l.P50NS)
			}
			declares := strings.Contains(settings, "ordered") || strings.Contains(settings, "calvin")
			if declares && (res.AbortedAttempts != 0 || res.RolledBack != 0) {
				t.Errorf("%s: %d aborts, and %d requests found no job", settings, res.AbortedAttempts, res.RolledBack)
			}
			return float64(res.Resources.MessageBytes) / float64(jobs)
		}
		if short, long := bytesPerJob(30), bytesPerJob(300); long > 1.5*short {
			t.Errorf("%s: %.0f message bytes per job of 30, %.0f per job of 300", settings, short, long)
		}
	}
}

func TestMakespan(t *testing.T) {
	makespan := func(settings string) (time.Duration, bool) {
		r := runOne(t, specOf(t, strings.Fields("protocol=2pl replication=none "+settings)...)[0])
		ns, defined := r.Measure("all", "makespan_ns")
		return time.Duration(ns), defined
	}
	// Six writes take 100 ms each on the only CPU.
	const writers = "distribution=uniform keys=1 ops=1 update=1 shards=1 cpus=1 cpu-op=100ms clients=3 "
	if d, _ := makespan(writers + "per-client=2"); d < 600*time.Millisecond || d > 620*time.Millisecond {
		t.Errorf("makespan %v, want a little over 600ms", d)
	}
	for settings, want := range map[string]bool{
		writers + "requests=6 warmup=0s":        false,
		writers + "per-client=2 warmup=50ms":    false,
		writers + "per-client=2 duration=300ms": false,
		"workload=two-transfers":                true,
		"workload=queue":                        true,
		"workload=queue requests=30":            false,
	} {
		if _, defined := makespan(settings); defined != want {
			t.Errorf("%s: defined is %v", settings, defined)
		}
	}
}
