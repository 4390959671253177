package calibrate

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"interleave/experiments/search"
	_ "interleave/internal/testutil/ballast"
	"interleave/reports"
	"interleave/reports/analysis/calreport"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

const oneServer = `{protocol: 2pl, distribution: zipfian, keys: 1000, shards: 1, nodes: 1, replication: none, network: 0s, disk-bandwidth: 0,
  cpu-op: 10us, cpu-commit: 10us, cpu-check: 0s, cpu-step: 0s, cpu-message: 0s, cpu-apply: 0s, fsync: 100us, requests: 100, warmup: 1ms}`

// formula stands in for the simulator: a client's request takes the sum of its costs.
func formula(r *spec.Run) *reports.Result {
	var ops float64
	_, _ = fmt.Sscan(r.Get("ops"), &ops)
	ns := ops*float64(r.CPUOp.Mean()) + float64(r.CPUCommit.Mean()+r.Fsync.Mean())
	out := &reports.Result{Verdict: reports.VerdictOK, Command: r.Command()}
	out.Throughput, out.Committed = 1e9/ns*float64(r.Clients), 100
	out.Confidence.Batches = 10 // with a half-width of 0
	return out
}

func executor(engine func(*spec.Run) *reports.Result) search.Executor {
	return func(_ string, jobs []pool.Job) (results []*reports.Result, _ error) {
		for i := range jobs {
			results = append(results, engine(&jobs[i].Spec))
		}
		return results, nil
	}
}

func calibrated(t *testing.T, text string, o Options, engine func(*spec.Run) *reports.Result) (*Plan, *calreport.Report) {
	t.Helper()
	p, err := New("m.csv", text, NewSource(oneServer), o)
	if err != nil {
		t.Fatal(err)
	}
	report, err := p.Run(executor(engine))
	if err != nil {
		t.Fatal(err)
	}
	return p, report
}

// measuredWith returns what formula gives with the CPU costs and fsync multiplied, and with relative noise.
func measuredWith(cpu, fsync, noise float64, seed uint64, ops ...int) string {
	random, text := rand.New(rand.NewPCG(seed, 0)), "clients,ops,throughput\n"
	for i, n := range ops {
		seconds := float64(n+1)*10e-6*cpu + 100e-6*fsync
		text += fmt.Sprintf("%d,%d,%.4f\n", i+1, n, float64(i+1)/seconds*(1+noise*random.NormFloat64()))
	}
	return text
}

func TestUndeterminedCosts(t *testing.T) {
	for _, c := range []struct {
		fit, text string
		want      calreport.Status
	}{
		{"cpu", measuredWith(2, 1, 0, 1, 100, 100, 100), calreport.Determined},
		{"cpu", measuredWith(2, 1, 0, 1, 100), calreport.NoInterval},
		{"cpu", measuredWith(2, 1, 0, 1, 1), calreport.TooFewRows}, // fsync takes most of the time
		{"cpu,fsync", measuredWith(2, 3, 0, 1, 1, 400), calreport.NoInterval},
		{"cpu,fsync", measuredWith(2, 3, 0, 1, 10, 10), calreport.Collinear},
		{"cpu", "ops,throughput\n100,475\n100,470\n100,473\n", calreport.Determined},
		{"cpu,fsync", measuredWith(2, 1, 0, 1, 10), calreport.TooFewRows},
		{"cpu,fsync", measuredWith(2, 3, 0, 1, 10, 10, 10, 10), calreport.Collinear},
		{"cpu", measuredWith(2, 1, 0.3, 1, 100, 100, 100, 100), calreport.Imprecise},
		{"fsync", measuredWith(1, 2, 0, 1, 100, 100, 100), calreport.Imprecise},
		{"backoff,cpu", measuredWith(2, 1, 0, 1, 100, 100, 100), calreport.NoEffect},
		{"fsync", measuredWith(0.5, 0, 0, 1, 10, 10, 10), calreport.AtBound},
		{"cpu", measuredWith(5000, 1, 0, 1, 100, 100, 100), calreport.AtBound},
	} {
		_, r := calibrated(t, c.text, Options{Fit: []string{c.fit}}, formula)
		got := r.Costs[0]
		if _, uncertain := r.Uncertain[got.Name]; got.Status != c.want || uncertain == (c.want == calreport.Determined) || c.want == calreport.NoEffect && got.Factor != 1 {
			t.Errorf("--fit %s on\n%sgot %+v, want %s", c.fit, c.text, r.Costs, c.want)
		}
	}
}

