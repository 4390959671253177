package gate

import (
	"slices"
	"testing"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

const ms = int64(1e6)

// run has 100 clients and a window of 10 s, in which so many requests took 10 ms each. The stuck ones have waited throughout.
func run(spec string, committed, stuck int, edits ...func(*result.Result)) *result.Result {
	n, m := uint64(committed), uint64(stuck)
	starvation := &result.Starvation{Rule: result.RuleOvertaken, Late: m, LateUnfinished: m, Unfinished: m, OverThreshold: m}
	latency := result.Latency{Count: n, MeanNS: 10 * ms, P50NS: 10 * ms, P99NS: 10 * ms, MaxNS: 10 * ms, SumNS: int64(n) * 10 * ms}
	r := &result.Result{
		Spec: []byte(`{"clients":100` + spec + `}`), Verdict: result.VerdictOK, WindowNS: 10_000 * ms, OldestNS: 10_000 * ms,
		Committed: n, Unfinished: m, StarvedCount: m, Starved: float64(m) / float64(n+m), Starvation: starvation, Latency: latency,
		Classes: []result.Class{{
			Name: "only", Committed: n, Unfinished: m, Starved: m, Starvation: starvation, Latency: latency,
			LatencyHistogram:    percentile.Of(slices.Repeat([]int64{10 * ms}, committed)...).Encode(),
			UnfinishedHistogram: percentile.Of(slices.Repeat([]int64{10_000 * ms}, stuck)...).Encode(),
		}},
	}
	for _, edit := range edits {
		edit(r)
	}
	return r
}

func trend(r *result.Result) { fake.Unsteady(r) }

func growing(r *result.Result) { r.Evidence().Backlog.Grows = true }

// rejects turns away so many arrivals, and makes the slowest tenth of the committed requests take 30 ms.
func rejects(n uint64) func(*result.Result) {
	return func(r *result.Result) {
		r.TurnedAway, r.Failed = n, new(float64(n)/float64(n+r.Committed))
		r.Classes[0].LatencyHistogram = percentile.Of(slices.Repeat(append(slices.Repeat([]int64{10 * ms}, 9), 30*ms), int(r.Committed/10))...).Encode()
	}
}

// notYetLate gives the unfinished requests an age, which is below the threshold of lateness.
func notYetLate(age int64) func(*result.Result) {
	return func(r *result.Result) {
		*r.Starvation = result.Starvation{Rule: result.RuleOvertaken}
		r.OldestNS, r.StarvedCount, r.Starved, r.Classes[0].Starved = age, 0, 0, 0
		r.Classes[0].UnfinishedHistogram = percentile.Of(slices.Repeat([]int64{age}, int(r.Unfinished))...).Encode()
	}
}

// outageUntil gives a run an outage of one second.
func outageUntil(end int64) func(*result.Result) {
	return func(r *result.Result) {
		r.Availability = &result.Availability{Faults: []result.Fault{{}}, UnavailableNS: 1000 * ms, Outages: []result.Outage{{FromNS: end - 1000*ms, ToNS: end}}}
	}
}

func TestJudge(t *testing.T) {
	for name, c := range map[string]struct {
		run  *result.Result
		want map[string]Verdict
	}{
		"healthy":             {run("", 1000, 0), map[string]Verdict{"p99<20ms": Met, "p99<5ms": Missed, "starved<1%": Met}},
		"closed, with trend":  {run("", 1000, 0, trend), map[string]Verdict{"p99<20ms": Met, "starved<1%": Met}},
		"open, with trend":    {run(`,"rate":100`, 1000, 0, trend), map[string]Verdict{"p99<1h": Inconclusive, "p99>1ms": Met, "starved<1%": Inconclusive, "failed<1%": Met}},
		"open, half utilized": {run(`,"rate":5000`, 400, 0), map[string]Verdict{"p99<20ms": Met}},
		// 95% is one standard error from the capacity after 400 requests, and five after 10,000.
		"open, busy and short": {run(`,"rate":9500`, 400, 0), map[string]Verdict{"p99<20ms": Inconclusive}},
		"open, busy and long":  {run(`,"rate":9500`, 10_000, 0), map[string]Verdict{"p99<20ms": Met}},
		// With the 20 stuck requests, the mean is at least 210 ms, and p99 at least 10 s.
		"stuck in a short run": {run("", 980, 20, trend), map[string]Verdict{
			"p50<20ms": Met, "p99<9s": Missed, "p99<11s": Inconclusive, "mean<200ms": Missed, "mean<220ms": Inconclusive,
			"max<9s": Missed, "starved<5%": Inconclusive,
		}},
		"a fifth have waited for most of the run": {run("", 400, 100, trend, notYetLate(5100*ms)), map[string]Verdict{
			"p50<20ms": Met, "p90<1m": Inconclusive, "mean<1m": Inconclusive, "p90<5s": Missed,
		}},
		"a fifth have waited for less": {run("", 400, 100, trend, notYetLate(4900*ms)), map[string]Verdict{"p90<1m": Met, "mean<1m": Met}},
		"open and unstable": {run(`,"rate":200`, 1000, 1000, growing), map[string]Verdict{
			"failed<1%": Inconclusive, "turned_away=0": Inconclusive, "given_up/commit<1": Inconclusive, "oldest_unfinished<1h": Missed, "throughput<1k/s": Met,
		}},
		"shut out, without deadlines": {run("", 40_000, 2), map[string]Verdict{"failed<1%": Met, "longest_wait<1h": Missed}},
		"too short to starve":         {run("", 1000, 0, func(r *result.Result) { r.Starvation.Censored = true }), map[string]Verdict{"shut_out=0": Missed}},
		"an outage has ended":         {run("", 1000, 0, outageUntil(9999*ms)), map[string]Verdict{"unavailable<2s": Met, "longest_outage<2s": Met, "longest_wait<1h": Met}},
		"an outage goes on": {run("", 1000, 0, outageUntil(10_000*ms)), map[string]Verdict{
			"unavailable<2s": Inconclusive, "longest_outage<2s": Inconclusive, "longest_outage<1s": Missed, "longest_wait<1h": Inconclusive,
		}},
		// 44% fail, and 5.6% take 30 ms. With 100 more failures, the two are over half of all requests.
		"many fail":             {run(`,"rate":200`, 1000, 0, rejects(790)), map[string]Verdict{"p50<20ms": Met}},
		"the median is slow":    {run(`,"rate":200`, 1000, 0, rejects(890)), map[string]Verdict{"p50<20ms": Missed, "p50<31ms": Met}},
		"clients wait, briefly": {run("", 9980, 20, trend), map[string]Verdict{"p50<20ms": Met, "p99<20ms": Inconclusive}},
		"two clients shut out":  {run("", 40_000, 2), map[string]Verdict{"starved<1%": Missed, "late<1%": Missed, "starved<3%": Met, "shut_out=2": Met, "p90<20ms": Met, "p99<20ms": Missed}},
	} {
		for text, want := range c.want {
			bounds, err := metric.Threshold.Parse(result.KnownMetrics(), text)
			if err != nil {
				t.Fatal(err)
			}
			if got, bias := Judge(bounds[0], c.run); got != want {
				t.Errorf("%s: %s has the verdict %d (%s), want %d", name, text, got, bias.Bias.Kind(), want)
			}
		}
	}
}

func TestTrendsNeedHalfOfTheSeeds(t *testing.T) {
	steady, drifting := run(`,"rate":100`, 1000, 0), run(`,"rate":100`, 1000, 0, trend)
	if p99 := metric.Latency("p99"); BiasOverSeeds(p99, drifting, steady, steady) != 0 || BiasOverSeeds(p99, drifting, steady) == 0 {
		t.Error("want one seed of two to count, but not one of three")
	}
}

func TestARunThatEndsInAnOutageMeetsNoBoundOnLatency(t *testing.T) {
	bound := metric.Comparison{Metric: metric.Latency("max"), Op: "<", Bound: float64(100 * ms)}
	for end, want := range map[int64]Verdict{9_999 * ms: Met, 10_000 * ms: Inconclusive} { // order: the cases are independent
		r := run("", 1000, 0, func(r *result.Result) {
			r.Unfinished, r.Classes[0].Unfinished = 1, 1
			r.Availability = &result.Availability{Outages: []result.Outage{{FromNS: 9_990 * ms, ToNS: end}}}
		})
		if got, _ := Judge(bound, r); got != want {
			t.Errorf("outage until %d: verdict %d, want %d", end, got, want)
		}
	}
}

func TestAnAutomaticLengthThatIsTooShortWithholdsALead(t *testing.T) {
	short := func(r *result.Result) { r.AddNotes(finding.Note(finding.ShortWindow, note.Args{})) }
	rivals := []caveat.Side{{Runs: []*result.Result{run("", 1000, 0)}}}
	for extend, want := range map[string]note.Kind{"both": finding.ShortWindow, "none": ""} { // order: the cases are independent
		leader := caveat.Side{Runs: []*result.Result{run(`,"extend":"`+extend+`"`, 1000, 0, short)}}
		if got := Withheld(Claim{Side: leader, Behind: rivals}); got.Finding != want {
			t.Errorf("extend %s: got %q, want %q", extend, got.Finding, want)
		}
	}
}

func judged(t *testing.T, bound string, r *result.Result) Verdict {
	t.Helper()
	all, err := metric.Threshold.Parse(result.KnownMetrics(), bound)
	if err != nil {
		t.Fatal(err)
	}
	verdict, _ := Judge(all[0], r)
	return verdict
}

func TestStoredGroupMayHideARareClass(t *testing.T) {
	r := fake.RareClassStarves("")[1]
	r.Zones = &result.Zones{Clients: []result.Class{{Name: "east", Committed: 1000, Starved: 10}, {Name: "west", Committed: 1000}}}
	for bound, want := range map[string]Verdict{ // order: independent cases
		"zone:east.starved < 5%": Inconclusive, "zone:east.starved < 0.5%": Missed, "zone:east.starved > 0.5%": Met,
		"zone:east.starved_overall < 5%": Met, "zone:west.starved < 5%": Met,
	} {
		if got := judged(t, bound, r); got != want {
			t.Errorf("%s: verdict %d, want %d", bound, got, want)
		}
	}
}

func TestClassThatNeverRanDecidesNoBound(t *testing.T) {
	r := run("", 1000, 0)
	inPilot := &result.Starvation{Threshold: &result.Threshold{UncontendedNS: 1}}
	r.Classes = append(r.Classes, result.Class{Name: "rare", Starvation: inPilot}, result.Class{Name: "weightless"})
	for bound, want := range map[string]Verdict{ // order: independent cases
		"p99 < 1s": Inconclusive, "rare.p99 < 1s": Inconclusive, "rare.throughput > 1": Inconclusive, "rare.starved < 1%": Inconclusive,
		"p99 < 1ms": Missed, "weightless.p99 < 1s": Missed,
	} {
		if got := judged(t, bound, r); got != want {
			t.Errorf("%s: verdict %d, want %d", bound, got, want)
		}
	}
}
