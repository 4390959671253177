package ranktext

import (
	"fmt"
	"strings"
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

// run has a throughput and a p99 latency that are known to ±1.
func run(protocol string, ops int, throughput, p99 float64, changes ...func(*result.Result)) *result.Result {
	r := &result.Result{
		Spec:    fmt.Appendf(nil, `{"protocol":%q,"clients":8,"ops":%d,"seed":1}`, protocol, ops),
		Verdict: result.VerdictOK, Isolation: result.Isolation{Promised: "serializable"}, Throughput: throughput, Committed: 1000,
		Latency:    result.Latency{P99NS: int64(p99)},
		Confidence: result.Confidence{Batches: 20, Throughput: result.Interval{Mean: throughput, Half: 1}, P99NS: &result.Interval{Mean: p99, Half: 1}},
	}
	for _, change := range changes {
		change(r)
	}
	return r
}

func TestConclusionAndOverall(t *testing.T) {
	unstable := func(r *result.Result) { r.Evidence().Backlog.Grows = true }
	failed := func(r *result.Result) { r.Verdict = result.VerdictIsolation }
	unisolated := func(r *result.Result) { r.Isolation.Promised = "none" }
	weak := func(r *result.Result) { r.Isolation.Promised = "snapshot-isolation" }
	limited := func(r *result.Result) { r.Peak = &result.Peak{Clients: 8, SubjectTo: "p99 < 50 ms"} }
	atPeak := func(r *result.Result) { r.Peak = &result.Peak{Clients: 8} }
	victim := func(name string) func(*result.Result) {
		return func(r *result.Result) {
			r.Spec = fmt.Appendf(nil, `{"protocol":"2pl","param":{"2pl.victim":%q}}`, name)
		}
	}
	for _, c := range []struct {
		results             []*result.Result
		throughput, overall string
	}{
		{nil, "", ""},
		{
			[]*result.Result{run("silo", 8, 500, 100), run("si", 8, 400, 100, weak), run("silo", 16, 500, 100), run("si", 16, 600, 100, weak)},
			"Snapshot isolation (`si`), which is not serializable, has a higher throughput than Silo for ops 16, by 1.2×, and a lower one for ops 8, by 1.2×.",
			"",
		},
		{
			[]*result.Result{run("silo", 8, 500, 100), run("si", 8, 501, 900, weak), run("rc", 8, 900, 100, weak, unstable)},
			"The best of the weaker protocols shows no significant difference in throughput from Silo.",
			"",
		},
		{
			[]*result.Result{run("silo", 8, 600, 100), run("etcd", 8, 300, 100), run("si", 8, 400, 100, weak)},
			"Among serializable protocols, Silo has the highest throughput: 600 txn/s, a lead of 2.0×.",
			"Among serializable protocols, Silo has the highest throughput",
		},
		{
			[]*result.Result{run("silo", 8, 600, 100, limited)},
			"At peak load with p99 < 50 ms, the throughput under Silo is 600 txn/s.",
			"",
		},
		{
			[]*result.Result{run("2pl", 8, 500, 100), run("to", 8, 800, 300)},
			"Timestamp ordering (`to`) has the highest throughput: 800 txn/s, a lead of 1.6×.",
			"Timestamp ordering has the highest throughput, but two-phase locking has the lowest p99 latency",
		},
		{
			[]*result.Result{run("2pl", 8, 1000, 1000), run("to", 8, 1004, 1010)},
			"The protocols tie in throughput.", "The protocols tie in every metric",
		},
		{
			[]*result.Result{run("2pl", 8, 500, 100), run("to", 8, 500, 100), run("2pl", 16, 500, 100), run("to", 16, 800, 300)},
			"Timestamp ordering (`to`) has the highest throughput for ops 16, by 1.6×.",
			"The best protocol depends on the settings or the metric",
		},
		{
			[]*result.Result{run("2pl", 8, 900, 100), run("to", 8, 600, 200), run("2pl", 16, 900, 100, unstable), run("to", 16, 800, 300)},
			"Among protocols that sustain the load, two-phase locking (`2pl`) has the highest throughput for ops 8, and timestamp ordering (`to`) for ops 16.",
			"Among protocols that sustain the load, the best protocol depends on the settings or the metric",
		},
		{
			[]*result.Result{
				run("etcd", 8, 500, 100), run("calvin", 8, 500, 100), run("silo", 8, 500, 100),
				run("etcd", 16, 900, 100), run("calvin", 16, 600, 900, unstable), run("silo", 16, 500, 900, unstable),
				run("etcd", 32, 900, 900, unstable), run("calvin", 32, 600, 900, unstable), run("silo", 32, 500, 900, unstable),
			},
			"`etcd` has the highest throughput for ops 16; each fails to sustain the load for ops 32.",
			"etcd is the only clear leader, in throughput and p99 latency",
		},
		{
			[]*result.Result{run("silo", 8, 900, 50, failed), run("etcd", 8, 600, 100), run("calvin", 8, 300, 100)},
			"Among protocols that can be ranked, `etcd` has the highest throughput: 600 txn/s, a lead of 2.0×.",
			"Among protocols that can be ranked, etcd has the highest throughput",
		},
		{
			[]*result.Result{run("none", 8, 900, 50, unisolated), run("etcd", 8, 600, 100), run("calvin", 8, 601, 100)},
			"Among serializable protocols, differences in throughput are negligible.",
			"Among serializable protocols, the differences are negligible in every metric",
		},
		{
			[]*result.Result{run("2pl", 8, 900, 100, failed), run("etcd", 8, 600, 200)},
			"The throughput under `etcd` is 600 txn/s.", "",
		},
		{
			[]*result.Result{run("2pl", 8, 900, 100, unstable)},
			"Two-phase locking (`2pl`) fails to sustain the load.", "",
		},
		{
			[]*result.Result{run("none", 8, 900, 50, unisolated, atPeak), run("etcd", 8, 600, 100, atPeak), run("calvin", 8, 570, 200, atPeak)},
			"At peak load among serializable protocols, `etcd` has the highest throughput: 600 txn/s, a lead of 5%.",
			"At peak load among serializable protocols, etcd has the highest throughput and the lowest p99 latency",
		},
		{
			[]*result.Result{run("2pl", 8, 900, 100, victim("oldest")), run("2pl", 8, 900, 200, victim("youngest"))},
			"Under two-phase locking, the values tie in throughput.", "The variants tie in throughput; two-phase locking (victim=oldest) has the lowest p99 latency",
		},
		{
			[]*result.Result{run("etcd", 8, 900, 100), run("calvin", 8, 900, 200), run("silo", 8, 500, 300)},
			"`etcd` and Calvin share the lead in throughput.",
			"etcd and Calvin share the lead in throughput; etcd has the lowest p99 latency",
		},
	} {
		throughput, p99 := rank.Conclude(rank.ByThroughput, c.results), rank.Conclude(rank.ByP99, c.results)
		if got := strings.Join(Headline(throughput), " "); got != c.throughput {
			t.Errorf("%s\nwant %s", got, c.throughput)
		}
		if !throughput.Contested() {
			continue
		}
		if got := (Wording{}).Overall(throughput, p99).String(); got != c.overall {
			t.Errorf("%s\nwant %s", got, c.overall)
		}
	}
}

func TestTooLittleDataIsNamed(t *testing.T) {
	short := func(r *result.Result) {
		fake.Unsteady(r)
		r.Evidence().Backlog.Grows, r.OldestNS = true, 1
	}
	plateau := func(r *result.Result) { r.Peak = &result.Peak{Clients: 8, Shape: result.PeakPlateau} }
	knee := func(r *result.Result) {
		r.Peak = &result.Peak{Clients: 8, Shape: result.PeakKnee, Limit: result.LimitBackoff, Headroom: 0.2}
	}
	for _, c := range []struct {
		results []*result.Result
		want    string
	}{
		{
			[]*result.Result{run("2pl", 8, 1756, 1), run("occ", 8, 1766, 1, short)},
			"~1,766/s There is too little data to compare the throughput: the runs are too short.",
		},
		{
			[]*result.Result{run("2pl", 8, 1225, 1, plateau), run("occ", 8, 1119, 1, knee)},
			"≥1,119/s At peak load, there is too little data to compare the throughput: a peak is only a lower bound. Lower bound: further clients of `occ` mostly wait in backoff, but may add up to 20% to its peak.",
		},
	} {
		conclusion := rank.Conclude(rank.ByThroughput, c.results)
		sentences := Headline(conclusion)
		for _, c := range CaveatsOf(conclusion).Only(finding.LowerBound) {
			sentences = append(sentences, "Lower bound: "+c.Describe(nil)+".")
		}
		if got := ValueText(conclusion.Configurations[0].Variant("occ")) + " " + strings.Join(sentences, " "); got != c.want {
			t.Errorf("%s\nwant %s", got, c.want)
		}
	}
}
