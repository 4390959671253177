package followup

import (
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/reports/result/fake"
)

func TestEqualElections(t *testing.T) {
	withFailovers := func(milliseconds ...time.Duration) *reports.Result {
		a := result.Availability{ElectionTimeoutNS: int64(time.Second)}
		for _, ms := range milliseconds {
			a.Failovers = append(a.Failovers, result.Failover{DurationNS: int64(ms * time.Millisecond)})
		}
		r := fake.Run("a", 100, 3)
		fake.AddFault(r, a)
		return r
	}
	for _, c := range []struct {
		name  string
		runs  []*reports.Result
		equal bool
	}{
		{"another heartbeat", []*reports.Result{withFailovers(1010), withFailovers(1150)}, true},
		{"another timeout", []*reports.Result{withFailovers(1010), withFailovers(1170)}, false},
		{"another order", []*reports.Result{withFailovers(1010, 1800), withFailovers(1790, 1020)}, true},
		{"one more failover", []*reports.Result{withFailovers(1010), withFailovers(1010, 1010)}, false},
		{"no failover", []*reports.Result{withFailovers(), withFailovers(1010)}, false},
		{"a baseline", []*reports.Result{fake.Run("a", 100, 3), withFailovers(1010), withFailovers(1010)}, true},
	} {
		if got := hadEqualElections(c.runs); got != c.equal {
			t.Errorf("%s: %v, want %v", c.name, got, c.equal)
		}
	}
}
