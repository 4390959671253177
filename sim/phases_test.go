package sim_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"interleave/internal/base/note"
	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

func runFields(t *testing.T, settings string) *reports.Result {
	t.Helper()
	r := runWith(t, strings.Fields(settings)...)
	mustBeOK(t, r)
	return r
}

func measured(t *testing.T, r *reports.Result, class, name string) float64 {
	t.Helper()
	v, defined := r.Measure(class, name)
	if !defined {
		t.Fatalf("%s.%s is undefined in %s", class, name, r.Command)
	}
	return v
}

func TestOnePhaseIsNoPhase(t *testing.T) {
	for _, c := range []struct{ common, steady, phase string }{
		{"protocol=2pl distribution=uniform", "", ""},
		{"protocol=occ distribution=zipfian", "theta=0.9 read=0.2 ops=4", "theta=0.9,read=0.2,ops=4"},
		{"protocol=to distribution=zipfian", "clients=40 think=exp:5ms", "clients=40,think=exp:5ms"},
		{"protocol=2pl distribution=uniform deadline=12ms", "rate=800", "rate=800"},
		{"protocol=2pl workload=tpcc clients=6", "workload-param=transactions=payment=1,new-order=2", "transactions=payment=1,new-order=2"},
		{"protocol=si workload=bank distribution=uniform", "workload-param=audit=0.02", "audit=0.02"},
	} {
		steady := runFields(t, c.common+" duration=600ms "+c.steady)
		phased := runFields(t, c.common+" phases=only:600ms:"+c.phase)
		if d := cmp.Diff(steady, phased, cmpopts.IgnoreUnexported(reports.Result{}), cmpopts.IgnoreFields(reports.Result{}, "Spec", "Command", "Phases")); d != "" {
			t.Errorf("%s: %s", phased.Command, d)
		}
		for _, name := range []string{"throughput", "goodput", "abort_ratio", "latency_p99_ns", "latency_p95_ns", "latency_mean_ns", "starved", "unfinished"} {
			if got, want := measured(t, phased, "phase:only", name), measured(t, steady, "all", name); math.Abs(got-want) > 1e-9*want {
				t.Errorf("%s: the phase has %s %v, and the run %v", phased.Command, name, got, want)
			}
		}
	}
}

// The steady runs have other seeds, and so other requests.
func TestLongPhaseAgreesWithSteadyRun(t *testing.T) {
	const seeds = 4
	random := rng.Seed(130).Stream("cases")
	draw := func(values ...string) string { return values[random.Uint64n(uint64(len(values)))] }
	for range suite.Choose(t, 2, 20) {
		common := "check=false distribution=zipfian keys=20000 protocol=" + draw("2pl", "2pl-nowait", "2pl-woundwait", "occ", "to", "si", "mvto", "tictoc")
		load := []string{"clients=" + draw("4", "12", "32"), "think=" + draw("0s", "exp:5ms", "20ms")}
		if draw("open", "closed", "closed") == "open" {
			common, load = common+" rate=200", []string{"rate=" + draw("100", "400", "600")}
		}
		own := append(load, "theta="+draw("0", "0.5", "0.7"), "read="+draw("0.2", "0.5", "0.9"), "ops="+draw("2", "5", "8"))
		values := map[string][2][]float64{}
		for seed := range seeds {
			phased := runFields(t, fmt.Sprintf("%s seed=%d phases=before:500ms:theta=0.9,ops=3;long:5s:%s;after:200ms", common, seed+1, strings.Join(own, ",")))
			steady := runFields(t, fmt.Sprintf("%s seed=%d duration=5s %s", common, seed+101, strings.Join(own, " ")))
			for _, name := range []string{"throughput", "latency_mean_ns", "abort_ratio"} {
				values[name] = [2][]float64{append(values[name][0], measured(t, phased, "phase:long", name)), append(values[name][1], measured(t, steady, "all", name))}
			}
		}
		for name, sides := range values {
			got, gotError := stats.MeanAndError(sides[0])
			want, wantError := stats.MeanAndError(sides[1])
			t.Logf("%s %v: %s is %.4g against %.4g", common, own, name, got, want)
			// The 24 requests that are open when the phase begins commit during its 5 s.
			allowed := 4*math.Hypot(gotError, wantError) + 0.01*want + map[string]float64{"throughput": 24.0 / 5, "abort_ratio": 0.001}[name]
			if math.Abs(got-want) > allowed {
				t.Errorf("%s %v: %s is %v in the phase, and %v in a steady run", common, own, name, got, want)
			}
		}
	}
}

