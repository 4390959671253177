package summary

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// The means are those of the course walkthrough, and the seeds differ so little that every difference is significant.
func TestCourseConclusions(t *testing.T) {
	var all []*result.Result
	for protocol, points := range map[string][5][4]float64{ // order: the results are sorted below
		"2pl": {{3539, 0, 9.1e6, 0}, {3550, 0, 9.15e6, 0}, {3333, 0.0004, 16.5e6, 0}, {459, 0.336, 206e6, 0.008}, {182, 0.825, 379e6, 0.201}},
		"to":  {{3533, 0.0003, 8.99e6, 0}, {3547, 0.0005, 9.25e6, 0}, {3420, 0.014, 13.1e6, 0}, {818, 0.478, 573e6, 0.029}, {306, 0.698, 1430e6, 0.077}},
		"occ": {{3512, 0.029, 11.5e6, 0}, {3529, 0.03, 11.7e6, 0}, {3204, 0.161, 19.8e6, 0}, {569, 0.639, 709e6, 0.056}, {257, 0.73, 1320e6, 0.117}},
	} {
		for i, values := range points {
			for seed := range 3 {
				for m := range values {
					values[m] *= 1.0001
				}
				all = append(all, fake.WithMetrics(protocol, fmt.Sprintf(`"distribution":"zipfian","theta":%.3g`, 0.3*float64(i)), seed, values, 0.01))
			}
		}
	}
	slices.SortFunc(all, func(x, y *result.Result) int { return strings.Compare(string(x.Spec), string(y.Spec)) })
	for i, want := range []string{
		"Timestamp ordering (to) has the highest throughput for theta 0.6 to 1.2, by up to 1.4×.",
		"Two-phase locking (2pl) has the lowest abort rate for theta 0.6 to 0.9, and timestamp ordering (to) for theta 1.2.",
		"Timestamp ordering (to) has the lowest p99 latency for theta 0.6, and two-phase locking (2pl) for theta 0.9 to 1.2.",
		"Two-phase locking (2pl) has the lowest starved share for theta 0.9, and timestamp ordering (to) for theta 1.2.",
	} {
		if got := rankedSummary(t, rankedBy(t, fake.MainMetrics[i]), all); !strings.Contains(oneLine(got), want) || strings.Contains(got, "add seeds") {
			t.Errorf("want %s in\n%s", want, got)
		}
	}
}

