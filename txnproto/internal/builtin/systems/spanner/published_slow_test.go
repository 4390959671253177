//go:build slow

package spanner_test

import (
	"fmt"
	"math"
	"testing"
)

// table4 returns the mean latency in ms of an experiment of the paper's table 4, on its 75 servers. The log
// write (9 ms, section 5.1: here an fsync and a round trip) and ε (4 ms, section 3) are published. The
// remaining cost, 7.2 ms of cpu-commit, is calibrated on one participant.
func table4(t *testing.T, participants int, cpuCommit string) float64 {
	t.Helper()
	r := mustPass(t, fmt.Sprintf("replication=quorum distribution=uniform machines=75 shards=75 network=0.4ms fsync=8.2ms cpu-commit=%s "+
		"clients=1 think=100ms requests=200 read=0 update=1 ops=%d workload-param=txn-shards=%[2]d", cpuCommit, participants))
	return float64(r.Latency.MeanNS) / 1e6
}

func TestTwoPhaseCommitScalability(t *testing.T) {
	for _, row := range []struct {
		participants    int
		mean, tolerance float64 // ms; the published standard deviation
	}{{1, 17.0, 1.4}, {2, 24.5, 2.5}, {5, 31.5, 6.2}} {
		if got := table4(t, row.participants, "7.2ms"); math.Abs(got-row.mean) > row.tolerance {
			t.Errorf("%d participants: %.1f ms, want %.1f ± %.1f", row.participants, got, row.mean, row.tolerance)
		}
	}
}

// Participants prepare in parallel, so the published growth from two to five needs costs that vary.
func TestSlowestParticipantSetsTheLatency(t *testing.T) {
	const published = 31.5 - 24.5
	if got := table4(t, 5, "exp:7.2ms") - table4(t, 2, "exp:7.2ms"); math.Abs(got-published) > 2.5 {
		t.Errorf("three more participants add %.1f ms, want %.1f ± 2.5", got, published)
	}
}
