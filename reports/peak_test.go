package reports

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

// loadModel is a system with a capacity in txn/s. Its throughput is 100 txn/s per client at first, and its p99 latency
// is the mean latency times tail.
type loadModel struct{ capacity, tail float64 }

func (m loadModel) at(clients int) result.LoadPoint {
	n := float64(clients)
	throughput := 1 / (1/(100*n) + 1/m.capacity)
	mean := n / throughput * 1e9
	return result.LoadPoint{Clients: clients, Throughput: throughput, MeanNS: int64(mean), P99NS: int64(mean * m.tail)}
}

// peak fabricates five seeds at the load that a search chose. With a condition, the search excluded all higher loads.
func (m loadModel) peak(clients int, condition string) (runs []*Result) {
	peak := result.Peak{Clients: clients, SubjectTo: condition, Shape: result.PeakPlateau, Limit: result.LimitResource, Resource: "CPU"}
	for _, n := range []int{clients / 4, clients / 2, clients, clients + 1} {
		peak.Curve = append(peak.Curve, m.at(n))
	}
	if condition != "" {
		peak.Shape, peak.Curve[3].Excluded = result.PeakBounded, result.LoadCondition
	}
	at := m.at(clients)
	for seed := 1; seed <= 5; seed++ {
		noise := 1 + float64((seed+clients)%5-2)/200
		r := figured(fmt.Sprint(m, clients, seed), at.Throughput*noise, at.Throughput/100, "seed", seed, "clients", clients, "requests", 100*clients)
		r.Latency.MeanNS, r.Latency.P99NS, r.Classes = at.MeanNS, int64(float64(at.P99NS)/noise), []Class{{}}
		r.Confidence.LatencyNS.Half = float64(at.MeanNS) / 100
		r.Command, peak.Command = fmt.Sprint("simulate run --clients ", clients, " --seed ", seed), fmt.Sprint("simulate run --clients peak --seed ", seed)
		runs = append(runs, r.AtPeak(peak))
	}
	return runs
}

func TestComparePeaks(t *testing.T) {
	usual := loadModel{capacity: 10_000, tail: 3}
	edited := func(runs []*Result, edit func(*Result)) []*Result {
		for _, r := range runs {
			edit(r)
		}
		return runs
	}
	const bound = "p99 < 50ms"
	for name, c := range map[string]struct {
		old, new     []*Result
		worse        bool
		want, absent []string
	}{
		"a lower peak at another load": {
			usual.peak(2000, ""), loadModel{8000, 3}.peak(1600, ""), true,
			[]string{"REGRESSION 2pl: throughput reproduce: simulate run --clients peak --seed 1..5", "PEAK CHANGED 2pl: 2,000 → 1,600 clients."},
			[]string{"settings that differ", "Mean latency +"},
		},
		"latency at a higher load is not a regression": {
			usual.peak(2000, ""), loadModel{12_000, 3}.peak(6000, ""), false,
			[]string{"improvement", "loads differ", "they are not compared"},
			[]string{"REGRESSION", "INCONCLUSIVE"},
		},
		"latency at the same load is tested": {
			usual.peak(2000, ""), loadModel{10_000, 6}.peak(2000, ""), true, []string{"REGRESSION 2pl: p99 latency"}, []string{"PEAK CHANGED"},
		},
		"another limit": {
			usual.peak(2000, ""), edited(loadModel{10_001, 3}.peak(2000, ""), func(r *Result) { r.Peak.Resource = "log disk" }), false,
			[]string{"2,000 clients, limit: CPU → log disk."},
			[]string{"not compared"},
		},
		"a lower load on the same curve": { // throughput falls by 15%, on every seed
			usual.peak(66, bound), usual.peak(51, bound), false, []string{"not significant", "uncertainty of its load"}, []string{"REGRESSION"},
		},
		"a higher load on the same curve": {usual.peak(51, bound), usual.peak(66, bound), false, nil, []string{"improvement"}},
		"a longer tail lowers the load": { // the same loads and throughputs as above
			usual.peak(66, bound), loadModel{10_000, 3.3}.peak(51, bound), true, []string{"REGRESSION 2pl: throughput"}, nil,
		},
		"no load meets the condition any more": {
			usual.peak(8, bound), edited(loadModel{10_000, 3.01}.peak(8, bound), func(r *Result) { r.Peak.Shape = result.PeakNone }), true,
			[]string{"FAILED 2pl: no load meets p99 < 50ms"},
			nil,
		},
		"a run of the search fails a check": {
			usual.peak(8, ""), edited(usual.peak(8, ""), func(r *Result) {
				r.Spec, r.Verdict, r.Peak.Shape = []byte(`{"protocol":"2pl","seed":7000}`), VerdictIsolation, result.PeakNone
			}), true,
			[]string{"FAILED 2pl", "reproduce: simulate run --clients 8"},
			[]string{"MISSING", "identical"},
		},
		"a fixed load against a peak": {
			edited(usual.peak(24, ""), func(r *Result) { *r = *r.AtPeak(result.Peak{}); r.Peak = nil }), usual.peak(2000, ""), false,
			[]string{"settings that differ: clients 24 → peak 5 runs", "a fixed load of 24 clients → a peak at 2,000 clients", "loads differ"},
			nil,
		},
	} {
		changes, err := Compare(c.old, c.new, 0.05)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		text := strings.Join(strings.Fields(changes.Text(Width)), " ")
		if changes.Worse != c.worse || changes.Inconclusive {
			t.Errorf("%s: worse %v, inconclusive %v: %s", name, changes.Worse, changes.Inconclusive, text)
		}
		for _, s := range slices.Concat(c.want, c.absent) {
			if want := slices.Contains(c.want, s); strings.Contains(text, s) != want {
				t.Errorf("%s: has %q: %v, want %v: %s", name, s, !want, want, text)
			}
		}
	}
}

