package label

import (
	"testing"

	"interleave/reports/result"
)

func TestFailureStatesTheTimeLimitOnce(t *testing.T) {
	r := result.Result{Verdict: result.VerdictVirtualTimeBound, Why: "reached --max-virtual-time 5s"}
	if got, want := Failure(&r).String(), "timed out: reached --max-virtual-time 5s"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
