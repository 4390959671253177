package sim_test

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// A saturated stage must limit the throughput to the inverse of its time per transaction, however many CPUs are idle.
// By Little's law, nearly all of the latency is then the wait in its queue.
func TestStageLimitsThroughput(t *testing.T) {
	const (
		common     = "distribution=uniform keys=1000000 ops=2 update=1 replication=quorum cpus=64 cpu-check=0s clients=300 warmup=600ms requests=1500 extend=none "
		oneShard   = "protocol=calvin shards=1 "
		twoRegions = "regions=rtt:a=0.1/2;b=2/0.1 shards=2 machines=2 replicas=1 workload-param=multi-home="
	)
	for i, c := range []struct {
		settings, stage, setting string
		want                     float64
	}{
		{oneShard + "cpu-sequence=1ms", "sequencer", "cpu-sequence", 1000},
		{oneShard + "cpu-schedule=1ms", "scheduler", "cpu-schedule", 1000},
		{oneShard + "cpu-sequence=1ms logic=client", "sequencer", "cpu-sequence", 1000},
		{oneShard + "cpu-schedule=1ms logic=client", "scheduler", "cpu-schedule", 1000},
		{oneShard + "cpu-schedule=200us cpu-check=400us", "scheduler", "cpu-check", 1000},
		{"protocol=etcd cpu-apply=500us", "apply loop", "cpu-apply", 1000},
		// One region sequences all transactions.
		{twoRegions + "0 protocol=calvin full-replication=async cpu-sequence=1ms", "sequencer", "cpu-sequence", 1000},
		// Each region sequences its own transactions, and schedules those of both.
		{twoRegions + "0 protocol=slog cpu-sequence=1ms", "sequencer", "cpu-sequence", 2000},
		{twoRegions + "0 protocol=slog cpu-schedule=1ms", "scheduler", "cpu-schedule", 1000},
		// A multi-home transaction has an entry in both logs.
		{twoRegions + "1 protocol=detock cpu-sequence=1ms", "sequencer", "cpu-sequence", 1000},
		{twoRegions + "1 protocol=slog cpu-schedule=500us", "scheduler", "cpu-schedule", 1000},
	} {
		if !suite.Samples(t, 2, i+1) {
			continue
		}
		r := runOne(t, specOf(t, strings.Fields(common+c.settings)...)[0])
		mustBeOK(t, r)
		if math.Abs(r.Throughput/c.want-1) > 0.03 {
			t.Errorf("%s: throughput is %.0f/s, want %.0f/s", c.settings, r.Throughput, c.want)
		}
		if n, _ := note.Find(r.NoteDetails, finding.StageSaturated); n.Args.Subject != c.stage || n.Args.Setting != c.setting {
			t.Errorf("%s: the notes do not name the %s and %s: %q", c.settings, c.stage, c.setting, r.Notes)
		}
		if share := r.Breakdown.Share(wire.PartCPUQueue); share < 0.85 {
			t.Errorf("%s: CPU queueing is %.2f of the latency, want nearly all of it", c.settings, share)
		}
	}
}

// By the utilization law, a stage is busy for the arrival rate times its time per transaction. The node's CPUs are
// busy for the times of both stages, and a transaction that meets no other waits for each once.
func TestStageUtilization(t *testing.T) {
	const sequence, schedule = 300 * time.Microsecond, 500 * time.Microsecond
	settings := strings.Fields("protocol=calvin shards=1 machines=1 replication=none cpus=2 clients=1 distribution=uniform think=exp:5ms " +
		"requests=500 warmup=50ms cpu-op=0s cpu-message=0s cpu-commit=0s cpu-check=0s cpu-step=0s")
	r := runOne(t, specOf(t, append(settings, "cpu-sequence="+sequence.String(), "cpu-schedule="+schedule.String())...)[0])
	mustBeOK(t, r)
	for name, each := range map[string]time.Duration{"n1 s1 sequencer": sequence, "n1 s1 scheduler": schedule, "n1 cpu": (sequence + schedule) / 2} {
		i := slices.IndexFunc(r.Resources.Stations, func(s result.Station) bool { return s.Name == name })
		if i < 0 {
			t.Fatalf("no station %s in %v", name, r.Resources.Stations)
		}
		s, want := r.Resources.Stations[i], r.Throughput*each.Seconds()
		if math.Abs(s.Utilisation/want-1) > 0.01 || (s.Kind == result.StationStage) == (name == "n1 cpu") {
			t.Errorf("%s: kind %s and utilization %.4f, want %.4f", name, s.Kind, s.Utilisation, want)
		}
	}
	if got := time.Duration(r.Breakdown[wire.PartCPUService]) / time.Duration(r.Committed); got != sequence+schedule {
		t.Errorf("CPU service time is %v per request, want %v", got, sequence+schedule)
	}
}
