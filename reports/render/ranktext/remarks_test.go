package ranktext

import (
	"testing"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/result"
)

func TestUnavailability(t *testing.T) {
	// outageUntil returns a run of 3 s whose outage starts at 1 s.
	outageUntil := func(to int64) *result.Result {
		a := &result.Availability{Faults: []result.Fault{{FromNS: 1e9}}, MinOutageNS: 60e6, UnavailableNS: to - 1e9}
		if to > 1e9 {
			a.Outages = []result.Outage{{FromNS: 1e9, ToNS: to}}
		}
		return &result.Result{WarmupNS: 1e9, WindowNS: 2e9, Availability: a}
	}
	none, ended, unended := outageUntil(1e9), outageUntil(2e9), outageUntil(3e9)
	for _, c := range []struct {
		runs []*result.Result
		want string
	}{
		{[]*result.Result{none, {}}, "less than 60.0 ms"},
		{[]*result.Result{none, ended}, "0 to 1.00 s"},
		{[]*result.Result{unended, {}}, "2.00 s, and the outage lasts until the end"},
		{[]*result.Result{ended, unended}, "1.00 s to 2.00 s, and the outage lasts until the end in 1 of 2 runs"},
	} {
		got := Unavailability(&rank.Comparison{Set: &runset.Set{Results: c.runs}})
		if want := "With faults, the unavailable time is " + c.want + "."; len(got) != 1 || got[0] != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
