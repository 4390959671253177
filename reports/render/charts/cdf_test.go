package charts

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/overview"
	"interleave/reports/result"
)

// halfOfHundred fabricates a run whose class short has the latencies 1 to 50 ns for seed 0, and 51 to 100 ns for seed 1.
// Its class long never commits.
func halfOfHundred(protocol string, seed int64) *reports.Result {
	var latencies []int64
	for i := range int64(50) {
		latencies = append(latencies, 50*seed+i+1)
	}
	starvation := &result.Starvation{Threshold: &result.Threshold{AfterNS: 80}}
	return &reports.Result{
		Spec: fmt.Appendf(nil, `{"protocol":%q,"seed":%d}`, protocol, seed), Verdict: reports.VerdictOK,
		Isolation: result.Isolation{Promised: "serializable"}, Committed: 50, Throughput: 50,
		Classes: []result.Class{
			{
				Name: "short", Committed: 50, Starvation: starvation,
				Latency: result.Latency{MaxNS: latencies[49]}, LatencyHistogram: percentile.Of(latencies...).Encode(),
			},
			{Name: "long", Unfinished: 2, GivenUp: 3, Starvation: starvation, UnfinishedHistogram: percentile.Of(5, 900+seed).Encode()},
		},
	}
}

func TestLatencyCDF(t *testing.T) {
	old := halfOfHundred("to", 0)
	old.Classes[0].LatencyHistogram = ""
	if groups := New(overview.New([]*reports.Result{old})).LatencyCDFs(); groups != nil {
		t.Error("a result without histograms has a chart")
	}
	all := New(overview.New([]*reports.Result{halfOfHundred("occ", 0), halfOfHundred("occ", 1), old})).LatencyCDFs()[0].Charts
	for i, wants := range [][]string{
		{"latency-cdf-short", "occ,short,100,10,25,50,75,90,95,99,,,100,80,0,,", "OCC: p99 99", "late after 80", ">99.9%<", "version 0.7: TO"},
		{"latency-cdf-long", "occ,long,0,,,,,,,,,,,80,4,901,", "OCC: 4 unfinished, the oldest for 901", "Gave up: OCC (class long)", "100% under OCC"},
	} {
		c := &all[i]
		text := fmt.Sprintln(c.FileName(), c.Data.CSV(), c.Footnotes(), c.SVG())
		for _, want := range wants {
			if !strings.Contains(text, want) || strings.Contains(text, "NaN") {
				t.Errorf("want %q in:\n%s", want, text)
			}
		}
	}
}

func TestEachNineOfACDFHasTheSameHeight(t *testing.T) {
	p := newCDFPlot(&Set{view: &rank.View{}}, nil)
	for nines, percent := range []float64{0, 90, 99, 99.9} {
		if got := 3 * (plotBottom - p.heightOf(percent)) / (plotBottom - cdfTop); math.Abs(got-float64(nines)) > 1e-9 {
			t.Errorf("%v%% is at %v thirds of the axis, want %d", percent, got, nines)
		}
	}
}

func TestALinearCDFHasEqualStepsUpTo100Percent(t *testing.T) {
	p := newCDFPlot(&Set{view: &rank.View{Layout: dimension.Layout{YScale: dimension.Linear}}}, nil)
	for _, percent := range []float64{0, 50, 90, 100} {
		if got := 100 * (plotBottom - p.heightOf(percent)) / (plotBottom - cdfTop); math.Abs(got-percent) > 1e-9 {
			t.Errorf("%v%% is at %v%% of the axis", percent, got)
		}
	}
}

func TestUnfinishedRequestsAreShownOnlyIfTheyHideTheTail(t *testing.T) {
	for _, c := range []struct {
		ages []int64
		want bool
	}{{nil, false}, {[]int64{5, 50, 90}, false}, {[]int64{51, 90}, true}, {[]int64{91}, true}} {
		d := distribution{latencies: percentile.Of(slices.Repeat([]int64{90}, 100)...), maxLatency: 90, threshold: 50, unfinished: percentile.Of(c.ages...)}
		if got := d.hidesTail(); got != c.want {
			t.Errorf("ages %v: got %v", c.ages, got)
		}
	}
}