// In the fluid model, a rate λ above the capacity μ adds λ − μ requests to the backlog each second, and a rate below it removes them.
func TestBacklogOfAPhaseIsAFluid(t *testing.T) {
	const capacity, seeds = 2000.0, 3
	const server = "protocol=2pl replication=none shards=1 machines=1 network=0s fsync=0s distribution=uniform ops=1 read=1 " +
		"cpus=1 cpu-op=500us cpu-commit=0s cpu-message=0s cpu-check=0s clients=4 check=false "
	for _, c := range []struct{ rate, high float64 }{{400, 4800}, {1000, 4000}, {1500, 3200}} {
		peak, drain := c.high-capacity, capacity-c.rate
		var height, lasts, backlog, fluid float64
		for seed := range seeds {
			r := runFields(t, fmt.Sprintf("%sseed=%d rate=%v phases=calm:1s;rush:1s:rate=%v;after:4s", server, seed+1, c.rate, c.high))
			b := r.Phases[1].Backlog
			if b == nil || !b.Drained || r.Phases[0].Backlog != nil || r.Phases[2].Backlog != nil || r.Outcome().Has(outcome.NotSteady|outcome.FallsBehind) {
				t.Fatalf("rate %v: the backlog is %+v, and the outcome %v", c.rate, b, r.Outcome().Symptoms())
			}
			// The last arrival of the rush waits for the whole backlog, although it commits in the next phase.
			if got, want := measured(t, r, "phase:rush", "latency_max_ns")/1e9, peak/capacity; math.Abs(got/want-1) > 0.15 {
				t.Errorf("rate %v: the slowest request of the rush took %v s, want %v", c.rate, got, want)
			}
			if got := measured(t, r, "phase:rush", "throughput"); math.Abs(got/capacity-1) > 0.02 {
				t.Errorf("rate %v: the throughput of the rush is %v, want the capacity", c.rate, got)
			}
			height, lasts = height+float64(b.After)/seeds, lasts+float64(b.LastsNS)/1e9/seeds
			for _, p := range r.Phases {
				for i, n := range p.OverTime.Backlog {
					at := float64(p.FromNS+int64(i+1)*p.OverTime.StepNS) / 1e9
					backlog, fluid = backlog+float64(n), fluid+max(0, min(peak*(at-1), peak-drain*(at-2)))
				}
			}
		}
		t.Logf("rate %v: backlog %.0f against %.0f; drained after %.2f s against %.2f s; mean %.3f times the model's", c.rate, height, peak, lasts, peak/drain, backlog/fluid)
		if math.Abs(height/peak-1) > 0.07 || math.Abs(lasts*drain/peak-1) > 0.1 || math.Abs(backlog/fluid-1) > 0.12 {
			t.Errorf("rate %v differs from the fluid model", c.rate)
		}
	}
}

func TestUndrainedBacklogHidesLatency(t *testing.T) {
	r := runFields(t, "protocol=2pl distribution=uniform clients=8 rate=200 phases=calm:500ms;rush:200ms:rate=3000")
	if !r.Outcome().Has(outcome.OverCapacity) || r.Outcome().Has(outcome.Unstable) {
		t.Errorf("the outcome is %v, want over capacity", r.Outcome().Symptoms())
	}
	for name, hidden := range map[string]bool{"p99": true, "phase:rush.p99": true, "phase:calm.p99": false} {
		if by := r.Hides(result.KnownMetrics().MustParse(name)); (by != 0) != hidden {
			t.Errorf("%s is hidden by %v", name, by.Symptoms())
		}
	}
}

// By Little's law, n clients with the latency R and the think time Z commit n / (R + Z) requests per second.
func TestClientsAndThinkTimeChangeAtOnce(t *testing.T) {
	r := runFields(t, "protocol=2pl distribution=uniform clients=10 phases=few:1s:clients=2;slow:1s:think=exp:1h;many:1s:clients=30;paced:2s:clients=20,think=exp:40ms;own:1s")
	for _, c := range []struct {
		phase          string
		clients, think float64
	}{{"few", 2, 0}, {"many", 30, 0}, {"paced", 20, 0.04}, {"own", 10, 0}} {
		class := "phase:" + c.phase
		want := c.clients / (measured(t, r, class, "latency_mean_ns")/1e9 + c.think)
		if got := measured(t, r, class, "throughput"); math.Abs(got/want-1) > 0.07 {
			t.Errorf("phase %s commits %v/s, want %v", c.phase, got, want)
		}
	}
	if n := r.Phases[1].Requests(); n > 0 {
		t.Errorf("%d requests arrived despite a think time of an hour", n)
	}
	if r.Outcome() != 0 || r.Unsteady() != "" || r.Fairness.Clients != nil {
		t.Errorf("planned changes gave the outcome %v (%s) and the fairness %v", r.Outcome().Symptoms(), r.Unsteady(), r.Fairness.Clients)
	}
}

