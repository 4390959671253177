package reports

import (
	"testing"

	"interleave/txnproto/history"
)

// TestUpperBoundInAComparison: "REGRESSION  none" would read as no regression.
func TestUpperBoundInAComparison(t *testing.T) {
	r := &Result{Spec: []byte(`{"protocol":"none"}`), Isolation: Isolation{Promised: history.NoLevel.String()}}
	if got := [2]string{runName(new(runNames), r), runID(new(runNames), r)}; got != [2]string{"none (no isolation)", "none (upper bound)"} {
		t.Errorf("the run has the name and the JUnit id %q", got)
	}
}
