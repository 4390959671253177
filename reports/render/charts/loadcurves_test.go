package charts

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports"
	"interleave/reports/render/draw"
	"interleave/reports/render/overview"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// atLoad fabricates a run with a throughput and a p99 latency in milliseconds. Its mean latency is half of that.
func atLoad(protocol, setting string, load int, throughput, p99 float64) *reports.Result {
	return &reports.Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,%q:%d,"seed":1}`, protocol, setting, load),
		Command: "simulate run --" + setting + " " + itoa(load), Digest: protocol + itoa(load), Verdict: reports.VerdictOK,
		Isolation: result.Isolation{Promised: "serializable"},
		Committed: uint64(throughput), WindowNS: 1e9, Throughput: throughput, Classes: []result.Class{{}},
		Latency:    result.Latency{P99NS: int64(p99 * 1e6), MeanNS: int64(p99 * 5e5)},
		Confidence: result.Confidence{Batches: 20, Throughput: result.Interval{Mean: throughput, Half: throughput / 20}},
	}
}

// atPeak fabricates a run at a peak of 20 clients. Its search also measured 10 and 40 clients.
func atPeak(protocol string, throughput float64, shape result.PeakShape, condition string, above result.LoadExclusion) *reports.Result {
	return atLoad(protocol, "clients", 20, throughput, 8).AtPeak(result.Peak{Clients: 20, Shape: shape, SubjectTo: condition, Curve: []result.LoadPoint{
		{Clients: 10, Throughput: throughput / 2, P99NS: 6e6, MeanNS: 3e6},
		{Clients: 20, Throughput: throughput + 1, P99NS: 9e6, MeanNS: 4e6},
		{Clients: 40, Throughput: throughput + 2, P99NS: 30e6, MeanNS: 15e6, Excluded: above},
	}})
}

// firstCurve returns the first chart of latency against throughput, and its stand-alone picture.
func firstCurve(t *testing.T, runs ...*reports.Result) (Chart, string) {
	t.Helper()
	groups := New(overview.New(runs)).LoadCurves()
	if len(groups) != 1 {
		t.Fatalf("%d panels, want 1", len(groups))
	}
	c := groups[0].Charts[0]
	canvas, height := c.Alone()
	return c, canvas.PrintSVG(draw.Width, height, 85, "")
}

func TestLoadCurves(t *testing.T) {
	saturated, unstable := atLoad("2pl", "rate", 400, 300, 900), atLoad("2pl", "rate", 800, 300, 900)
	unstable.Evidence().Backlog.Grows, unstable.TurnedAway = true, 100
	unsteady, tooShort := atLoad("occ", "clients", 128, 589, 940), atLoad("occ", "clients", 256, 791, 772)
	fake.Unsteady(unsteady)
	tooShort.Evidence().Backlog.Grows, tooShort.OldestNS = true, 1e9
	failed := atLoad("2pl", "clients", 64, 5000, 1)
	failed.Verdict = reports.VerdictIsolation
	for name, c := range map[string]struct {
		runs         []*reports.Result
		file         string
		want, absent []string // in the picture
		rows         []string // in the CSV file
	}{
		"a sweep peaks at its highest throughput": {
			runs: []*reports.Result{atLoad("2pl", "clients", 32, 700, 50), atLoad("2pl", "clients", 4, 500, 5), atLoad("2pl", "clients", 16, 900, 9), failed},
			file: "load-curve-p99", want: []string{">16 clients<", "Rings: highest", "Not shown: 1 load", "log scale"}, absent: []string{"≥", "×"},
			rows: []string{"4,2pl,runs,,,4,500,25,5000000,,2500000,0,2pl4,simulate run --clients 4\n16,2pl,runs,peak,,16,900,", "64,2pl,runs,,failed,"},
		},
		"a sweep that still rises has no peak": {
			runs: []*reports.Result{atLoad("2pl", "clients", 4, 500, 5), atLoad("2pl", "clients", 8, 900, 6)},
			file: "load-curve-p99", want: []string{">≥ 8 clients<"}, absent: []string{"Rings", "log scale"}, rows: []string{"runs,rising,,8,"},
		},
		"an overloaded rate is not the peak": {
			runs: []*reports.Result{atLoad("2pl", "rate", 100, 100, 5), atLoad("2pl", "rate", 200, 200, 9), saturated, unstable},
			file: "load-curve-p99", want: []string{">200/s<", "× saturated, or unstable"}, rows: []string{"runs,,unstable,400,300,"},
		},
		"only a steady load is the peak": {
			runs: []*reports.Result{atLoad("occ", "clients", 8, 477, 81), atLoad("occ", "clients", 32, 466, 921), unsteady, tooShort},
			file: "load-curve-p99", want: []string{">8 clients<", "× too short"}, absent: []string{"unstable", ">128 clients<"},
		},
		"the peak of a search is that of the reported runs": {
			runs: []*reports.Result{atPeak("2pl", 1000, result.PeakPlateau, "", "")},
			file: "load-curve-p99", want: []string{">20 clients<", "measured again on other seeds", "Error bars"},
			rows: []string{"2pl,search,,,20,1001,,9000000,,4000000,,,\n", "2pl,runs,peak,,20,1000,50,8000000,"},
		},
		"a bound is drawn on its own latency": {
			runs: []*reports.Result{atPeak("2pl", 1000, result.PeakBounded, "mean < 5ms", result.LoadCondition)},
			file: "load-curve-mean", want: []string{">mean &lt; 5ms<", "× does not meet mean &lt; 5ms"}, rows: []string{"search,,condition,40,"},
		},
		"a bound on another metric is not drawn": {
			runs: []*reports.Result{atPeak("2pl", 1000, result.PeakBounded, "abort_ratio < 5%", result.LoadCondition)},
			file: "load-curve-p99", want: []string{"× does not meet abort_ratio"}, absent: []string{">abort_ratio"},
		},
		"searches without a peak": {
			runs: []*reports.Result{atPeak("2pl", 1000, result.PeakRising, "", ""), atPeak("occ", 50, result.PeakNone, "", result.LoadFailed)},
			file: "load-curve-p99", want: []string{">≥ 20 clients<", "No peak: OCC", "txn/s, log scale"}, absent: []string{"Rings", ">20 clients<"},
		},
	} {
		chart, svg := firstCurve(t, c.runs...)
		if chart.FileName() != c.file {
			t.Errorf("%s: the first chart is %s, want %s", name, chart.FileName(), c.file)
		}
		for _, text := range slices.Concat(c.want, c.absent) {
			if want := slices.Contains(c.want, text); strings.Contains(svg, text) != want {
				t.Errorf("%s: the picture has %q: %v, want %v", name, text, !want, want)
			}
		}
		for _, row := range c.rows {
			if csv := chart.Data.CSV(); !strings.Contains(csv, row) {
				t.Errorf("%s: no row %q in\n%s", name, row, csv)
			}
		}
	}
}

func TestNoLoadCurveWithoutLoads(t *testing.T) {
	if groups := sweep([]string{"2pl"}, "theta", []string{"0", "1"}).LoadCurves(); groups != nil {
		t.Errorf("a sweep of theta has %d panels", len(groups))
	}
	if groups := New(overview.New([]*reports.Result{atLoad("2pl", "clients", 1, 0, 0), atLoad("2pl", "clients", 2, 0, 0)})).LoadCurves(); groups != nil {
		t.Errorf("runs without commits have %d panels", len(groups))
	}
}

func TestOtherChartsNameThePeakLoad(t *testing.T) {
	c := New(overview.New([]*reports.Result{atPeak("2pl", 1000, result.PeakRising, "", "")})).Throughput(nil)
	if notes := strings.Join(c.Footnotes(), "\n"); !strings.Contains(notes, "Lower bound: 2PL\nEach value is measured at its own peak load") {
		t.Errorf("footnotes: %s", notes)
	}
	if csv := c.Data.CSV(); !strings.HasPrefix(csv, "protocol,load,throughput,") || !strings.Contains(csv, "\n2pl,20,1000,") {
		t.Errorf("data:\n%s", csv)
	}
}

// Eight peaks at one spot, in a corner of the plot, are the hardest case.
func TestLabelsAvoidEachOther(t *testing.T) {
	var l labelPlacer
	centre := position{draw.Width - 50, top + 30}
	l.avoidMarker(centre, ringRadius)
	placed := []box{{centre, ringRadius - 2, ringRadius - 2}}
	for i := range 8 {
		at, _ := l.placeAround("256", centre, ringRadius)
		label := labelBox("256", position{at.x, at.y - labelBaseline})
		if slices.ContainsFunc(placed, func(b box) bool { return b.overlap(label) > 0 }) || label.x+label.halfWidth > draw.Width {
			t.Errorf("label %d at %v covers one of %v, or leaves the plot", i, label, placed)
		}
		placed = append(placed, label)
	}
}
