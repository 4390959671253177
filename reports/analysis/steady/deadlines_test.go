package steady

import (
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/result"
)

func TestDeadlineBoundsTheBacklog(t *testing.T) {
	for misses, want := range map[result.Misses]bool{
		{DeadlineNS: 1e9, Abandoned: 500}:                  false,
		{DeadlineNS: 1e9}:                                  true, // no request has reached it yet
		{DeadlineNS: 1e9, Abandoned: 500, Unfinished: 900}: true,
	} {
		r := &result.Result{Committed: 2000, GivenUp: misses.Abandoned, Unfinished: 1000, Misses: &misses, Classes: []result.Class{{Unfinished: 1000, Misses: &misses}}}
		if got := (Backlog{Clients: 10, OpenLoop: true, Old: 800, Growth: 0.01}).grows(r); got != want {
			t.Errorf("with %+v, the backlog grows: %v", misses, got)
		}
	}
}

func TestAbandonedLoadIsNotSustained(t *testing.T) {
	for n, want := range map[uint64]bool{90: true, 110: false} {
		r := &result.Result{Spec: []byte(`{"rate":1000}`), Verdict: result.VerdictOK, WindowNS: 1e9, Committed: 1000 - n, GivenUp: n, Misses: &result.Misses{Abandoned: n}}
		if Of(r).Sustained() != want || !Under(metric.Conjunction{{Metric: result.MissedMetric.Metric}}, r).Sustained() {
			t.Errorf("%d of 1,000 abandoned: %+v", n, Of(r))
		}
	}
}
