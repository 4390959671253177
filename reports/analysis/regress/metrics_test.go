package regress

import (
	"math"
	"testing"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto"
)

func TestVarianceWithinRuns(t *testing.T) {
	half := func(x float64) edit { return withError(x / 2.09302) }
	window := func(r *result.Result) { r.WindowNS = 2e9 }
	withdrawn := func(r *result.Result) { r.Confidence.Withdraw() }
	const unknown, t2 = -1, 2.09302 * 2.09302
	for name, c := range map[string]struct {
		metric   *Metric
		old, new *result.Result
		want     float64
	}{
		"sum":               {rateMetric, edited(withError(3), window), edited(withError(4)), 25},
		"no old interval":   {rateMetric, edited(withError(3), withdrawn), edited(withError(4)), unknown},
		"no new interval":   {rateMetric, edited(withError(3)), edited(), unknown},
		"wide":              {rateMetric, edited(half(300), rate(1001)), edited(half(400), rate(1)), 250_000 / t2},
		"too wide":          {rateMetric, edited(half(300), rate(999)), edited(half(400), rate(1)), unknown},
		"wide share":        {abortMetric, edited(withError(0.3)), edited(withError(0.4)), 0.25},
		"Poisson":           {rateMetric, edited(window, commits(16), rate(8)), edited(window, commits(0), rate(0)), 17. / 4},
		"logarithmic":       {tailLatency, edited(half(2000)), edited(half(3000), p99(1000)), 5 * math.Ln2 * math.Ln2 / t2},
		"never has its own": {groupTail("long"), edited(withError(3)), edited(withError(3)), unknown},
	} {
		got, known := c.metric.variance(pair{c.old, c.new})
		if !known {
			got = unknown
		}
		expect(t, name, got, c.want)
	}
	expect(t, "faults", throughputHalfWidth(edited(window, crashed(result.Availability{}))), stats.NoInterval)
}

func TestRunsWithFewCommits(t *testing.T) {
	for n, want := range map[uint64][]any{0: {1, false}, 1: {2, true}, 99: {2, true}, 100: {2, false}} {
		for _, p := range []pair{{edited(commits(n)), edited()}, {edited(), edited(commits(n))}} {
			c := meanMetric.change([]pair{p, {edited(), edited()}})
			expect(t, n, []any{c.Seeds, c.FewCommits}, want)
			expect(t, n, []float64{c.Old, c.New}, []float64{1000, 1000})
		}
	}
	expect(t, "no seed", meanMetric.change([]pair{{edited(commits(0)), edited()}}).Old, 0)
}

func TestLossesThatLastThroughout(t *testing.T) {
	series := func(steps int, most uint64) *result.Result {
		r := edited()
		r.OverTime = result.OverTime{StepNS: 1e8, Commits: append(make([]uint64, steps-1), most)}
		return r
	}
	median := func(n uint64, ns int64) *result.Result {
		return edited(commits(n), func(r *result.Result) { r.AttemptLatency.P50NS = ns })
	}
	old, short := edited(commits(100)), edited(commits(99))
	for i, c := range []struct {
		metric *Metric
		pairs  []pair
		want   bool
	}{
		{rateMetric, []pair{{old, series(10, 79)}}, true},
		{rateMetric, []pair{{old, series(10, 79)}, {old, series(10, 80)}}, false},
		{rateMetric, []pair{{old, series(9, 79)}}, false},
		{rateMetric, []pair{{short, series(10, 79)}}, false},
		{meanMetric, []pair{{old, median(100, 4001)}}, true},
		{meanMetric, []pair{{old, median(100, 4000)}}, false},
		{meanMetric, []pair{{old, median(99, 4001)}}, false},
		{meanMetric, []pair{{short, median(100, 4001)}}, false},
	} {
		expect(t, i, c.metric.change(c.pairs).sustained, c.want)
	}
}

// crashed is a run of 10 s with a fault after 3 s.
func crashed(a result.Availability) edit {
	a.Faults = []result.Fault{{FromNS: 3e9}}
	return func(r *result.Result) {
		r.Availability = &a
		r.WarmupNS, r.WindowNS = 1e9, 9e9
	}
}

// further returns the old value, the new value, the floor and the sign of each metric beyond the main ones.
func further(old, new edit) map[string][]float64 {
	all := map[string][]float64{}
	for _, c := range changesOf(zip(fiveSeeds(old), fiveSeeds(new)), Uniform(0.05))[4:] {
		all[c.Name] = []float64{c.Old, c.New, c.floor, c.sign}
	}
	return all
}

