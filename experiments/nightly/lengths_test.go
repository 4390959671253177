package nightly

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/result"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// withNoise is a build whose 2pl has the given standard error at 2,000 requests. Other protocols are precise.
func withNoise(throughput, noise float64) pool.Engine {
	return modelled(func(r spec.Run) measures {
		if r.Protocol != "2pl" {
			return measures{1000, 1e6, 2e6, 0.001}
		}
		return measures{throughput, 1e6, 2e6, noise * math.Sqrt(2000/float64(r.Requests))}
	})
}

func unsized(t *testing.T) *fixture {
	f := newFixture(t)
	f.spec, f.engine = "protocol: [2pl, to]\ndistribution: uniform\nseed: 1..3\n", withNoise(1000, 0.08)
	return f
}

// chosen returns the length that the last night chose for 2pl.
func (f *fixture) chosen() int {
	return f.last().Lengths.Requests["simulate run --protocol 2pl --distribution uniform --run-length pooled"]
}

func TestPilotsGiveThePowerOfTheTolerance(t *testing.T) {
	f := unsized(t)
	wantText(t, f.summary(nil), "Pilot runs lengthened 1 configuration", "the budget is 50 million")
	wantEqual(t, "pilots and longer runs", f.executed, 6+3)
	runs := f.last().Runs
	wantEqual(t, "one chart", []string{runs[0].Scenario, runs[0].Protocol, runs[1].Protocol}, []string{runs[1].Scenario, "2pl", "to"})

	f.tolerance = 0.04
	wantText(t, f.summary(nil), "6 runs, identical to the baseline", "The runs are too short to detect a loss of 6.0% in 1 configuration")
	wantEqual(t, "runs of a later night", f.executed, 6)
	f.tolerance, f.engine = 0.05, withNoise(935, 0.08)
	wantText(t, f.summary(ErrRegression), "throughput −6.5%")

	// A new configuration has pilots, but the others keep their lengths, however noisy they have become.
	f.spec, f.engine = strings.Replace(f.spec, "to]", "to, occ]", 1), withNoise(1000, 0.12)
	wantText(t, f.summary(nil), "Runs removed: 0.", "keep their automatic lengths")
	f.spec += "ops: 3\n"
	wantEqual(t, "lengths in a summary with findings", strings.Contains(f.summary(ErrRegression), "Run lengths"), false)
	wantEqual(t, "edit", f.last().Edit, "ops 10 → 3")
	f.accept("fewer operations")
	wantText(t, f.summary(nil), "9 runs, identical to the baseline")
}

// followBudgetAdvice runs and accepts a night with the budget that a summary asks for.
func (f *fixture) followBudgetAdvice(summary string) {
	f.t.Helper()
	f.budget, _ = strconv.Atoi(regexp.MustCompile(`--budget (\d+)`).FindStringSubmatch(summary)[1])
	wantText(f.t, f.summary(ErrRegression), "The baseline no longer applies", "differ: requests")
	f.accept("longer runs")
	f.budget = 0
	if text := f.summary(nil); strings.Contains(text, "budget") || !strings.Contains(text, "identical to the baseline") {
		f.t.Errorf("want the new lengths, and no more advice: %s", text)
	}
}

func TestSmallBudgetIsReported(t *testing.T) {
	f := unsized(t)
	f.budget = 1
	wantText(t, f.summary(nil), "The budget is too small to detect a loss of 7.5% in 1 configuration", "at most 31,000 requests", "measures 1.0 million")
	wantEqual(t, "requests", f.chosen(), 31_000) // (1,000,000 − 60,000) / 30
	f.budget = 0
	f.followBudgetAdvice(f.summary(nil))
}

func TestLimitsOfLengthening(t *testing.T) {
	for _, given := range []string{"requests: 2000\n", "requests: 2000\nextend: both\n", "duration: 5s\n"} {
		f := unsized(t)
		f.spec, f.budget = f.spec+given, 9
		f.engine = withRate(1000)
		wantText(t, f.summary(nil), "--budget has no effect")
	}
	for _, c := range []struct {
		edit func(spec.Run, *reports.Result)
		want int
	}{
		{func(_ spec.Run, r *reports.Result) { r.Verdict = reports.VerdictLivelocked }, 0},
		{func(_ spec.Run, r *reports.Result) { r.Starvation = &result.Starvation{OverThreshold: r.Requests()} }, 0},
		{func(_ spec.Run, r *reports.Result) { r.WindowNS *= 100 }, 9000},                                        // a quarter of an hour
		{func(_ spec.Run, r *reports.Result) { r.Throughput, r.Operations = 0, 0 }, twoDigits(2000 * 4 * 4 * 4)}, // three blind pilots
	} {
		f := unsized(t)
		f.spec, f.engine = strings.Replace(f.spec, ", to", "", 1), after(f.engine, c.edit)
		_, _ = f.run(t.Context()) // chosen fails unless the night is recorded
		wantEqual(t, "requests", f.chosen(), c.want)
	}
}

func TestGrowthAtItsThresholds(t *testing.T) {
	for loss, want := range map[float64]float64{0.375: 1, 0.39: 1.44, 0.65: 4, 0.975: 9, 1: 4} {
		wantEqual(t, loss, growth(regress.Power{Critical: loss}, 0.25), want)
	}
	wantEqual(t, "no tolerance", growth(regress.Power{Critical: 0.5}, 0), 1)
	wantEqual(t, "rounding", []int{twoDigits(99.9), twoDigits(109), twoDigits(12_999)}, []int{99, 100, 12_000})
}

func TestBudgetIsSharedInProportion(t *testing.T) {
	for budget, want := range map[float64][]float64{100: {1, 10, 40}, 64: {1, 10, 40}, 34: {1, 5, 20}, 11.5: {1, 1.25, 5}, 10.6: {1, 1, 4.6}, 2: {1, 1, 1}} {
		for i, d := range withinBudget([]demand{{cost: 4, growth: 1}, {cost: 2, growth: 10}, {cost: 1, growth: 40}}, budget) {
			if d.growth > want[i] || d.growth <= 0.99*want[i] {
				t.Errorf("budget %v: configuration %d grows by %v, want %v", budget, i, d.growth, want[i])
			}
		}
	}
}
