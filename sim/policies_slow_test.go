//go:build slow

package sim_test

import (
	"fmt"
	"math"
	"strings"
	"testing"

	"interleave/reports"
)

// By Cobham's formula, class k of a non-preemptive M/G/1 queue waits for R / ((1-σ[k-1])(1-σ[k])). R = λE[S²]/2 is the
// mean residual service time, and σ[k] the load of the k most urgent classes.
func TestPriorityAdmissionAgreesWithCobham(t *testing.T) {
	for _, queue := range bothQueues {
		for _, load := range []float64{0.3, 0.75} {
			r := runAbandoning(t, fmt.Sprint(oneServer, queue, " cpu-commit=1ms requests=60000 admission-order=priority rate=", 1000*load,
				" classes=c:1:ops=1,update=1;b:1:ops=1,update=1;a:1:ops=1,update=1 priority=a=2,b=1"))
			mustBeOK(t, r)
			for i, k := range r.Classes {
				ahead := float64(2-i) * load / 3
				got, want := float64(k.Latency.MeanNS)/1e6-1, load/2/(1-ahead)/(1-ahead-load/3)
				t.Logf("%s, load %v: %s waits for %.3f ms (formula %.3f)", queue, load, k.Name, got, want)
				if math.Abs(got/want-1) > 0.08 {
					t.Error("want that within 8%")
				}
			}
		}
	}
}

func TestHopelessTimeoutEndsTheRun(t *testing.T) {
	for _, settings := range []string{"attempt-timeout=1us retry=immediate", "attempt-timeout=1us retry=immediate clients=1", "attempt-timeout=100us"} {
		if r := runAbandoning(t, settings); r.Verdict != reports.VerdictLivelocked || !strings.Contains(r.Why, "longer --attempt-timeout") {
			t.Errorf("%s: %s: %s", settings, r.Verdict, r.Why)
		}
	}
}