func TestValuesOfFaultMetrics(t *testing.T) {
	brief := crashed(result.Availability{Baseline: 1, RecoveryNS: new(int64(5)), DegradedNS: new(int64(6))})
	lasting := crashed(result.Availability{Baseline: 1, MinOutageNS: 20, UnavailableNS: 2e8, DegradedNS: new(int64(7))})
	expect(t, "brief", further(brief, brief), map[string][]float64{
		"unavailable time": {0, 0, 1, -1}, "time to recover": {5, 5, 1, -1}, "degraded time": {6, 6, 1e8, -1},
	})
	expect(t, "lasting", further(brief, lasting), map[string][]float64{
		"unavailable time": {0, 2e8, 20, -1}, "time to recover": {5, 7e9, 20, -1}, "degraded time": {6, 7, 2e8, -1},
	})
	recovery := outage(&result.RecoveryMetric).change([]pair{{edited(brief), edited(lasting)}})
	if old, new := recovery.Censored(); old || !new {
		t.Errorf("censored: old %v, new %v; want only the run that did not recover", old, new)
	}
	expect(t, "shift", outage(&result.UnavailableMetric).change([]pair{{edited(brief), edited(lasting)}}).shift, math.Log(2e8)-math.Log(20))
}

// The floor of the degraded time is the unavailable time, which triples here on every seed.
func TestIntervalDescribesItsChange(t *testing.T) {
	run := func(unavailable, degraded int64) *result.Result {
		return edited(crashed(result.Availability{Baseline: 1, UnavailableNS: unavailable * 1e6, DegradedNS: new(degraded * 1e6)}))
	}
	c := outage(&result.DegradedMetric).change([]pair{{run(500, 13), run(1500, 94)}, {run(500, 11), run(1500, 20)}, {run(500, 20), run(1500, 13)}})
	if c.shift != 0 || c.HalfWidth() < c.Difference {
		t.Errorf("a change of %v has the shift %v and the half-width %v", c.Difference, c.shift, c.HalfWidth())
	}
}

func TestValuesOfClassTails(t *testing.T) {
	classes := func(all ...result.Class) edit { return func(r *result.Result) { r.Classes, r.WindowNS = all, 900 } }
	a := result.Class{Name: "a", Committed: 1, Latency: result.Latency{P99NS: 10}}
	b := result.Class{Name: "b", Committed: 1, Latency: result.Latency{P99NS: 20}}
	expect(t, "one class", further(classes(a), classes(a)), nil)
	expect(t, "starved", further(classes(a, b), classes(a, result.Class{Name: "b", Starved: 1, Unfinished: 1})), map[string][]float64{
		"p99 latency of a": {10, 10, 1, -1}, "p99 latency of b": {20, 900, 1, -1},
		"p50 latency of a": {0, 0, 1, -1}, "p50 latency of b": {0, 900, 1, -1},
		"throughput of a": {1e9 / 900, 1e9 / 900, 0, 1}, "throughput of b": {1e9 / 900, 0, 0, 1}, "starved share of b": {0, 1, 0, -1},
	})
	expect(t, "absent", further(classes(a, b), classes(a))["p99 latency of b"], []float64{0, 0, 0, -1})
}

func TestWhichCountersAreTested(t *testing.T) {
	count := func(n uint64, better txnproto.Direction) edit {
		return func(r *result.Result) {
			r.Counters, r.ProtocolExtra = []txnproto.Counter{{Name: "probes", Better: better}}, map[string]uint64{"probes": n}
		}
	}
	const lower, neither = txnproto.LowerIsBetter, txnproto.NoDirection
	for i, c := range []struct {
		old, new edit
		want     []float64
	}{
		{count(2000, lower), count(2010, lower), []float64{2, 2.01, 0, -1}},
		{count(2000, neither), count(2090, neither), nil},
		{count(2000, neither), count(2110, neither), []float64{2, 2.11, 0, 0}},
		{rate(1), count(2000, lower), []float64{0, 2, 0, 0}},
		{count(2000, lower), rate(1), []float64{2, 0, 0, 0}},
	} {
		expect(t, i, further(c.old, c.new)["probes per commit"], c.want)
	}
	expect(t, "untested", compared(t, fiveSeeds(count(1, neither)), fiveSeeds(count(9, neither))).Tests, 4)
	expect(t, "at other loads", len(compared(t, fiveSeeds(count(1, lower), peakAt(1)), fiveSeeds(count(9, lower), peakAt(2))).Changed[0].Changes), 4)
}
