package webexperiment

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"interleave/cmd/internal/live"
	"interleave/cmd/internal/webtext"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	_ "interleave/internal/testutil/tuned"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/stats"
	"interleave/reports/render/overview"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// brief makes runs take a few milliseconds.
const brief = "&keys=50&ops=2&replication=none&requests=20&warmup=0s"

func finish(t *testing.T, j job) finishedJob {
	t.Helper()
	executed, err := execute(t.Context(), executeParams{j.Job}, func(float64) {})
	if err != nil {
		t.Fatal(err)
	}
	return finishedJob{j.Index, executed.Result}
}

// run executes an experiment as the page does, and returns its first and its last step.
func run(t *testing.T, link string) (c *coordinator, first, last *step) {
	t.Helper()
	c, steps := runSteps(t, link)
	return c, steps[0], steps[len(steps)-1]
}

// runSteps is like run, but also returns the step after each batch.
func runSteps(t *testing.T, link string) (c *coordinator, steps []*step) {
	t.Helper()
	c = &coordinator{}
	s, err := c.start(t.Context(), startParams{Link: link}, nil)
	for err == nil && !s.Done {
		steps = append(steps, s)
		var p recordParams
		for _, j := range s.Jobs {
			p.Results = append(p.Results, finish(t, j))
		}
		s, err = c.record(t.Context(), p, nil)
	}
	if err != nil {
		t.Fatalf("%s: %v", link, err)
	}
	return c, append(steps, s)
}

func runsOf(t *testing.T, address string) []spec.Run {
	t.Helper()
	link, err := live.ParseLink(address)
	if err != nil {
		t.Fatal(err)
	}
	_, runs, err := link.Open()
	if err != nil {
		t.Fatalf("%s: %v", address, err)
	}
	return runs
}

// inPool executes the runs of a link as the command line does.
func inPool(t *testing.T, address string) []*reports.Result {
	t.Helper()
	results, err := pool.Pool{Engine: sim.Run, Parallel: 1, Log: t.Output()}.Run(t.Context(), pool.NewJobs(runsOf(t, address)))
	if err != nil {
		t.Fatal(err)
	}
	return results
}

