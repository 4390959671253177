package summary

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

func viewOf(results []*result.Result) *rank.View {
	v, _ := rank.NewView(rank.By{}, results, dimension.Layout{})
	return v
}

// gridText returns the grid of a terminal that has the given number of lines for it.
func gridText(runs []*result.Result, lines int) string {
	v, p := viewOf(runs), prose.Printer{Width: layout.ScreenWidth}
	return screenBudget(p, lines).fit(Terminal(p).newSheet(v.Comparison, v).byCell()).Text(p)
}

func TestSentenceOfAMapSaysWhere(t *testing.T) {
	const to = "Timestamp ordering (`TO`) has the highest throughput"
	for want, picture := range map[string][]string{ // order: independent cases
		to + " for theta 0.9 to 1.2 with ops 1 to 3, by up to 1.5×.":                              {"====", "====", "ttt?", "ttt?"},
		to + " mainly for theta 0.6 to 1.2, by up to 1.5×.":                                       {"====", "tttt", "t?tt", "tttt"},
		to + " for theta 0.3 to 0.9 with ops 4 and for theta 1.2 with ops 1 to 2, by up to 1.5×.": {"===t", "===t", "===t", "tt=="},
		to + " for ops 1, and two-phase locking (`2PL`) for theta 0.9 with ops 3.":                {"t==", "t==", "t=2"},
		"No lead in throughput is significant; there is too little data for theta 0.9.":           {"===", "===", "???"},
		to + " in 5 of 25 configurations (such as theta 1.5, ops 5), by up to 1.5×.":              {"t===t", "=====", "==t==", "=====", "t===t"},
	} {
		if a := Build(viewOf(fake.Map(picture...)), Page(nil)); a.Sentence != want || !a.Mapped || a.Tables != nil {
			t.Errorf("got %+v\nwant only a map, and %s", a, want)
		}
	}
}

func TestWhichSweepsHaveMaps(t *testing.T) {
	alone := slices.DeleteFunc(fake.Map("ttt", "ttt", "ttt"), func(r *result.Result) bool { return r.Protocol() == "to" })
	var loads []*result.Result
	for _, protocol := range []string{"2pl", "to"} {
		loads = slices.Concat(loads, curve(protocol, `"ops":1,"clients":%d`, 1, 2, 1), curve(protocol, `"ops":2,"clients":%d`, 1, 2, 1))
	}
	for name, c := range map[string]struct { // order: independent cases
		results []*result.Result
		want    string
	}{
		"a small sweep keeps its values": {fake.Map("t=", "2?"), "true 1 4"},
		"one setting":                    {fake.Map("t=2"), "false 1 0"},
		"one protocol":                   {alone, "false 1 0"},
		"the best load is the answer":    {loads, "false 1 4"},
	} {
		v := viewOf(c.results)
		if a := Build(v, Page(nil)); fmt.Sprint(a.Mapped, len(a.Tables), len(Maps(v))) != c.want {
			t.Errorf("%s: mapped is %v, with %d tables and %d maps; want %s", name, a.Mapped, len(a.Tables), len(Maps(v)), c.want)
		}
	}
}

func TestTerminalHasTheMarksOfTheMap(t *testing.T) {
	runs := fake.Map("=?t", "2t=")
	runs[len(runs)-1].Verdict = result.VerdictIsolation
	const want = "0.6 2PL 1.50× TO 1.50× – 0.3 all tie ░░░ TO 1.50× " + // The rows are in the order of the picture.
		"number: lead over the rest · ░░░ too little data · tie: negligible difference · – not comparable · compared: 2PL, TO"
	if text := gridText(runs, 20); !strings.HasSuffix(strings.Join(strings.Fields(text), " "), want) {
		t.Errorf("want %q in:\n%s", want, text)
	}
}

func TestTerminalNamesSharedLeadsInEveryColumn(t *testing.T) {
	for columns, want := range map[int]string{3: "2PL, TO 2.00× 2PL, TO 2.00×", 7: "2PL, TO 2PL, TO"} { // order: independent cases
		runs := fake.WithLoser(fake.Map(strings.Repeat("=", columns), strings.Repeat("t", columns)), "occ", 500)
		text := strings.Join(strings.Fields(gridText(runs, 20)), " ")
		if !strings.Contains(text, want) || strings.Count(text, "2.00×") != columns {
			t.Errorf("want %q and %d margins in:\n%s", want, columns, gridText(runs, 20))
		}
	}
}

