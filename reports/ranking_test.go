package reports

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/render/runtext"
)

func TestRankingDirection(t *testing.T) {
	results := twoProtocols("ops", 20)
	for name, want := range map[string]string{"throughput": "b 120/s ±1.7% best", "p99": "a 100 ns ±2.0% best"} { // order: independent cases
		if got := rankedSummary(t, rankedBy(t, name), results); !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("%s: want %s in\n%s", name, want, got)
		}
	}
	// A run without commits must not win with a latency of 0.
	results[1].Committed, results[1].Latency.P99NS = 0, 0
	if e := rankedBy(t, "p99").NewOverview(results).Scenes[0].Entries; e[0].Name != "a" || !e[1].Undefined {
		t.Errorf("%s is first, and %s is undefined: %v", e[0].Name, e[1].Name, e[1].Undefined)
	}
}

func TestLatencyRankingWarnsOfLostRequests(t *testing.T) {
	results := twoProtocols("ops", 20)
	for _, givenUp := range []uint64{0, results[0].Committed} {
		results[0].GivenUp = givenUp
		if got := rankedSummary(t, rankedBy(t, "p99"), results); strings.Contains(got, "gave up or") != (givenUp > 0) {
			t.Errorf("with %d requests given up:\n%s", givenUp, got)
		}
	}
}

func TestEqualCountsNeedSixSeeds(t *testing.T) {
	var all []*Result
	for seed := 1; seed <= 6; seed++ {
		a, b := point("a", `"ops":1`, seed, 100, 2), point("b", `"ops":1`, seed, 100, 2)
		a.Attempts.Max, b.Attempts.Max = 2, 3
		all = append(all, a, b)
		if best := rank.Compare(rankedBy(t, "attempts_max").by, all).Configurations[0].Standing().Best(); (best == "a") != (seed == 6) {
			t.Errorf("%q is best with %d seeds", best, seed)
		}
	}
}

// Every layout fits for every unit, also with negative and undefined values.
func TestRankedLayouts(t *testing.T) {
	for _, shape := range [][4]int{{2, 1, 1, 1}, {3, 12, 1, 1}, {1, 12, 1, 1}, {2, 9, 3, 1}, {1, 9, 3, 1}, {2, 3, 3, 3}, {1, 3, 3, 3}} {
		var all []*Result
		for i := range shape[0] * shape[1] * shape[2] * shape[3] {
			scene := i / shape[0]
			at := fmt.Sprintf(`"ops":%d,"keys":%d,"clients":%d,"fault":`, scene%shape[1], scene/shape[1]%shape[2], scene/shape[1]/shape[2])
			name := "abc"[i%shape[0]:][:1]
			r := point(name, at+`"crash:n1@1s"`, 1, float64(80+i*7%40), 2)
			r.Availability = &Availability{Faults: []Fault{{}}}
			all = append(all, r, point(name, at+`"none"`, 1, 100, 2))
		}
		for _, name := range []string{"p99", "throughput_lost", "recovery", "deadlocks", "absent.throughput"} {
			got := rankedSummary(t, rankedBy(t, name), all)
			for line := range strings.SplitSeq(got, "\n") {
				if layout.Width(line) > Width || strings.Contains(line, "NaN") || strings.Contains(line, "Inf") || strings.Contains(line, "ighest throughput among") {
					t.Errorf("%v by %s: %q in\n%s", shape, name, line, got)
				}
			}
		}
	}
}

func TestRowsNameTheirSettings(t *testing.T) {
	g := runtext.LabelledTable([]string{"protocol", "clients", "backoff"}, "throughput")
	g.Add("to", "4", "1ms", "100")
	if got := g.Text(30); !strings.Contains(got, "\nto, clients 4, backoff 1ms\n") {
		t.Error(got)
	}
}

func TestThresholds(t *testing.T) {
	faulted := point("a", `"fault":"crash:n1@1s"`, 1, 70, 2)
	faulted.Availability = &Availability{Faults: []Fault{{}}}
	faults := []*Result{point("a", `"fault":"none"`, 1, 100, 2), faulted}
	unfinished := twoProtocols("ops", 0)
	unfinished[0].MissOthers(2)
	for _, c := range []struct {
		text    string
		results []*Result
		want    string
	}{
		{"p99 <= 120ns", twoProtocols("ops", 10, 20), "met     p99 <= 120ns in 4 runs\n"},
		{"p99 < 110ns", twoProtocols("ops", 10, 20), "MISSED  p99 < 110ns in 2 of 4 runs\n  b, ops 2: 120 ns\n  b, ops 1: 110 ns\n"},
		{"abort_ratio = 0", unfinished, "MISSED  abort_ratio = 0 in 2 of 4 runs\n  2 runs without a result\n"},
		{"throughput_lost < 31%", faults, "met     throughput_lost < 31% in 1 run\n"},
		{"recovery < 1s", faults, "MISSED  recovery < 1s in 1 of 1 run\n  a, fault crash:n1@1s: undefined\n"},
	} {
		all, err := metric.Threshold.Parse(KnownMetrics(), c.text)
		if err != nil {
			t.Fatal(err)
		}
		if got, met := CheckThresholds(all, c.results, Width); got != c.want || met != strings.HasPrefix(c.want, "met") {
			t.Errorf("%s: %v, %q", c.text, met, got)
		}
	}
}
