package reports

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/render/changes"
	"interleave/reports/render/export"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto"
)

// TestCutShort: what a run has counted until it was cut short is no result.
func TestCutShort(t *testing.T) {
	done, cut := fake.Collected(fake.Spec("2pl", "uniform", ""), 1, txnproto.Deadlock), fake.Collected(fake.Spec("occ", "uniform", ""), 1, txnproto.Validation)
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
		if o := overview.New(results); len(o.Scenes) != len(results)-1 || len(o.Scenes) > 0 && len(o.Scenes[0].Entries) != 1 || o.View.Passed() {
			t.Errorf("the overview of %d runs has %v", len(results), o.Scenes)
		}
	}
}

func TestThroughputLostPairsEqualSettings(t *testing.T) {
	results := []*Result{
		fake.WithFaultPlan("2pl", "none", 1, 1000), fake.WithFaultPlan("2pl", "none", 2, 2000),
		fake.WithFaultPlan("2pl", fake.CutLeader, 1, 750), fake.WithFaultPlan("2pl", fake.CutLeader, 2, 1000), fake.WithFaultPlan("2pl", fake.CutLeader, 3, 1), fake.WithFaultPlan("occ", fake.CutLeader, 1, 1),
	}
	var file, csv bytes.Buffer
	if err := WriteJSON(&file, results, ""); err != nil {
		t.Fatal(err)
	}
	read, err := ReadJSON(&file)
	if err != nil {
		t.Fatal(err)
	}
	for i, want := range []float64{0.25, 0.5, 0, 0} {
		if got, defined := result.ThroughputLostMetric.Lookup(read[2+i]); got != want || defined != (want != 0) {
			t.Errorf("run %d lost %v, want %v", 2+i, got, want)
		}
	}
	if results[2].Availability.ThroughputLost != nil {
		t.Error("writing changed the result")
	}
	if err := WriteCSV(&csv, results); err != nil {
		t.Fatal(err)
	}
	for _, row := range []string{"run,all,throughput_lost,0.25,", "mean,all,throughput_lost,0.375,", "run,all,recovery_ns,1600000000,", "run,all,degraded_ns,100000000,"} {
		if !strings.Contains(csv.String(), row) {
			t.Errorf("no CSV row with %s", row)
		}
	}
	// A stored loss does not outlive its baseline.
	if got := summaryLine(t, read[2]); strings.Contains(got, "25%") {
		t.Errorf("without the baseline:\n%s", got)
	}
}

func TestReadJSONRefuses(t *testing.T) {
	for _, text := range []string{"", "x", "{}", `{"runs":[]}`, `{"runs":[null]}`, `{"runs":[{}]}`, `{"runs":[{"digest":"a","spec":3}]}`, "[]", `{"runs":[{"digest":"a","spec":{"seed":1}}]} {}`} {
		if r, err := ReadJSON(strings.NewReader(text)); err == nil {
			t.Errorf("%s: %v", text, r)
		}
	}
	if _, err := ReadJSON(strings.NewReader(`{"version":2,"runs":{"of":"another shape"}}`)); !errors.Is(err, ErrNewerFormat) {
		t.Errorf("a newer format: %v", err)
	}
	if _, err := ReadJSON(strings.NewReader(`{"runs":[{"digest":"a","spec":{"seed":1}}]}`)); err != nil {
		t.Errorf("results of 0.1.0, which name no version: %v", err)
	}
	if _, err := ReadJSON(iotest.ErrReader(io.ErrNoProgress)); !errors.Is(err, io.ErrNoProgress) {
		t.Errorf("a file that cannot be read: %v", err)
	}
	var b strings.Builder
	if err := WriteJSON(&b, fake.ThreeRuns(), "c0ffee"); err != nil {
		t.Fatal(err)
	}
	back, err := ReadJSON(strings.NewReader(b.String()))
	if err != nil || len(back) != len(fake.ThreeRuns()) {
		t.Fatal(len(back), err)
	}
	if c, err := Compare(fake.ThreeRuns(), back, 0); err != nil || c.Different > 0 || c.Worse {
		t.Error(c.Text(Width), err)
	}
}

func TestCompareNamesRegressionsAndChangedSettings(t *testing.T) {
	old, new := []*Result{fake.Run("a", 100, 1, "fsync", "1ms")}, []*Result{fake.Run("b", 50, 1, "fsync", "2ms")}
	c, err := Compare(old, new, 0.05)
	if err != nil || !c.Worse {
		t.Fatalf("half the throughput is not worse: %v", err)
	}
	if findings := c.Findings(); len(findings) == 0 || !strings.Contains(findings[0], "throughput −50%") {
		t.Errorf("findings %q, want the loss of throughput first", findings)
	}
	if got, want := c.ChangedSettings(), "fsync 1ms → 2ms"; !strings.Contains(got, want) {
		t.Errorf("changed settings %q, want %q", got, want)
	}
}