func TestMismatchWithoutIntervalIsNotFitted(t *testing.T) {
	// To match both rows, fsync would have to be negative.
	_, r := calibrated(t, "ops,throughput\n10,20000\n400,100\n", Options{Fit: []string{"cpu,fsync"}}, formula)
	if slices.ContainsFunc(r.Costs, func(c calreport.Cost) bool { return !c.Uncertain || c.Status == calreport.NoInterval }) {
		t.Errorf("got %+v", r.Costs)
	}
	if residuals := []float64{0, 0.5}; !matches([]float64{1, 0}, residuals) || matches([]float64{1, 1}, residuals) {
		t.Error("a large residual must count only against the costs that affect its row")
	}
}

func TestUnlimitedExceedsEveryNumber(t *testing.T) {
	for on, wantUnlimited := range map[string]bool{"mpl<=4": false, "mpl<unlimited": false, "mpl>4": true, "mpl=unlimited": true} {
		_, r := calibrated(t, "mpl,throughput\nunlimited,600\n4,300\n", Options{Fit: []string{"cpu"}, On: []string{on}}, formula)
		if r.Rows[0].UsedForFit != wantUnlimited || r.Rows[1].UsedForFit == wantUnlimited {
			t.Errorf("%s selects the wrong rows: %+v", on, r.Rows)
		}
	}
}

func TestUnusedLatenciesAreReported(t *testing.T) {
	const text = "clients,ops,throughput,abort_ratio,p50,p99\n1,10,1000,0,1ms,\n2,10,2000,0,1ms,2ms\n"
	_, r := calibrated(t, text, Options{Fit: []string{"cpu,fsync"}, On: []string{"clients=1"}}, formula)
	if len(r.Unused) != 1 || r.Unused[0].Name != "latency_p50_ns" {
		t.Errorf("got %v, want only p50", r.Unused)
	}
}

func TestFailedCheckIsNeverUsed(t *testing.T) {
	text := measuredWith(1, 1, 0, 1, 100, 100, 100)
	failing := func(r *spec.Run) *reports.Result {
		out := formula(r)
		if r.Clients == 3 {
			out.Verdict = result.VerdictModelDiffers
		}
		return out
	}
	_, r := calibrated(t, text, Options{}, failing)
	if last := r.Rows[2]; !last.Failed || len(last.Predicted) > 0 || r.Accuracy["throughput"].Rows != 2 {
		t.Errorf("got %+v", r)
	}
	p, _ := calibrated(t, text, Options{Fit: []string{"cpu"}}, formula)
	if _, err := p.Run(executor(failing)); err == nil || !strings.Contains(err.Error(), "cannot fit on row 4") {
		t.Errorf("got %v", err)
	}
}

