package summary

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// curve returns a run for each throughput, which is known to ±1%. The verb in settings takes the values 2, 4, 8 and so on.
func curve(protocol, settings string, throughputs ...float64) (all []*result.Result) {
	for i, throughput := range throughputs {
		all = append(all, fake.WithMetrics(protocol, fmt.Sprintf(settings, 2<<i), 1, [4]float64{throughput, 0.1, 1e7, 0}, 0.01))
	}
	return all
}

// wantAnswer checks that the answer has each text exactly once, and that its table fits the first screen.
func wantAnswer(t *testing.T, results []*result.Result, texts ...string) {
	t.Helper()
	view, _ := rank.NewView(rank.By{}, results, dimension.Layout{})
	a := Build(view, Page(nil))
	table := a.Tables[0]
	lines := []string{a.Sentence, strings.Join(a.Facts, " · "), table.Title, strings.Join(table.Heads, " | ")}
	for _, row := range table.Rows {
		var cells []string
		for _, c := range row.Cells {
			cells = append(cells, strings.TrimSuffix(strings.TrimSpace(c.Text+" "+c.Interval)+" ["+string(c.Mark)+"]", " []"))
		}
		lines = append(lines, row.Heading+strings.Join(cells, " | "))
	}
	got := prose.Breakable(strings.Join(slices.Concat(lines, []string{table.Note}, a.Caveats), "\n"))
	for _, text := range texts {
		if strings.Count(got, text) != 1 {
			t.Errorf("want %q once in:\n%s", text, got)
		}
	}
	if strings.Contains(a.Sentence, ". ") || len(table.Rows) > pageBudget.most.rows {
		t.Errorf("want one sentence and a short table:\n%s", got)
	}
}

func TestAnswerHasEachProtocolsBestValue(t *testing.T) {
	const mpl = `"clients":64,"mpl":%d`
	wantAnswer(t, slices.Concat(curve("2pl", mpl, 400, 500, 300), curve("to", mpl, 300, 699, 700)),
		"With the optimal MPL for each, timestamp ordering (`TO`) has the highest throughput: 700 txn/s, a lead of 1.4×.",
		"protocol | optimal MPL | ties with | throughput (txn/s) | abort rate | p99 latency | starved share\n",
		"TO | 8 | 4 | 700 ±7 [best] |", "2PL | 4 | – | 500 ±5 |")
}

func TestAnswerShowsWhoLeadsWhere(t *testing.T) {
	runs := slices.Concat(curve("2pl", `"ops":%d`, 900, 800, 300, 100), curve("to", `"ops":%d`, 900, 700, 600, 400))
	runs[3].Evidence().Backlog.Grows = true
	wantAnswer(t, runs, "(`2PL`) has the highest throughput for ops 4, and timestamp ordering (`TO`) for ops 8 to 16.",
		"2PL | 900 ±9 | 800 ±8 [best] | 300 ±3 | ~100 unstable [warning]", "lowest p99 latency | tie 10.0 ms", "Unstable:")
}

func TestLargeAnswersSayWhatTheyOmit(t *testing.T) {
	var grid, rows []*result.Result
	for i := range 20 {
		settings := fmt.Sprintf(`"keys":%d,"ops":%%d`, 100+i)
		grid = slices.Concat(grid, curve("2pl", settings, 900, 100))
		rows = append(rows, curve(fmt.Sprint("p", i), `"ops":%d`, float64(100*(i+1)))...)
	}
	wantAnswer(t, grid, "119 | 900 | 100", "showing 12 of 20 rows")
	wantAnswer(t, rows, "p19 | 2,000 ±20 [best]", "showing 12 of 20 rows")
}

func TestAnswerCanBeCited(t *testing.T) {
	runs := curve("2pl", `"workload":"ycsb","mix":"b","shards":%d`, 100)
	runs[0].Version = "0.8.0"
	wantAnswer(t, runs, "simulated · Interleave 0.8.0 · workload ycsb · mix b · 95% reads", "2 shards", "passed")
}

func TestTerminalStatesABestValueOnce(t *testing.T) {
	for want, runs := range map[string][]*result.Result{ // order: independent cases
		"timeout 4ms has the highest throughput: 500 txn/s": curve("2pl", `"param":{"2pl.timeout":"%dms"}`, 400, 500, 300),
		"to 600/s 4 (edge) – 2pl 500/s 4 (edge) – edge: the sweep does not bracket the optimum": slices.Concat(
			curve("2pl", `"clients":%d`, 400, 500), curve("to", `"clients":%d`, 400, 600)),
	} {
		var b strings.Builder
		if err := Write(&b, rank.By{}, dimension.Layout{}, runs, layout.ScreenWidth); err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(strings.Fields(b.String()), " "); !strings.Contains(got, want) || strings.Count(got, "highest")+strings.Count(got, "is best") != 1 {
			t.Errorf("want one conclusion, and %q, in:\n%s", want, &b)
		}
	}
}

