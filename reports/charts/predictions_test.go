package charts

import (
	"strings"
	"testing"

	"interleave/internal/render/seriesstyle"
	"interleave/internal/testutil/fake"
	"interleave/reports"
)

func TestMeasuredPointsOverAPredictedCurve(t *testing.T) {
	var results []*reports.Result
	for _, ops := range []string{"1", "2", "4"} {
		results = append(results, fake.Measured("2pl", `"ops":`+ops, 100, 90)...)
	}
	s := New(reports.Ranking{}.ChartOverview(results))
	svg := s.Measures()[0].Charts[0].SVG()
	if lines, points := strings.Count(svg, `class="line`), strings.Count(svg, `class="point`); lines != 1 || points != 3 {
		t.Errorf("%d lines and %d points, want 1 and 3:\n%s", lines, points, svg)
	}
	predicted, measured := s.styles["2pl"], s.styles["2pl measured"]
	if seriesstyle.Colour(predicted) != seriesstyle.Colour(measured) || seriesstyle.Line(predicted) == seriesstyle.Line(measured) {
		t.Error("want one colour, and different dashes for the charts that draw both as lines")
	}
}
