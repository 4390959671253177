package charts

import (
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/settingtable"
	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/overview"
	"interleave/reports/result"
)

// loadSweep fabricates runs of 2pl and occ that have a chart of every kind. change alters those of occ with 8 clients.
func loadSweep(l dimension.Layout, change func(*reports.Result)) *Set {
	runs := runsIn(sweep([]string{"2pl", "occ"}, "clients", []string{"4", "8"}).confs...)
	for _, r := range runs {
		r.Latency.MeanNS, r.Classes = 1e6, halfOfHundred("", 0).Classes[:1]
		r.Classes[0].AttemptsDone = 100
		if r.Protocol() == "occ" && r.Settings().Clients == 8 {
			change(r)
		}
	}
	return New(overview.Ranking{}.WithLayout(l).ChartOverview(runs))
}

func TestEveryChartHasTheCaveatsOfItsOwnRuns(t *testing.T) {
	giveUp := func(r *reports.Result) {
		r.GivenUp, r.Classes[0].GivenUp = 50, 50
		r.HottestKeys[0].Aborts += 50
	}
	seen := map[string]bool{}
	for _, l := range []dimension.Layout{{}, {X: "protocol"}, {Panels: "protocol"}, {Panels: "metric"}, {RelativeTo: "2pl"}} {
		for _, c := range loadSweep(l, giveUp).All() {
			want := 0
			for _, row := range c.Data.Rows {
				if slices.ContainsFunc(row.Runs, func(r *reports.Result) bool { return r.GivenUp > 0 }) {
					want, seen[c.Kind] = 1, true
				}
			}
			if got := strings.Join(c.Footnotes(), "\n"); strings.Count(got, "Gave up: OCC") != want {
				t.Errorf("%s with %+v: want the caveat %d times in:\n%s", c.FileName(), l, want, got)
			}
		}
	}
	for _, kind := range settingtable.FigureKinds {
		if !seen[kind] && kind != "map" { // It needs a second setting.
			t.Errorf("no chart of the kind %s shows the run", kind)
		}
	}
}

func isRingNote(text string) bool { return strings.HasPrefix(text, "Rings") }

func TestRatiosToAnUnstableBaseAreLeftOut(t *testing.T) {
	for x, want := range map[string]string{"": "Unstable: OCC; for clients 8", "protocol": "Unstable: OCC"} { // order: each is tried alone
		s := loadSweep(dimension.Layout{X: x, RelativeTo: "occ"}, func(r *reports.Result) { r.Evidence().Backlog.Grows = true })
		c := s.Throughput(&s.Overview.Scenes[1])
		for _, row := range c.Data.Rows {
			if ratio := row.Cells[len(row.Cells)-2].Raw; (ratio == "") != (row.Runs[0].Settings().Clients == 8) {
				t.Errorf("the row %v has the ratio %q", row.Cells, ratio)
			}
		}
		if !slices.Equal(slices.DeleteFunc(c.Footnotes(), isRingNote), []string{want}) || strings.Contains(c.SVG(), "NaN") {
			t.Errorf("got %q below %s", c.Footnotes(), c.SVG())
		}
	}
}

func TestRatiosToAnUnsteadyBaseAreMarked(t *testing.T) {
	c := loadSweep(dimension.Layout{RelativeTo: "occ"}, func(r *reports.Result) { r.Evidence().Drifts = true }).Throughput(nil)
	if marks := strings.Count(c.SVG(), ">~<"); marks != 2 || !slices.Equal(slices.DeleteFunc(c.Footnotes(), isRingNote), []string{"~ not in steady state"}) {
		t.Errorf("got %d marks and %q, want a mark for both protocols and one footnote", marks, c.Footnotes())
	}
}

func TestChartsDoNotDependOnTheLengthOfARun(t *testing.T) {
	short := loadSweep(dimension.Layout{}, func(*reports.Result) {})
	long := loadSweep(dimension.Layout{}, func(r *reports.Result) {
		r.Committed *= 8
		r.HottestKeys = []result.HotKey{{Key: 7, Waits: 8 * 15, Aborts: 8 * 25}}
		r.OverTime = result.OverTime{StepNS: 8e7, Commits: []uint64{8 * 30}, Aborts: []uint64{8 * 20}}
	})
	for i, want := range short.Keys().Charts {
		if got := long.Keys().Charts[i]; got.SVG() != want.SVG() {
			t.Errorf("got %s, want %s", got.SVG(), want.SVG())
		}
	}
	if csv := long.Keys().Data; !strings.Contains(csv.CSV(), "8,occ,7,120,0,200,0.2,0.333") {
		t.Errorf("want the counts and the rates in:\n%s", csv.CSV())
	}
	if row := long.OverTime()[1].Data.Rows[2].Cells; !slices.Contains(row, Cell{"3,000", "240"}) {
		t.Errorf("want 240 commits in 80 ms as 3,000/s in %v", row)
	}
}

func TestHalfWidthOfAShareIsInPoints(t *testing.T) {
	if got := starved.cells(result.Interval{Mean: 0.3, Half: 0.036}, true)[1]; got != (Cell{"3.6 pp", "0.036"}) {
		t.Errorf("got %q", got)
	}
}
