package tune

import (
	"errors"
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/experiments/search"
	"interleave/reports"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/page"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// A model of four locking protocols, of which only 2pl-nowait starves requests. The values are those of real runs.
// A backoff of 100ms raises the throughput of 2pl to 1,480/s, and that of the others by a negligible amount.
func TestOneRecommendationUnderOneBound(t *testing.T) {
	o := Options{Minimize: "starved", SubjectTo: []string{"throughput >= 90%"}, Vary: []string{"backoff=100ms"}, Budget: 80}
	report, _ := tuned(t, "--protocol 2pl,2pl-waitdie,2pl-woundwait,2pl-nowait", o, func(r *spec.Run, out *reports.Result) {
		commits := map[string][2]uint64{"2pl": {1317, 1480}, "2pl-waitdie": {1675, 1685}, "2pl-woundwait": {1703, 1712}, "2pl-nowait": {1446, 1506}}[r.Protocol]
		out.Committed = commits[0]
		if r.Get("backoff") == "100ms" {
			out.Committed = commits[1]
		}
		if r.Protocol == "2pl-nowait" {
			out.StarvedCount, out.Starved = 100, 100/float64(out.Committed)
		}
	})
	report = readBack(t, report)
	woundWait := report.Best[2]
	want := tunereport.Recommendation{Protocol: "2pl-woundwait", Command: woundWait.Default.Command, RunnerUp: "2pl-waitdie", TieBreak: "throughput"}
	if !slices.Equal(report.Recommendations, []tunereport.Recommendation{want}) || woundWait.Command != want.Command || report.Failed() {
		t.Errorf("got %+v and the command %s, want %+v", report.Recommendations, woundWait.Command, want)
	}
	for i, status := range []tunereport.Status{tunereport.Infeasible, tunereport.Unchanged, tunereport.Unchanged, tunereport.Infeasible} {
		b := report.Best[i]
		if c := b.Tuned.Checks[0]; b.Status != status || math.Abs(c.Bound-0.9*1712) > 1e-6 || !strings.Contains(c.BestCommand, "2pl-woundwait") {
			t.Errorf("%s is %s with %+v, want %s", b.Protocol, b.Status, c, status)
		}
	}
	const headline = "Use 2pl-woundwait with its default settings. The throughput breaks its tie with 2pl-waitdie: 1,703/s against 1,675/s."
	if text := textOf(report); !strings.Contains(text, headline) {
		t.Errorf("want %q in: %s", headline, text)
	}
	if _, rest, _ := strings.Cut(textOf(report), "simulate run "); !strings.HasPrefix(rest, "--protocol 2pl-woundwait ") {
		t.Errorf("the first command is simulate run %s", rest)
	}
	var html strings.Builder
	if err := page.WriteTuning(&html, report); err != nil || !strings.Contains(html.String(), "with its default settings. The throughput breaks its tie") {
		t.Errorf("the page lacks the recommendation, or: %v", err)
	}
}

// tradeOff lets occ buy latency with throughput. Its own best throughput would allow an mpl of 4, but that of 2pl allows
// only 8. Both si and to are faster still, but si is weaker and to gives requests up.
func tradeOff(r *spec.Run, out *reports.Result) {
	switch r.Protocol {
	case "2pl":
		out.Committed = 1050
	case "si":
		out.Committed = 2000
	case "to":
		out.Committed, out.GivenUp = 2000, 500
	case "occ":
		out.Committed = map[string]uint64{"0": 1000, "8": 960, "4": 920}[r.Get("mpl")]
		out.Latency.P99NS = map[string]int64{"0": 200e6, "8": 80e6, "4": 40e6}[r.Get("mpl")]
	}
}

var underRelativeBound = Options{Minimize: "p99", SubjectTo: []string{"throughput >= 90%"}, Vary: []string{"mpl=4,8"}, Budget: 80}

func TestEachSearchAimsAtTheSharedBound(t *testing.T) {
	for protocols, want := range map[string]string{"occ": "mpl=4", "occ,2pl": "mpl=8", "occ,si": "mpl=4", "occ,to": "mpl=4"} { // order: independent cases
		report, _ := tuned(t, "--protocol "+protocols, underRelativeBound, tradeOff)
		if got := report.RecommendationIn(""); got.Protocol != "occ" || got.Settings != want {
			t.Errorf("%s: got %+v, want occ with %s", protocols, got, want)
		}
	}
}

func TestPartsHaveTheRunsOfTheWhole(t *testing.T) {
	const flags = "--protocol occ,2pl --ops 2,4"
	_, whole := tuned(t, flags, underRelativeBound, tradeOff)
	var divided []spec.Run
	s, runs := specOf(t, flags+" --distribution uniform --keys 100")
	runPart := func(execute search.Executor, part search.Part) error {
		plan, err := New(s, runs, underRelativeBound)
		if err != nil {
			t.Fatal(err)
		}
		return plan.RunPart(execute, part)
	}
	for index := 1; index <= 3; index++ {
		if err := runPart(executorOf(tradeOff, &divided), search.Part{Index: index, Count: 3}); err != nil {
			t.Fatal(err)
		}
	}
	commands := func(runs []spec.Run) (all []string) {
		for _, r := range runs {
			all = append(all, r.Command())
		}
		return slices.Sorted(slices.Values(all))
	}
	if !slices.Equal(commands(divided), commands(whole)) {
		t.Errorf("the %d runs of the parts are not the %d of the whole", len(divided), len(whole))
	}
	failure := errors.New("interrupted")
	if err := runPart(func(string, []pool.Job) ([]*reports.Result, error) { return nil, failure }, search.Part{}); !errors.Is(err, failure) {
		t.Errorf("an interrupted search returned %v", err)
	}
}

// No setting changes the objective.
func TestSettingIsKeptForAConstrainedMetric(t *testing.T) {
	for commits, want := range map[uint64]string{1010: "", 1050: "mpl=4"} { // order: independent cases
		o := Options{Minimize: "starved", SubjectTo: []string{"throughput > 500"}, Vary: []string{"mpl=4"}, Budget: 40}
		report, _ := tuned(t, "--protocol occ", o, func(r *spec.Run, out *reports.Result) {
			if r.MPL > 0 {
				out.Committed = commits
			}
		})
		if text := textOf(report); report.RecommendationIn("").Settings != want || strings.Contains(text, "better throughput") != (want != "") {
			t.Errorf("%d commits: want %q in: %s", commits, want, text)
		}
	}
}
