package runset

import (
	"testing"

	"interleave/reports/result"
)

func TestFewArrived(t *testing.T) {
	for _, c := range []struct {
		seconds                           int64
		committed, unfinished, turnedAway uint64
		want                              bool
	}{
		{1, 85, 1, 0, true}, // only 86 of the expected 100 requests arrived
		{1, 85, 15, 0, false},
		{1, 85, 1, 14, false},
		{1, 0, 0, 0, false},
		{100, 8500, 1, 0, false},
	} {
		r := &result.Result{
			Spec: []byte(`{"rate":100}`), Verdict: result.VerdictOK, WindowNS: c.seconds * 1e9,
			Committed: c.committed, Unfinished: c.unfinished, TurnedAway: c.turnedAway,
		}
		if got := FewArrived(r); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