func (c *coordinator) mustDownload(t *testing.T, name string) string {
	t.Helper()
	file, err := c.download(t.Context(), downloadParams{name}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return string(file.Data)
}

func TestSweepInAnyOrder(t *testing.T) {
	const link = "protocol=2pl,occ&distribution=uniform&clients=4,2&seed=1,2" + brief
	var c coordinator
	s, err := c.start(t.Context(), startParams{Link: link}, nil)
	if err != nil || len(s.Jobs) != 8 {
		t.Fatalf("got %+v and %v, want 8 jobs", s, err)
	}
	points := s.View.Pages[0].Sweep.Points
	for i, j := range slices.Backward(s.Jobs) {
		if _, err := c.download(t.Context(), downloadParams{"data.csv"}, nil); err == nil || s.Done {
			t.Fatal("the sweep is complete too early")
		}
		p := s.View.Pages[0]
		if want := fmt.Sprintf("%d of 8 runs finished", 7-i); s.Count != want || s.View.Answer.Tables != nil || s.View.Answer.Sentence != "Comparing 2 protocols" {
			t.Errorf("got %q and %+v, want %q and no conclusion", s.Count, s.View.Answer, want)
		}
		if want := float64(7-i) / 8; s.Fraction != want {
			t.Errorf("the progress is %v at %q", s.Fraction, s.Count)
		}
		if len(p.Sweep.Points) != len(points) || p.Sweep.Points[1].At != points[1].At {
			t.Errorf("the axis has changed from %v to %v", points, p.Sweep.Points)
		}
		if s, err = c.record(t.Context(), recordParams{[]finishedJob{finish(t, j)}}, nil); err != nil {
			t.Fatal(err)
		}
	}

	results := inPool(t, link)
	if made, _ := live.ParseLink(s.Link); made.Verdict(results) != live.Same {
		t.Errorf("%s does not reproduce the sweep", s.Link)
	}
	const command = "simulate run --protocol 2pl,occ --distribution uniform --keys 50 --ops 2 --clients 4,2 --replication none --requests 20 --warmup 0s --seed 1,2"
	if s.Command != command {
		t.Errorf("got %s, want %s", s.Command, command)
	}
	// The points of a line are in the order of the axis, whatever the order of the runs.
	p := s.View.Pages[0]
	for _, scene := range overview.New(results).Scenes {
		for _, e := range scene.Entries {
			series, point := slices.Index([]string{"2pl", "occ"}, e.Name), slices.Index([]string{"2", "4"}, scene.Values[0])
			if got, want := p.Charts[0].Lines[series][point].Text, units.Rate(e.Throughput.Mean); strings.TrimPrefix(got, prose.UnsteadyMark) != want {
				t.Errorf("%s with %s: got a throughput of %s, want %s", e.Name, scene.Title, got, want)
			}
		}
	}
	for _, chart := range p.Charts {
		if len(chart.Files) != 1 || !strings.Contains(c.mustDownload(t, chart.Files[0].Name+".csv"), results[0].Digest) {
			t.Errorf("%s lacks its figure: %+v", chart.Title, chart)
		}
	}
	if notes := strings.Join(s.View.Notes, "\n"); strings.Count(notes, "warm-up of 0s is too short") != 1 {
		t.Errorf("want one note on the warm-up, got:\n%s", notes)
	}
}

// outline describes each page by its axis and its series, or by its groups of bars.
func outline(v *view) (pages []string) {
	for _, p := range v.Pages {
		var items []string
		if p.Sweep != nil {
			items = append(items, p.Title, p.Sweep.Title)
			for _, point := range p.Sweep.Points {
				items = append(items, point.Label)
			}
			for _, s := range p.Sweep.Series {
				items = append(items, s.Short)
			}
		}
		for _, g := range p.Charts[0].Groups {
			items = append(items, fmt.Sprintf("%d bars %s", len(g.Bars), g.Label))
		}
		pages = append(pages, strings.Join(strings.Fields(strings.Join(items, " ")), " "))
	}
	return pages
}

func TestLayout(t *testing.T) {
	for _, c := range []struct {
		link string
		want []string
	}{
		{link: "protocol=2pl,occ&distribution=uniform", want: []string{"2 bars"}},
		{
			link: "protocol=2pl,calvin&distribution=zipfian&theta=0.9,0", want: []string{"Zipfian keys Zipfian skew (theta) 0 0.9 2PL Calvin (stored procedures)"},
		},
		{
			link: "protocol=2pl&distribution=uniform&logic=client,node",
			want: []string{"1 bars Transaction logic: Interactive client 1 bars Transaction logic: Stored procedure"},
		},
		{link: "protocol=to&distribution=uniform&clients=2,3&shards=1,2", want: []string{"Shards: 1 Clients 2 3 TO", "Shards: 2 Clients 2 3 TO"}},
		{
			link: "protocol=2pl&distribution=uniform&retry=fixed,immediate&think=1ms,2ms",
			want: []string{"Think time 1ms 2ms 2PL (retry=fixed) 2PL (retry=immediate)"},
		},
		{link: "protocol=to&distribution=uniform,zipfian&theta=0.5,0.9", want: []string{"Zipfian keys Zipfian skew (theta) 0.5 0.9 TO", "1 bars Uniform keys"}},
		{link: "protocol=2pl,spanner&distribution=uniform&clock-skew=1ms,2ms", want: []string{"Clock skew 1ms 2ms 2PL Spanner"}},
		{link: "protocol=2pl&distribution=uniform&mpl=0,2,1", want: []string{"Multiprogramming level (MPL) 1 2 Unlimited 2PL"}},
		{link: "protocol=2pl,calvin&distribution=uniform&param=calvin.epoch=3ms,1ms", want: []string{"Epoch 1ms 3ms 2PL Calvin (stored procedures)"}},
		{link: "protocol=to&distribution=hotspot&workload-param=hot-data=0.1&workload-param=hot-ops=0.6,0.2", want: []string{"Fraction of accesses to the hot set 0.2 0.6 TO"}},
		{link: "distribution=uniform&clients=2,3&rows=Plain+%3D+to&rows=Fast+%3D+to+pipeline%3Dtrue", want: []string{"Clients 2 3 Plain Fast"}},
	} {
		_, first, last := run(t, c.link+brief)
		if diff := cmp.Diff(c.want, outline(&last.View)); diff != "" {
			t.Errorf("%s: %s", c.link, diff)
		}
		if diff := cmp.Diff(c.want, outline(&first.View)); diff != "" {
			t.Errorf("%s, before its runs: %s", c.link, diff)
		}
	}
}

// The links of a sweep together show exactly its runs on the first seed.
func TestTimelineLinks(t *testing.T) {
	for _, link := range []string{
		"protocol=2pl,occ&distribution=zipfian&theta=0,0.9&seed=3,4",
		"protocol=2pl,occ",
		"protocol=2pl&distribution=uniform&param=2pl.victim=oldest,youngest&clients=2,3",
		"protocol=2pl,spanner&distribution=uniform&clock-skew=1ms,2ms",
		"protocol=2pl,calvin&distribution=uniform&param=calvin.epoch=1ms,2ms",
		"distribution=uniform&rows=Plain+%3D+to&rows=Fast+%3D+to+pipeline%3Dtrue",
		"protocol=2pl,to&distribution=uniform&clients=2,3&shards=1,2&together=clients,shards",
	} {
		_, _, last := run(t, link+brief)
		p := last.View.Pages[0]
		var links []string
		for _, g := range p.Charts[0].Groups {
			links = append(links, g.Timelines)
			for _, b := range g.Bars {
				links = append(links, b.Value.Timelines)
			}
		}
		for _, line := range p.Charts[0].Lines {
			for i, v := range line {
				links = append(links, v.Timelines, p.Sweep.Points[i].Timelines)
			}
		}
		got, want := map[string]bool{}, map[string]bool{}
		for _, l := range slices.DeleteFunc(links, func(l string) bool { return l == "" }) {
			for _, r := range runsOf(t, l) {
				got[r.Command()] = true
			}
		}
		runs := runsOf(t, link+brief)
		for _, r := range runs {
			if r.Get("seed") == runs[0].Get("seed") {
				want[r.Command()] = true
			}
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s: the links are %q: %s", link, links, diff)
		}
	}
}

func TestDefaultExperiment(t *testing.T) {
	start, err := Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff([]string{"Zipfian keys Zipfian skew (theta) 0 0.3 0.6 0.9 1.2 2PL TO OCC"}, outline(&start.First.View)); diff != "" {
		t.Error(diff)
	}
	first, _ := new(coordinator).start(t.Context(), startParams{Link: start.Link}, nil)
	if n := strings.Count(fmt.Sprint(first.Jobs), `"mode":"model"`); len(first.Jobs) != 45 || n != 43 {
		t.Errorf("the model of Raft executes %d of %d runs: want all of 45 but the two that are replayed", n, len(first.Jobs))
	}
}

func TestPeakLoad(t *testing.T) {
	const link = "protocol=2pl&distribution=uniform&keys=4&ops=1&shards=1&replication=none&requests=100&clients=peak&subject-to=p99<2ms"
	c, steps := runSteps(t, link)
	first, last := steps[0], steps[len(steps)-1]
	checkLoadCurveGrows(t, steps[1:len(steps)-1])
	if first.Stage != "Searching for peak load" || first.Fraction != 0 {
		t.Errorf("the first stage is %q, with %v of an unknown total", first.Stage, first.Fraction)
	}
	results := inPool(t, link)
	var want strings.Builder
	if err := reports.WriteCSV(&want, results); err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(want.String(), c.mustDownload(t, "data.csv")); diff != "" {
		t.Error(diff)
	}
	if made, _ := live.ParseLink(last.Link); made.Verdict(results) != live.Same {
		t.Errorf("the digest of %s is not that of the reported runs", last.Link)
	}
	charts := last.View.Pages[0].Charts
	if len(charts) != 6 || charts[0].SVG == "" {
		t.Fatalf("got %d charts, beginning with %q: want two load curves and four metrics", len(charts), charts[0].Title)
	}
	if watched := runsOf(t, charts[2].Groups[0].Bars[0].Value.Timelines); len(watched) != 1 || watched[0].Clients != results[0].Peak.Clients {
		t.Errorf("the timelines are not at the peak of %d clients", results[0].Peak.Clients)
	}
}

func TestReproduction(t *testing.T) {
	const link = "protocol=to&distribution=uniform" + brief
	_, _, made := run(t, link)
	if made.Reproduction != nil {
		t.Errorf("a link without a digest got %q", made.Reproduction.Text)
	}
	for opened, want := range map[string]string{
		made.Link:                         "match the link",
		made.Link + "&clients=3":          "was edited",
		link + "&version=0.4.0&digest=00": "from Interleave 0.4.0",
	} {
		if _, _, last := run(t, opened); !strings.Contains(last.Reproduction.Text, want) {
			t.Errorf("%s: got %q, want %q", opened, last.Reproduction.Text, want)
		}
	}
}

// A result's JSON has only the command line's text, and the downloads must keep that.
func TestFailedRun(t *testing.T) {
	c, _, last := run(t, "protocol=2pl&distribution=uniform&max-virtual-time=1ms"+brief)
	if want := webtext.Browser.Render(message.SettingValue("max-virtual-time", "1ms")); !strings.Contains(fmt.Sprint(last.View.Failures), want) {
		t.Errorf("want %s in %v", want, last.View.Failures)
	}
	if got := last.View.Answer; !strings.Contains(got.Sentence, "failed") || strings.Contains(fmt.Sprint(got.Facts), "passed") || !last.View.Pages[0].Charts[0].Groups[0].Bars[0].Value.Failed {
		t.Errorf("the failure is not marked: %v", got)
	}
	if report := c.mustDownload(t, "report.html"); !strings.Contains(report, "--max-virtual-time") || strings.Contains(report, "“") {
		t.Error("the report lacks the wording of the command line")
	}
}

// The charts of a search offer files that exist, and its answer has the wording of the forms.
func TestSearches(t *testing.T) {
	const settings = "&distribution=uniform&keys=10&ops=2&clients=6&replication=none&requests=30&warmup=0s"
	for link, want := range map[string]string{
		"command=tune&protocol=occ&vary=backoff&budget=40":  "Use `OCC` with “",
		"command=sensitivity&protocol=2pl,occ&vary=clients": "`OCC` overtakes `2PL` with “",
	} {
		c, first, last := run(t, link+settings)
		p := last.View.Pages[0]
		if shown := last.View.Answer.Sentence; first.View.Pages[0].Charts != nil || !strings.Contains(shown, want) {
			t.Errorf("%s: got %q, want %q", link, shown, want)
		}
		if csv := c.mustDownload(t, p.Charts[0].Files[0].Name+".csv"); strings.Count(csv, "\n") < 3 {
			t.Errorf("%s: the chart's data is %q", link, csv)
		}
	}
}

func TestRefusedExperiments(t *testing.T) {
	for _, c := range []struct{ link, want string }{
		{"protocol=2pl&seed=1..1001", "2000"},
		{"command=tune&protocol=2pl&budget=many", `budget: "many" is not allowed`},
		{"command=tune&protocol=2pl&budget=5", "budget: 5 is too small"},
		{"command=tune&protocol=2pl&vary=clients", "clients cannot be tuned"},
		{"command=tune&protocol=2pl&clients=peak", "peak cannot be used with tune"},
		{"protocol=2pl&clients=4&subject-to=p99<5ms", "peak"},
		{"command=sensitivity&protocol=2pl&metric=speed", "metric: "},
		{"command=sensitivity&protocol=2pl&budget=40", "budget is not allowed with command=sensitivity"},
	} {
		if _, err := new(coordinator).start(t.Context(), startParams{Link: c.link}, nil); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got %v, want %q", c.link, err, c.want)
		}
	}
}