func TestAnUntestedValueIsNoTie(t *testing.T) {
	runs := slices.Concat(curve("2pl", `"log-batch":%d`, 900, 100), curve("to", `"log-batch":%d`, 500, 600))
	runs[0].Confidence.Throughput.Half = stats.NoInterval
	wantAnswer(t, runs, "2PL | 2 (edge) | too little data |", "edge: the sweep", "a better value may lie beyond the range",
		"(`2PL` at log-batch 2; `TO` at log-batch 4)")
}

func TestUnbracketedLoadsAreComparedOneByOne(t *testing.T) {
	runs := slices.Concat(curve("2pl", `"clients":%d`, 482, 228), curve("occ", `"clients":%d`, 480, 722))
	wantAnswer(t, runs, "Optimistic concurrency control (`OCC`) has the highest throughput for clients 4, by 3.2×.\n", "does not bracket every optimum")
}

func TestBestHasOneMeaning(t *testing.T) {
	runs := slices.Concat(curve("2pl", `"clients":%d`, 558, 759, 790, 681, 518, 419), curve("occ", `"clients":%d`, 534, 668, 742, 752, 766, 757))
	runs[1].Latency.P99NS, runs[1].Confidence.P99NS.Mean, runs[1].Confidence.Throughput.Half = 1e6, 1e6, 50
	var b strings.Builder
	if err := Write(&b, rank.By{}, dimension.Layout{}, runs, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	optima, columns, _ := strings.Cut(strings.Join(strings.Fields(b.String()), " "), "by clients")
	if !strings.Contains(optima, "2pl 790/s 8 4 (within noise)") || strings.Contains(optima, "best") || !strings.Contains(columns, "best: beats the other") {
		t.Errorf("want the highest value of 2pl, and best only as the mark of a column:\n%s", &b)
	}
}

func TestSentenceSaysWhereItsLeaderLoses(t *testing.T) {
	const ops = `"ops":%d`
	runs := slices.Concat(curve("2pl", ops, 900, 100), curve("to", ops, 900, 100), curve("calvin", ops, 400, 400))
	wantAnswer(t, runs, "Calvin has the highest throughput for ops 4, by 4.0×; others share the lead for ops 2.")
	runs[1].Evidence().Backlog.Grows, runs[3].Evidence().Backlog.Grows = true, true
	wantAnswer(t, runs[:4], "tie in throughput for ops 2; each fails to sustain the load for ops 4.")
}

func TestBestValueHasOnlyTheRowsOwnSettings(t *testing.T) {
	wantAnswer(t, slices.Concat(curve("a", `"param":{"a.timeout":"%dms"}`, 1, 500, 1), curve("b", `"param":{"b.epoch":"%dms"}`, 1, 400, 1)),
		"optimal epoch / timeout", "a | – / 4ms |", "b | 4ms / – |")
}

func TestPoliciesKeepTheirRows(t *testing.T) {
	victim := func(name string, throughput float64) []*result.Result {
		return curve("2pl", `"ops":%d,"param":{"2pl.victim":"`+name+`"}`, throughput)
	}
	wantAnswer(t, slices.Concat(victim("oldest", 500), victim("youngest", 400), curve("to", `"ops":%d`, 300)), "oldest | 500", "youngest | 400")
}

func TestOnlyNegligibleDifferencesAreMarkedAsTied(t *testing.T) {
	for second, want := range map[float64]int{495: 2, 450: 0} { // order: independent cases
		var runs []*result.Result
		for protocol, throughput := range []float64{500, second, 10} {
			runs = append(runs, fake.Point(fmt.Sprint("p", protocol), `"ops":1`, 1, throughput, 100))
		}
		a := Build(viewOf(runs), Page(nil))
		if strings.Count(fmt.Sprint(a.Tables[0].Rows), "tied") != want || !strings.Contains(a.Sentence, "share the lead") {
			t.Errorf("want %d marks in %+v", want, a)
		}
		if strings.Contains(a.Sentence, "too little data") != (want == 0) {
			t.Errorf("with %d marks: %s", want, a.Sentence)
		}
	}
}

func TestRunsWithoutASweptSettingAreRankedAtEachValue(t *testing.T) {
	rows := func(protocol string, immediate float64) []*result.Result {
		return append(curve(protocol, `"retry":"exponential","backoff":"%dms"`, 400, 500),
			fake.WithMetrics(protocol, `"retry":"immediate"`, 1, [4]float64{immediate, 0.1, 1e7, 0}, 0.01))
	}
	for want, runs := range map[string][]*result.Result{ // order: independent cases
		"occ retry=immediate 900/s – – occ retry=exponential 500/s 4ms": rows("occ", 900),
		"backoff 4ms occ retry=immediate 900/s":                         rows("occ", 900),
		"occ retry=immediate best 900 best 900":                         slices.Concat(rows("occ", 900), rows("2pl", 800)),
	} {
		if got := summaryOf(t, runs...); !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("no %q in:\n%s", want, got)
		}
	}
}
