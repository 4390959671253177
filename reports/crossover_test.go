package reports

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"interleave/internal/analysis/stats"
)

// point is a run with a throughput and a p99 latency of mean, known to ±half.
func point(protocol, settings string, seed int, mean, half float64) *Result {
	r := &Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,%s,"seed":%d}`, protocol, settings, seed),
		Verdict: VerdictOK, Throughput: mean, Committed: 1000, WindowNS: int64(1e12 / mean),
		Confidence: Confidence{Batches: 20, Throughput: Interval{Mean: mean, Half: half}, P99NS: &Interval{Mean: mean, Half: half}},
	}
	r.Isolation.Promised, r.Latency.P99NS = "serializable", int64(mean)
	return r
}

// twoProtocols sweeps a setting over 1, 2, …. Protocol a stays at 100, and b differs by the leads.
func twoProtocols(setting string, leads ...float64) (all []*Result) {
	for i, lead := range leads {
		at := fmt.Sprintf(`%q:%d`, setting, i+1)
		all = append(all, point("a", at, 1, 100, 2), point("b", at, 1, 100+lead, 2))
	}
	return all
}

func rankedSummary(t *testing.T, by Ranking, results []*Result) string {
	t.Helper()
	var b strings.Builder
	if err := by.WriteAnswer(&b, results, Width); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// oneLine undoes the wrapping and padding of text.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func rankedBy(t *testing.T, name string) Ranking {
	t.Helper()
	by, err := RankBy(name)
	if err != nil {
		t.Fatal(err)
	}
	return by
}

func TestCrossovers(t *testing.T) {
	changed := func(all []*Result, change func(all []*Result)) []*Result { change(all); return all }
	for _, c := range []struct {
		name, metric string
		results      []*Result
		want         string
	}{
		{"one", "throughput", twoProtocols("ops", -20, -10, 10, 20), "b>a 2-3"},
		{"lower is better", "p99", twoProtocols("ops", -20, -10, 10, 20), "a>b 2-3"},
		{"no intervals", "p50", twoProtocols("ops", -20, -10, 10, 20), ""},
		{"ties widen the bracket", "throughput", twoProtocols("ops", -20, -3, 0, 3, 20), "b>a 1-5"},
		{"two", "throughput", twoProtocols("ops", -20, 20, 1, -20), "b>a 1-2, a>b 2-4"},
		{"a tie is no lead", "throughput", twoProtocols("ops", -3, -1, 10, 20), ""},
		{"a negligible difference is no lead", "throughput", []*Result{
			point("a", `"ops":1`, 1, 1000, 1), point("b", `"ops":1`, 1, 990, 1), point("a", `"ops":2`, 1, 100, 1), point("b", `"ops":2`, 1, 150, 1),
		}, ""},
		{"unsorted", "throughput", changed(twoProtocols("ops", -20, -10, 10), func(all []*Result) { all[0], all[4] = all[4], all[0] }), "b>a 2-3"},
		{"failed run", "throughput", changed(twoProtocols("ops", -20, -10, 10), func(all []*Result) { all[2].Verdict = VerdictIsolation }), "b>a 1-3"},
		{"unstable run", "throughput", changed(twoProtocols("ops", -20, -10), func(all []*Result) { all[2].Unstable = true }), ""},
		{"weaker", "throughput", changed(twoProtocols("ops", -20, 20), func(all []*Result) { all[1].Isolation, all[3].Isolation = Isolation{}, Isolation{} }), ""},
		{"0 is unlimited", "throughput", append(twoProtocols("mpl", -20, -20), point("a", `"mpl":0`, 1, 100, 2), point("b", `"mpl":0`, 1, 150, 2)), "b>a 2-0"},
		{"not numeric", "throughput", []*Result{
			point("a", `"network":"lan"`, 1, 100, 2), point("b", `"network":"lan"`, 1, 50, 2),
			point("a", `"network":"wan"`, 1, 100, 2), point("b", `"network":"wan"`, 1, 150, 2),
		}, ""},
	} {
		var got []string
		for _, x := range rankedBy(t, c.metric).Crossovers(c.results) {
			got = append(got, x.Protocol+">"+x.Overtaken+" "+x.From+"-"+x.To)
		}
		if strings.Join(got, ", ") != c.want {
			t.Errorf("%s: got %v, want %s", c.name, got, c.want)
		}
	}
}

func TestCrossoverOfTwoSettings(t *testing.T) {
	var all []*Result
	for i, b := range []float64{50, 50, 50, 150} {
		at := fmt.Sprintf(`"distribution":"zipfian","theta":%v,"fsync":"%dms"`, []float64{0.5, 0.9}[i%2], 1+i/2)
		all = append(all, point("a", at, 1, 100, 2), point("b", at, 1, b, 2))
	}
	const want = "[{b a all throughput theta 0.5 0.9 map[distribution:zipfian fsync:2ms]} {b a all throughput fsync 1ms 2ms map[distribution:zipfian theta:0.9]}]"
	if got := fmt.Sprint(Ranking{}.Crossovers(all)); got != want {
		t.Errorf("got %s", got)
	}
	if got := rankedSummary(t, Ranking{}, all); !strings.Contains(oneLine(got), "and b at theta 0.9 with fsync 2ms (by 1.5×).") {
		t.Error(got)
	}
}

// At ops 1, the differences 8, 10, 12 give t = 8.7 with 2 degrees of freedom, so p = 0.0065. The table marks that lead,
// so the conclusion states it. It confirms a crossover at a level of 0.05/2, but not at 0.05/10.
func TestUnconfirmedCrossover(t *testing.T) {
	for _, points := range []int{2, 10} {
		var all []*Result
		for i := range points {
			for seed := range 3 {
				at, b := fmt.Sprintf(`"ops":%d`, i+1), 200.0+float64(seed)
				if i == 0 {
					b = 92 - 2*float64(seed)
				}
				all = append(all, point("a", at, seed, 100, stats.NoInterval), point("b", at, seed, b, stats.NoInterval))
			}
		}
		if got := rankedSummary(t, Ranking{}, all); !strings.Contains(got, "a has the highest throughput at ops 1 (by 1.1×), and b ") || (len(Ranking{}.Crossovers(all)) == 1) != (points == 2) {
			t.Errorf("crossovers %v in\n%s", Ranking{}.Crossovers(all), got)
		}
	}
}

// The hardest case is a real lead at one end and ties elsewhere. Without a correction, one of ten
// ties would be a significant reversal in 1 − 0.975¹⁰ = 22% of sweeps.
func TestFalseCrossoverRate(t *testing.T) {
	const sweeps, points, seeds = 300, 11, 3
	var all []*Result
	for i := range points * seeds * 2 {
		all = append(all, point("ab"[i%2:][:1], fmt.Sprintf(`"ops":%d`, i/2/seeds), i/2%seeds, 100, stats.NoInterval))
	}
	for lead, most := range map[float64]int{0: 3, 50: 22} { // order: independent; 22 is 5% plus two standard errors
		random, claims := rand.New(rand.NewPCG(1, uint64(lead))), 0
		for range sweeps {
			for i, r := range all {
				if r.Throughput = 100 + random.NormFloat64(); i >= len(all)-2*seeds && i%2 == 1 {
					r.Throughput += lead
				}
			}
			claims += min(len(Ranking{}.Crossovers(all)), 1)
		}
		if t.Logf("lead %v: %d of %d", lead, claims, sweeps); claims > most {
			t.Errorf("lead %v: want at most %d false crossovers", lead, most)
		}
	}
}

func TestCrossoverKeepsItsColumns(t *testing.T) {
	leads := make([]float64, 40)
	for i := range leads {
		if leads[i] = -20; i >= 17 {
			leads[i] = 20
		}
	}
	got := strings.Join(strings.Fields(rankedSummary(t, Ranking{}, twoProtocols("ops", leads...))), " ")
	for _, want := range []string{"protocol 1 ", " 17 18 ", " 40 ─", "of 40 columns", "up to ops 17 (by up to 1.2×), and b from 18 on"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
}

// Twelve protocols reverse their order, which makes 66 crossovers.
func TestManyCrossoversFitOneScreen(t *testing.T) {
	var all []*Result
	for p := range 12 {
		name := fmt.Sprint("p", p)
		all = append(all, point(name, `"ops":1`, 1, 300-10*float64(p), 1), point(name, `"ops":2`, 1, 100+10*float64(p), 1))
	}
	got := rankedSummary(t, Ranking{}, all)
	if len(Ranking{}.Crossovers(all)) != 66 || strings.Count(got, "\n") > 24 || !strings.Contains(got, "p0 has the highest throughput at ops 1 (by 3%), and p11 at 2 (by 5%).") {
		t.Error(got)
	}
}
