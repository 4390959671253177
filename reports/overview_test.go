package reports

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
)

func overviewRun(protocol, promised string, theta float64, rate, half float64) *Result {
	return &Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,"distribution":"zipfian","theta":%v,"seed":1}`, protocol, theta),
		Verdict: VerdictOK, Isolation: Isolation{Promised: promised, Found: promised}, Throughput: rate, Committed: 1,
		Confidence: Confidence{Batches: 20, Throughput: Interval{Mean: rate, Half: half}},
	}
}

// TestOverviewAnswer has the sentence for each kind of comparison.
func TestOverviewAnswer(t *testing.T) {
	run := overviewRun
	const strong, weak = "serializable", "snapshot isolation"
	for want, results := range map[string][]*Result{
		"The throughput under two-phase locking (`2pl`) is 500 txn/s.": {run("2pl", strong, 0, 500, 9)},
		"The throughput under two-phase locking (`2pl`) ranges from 100 txn/s to 500 txn/s. " +
			"Snapshot isolation (`si`), which is not serializable, has a higher throughput than two-phase locking (`2pl`) at theta 0 and 1 (by up to 7.0×).": {
			run("2pl", strong, 0, 500, 9), run("si", weak, 0, 700, 9), run("2pl", strong, 1, 100, 9), run("si", weak, 1, 700, 9),
		},
		"Snapshot isolation (`si`) has the highest throughput: 700 txn/s, a lead of 1.4×. All of these protocols are weaker than serializable.": {run("rc", weak, 0, 500, 9), run("si", weak, 0, 700, 9)},
		"Among serializable protocols, optimistic concurrency control (`occ`) has the highest throughput: 500 txn/s, a lead of 1.7×. " +
			"Snapshot isolation (`si`), which is not serializable, has a higher throughput than optimistic concurrency control (`occ`) (by 1.4×).": {
			run("2pl", strong, 0, 300, 9), run("occ", strong, 0, 500, 9), run("si", weak, 0, 700, 9),
		},
		"No lead in throughput is significant.": {run("2pl", strong, 0, 490, 9), run("occ", strong, 0, 500, 9)},
		"Differences in throughput are untested: a confidence interval is missing.": {
			run("2pl", strong, 0, 490, 9), run("occ", strong, 0, 500, stats.NoInterval),
		},
		"Optimistic concurrency control (`occ`) has the highest throughput at theta 0 and 1, by up to 1.7×.": {
			run("2pl", strong, 0, 300, 9), run("occ", strong, 0, 500, 9), run("2pl", strong, 1, 30, 9), run("occ", strong, 1, 50, 9),
		},
		"Timestamp ordering (`to`) and multiversion timestamp ordering (`mvto`) share the lead in throughput at theta 0.7 and 1. " +
			"At 0.8, two-phase locking (`2pl`), timestamp ordering (`to`) and multiversion timestamp ordering (`mvto`) share the lead. " +
			"Up to 0.5, the protocols tie.": {
			run("2pl", strong, 0, 500, 9), run("to", strong, 0, 501, 9), run("mvto", strong, 0, 499, 9),
			run("2pl", strong, 0.5, 500, 9), run("to", strong, 0.5, 499, 9), run("mvto", strong, 0.5, 502, 9),
			run("2pl", strong, 0.7, 200, 9), run("to", strong, 0.7, 400, 9), run("mvto", strong, 0.7, 399, 9),
			run("2pl", strong, 0.8, 390, 9), run("to", strong, 0.8, 400, 9), run("mvto", strong, 0.8, 399, 9), run("occ", strong, 0.8, 10, 9),
			run("2pl", strong, 1, 100, 9), run("to", strong, 1, 300, 9), run("mvto", strong, 1, 301, 9),
		},
	} {
		if got := strings.Join(NewOverview(results).Answer, " "); got != want {
			t.Errorf("%s\nwant %s", got, want)
		}
	}
}

// TestLeadersIncludeTheBest: a group that leads under one setting is not named for its neighbour,
// where it is only level with a faster protocol.
func TestLeadersIncludeTheBest(t *testing.T) {
	for _, level := range []int{0, 1} {
		var results []*Result
		for theta := range 2 {
			rates := []float64{100, 400, 399, 10}
			if theta == level {
				rates[0] = 410
			}
			for i, protocol := range []string{"2pl", "to", "mvto", "occ"} {
				results = append(results, overviewRun(protocol, "serializable", float64(theta), rates[i], 9))
			}
		}
		got := NewOverview(results).Answer
		if len(got) != 2 || !strings.Contains(got[level], "`2pl`") || strings.Contains(got[1-level], "`2pl`") {
			t.Errorf("2pl is fastest for theta %d: %q", level, got)
		}
	}
}

func TestEveryLeadIsStated(t *testing.T) {
	var results []*Result
	for theta, rates := range [][]float64{{100, 400, 399}, {395, 400, 399}, {400, 100, 100}, {100, 400, 100}, {400, 100, 100}, {100, 400, 100}} {
		for i, protocol := range []string{"2pl", "to", "mvto", "occ"} {
			results = append(results, overviewRun(protocol, "serializable", float64(theta), append(rates, 10)[i], 9))
		}
	}
	const want = "Two-phase locking (`2pl`) has the highest throughput at theta 2 and 4 (by up to 4.0×), and timestamp ordering (`to`) at 3 and 5 (by up to 4.0×)."
	if got := NewOverview(results).Answer[0]; got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
}

// TestOverviewOfClasses: the class that starves comes first, and who has the best p99 of all
// requests is not the best for it.
func TestOverviewOfClasses(t *testing.T) {
	run := func(victim string, seed, starved int, p99 int64) *Result {
		return &Result{
			Spec:    fmt.Appendf(nil, `{"protocol":"2pl","param":{"2pl.victim":%q},"seed":%d}`, victim, seed),
			Verdict: VerdictOK, Isolation: Isolation{Promised: "serializable", Found: "serializable"}, Throughput: 500, Committed: 1000,
			Latency: Latency{P99NS: 3e8 - p99/10},
			Classes: []Class{
				{Name: "short", Committed: 900, Latency: Latency{P99NS: 1e6}},
				{Name: "long", Committed: 100, Starved: uint64(starved), Latency: Latency{P99NS: p99}},
			},
		}
	}
	var all []*Result
	for seed := range 3 {
		all = append(all, run("oldest", seed, 40+seed, 9e8), run("youngest", seed, 4+seed, 2e8), run("spare-hit", seed, 3+seed, 4e8))
	}
	o := NewOverview(all)
	const want = "Starvation in class `long`: best with two-phase locking (`2pl`, victim=youngest) at 5.0% and a p99 of 200 ms; " +
		"worst with two-phase locking (`2pl`, victim=oldest) at 41% and a p99 of 900 ms. " +
		"The lowest 2 rates do not differ significantly; p99 latency breaks the tie."
	if got := strings.ReplaceAll(o.Answer[0], layout.NoBreak, " "); got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
	var b strings.Builder
	if err := WriteAnswer(&b, all, Width); err != nil || !strings.Contains(b.String(), "Starvation in class long: best with two-phase locking (2pl, victim=youngest)") {
		t.Errorf("%v: %s", err, &b)
	}
	if k := o.Scenes[0].Entries[0].Class("long"); k == nil || k.P99NS.Mean == 0 || o.Scenes[0].Entries[0].Class("none") != nil {
		t.Errorf("class long is %v", k)
	}
}

// TestPairedSeeds: seeds may differ more than protocols do, and the lead is clear all the same.
func TestPairedSeeds(t *testing.T) {
	var all []*Result
	for seed, rate := range []float64{100, 900, 400} {
		for i, protocol := range []string{"2pl", "to"} {
			all = append(all, &Result{
				Spec: fmt.Appendf(nil, `{"protocol":%q,"seed":%d}`, protocol, seed), Verdict: VerdictOK,
				Isolation: Isolation{Promised: "serializable"}, Throughput: rate + float64(i*(50+seed)), Committed: 1,
			})
		}
	}
	const want = "Timestamp ordering (`to`) has the highest throughput: 518 txn/s, a lead of 1.1×."
	if got := strings.Join(NewOverview(all).Answer, " "); got != want {
		t.Errorf("%s, want %s", got, want)
	}
}

// TestSeedsOfSome: where runs are missing, protocols have different numbers of seeds.
func TestSeedsOfSome(t *testing.T) {
	var results []*Result
	for i, seeds := range []int{3, 2} {
		for seed := range seeds {
			r := &Result{Spec: fmt.Appendf(nil, `{"protocol":"p%d","seed":%d}`, i, seed), Verdict: VerdictOK}
			r.MissOthers(1)
			results = append(results, r)
		}
	}
	if got := NewOverview(results).Settings; !strings.HasSuffix(got, "mean of 2 to 3 seeds · 1 of 6 runs missing") {
		t.Errorf("the settings are %s", got)
	}
}
