package sim_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
)

// Independent reads take one round trip together, however many shards they are on.
func TestPipeline(t *testing.T) {
	const oneWay = 10 * time.Millisecond
	for _, logic := range []string{"client", "node"} {
		r := runWith(t, "logic="+logic, "pipeline=true", "protocol=si", "clients=1", "requests=50", "network=10ms", "shards=4", "replicas=1",
			"machines=4", "rmw=0", "read=1", "distribution=uniform")
		ways := int64(2 * oneWay) // one round trip
		if logic == "node" {
			ways *= 2 // one round trip for the request, and one for the reads
		}
		if got := r.Latency.P50NS; got < ways || got > ways+int64(time.Millisecond) {
			t.Errorf("%s: ten reads take %v, want %v", logic, time.Duration(got), time.Duration(ways))
		}
	}
}

// Pipelined operations wait at several shards at once, and some are rejected while others are in flight.
// The isolation level must still hold.
func TestPipelinePreservesIsolation(t *testing.T) {
	for _, protocol := range []string{"2pl", "2pl param=2pl.detect=probe", "2pl-basic", "2pl-woundwait", "2pl-waitdie", "mv2pl", "occ", "ssi", "to", "mvto", "calvin"} {
		settings := strings.Fields("protocol=" + protocol)
		r := runWith(t, append(settings, "pipeline=true", "keys=50", "ops=5", "clients=12", "warmup=0s", "requests=100", "distribution=uniform")...)
		if r.Verdict != reports.VerdictOK || r.Committed < 100 {
			t.Errorf("%s: %s %s, %d committed", protocol, r.Verdict, r.Why, r.Committed)
		}
	}
}

// A pipelined New-Order reads its rows together, and sends its writes together. It must take much less time than
// without pipelining, and TPC-C's consistency conditions must still hold.
func TestPipelineOfTPCC(t *testing.T) {
	for _, protocol := range []string{"2pl", "occ", "calvin"} {
		mean := map[string]int64{}
		for _, pipeline := range []string{"false", "true"} {
			r := runWith(t, "pipeline="+pipeline, "protocol="+protocol, "logic=client", "workload=tpcc", "clients=4", "requests=50", "warmup=0s", "network=2ms", "workload-param=warehouses=1")
			if r.Verdict != reports.VerdictOK {
				t.Errorf("%s, pipeline %s: %s %s", protocol, pipeline, r.Verdict, r.Why)
			}
			mean[pipeline] = r.Latency.MeanNS
		}
		if mean["true"] > mean["false"]*3/4 {
			t.Errorf("%s: takes %v, and %v with pipelining", protocol, time.Duration(mean["false"]), time.Duration(mean["true"]))
		}
	}
}
