//go:build long

package sim_test

import (
	"strings"
	"testing"

	"interleave/reports"
)

// Under mvto with 200 clients, transactions repeatedly abort on the same rows, and only a few commit. The
// verdict must mention a near livelock.
func TestNearLivelockIsReported(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=mvto", "replication=none", "logic=node", "network=5ms", "distribution=zipfian", "theta=0.9", "shards=4", "machines=4",
		"clients=200", "requests=8000", "max-virtual-time=2m")[0])
	if r.Verdict != reports.VerdictVirtualTimeBound || !strings.Contains(r.Why, "near livelock") {
		t.Errorf("verdict %s: %s", r.Verdict, r.Why)
	}
}
