package timelines

import (
	"testing"

	"interleave/reports/result"
)

func TestRunThatKeepsAbortingIsNotTooShort(t *testing.T) {
	r := &result.Result{Verdict: result.VerdictOK, Classes: []result.Class{{Name: "update"}}}
	if whyUnfinished(r) == "" {
		t.Error("no explanation for a run in which no attempt ends")
	}
	r.Classes[0].Aborted = 100
	if why := whyUnfinished(r); why != "" {
		t.Errorf("a run in which all attempts abort: %s", why)
	}
}
