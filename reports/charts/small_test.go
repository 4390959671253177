package charts

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/internal/analysis/dimension"
	"interleave/internal/testutil/fake"
	"interleave/reports"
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
		by, err := reports.RankBy(name)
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
	g := New(reports.NewOverview([]*reports.Result{halfOfHundred("occ", 0)})).ByClass(0)[0]
	if want := "throughput_short latency_p99_ns_short starved_short throughput_long latency_p99_ns_long starved_long"; titlesOf(g) != want {
		t.Errorf("got %s, want %s", titlesOf(g), want)
	}
}

func TestOnlyDecidedOptimaAreRinged(t *testing.T) {
	ring := regexp.MustCompile(`<path class="range" d="[^"]*a8 8 .*?<title>([^:]*)`)
	for setting, want := range map[string][]string{"mpl": {"b, mpl 2"}, "ops": nil} { // order: each is tried alone
		s := ForPaper(reports.Ranking{}.ChartOverview(fake.TwoProtocols(setting, 20, 90, 40))) // a is flat
		for _, c := range []Chart{s.Main(0)[0].Charts[0], s.All()[0]} {
			var got []string
			for _, m := range ring.FindAllStringSubmatch(c.SVG(), -1) {
				got = append(got, m[1])
			}
			if !slices.Equal(got, want) || slices.ContainsFunc(c.Description().Sentences, isRingNote) != (want != nil) {
				t.Errorf("%s: rings at %q with %q, want %q", setting, got, c.Explanations(), want)
			}
		}
	}
}
