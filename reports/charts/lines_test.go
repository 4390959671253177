package charts

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"interleave/internal/analysis/dimension"
	"interleave/internal/testutil/fake"
	"interleave/reports"
)

func TestEqualSeriesAreAllVisible(t *testing.T) {
	runs := runsIn(sweep([]string{"2pl", "to"}, "clients", []string{"4", "8"}).confs...)
	for _, r := range runs {
		r.Throughput, r.Classes = float64(1000*r.Settings().Clients), halfOfHundred("", 0).Classes[:1]
		r.Latency.P99NS, r.Latency.MeanNS = 1e6, 1e6
	}
	// A circle and a square both begin at their left edge.
	marker := regexp.MustCompile(`class="point" d="M([\d.]+) ([\d.]+)(.)`)
	for _, c := range New(reports.NewOverview(runs)).Selected([]string{"throughput", "latency", "load-curve", "latency-cdf"}) {
		svg := c.SVG()
		if solid, dashed := strings.Index(svg, "line d0"), strings.Index(svg, "line d1"); solid > dashed || dashed > strings.Index(svg, `"point"`) {
			t.Errorf("%s: want the solid line, the dashed line and then the markers", c.FileName())
		}
		var filled []box
		for _, m := range marker.FindAllStringSubmatch(svg, -1) {
			b := box{halfWidth: 2.8, halfHeight: 2.8}
			b.x, _ = strconv.ParseFloat(m[1], 64)
			b.y, _ = strconv.ParseFloat(m[2], 64)
			if m[3] == "L" { // A square begins at its top.
				b.y += b.halfHeight
			}
			if slices.ContainsFunc(filled, func(other box) bool { return b.overlap(other) > 0 }) {
				t.Errorf("%s: the marker at %v covers another", c.FileName(), b.position)
			}
			filled = append(filled, b)
		}
	}
}

func TestFourLegendEntriesTakeOneRow(t *testing.T) {
	height := func(protocols ...string) float64 {
		_, h := ForPaper(sweep(protocols, "ops", []string{"2", "4"}).Overview).Throughput(nil).Figure()
		return h
	}
	for _, four := range [][]string{{"2pl", "to", "occ", "si"}, {"silo", "tictoc", "mvto", "calvin"}} {
		if got, want := height(four...), height("2pl"); got != want {
			t.Errorf("the figure of %v is %v high, want %v", four, got, want)
		}
	}
}

func TestOpenErrorBarsAreExplained(t *testing.T) {
	for _, half := range []float64{100, 1889} {
		runs := []*reports.Result{fake.Point("2pl", `"ops":1`, 1, 10, 1), fake.Point("2pl", `"ops":2`, 1, 1021, half)}
		for _, x := range []string{"ops", "protocol"} {
			s := New(reports.Ranking{}.WithLayout(dimension.Layout{X: x, YScale: dimension.Log}).ChartOverview(runs))
			if got := s.Throughput(&s.Overview.Scenes[1]).Explanations(); slices.Contains(got, arrowNote) != (half > 1021) {
				t.Errorf("1,021 ± %v along %s: %q", half, x, got)
			}
		}
	}
}
