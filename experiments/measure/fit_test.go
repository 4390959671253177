package measure

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/experiments/calibrate"
	"interleave/experiments/outfiles"
	"interleave/experiments/realcluster/load"
	"interleave/experiments/realcluster/machine"
	"interleave/experiments/realcluster/transport"
	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/tuned"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/sim"
	"interleave/sim/pool"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// knownCluster answers probes with simulations of known costs. Its rows have an absurd throughput, which no prediction may
// notice.
type knownCluster struct {
	t                 *testing.T
	cpus              int
	throttled         float64 // the share of the CPUs that a quota withholds
	failsAfter        int     // slices of rows, unless it is 0
	network, fsync    time.Duration
	message, logWrite time.Duration // CPU times
	wakeup            time.Duration

	plans   []*transport.Plan // of the rows' slices
	configs []load.Config
}

func (c *knownCluster) CPUPools() []machine.Pool {
	return []machine.Pool{{CPUs: float64(c.cpus) * (1 - c.throttled), Clients: true, Nodes: []int{0, 1, 2}}}
}

func (c *knownCluster) Run(plan *transport.Plan, config load.Config) (*result.Result, error) {
	if plan.Protocol != "2pl" {
		if c.failsAfter > 0 && len(c.plans) == c.failsAfter {
			return nil, context.Canceled
		}
		c.plans, c.configs = append(c.plans, plan), append(c.configs, config)
		r := fake.Run("real", 1e6, 1)
		r.Measured = &result.Measurement{Procedure: &result.Procedure{}}
		if plan.Protocol == "si" {
			r.Verdict = result.VerdictIsolation
		}
		return r, nil
	}
	sync := c.fsync
	if plan.NoSync {
		sync = 10 * time.Microsecond
	}
	settings := implementation.with(plan.WorkloadParams)
	delete(settings, "value-bytes")
	if shards := settings["txn-shards"]; shards != "" {
		settings["workload-param"] = "txn-shards=" + shards
		delete(settings, "txn-shards")
	}
	settings["cpu-wakeup"] = c.wakeup.String()
	settings["network"], settings["fsync"] = rng.Lognormal(c.network, latencySigma).String(), rng.Lognormal(sync, latencySigma).String()
	if plan.Network.Mean() > 0 {
		settings["network"] = (c.network + plan.Network.Mean()).String()
	}
	if plan.Fsync.Mean() > 0 {
		settings["fsync"], settings["log-syncs"] = (2*sync + plan.Fsync.Mean()).String(), "1"
	}
	s := specOf(c.t, fmt.Sprintf("protocol: 2pl, replication: quorum, seed: 9, requests: 300, warmup: 50ms, extend: none, starvation-after: 1h, "+
		"shared-cpus: all, cpus: %d, clients: %d, cpu-message: %v, cpu-log: %v", c.cpus, plan.Clients, c.message, c.logWrite))
	must(0, settings.setIn(s))
	r := must(sim.Run(c.t.Context(), must(s.Expand())[0], sim.Options{}))
	r.Resources.Fsyncs /= 2 // The real cluster counts writes.
	cpu := 2*time.Duration(r.Resources.MessageCount)*c.message + time.Duration(r.Resources.Fsyncs)*c.logWrite
	if c.wakeup > 0 {
		cpu = time.Duration(runset.BusiestCPU(r).Utilisation * float64(r.WindowNS) * float64(c.cpus))
	}
	r.Measured = &result.Measurement{LogWriteNS: int64(2*sync + c.logWrite), CPUTimeNS: int64(float64(cpu) * (1 - c.throttled))}
	return r, nil
}

func studyOf(t *testing.T, yaml string) (*Study, *knownCluster) {
	const us = time.Microsecond
	cluster := &knownCluster{t: t, cpus: 2, network: 50 * us, fsync: 300 * us, message: 25 * us, logWrite: 600 * us}
	s := &Study{
		Spec:    specOf(t, "distribution: uniform, replication: quorum, "+yaml),
		Cluster: cluster, Progress: func(string, string) {}, Note: func(text string) { t.Error(text) },
		Simulate: func(_ string, jobs []pool.Job) ([]*result.Result, error) {
			return pool.Pool{Engine: sim.Run, Parallel: 1, Log: t.Output()}.Run(t.Context(), jobs)
		},
	}
	s.Runs = must(Expand(s.Spec, true))
	return s, cluster
}

// keepGuesses makes each simulated probe of the machines match its measurement, so that their costs remain the guesses.
// It returns a counter of the batches that it has saved.
func keepGuesses(s *Study) *int {
	simulate, p, batches := s.Simulate, s.prober, new(0)
	s.Simulate = func(phase string, jobs []pool.Job) ([]*result.Result, error) {
		// The probe of a delay has one client, like only two of the machines' probes.
		if phase != "fitting" || !slices.ContainsFunc(jobs, func(j pool.Job) bool { return j.Spec.Clients > 1 }) {
			return simulate(phase, jobs)
		}
		*batches++
		p = cmp.Or(s.prober, p) // Measure takes the prober out of the study.
		var results []*result.Result
		for probes := p.machines.all(); len(results) < len(jobs); {
			results = append(results, probes[len(results)%len(probes)].measured)
		}
		return results, nil
	}
	return batches
}

