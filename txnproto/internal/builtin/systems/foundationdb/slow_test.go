//go:build slow

package foundationdb_test

import (
	"testing"
	"time"
)

// A new generation does without any one machine, and takes it back when it returns.
func TestRecovery(t *testing.T) {
	const settings = "clients=2 keys=10 ops=2 think=4ms duration=1s rpc-timeout=20ms election-timeout=100ms fault=crash:service="
	for target, wantRecoveries := range map[string]uint64{
		"sequencer": 2, "grv-proxy": 2, "commit-proxy": 2, "resolver": 2, "log2": 2, "controller": 1,
	} {
		r := run(t, settings+target+"@100ms+600ms")
		// Nothing commits until the controller has missed its pings, for two RPC timeouts. Its own crash stops nothing.
		outage := time.Duration(r.Availability.UnavailableNS)
		if outage > 300*time.Millisecond || (outage < 40*time.Millisecond) != (target == "controller") || r.ProtocolExtra["recoveries"] != wantRecoveries {
			t.Errorf("%s: unavailable for %v, counters %v", target, outage, r.ProtocolExtra)
		}
	}
}

func TestWorkloads(t *testing.T) {
	for _, settings := range []string{
		"workload=tpcc replication=quorum", "workload=smallbank replication=none logic=node", "workload=bank pipeline=true",
		"keys=200 scan=0.2 insert=0.1 workload-param=delete=0.1 update=0.6 ops=3 param=resolvers=3",
		"network=five-regions machines=5 replication=quorum",
	} {
		run(t, "clients=6 requests=150 "+settings)
	}
}

// The logs write checkpoints, and one restarts from its own while the others are down.
func TestRestartFromCheckpoint(t *testing.T) {
	r := run(t, "clients=3 keys=100 ops=1 rmw=1 duration=1700ms rpc-timeout=20ms election-timeout=100ms param=commit-batch=0s "+
		"fault=crash:service=log1@1200ms+50ms,crash:service=log2+service=log3@1200ms+400ms")
	if n := r.ProtocolExtra["commit-batches"]; n < 1700 || r.ProtocolExtra["recoveries"] != 2 {
		t.Errorf("counters %v, want two recoveries, and over 1024 batches before the first", r.ProtocolExtra)
	}
}