func TestInconclusiveInEveryFormat(t *testing.T) {
	outage := func(r *Result, v int64) { fake.AddFault(r, result.Availability{UnavailableNS: v * 1e6}) }
	old, new := fake.Seeds("a", outage, 300), fake.Seeds("b", outage, 2400)
	c, err := Compare(old, new, 0.05)
	if err != nil {
		t.Fatal(err)
	}
	junit, err := c.JUnit(false)
	if err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		c.Markdown():       "**INCONCLUSIVE** 2pl: unavailable time +700%\n",
		junit:              `<error message="INCONCLUSIVE: unavailable time +700%" type="INCONCLUSIVE">`,
		junit + " ":        `failures="0" errors="1"`,
		c.Unconfirmed()[0]: "INCONCLUSIVE  2pl: unavailable time +700%",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q:\n%s", want, text)
		}
	}
	if c, err := Compare(old, new, 8); err != nil || c.Inconclusive {
		t.Errorf("inconclusive within a tolerance of 800%%: %v", err)
	}
}

// TestMeasuredBesidePredicted: with one spec, the two are separate entries of one scene, and the measured
// run has no server-side metrics.
func TestMeasuredBesidePredicted(t *testing.T) {
	predicted, measured := fake.Point("2pl", `"clients":8`, 1, 100, 1), fake.Point("2pl", `"clients":8`, 1, 90, 1)
	measured.Measured = &result.Measurement{System: "PostgreSQL 15"}
	results := []*Result{predicted, measured}
	if got := entryNames(results); len(got) != 1 || !slices.Equal(got[0], []string{"2pl", "2pl measured"}) {
		t.Errorf("scenes are %q, want one with 2pl and 2pl measured", got)
	}
	var csv bytes.Buffer
	if err := WriteCSV(&csv, results); err != nil {
		t.Fatal(err)
	}
	for metric, want := range map[string]bool{"throughput": true, "abort_ratio": true, "lock_waits": false, "fsyncs": false, "breakdown_network_ns": false} {
		row := ",1,ok,run,all," + metric + ","
		if !strings.Contains(csv.String(), "\n2pl"+row) || strings.Contains(csv.String(), "\n2pl measured"+row) != want {
			t.Errorf("%s: want a row for the prediction, and for the measurement: %v\n%s", metric, want, &csv)
		}
	}
}

func TestStoredProceduresInDifferencesAndCrossovers(t *testing.T) {
	var results []*Result
	for seed, noise := range []float64{0, 1, 3} {
		for clients, rate := range []float64{50, 200} {
			results = append(results, fake.Executed("a", 100, result.Execution{}, "seed", seed, "clients", clients+1),
				fake.Executed("b", rate+noise, result.Execution{Defaults: map[string]string{"logic": "node"}}, "logic", "node", "seed", seed, "clients", clients+1))
		}
	}
	if m := runset.MeansOverSeeds(results)[1]; m.Protocol != "b" || m.Base != "a" || m.Settings["logic"] != "node" {
		t.Errorf("means of %s with %v are paired with %q, want those of b with logic node paired with a", m.Protocol, m.Settings, m.Base)
	}
	if got := rank.ConfirmedCrossovers(rank.By{}, results); len(got) != 0 {
		t.Errorf("crossovers %+v, want none, because stored procedures may explain the lead of b", got)
	}
	if text, want := summaryLine(t, results...), "unlike a, b (clients 2) runs transactions on the nodes"; !strings.Contains(text, want) {
		t.Errorf("no %q in %s", want, text)
	}
	for i := 0; i < len(results); i += 2 {
		results[i] = fake.Executed("a", 100, *results[i+1].Execution, "logic", "node", "seed", i/4, "clients", i/2%2+1)
	}
	if got := rank.ConfirmedCrossovers(rank.By{}, results); len(got) != 1 || got[0].Protocol != "b" || got[0].Overtaken != "a" {
		t.Errorf("crossovers %+v, want b to overtake a if both have stored procedures", got)
	}
}

func TestOmittedPartHasItsDefault(t *testing.T) {
	old, lease, index := fake.Point("occ", `"shards":3`, 1, 100, 1), fake.Point("occ", `"read-path":"lease"`, 1, 100, 1), fake.Point("occ", `"read-path":"read-index"`, 1, 50, 1)
	if got, want := entryNames([]*Result{old, index}), []string{"occ lease", "occ read-index"}; len(got) != 1 || !slices.Equal(got[0], want) {
		t.Errorf("scenes are %q, want only %q", got, want)
	}
	c, err := Compare([]*Result{old}, []*Result{index, lease}, 0.05)
	if err != nil || c.Worse || c.Same != 1 || c.report.Added != 1 {
		t.Errorf("an old baseline against a sweep: %+v, %v: want one equal run and one added", c, err)
	}
}

