package sim_test

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
)

// runAtNoCost runs a cluster in which only the given settings cost any time.
func runAtNoCost(t *testing.T, settings string) *reports.Result {
	t.Helper()
	const free = "distribution=uniform replication=none network=0s fsync=0s disk-bandwidth=0 " +
		"cpu-op=0s cpu-row=0s cpu-commit=0s cpu-check=0s cpu-step=0s cpu-message=0s "
	r := runOne(t, specOf(t, strings.Fields(free+settings)...)[0])
	mustBeOK(t, r)
	return r
}

func TestAnOperationIsChargedOnce(t *testing.T) {
	modes := []string{
		"2pl", "2pl logic=node", "2pl logic=node pipeline=true", "occ write-path=buffered", "2pl-ordered", "aria", "sqlite",
		"calvin", "calvin logic=client", "slog", "detock", "foundationdb",
	}
	for _, mode := range modes {
		// A read-modify-write is two operations.
		for kind, operations := range map[string]float64{"read": 4, "update": 4, "rmw": 8} {
			r := runAtNoCost(t, "clients=1 per-client=2 ops=4 cpu-op=1ms "+kind+"=1 protocol="+mode)
			// Rounding removes the microseconds of the sequencer and the scheduler.
			if got := math.Round(cpuTime(r) / float64(time.Millisecond)); got != 2*operations {
				t.Errorf("%s, %s: two transactions paid for %v operations, want %v", mode, kind, got, 2*operations)
			}
		}
	}
}

// One CPU serves almost 1,000 operations of 1 ms a second, even if a batch takes several epochs to execute.
func TestStoredProceduresSaturateTheCPU(t *testing.T) {
	for _, protocol := range []string{"2pl", "calvin"} {
		r := runAtNoCost(t, "logic=node shards=1 machines=1 cpus=1 read=1 ops=1 cpu-op=1ms cpu-message=5us warmup=100ms requests=480 protocol="+protocol)
		if r.Throughput < 960 || r.Throughput > 1000 {
			t.Errorf("%s: %.0f/s, want about 980", protocol, r.Throughput)
		}
	}
}

const scansOf120Rows = "protocol=none scan=1 ops=1 workload-param=scan-length-min=120 workload-param=scan-length-max=120 "

func TestScansPayForTheirRows(t *testing.T) {
	for _, placement := range []string{"shards=1", "placement=hash", "placement=range"} {
		r := runAtNoCost(t, scansOf120Rows+"clients=1 per-client=5 cpu-row=1ms "+placement)
		if got, want := time.Duration(r.Latency.MeanNS), 120*time.Millisecond; got != want {
			t.Errorf("%s: a scan takes %v, want %v", placement, got, want)
		}
	}
	for cost, want := range map[string]bool{"0s": false, "1us": true} {
		r := runAtNoCost(t, scansOf120Rows+"shards=1 machines=1 cpus=1 network=10us warmup=3ms requests=200 clients=4 cpu-row="+cost)
		i := slices.IndexFunc(r.NoteDetails, func(n note.Note) bool { return n.Kind == finding.CPUSaturated })
		if saturated := i >= 0; saturated != want || saturated && r.NoteDetails[i].Args.Setting != "cpu-row" {
			t.Errorf("cpu-row %s: notes %q; want saturation by cpu-row: %t", cost, r.Notes, want)
		}
	}
}

// A procedure of three reads takes one round trip from its client, and three within its node.
func TestLocalLatency(t *testing.T) {
	for settings, micros := range map[string]int64{
		"network=5us":                    2 * 5,
		"network=50us local-latency=2us": 2*50 + 6*2,
		"network=50us version=0.6.0":     2*50 + 6*10,
		"network=5us version=0.6.0":      2*5 + 6*5,
	} {
		r := runAtNoCost(t, "protocol=2pl logic=node shards=1 machines=1 read=1 ops=3 clients=1 per-client=2 "+settings)
		if got := time.Duration(r.Latency.MeanNS); got.Microseconds() != micros {
			t.Errorf("%s: latency %v, want %dµs", settings, got, micros)
		}
	}
}

// A log that syncs n entries in 10 ms commits 100n transactions a second, under hashicorp/raft and its model alike.
func TestLogBatchBoundsThroughput(t *testing.T) {
	for _, batch := range suite.Choose(t, []int{4}, []int{4, 100}) {
		want := 100 * float64(batch)
		// A blocked leader commits several batches at once, so the window must have hundreds of syncs.
		settings := "protocol=none shards=1 update=1 ops=1 clients=1000 fsync=10ms network=10us warmup=100ms duration=5s log-batch=" + strconv.Itoa(batch)
		model, library := runAtNoCost(t, settings+" replication=quorum"), runAtNoCost(t, settings+" replication=raft")
		if math.Abs(model.Throughput/want-1) > 0.01 || model.Digest != library.Digest {
			t.Errorf("log-batch %d: %v/s in the model and %v/s in the library, want %v and equal digests", batch, model.Throughput, library.Throughput, want)
		}
	}
}

// SSI traverses the read sets that have not been collected, so its throughput scales only if gc-interval does.
func TestGarbageCollectionScales(t *testing.T) {
	const load = "protocol=ssi shards=1 machines=1 keys=50 ops=2 read=0.8 rmw=0.2 clients=4 retry=immediate requests=1000 "
	const microseconds = load + "cpu-op=1us cpu-step=200ns warmup=20us start-spread=1us "
	want := 1000 * runAtNoCost(t, load+"cpu-op=1ms cpu-step=200us warmup=20ms").Throughput
	scaled, unscaled := runAtNoCost(t, microseconds+"gc-interval=1us").Throughput, runAtNoCost(t, microseconds).Throughput
	if math.Abs(scaled/want-1) > 0.03 || unscaled > 0.9*want {
		t.Errorf("%.0f/s with a scaled gc-interval and %.0f/s without, want %.0f/s and clearly less", scaled, unscaled, want)
	}
}

// Sending the empty batches of an epoch takes twenty times as long as the epoch lasts.
func TestEmptyBatchesDoNotPileUpAtIdleCPUs(t *testing.T) {
	latency := func(cpus string) float64 {
		const flags = "protocol=calvin distribution=uniform replication=quorum ops=4 rmw=1 clients=1 requests=30 think=30ms param=epoch=100us cpu-message=1ms cpus="
		return float64(runOne(t, specOf(t, strings.Fields(flags+cpus)...)[0]).Latency.MeanNS)
	}
	for _, cpus := range []string{"0", "1000"} {
		if ratio := latency(cpus) / latency("4"); ratio > 1.1 {
			t.Errorf("cpus %s: latency is %.2f times that with four CPUs", cpus, ratio)
		}
	}
}
