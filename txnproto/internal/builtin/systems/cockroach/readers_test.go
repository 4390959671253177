package cockroach_test

import (
	"os"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// Forty clients read and update one row. A read waits for one holder, and an update for the whole queue.
func TestReadsPassQueuedWriters(t *testing.T) {
	const path = "testdata/readers.yaml"
	data, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	s := spec.New()
	if err := s.Load(path, data); err != nil {
		t.Fatal(err)
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil || r.Verdict != reports.VerdictOK {
		t.Fatalf("error %v, result %+v", err, r)
	}
	reads, updates := r.Classes[0], r.Classes[1]
	if 10*reads.Latency.P99NS > updates.Latency.P50NS || reads.Starvation.Late > 0 {
		t.Errorf("%d reads starved; their latency is %+v, and that of updates %+v", reads.Starved, reads.Latency, updates.Latency)
	}
}