func TestPeaksInEveryFormat(t *testing.T) {
	runs := fake.LoadModel{Capacity: 10_000, Tail: 3}.Peak(64, "p99 < 50ms")
	for _, r := range (fake.LoadModel{Capacity: 500, Tail: 3}).Peak(8, "p99 < 50ms") { // its derived requests must not become a column
		r.Spec = bytes.Replace(r.Spec, []byte("2pl"), []byte("occ"), 1)
		runs = append(runs, r)
	}
	var long, wide, bench, table strings.Builder
	for _, err := range []error{WriteCSV(&long, runs), export.WriteWideCSV(&wide, runs), WriteBenchmark(&bench, runs), WriteTable(&table, runs, Width)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for text, want := range map[string][]string{
		long.String():  {"2pl,1,ok,run,all,peak_clients,64,,ok\n", "2pl,,,mean,all,peak_clients,64,0,\n"},
		bench.String(): {" aborts/attempt 64 clients\n"},
		strings.Join(strings.Fields(table.String()), " "): {"Search for the peak", "64 3,902 0% 16.4 ms 49.2 ms peak", "condition not met"},
	} {
		for _, s := range want {
			if !strings.Contains(text, s) {
				t.Errorf("no %q in\n%s", s, text)
			}
		}
	}
	rows, err := csv.NewReader(strings.NewReader(wide.String())).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for column, want := range map[string]string{"clients": "64", "peak_shape": "bounded", "peak_subject_to": "p99 < 50ms"} {
		if got := rows[1][slices.Index(rows[0], column)]; got != want {
			t.Errorf("wide table: %s is %q, want %q", column, got, want)
		}
	}
}

func TestForeignReasonsAndCounters(t *testing.T) {
	var file strings.Builder
	stall := txnproto.Counter{Name: "stall-time", Help: "time spent stalled", Unit: txnproto.UnitNanoseconds, Better: txnproto.LowerIsBetter}
	if err := WriteJSON(&file, fake.WithCounter("a", 1, 2e9, stall), ""); err != nil {
		t.Fatal(err)
	}
	results, err := ReadJSON(strings.NewReader(file.String()))
	if err != nil {
		t.Fatal(err)
	}
	by, err := overview.RankResultsBy("stall-time/commit", results)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	for _, write := range []func(io.Writer, []*Result) error{WriteCSV, func(w io.Writer, rs []*Result) error { return by.WriteTable(w, rs, 200) }} {
		if err := write(&out, results); err != nil {
			t.Fatal(err)
		}
	}
	text := strings.Join(strings.Fields(out.String()), " ")
	for _, want := range []string{
		"all,aborts_late,40,", "all,aborts_overtaken,50,", "all,counter_stall-time_ns,2000000000,",
		"deadlock 10, late 40, overtaken 50", "overtaken: a later transaction committed first",
		"stall time 2.00 s", "stall time: time spent stalled", "Ranked by stall time per commit (lower is better)", "2.00 ms",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in\n%s", want, &out)
		}
	}
	if _, err := overview.RankBy("counter_stall_time"); err == nil {
		t.Error("a counter is known without its results")
	}
	for name, want := range map[string]string{ // order: independent cases
		"aborts_overtaken/commit": "0.05 true", "aborts_never-seen": "0 true", "counter_never-seen": "0 true",
		"aborts_wait_die": "0 false", "throughput/commit": "0 false",
	} {
		if got := fmt.Sprint(results[0].Measure("all", name)); got != want {
			t.Errorf("%s: got %s, want %s", name, got, want)
		}
	}
}

