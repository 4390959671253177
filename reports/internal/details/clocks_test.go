package details

import (
	"bytes"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// clocked is a run of the given settings whose groups of clients have these abort ratios.
func clocked(settings string, ratios ...float64) *result.Result {
	r := fake.Collected(strings.Replace(fake.Spec("to", "uniform", ""), `"seed":1`, `"seed":1,"timestamps":"clock","clock-skew":"10ms",`+settings, 1), 14, txnproto.TSOrder)
	for i, x := range ratios {
		ahead := time.Duration(i-1) * time.Millisecond
		name := units.Signed(float64(ahead), units.Time(int64(ahead.Abs())))
		r.ClientGroups = append(r.ClientGroups, result.ClientGroup{AheadFromNS: int64(ahead), AheadToNS: int64(ahead), Class: result.Class{Name: name, AbortRatio: x}})
	}
	r.Breakdown[wire.PartTimestamp], r.Breakdown[wire.PartNetwork] = r.Breakdown[wire.PartNetwork], 0
	return r
}

// TestClocksAreSaidAsFarAsTheyAreKnown: the offsets of the start hold only where clocks
// neither drift nor are moved on, and blame is put on them only where it shows.
func TestClocksAreSaidAsFarAsTheyAreKnown(t *testing.T) {
	const still = `"clock-drift":0,"clock-catch-up":false`
	for _, c := range []struct {
		run    *result.Result
		head   string
		blames string // "": nobody
	}{
		{clocked(still, 0.9, 0.5, 0.4, 0.1), "By client clock (quartiles)", "90% with the slowest clocks"},
		{clocked(still, 0.9, 0.1), "By client clock (one client per row)", "90% with the slowest clocks and 10% with the fastest"},
		{clocked(still, 0.9), "By client clock (one client per row)", ""},
		{clocked(still, 0.1, 0.5, 0.4, 0.9), "By client clock (quartiles)", ""},
		{clocked(`"clock-drift":50,"clock-catch-up":false`, 0.9, 0.5, 0.4, 0.1), "Offsets are initial values", ""},
		{clocked(`"clock-drift":0,"clock-catch-up":true`, 0.9, 0.5, 0.4, 0.1), "Offsets are initial values", ""},
	} {
		var out bytes.Buffer
		if err := Write(&out, rank.ByThroughput, []*result.Result{c.run}, layout.ScreenWidth); err != nil {
			t.Fatal(err)
		}
		prose := strings.Join(runtext.Explain(c.run), " ")
		if text := strings.Join(strings.Fields(out.String()), " "); !strings.Contains(text, c.head) {
			t.Errorf("no heading %q in\n%s", c.head, out.String())
		}
		if blames := strings.Contains(prose, "Clock skew:"); blames != (c.blames != "") || !strings.Contains(prose, c.blames) {
			t.Errorf("want %q blamed in\n%s", c.blames, prose)
		}
		if !strings.Contains(out.String(), "timestamp: waiting for the timestamp oracle or a clock, as in commit wait\n") {
			t.Errorf("timestamp is not explained in\n%s", out.String())
		}
		for line := range strings.Lines(out.String()) {
			if n := utf8.RuneCountInString(strings.TrimSuffix(line, "\n")); n > layout.ScreenWidth && !strings.Contains(line, "trace: ") {
				t.Errorf("%d columns: %s", n, line)
			}
		}
	}
}

// TestNotesOfAProtocolAreSaidOnce, however many of its runs have them.
func TestNotesOfAProtocolAreSaidOnce(t *testing.T) {
	a, b := fake.Collected(fake.Spec("2pl", "uniform", ""), 1, txnproto.Deadlock), fake.Collected(fake.Spec("2pl", "zipfian", "0.99"), 1, txnproto.Deadlock)
	fake.SetNotes(a, "2pl has no use for it", "a crash did not happen")
	fake.SetNotes(b, a.Notes...)
	var out bytes.Buffer
	if err := Write(&out, rank.ByThroughput, []*result.Result{a, b}, layout.ScreenWidth); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]int{
		"note: 2pl has no use for it\n":                                       1,
		"note: 2pl under uniform keys: a crash did not happen\n":              1,
		"note: 2pl under zipfian keys (theta 0.99): a crash did not happen\n": 1,
		"note:": 3,
	} { // order: each is a test of its own
		if n := strings.Count(out.String(), text); n != want {
			t.Errorf("%q %d times, want %d, in\n%s", text, n, want, out.String())
		}
	}
}
