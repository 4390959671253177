package charts

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/finding"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

var textElement = regexp.MustCompile(`>([^<]*)</text>`)

// textOf returns the words of an exported figure.
func textOf(c *Chart) string {
	canvas, height := c.Figure()
	var lines []string
	for _, m := range textElement.FindAllStringSubmatch(canvas.SVG(draw.Width, height, ""), -1) {
		lines = append(lines, m[1])
	}
	return strings.Join(lines, " ")
}

// everyKindOfChart returns results with the data for all of Kinds.
func everyKindOfChart() (results []*reports.Result) {
	for _, ops := range []int{4, 16} {
		for _, network := range []string{"lan", "five-regions"} {
			for _, scene := range sweep([]string{"2pl", "occ"}, "clients", []string{"8", "16", "32"}).Overview.Scenes {
				for _, e := range scene.Entries {
					r := *e.Runs[0]
					r.Spec = fmt.Appendf(nil, `{"ops":%d,"network":%q,%s`, ops, network, r.Spec[1:])
					r.Latency.MeanNS = 1e6
					r.Classes = halfOfHundred("", 0).Classes[:1]
					r.Classes[0].AttemptsDone = 100
					results = append(results, &r)
				}
			}
		}
	}
	return results
}

// A caption must name the value of each swept setting, unless the setting varies within the figure.
func TestCaptionsNameTheirSettings(t *testing.T) {
	kinds := map[string]bool{}
	for _, c := range New(overview.New(everyKindOfChart())).All() {
		kinds[c.Kind] = true
		run := c.Data.Rows[0].Runs[0]
		want := []string{"ops " + run.Setting("ops"), "network " + run.Setting("network")}
		if c.AtBestValues() { // Its x-axis is ops.
			want[0] = "the optimal number of clients"
		}
		switch c.Kind {
		case "map": // All settings vary within it.
			want = nil
		case "time", "reasons", "keys", "over-time", "latency-cdf":
			want = append(want, "clients "+run.Setting("clients"))
		}
		for _, setting := range want {
			if text := strings.Join(c.Description().Sentences, " "); !strings.Contains(text, setting) || strings.Contains(textOf(&c), setting) {
				t.Errorf("%s: want %s only in the caption: %s", c.FileName(), setting, text)
			}
		}
	}
	if len(kinds) != len(settingtable.FigureKinds) {
		t.Errorf("only %v of %v were drawn", kinds, settingtable.FigureKinds)
	}
}

func TestEveryFigureMarksAnUnfairRow(t *testing.T) {
	giveUp := func(r *reports.Result) { r.GivenUp, r.Classes[0].GivenUp = 50, 50 }
	gaveUp := func(row Row) bool {
		return slices.ContainsFunc(row.Runs, func(r *reports.Result) bool { return r.GivenUp > 0 })
	}
	for _, l := range []dimension.Layout{{}, {X: "protocol"}, {Panels: "protocol"}, {X: "protocol", Panels: "metric"}} {
		for _, c := range ForPaper(loadSweep(l, giveUp).Overview).All() {
			text, want := textOf(&c), slices.ContainsFunc(c.Data.Rows, gaveUp)
			if strings.Contains(text, "OCC †") != want || slices.Contains(c.Description().Sentences, unfairNote) != want {
				t.Errorf("%s with %+v: want a mark: %v; got %s", c.FileName(), l, want, text)
			}
			if regexp.MustCompile(`2pl|occ|2PL †|Gave up|Error bars`).MatchString(text) {
				t.Errorf("%s with %+v has an identifier, a note or a wrong mark: %s", c.FileName(), l, text)
			}
		}
	}
}

func TestEveryFigureHasTheChosenWidth(t *testing.T) {
	position := regexp.MustCompile(`(?:["\d][ML]| x=")([\d.]+)`)
	for _, l := range []dimension.Layout{{WidthMM: 55}, {WidthMM: 170}, {WidthMM: 55, X: "protocol"}, {WidthMM: 85, Panels: "metric"}} {
		for _, c := range ForPaper(loadSweep(l, func(*reports.Result) {}).Overview).All() {
			canvas, height := c.Figure()
			right, want := 0.0, l.WidthMM*draw.Width/85
			for _, m := range position.FindAllStringSubmatch(canvas.SVG(c.Width(), height, ""), -1) {
				x, _ := strconv.ParseFloat(m[1], 64)
				right = max(right, x)
			}
			if c.Width() != want || right < want-1 || right > want+1 {
				t.Errorf("%s with %+v is %v wide and ends at %v, want %v", c.FileName(), l, c.Width(), right, want)
			}
		}
	}
}

func TestPanelsShareTheTitleOfTheirYAxis(t *testing.T) {
	c := ForPaper(loadSweep(dimension.Layout{Panels: "protocol"}, func(*reports.Result) {}).Overview).All()[0]
	if text := textOf(&c); strings.Count(text, "Throughput") != 1 || strings.Count(c.SVG(), "rotate(-90") != 1 {
		t.Errorf("want one vertical title in: %s", text)
	}
}

