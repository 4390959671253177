package regress

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"interleave/internal/testutil/oracle"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

func TestDetectableLoss(t *testing.T) {
	measured, forecast := Power{Critical: 0.1, margin: 0.12}, Power{Critical: 0.1, margin: 0.12, highCritical: 0.19}
	for _, c := range []struct {
		name            string
		power           Power
		tolerance, want float64
	}{
		{"tolerance below the critical loss", measured, 0.09, 0.22},
		{"tolerance above it", measured, 0.11, 0.23},
		{"the critical loss may rise", forecast, 0.09, 0.1 + 0.15},       // 9² + 12² = 15²
		{"it may rise above the tolerance", forecast, 0.14, 0.14 + 0.13}, // 5² + 12² = 13²
		{"it stays below the tolerance", forecast, 0.2, 0.32},
		{"nearly all throughput", measured, 0.87, 0.99},
		{"more than all", measured, 0.89, 1},
	} {
		if got := c.power.DetectableLoss(c.tolerance); !(math.Abs(got-c.want) < 1e-12) {
			t.Errorf("%s: %g, want %g", c.name, got, c.want)
		}
	}
}

// upperT returns the value that Student's t exceeds with probability p.
func upperT(p, df float64) float64 { return oracle.StudentsT{Sigma: 1, Nu: df}.Quantile(1 - p) }

func checkPower(t *testing.T, got, want Power) {
	t.Helper()
	off := math.Abs(got.Critical-want.Critical) + math.Abs(got.margin-want.margin) + math.Abs(got.highCritical-want.highCritical)
	if got.Run != want.Run || got.Seeds != want.Seeds || !(off < 1e-7) {
		t.Errorf("power %+v, want %+v", got, want)
	}
}

func TestPowerOfAMeasuredChange(t *testing.T) {
	run := new(result.Result)
	c := Change{Seeds: 5, Old: 200, Allowance: 6, err: 4, DF: 12, tests: 2}
	checkPower(t, c.power(run, 5), Power{Run: run, Seeds: 5, Critical: 0.02*upperT(0.001, 12) + 0.03, margin: 0.02 * upperT(0.1, 12)})
}

// forecastRuns returns a run for each throughput, with the given half-width. No other metric can be tested.
func forecastRuns(protocol string, half float64, throughputs ...float64) (runs []*result.Result) {
	for i, x := range throughputs {
		runs = append(runs, &result.Result{
			Spec: fmt.Appendf(nil, `{"protocol":%q,"seed":%d}`, protocol, i+1), Verdict: result.VerdictOK, Throughput: x,
			Confidence: result.Confidence{Batches: 20, Throughput: result.Interval{Mean: x, Half: half}},
		})
	}
	return runs
}

func TestForecastOfKnownVariances(t *testing.T) {
	const half = 10 * 2.093 // a standard error of 10, from 20 batches
	rep := Forecast(slices.Concat(
		forecastRuns("a", half, 980, 1000, 1020),
		forecastRuns("b", half, 500),
		forecastRuns("c", stats.NoInterval, 970, 990, 1010, 1030),
		forecastRuns("d", stats.NoInterval, 999, 1001),
		forecastRuns("e", stats.NoInterval, 0, 0),
		forecastRuns("f", stats.NoInterval, 1000), // the only one without a test
	), Uniform(0.05))
	if rep.Tests != 5 || len(rep.Power) != 6 || rep.Tolerance.Default != 0.05 {
		t.Fatalf("%d tests of %d configurations at a tolerance of %g", rep.Tests, len(rep.Power), rep.Tolerance.Default)
	}
	expected := func(seeds int, err, alpha, df, testDF float64) Power {
		critical, ratio := err*upperT(alpha/5, testDF), oracle.F{D1: df, D2: df}.Quantile(0.9)
		return Power{Seeds: seeds, Critical: critical, margin: err * upperT(0.1, df), highCritical: critical * math.Sqrt((1+ratio)/2)}
	}
	for i, want := range []Power{
		// The variances of 400 between seeds and 100 within runs have the weights 2 and 8, and pool to 160.
		expected(3, math.Sqrt(2*160.0/3)/1000, 0.01, 10, 10),
		expected(1, math.Sqrt(2*100.0)/500, 0.01, 8, 8),
		expected(4, math.Sqrt(2*(2000.0/3)/4)/1000, 0.005, 3, 6),
		expected(2, math.Sqrt(2*2.0/2)/1000, 0.005, 1, 2),
		{Seeds: 2, Critical: 1},
		{Seeds: 1, Critical: 1},
	} {
		want.Run = rep.Power[i].Run
		if protocol := want.Run.Setting("protocol"); protocol != "abcdef"[i:i+1] {
			t.Errorf("configuration %d has a run of %s", i, protocol)
		}
		checkPower(t, rep.Power[i], want)
	}
}
