//go:build slow

package sim_test

import (
	"testing"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/outcome"
)

// Under OCC at this skew, the slowest requests of the last phase are still retrying when the run ends. A calm phase lets them commit.
func TestLatencyOfTheLastPhaseIsCutOff(t *testing.T) {
	const phases = "protocol=occ replication=quorum distribution=zipfian theta=0.3 phases=a:400ms;c:2s:theta=1.3"
	cut, whole := runFields(t, phases), runFields(t, phases+";d:1500ms")
	if less, more := measured(t, cut, "phase:c", "latency_mean_ns"), measured(t, whole, "phase:c", "latency_mean_ns"); more < 1.1*less {
		t.Fatalf("the mean is %v when it is cut off, and %v otherwise: want a bias", less, more)
	}
	for _, name := range []string{"mean", "p99", "max"} {
		of := func(phase string) metric.Metric {
			m := metric.Latency(name)
			m.Class = metric.PhasePrefix + phase
			return m
		}
		if cut.CensoredBy(of("c")) != outcome.TooShort || cut.CensoredBy(of("a")) != 0 || whole.CensoredBy(of("c")) != 0 {
			t.Errorf("%s: hidden by %v when it is cut off, by %v in the calm phase, and by %v otherwise", name, cut.CensoredBy(of("c")), cut.CensoredBy(of("a")), whole.CensoredBy(of("c")))
		}
	}
	if o := cut.Outcome(); o.Has(outcome.NotSteady) {
		t.Errorf("a planned change has the outcome %v", o)
	}
}
