package measure

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/note"
	"interleave/internal/experiment/calibrate"
	"interleave/internal/experiment/outfiles"
	"interleave/internal/experiment/pool"
	"interleave/internal/realcluster/load"
	"interleave/internal/realcluster/transport"
	"interleave/internal/testutil/fake"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/rng"
	"interleave/sim/spec"
)

func specOf(t *testing.T, yaml string) *spec.Spec {
	t.Helper()
	s := spec.New()
	if err := s.Load("spec", []byte("{"+yaml+"}")); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestRefusals(t *testing.T) {
	for yaml, want := range map[string]string{
		"protocol: spanner":                       "protocol: spanner",
		"protocol: postgres":                      "protocol: postgres",
		"protocol: [2pl, calvin]":                 "protocol: calvin",
		"protocol: aria":                          "protocol: aria",
		"commit: parallel":                        "commit: parallel",
		"fault: 'crash:n1@1s'":                    "fault: crash:n1@1s",
		"version: 0.7.0":                          "log-writes: async",
		"timestamps: oracle":                      "timestamps: oracle",
		"rate: 100":                               "rate: 100",
		"per-client: 3":                           "per-client: 3",
		"precision: 0.1":                          "precision: 0.1",
		"logic: node":                             "logic: node",
		"write-path: buffered":                    "write-path: buffered",
		"page-io: 1ms":                            "page-io: 1ms",
		"clients: peak":                           "clients: peak",
		"nodes: 33":                               "nodes: 33",
		"replication: none":                       "replication: none",
		"rpcs-in-flight: 0":                       "rpcs-in-flight: 0",
		"network: five-regions":                   "network: a network of several zones",
		"workload: two-transfers":                 "workload: two-transfers",
		"workload-param: {undo: 0.5}":             "workload-param: undo=0.5",
		"data-dir: x, protocol: to, theta: [0.5]": "data-dir: x",
	} {
		if _, err := Expand(specOf(t, yaml), true); err == nil || !strings.HasPrefix(err.Error(), want) || !strings.Contains(err.Error(), " cannot be measured, because") {
			t.Errorf("%s: got %v", yaml, err)
		}
	}
}

func TestChoiceOfProtocols(t *testing.T) {
	for yaml, want := range map[string]int{"seed: 1": 3, "protocol: all": 25, "rows: [A = 2pl victim=oldest, B = mvto]": 2} {
		if runs, err := Expand(specOf(t, "distribution: uniform, "+yaml), true); len(runs) != want {
			t.Errorf("%s: %d runs (%v), want %d", yaml, len(runs), err, want)
		}
	}
}

func TestListsNameSettings(t *testing.T) {
	listed := slices.Concat(effective, predictionOnly)
	for _, r := range reasons {
		listed = append(listed, strings.Fields(r.settings)...)
	}
	for i, name := range listed {
		if slices.Contains(listed[:i], name) || !slices.ContainsFunc(spec.Fields(), func(f spec.Field) bool { return f.Name == name }) {
			t.Errorf("%s is listed twice, or is no setting", name)
		}
	}
}

func TestDefaultsAndNotes(t *testing.T) {
	const delays = " --network lognormal:2ms,0.1 --fsync lognormal:10ms,0.3"
	for _, c := range []struct {
		yaml        string
		local       bool
		flags, note string
	}{
		{"seed: 1", true, delays + " --duration 10s --warmup 1s", ""},
		{"duration: 1m", false, " --network 0s --fsync 0s --duration 1m --warmup 6s", ""},
		{"warmup: 20s", true, delays + " --duration 29s --warmup 20s", ""},
		{"network: lan, requests: 50, cpus: 1", false, " --cpus 1 --fsync 0s --requests 50 --warmup 1s --network lan", "--cpus"},
	} {
		s := specOf(t, c.yaml)
		runs, err := Expand(s, c.local)
		if err != nil {
			t.Fatal(err)
		}
		if got := commandOf(&runs[0]); got != "simulate measure --protocol 2pl --distribution uniform"+c.flags {
			t.Errorf("%s: %s", c.yaml, got)
		}
		if _, got, _ := strings.Cut(strings.Join(Notes(s, runs), ""), " uses "); got != c.note {
			t.Errorf("%s: the note names %q", c.yaml, got)
		}
	}
}

// idealCluster takes 0.5 ms for a message and 2 ms for a log write, beyond the added delays. A read is one round trip. A
// write is three, and two log writes. Its throughput is absurd, which no prediction may notice.
type idealCluster struct{ loads []int }

func (c *idealCluster) Run(plan *transport.Plan, _ load.Config) (*result.Result, error) {
	c.loads = append(c.loads, plan.Clients)
	latency := 2 * (plan.Network.Mean() + 500*time.Microsecond)
	if plan.WorkloadParams["update"] == "1" {
		latency = 3*latency + 2*(plan.Fsync.Mean()+2*time.Millisecond)
	}
	r := fake.Run("real", 1e6, 1)
	r.Latency.P50NS, r.Measured = int64(latency), &result.Measurement{Procedure: &result.Procedure{}}
	return r, nil
}

func TestProbesFindTheMachinesOwnTimes(t *testing.T) {
	cluster := &idealCluster{}
	s := &Study{
		Spec:    specOf(t, "protocol: to, distribution: uniform, clients: 2, replication: quorum, duration: 1s, network: [0s, 'exp:2ms'], fsync: 8ms"),
		Cluster: cluster, Progress: func(string, string) {}, Note: func(text string) { t.Error(text) },
		Simulate: func(_ string, jobs []pool.Job) ([]*result.Result, error) {
			return pool.Pool{Engine: sim.Run, Parallel: 1, Log: t.Output()}.Run(t.Context(), jobs)
		},
	}
	s.Runs, _ = Expand(s.Spec, true)
	fit, err := s.Probe()
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Predict(fit); err != nil || !slices.Equal(cluster.loads, []int{1, 1, 1}) {
		t.Fatalf("%v after runs with %v clients, want three probes", err, cluster.loads)
	}
	fitted, _ := s.Spec.Expand()
	var results []*result.Result
	for i, want := range []rng.Dist{rng.Constant(500 * time.Microsecond), rng.Exponential(2500 * time.Microsecond)} {
		// The model's own CPU costs explain some microseconds of each time.
		near := func(got, want time.Duration) bool { return math.Abs(float64(got)/float64(want)-1) < 0.03 }
		network, _ := networkDelay(&fitted[i])
		if network.Shape() != want.Shape() || !near(network.Mean(), want.Mean()) || !near(fitted[i].Fsync.Mean(), 10*time.Millisecond) {
			t.Errorf("fitted %v and %v, want %v and 10ms", network, fitted[i].Fsync, want)
		}
		if err := s.Measure([]int{i}, func(i int, r *result.Result) error {
			results = append(results, s.Predictions[i], r)
			return nil
		}); err != nil || results[2*i].Command != fitted[i].Command() {
			t.Fatalf("%v: the spec does not give the prediction %s", err, results[2*i].Command)
		}
	}
	plan, err := calibrate.New("table", outfiles.MeasuredTable(results), calibrate.NewSource(""), calibrate.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if run, _ := plan.Row(1); run.Identity() != fitted[1].Identity() {
		t.Errorf("calibrate reads the table as %s", run.Command())
	}
}

func TestInterference(t *testing.T) {
	probe := &result.Measurement{TimerLatenessNS: 50e3, LogWriteNS: 1e6}
	network, fsync := fittedCost{rng.Constant(2 * time.Millisecond), probe}, fittedCost{rng.Constant(8 * time.Millisecond), probe}
	for m, want := range map[*result.Measurement]note.Kind{
		{DelayNS: 1, CPUUtilization: 0.69, TimerLatenessNS: 149e3, LogWriteNS: 1.49e6}: "",
		{CPUUtilization: 0.71}:                    note.MachineBusy,
		{DelayNS: 1, TimerLatenessNS: 151e3}:      note.TimersLate,
		{FsyncDelayNS: 1, TimerLatenessNS: 549e3}: "",
		{FsyncDelayNS: 1, TimerLatenessNS: 551e3}: note.TimersLate,
		{LogWriteNS: 0.51e6}:                      "",
		{LogWriteNS: 0.49e6}:                      note.ProbeSlowed,
		{LogWriteNS: 1.51e6}:                      note.DiskSlowed,
	} {
		var got note.Kind
		for _, n := range interference(m, network, fsync) {
			got += n.Kind
		}
		if got != want {
			t.Errorf("%+v: got %q, want %q", m, got, want)
		}
	}
}
