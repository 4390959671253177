package rank_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestCrossovers(t *testing.T) {
	changed := func(all []*result.Result, change func(all []*result.Result)) []*result.Result {
		change(all)
		return all
	}
	for _, c := range []struct {
		name, metric string
		results      []*result.Result
		want         string
	}{
		{"one", "throughput", fake.TwoProtocols("ops", -20, -10, 10, 20), "b>a 2-3"},
		{"lower is better", "p99", fake.TwoProtocols("ops", -20, -10, 10, 20), "a>b 2-3"},
		{"no intervals", "p50", fake.TwoProtocols("ops", -20, -10, 10, 20), ""},
		{"ties widen the bracket", "throughput", fake.TwoProtocols("ops", -20, -3, 0, 3, 20), "b>a 1-5"},
		{"two", "throughput", fake.TwoProtocols("ops", -20, 20, 1, -20), "b>a 1-2, a>b 2-4"},
		{"a tie is no lead", "throughput", fake.TwoProtocols("ops", -3, -1, 10, 20), ""},
		{"a negligible difference is no lead", "throughput", []*result.Result{
			fake.Point("a", `"ops":1`, 1, 1000, 1), fake.Point("b", `"ops":1`, 1, 990, 1), fake.Point("a", `"ops":2`, 1, 100, 1), fake.Point("b", `"ops":2`, 1, 150, 1),
		}, ""},
		{"unsorted", "throughput", changed(fake.TwoProtocols("ops", -20, -10, 10), func(all []*result.Result) { all[0], all[4] = all[4], all[0] }), "b>a 2-3"},
		{"failed run", "throughput", changed(fake.TwoProtocols("ops", -20, -10, 10), func(all []*result.Result) { all[2].Verdict = result.VerdictIsolation }), "b>a 1-3"},
		{"unstable run", "throughput", changed(fake.TwoProtocols("ops", -20, -10), func(all []*result.Result) { all[2].Evidence().Backlog.Grows = true }), ""},
		{"weaker", "throughput", changed(fake.TwoProtocols("ops", -20, 20), func(all []*result.Result) {
			all[1].Isolation, all[3].Isolation = result.Isolation{}, result.Isolation{}
		}), ""},
		{"0 is unlimited", "throughput", append(fake.TwoProtocols("mpl", -20, -20), fake.Point("a", `"mpl":0`, 1, 100, 2), fake.Point("b", `"mpl":0`, 1, 150, 2)), "b>a 2-0"},
		{"not numeric", "throughput", []*result.Result{
			fake.Point("a", `"network":"lan"`, 1, 100, 2), fake.Point("b", `"network":"lan"`, 1, 50, 2),
			fake.Point("a", `"network":"wan"`, 1, 100, 2), fake.Point("b", `"network":"wan"`, 1, 150, 2),
		}, ""},
	} {
		var got []string
		for _, x := range rank.ConfirmedCrossovers(rankedBy(t, c.metric), c.results) {
			got = append(got, x.Protocol+">"+x.Overtaken+" "+x.From+"-"+x.To)
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: got %v, want %s", c.name, got, c.want)
		}
	}
}

// The hardest case is a real lead at one end and ties elsewhere. Without a correction, one of ten
// ties would be a significant reversal in 1 − 0.975¹⁰ = 22% of sweeps.
func TestFalseCrossoverRate(t *testing.T) {
	const sweeps, points, seeds = 300, 11, 3
	var all []*result.Result
	for i := range points * seeds * 2 {
		all = append(all, fake.Point("ab"[i%2:][:1], fmt.Sprintf(`"ops":%d`, i/2/seeds), i/2%seeds, 100, stats.NoInterval))
	}
	for lead, most := range map[float64]int{0: 3, 50: 22} { // order: independent; 22 is 5% plus two standard errors
		random, claims := rand.New(rand.NewPCG(1, uint64(lead))), 0
		for range sweeps {
			for i, r := range all {
				if r.Throughput = 100 + random.NormFloat64(); i >= len(all)-2*seeds && i%2 == 1 {
					r.Throughput += lead
				}
			}
			claims += min(len(rank.ConfirmedCrossovers(rank.ByThroughput, all)), 1)
		}
		if t.Logf("lead %v: %d of %d", lead, claims, sweeps); claims > most {
			t.Errorf("lead %v: want at most %d false crossovers", lead, most)
		}
	}
}

func TestFixesIgnoreNoise(t *testing.T) {
	run := func(throughput, half float64) *result.Result {
		return &result.Result{Throughput: throughput, Confidence: result.Confidence{Batches: 10, Throughput: result.Interval{Mean: throughput, Half: half}}}
	}
	for _, c := range []struct {
		throughput, half float64
		want             string
	}{{102, 0, "baseline"}, {115, 20, "baseline"}, {115, stats.NoInterval, "baseline"}, {115, 2, "fix"}, {300, stats.NoInterval, "fix"}} {
		all := []rank.Fix{{Name: "baseline", Right: true, Result: run(100, 1)}, {Name: "fix", Right: true, Result: run(c.throughput, c.half)}}
		if best := rank.Fixes(all, nil)[0].Name; best != c.want {
			t.Errorf("%v ± %v: recommended %q, want %q", c.throughput, c.half, best, c.want)
		}
	}
}

func TestEqualCountsNeedSixSeeds(t *testing.T) {
	var all []*result.Result
	for seed := 1; seed <= 6; seed++ {
		a, b := fake.Point("a", `"ops":1`, seed, 100, 2), fake.Point("b", `"ops":1`, seed, 100, 2)
		a.Attempts.Max, b.Attempts.Max = 2, 3
		all = append(all, a, b)
		if best := rank.Compare(rankedBy(t, "attempts_max"), all).Configurations[0].Standing().Best(); (best == "a") != (seed == 6) {
			t.Errorf("%q is best with %d seeds", best, seed)
		}
	}
}

func rankedBy(t *testing.T, name string) rank.By {
	t.Helper()
	by, err := rank.Parse(name, nil)
	if err != nil {
		t.Fatal(err)
	}
	return by
}

func TestShortRunLeavesTheFixUndecided(t *testing.T) {
	for _, c := range []struct {
		throughput float64
		committed  uint64
		want       string
	}{{200, 100, "retry"}, {50, 100, ""}, {200, 4000, ""}} {
		ageing := &result.Result{Spec: []byte(`{"clients":10}`), Throughput: c.throughput, WindowNS: 100}
		ageing.Evidence().Backlog.Grows = true
		ageing.Verdict, ageing.Committed, ageing.OldestNS = result.VerdictOK, c.committed, 90
		all := []rank.Fix{
			{Name: "baseline", Result: &result.Result{}},
			{Name: "locks", Right: true, Result: &result.Result{Throughput: 100}},
			{Name: "retry", Right: true, Result: ageing},
		}
		if got := rank.UndecidedFix(all, nil); got != c.want || !ageing.Unstable() {
			t.Errorf("%+v: got %q; the run is marked unstable: %t", c, got, ageing.Unstable())
		}
	}
}