func simulator(t *testing.T) func(*spec.Run) *reports.Result {
	return func(r *spec.Run) *reports.Result {
		out, err := sim.Run(t.Context(), *r, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		return out
	}
}

func TestSpecsReproduceThePredictions(t *testing.T) {
	simulate := simulator(t)
	const text = "protocol,clients,throughput\n2pl,1,3000\nocc,1,2000\n2pl,4,5000\nocc,4,4000\n"
	for fit, files := range map[string]int{"cpu": 1, "cpu=per-protocol": 2} {
		p, r := calibrated(t, text, Options{Fit: []string{fit}, On: []string{"clients=1"}}, simulate)
		specs, warnings := p.Specs(r)
		if len(specs) != files || warnings != nil {
			t.Fatalf("%s: %d files, %s", fit, len(specs), warnings)
		}
		predicted := map[float64]bool{}
		for _, row := range r.Rows {
			predicted[row.Predicted["throughput"]] = true
		}
		for _, file := range specs {
			e, err := NewSource(file.Text).expand(nil)
			if err != nil || !strings.Contains(file.Text, "UNCERTAIN") {
				t.Fatalf("%v:\n%s", err, file.Text)
			}
			for i := range e.runs {
				delete(predicted, simulate(&e.runs[i]).Throughput)
			}
		}
		if len(predicted) > 0 {
			t.Errorf("%s: the specs do not give %v", fit, predicted)
		}
	}
}

func TestIntervalsIncludeSimulationNoise(t *testing.T) {
	// The rows share their seed, so nine rows are no more precise than one.
	text := measuredWith(2, 1, 0, 1, slices.Repeat([]int{400}, 9)...)
	for noise, want := range map[float64]calreport.Status{0.01: calreport.Determined, 0.15: calreport.Imprecise} {
		for _, hasInterval := range []bool{true, false} {
			_, r := calibrated(t, text, Options{Fit: []string{"cpu"}}, func(run *spec.Run) *reports.Result {
				out := formula(run)
				if out.Confidence.Throughput.Half = noise * out.Throughput; !hasInterval {
					out.Confidence.Batches = 0
					out.Throughput *= 1 + noise*float64(run.Seed%2)
				}
				return out
			})
			if c := r.Costs[0]; c.Status != want || c.High < c.Factor*(1+noise) {
				t.Errorf("with a noise of %v, known to the run: %v: got %+v, want %s", noise, hasInterval, c, want)
			}
		}
	}
}

func TestFittedColumnIsExplained(t *testing.T) {
	p, r := calibrated(t, "clients,ops,fsync,throughput\n1,1,1ms,495.05\n1,1,1.5ms,331.13\n", Options{Fit: []string{"fsync"}}, formula)
	const want = "give --fsync its fitted value, not that of the column: 2ms for 1ms, 3ms for 1.5ms"
	if specs, warnings := p.Specs(r); len(warnings) != 1 || !strings.Contains(warnings[0], want) || !strings.Contains(specs[0].Text, want) {
		t.Errorf("got %q and\n%s", warnings, specs[0].Text)
	}
}

func TestCostsWithoutEffectAreNotListed(t *testing.T) {
	p, err := New("m.csv", "clients,throughput\n1,2000\n", NewSource(strings.Replace(oneServer, "cpu-apply: 0s", "cpu-apply: 3us", 1)), Options{Fit: []string{"cpu"}})
	if err != nil {
		t.Fatal(err)
	}
	r, err := p.Run(executor(simulator(t)))
	if err != nil {
		t.Fatal(err)
	}
	if got := slices.Sorted(maps.Keys(r.Costs[0].Settings)); !slices.Equal(got, []string{"cpu-commit", "cpu-op"}) {
		t.Errorf("got %v", got)
	}
}

// formula predicts the same throughput for every design, so each measured lead is missed.
func TestDesignsCompeteUnderEqualConditions(t *testing.T) {
	for _, c := range []struct {
		table        string
		leads, pairs int
	}{
		{"protocol 2pl occ to", 3, 3},
		{"commit two-phase parallel", 1, 0},
		{"protocol,commit 2pl,two-phase occ,parallel", 1, 0},
		{"protocol,commit 2pl,parallel spanner,", 1, 0},
		{"write-path immediate buffered", 1, 0},
		{"2pl.victim youngest oldest", 1, 0},
		{"retry,backoff immediate,1ms exponential,1ms exponential,2ms", 2, 0},
		{"protocol,cpu-sequence 2pl, calvin,1us calvin,2us", 2, 0},
		{"protocol,theta 2pl,0.5 occ,0.9 to,0.9", 1, 1},
		{"commit,clients two-phase,1 parallel,2", 0, 0},
	} {
		lines := strings.Fields(c.table)
		text := lines[0] + ",throughput\n"
		for i, line := range lines[1:] {
			text += fmt.Sprintf("%s,%d\n", line, 100<<i)
		}
		p, err := New("m.csv", text, NewSource("{protocol: 2pl, distribution: zipfian}"), Options{})
		if err != nil {
			t.Fatalf("%s: %v", c.table, err)
		}
		r, err := p.Run(executor(formula))
		if err != nil {
			t.Fatal(err)
		}
		if *r.Leads != (calreport.Leads{Missed: c.leads}) || r.Pairs.Total != c.pairs {
			t.Errorf("%s: %v and %d pairs, want %d missed and %d pairs", c.table, r.Leads, r.Pairs.Total, c.leads, c.pairs)
		}
	}
}
