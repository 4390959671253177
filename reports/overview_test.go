package reports

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
	"interleave/txnproto"
)

// TestDoubtfulFigures: runs that are too short have no interval, however little they differ, and
// are marked. What is wrong with them is the first note.
func TestDoubtfulFigures(t *testing.T) {
	var results []*Result
	for seed := range 4 {
		r := fake.Collected(strings.Replace(fake.Spec("2pl", "uniform", ""), `"seed":1`, `"seed":`+strconv.Itoa(seed+1), 1), 1, txnproto.Deadlock)
		fake.SetNotes(r, "harmless")
		if seed >= 2 {
			r.Evidence().Drifts = true
			r.AddNotes(finding.Note(finding.Unsteady, note.Args{Detail: "requests are still open"}))
		}
		results = append(results, r)
	}
	if e := overview.New(results[:3]).Scenes[0].Entries[0]; e.Unsteady || !e.Throughput.Known() {
		t.Errorf("one run of three is unsteady, and the entry has unsteady %v, interval %v", e.Unsteady, e.Throughput)
	}
	if e := overview.New(results).Scenes[0].Entries[0]; !e.Unsteady || e.Throughput.Known() || e.P99NS.Known() {
		t.Errorf("half the runs are unsteady, and the entry has unsteady %v, intervals %v, %v", e.Unsteady, e.Throughput, e.P99NS)
	}
	if m := runset.MeansOverSeeds(results)[0].Figures[0]; m.Mean.Known() {
		t.Errorf("the mean has an interval: %v", m)
	}
	var b strings.Builder
	if err := WriteAnswer(&b, results, 80); err != nil {
		t.Fatal(err)
	}
	if text := b.String(); !strings.Contains(text, "2pl ~") || !strings.Contains(text, "depend on the length of the run; requests\n  are still open.\nnote: ") {
		t.Errorf("the answer does not mark the figure, or says something else first:\n%s", text)
	}
}

// TestOverviewOfClasses: the class that starves comes first, and who has the best p99 of all
// requests is not the best for it.
func TestOverviewOfClasses(t *testing.T) {
	run := func(victim string, seed, starved int, p99 int64) *Result {
		return &Result{
			Spec:    fmt.Appendf(nil, `{"protocol":"2pl","param":{"2pl.victim":%q},"seed":%d}`, victim, seed),
			Verdict: VerdictOK, Isolation: result.Isolation{Promised: "serializable", Found: "serializable"}, Throughput: 500, Committed: 1000,
			Latency: result.Latency{P99NS: 3e8 - p99/10},
			Classes: []result.Class{
				{Name: "short", Committed: 900, Latency: result.Latency{P99NS: 1e6}},
				{Name: "long", Committed: 100, Starved: uint64(starved), Latency: result.Latency{P99NS: p99}},
			},
		}
	}
	var all []*Result
	for seed := range 3 {
		all = append(all, run("oldest", seed, 40+seed, 9e8), run("youngest", seed, 4+seed, 2e8), run("spare-hit", seed, 3+seed, 4e8))
	}
	o := overview.New(all)
	const want = "Under two-phase locking, the values tie in throughput; `victim youngest` and `victim spare-hit` share the lead in starved share, " +
		"but there is too little data to separate them."
	if got := strings.ReplaceAll(pageSentences(o)[0], layout.NoBreak, " "); got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	var b strings.Builder
	if err := WriteAnswer(&b, all, Width); err != nil || !strings.Contains(b.String(), "worst first:\n  2pl victim=oldest     long 41%\n") {
		t.Errorf("%v: %s", err, &b)
	}
	if k := o.Scenes[0].Entries[0].Class("long"); k == nil || k.P99NS.Mean == 0 || o.Scenes[0].Entries[0].Class("none") != nil {
		t.Errorf("class long is %v", k)
	}
}
