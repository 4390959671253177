package changes

import (
	"testing"

	"interleave/reports/analysis/regress"
	"interleave/reports/result"
	"interleave/txnproto/history"
)

// TestUpperBoundInAComparison: "REGRESSION  none" would read as no regression.
func TestUpperBoundInAComparison(t *testing.T) {
	r := &result.Result{Spec: []byte(`{"protocol":"none"}`), Isolation: result.Isolation{Promised: history.NoLevel.String()}}
	if got := [2]string{runName(new(regress.Naming), r), runID(new(regress.Naming), r)}; got != [2]string{"none (no isolation)", "none (upper bound)"} {
		t.Errorf("the run has the name and the JUnit id %q", got)
	}
}
