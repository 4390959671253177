package reports

import (
	"strconv"
	"strings"
	"testing"

	_ "interleave/internal/testutil/ballast"
	"interleave/txnproto"
)

// Every form of the answer fits one screen, and each protocol is in it but where two or
// more settings take several values.
func TestAnswerFitsOneScreen(t *testing.T) {
	names := strings.Fields("2pl to occ si calvin mvto silo tictoc ssi rc a-protocol-of-some-length b c d e f g h i j k l")
	sweep := func(protocols int, distributions ...string) []*Result {
		var all []*Result
		for _, d := range distributions {
			for _, p := range names[:protocols] {
				all = append(all, play(testSpec(p, d, ""), 3, 0))
			}
		}
		return all
	}
	many := strings.Fields("u1 u2 u3 u4 u5 u6 u7 u8 u9 u10 u11 u12 u13 u14 u15 u16 u17 u18 u19 u20 u21 u22 u23 u24 u25 u26")
	var map2, map3 []*Result
	for _, clients := range many {
		for _, keys := range []string{"100", "200"} {
			for _, d := range many[:2] {
				set := strings.NewReplacer(`"clients":20`, `"clients":`+clients[1:], `"keys":100000`, `"keys":`+keys)
				for _, p := range names[:3] {
					r := play(set.Replace(testSpec(p, d, "")), 3, 0)
					if map3 = append(map3, r); keys == "100" {
						map2 = append(map2, r)
					}
				}
			}
		}
	}
	for name, results := range map[string][]*Result{
		"two settings vary": map2, "three vary": map3,
		"one run": sweep(1, "uniform"), "four protocols": sweep(4, "uniform"), "all": sweep(len(names), "uniform"),
		"two distributions": sweep(4, "uniform", "zipfian"), "all on two": sweep(len(names), "uniform", "zipfian"), "many distributions": sweep(4, many...),
	} {
		var b strings.Builder
		if err := WriteAnswer(&b, results, Width); err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(strings.TrimSuffix(b.String(), "\n"), "\n")
		if len(lines) > 24 {
			t.Errorf("%s: %d lines:\n%s", name, len(lines), &b)
		}
		for _, l := range lines {
			if n := len([]rune(l)); n > Width {
				t.Errorf("%s: %d columns: %s", name, n, l)
			}
		}
		if cut := name == "many distributions" || name == "two settings vary"; cut != strings.Contains(b.String(), "of 26 ") {
			t.Errorf("%s: it does not say rightly whether all is shown:\n%s", name, &b)
		}
		if strings.HasSuffix(name, "vary") {
			continue
		}
		for _, r := range results {
			if p := r.Setting("protocol"); !strings.Contains(b.String(), p) {
				t.Errorf("%s: %s is not there:\n%s", name, p, &b)
			}
		}
	}
}

// TestDoubtfulFigures: runs that are too short have no interval, however little they differ, and
// are marked. What is wrong with them is the first note.
func TestDoubtfulFigures(t *testing.T) {
	var results []*Result
	for seed := range 4 {
		r := play(strings.Replace(testSpec("2pl", "uniform", ""), `"seed":1`, `"seed":`+strconv.Itoa(seed+1), 1), 1, txnproto.Deadlock)
		r.Notes = []string{"harmless"}
		if seed >= 2 {
			r.Unsteady = "requests are still open"
			r.Notes = append(r.Notes, r.Unsteady)
		}
		results = append(results, r)
	}
	if e := NewOverview(results[:3]).Scenes[0].Entries[0]; e.Unsteady || !e.Throughput.Known() {
		t.Errorf("one run of three is unsteady, and the entry has unsteady %v, interval %v", e.Unsteady, e.Throughput)
	}
	if e := NewOverview(results).Scenes[0].Entries[0]; !e.Unsteady || e.Throughput.Known() || e.P99NS.Known() {
		t.Errorf("half the runs are unsteady, and the entry has unsteady %v, intervals %v, %v", e.Unsteady, e.Throughput, e.P99NS)
	}
	if m := MeansOverSeeds(results)[0].Figures[0]; m.Mean.Known() {
		t.Errorf("the mean has an interval: %v", m)
	}
	var b strings.Builder
	if err := WriteAnswer(&b, results, 80); err != nil {
		t.Fatal(err)
	}
	if text := b.String(); !strings.Contains(text, "2pl ~") || !strings.Contains(text, "~ not in steady state: 2pl, seed 3: requests are still open") {
		t.Errorf("the answer does not mark the figure, or says something else first:\n%s", text)
	}
}

// TestCutShort: what a run has counted until it was cut short is no result.
func TestCutShort(t *testing.T) {
	done, cut := play(testSpec("2pl", "uniform", ""), 1, txnproto.Deadlock), play(testSpec("occ", "uniform", ""), 1, txnproto.Validation)
	cut.Verdict, cut.Why = VerdictCutShort, "interrupted"
	for _, results := range [][]*Result{{done, cut}, {cut, done}, {cut}} {
		for name, write := range map[string]func(*strings.Builder) error{
			"answer": func(b *strings.Builder) error { return WriteAnswer(b, results, 80) },
			"table":  func(b *strings.Builder) error { return WriteTable(b, results, 80) },
		} {
			var b strings.Builder
			if err := write(&b); err != nil {
				t.Fatal(err)
			}
			if text := b.String(); strings.Contains(text, "\nocc") || !strings.Contains(text, "INCOMPLETE  occ: interrupted") || strings.Contains(text, "\n2pl") != (len(results) > 1) {
				t.Errorf("%s of %d runs:\n%s", name, len(results), text)
			}
		}
		if o := NewOverview(results); len(o.Scenes) != len(results)-1 || len(o.Scenes) > 0 && len(o.Scenes[0].Entries) != 1 || o.Kept {
			t.Errorf("the overview of %d runs has %v", len(results), o.Scenes)
		}
	}
}
