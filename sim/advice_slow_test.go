//go:build slow

package sim_test

import (
	"strings"
	"testing"

	"interleave/internal/base/note"
)

// In these runs most attempts abort, and the backoff is shorter than a round trip. A longer backoff does not raise
// their throughput, so the runs must not advise a longer backoff.
func TestBackoffIsNotAdvisedInVain(t *testing.T) {
	for _, settings := range []string{
		"protocol=spanner pipeline=true workload-param=txn-shards=2 workload-param=remote=0.1 theta=0.6 clients=400 requests=4000 warmup=5s",
		"protocol=occ ops=4 theta=0.9 clients=50 warmup=30s duration=120s",
		"protocol=2pl-waitdie ops=4 theta=0.9 clients=50 warmup=30s duration=120s",
		"protocol=2pl-nowait ops=1 rmw=1 keys=2 clients=100 warmup=30s duration=120s",
	} {
		flags := strings.Fields(worldwide + settings)
		r := runFlags(t, append(flags, "backoff-max=100ms"))
		if longer := runFlags(t, append(flags, "backoff-max=3s")); r.AbortRatio < 0.5 || raisesThroughput(r, longer) || hasNote(r, note.ShortBackoff) {
			t.Errorf("%s: %.1f txn/s, and %.1f with a longer backoff; abort rate %.2f, notes %q", settings, r.Throughput, longer.Throughput, r.AbortRatio, r.Notes)
		}
	}
}