func TestLargeLossOnTheSameCurveIsInconclusive(t *testing.T) {
	m := loadModel{10_000, 3}
	changes, err := Compare(m.peak(66, "p99 < 50ms"), m.peak(30, "p99 < 50ms"), 0.05)
	if err != nil {
		t.Fatal(err)
	}
	if text := changes.Text(200); changes.Worse || !changes.Inconclusive || !strings.Contains(text, "Noise in the search") {
		t.Errorf("worse %v, inconclusive %v:\n%s", changes.Worse, changes.Inconclusive, text)
	}
}

// The swept setting follows requests in the spec, so requests would be the first to tell the rows apart.
func TestPeaksArePairedByTheirOwnSettings(t *testing.T) {
	side := func(loads ...int) (runs []*Result) {
		for i, clients := range loads {
			for _, r := range (loadModel{10_000, 3}).peak(clients, "") {
				r.Spec = fmt.Appendf(bytes.Clone(r.Spec[:len(r.Spec)-1]), `,"starvation-attempts":%d}`, i)
				runs = append(runs, r)
			}
		}
		return runs
	}
	changes, err := Compare(side(2000, 2100), side(2200, 2000), 0.05)
	if err != nil || changes.Worse || changes.Different != 10 {
		t.Errorf("error %v, changes %+v", err, changes)
	}
}

func TestPeaksInEveryFormat(t *testing.T) {
	runs := loadModel{10_000, 3}.peak(64, "p99 < 50ms")
	for _, r := range (loadModel{500, 3}).peak(8, "p99 < 50ms") { // its derived requests must not become a column
		r.Spec = bytes.Replace(r.Spec, []byte("2pl"), []byte("occ"), 1)
		runs = append(runs, r)
	}
	var long, wide, bench, table strings.Builder
	for _, err := range []error{WriteCSV(&long, runs), WriteWideCSV(&wide, runs), WriteBenchmark(&bench, runs), WriteTable(&table, runs, Width)} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for text, want := range map[string][]string{
		long.String():  {"2pl,1,ok,run,all,peak_clients,64,\n", "2pl,,,mean,all,peak_clients,64,0\n"},
		bench.String(): {" aborts/attempt 64 clients\n"},
		strings.Join(strings.Fields(table.String()), " "): {"Search for the peak", "64 3,902 0% 16.4 ms 49.2 ms peak", "condition not met"},
	} {
		for _, s := range want {
			if !strings.Contains(text, s) {
				t.Errorf("no %q in\n%s", s, text)
			}
		}
	}
	rows, err := csv.NewReader(strings.NewReader(wide.String())).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for column, want := range map[string]string{"clients": "64", "peak_shape": "bounded", "peak_subject_to": "p99 < 50ms"} {
		if got := rows[1][slices.Index(rows[0], column)]; got != want {
			t.Errorf("wide table: %s is %q, want %q", column, got, want)
		}
	}
}
