//go:build long

package sim_test

import (
	"strings"
	"testing"

	steadiness "interleave/reports/analysis/steady"
)

// In each case, doubling 48 or 96 clients gains less than 5%. A closed loop of 384 clients completes about 5,100, 38,000 and
// 7,200 requests per second.
func TestLoadNearTheCapacityGetsEnoughClients(t *testing.T) {
	for settings, sustained := range map[string]bool{
		"protocol=occ keys=500 theta=0.7 rate=5000":    true,
		"protocol=mvto keys=2000 theta=0.5 rate=36055": true,
		"protocol=to keys=300 theta=0.6 rate=9200":     false,
	} {
		r := runWith(t, strings.Fields("distribution=zipfian ops=3 replication=none check=false "+settings)...)
		if steadiness.Of(r).Sustained() != sustained || !sustained && r.Throughput > 7600 {
			t.Errorf("%s: %.0f txn/s with %d clients and outcome %v, want sustained %v", settings, r.Throughput, r.Settings().Clients, r.Outcome(), sustained)
		}
	}
}
