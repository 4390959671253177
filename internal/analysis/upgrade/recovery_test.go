package upgrade

import (
	"testing"

	"interleave/reports/result"
)

func TestEarlierResultsGetAVerdict(t *testing.T) {
	loss := func(cause string) result.Availability {
		return result.Availability{Baseline: 500, LastingLoss: &result.LastingLoss{Cause: cause}}
	}
	for _, c := range []struct {
		stored  result.Availability
		verdict result.Recovery
		reason  result.LossReason
	}{
		{result.Availability{}, result.NoBaseline, ""},
		{result.Availability{Baseline: 500, RecoveryNS: new(int64)}, result.Recovered, ""},
		{loss("the system collapsed: 600 requests are in progress"), result.Collapsed, ""},
		{loss("the system thrashes while the fault lasts: 600 requests are in progress"), result.Overloaded, result.LastingFault},
		{loss("leaders did not move back: n2 leads 2 shards instead of 1"), result.StillDegraded, result.DisplacedLeaders},
		{result.Availability{Backlog: &result.Backlog{Verdict: result.Overloaded}}, result.Overloaded, result.ExcessLoad},
		{result.Availability{Backlog: &result.Backlog{Verdict: result.Collapsed, Spontaneous: true}}, result.Collapsed, result.Chance},
	} {
		c.stored.Faults = []result.Fault{{FromNS: 1e9, ToNS: 2e9}}
		r := Result(&result.Result{Version: "0.9.0", WindowNS: 5e9, Availability: &c.stored})
		if r.RecoveryVerdict() != c.verdict || r.Availability.Reason != c.reason || c.stored.Verdict != "" {
			t.Errorf("%+v became %+v, want a copy with %q and %q", c.stored, r.Availability, c.verdict, c.reason)
		}
	}
}
