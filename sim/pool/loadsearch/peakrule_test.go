package loadsearch

import (
	"cmp"
	"fmt"
	"strings"
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// want compares the values, separated by spaces, with a text.
func want(t *testing.T, text string, values ...any) {
	t.Helper()
	if got := strings.TrimSuffix(fmt.Sprintln(values...), "\n"); got != text {
		t.Errorf("got %q, want %q", got, text)
	}
}

// curveOf parses points such as "8:100 16:120,error=5,saturated". By default, a point is exact and comes from one run
// that is not short.
func curveOf(text string) (all estimates) {
	for word := range strings.FieldsSeq(text) {
		e := estimate{seeds: 1, commits: 5000}
		fields := strings.Split(word, ",")
		if _, err := fmt.Sscanf(fields[0], "%d:%g", &e.load, &e.throughput); err != nil {
			panic(err)
		}
		targets := map[string]any{
			"error": &e.stdErr, "seeds": &e.seeds, "commits": &e.commits, "pressure": &e.pressure, "busy": &e.utilization, "out": &e.excluded,
			"saturated": &e.saturated, "truncated": &e.truncated, "backoff": &e.backingOff, "undecided": &e.undecided, "borderline": &e.borderline,
		}
		for _, field := range fields[1:] {
			name, value, _ := strings.Cut(field, "=")
			if _, err := fmt.Sscan(cmp.Or(value, "true"), targets[name]); err != nil {
				panic(err)
			}
		}
		all = append(all, e)
	}
	return all
}

// boundary checks that a rule holds if the ? in a curve is replaced by yes, and not if it is replaced by no.
func boundary(t *testing.T, rule func(estimates) bool, curve, yes, no string) {
	t.Helper()
	want(t, "true false", rule(curveOf(strings.ReplaceAll(curve, "?", yes))), rule(curveOf(strings.ReplaceAll(curve, "?", no))))
}

func TestWhenTheLoadIsDoubled(t *testing.T) {
	rises := estimates.rises
	boundary(t, rises, "2:500 4:1000 6:1020 8:?,error=10", "1031", "1030")
	boundary(t, rises, "2:500 4:1000 8:1000,error=?", "43", "42")
	boundary(t, rises, "2:500 4:1000 8:?,error=10,saturated", "1031", "1030")
	boundary(t, rises, "2:500 4:1000 8:?,error=10,backoff", "1051", "1050")
	boundary(t, rises, "2:500 4:1000 8:?,truncated", "1145", "1144") // 1030 / 0.9
	boundary(t, rises, "2:500 4:1000 8:1000,seeds=2,commits=?", "9999", "10000")
	boundary(t, rises, "1:500 2:1000 4:1020 8:?,commits=1", "1031", "1030")
	boundary(t, rises, "2:500 4:1000 8:?,error=10,commits=1", "890", "889")
	boundary(t, rises, "1:100? 2:200,out=condition", ",out=condition", "")
	boundary(t, rises, "1:100,out=?", "condition", "unstable")

	boundary(t, estimates.outOfReach, "?:1,pressure=1", "50001", "50000")
	boundary(t, estimates.outOfReach, "2048:1000 ?:2000", "4096", "4095")
	boundary(t, estimates.outOfReach, "1024:500 2048:1000 4096:?", "1941", "1940")
	boundary(t, estimates.outOfReach, "2500:1000 5000:2000,pressure=?", "0.0249", "0.025")
}

func TestChosenLoad(t *testing.T) {
	first := func(all estimates) bool { return all.chosen(all.best()) == 0 }
	boundary(t, first, "1:? 2:1000,error=5", "980", "979.5")
	boundary(t, first, "1:? 2:1000,error=22", "970", "969.5")
	boundary(t, first, "1:2000? 2:1000", "", ",out=condition")
	boundary(t, func(all estimates) bool { return all.best() == 0 }, "1:? 2:1000,truncated", "900", "899")
}

func TestWhichLoadsGetMoreSeeds(t *testing.T) {
	more := func(all estimates) bool { return all.moreSeeds(all.best()) != nil }
	boundary(t, more, "1:990 2:1000,error=?", "12.1", "12")
	boundary(t, more, "1:500 2:1000,backoff,error=?", "24.1", "24")
	boundary(t, more, "1:1000,error=20,seeds=?", "15", "16")
	boundary(t, more, "1:1000,error=20,commits=?", "35999", "36000")
	boundary(t, more, "1:?,error=13 2:1000", "980", "979")
	boundary(t, more, "1:1000 2:?,error=50", "921", "920")
	boundary(t, more, "1:1000 2:990,error=50?", "", ",out=unstable")
	boundary(t, more, "1:990 2:1000,borderline 4:2000,out=?", "condition", "unstable")
	boundary(t, more, "1:?,borderline 2:1000 4:2000,out=condition", "980", "979")
	boundary(t, more, "100:1000 ?:2000,out=condition,borderline", "125", "126")
	want(t, "[{8 6}]", peakRule{1}.next(curveOf("8:1000,error=20,seeds=3 16:10")))

	endures := func(all estimates) bool { return all.endurance(0) == nil }
	boundary(t, endures, "4:500,commits=? 5:0,out=failed", "90000", "89999")
	boundary(t, endures, "4:500,seeds=? 5:0,out=failed", "128", "127")
	boundary(t, endures, "4:500 5:0,out=?", "unstable", "failed")
	want(t, "[{4 5}]", peakRule{1}.next(curveOf("3:400 4:500 5:0,out=failed")))
	want(t, "1", len(curveOf("3:0,out=failed 4:500 5:0,out=failed").upToFailure()))
}

func TestWhichGapsAreBisected(t *testing.T) {
	smaller := func(all estimates) bool { return all.mayHideSmallerLoad(1, 1) }
	boundary(t, smaller, "100:941 ?:1000", "151", "150")
	boundary(t, smaller, "100:940 ?:1000", "126", "125")
	hides := func(all estimates) bool { return all.mayHidePeak(1, 1) }
	boundary(t, hides, "50:?,error=5 100:1000 200:1000", "979", "980")
	boundary(t, hides, "?:1000 100:1000 200:1000", "80", "79")
	boundary(t, hides, "50:500 100:1000 ?:1000", "126", "125")
	boundary(t, hides, "50:500 100:1000 125:?", "899", "900")
	boundary(t, hides, "50:500 100:1000 125:1000?", ",out=condition", "")
	next := func(curve string) []probe { return peakRule{1}.next(curveOf(curve)) }
	want(t, "[{1 1}] [{6 1}]", next(""), next("3:100"))
	want(t, "[{6 1}]", next("4:500 8:990 16:1000 32:10"))
	want(t, "[{11 1}]", next("7:900 8:990 16:1000 32:10"))
	want(t, "[{23 1}] [{23 1}]", next("15:900 16:1000 32:10"), next("16:1000 32:10"))
	want(t, "[] []", next("7:900 8:990 16:1000,backoff"), next("7:900 8:1000 16:990,backoff"))
	one, five := peakRule{1}.between, peakRule{5}.between
	want(t, "700 180 40 44 0", one(512, 1024), one(128, 256), one(32, 62), one(32, 61), one(4, 5))
	want(t, "15 7 250 1500", five(10, 20), five(5, 10), five(160, 320), five(1000, 3000))
}

func TestShapes(t *testing.T) {
	is := func(shape result.PeakShape) func(estimates) bool {
		return func(all estimates) bool {
			_, got := peakRule{1}.outcome(all)
			return got == shape
		}
	}
	boundary(t, is(result.PeakThrashing), "4:1000 8:?", "899", "900")
	boundary(t, is(result.PeakBounded), "100:1000 ?:1000,out=condition", "149", "150")
	boundary(t, is(result.PeakBounded), "100:1000 110:?,out=condition", "900", "899")
	boundary(t, is(result.PeakBounded), "100:1000 200:?,error=10,out=condition", "1041", "1040")
	boundary(t, is(result.PeakBounded), "100:1000 200:1000,out=condition 400:2000,out=?", "condition", "unstable")
	knee := is(result.PeakKnee)
	boundary(t, knee, "1:500 2:1000 4:1020 8:?,backoff", "1031", "1030")
	boundary(t, knee, "2:500 4:1000 8:?,error=10,backoff", "970", "969")
	boundary(t, knee, "2:500 4:1000 8:1020?", ",truncated", "")
	boundary(t, knee, "2:500 4:1000 8:1020,backoff?", "", ",saturated")
	boundary(t, knee, "2:500 4:1000 8:1020,backoff?", "", ",out=condition")
	boundary(t, knee, "2:500 4:1000 8:1200,out=unstable?", ",undecided", ",backoff")
	boundary(t, knee, "1:? 2:1040,out=unstable,undecided", "1000", "0")
	// The highest load has 1.1 times the chosen throughput, and 1.25 times that at a quarter of the load.
	want(t, "0.375 0", curveOf("1:500 2:880 4:1000 8:1100,truncated").headroom(2), curveOf("1:0").headroom(0))
	want(t, "1.5 0.25", curveOf("1:400 2:800,error=200").headroom(1), curveOf("1:800 2:1000 4:800").headroom(0))
}

// searchOf completes a search whose runs have the results that simulate returns.
func searchOf(t *testing.T, simulate func(spec.Run) *result.Result) result.Peak {
	t.Helper()
	p, err := NewPeak(peakRun(t))
	if err == nil {
		err = Run([]*Search{&p.Search}, executing(simulate))
	}
	if err != nil {
		t.Fatal(err)
	}
	return p.Outcome()
}

func executing(simulate func(spec.Run) *result.Result) Executor {
	return func(runs []spec.Run, _ int) (all []*result.Result, _ error) {
		for _, r := range runs {
			all = append(all, simulate(r))
		}
		return all, nil
	}
}

// The curve approaches 600. The doubling to 32 clients gains 5.9%, and that to 64 gains 3.0%.
func TestSearchStopsAtTheKnee(t *testing.T) {
	peak := searchOf(t, func(r spec.Run) *result.Result {
		n := float64(r.Clients)
		res := measured(600*n/(n+2), 40_000)
		res.Breakdown = result.Breakdown{wire.PartNetwork: 5, wire.PartBackoff: time.Duration(n)}
		res.Latency, res.AbortRatio = result.Latency{MeanNS: 7, P99NS: 9}, 0.5
		return res
	})
	want(t, "knee backoff 64 {1 200 7 9 0.5 }", peak.Shape, peak.Limit, peak.Curve[len(peak.Curve)-1].Clients, peak.Curve[0])
	n := float64(peak.Clients)
	if ceiling := (1 + peak.Headroom) * 600 * n / (n + 2); ceiling < 600 || ceiling > 660 {
		t.Errorf("the headroom allows for %v, want a little over 600", ceiling)
	}
}

// With four clients, only one short run in twenty livelocks, but the longer reported runs often would.
func TestLoadThatLivelocksLateIsNotChosen(t *testing.T) {
	peak := searchOf(t, func(r spec.Run) *result.Result {
		res := measured(150*float64(r.Clients), 2500)
		if r.Clients > 4 || r.Clients == 4 && (r.Seed-firstSeed)%20 == 19 {
			res.Verdict, res.Aborts = result.VerdictLivelocked, map[string]uint64{"ts-order": 1}
		}
		return res
	})
	want(t, "3 thrashing contention 0", peak.Clients, peak.Shape, peak.Limit, peak.Headroom)
}

func TestRunsOfTheSearch(t *testing.T) {
	p, _ := NewPeak(peakRun(t))
	low, _ := p.probeRun(10, 0)
	high, err := p.probeRun(200, 2)
	want(t, "1000 1200 50ms 7000000000003 <nil>", low.Requests, high.Requests, high.Warmup, uint64(high.Seed), err)
	want(t, "0s true", high.Duration, high.Precision == 0)
}
