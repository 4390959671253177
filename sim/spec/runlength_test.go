package spec

import (
	"strings"
	"testing"
)

// Three seeds pool their automatic windows, and every form of a single run preserves that.
func TestRunLength(t *testing.T) {
	for settings, want := range map[string]bool{
		"seed=1": false, "seed=1..2": false, "seed=1..3": true, "seed=4,9,7 warmup=1s": true, "seed=1..3 requests=500 extend=both": true,
		"run-length=pooled": true, "seed=1..3 run-length=single": false, "seed=1..3 version=0.4.0": true,
		"seed=1..3 requests=500": false, "seed=1..3 duration=1s": false, "seed=1..3 workload=queue": false, "seed=1..3 crash=n1@1s": false,
	} {
		run, forms := formsOf(t, settings)
		for from, r := range forms {
			if r.Length().PoolsSeeds() != want || r.Identity() != run.Identity() {
				t.Errorf("%s, from %s: %s, want pooled %t", settings, from, r.Identity(), want)
			}
		}
	}
}

func TestPooledRunLengthNeedsAnAutomaticWindow(t *testing.T) {
	s := New()
	if err := setAll(s, "run-length=pooled requests=500", fromCaller); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Expand(); err == nil || !strings.Contains(err.Error(), "run-length: pooled has no effect") {
		t.Errorf("got %v", err)
	}
	run := firstRun(t, New(), "seed=1..3")
	if run.Requests = 500; strings.Contains(run.Command(), "run-length") {
		t.Errorf("a run of fixed length has the command %s", run.Command())
	}
}
