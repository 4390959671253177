package sim_test

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"interleave/reports"
	"interleave/reports/analysis/outcome"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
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
		{"protocol=2pl distribution=uniform clients=4", "", ""},
		{"protocol=occ distribution=zipfian clients=4", "theta=0.9 read=0.2 ops=4", "theta=0.9,read=0.2,ops=4"},
		{"protocol=to distribution=zipfian ops=3", "clients=40 think=exp:5ms", "clients=40,think=exp:5ms"},
		{"protocol=2pl distribution=uniform deadline=12ms", "rate=800", "rate=800"},
		{"protocol=2pl workload=tpcc clients=6", "workload-param=transactions=payment=1,new-order=2", "transactions=payment=1,new-order=2"},
		{"protocol=si workload=bank distribution=uniform clients=4", "workload-param=audit=0.02", "audit=0.02"},
	} {
		steady := runFields(t, c.common+" duration=300ms "+c.steady)
		phased := runFields(t, c.common+" phases=only:300ms:"+c.phase)
		if d := cmp.Diff(steady, phased, cmpopts.IgnoreUnexported(reports.Result{}), cmpopts.IgnoreFields(reports.Result{}, "Spec", "Command", "Record.Request", "Phases")); d != "" {
			t.Errorf("%s: %s", phased.Command, d)
		}
		for _, name := range []string{"throughput", "goodput", "abort_ratio", "latency_p99_ns", "latency_p95_ns", "latency_mean_ns", "starved", "unfinished"} {
			if got, want := measured(t, phased, "phase:only", name), measured(t, steady, "all", name); math.Abs(got-want) > 1e-9*want {
				t.Errorf("%s: the phase has %s %v, and the run %v", phased.Command, name, got, want)
			}
		}
	}
}

// In the fluid model, a rate λ above the capacity μ adds λ − μ requests to the backlog each second, and a rate below it removes them.
func TestBacklogOfAPhaseIsAFluid(t *testing.T) {
	const capacity, seeds = 2000.0, 3
	const server = "protocol=2pl replication=none shards=1 machines=1 network=0s fsync=0s distribution=uniform ops=1 read=1 " +
		"cpus=1 cpu-op=500us cpu-commit=0s cpu-message=0s cpu-check=0s clients=4 check=false "
	for _, c := range firstCases(t, 1, []struct{ rate, high float64 }{{400, 4800}, {1000, 4000}, {1500, 3200}}) {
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
		if by := r.CensoredBy(result.KnownMetrics().MustParse(name)); (by != 0) != hidden {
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
		r := runFields(t, "protocol=2pl clients=4 "+settings)
		if r.GivenUp > 0 || r.Aborts["constraint"] > 0 || slices.ContainsFunc(r.Phases, func(p result.Phase) bool { return p.Throughput.Mean == 0 }) {
			t.Errorf("%s: gave up %d requests, with the aborts %v", settings, r.GivenUp, r.Aborts)
		}
	}
}

func TestWeightsOfAPhase(t *testing.T) {
	r := runFields(t, "protocol=2pl distribution=uniform clients=4 classes=short:9:ops=1,read=1;long:1:ops=5,read=1 phases=a:500ms;b:500ms:weight.short=0;c:500ms:weight.long=9")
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

func TestHotSetThatNeverMovesIsNoted(t *testing.T) {
	for every, want := range map[string]bool{"1000": true, "1s": true, "5": false, "100ms": false} {
		r := runFields(t, "protocol=2pl replication=quorum distribution=moving-hotspot clients=4 duration=300ms workload-param=every="+every)
		if _, got := note.Find(r.NoteDetails, finding.HotSetStatic); got != want {
			t.Errorf("every=%s: noted %t", every, got)
		}
	}
}
