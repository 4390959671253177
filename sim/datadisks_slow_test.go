//go:build slow

package sim_test

import (
	"strings"
	"testing"

	"interleave/reports"
)

// The run must detect that virtual time has stopped advancing, and report a livelock. Operations, messages and retries
// take no time here. While a lock's holder waits for its fsync, the other clients would therefore abort and retry
// forever at the same instant.
func TestTimeMustPass(t *testing.T) {
	res := runOne(t, specOf(t, append([]string{"cpu-op=0s", "page-io=0s", "retry=immediate", "clients=9", "keys=10"}, "protocol=2pl-nowait", "replication=none",
		"network=0s", "fsync=1ms", "shards=1", "machines=1", "cpu-commit=0s", "cpu-check=0s", "cpu-message=0s", "cpu-apply=0s", "cpu-step=0s", "distribution=uniform", "requests=50")...)[0])
	if res.Verdict != reports.VerdictLivelocked || !strings.Contains(res.Why, "virtual time stopped advancing") {
		t.Errorf("%s: %s", res.Verdict, res.Why)
	}
}
