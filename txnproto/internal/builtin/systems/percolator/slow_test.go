//go:build slow

package percolator_test

import (
	"fmt"
	"math"
	"strings"
	"testing"
)

// TestPublishedLatency follows TiDB's measurements of sysbench at 2,000 transactions per second.
func TestPublishedLatency(t *testing.T) {
	const sysbench = "rate=2000 clients=64 read=0 rmw=1 pipeline=true requests=1000 extend=none "
	for _, c := range []struct {
		workload, optimization string
		published              float64
	}{
		{"ops=2 workload-param=txn-shards=2 ", asyncCommit, 0.42},
		{"ops=1 ", onePhase, 0.46},
	} {
		before, after := run(t, sysbench+c.workload), run(t, sysbench+c.workload+c.optimization)
		cut := 1 - float64(after.Latency.MeanNS)/float64(before.Latency.MeanNS)
		t.Logf("%s: %.0f ns, then %.0f ns: %.1f%%", c.optimization, float64(before.Latency.MeanNS), float64(after.Latency.MeanNS), 100*cut)
		if math.Abs(cut-c.published) > 0.1 {
			t.Errorf("%s cuts the mean latency by %.2f, want within 0.1 of %.2f", c.optimization, cut, c.published)
		}
	}
}

func TestWorkloads(t *testing.T) {
	for _, mode := range []string{"", pessimistic, retrying, asyncCommit + onePhase, tidb} {
		for _, workload := range []string{
			"keys=16 ops=3 read=0.3 rmw=0.3 update=0.1 scan=0.1 insert=0.1 workload-param=delete=0.1 pipeline=true logic=node",
			"workload=tpcc workload-param=warehouses=2 network=five-regions machines=5",
			"workload=smallbank",
			"workload=bank keys=10",
		} {
			run(t, mode+workload+" replication=quorum clients=6 requests=150 extend=none")
		}
	}
}

// Runs check tidb only against read committed. Without mixed transactions it must be serializable, also
// when locks and timestamps are lost.
func TestRetryUnderFaults(t *testing.T) {
	for _, fault := range []string{
		"crash:leader0@50ms+300ms", "crash:service=oracle@50ms+100ms", "loss=0.05:all@20ms+300ms", "client-death:c0@50ms+200ms",
	} {
		for seed := range 2 {
			r := run(t, fmt.Sprintf("%s replication=raft duration=3s rpc-timeout=50ms param=lock-ttl=200ms pipeline=%v seed=%d fault=%s",
				tidb+lockingAndReadOnly, seed%2 == 0, seed+1, fault))
			if !strings.HasSuffix(r.Isolation.Found, "serializable") {
				t.Errorf("found %s, want serializable: %s", r.Isolation.Found, r.Command)
			}
		}
	}
}
