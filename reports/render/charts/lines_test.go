package charts

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/result/fake"
)

// shapes is a draw.Surface that keeps the corners of what is painted in a colour, or a circle's extreme points.
type shapes struct {
	open    []position
	painted map[string][]shape
}

type shape struct {
	draw.Ink
	corners []position
}

func (s *shapes) Move(x, y float64)      { s.open = append(s.open, position{x, y}) }
func (s *shapes) Line(x, y float64)      { s.Move(x, y) }
func (s *shapes) Close()                 {}
func (s *shapes) Box(_, _, _, _ float64) {}
func (s *shapes) Circle(x, y, r float64) {
	s.open = []position{{x - r, y}, {x, y - r}, {x + r, y}, {x, y + r}}
}
func (s *shapes) Text(_, _, _ float64, _ draw.Anchor, _, _ string) {}
func (s *shapes) Paint(ink draw.Ink) {
	s.painted[ink.Stroke], s.open = append(s.painted[ink.Stroke], shape{ink, s.open}), nil
}

// The markers of these protocols are a circle, a square and a diamond, whose centres are those of their corners.
func TestMarkersThatCoincideKeepTheirPlaceAndSize(t *testing.T) {
	runs := runsIn(sweep([]string{"2pl", "to", "si"}, "clients", []string{"4", "8"}).confs...)
	for _, r := range runs {
		r.Throughput, r.Classes = float64(1000*r.Settings().Clients), halfOfHundred("", 0).Classes[:1]
		r.Latency.P99NS, r.Latency.MeanNS = 1e6, 1e6
	}
	all := New(overview.New(runs)).Selected([]string{"throughput", "latency", "load-curve", "latency-cdf"})
	for _, c := range all {
		s := shapes{painted: map[string][]shape{}}
		c.Canvas.Print(&s)
		for _, colour := range []string{"#0b5394", "#d96a00", "#c0408a"} {
			line, markers := s.painted[colour][0], []box{}
			for _, m := range s.painted[colour][1:] {
				if len(m.corners) != 4 || m.corners[0].x == m.corners[2].x && m.corners[1].x == m.corners[0].x { // an error bar
					continue
				}
				b := box{position: position{(m.corners[0].x + m.corners[2].x) / 2, (m.corners[0].y + m.corners[2].y) / 2}}
				b.halfWidth = max(math.Abs(m.corners[0].x-b.x), math.Abs(m.corners[1].x-b.x))
				isCentre := func(at position) bool { return math.Hypot(at.x-b.x, at.y-b.y) < 1e-6 }
				if c.Kind != "latency-cdf" && !slices.ContainsFunc(line.corners, isCentre) { // A CDF has markers between its steps.
					t.Errorf("%s: the marker at %v is not on the line %v", c.FileName(), b.position, line.corners)
				}
				if b.halfWidth > 4 || m.Fill == "" {
					t.Errorf("%s: the marker %v is large or open", c.FileName(), b)
				}
				markers = append(markers, b)
			}
			if len(markers) == 0 || slices.ContainsFunc(markers, func(b box) bool { return math.Abs(b.halfWidth-markers[0].halfWidth) > 1e-6 }) {
				t.Errorf("%s has the markers %v in %s, want some of one size", c.FileName(), markers, colour)
			}
		}
	}
	if len(all) != 6 {
		t.Errorf("got %d charts, want two of the measures, two load curves and two CDFs", len(all))
	}
}

func TestOnlyThePanelsOfOneFigureShareAnAxis(t *testing.T) {
	var runs []*reports.Result
	for keys, throughput := range []float64{2400, 14000} {
		for ops := range 3 {
			runs = append(runs, fake.Point("2pl", fmt.Sprintf(`"keys":%d,"ops":%d`, 1+keys, 1+ops), 1, throughput, 1))
		}
	}
	highTicks := func(panels string) (counts []int) {
		for _, c := range ForPaper(overview.Ranking{}.WithLayout(dimension.Layout{Panels: panels}).ChartOverview(runs)).Selected([]string{"throughput"}) {
			counts = append(counts, strings.Count(textOf(&c), "15,000"))
		}
		return counts
	}
	if got := fmt.Sprint(highTicks(""), highTicks("keys")); got != "[0 1] [2]" {
		t.Errorf("the figures have the tick 15,000 %s times, want [0 1] apart and [2] as panels", got)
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
			s := New(overview.Ranking{}.WithLayout(dimension.Layout{X: x, YScale: dimension.Log}).ChartOverview(runs))
			if got := s.Throughput(&s.Overview.Scenes[1]).Explanations(); slices.Contains(got, arrowNote) != (half > 1021) {
				t.Errorf("1,021 ± %v along %s: %q", half, x, got)
			}
		}
	}
}
