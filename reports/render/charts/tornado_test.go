package charts

import (
	"slices"
	"testing"

	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/draw"
)

func TestLabelsNameSettingsAndValues(t *testing.T) {
	for value, want := range map[string]string{
		"lognormal:2ms,0.3": "fsync ~2.09 ms", // 2 ms × exp(0.3²/2)
		"exp:5µs":           "fsync exp:5µs",
	} {
		a := &sensreport.Alternative{Assumption: sensreport.Assumption{Changes: []sensreport.Change{{Setting: "fsync", Value: value}}}}
		if got := alternativeLabel(a); got != want {
			t.Errorf("%s: got %q, want %q", value, got, want)
		}
	}
}

// extentOfText is a draw.Surface that keeps the texts, and the leftmost and the rightmost place that they reach.
type extentOfText struct {
	shapes
	texts       []string
	left, right float64
}

func (e *extentOfText) Text(x, _, size float64, at draw.Anchor, _, text string) {
	width := draw.TextWidth(text) * size / draw.FontSize
	x -= width * float64(at) / 2
	e.texts, e.left, e.right = append(e.texts, text), min(e.left, x), max(e.right, x+width)
}

func TestTornadoPlotTakesTheWidthOfItsFigure(t *testing.T) {
	changes := []sensreport.Change{{Setting: "clock-skew", Value: "20ms"}, {Setting: "timestamps", Value: "clock"}, {Setting: "clients", Value: "6"}}
	q := sensreport.Question{First: "to", Second: "2pl", Margin: sensreport.Ratio{Value: 2.9}, Alternatives: []sensreport.Alternative{
		{Assumption: sensreport.Assumption{Changes: changes}, Margin: &sensreport.Ratio{Value: 0.75}},
	}}
	c := tornado("sensitivity", &sensreport.Report{}, &q)
	figure, height := c.Figure()
	drawn := extentOfText{shapes: shapes{painted: map[string][]shape{}}}
	figure.Print(&drawn)
	grid := drawn.painted["#d8dee4"]
	if plot := grid[len(grid)-1].corners[0].x - grid[0].corners[0].x; plot < 0.9*c.Width() || height > 100 {
		t.Errorf("the plot is %v wide, in a figure of %v by %v", plot, c.Width(), height)
	}
	if !slices.Contains(drawn.texts, "clock-skew 20ms, timestamps clock, clients 6") || drawn.left < 0 || drawn.right > c.Width() {
		t.Errorf("the texts %q reach from %v to %v", drawn.texts, drawn.left, drawn.right)
	}
}

func TestNoBarPassesTheLastTick(t *testing.T) {
	ratios := []float64{0.01, 0.04, 0.3, 0.69, 0.97, 1, 1.02, 1.4, 1.47, 1.9, 7, 21, 100}
	for _, given := range ratios {
		for _, end := range ratios {
			a := &sensreport.Alternative{Margin: &sensreport.Ratio{Value: end}}
			s := marginScale([]swing{{least: a, greatest: a}}, given, 0, 100)
			if s.From >= s.To || s.Marks[0] > min(given, end, 1) || s.Marks[len(s.Marks)-1] < max(given, end, 1) {
				t.Errorf("a bar from %v to %v has the ticks %v", given, end, s.Marks)
			}
		}
	}
}
