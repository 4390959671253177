package summary

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/internal/testutil/suite"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/gate"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/settings"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func rankedSummary(t *testing.T, by rank.By, results []*result.Result) string {
	t.Helper()
	var b strings.Builder
	if err := Write(&b, by, dimension.Layout{}, results, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestCrossoverOfTwoSettings(t *testing.T) {
	var all []*result.Result
	for i, b := range []float64{50, 50, 50, 150} {
		at := fmt.Sprintf(`"distribution":"zipfian","theta":%v,"fsync":"%dms"`, []float64{0.5, 0.9}[i%2], 1+i/2)
		all = append(all, fake.Point("a", at, 1, 100, 2), fake.Point("b", at, 1, b, 2))
	}
	const want = "[{b a all throughput theta 0.5 0.9 map[distribution:zipfian fsync:2ms]} {b a all throughput fsync 1ms 2ms map[distribution:zipfian theta:0.9]}]"
	if got := fmt.Sprint(rank.ConfirmedCrossovers(rank.ByThroughput, all)); got != want {
		t.Errorf("got %s", got)
	}
	if got := rankedSummary(t, rank.ByThroughput, all); !strings.Contains(oneLine(got), "and b for theta 0.9 with fsync 2ms.") {
		t.Error(got)
	}
}

// At ops 1, the differences 8, 10, 12 give t = 8.7 with 2 degrees of freedom, so p = 0.0065. The table marks that lead,
// so the conclusion states it. It confirms a crossover at a level of 0.05/2, but not at 0.05/10.
func TestUnconfirmedCrossover(t *testing.T) {
	for _, points := range []int{2, 10} {
		var all []*result.Result
		for i := range points {
			for seed := range 3 {
				at, b := fmt.Sprintf(`"ops":%d`, i+1), 200.0+float64(seed)
				if i == 0 {
					b = 92 - 2*float64(seed)
				}
				all = append(all, fake.Point("a", at, seed, 100, stats.NoInterval), fake.Point("b", at, seed, b, stats.NoInterval))
			}
		}
		if got := rankedSummary(t, rank.ByThroughput, all); !strings.Contains(got, "a has the highest throughput for ops 1, and b ") || (len(rank.ConfirmedCrossovers(rank.ByThroughput, all)) == 1) != (points == 2) {
			t.Errorf("crossovers %v in\n%s", rank.ConfirmedCrossovers(rank.ByThroughput, all), got)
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
	got := strings.Join(strings.Fields(rankedSummary(t, rank.ByThroughput, fake.TwoProtocols("ops", leads...))), " ")
	for _, want := range []string{"protocol 1 ", " 17 18 ", " 40 ─", "of 40 columns", "for ops 1 to 17, and b for ops 18 to 40"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
}

// Twelve protocols reverse their order, which makes 66 crossovers.
func TestManyCrossoversFitOneScreen(t *testing.T) {
	var all []*result.Result
	for p := range 12 {
		name := fmt.Sprint("p", p)
		all = append(all, fake.Point(name, `"ops":1`, 1, 300-10*float64(p), 1), fake.Point(name, `"ops":2`, 1, 100+10*float64(p), 1))
	}
	got := rankedSummary(t, rank.ByThroughput, all)
	if len(rank.ConfirmedCrossovers(rank.ByThroughput, all)) != 66 || strings.Count(got, "\n") > 24 || !strings.Contains(got, "p0 has the highest throughput for ops 1, and p11 for ops 2.") {
		t.Error(got)
	}
}

func TestLongLabelsFitTheScreen(t *testing.T) {
	results := slices.Concat(fake.CommitSweep("2pl-woundwait", ""), fake.CommitSweep("2pl-woundwait", `"write-path":"buffered","read-path":"read-index",`))
	text := rankedSummary(t, rank.ByThroughput, results)
	if !strings.Contains(text, "2pl-woundwait default-commit buffered read-index\n") {
		t.Errorf("the longest label has no line of its own:\n%s", text)
	}
	for line := range strings.SplitSeq(text, "\n") {
		if layout.Width(line) > layout.ScreenWidth {
			t.Errorf("%d columns: %s", layout.Width(line), line)
		}
	}
}

// A workload can rule out a part, so the table's last column need not have every row.
func TestTableKeepsRowsThatTheLastSceneLacks(t *testing.T) {
	results := append(fake.CommitSweep("occ", `"workload":"ycsb",`), fake.Point("occ", `"workload":"sql"`, 1, 100, 1))
	for i := range 8 { // too many for bars
		results = append(results, fake.Point("occ", `"workload":"w`+strconv.Itoa(i)+`"`, 1, 100, 1))
	}
	if text := rankedSummary(t, rank.ByThroughput, results); !strings.Contains(text, "by workload") || !strings.Contains(text, "\nocc parallel") {
		t.Errorf("occ parallel is missing:\n%s", text)
	}
}

func TestRankingDirection(t *testing.T) {
	results := fake.TwoProtocols("ops", 20)
	for name, want := range map[string]string{"throughput": "b 120/s ±1.7% best", "p99": "a 100 ns ±2.0% best"} { // order: independent cases
		if got := rankedSummary(t, rankedBy(t, name), results); !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("%s: want %s in\n%s", name, want, got)
		}
	}
	// A run without commits must not win with a latency of 0.
	results[1].Committed, results[1].Latency.P99NS = 0, 0
	if e := rank.Compare(rank.ByP99, results).Configurations[0].InRankOrder(); e[0].Name != "a" || !e[1].Undefined {
		t.Errorf("%s is first, and %s is undefined: %v", e[0].Name, e[1].Name, e[1].Undefined)
	}
}

func TestLatencyRankingWarnsOfLostRequests(t *testing.T) {
	results := fake.TwoProtocols("ops", 20)
	for _, givenUp := range []uint64{0, results[0].Committed} {
		results[0].GivenUp = givenUp
		if got := rankedSummary(t, rankedBy(t, "p99"), results); strings.Contains(got, "There is no winner in p99 latency") != (givenUp > 0) {
			t.Errorf("with %d requests given up:\n%s", givenUp, got)
		}
	}
}

// Every layout fits for every unit, also with negative and undefined values.
func TestRankedLayouts(t *testing.T) {
	for i, shape := range [][4]int{{2, 1, 1, 1}, {3, 12, 1, 1}, {1, 12, 1, 1}, {2, 9, 3, 1}, {1, 9, 3, 1}, {2, 3, 3, 3}, {1, 3, 3, 3}} {
		var all []*result.Result
		for i := range shape[0] * shape[1] * shape[2] * shape[3] {
			scene := i / shape[0]
			at := fmt.Sprintf(`"ops":%d,"keys":%d,"clients":%d,"fault":`, scene%shape[1], scene/shape[1]%shape[2], scene/shape[1]/shape[2])
			name := "abc"[i%shape[0]:][:1]
			r := fake.Point(name, at+`"crash:n1@1s"`, 1, float64(80+i*7%40), 2)
			r.Availability = &result.Availability{Faults: []result.Fault{{}}}
			all = append(all, r, fake.Point(name, at+`"none"`, 1, 100, 2))
		}
		for j, name := range []string{"p99", "throughput_lost", "recovery", "deadlocks", "absent.throughput"} {
			if !suite.Samples(t, 2, i, j) {
				continue
			}
			got := rankedSummary(t, rankedBy(t, name), all)
			for line := range strings.SplitSeq(got, "\n") {
				if layout.Width(line) > layout.ScreenWidth || strings.Contains(line, "NaN") || strings.Contains(line, "Inf") || strings.Contains(line, "ighest throughput among") {
					t.Errorf("%v by %s: %q in\n%s", shape, name, line, got)
				}
			}
		}
	}
}

func TestThresholds(t *testing.T) {
	faulted := fake.Point("a", `"fault":"crash:n1@1s"`, 1, 70, 2)
	faulted.Availability = &result.Availability{Faults: []result.Fault{{}}}
	onGivenSeed := func(r *result.Result) *result.Result { return r.AskedFor(settings.Request{Given: []string{"seed"}}) }
	faults := []*result.Result{fake.Point("a", `"fault":"none"`, 1, 100, 2), onGivenSeed(faulted)}
	var elections []*result.Result
	for seed := range 2 {
		r := fake.Point("a", `"fault":"crash:n1@1s"`, seed, 70, 2)
		r.Availability = &result.Availability{Faults: []result.Fault{{}}, Failovers: []result.Failover{{}}, UnavailableNS: 1e9}
		elections = append(elections, r)
	}
	unfinished := fake.TwoProtocols("ops", 0)
	for _, r := range unfinished {
		r.SetMissing(make([]string, 2))
	}
	for _, c := range []struct {
		text    string
		results []*result.Result
		want    string
	}{
		{"p99 <= 120ns", fake.TwoProtocols("ops", 10, 20), "met     p99 <= 120ns in 4 runs, at worst: 120 ns\n"},
		{"p99 < 110ns", fake.TwoProtocols("ops", 10, 20), "MISSED  p99 < 110ns in 2 of 4 runs\n  b, ops 2: 120 ns\n  b, ops 1: 110 ns\n"},
		{"abort_ratio = 0", unfinished, "INCONCLUSIVE  abort_ratio = 0 in 2 of 4 runs\n  2 runs without a result\n"},
		{"throughput_lost < 31%", faults, "met     throughput_lost < 31% in 1 run: 30.0%\n"},
		{"unavailable < 2s", elections[1:], "INCONCLUSIVE  unavailable < 2s in 1 of 1 run\n  a: 1.00 s, but only follow-up runs can confirm that; simulate run makes them\n    if it is given the condition\n"},
		{"unavailable <= 3s", elections[1:], "met     unavailable <= 3s in 1 run: 1.00 s\n"},
		{"unavailable < 2s", []*result.Result{onGivenSeed(elections[0]), onGivenSeed(elections[1])}, "met     unavailable < 2s in 2 runs, at worst: 1.00 s\n"},
		{"recovery < 1s", faults, "MISSED  recovery < 1s in 1 of 1 run\n  a, fault crash:n1@1s: undefined\n"},
	} {
		all, err := metric.Threshold.Parse(result.KnownMetrics(), c.text)
		if err != nil {
			t.Fatal(err)
		}
		if got, met := CheckThresholds(all, c.results, layout.ScreenWidth); got != c.want || (met == gate.Met) != strings.HasPrefix(c.want, "met") {
			t.Errorf("%s: %v, %q", c.text, met, got)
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

// oneLine undoes the wrapping and padding of text.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func summaryLine(t *testing.T, results ...*result.Result) string {
	t.Helper()
	return oneLine(rankedSummary(t, rank.ByThroughput, results))
}