func TestEveryFigureHasTheColourOfARow(t *testing.T) {
	runs := loadSweep(dimension.Layout{}, func(*reports.Result) {}).view.Results
	for _, r := range runs {
		r.Row = &result.Row{Name: "Base", Position: 1, Definition: "2pl", Colour: "green"}
		if r.Protocol() == "occ" {
			r.Row = &result.Row{Name: "Ours", Position: 2, Definition: "occ", Colour: "red"}
		}
	}
	green, red := draw.Series(slices.Index(draw.ColourNames, "green")), draw.Series(slices.Index(draw.ColourNames, "red"))
	for _, c := range ForPaper(overview.New(runs)).Selected([]string{"throughput", "aborts", "latency", "load-curve"}) {
		canvas, height := c.Figure()
		var colours []string
		for _, m := range regexp.MustCompile(`<g class="(c\d+)`).FindAllStringSubmatch(canvas.SVG(c.Width(), height, ""), -1) {
			colours = append(colours, m[1])
		}
		if got := slices.Compact(slices.Sorted(slices.Values(colours))); !slices.Equal(got, []string{red, green}) {
			t.Errorf("%s has the colours %v, want %s and %s", c.FileName(), got, red, green)
		}
	}
}

func TestCoincidingPointsAreSetSideBySide(t *testing.T) {
	p := linePlot{x: axis{Scale: draw.UpTo(2, 2, 0, 200)}, y: axis{Scale: draw.UpTo(100, 2, 100, 0)}}
	for _, y := range []float64{50, 51, 80} {
		p.lines = append(p.lines, line{points: []point{{x: 1, y: y}, {x: 2, y: 10 * (y - 50)}}})
	}
	shifted, got := p.spreadMarkers(), ""
	for _, l := range p.lines {
		got += fmt.Sprint(l.points[0].shift, l.points[1].shift, "; ")
	}
	if want := "-4 0; 4 0; 0 0; "; got != want || !shifted {
		t.Errorf("got the shifts %q, want %q", got, want)
	}
}

func TestATimeSeriesHasTheMarkersOfItsLegend(t *testing.T) {
	charts := ForPaper(overview.New(everyKindOfChart())).Selected([]string{"over-time"})
	for _, c := range charts {
		if got, want := strings.Count(c.SVG(), `class="point`), len(c.Legend)*len(staggered(0, 1)); got != want || got == 0 {
			t.Errorf("%s has %d markers, want %d", c.FileName(), got, want)
		}
	}
	if charts == nil {
		t.Error("no time series was drawn")
	}
}

func TestCaptionsGiveNoAdvice(t *testing.T) {
	giveUp := func(r *reports.Result) { r.GivenUp, r.Classes[0].GivenUp = 50, 50 }
	for _, c := range ForPaper(loadSweep(dimension.Layout{}, giveUp).Overview).All() {
		d := c.Description()
		caption, notes := strings.Join(d.Sentences, " "), strings.Join(d.Notes, " ")
		if strings.Contains(caption, "--") || strings.Contains(caption, "Gave up") != strings.Contains(notes, "Gave up") {
			t.Errorf("%s: want no flag, and every critical finding, in: %s", c.FileName(), caption)
		}
	}
}

func TestCaptionsCanBeCited(t *testing.T) {
	runs := []*reports.Result{fake.Point("occ", `"workload":"ycsb","mix":"b"`, 1, 100, 1), fake.Point("2pl", `"workload":"ycsb","mix":"b"`, 1, 9000, 1)}
	runs[0].Version, runs[1].Version = "0.9.0", "0.9.0"
	runs[0].AddNotes(finding.Note(finding.DesignDeparture, note.Args{Protocol: "occ", Detail: "validates per shard"}))
	got := fmt.Sprint(ForPaper(overview.New(runs)).Throughput(nil).Description())
	for _, want := range []string{"simulated", "Interleave 0.9.0", "95% reads", "The model of `occ` validates per shard"} {
		if !strings.Contains(got, want) {
			t.Errorf("no %q in %s", want, got)
		}
	}
}

func TestScenesOfTheCaller(t *testing.T) {
	filtered := sweep([]string{"2pl", "occ"}, "ops", []string{"2", "4"}).Overview
	filtered.Scenes = filtered.Scenes[1:]
	scene := &filtered.Scenes[0]
	scene.Title, scene.Entries = "mine", []overview.Entry{{Name: "own", Runs: scene.Entries[0].Runs}}
	for _, o := range []*overview.Overview{filtered, {Heads: filtered.Heads, Scenes: filtered.Scenes}} {
		c := New(o).All()[0]
		if c.Description().File != "throughput-mine.pdf" || len(c.Data.Rows) != 1 || !strings.Contains(c.Data.CSV(), "4,own,1700,150") {
			t.Errorf("%s has\n%s", c.FileName(), c.Data.CSV())
		}
	}
}
