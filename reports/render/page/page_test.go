package page

import (
	"encoding/json"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/timeline"
	"interleave/txnproto/engine/wire"
)

// fakeResult returns the result of a made-up run with the given settings.
func fakeResult(protocol, promised string, throughput float64, settings map[string]any) *reports.Result {
	all := map[string]any{"workload": "ycsb", "protocol": protocol, "distribution": "zipfian", "theta": 0.8, "seed": 1}
	for name, v := range settings { // order: into a map
		all[name] = v
	}
	spec, err := json.Marshal(all)
	if err != nil {
		panic(err)
	}
	r := &reports.Result{
		Spec: spec, Command: "simulate run --protocol " + protocol, Digest: "d1" + protocol, Verdict: reports.VerdictOK,
		Isolation: result.Isolation{Promised: promised, Found: promised},
		Committed: 100, Throughput: throughput, AbortRatio: 0.25, Aborts: map[string]uint64{"deadlock": 25},
		Latency:    result.Latency{Count: 100, MeanNS: 5e6, P99NS: 3e7, SumNS: 5e8},
		Classes:    []result.Class{{Name: "all", AttemptsDone: 100}},
		Confidence: result.Confidence{Batches: 20, Throughput: result.Interval{Mean: throughput, Half: 10}, AbortRatio: result.Interval{Mean: 0.25, Half: 0.01}},
	}
	r.Breakdown[wire.PartNetwork], r.Breakdown[wire.PartLockWait] = 1e8, 4e8
	return r
}

func write(t *testing.T, results []*reports.Result) string {
	t.Helper()
	var b strings.Builder
	if err := Write(&b, results, nil, About{}); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

var svg = regexp.MustCompile(`(?s)<svg.*?</svg>`)

// pictures returns the page's pictures, each of which must be well-formed and without
// coordinates that are no numbers.
func pictures(t *testing.T, page string) []string {
	t.Helper()
	all := svg.FindAllString(page, -1)
	for _, p := range all {
		for d := xml.NewDecoder(strings.NewReader(p)); ; {
			if _, err := d.Token(); errors.Is(err, io.EOF) {
				break
			} else if err != nil {
				t.Fatalf("%v in %s", err, p)
			}
		}
		if strings.Contains(p, "NaN") || strings.Contains(p, "Inf") || strings.Contains(p, "%!") {
			t.Errorf("no number in %s", p)
		}
	}
	return all
}

func TestBars(t *testing.T) {
	var results []*reports.Result
	for _, d := range []string{"uniform", "zipfian"} {
		results = append(results,
			fakeResult("2pl", "serializable", 1000, map[string]any{"distribution": d}),
			fakeResult("occ", "serializable", 800, map[string]any{"distribution": d}),
			fakeResult("si", "snapshot isolation", 1200, map[string]any{"distribution": d}))
	}
	page := write(t, results)
	if page != write(t, results) {
		t.Error("the same results make two pages")
	}
	all := slices.DeleteFunc(pictures(t, page), func(p string) bool { return strings.Contains(p, `aria-hidden`) }) // of legends
	if want := 2*4 + 2 + 2; len(all) != want {                                                                     // four measures, the time and the reasons
		t.Errorf("%d pictures, want %d", len(all), want)
	}
	for _, p := range all {
		for _, name := range []string{">2PL<", ">OCC<", ">SI *<"} {
			if !strings.Contains(p, name) {
				t.Errorf("%s is missing in %s", name, p)
			}
		}
	}
	for _, want := range []string{"(<b>2PL</b>) has the highest throughput", "d1occ", "simulate run --protocol si", "2PL, lock wait: 80%"} {
		if !strings.Contains(page, want) {
			t.Errorf("%q is missing", want)
		}
	}
	if outside := regexp.MustCompile(`https?:|<script src|<link|@import|\burl\(`).FindString(page); outside != "" {
		t.Errorf("the page needs something else: %s", outside)
	}
}

func TestFirstScreenHasTheFourMetrics(t *testing.T) {
	var results []*reports.Result
	for _, theta := range []float64{0, 0.9} {
		for _, protocol := range []string{"2pl", "occ"} {
			r := fakeResult(protocol, "serializable", 1000, map[string]any{"theta": theta})
			if theta > 0 && protocol == "occ" {
				r.Throughput, r.Latency.P99NS, r.Starved = 2000, 9e7, 0.1
			}
			r.Confidence.P99NS, r.Confidence.Starved = &result.Interval{Half: 1e6}, &result.Interval{Half: 0.01}
			r.StarvedCount = uint64(100 * r.Starved)
			r.Classes[0].Committed, r.Classes[0].Starved = 100, r.StarvedCount
			results = append(results, r)
		}
	}
	rest, _, _ := strings.Cut(write(t, results), `<nav aria-label="Contents">`)
	for _, want := range []string{
		"has the highest throughput for theta 0.9, by 2.0×.</h1>", "simulated", "<small>best</small> 2,000", "<small>best</small> 30.0", "<small>best</small> 0%",
		`aria-label="Throughput`, `aria-label="Abort rate`, `aria-label="p99 latency`, `aria-label="Starved requests`,
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order", want)
		}
	}
}