func TestKeyTellsATieOfSomeFromASharedLead(t *testing.T) {
	for throughput, explained := range map[float64]bool{500: false, 975: true} { // order: independent cases
		runs := fake.WithLoser(fake.Map("==", "=="), "occ", throughput)
		for _, r := range runs[8:] {
			r.Confidence.Throughput.Half = throughput / 40
		}
		if text := strings.Join(strings.Fields(gridText(runs, 20)), " "); strings.Contains(text, "names that tie") != explained {
			t.Errorf("with a rival of %v txn/s:\n%s", throughput, gridText(runs, 20))
		}
	}
}

func TestSweepOfOneSettingHasTheWordsOfAMap(t *testing.T) {
	runs := fake.Map("t=?=")
	runs[5].Latency.P99NS, runs[5].Confidence.P99NS.Mean = 11e6, 11e6
	wantAnswer(t, runs, "lowest p99 latency | 2PL 10.0 ms | tie 10.0 ms | too little data | tie 10.0 ms", "tie: negligible", "too little data: add")
}

func TestAnswerHasTheTradeOffAndItsReason(t *testing.T) {
	runs := fake.Map("=", "=", "t", "=")
	for i, part := range []wire.Part{wire.PartLockWait, wire.PartBackoff} {
		r := runs[4+i]
		r.Breakdown[0], r.Breakdown[part] = 25, 75
	}
	const want = "For theta 0.9, `TO` has the highest throughput, but `2PL` has the lowest p99 latency. " +
		"Main overhead there (share of latency): retry backoff 75% under `TO`, lock wait 75% under `2PL`."
	if got := Build(viewOf(runs), Page(nil)).TradeOff; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	if got := Build(viewOf(fake.Map("=2==")), Page(nil)).TradeOff; got != "" {
		t.Errorf("without a cost or an overhead: %s", got)
	}
}

func TestSweepHasOneLineForEachRemedy(t *testing.T) {
	runs := fake.Map("ttt", "ttt", "ttt")
	longer := note.Args{Changes: note.Changes{}.Set("extend", "both")}
	fake.Unsteady(runs[0])
	runs[0].AddNotes(finding.Note(finding.Unsteady, longer))
	runs[3].AddNotes(finding.Note(finding.ShortWindow, longer))
	if got := prose.Breakable(strings.Join(Build(viewOf(runs), Page(nil)).Caveats, "\n")); got != "Not in steady state (`2PL`); short window (`TO`); use --extend both." {
		t.Error(got)
	}
}

// The lead is significant by itself, but not as one of 16.
func TestValuesAgreeWithTheMap(t *testing.T) {
	runs := fake.Map("====", "====", "====", "====")
	runs[1].Throughput = 1021
	marked := func(tables []answer.Table) bool { return tables[0].Rows[1].Cells[1].Mark == answer.Best }
	if row := runs[:8]; !marked(Values(viewOf(row), row)) || marked(Values(viewOf(runs), row)) {
		t.Error("want a winner only if the first row is the whole sweep")
	}
}

func TestBestValuesAgreeWithTheMap(t *testing.T) {
	var runs []*result.Result
	for _, protocol := range []string{"2pl", "to"} {
		for ops := range 4 {
			runs = append(runs, curve(protocol, fmt.Sprintf(`"ops":%d,"clients":%%d`, 1+ops), 100, 200, 400, 1000, 500)...)
		}
	}
	for lead, wins := range map[float64]bool{1021: false, 1100: true} { // order: independent cases
		runs[3].Throughput = lead
		v := viewOf(runs)
		if sentence := Build(v, Page(nil)).Sentence; strings.Contains(sentence, "has the highest") != wins || (len(Maps(v)[0].SoleLeads()) > 0) != wins {
			t.Errorf("with %v, the map has the leads %d: %s", lead, len(Maps(v)[0].SoleLeads()), sentence)
		}
	}
}

// 2pl has the lower latency, but does not sustain the load.
func TestWinnerWithoutARankedRivalHasNoMarginAndNoTradeOff(t *testing.T) {
	runs := fake.Map("t=", "==")
	runs[0].Evidence().Backlog.Grows = true
	runs[1].Breakdown[0], runs[1].Breakdown[wire.PartBackoff] = 25, 75
	if got := Build(viewOf(runs), Page(nil)).TradeOff; strings.Contains(got, "lowest") {
		t.Error(got)
	}
	if text := strings.Join(strings.Fields(gridText(runs, 20)), " "); !strings.Contains(text, "0.3 TO only all tie") || !strings.Contains(text, "only: no rival") {
		t.Error(text)
	}
}

func TestTerminalHasAllOfAMapOfTenRows(t *testing.T) {
	runs := fake.Map(slices.Repeat([]string{"t="}, 10)...)
	if text := gridText(runs, 8); strings.Count(text, "TO 1") != 10 {
		t.Error(text)
	}
}
