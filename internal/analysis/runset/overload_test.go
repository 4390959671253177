package runset

import (
	"testing"

	"interleave/reports/result"
)

func TestFewArrivalsAreNoOverload(t *testing.T) {
	for _, c := range []struct {
		seconds                           int64
		committed, unfinished, turnedAway uint64
		want                              Overload
	}{
		{1, 85, 1, 0, Sustained}, // only 86 of the expected 100 requests arrived
		{1, 85, 15, 0, Saturated},
		{1, 85, 1, 14, Saturated},
		{1, 0, 0, 0, Saturated},
		{100, 8500, 1, 0, Saturated},
	} {
		r := &result.Result{
			Spec: []byte(`{"rate":100}`), Verdict: result.VerdictOK, WindowNS: c.seconds * 1e9,
			Committed: c.committed, Unfinished: c.unfinished, TurnedAway: c.turnedAway,
		}
		if got := OverloadOf(r); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}