// TestStandard: the counted class makes the rate, its rollbacks included, and who is slower than the limit is named.
func TestStandard(t *testing.T) {
	r := &Result{
		Spec: json.RawMessage(`{"protocol":"2pl"}`), Verdict: VerdictOK, WindowNS: int64(30 * time.Second), Committed: 901,
		Classes: []result.Class{
			{Name: "order", Committed: 594, RolledBack: 6, GivenUp: 3, Latency: result.Latency{P90NS: int64(time.Second)}},
			{Name: "report", Committed: 301, Latency: result.Latency{P90NS: int64(6 * time.Second)}},
			{Name: "audit", Unfinished: 1},
		},
	}
	r.SetStandard(txnproto.Standard{Counted: 0, Counts: "orders", Limits: []time.Duration{time.Second, 5 * time.Second, time.Minute}})
	if s := r.Standard; s.PerMinute != 1200 || s.Responses[0].ExceededIn(r) || !s.Responses[1].ExceededIn(r) {
		t.Errorf("%+v, want 1200 a minute, and the reports late", s)
	}
	var answer, table strings.Builder
	if err := WriteAnswer(&answer, []*Result{r}, Width); err != nil {
		t.Fatal(err)
	}
	if err := WriteTable(&table, []*Result{r}, Width); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"Orders per minute: 2pl 1,200. Over the p90 latency limit: 2pl (report)."} {
		if !strings.Contains(strings.ReplaceAll(answer.String(), layout.NoBreak, " "), want) {
			t.Errorf("no %q in\n%s", want, &answer)
		}
	}
	for _, want := range []string{"6.00 s (over)", "– (inconclusive)"} {
		if !strings.Contains(strings.ReplaceAll(table.String(), layout.NoBreak, " "), want) {
			t.Errorf("no %q in\n%s", want, &table)
		}
	}
}

func TestColourDoesNotChangeLayout(t *testing.T) {
	regressed := regress.CompareNearest([]*Result{fake.Run("a", 100, 1)}, []*Result{fake.Run("b", 50, 1)}, regress.Uniform(0.05))
	style := layout.StylerFor(&layout.Styled{})
	for want, write := range map[string]func(io.Writer) error{
		style.Wait("lock wait 80%"): func(w io.Writer) error { return WriteAnswer(w, fake.SkewSweep("0", "1"), Width) },
		style.Good("best 1,500"):    func(w io.Writer) error { return WriteAnswer(w, fake.SkewSweep("0", "0.6", "0.9", "1.2"), Width) },
		style.Bad("FAILED"):         func(w io.Writer) error { return WriteTable(w, fake.ThreeRuns(), Width) },
		style.Bad("regression"): func(w io.Writer) error {
			_, err := io.WriteString(w, changes.ForCompare(regressed, w, Width).Text())
			return err
		},
	} {
		var plain strings.Builder
		var styled layout.Styled
		if write(&plain) != nil || write(&styled) != nil {
			t.Fatal("write failed")
		}
		if !strings.Contains(styled.String(), want) || layout.Plain(styled.String()) != plain.String() {
			t.Errorf("want %q, and the same layout:\n%s\n%s", want, &styled, &plain)
		}
	}
}

func rankedBy(t *testing.T, name string) overview.Ranking {
	t.Helper()
	by, err := overview.RankBy(name)
	if err != nil {
		t.Fatal(err)
	}
	return by
}

// oneLine undoes the wrapping and padding of text.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func summaryLine(t *testing.T, results ...*Result) string {
	t.Helper()
	var b strings.Builder
	if err := WriteAnswer(&b, results, Width); err != nil {
		t.Fatal(err)
	}
	return oneLine(b.String())
}

func entryNames(results []*Result) (scenes [][]string) {
	for _, s := range overview.New(results).Scenes {
		var names []string
		for _, e := range s.Entries {
			names = append(names, e.Name)
		}
		scenes = append(scenes, names)
	}
	return scenes
}

func TestFailureShowsOnlyProhibitedAnomalies(t *testing.T) {
	allowed := result.Anomaly{Name: "G2-item", Count: 1, Cycle: []string{"an allowed cycle"}}
	prohibited := result.Anomaly{Name: "lost-update", Count: 1, Cycle: []string{"a prohibited cycle"}, Prohibited: true}
	for _, c := range []struct {
		verdict   result.Verdict
		anomalies []result.Anomaly
	}{
		{result.VerdictIsolation, []result.Anomaly{allowed, prohibited}},
		{result.VerdictInvariant, []result.Anomaly{allowed, prohibited}},
		{result.VerdictInvariant, []result.Anomaly{allowed}},
		{result.VerdictLivelocked, []result.Anomaly{allowed}},
	} {
		runs := fake.ThreeRuns()
		runs[1].Verdict, runs[1].Isolation.Anomalies = c.verdict, c.anomalies
		var summary, details strings.Builder
		if err := errors.Join(WriteAnswer(&summary, runs, Width), WriteTable(&details, runs, Width)); err != nil {
			t.Fatal(err)
		}
		if text := summary.String(); strings.Contains(text, "an allowed cycle") || strings.Contains(text, "a prohibited cycle") != (len(c.anomalies) == 2) {
			t.Errorf("%s: want only the prohibited cycles:\n%s", c.verdict, text)
		}
		if strings.Contains(details.String(), "an allowed cycle") != (c.verdict == result.VerdictInvariant) {
			t.Errorf("%s: the details must have the allowed cycles only beside a broken invariant:\n%s", c.verdict, &details)
		}
	}
}
