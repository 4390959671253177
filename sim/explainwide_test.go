package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/render/sequence"
	"interleave/sim"
	"interleave/sim/spec"
)

// The sequence chart draws most of the 40 shards as one, but its counts must include every shard. The coordinator logs
// one entry, and each of the other 39 shards logs two.
func TestExplainFoldsManyShards(t *testing.T) {
	_, charts := explain(t, "protocol=2pl replication=quorum shards=40 ops=40 workload-param=txn-shards=40")
	if n := charts[0].Counts(); n.LogEntries != 1+2*39 || n.LogWrites != 2 {
		t.Errorf("the counts omit the folded shards: %+v", n)
	}
	text := textOf(charts[0])
	for _, want := range []string{"36 other shards", "parallel steps omitted", "log: commit", "read for update (shard "} {
		if !strings.Contains(text, want) || !strings.Contains(sequence.File(charts, false), want) {
			t.Errorf("the text or the SVG lacks %q:\n%s", want, text)
		}
	}
	if got := strings.Count(sequence.File(charts, true), ">log: prepare"); got < 39 {
		t.Errorf("the full chart has %d prepare records, want 39", got)
	}
	if lines := strings.Count(text, "\n"); lines > 120 {
		t.Errorf("the abridged chart has %d lines:\n%s", lines, text)
	}
}

// BenchmarkExplain measures Explain. The time includes the start of the cluster, during which each leader sets up
// state for every other shard.
func BenchmarkExplain(b *testing.B) {
	for _, size := range []string{"100", "1000"} {
		b.Run(size, func(b *testing.B) {
			s := spec.New()
			for _, setting := range [][2]string{{"protocol", "2pl"}, {"replication", "quorum"}, {"ops", size}, {"shards", size}} {
				if err := s.Set(setting[0], setting[1]); err != nil {
					b.Fatal(err)
				}
			}
			runs, err := s.ExpandUncontended()
			if err != nil {
				b.Fatal(err)
			}
			delete(runs[0].WorkloadParam, "txn-shards")
			for b.Loop() {
				charts, err := sim.ExplainAll(b.Context(), runs)
				if err != nil {
					b.Fatal(err)
				}
				textOf(charts[0])
			}
		})
	}
}