// measureAll returns each prediction, followed by its measurement.
func measureAll(s *Study, f *Fit) []*result.Result {
	must(0, s.Predict(f))
	results := make([]*result.Result, 2*len(s.Runs))
	var all []int
	for i := range s.Runs {
		all = append(all, i)
	}
	must(0, s.Measure(all, func(i int, r *result.Result) error {
		results[2*i], results[2*i+1] = s.Predictions[i], r
		return nil
	}))
	return results
}

func near(got, want time.Duration, tolerance float64) bool {
	return math.Abs(float64(got)/float64(want)-1) < tolerance
}

// wantCosts requires that the study's predictions have the costs of the cluster.
func wantCosts(t *testing.T, s *Study, c *knownCluster) {
	t.Helper()
	const tolerance = 0.25
	run := must(s.Spec.Expand())[0]
	if run.CPUs != c.cpus || run.SharedCPUs != "all" || run.LogSyncs != 2 ||
		!near(run.CPUMessage, c.message, tolerance) || !near(run.CPULog, c.logWrite, tolerance) ||
		!near(must(networkDelay(&run)).Mean(), c.network, tolerance) || !near(run.Fsync.Mean(), c.fsync, tolerance) {
		t.Errorf("fitted %s", run.Command())
	}
}

// A quota allows a quarter of a CPU, which the model treats as a slow CPU. The short duration keeps the probes'
// transactions short.
func TestProbesFindTheCosts(t *testing.T) {
	s, cluster := studyOf(t, "protocol: to, clients: 2, duration: 100ms, warmup: 10ms, network: 0s, fsync: 0s")
	cluster.cpus, cluster.throttled = 1, 0.75
	var notes string
	s.Slices, s.Note = 1, func(text string) { notes += text }
	fit := must(s.Probe())
	must(0, s.Predict(fit))
	if wantCosts(t, s, cluster); cluster.plans != nil || notes != "" {
		t.Errorf("the provisional fit has measured %d rows, with the notes %q", len(cluster.plans), notes)
	}
	interrupted := &result.Result{Measured: &result.Measurement{Procedure: &result.Procedure{}}}
	s.describe(interrupted, 0)

	keepGuesses(s)
	provisional := fit.Machines["cpu-log"]
	cluster.logWrite *= 2
	results := measureAll(s, fit)
	const warning = "the fit was interrupted"
	if !strings.Contains(fmt.Sprint(interrupted.Notes), warning) || strings.Contains(fmt.Sprint(results[1].Notes), warning) {
		t.Errorf("the provisional fit gives the notes %q, and the final one %q", interrupted.Notes, results[1].Notes)
	}
	run := must(s.Spec.Expand())[0]
	if fit.Machines["cpu-log"] == provisional || fit.Machines["cpu-log"] != run.Get("cpu-log") || results[0].Command != run.Command() {
		t.Errorf("fitted %v, and predicted %s", fit.Machines, results[0].Command)
	}
	if !strings.Contains(notes, "0.25 CPUs, which the model treats as 1 at 25% speed") {
		t.Errorf("the notes are %q", notes)
	}
	for throttled, resumes := range map[float64]bool{0.75: true, 0.5: false, 0: false} {
		cluster.throttled = throttled
		if err := s.CheckFit(fit); (err == nil) != resumes {
			t.Errorf("with %v CPUs: %v", 1-throttled, err)
		}
	}
}