// TestLines: a numeric setting of several values is an axis, in the order of its values.
func TestLines(t *testing.T) {
	sorted := map[string][]any{"theta": {0, 0.5, 0.9}, "clients": {8, 16, 64}, "think": {"0s", "500µs", "2ms"}}
	for name, values := range sorted {
		var results []*reports.Result
		for _, v := range []any{values[2], values[0], values[1]} {
			results = append(results,
				fakeResult("2pl", "serializable", 1000, map[string]any{name: v}), fakeResult("occ", "serializable", 0, map[string]any{name: v}))
		}
		all := pictures(t, write(t, results))
		var lines []string
		for _, p := range all {
			if strings.Contains(p, `aria-label="Throughput (txn/s)`) {
				lines = append(lines, p)
			}
		}
		if len(lines) != 1 {
			t.Errorf("%s: %d pictures with lines", name, len(lines))
			continue
		}
		var order []int
		for _, v := range sorted[name] {
			order = append(order, strings.Index(lines[0], fmt.Sprintf(">2PL, %s %v: ", name, v)))
		}
		if order[0] < 0 || !slices.IsSorted(order) {
			t.Errorf("%s: points at %v in %s", name, order, lines[0])
		}
	}
}

// TestHostileNames: whatever a setting holds is text on the page.
func TestHostileNames(t *testing.T) {
	const hostile = `</svg><script>alert("1")</script>&'`
	results := []*reports.Result{fakeResult(hostile, "serializable", 10, nil), fakeResult("2pl", "serializable", 1000, map[string]any{"workload": hostile})}
	results[0].Command = hostile
	fake.SetNotes(results[0], hostile)
	page := write(t, results)
	if strings.Count(page, "<script") > 1 || !strings.Contains(page, "&lt;script&gt;") {
		t.Error("a name is not escaped")
	}
	pictures(t, page)
}

// TestNothingCommitted: a run without a figure draws nothing, and breaks nothing.
func TestNothingCommitted(t *testing.T) {
	empty := &reports.Result{Spec: json.RawMessage(`{"protocol":"2pl"}`), Verdict: reports.VerdictDeadlocked, Why: "all wait"}
	page := write(t, []*reports.Result{empty})
	pictures(t, page)
	if !strings.Contains(page, "all wait") {
		t.Error("why the run failed is missing")
	}
}

// TestOpening: the first charts show the timeline's setting.
func TestOpening(t *testing.T) {
	uniform := map[string]any{"distribution": "uniform"}
	results := []*reports.Result{
		fakeResult("2pl", "serializable", 990, uniform), fakeResult("occ", "serializable", 900, uniform),
		fakeResult("2pl", "serializable", 100, nil), fakeResult("occ", "serializable", 777, nil),
	}
	for _, r := range results {
		r.WindowNS = 1e9
	}
	if plan := timeline.NewPlan(overview.New(results)); plan.Runs[0] != results[3] {
		t.Errorf("the timeline starts with %s", plan.Runs[0].Spec)
	}
	first, _, _ := strings.Cut(write(t, results), "<nav")
	if !strings.Contains(first, "<h3>zipfian keys (theta 0.8)") || !strings.Contains(first, "Throughput 777") || strings.Contains(first, "Throughput 990") {
		t.Error("the first charts are not those of the zipfian keys")
	}
}

func TestPeaksOpenWithTheirCurves(t *testing.T) {
	peak := result.Peak{Clients: 8, Shape: result.PeakPlateau, Curve: []result.LoadPoint{{Clients: 8, Throughput: 900, MeanNS: 1e6, P99NS: 2e6}}}
	peak.Limit, peak.Resource = result.LimitResource, "log disk"
	page := write(t, []*reports.Result{fakeResult("2pl", "serializable", 1000, map[string]any{"clients": 8}).AtPeak(peak)})
	if !strings.Contains(page, `<td class="text">log disk<td>8<td`) {
		t.Error("no table has the limit and the load of the peak")
	}
	all := pictures(t, page)[1:] // after the marker in the table
	if !strings.Contains(all[0], "p99 latency against throughput") || !strings.Contains(all[0], ">8 clients<") {
		t.Errorf("the first picture is %s", all[0])
	}
	if !slices.ContainsFunc(all, func(p string) bool { return strings.Contains(p, "2PL, 8 clients: Throughput 1,000") }) {
		t.Error("no bar shows the throughput with its load")
	}
}

func TestCaveatsAreStatedOnce(t *testing.T) {
	runs := slices.Concat(fake.RareClassStarves(`"rate":900,"clients":24`), fake.RareClassStarves(`"rate":1000,"clients":24`))
	for _, r := range runs {
		r.Breakdown[wire.PartAdmission], r.Breakdown[wire.PartNetwork] = 1e9, 1e9
	}
	page := strings.ReplaceAll(write(t, runs), "\u00a0", " ")
	for _, want := range []string{"Client limit:", "Hidden by the total:", "under TO, long 10"} {
		if n := strings.Count(page, want); n != 1 {
			t.Errorf("%q occurs %d times", want, n)
		}
	}
	if strings.Index(page, "Client limit:") > strings.Index(page, "Hidden by the total:") {
		t.Error("the client limit is not the first caveat")
	}
}

func TestNamedTablesMarkWeakerRows(t *testing.T) {
	runs := []*reports.Result{fakeResult("2pl", "serializable", 100, nil), fakeResult("si", "snapshot-isolation", 200, nil)}
	for i, r := range runs {
		r.Row = &result.Row{Name: "row " + r.Protocol(), Position: i + 1, Definition: r.Protocol()}
	}
	if page := write(t, runs); !strings.Contains(page, ">row si *</td>") || !strings.Contains(page, ">row 2pl</td>") || !strings.Contains(page, "row 2pl = 2pl; row si = si") {
		t.Error("want a mark on si alone, and what the names stand for")
	}
}
