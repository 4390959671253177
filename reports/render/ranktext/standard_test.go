package ranktext

import (
	"strings"
	"testing"
	"time"

	"interleave/reports/analysis/rank"
	"interleave/reports/result"
	"interleave/reports/result/fake"
	"interleave/txnproto"
)

func TestNoLimitIsMetWithoutAResponse(t *testing.T) {
	for want, class := range map[string]result.Class{
		"All p90 latency limits are met.":                      {}, // The mix leaves it out.
		"The p90 latency limit is inconclusive: 2pl (orders).": {Unfinished: 1},
		"Over the p90 latency limit: 2pl (orders).":            {GivenUp: 1},
	} {
		r := fake.Run("digest", 100, 1)
		class.Name = "orders"
		r.Classes = []result.Class{class, {Name: "others", Committed: r.Committed}}
		r.SetStandard(txnproto.Standard{Counts: "orders", Limits: []time.Duration{time.Second}})
		if got := Standard(rank.Arrange(rank.By{}, []*result.Result{r})); !strings.HasSuffix(got, want) {
			t.Errorf("got %q, want it to end with %q", got, want)
		}
	}
}

func TestLateClassesOfAllSeedsAreNamed(t *testing.T) {
	var runs []*result.Result
	for late := range 2 {
		r := fake.Run("digest", 100, 1, "seed", 1+late)
		r.Classes = []result.Class{{Name: "orders", Committed: 50}, {Name: "payments", Committed: 50}}
		r.Classes[late].GivenUp = 50
		r.SetStandard(txnproto.Standard{Counts: "orders", Limits: []time.Duration{time.Second, time.Second}})
		runs = append(runs, r)
	}
	if got, want := Standard(rank.Arrange(rank.By{}, runs)), "limit: 2pl (orders, payments)."; !strings.HasSuffix(got, want) {
		t.Errorf("got %q, want it to end with %q", got, want)
	}
}
