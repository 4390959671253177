//go:build long

package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/finding"
)

// This test tries each piece of advice in more runs and with several seeds. Not every run gives the advice, but
// whenever a run does, following the advice must help.
func TestAdviceHelpsInOtherRuns(t *testing.T) {
	for _, a := range allAdvice {
		for _, settings := range append(a.more, a.quick) {
			if settings == "" {
				continue
			}
			t.Run(strings.TrimSpace(string(a.kind)+" "+a.phrase), func(t *testing.T) {
				prompted := false
				for _, seed := range []string{"2", "3"} {
					prompted = a.try(t, settings+" seed="+seed) || prompted
				}
				if !prompted {
					t.Errorf("%s does not prompt the advice", settings)
				}
			})
		}
	}
}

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
		if longer := runFlags(t, append(flags, "backoff-max=3s")); r.AbortRatio < 0.5 || raisesThroughput(r, longer) || hasNote(r, finding.ShortBackoff) {
			t.Errorf("%s: %.1f txn/s, and %.1f with a longer backoff; abort rate %.2f, notes %q", settings, r.Throughput, longer.Throughput, r.AbortRatio, r.Notes)
		}
	}
}
