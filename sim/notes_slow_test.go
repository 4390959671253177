//go:build slow

package sim_test

import (
	"strings"
	"testing"
)

// A run without a steady state gets no confidence interval. An overloaded run also gets a note. A run with crashes
// gets no note, because it is unsteady by design.
func TestUnsteadyRunIsNoted(t *testing.T) {
	const (
		crowd   = "replication=quorum distribution=zipfian clients=2000 ops=1 requests=4000 log-writes=async"
		arrival = "replication=quorum distribution=zipfian rate=3000 requests=1000"
		crashes = "distribution=uniform workload=bank requests=3000 crash=n1@200ms+500ms,n2@1500ms+1s"
	)
	for settings, want := range map[string]string{
		crowd:   "too short to tell whether it is stable", // two requests per client
		arrival: "the arrival rate exceeds the completion rate",
		crashes: "",
	} { // order: the cases are independent
		res := runOne(t, specOf(t, append(strings.Fields(settings), "protocol=2pl")...)[0])
		mustBeOK(t, res)
		if got := strings.Join(res.Notes, "; "); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: notes %q, want %q", settings, got, want)
		}
		if c := res.Confidence; c.Batches == 0 || c.Throughput.Half >= 0 {
			t.Errorf("%s: %.0f ± %.0f commits/s", settings, res.Throughput, c.Throughput.Half)
		}
	}
}
