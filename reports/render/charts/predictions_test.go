package charts

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/percentile"
	"interleave/reports/finding"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/reports/result/note"
)

// measuredCharts returns a line chart, a load curve and a CDF of one protocol, whose measurements have the given notes.
func measuredCharts(t *testing.T, notes ...note.Note) map[string]Chart {
	histogram := percentile.Of(slices.Repeat([]int64{10, 90}, 250)...).Encode() // enough for p50, p90 and p99
	var results []*reports.Result
	for _, clients := range []int{1, 2, 4} {
		pair := fake.Measured("2pl", `"clients":`+itoa(clients), float64(100*clients), float64(90*clients))
		pair[1].AddNotes(notes...)
		for _, r := range pair {
			r.Latency.MeanNS = 50
			r.Classes = []result.Class{{Name: "a", Committed: 500, LatencyHistogram: histogram}}
		}
		results = append(results, pair...)
	}
	byKind := map[string]Chart{}
	for _, c := range New(overview.Ranking{}.ChartOverview(results)).Selected([]string{"throughput", "load-curve", "latency-cdf"}) {
		byKind[c.Kind] = c
	}
	if len(byKind) != 3 {
		t.Fatalf("%d kinds of chart, want 3", len(byKind))
	}
	return byKind
}

func TestOneStyleForEachKind(t *testing.T) {
	for kind, c := range measuredCharts(t) {
		svg := c.SVG()
		solid, dashed, points := strings.Count(svg, `"line d0"`), strings.Count(svg, `"line d1"`), strings.Count(svg, `class="point`)
		if solid != 1 || dashed != 1 || points != 3 {
			t.Errorf("%s: %d solid lines, %d dashed ones and %d markers, want 1, 1 and 3", kind, solid, dashed, points)
		}
		if c.Legend[0].Text != "2PL measured" || c.Legend[1].Text != "2PL predicted" {
			t.Errorf("%s: the legend has %s and %s", kind, c.Legend[0].Text, c.Legend[1].Text)
		}
	}
	bars := New(overview.Ranking{}.ChartOverview(fake.Measured("2pl", `"ops":1`, 100, 90))).Throughput(nil).SVG()
	if filled := strings.Index(bars, `"bar"`); filled < 0 || strings.Index(bars, `"bar hollow d1"`) < filled {
		t.Errorf("want a filled bar, and then a hollow one:\n%s", bars)
	}
}

func TestNotesOfAMeasurementReachItsFigures(t *testing.T) {
	for _, notes := range [][]note.Note{nil, {finding.Note(finding.MachineBusy, note.Args{})}} {
		for kind, c := range measuredCharts(t, notes...) {
			figure, height := c.Figure()
			for _, text := range []string{figure.SVG(c.Width(), height, ""), fmt.Sprint(c.Description().Notes), fmt.Sprint(c.Footnotes())} {
				if strings.Contains(text, "busy CPUs") != (notes != nil) {
					t.Errorf("%s with the notes %v:\n%s", kind, notes, text)
				}
			}
		}
	}
}
