//go:build slow

package sim_test

import (
	"testing"

	"interleave/reports"
)

// contended runs 40 clients on skewed keys.
func contended(t *testing.T, protocol, shards string) *reports.Result {
	t.Helper()
	r := runOne(t, specOf(t, "protocol="+protocol, "shards="+shards, "distribution=zipfian", "clients=40", "retry=fixed",
		"replication=quorum", "requests=500")[0])
	mustBeOK(t, r)
	return r
}

// Under heavy contention, ssi keeps at least 40% of the throughput of si, with one shard and with several.
func TestSerializableMakesProgress(t *testing.T) {
	for _, shards := range []string{"1", "2", "3"} {
		t.Run(shards+" shards", func(t *testing.T) {
			si, ssi := contended(t, "si", shards), contended(t, "ssi", shards)
			t.Logf("commits/s: si %.0f, ssi %.0f; ssi-pivot per commit: %.2f", si.Throughput, ssi.Throughput,
				float64(ssi.Aborts["ssi-pivot"])/float64(ssi.Committed))
			if ssi.Throughput < 0.4*si.Throughput {
				t.Errorf("ssi commits %.1f/s, si %.1f/s\nrepeat it: %s", ssi.Throughput, si.Throughput, ssi.Command)
			}
		})
	}
}