func overviewRun(protocol, promised string, theta float64, rate, half float64) *result.Result {
	return &result.Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,"distribution":"zipfian","theta":%v,"seed":1}`, protocol, theta),
		Verdict: result.VerdictOK, Isolation: result.Isolation{Promised: promised, Found: promised}, Throughput: rate, Committed: 1,
		Confidence: result.Confidence{Batches: 20, Throughput: result.Interval{Mean: rate, Half: half}},
	}
}

// TestOverviewAnswer has the sentence for each kind of comparison.
func TestOverviewAnswer(t *testing.T) {
	run := overviewRun
	const strong, weak = "serializable", "snapshot isolation"
	for want, results := range map[string][]*result.Result{
		"The throughput under two-phase locking (`2pl`) is 500 txn/s.": {run("2pl", strong, 0, 500, 9)},
		"Snapshot isolation (`si`), which is not serializable, has a higher throughput than two-phase locking (`2pl`) in every configuration, by up to 7.0×.": {
			run("2pl", strong, 0, 500, 9), run("si", weak, 0, 700, 9), run("2pl", strong, 1, 100, 9), run("si", weak, 1, 700, 9),
		},
		"Snapshot isolation (`si`) has the highest throughput: 700 txn/s, a lead of 1.4×.": {run("rc", weak, 0, 500, 9), run("si", weak, 0, 700, 9)},
		"Among serializable protocols, optimistic concurrency control (`occ`) has the highest throughput: 500 txn/s, a lead of 1.7×.": {
			run("2pl", strong, 0, 300, 9), run("occ", strong, 0, 500, 9), run("si", weak, 0, 700, 9),
		},
		"No lead in throughput is significant.": {run("2pl", strong, 0, 490, 9), run("occ", strong, 0, 500, 9)},
		"There is too little data to compare the throughput: a confidence interval is missing.": {
			run("2pl", strong, 0, 490, 9), run("occ", strong, 0, 500, stats.NoInterval),
		},
		"Optimistic concurrency control (`occ`) has the highest throughput in every configuration, by up to 1.7×.": {
			run("2pl", strong, 0, 300, 9), run("occ", strong, 0, 500, 9), run("2pl", strong, 1, 30, 9), run("occ", strong, 1, 50, 9),
		},
		"Timestamp ordering (`to`) and multiversion timestamp ordering (`mvto`) share the lead in throughput for theta 0.7 to 1, at times with others.": {
			run("2pl", strong, 0, 500, 9), run("to", strong, 0, 501, 9), run("mvto", strong, 0, 499, 9),
			run("2pl", strong, 0.5, 500, 9), run("to", strong, 0.5, 499, 9), run("mvto", strong, 0.5, 502, 9),
			run("2pl", strong, 0.7, 200, 9), run("to", strong, 0.7, 400, 9), run("mvto", strong, 0.7, 399, 9),
			run("2pl", strong, 0.8, 390, 9), run("to", strong, 0.8, 400, 9), run("mvto", strong, 0.8, 399, 9), run("occ", strong, 0.8, 10, 9),
			run("2pl", strong, 1, 100, 9), run("to", strong, 1, 300, 9), run("mvto", strong, 1, 301, 9),
		},
	} {
		if got := sentencesOf(results)[0]; got != want {
			t.Errorf("%s\nwant %s", got, want)
		}
	}
}

// TestLeadersIncludeTheBest: a group that leads under one setting is not named alone for its neighbour,
// where it is only level with a faster protocol.
func TestLeadersIncludeTheBest(t *testing.T) {
	for _, level := range []int{0, 1} {
		var results []*result.Result
		for theta := range 2 {
			rates := []float64{100, 400, 399, 10}
			if theta == level {
				rates[0] = 410
			}
			for i, protocol := range []string{"2pl", "to", "mvto", "occ"} {
				results = append(results, overviewRun(protocol, "serializable", float64(theta), rates[i], 9))
			}
		}
		got := sentencesOf(results)
		if !strings.HasSuffix(got[0], "at times with others, but in places there is too little data to separate them.") || strings.Contains(got[0], "`2pl`") {
			t.Errorf("2pl is fastest for theta %d: %q", level, got)
		}
	}
}

func TestEveryLeadIsStated(t *testing.T) {
	var results []*result.Result
	for theta, rates := range [][]float64{{100, 400, 399}, {395, 400, 399}, {400, 100, 100}, {100, 400, 100}, {400, 100, 100}, {100, 400, 100}} {
		for i, protocol := range []string{"2pl", "to", "mvto", "occ"} {
			results = append(results, overviewRun(protocol, "serializable", float64(theta), append(rates, 10)[i], 9))
		}
	}
	const want = "Two-phase locking (`2pl`) has the highest throughput in 2 of 6 configurations, and timestamp ordering (`to`) in 2 of 6 configurations."
	if got := sentencesOf(results)[0]; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
}

// TestPairedSeeds: seeds may differ more than protocols do, and the lead is clear all the same.
func TestPairedSeeds(t *testing.T) {
	var all []*result.Result
	for seed, rate := range []float64{100, 900, 400} {
		for i, protocol := range []string{"2pl", "to"} {
			all = append(all, &result.Result{
				Spec: fmt.Appendf(nil, `{"protocol":%q,"seed":%d}`, protocol, seed), Verdict: result.VerdictOK,
				Isolation: result.Isolation{Promised: "serializable"}, Throughput: rate + float64(i*(50+seed)), Committed: 1,
			})
		}
	}
	const want = "Timestamp ordering (`to`) has the highest throughput: 518 txn/s, a lead of 1.1×."
	if got := strings.Join(sentencesOf(all), " "); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// TestSeedsOfSome: where runs are missing, protocols have different numbers of seeds.
func TestSeedsOfSome(t *testing.T) {
	var results []*result.Result
	for i, seeds := range []int{3, 2} {
		for seed := range seeds {
			r := &result.Result{Spec: fmt.Appendf(nil, `{"protocol":"p%d","seed":%d}`, i, seed), Verdict: result.VerdictOK}
			r.SetMissing(make([]string, 1))
			results = append(results, r)
		}
	}
	if got := detailsOf(results).Settings; !strings.HasSuffix(got, "mean of 2 to 3 seeds · 1 of 6 runs missing") {
		t.Errorf("the settings are %s", got)
	}
}

// sentencesOf returns the conclusion of a page, with the names of protocols as the user types them.
func sentencesOf(results []*result.Result) []string {
	return conclusionOf(rank.Compare(rank.ByThroughput, results))
}

func detailsOf(results []*result.Result) Details { return Build(viewOf(results), Page(nil)).Details }
