//go:build long

package sim_test

import (
	"strings"
	"testing"
)

// Validation accepts this deadline, because the rare class has none.
func TestHopelessDeadlineEndsTheRun(t *testing.T) {
	r := runAbandoning(t, "cpus=0 warmup=1s classes=usual:1000000:ops=1;rare:1:ops=1 deadline=usual=1ns")
	if !strings.Contains(r.Why, "longer --deadline") {
		t.Errorf("%s: %s", r.Verdict, r.Why)
	}
}