func TestPhasesKeepTheDataConsistent(t *testing.T) {
	for _, settings := range []string{
		"distribution=uniform keys=200 ops=3 phases=a:200ms:insert=0.5;b:200ms:insert=0.3,distribution=latest;c:200ms:insert=0.4,theta=0.5,distribution=zipfian",
		"distribution=uniform keys=200 ops=3 phases=a:200ms;b:200ms:delete=0.1",
		"workload=tpcc clients=6 phases=a:200ms;b:200ms:transactions=payment=1,delivery=1;c:200ms:weight.new-order=0",
		"workload=tpcc rate=200 phases=a:200ms;b:200ms:rate=400;c:200ms:remote-payments=1",
		"workload=smallbank distribution=uniform phases=a:200ms;b:200ms:transactions=send-payment=1",
		"workload=bank distribution=uniform keys=50 phases=a:200ms;b:200ms:audit=0.5",
		"sql=tpcb-like@1+select-only@1 clients=4 phases=a:100ms;b:100ms:weight.select-only=0,clients=8",
		"distribution=uniform ops=2 network=three-zones rate=500 clients=3 phases=a:200ms:insert=0.5;b:200ms:insert=0.5,rate=3000;c:600ms:insert=0.5,rate=10",
	} {
		r := runFields(t, "protocol=2pl "+settings)
		if r.GivenUp > 0 || r.Aborts["constraint"] > 0 || slices.ContainsFunc(r.Phases, func(p result.Phase) bool { return p.Throughput.Mean == 0 }) {
			t.Errorf("%s: gave up %d requests, with the aborts %v", settings, r.GivenUp, r.Aborts)
		}
	}
}

func TestWeightsOfAPhase(t *testing.T) {
	r := runFields(t, "protocol=2pl distribution=uniform classes=short:9:ops=1,read=1;long:1:ops=5,read=1 phases=a:500ms;b:500ms:weight.short=0;c:500ms:weight.long=9")
	for i, want := range []float64{1.4, 5, 3} {
		if got := r.Phases[i].OpsMean; math.Abs(got/want-1) > 0.05 {
			t.Errorf("phase %d has %v operations per transaction, want %v", i, got, want)
		}
	}
}

// The threshold of the short transactions would call all long ones late, and that of the long ones would hide the short victims.
func TestEachPhaseHasItsOwnStarvationThreshold(t *testing.T) {
	const common = "protocol=2pl distribution=uniform clients=2 read=1 "
	r := runFields(t, common+"phases=short:200ms:ops=1;long:1s:ops=200")
	for i, ops := range []string{"1", "200"} {
		steady := runFields(t, common+"duration=200ms ops="+ops)
		if got, want := *r.Phases[i].Starvation.Threshold, *steady.Starvation.Threshold; got != want || r.Phases[i].Starvation.Late > 0 {
			t.Errorf("with %s operations, the threshold is %+v, want %+v", ops, got, want)
		}
	}
}

func TestMovingHotSetIsAsHotAsAFixedOne(t *testing.T) {
	const hot = "workload-param=hot-data=0.0003 workload-param=hot-ops=0.5 ops=4 cpus=1 clients=48 check=false "
	for _, protocol := range []string{"protocol=2pl-woundwait ", "protocol=2pl-nowait "} {
		for _, length := range suite.Choose(t, []string{"duration=8s "}, []string{"duration=2s ", "duration=8s ", "duration=40s "}) {
			fixed := runFields(t, hot+protocol+length+"distribution=hotspot").Throughput
			for _, every := range []string{"workload-param=every=100", "workload-param=every=3s"} {
				moving := runFields(t, hot+protocol+length+"distribution=moving-hotspot "+every).Throughput
				if math.Abs(moving/fixed-1) > 0.15 {
					t.Errorf("%s%s%s: %.0f/s against %.0f/s with a fixed hot set", protocol, length, every, moving, fixed)
				}
			}
		}
	}
}

// Under OCC at this skew, the slowest requests of the last phase are still retrying when the run ends. A calm phase lets them commit.
func TestLatencyOfTheLastPhaseIsCutOff(t *testing.T) {
	const phases = "protocol=occ replication=quorum distribution=zipfian theta=0.3 phases=a:400ms;c:2s:theta=1.3"
	cut, whole := runFields(t, phases), runFields(t, phases+";d:1500ms")
	if less, more := measured(t, cut, "phase:c", "latency_mean_ns"), measured(t, whole, "phase:c", "latency_mean_ns"); more < 1.1*less {
		t.Fatalf("the mean is %v when it is cut off, and %v otherwise: want a bias", less, more)
	}
	for _, name := range []string{"mean", "p99", "max"} {
		of := func(phase string) metric.Metric {
			m := metric.Latency(name)
			m.Class = metric.PhasePrefix + phase
			return m
		}
		if cut.Hides(of("c")) != outcome.TooShort || cut.Hides(of("a")) != 0 || whole.Hides(of("c")) != 0 {
			t.Errorf("%s: hidden by %v when it is cut off, by %v in the calm phase, and by %v otherwise", name, cut.Hides(of("c")), cut.Hides(of("a")), whole.Hides(of("c")))
		}
	}
	if o := cut.Outcome(); o.Has(outcome.NotSteady) {
		t.Errorf("a planned change has the outcome %v", o)
	}
}

func TestHotSetThatNeverMovesIsNoted(t *testing.T) {
	for every, want := range map[string]bool{"1000": true, "1s": true, "5": false, "100ms": false} {
		r := runFields(t, "protocol=2pl replication=quorum distribution=moving-hotspot duration=300ms workload-param=every="+every)
		if _, got := note.Find(r.NoteDetails, note.HotSetStatic); got != want {
			t.Errorf("every=%s: noted %t", every, got)
		}
	}
}