func TestProbesFindTheTimesUnderDelays(t *testing.T) {
	s, cluster := studyOf(t, "protocol: to, clients: 2, duration: 100ms, warmup: 10ms, network: [0s, 'exp:2ms'], fsync: [0s, 8ms], cpu-message: 25us, cpus: 3")
	s.Slices = 1
	keepGuesses(s)
	fit := must(s.Probe())
	results := measureAll(s, fit)
	fitted := must(s.Spec.Expand())
	for i, run := range fitted {
		if results[2*i].Command != run.Command() {
			t.Errorf("the spec gives %s, and not the prediction %s", run.Command(), results[2*i].Command)
		}
		if run.CPUs != 3 || run.CPUMessage != cluster.message || slices.Contains(results[2*i+1].Measured.Fitted(), "cpus") {
			t.Errorf("a chosen cost was replaced in %s", run.Command())
		}
	}
	both := &fitted[3]
	network := must(networkDelay(both))
	if network.Shape() != rng.ShapeExponential || !near(network.Mean(), 2050*time.Microsecond, 0.03) ||
		!near(both.Fsync.Mean(), 9200*time.Microsecond, 0.03) || both.CPULog != 0 || both.LogSyncs != 1 || fitted[0].LogSyncs != 2 {
		t.Errorf("fitted %s", both.Command())
	}
	plan := must(calibrate.New("table", outfiles.MeasuredTable(results), calibrate.NewSource(""), calibrate.Options{}))
	if run, _ := plan.Row(3); run.Identity() != both.Identity() {
		t.Errorf("calibrate reads the table as %s", run.Command())
	}

	must(0, s.CheckFit(fit))
	for want, change := range map[string]func(*Study, *knownCluster){
		"--cpus 2, but these have 1": func(_ *Study, c *knownCluster) { c.cpus = 1 },
		"--data-dir":                 func(s *Study, _ *knownCluster) { s.Dir = "other" },
		"--network 3ms":              func(s *Study, _ *knownCluster) { s.Runs[0].Network = "3ms" },
	} {
		resumed, c := studyOf(t, "network: 0s, fsync: 8ms")
		change(resumed, c)
		if err := resumed.CheckFit(fit); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestFinalFitKeepsTheCostsOfFinishedProbes(t *testing.T) {
	s, _ := studyOf(t, "protocol: to, clients: 2, duration: 100ms, warmup: 10ms, network: 0s, fsync: 8ms")
	s.Slices = 1
	batches := keepGuesses(s)
	fit := must(s.Probe())
	costs, provisional := fmt.Sprint(fit.Machines), *batches
	s.prober.costs.misfit = toleratedMisfit + 1
	var notes string
	s.Note = func(text string) { notes += text }
	measureAll(s, fit)
	if provisional == 0 || *batches > provisional || fit.Provisional || fmt.Sprint(fit.Machines) != costs || !strings.Contains(notes, "miss a probe by a factor of 3.0") {
		t.Errorf("%d batches of machine probes turned %s into %+v, with the notes %q", *batches-provisional, costs, fit, notes)
	}
}

func TestCostOfOneRowDoesNotEnterTheFit(t *testing.T) {
	s, _ := studyOf(t, "rows: [A = to, B = occ cpu-message=1ms], cpu-op: 7us")
	chosen, notes := newProber(s).chosenCosts(), Notes(s.Spec, s.Runs)
	if fmt.Sprint(chosen) != "map[cpu-op:7µs]" || !strings.Contains(fmt.Sprint(notes), "--cpu-message, so it is not fitted") {
		t.Errorf("the probes have %v, and the notes are %q", chosen, notes)
	}
}

func TestGivenDefaultCostIsNotFitted(t *testing.T) {
	s, _ := studyOf(t, "protocol: to, cpu-message: 5us")
	if chosen := newProber(s).chosenCosts(); fmt.Sprint(chosen) != "map[cpu-message:5µs]" {
		t.Errorf("the probes have %v", chosen)
	}
}

func TestSlowDiskUnderTheDefaultDelay(t *testing.T) {
	for _, c := range []struct {
		yaml, dir string
		flush     time.Duration
		noSync    bool
		note      string
	}{
		{"seed: 1", "", 19 * time.Millisecond, true, "the logs are not synced"},
		{"seed: 1", "chosen", 19 * time.Millisecond, false, "use a longer one"},
		{"seed: 1", "", 500 * time.Microsecond, false, ""},
		{"fsync: 0s", "", 19 * time.Millisecond, false, ""},
	} {
		s, cluster := studyOf(t, c.yaml)
		var notes string
		s.Dir, s.Note = c.dir, func(text string) { notes += text }
		cluster.fsync = c.flush
		p := newProber(s)
		must(p.tryDisk())
		if p.noSync != c.noSync || !strings.Contains(notes, c.note) || c.note == "" && notes != "" {
			t.Errorf("%+v: noSync is %v, with the note %q", c, p.noSync, notes)
		}
	}
}

func TestSharing(t *testing.T) {
	for want, pools := range map[string][]machine.Pool{
		"2 all":             {{CPUs: 2, Clients: true, Nodes: []int{0, 1, 2}}},
		"1 clients+n1+n2":   {{CPUs: 1, Clients: true, Nodes: []int{0, 1}}, {CPUs: 1, Nodes: []int{2}}},
		"8 clients:8":       {{CPUs: 8, Clients: true}, {CPUs: 8, Nodes: []int{0}}, {CPUs: 8, Nodes: []int{1}}},
		"8 clients:2/n2:16": {{CPUs: 2, Clients: true}, {CPUs: 8, Nodes: []int{0}}, {CPUs: 16, Nodes: []int{1}}},
	} {
		if got := sharing(pools); got["cpus"]+" "+got["shared-cpus"] != want {
			t.Errorf("got %v, want %s", got, want)
		}
	}
}
