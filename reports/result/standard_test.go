package result

import (
	"testing"
	"time"

	"interleave/reports/analysis/percentile"
	"interleave/txnproto"
)

func TestRequestsWithoutAResponseExceedALatencyLimit(t *testing.T) {
	aged := func(age time.Duration) string { return percentile.Of(int64(age)).Encode() }
	for _, c := range []struct {
		name  string
		class Class
		met   bool
	}{
		{"10% given up", Class{Committed: 90, GivenUp: 10}, true},
		{"11% given up", Class{Committed: 89, GivenUp: 11}, false},
		{"10% unfinished for too long", Class{Committed: 9, Unfinished: 1, UnfinishedHistogram: aged(2 * time.Second)}, true},
		{"11% unfinished for too long", Class{Committed: 8, Unfinished: 1, UnfinishedHistogram: aged(2 * time.Second)}, false},
		{"unfinished, but still in time", Class{Committed: 8, Unfinished: 1, UnfinishedHistogram: aged(900 * time.Millisecond)}, true},
	} {
		r := Result{Classes: []Class{c.class}}
		r.SetStandard(txnproto.Standard{Limits: []time.Duration{time.Second}})
		if got := !r.Standard.Responses[0].ExceededIn(&r); got != c.met {
			t.Errorf("%s: the limit on p90 is met: %v, want %v", c.name, got, c.met)
		}
	}
}