// No interval is cut off at the top of its axis, not even one around 0.
func TestScaleCoversIntervals(t *testing.T) {
	for _, values := range [][]stats.Interval{{{Mean: 0, Half: 0.15}}, {{Mean: 0.001}, {Mean: 0, Half: 0.015}}, {{Mean: 0.5, Half: 0.3}}} {
		var e plot.Extent
		for _, v := range values {
			e.Add(result.Interval(v))
		}
		last := values[len(values)-1]
		if s := newValueScale(e, metric.Share, units.Share, true); s.To < last.Mean+last.Half-1e-9 {
			t.Errorf("the axis of %v ends at %v", values, s.To)
		}
	}
}

func TestTheTotalHidesNoStarvedClass(t *testing.T) {
	v := comparisonView(fake.RareClassStarves(`"clients":24`), nil, &timelineLinks{listed: true})
	if !slices.ContainsFunc(v.Pages[0].Charts, func(c chart) bool { return c.Title == "Starvation of long" }) {
		t.Error("the first charts omit the starved class")
	}
	if got := fmt.Sprint(v.Answer.Caveats); strings.Count(got, "of class long is 10") != 1 {
		t.Errorf("the answer is %+v", v.Answer)
	}
}

func TestLinkOfASearchKeepsAFixedDefault(t *testing.T) {
	for command, want := range map[string]bool{"run": false, "tune": true} {
		var c coordinator
		s, err := c.start(t.Context(), startParams{Link: "protocol=occ&backoff-max=100ms&command=" + command + brief}, nil)
		if err != nil {
			t.Fatal(err)
		}
		c.experiment.stop()
		if strings.Contains(s.Link, "backoff-max") != want {
			t.Errorf("the link is %s", s.Link)
		}
	}
}

func TestTimelinesShowTheFailedSeed(t *testing.T) {
	for _, seeds := range []string{"1..3", "auto"} {
		address := "protocol=2pl,occ&distribution=uniform&replication=none&shards=1&requests=50&warmup=10ms&seed=" + seeds
		link, _ := live.ParseLink(address)
		s, runs, err := link.Open()
		if err != nil {
			t.Fatal(err)
		}
		results := inPool(t, address)
		at := slices.IndexFunc(results, func(r *reports.Result) bool { return r.Protocol() == "occ" && r.Settings().Seed == 2 })
		results[at].Verdict = result.VerdictIsolation
		links := newTimelineLinks(s, runs)
		links.record(results)
		conf := &arrange(results).Configurations[0]
		for _, link := range []string{links.ofConfiguration(conf), links.ofOne(runsOfVariants(conf.Variants))} {
			if shown := runsOf(t, link); !slices.ContainsFunc(shown, func(r spec.Run) bool { return r.Protocol == "occ" && r.Get("seed") == "2" }) {
				t.Errorf("seeds %s: %s lacks the failed run", seeds, link)
			}
		}
	}
}
