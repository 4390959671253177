package charts

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/overview"
	"interleave/reports/result/fake"
)

func titlesOf(g Group) string {
	var all []string
	for _, c := range g.Charts {
		all = append(all, c.Data.Heads[len(c.Data.Heads)-2].Raw)
	}
	return strings.Join(all, " ")
}

func TestMainHasFourSmallCharts(t *testing.T) {
	for name, want := range map[string]string{ // order: each is tried alone
		"throughput": "throughput abort_ratio latency_p99_ns starved",
		"p99":        "latency_p99_ns throughput abort_ratio starved",
		"starved":    "starved throughput abort_ratio latency_p99_ns",
		"p50":        "latency_p50_ns throughput abort_ratio latency_p99_ns",
	} {
		by, err := overview.RankBy(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, x := range []string{"", "protocol"} {
			runs := runsIn(sweep([]string{"2pl", "to", "occ", "si"}, "ops", []string{"2", "4"}).confs...)
			g := New(by.WithLayout(dimension.Layout{X: x}).ChartOverview(runs)).Main(1)[0]
			if titlesOf(g) != want || x != "" && g.Title != "ops 4" {
				t.Errorf("by %s, the first group %q has %s, want %s", name, g.Title, titlesOf(g), want)
			}
			for _, c := range g.Charts {
				if c.Width() > 305 || c.Height > 206 || c.Legend != nil || !strings.Contains(c.SVG(), `aria-label="`+c.Title) {
					t.Errorf("%s is %v by %v, with %d legend entries", c.Title, c.Width(), c.Height, len(c.Legend))
				}
			}
		}
	}
}

func TestByClass(t *testing.T) {
	g := New(overview.New([]*reports.Result{halfOfHundred("occ", 0)})).ByClass(0)[0]
	if want := "throughput_short latency_p99_ns_short starved_short throughput_long starved_long"; titlesOf(g) != want { // long has no commit, and so no latency
		t.Errorf("got %s, want %s", titlesOf(g), want)
	}
}

func TestTheBestValueOfEachSeriesIsRinged(t *testing.T) {
	ring := regexp.MustCompile(`<path class="range" d="[^"]*a8 8 .*?<title>([^:]*)`)
	for setting, want := range map[string][]string{"mpl": {"a, mpl 1", "b, mpl 2"}, "ops": nil} { // order: each is tried alone
		s := ForPaper(overview.Ranking{}.ChartOverview(fake.TwoProtocols(setting, 20, 90, 40))) // a is flat
		for _, c := range []Chart{s.Main(0)[0].Charts[0], s.All()[0]} {
			var got []string
			for _, m := range ring.FindAllStringSubmatch(c.SVG(), -1) {
				got = append(got, m[1])
			}
			if slices.Sort(got); !slices.Equal(got, want) || slices.ContainsFunc(c.Description().Sentences, isRingNote) != (want != nil) {
				t.Errorf("%s: rings at %q with %q, want %q", setting, got, c.Explanations(), want)
			}
		}
	}
}

func TestAPanelWithoutDeadlinesHasNoEmptyChart(t *testing.T) {
	with, without := fake.WithDeadline("2pl", time.Second, 9000, 9000), fake.Point("2pl", `"deadline":"none"`, 1, 100, 1)
	with.Spec, without.Classes = []byte(`{"protocol":"2pl","deadline":"1s","seed":1}`), halfOfHundred("", 0).Classes
	groups := New(overview.Ranking{}.WithLayout(dimension.Layout{X: "protocol"}).ChartOverview([]*reports.Result{with, without})).Main(0)
	for _, g := range groups {
		for _, c := range g.Charts {
			if cells := c.Data.Rows[0].Cells; cells[len(cells)-2].Raw == "" {
				t.Errorf("%s is empty", c.Label())
			}
		}
	}
	if len(groups) != 2 || !strings.Contains(titlesOf(groups[0]), "missed") || !strings.Contains(titlesOf(groups[1]), "starved") {
		t.Errorf("want the missed share with a deadline, and the starved share without, got %d groups", len(groups))
	}
}

// The lead is largest at the fourth of five values, which an even sample of four skips. The protocols change places.
func TestPanelsHaveTheLargestLeadAndOneOrder(t *testing.T) {
	runs := fake.TwoProtocols("ops", -10, -5, 10, 90, 20)
	for _, r := range runs {
		r.Classes, r.Breakdown[0] = halfOfHundred("", 0).Classes[:1], 1e6
	}
	s := New(overview.Ranking{}.ChartOverview(runs))
	var shown []string
	for _, g := range s.LatencyCDFs() {
		shown = append(shown, g.Title)
	}
	if want := []string{"ops 1", "ops 3", "ops 4", "ops 5"}; !slices.Equal(shown, want) {
		t.Errorf("the CDFs show %q, want %q", shown, want)
	}
	bars := s.Time().Charts
	for _, c := range bars {
		if svg := c.SVG(); strings.Index(svg, ">b<") > strings.Index(svg, ">b, ") || strings.Index(svg, ">b, ") > strings.Index(svg, ">a, ") {
			t.Errorf("%s does not begin with b, which leads in the last column of the table", c.Label())
		}
	}
	if len(bars) != 5 || s.Protocols[0].Name != "b" {
		t.Errorf("got %d breakdowns, and the legend %v", len(bars), s.Protocols)
	}
}
