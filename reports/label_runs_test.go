package reports

import "testing"

func TestFailureStatesTheTimeLimitOnce(t *testing.T) {
	r := Result{Verdict: VerdictVirtualTimeBound, Why: "reached --max-virtual-time 5s"}
	if got, want := failureLabel(&r), "timed out: reached --max-virtual-time 5s"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
