package regress_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/regress"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestComparePeaks(t *testing.T) {
	usual := fake.LoadModel{Capacity: 10_000, Tail: 3}
	edited := func(runs []*result.Result, edit func(*result.Result)) []*result.Result {
		for _, r := range runs {
			edit(r)
		}
		return runs
	}
	const bound = "p99 < 50ms"
	for name, c := range map[string]struct {
		old, new     []*result.Result
		worse        bool
		want, absent []string
	}{
		"a lower peak at another load": {
			usual.Peak(2000, ""), fake.LoadModel{Capacity: 8000, Tail: 3}.Peak(1600, ""), true,
			[]string{"REGRESSION 2pl: throughput reproduce: simulate run --clients peak --seed 1..5", "PEAK CHANGED 2pl: 2000 → 1600 clients."},
			[]string{"settings that differ", "Mean latency +"},
		},
		"latency at a higher load is not a regression": {
			usual.Peak(2000, ""), fake.LoadModel{Capacity: 12_000, Tail: 3}.Peak(6000, ""), false,
			[]string{"improvement", "loads differ", "they are not compared"},
			[]string{"REGRESSION", "INCONCLUSIVE"},
		},
		"latency at the same load is tested": {
			usual.Peak(2000, ""), fake.LoadModel{Capacity: 10_000, Tail: 6}.Peak(2000, ""), true, []string{"REGRESSION 2pl: p99 latency"}, []string{"PEAK CHANGED"},
		},
		"another limit": {
			usual.Peak(2000, ""), edited(fake.LoadModel{Capacity: 10_001, Tail: 3}.Peak(2000, ""), func(r *result.Result) { r.Peak.Resource = "log disk" }), false,
			[]string{"2000 clients, limit: CPU → log disk."},
			[]string{"not compared"},
		},
		"a lower load on the same curve": { // throughput falls by 15%, on every seed
			usual.Peak(66, bound), usual.Peak(51, bound), false, []string{"not significant", "uncertainty of its load"}, []string{"REGRESSION"},
		},
		"a higher load on the same curve": {usual.Peak(51, bound), usual.Peak(66, bound), false, nil, []string{"improvement"}},
		"a longer tail lowers the load": { // the same loads and throughputs as above
			usual.Peak(66, bound), fake.LoadModel{Capacity: 10_000, Tail: 3.3}.Peak(51, bound), true, []string{"REGRESSION 2pl: throughput"}, nil,
		},
		"no load meets the condition any more": {
			usual.Peak(8, bound), edited(fake.LoadModel{Capacity: 10_000, Tail: 3.01}.Peak(8, bound), func(r *result.Result) { r.Peak.Shape = result.PeakNone }), true,
			[]string{"FAILED 2pl: no load meets p99 < 50ms"},
			nil,
		},
		"a run of the search fails a check": {
			usual.Peak(8, ""), edited(usual.Peak(8, ""), func(r *result.Result) {
				r.Spec, r.Verdict, r.Peak.Shape = []byte(`{"protocol":"2pl","seed":7000}`), result.VerdictIsolation, result.PeakNone
			}), true,
			[]string{"FAILED 2pl", "reproduce: simulate run --clients 8"},
			[]string{"MISSING", "identical"},
		},
		"a fixed load against a peak": {
			edited(usual.Peak(24, ""), func(r *result.Result) { *r = *r.AtPeak(result.Peak{}); r.Peak = nil }), usual.Peak(2000, ""), false,
			[]string{"settings that differ: clients 24 → peak 5 runs", "a fixed load of 24 clients → a peak at 2000 clients", "loads differ"},
			nil,
		},
	} {
		report, err := regress.Compare(c.old, c.new, regress.Uniform(0.05))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		text := strings.Join(strings.Fields(view(report, layout.ScreenWidth).Text()), " ")
		if report.Worse() != c.worse || report.Inconclusive() {
			t.Errorf("%s: worse %v, inconclusive %v: %s", name, report.Worse(), report.Inconclusive(), text)
		}
		for _, s := range slices.Concat(c.want, c.absent) {
			if want := slices.Contains(c.want, s); strings.Contains(text, s) != want {
				t.Errorf("%s: has %q: %v, want %v: %s", name, s, !want, want, text)
			}
		}
	}
}

func TestLargeLossOnTheSameCurveIsInconclusive(t *testing.T) {
	m := fake.LoadModel{Capacity: 10_000, Tail: 3}
	report, err := regress.Compare(m.Peak(66, "p99 < 50ms"), m.Peak(30, "p99 < 50ms"), regress.Uniform(0.05))
	if err != nil {
		t.Fatal(err)
	}
	if text := view(report, 200).Text(); report.Worse() || !report.Inconclusive() || !strings.Contains(text, "Noise in the search") {
		t.Errorf("worse %v, inconclusive %v:\n%s", report.Worse(), report.Inconclusive(), text)
	}
}

// The swept setting follows requests in the spec, so requests would be the first to tell the rows apart.
func TestPeaksArePairedByTheirOwnSettings(t *testing.T) {
	atLoads := func(loads ...int) (runs []*result.Result) {
		for i, clients := range loads {
			for _, r := range (fake.LoadModel{Capacity: 10_000, Tail: 3}).Peak(clients, "") {
				r.Spec = fmt.Appendf(bytes.Clone(r.Spec[:len(r.Spec)-1]), `,"starvation-attempts":%d}`, i)
				runs = append(runs, r)
			}
		}
		return runs
	}
	report, err := regress.Compare(atLoads(2000, 2100), atLoads(2200, 2000), regress.Uniform(0.05))
	if err != nil || report.Worse() || report.Different != 10 {
		t.Errorf("error %v, changes %+v", err, report)
	}
}
