package regress_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestCompareTails(t *testing.T) {
	bare := func(r *result.Result, v int64) { r.Latency.P99NS = v * milli } // as before version 0.3
	p99 := func(half float64) func(*result.Result, int64) {
		return func(r *result.Result, v int64) {
			bare(r, v)
			r.Confidence.P99NS = &result.Interval{Mean: float64(v * milli), Half: half * float64(v*milli)}
		}
	}
	outage := func(r *result.Result, v int64) {
		fake.AddFault(r, result.Availability{UnavailableNS: v * milli, RecoveryNS: new(int64(0))})
	}
	recovery := func(r *result.Result, v int64) {
		if fake.AddFault(r, result.Availability{}); v > 0 {
			r.Availability.Verdict, r.Availability.RecoveryNS = result.Recovered, new(v*milli)
		}
	}
	degraded := func(r *result.Result, v int64) { outage(r, 1000); r.Availability.DegradedNS = new(v * milli) }
	faultedRate := func(r *result.Result, v int64) { outage(r, 0); r.Throughput = float64(v) }
	class := func(r *result.Result, commits int64) {
		long := result.Class{Name: "long", Committed: uint64(commits), Starved: 1, Latency: result.Latency{P99NS: min(commits, 1) * 100 * milli}}
		r.Classes = []result.Class{{Name: "short"}, long}
	}
	// Runs without confidence intervals. Their time series has 20 steps of 500 ms.
	steady := func(r *result.Result, rate int64) {
		r.Throughput, r.Committed, r.Confidence.Throughput.Half = float64(rate), uint64(10*rate), stats.NoInterval
		r.OverTime = result.OverTime{StepNS: 500 * milli, Commits: slices.Repeat([]uint64{uint64(rate / 2)}, 20)}
	}
	stalling := func(r *result.Result, rate int64) { // commits 100/s between stalls
		steady(r, rate)
		r.OverTime.Commits = append(slices.Repeat([]uint64{50}, int(rate/5)), make([]uint64, 20-rate/5)...)
	}
	noSeries := func(r *result.Result, rate int64) { steady(r, rate); r.OverTime = result.OverTime{} }
	slowAttempts := func(r *result.Result, v int64) {
		r.Latency.MeanNS, r.Latency.P99NS, r.AttemptLatency.P50NS = v*milli, 2*v*milli, v*milli
	}
	queueing := func(r *result.Result, v int64) { slowAttempts(r, v); r.AttemptLatency.P50NS = 10 * milli }
	narrowLatency := func(r *result.Result, v int64) {
		r.Latency.MeanNS, r.Confidence.LatencyNS.Half = v*milli, 0.1*float64(v*milli)
	}
	const pass, regression, inconclusive = "pass", "regression", "inconclusive"
	for _, c := range []struct {
		name          string
		set           func(*result.Result, int64)
		old, new      []int64
		verdict, text string
	}{
		{"p99 beyond its interval", p99(0.05), []int64{10}, []int64{13}, regression, "REGRESSION 2pl: p99 latency"},
		{"p99 within its interval", p99(0.3), []int64{10}, []int64{13}, inconclusive, "p99 latency +30%"},
		{"p99 within a narrow interval", p99(0.06), []int64{100}, []int64{107}, pass, "not significant"},
		{"p99 triples within its interval", p99(2), []int64{10}, []int64{30}, inconclusive, "p99 latency +200%"},
		{"p99 triples without an interval", bare, []int64{10}, []int64{30}, inconclusive, "use --seed 1..5 in both simulate run commands"},
		{"p99 rises without an interval", bare, []int64{10}, []int64{13}, inconclusive, "INCONCLUSIVE 2pl: p99 latency +30%"},
		{"p99 falls without an interval", bare, []int64{30}, []int64{10}, pass, "No statistically significant regression"},
		{"few seeds tie", bare, []int64{30, 30, 30}, []int64{40, 40, 40}, inconclusive, "INCONCLUSIVE"},
		{"many seeds tie", bare, []int64{30, 30, 30, 30, 30}, []int64{40, 40, 40, 40, 40}, regression, "p99 latency"},
		{"outage, one seed", outage, []int64{300}, []int64{2400}, inconclusive, "unavailable time +700%"},
		{"outage, two seeds", outage, []int64{300, 400}, []int64{3200, 2100}, inconclusive, "Inconclusive with 2 seeds"},
		// The logarithms give t = 4.1 with 4 degrees of freedom in pairs, and 5.8 with 8 unpaired.
		{"outage, decorrelated", outage, []int64{110, 130, 180, 160, 140}, []int64{360, 320, 220, 260, 280}, regression, "unavailable time"},
		{"a first outage", outage, []int64{0}, []int64{900}, inconclusive, "unavailable time +900 ms"},
		{"an outage at the resolution", outage, []int64{0}, []int64{60}, inconclusive, "INCONCLUSIVE"},
		{"an outage on one seed", outage, []int64{0, 0, 0, 0, 0}, []int64{0, 0, 5000, 0, 0}, pass, "not significant"},
		{"degraded for long", degraded, []int64{0}, []int64{3000}, inconclusive, "degraded time +3.00 s"},
		{"degraded beside an outage", degraded, []int64{0}, []int64{300}, pass, "degraded time"},
		{"no recovery", recovery, []int64{1000}, []int64{0}, inconclusive, "time to recover +800%"},
		{"throughput with faults", faultedRate, []int64{100}, []int64{60}, inconclusive, "throughput −40%"},
		{"a sustained collapse", steady, []int64{100}, []int64{20}, regression, "REGRESSION 2pl: throughput"},
		{"a sustained collapse, two seeds", steady, []int64{100, 300}, []int64{20, 30}, regression, "REGRESSION 2pl: throughput"},
		{"a collapse on one of two seeds", steady, []int64{100, 100}, []int64{2, 100}, inconclusive, "throughput −49%"},
		{"a sustained small loss", steady, []int64{100}, []int64{80}, inconclusive, "INCONCLUSIVE"},
		{"a collapse of few commits", steady, []int64{8}, []int64{2}, inconclusive, "throughput −75%"},
		{"more stalls", stalling, []int64{60}, []int64{15}, inconclusive, "throughput −75%"},
		{"a first stall", stalling, []int64{100}, []int64{15}, inconclusive, "throughput −85%"},
		{"a collapse without a time series", noSeries, []int64{100}, []int64{20}, inconclusive, "throughput −80%"},
		{"most attempts are slow", slowAttempts, []int64{10}, []int64{50}, regression, "REGRESSION 2pl: mean latency"},
		{"requests queue behind a stall", queueing, []int64{10}, []int64{500}, inconclusive, "mean latency +4900%"},
		{"the new interval exceeds the old mean", narrowLatency, []int64{10}, []int64{500}, regression, "REGRESSION 2pl: mean latency"},
		{"an untested loss", faultedRate, []int64{100}, []int64{94}, inconclusive, "throughput −6.0%"},
		{"nothing to test", faultedRate, []int64{100}, []int64{99}, pass, "No metric could be tested, but none is worse by more than the 5% tolerance."},
		{"a class stops committing", class, []int64{50}, []int64{0}, regression, "committed no request of class long"},
	} {
		got, err := regress.Compare(fake.Seeds("a", c.set, c.old...), fake.Seeds("b", c.set, c.new...), regress.Uniform(0.05))
		if err != nil {
			t.Fatal(err)
		}
		verdict := map[[2]bool]string{{}: pass, {true, false}: regression, {false, true}: inconclusive}[[2]bool{got.Worse(), got.Inconclusive()}]
		text := strings.Join(strings.Fields(view(got, 120).Text()), " ")
		if verdict != c.verdict || !strings.Contains(text, c.text) || verdict != pass && strings.Contains(text, "No statistically") {
			t.Errorf("%s: %s, want %s and %q:\n%s", c.name, verdict, c.verdict, c.text, view(got, 120).Text())
		}
	}
}
