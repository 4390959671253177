package sim_test

import (
	"slices"
	"testing"
	"time"

	"interleave/reports/result"
)

const failingOracle = "timestamps=oracle think=10ms duration=700ms election-timeout=100ms rpc-timeout=20ms "

// When the timestamp oracle crashes and restarts, the outage must end soon after the restart. The oracle first has to
// log a new range of timestamps. It then serves the next timestamp request that is retransmitted. The protocols differ
// in who asks the oracle: only clients under wound-wait, and also coordinators under si.
func TestOracleCrash(t *testing.T) {
	const down, fsync, timeout = 200 * time.Millisecond, 10 * time.Millisecond, 20 * time.Millisecond
	for _, protocol := range []string{"2pl-woundwait", "si", "percolator"} {
		r := runSettings(t, failingOracle+"service-failover=false log-writes=async fsync=10ms election-timeout=200ms fault=crash:service=oracle@200ms+200ms protocol="+protocol)
		mustBeOK(t, r)
		outages := r.Availability.Outages
		if len(outages) != 1 {
			t.Fatalf("%s: outages %+v, want one", protocol, outages)
		}
		// The upper bound also allows for the first commit after the restart, which needs up to two log writes.
		// These are asynchronous, so that they wait for no others.
		if end, back := time.Duration(outages[0].ToNS), 200*time.Millisecond+down+fsync; end < back || end > back+timeout+5*fsync {
			t.Errorf("%s: the outage ends at %v, and the oracle is back at %v", protocol, end, back)
		}
	}
}

func TestOracleIsNotPartOfAll(t *testing.T) {
	digest := func(plan string) string { return runSettings(t, failingOracle+"protocol=si ops=1 fault="+plan).Digest }
	all := digest("delay=2ms:all@100ms+300ms")
	if all != digest("delay=2ms:nodes+clients/nodes+clients@100ms+300ms") || all == digest("delay=2ms:all+service=oracle@100ms+300ms") {
		t.Error("a delay of all must affect the links of nodes and clients, but not the oracle's")
	}
}

// The progress check must be skipped if a node that executes requests cannot reach a service, such as the timestamp
// oracle. Node n1 has no replica, but executes the client's requests under --logic node. The check still applies if
// the client executes its own requests, or if the client cannot reach n1 either.
func TestProgressNeedsServicesAtExecutingNodes(t *testing.T) {
	const settings = "workload=bank keys=8 clients=1 leaders=b shards=1 replicas=1 machines=2 network=rtt:a=0.1/1;b=1/0.1 " +
		"think=10ms duration=400ms election-timeout=100ms rpc-timeout=20ms "
	for more, want := range map[string]string{
		"protocol=percolator logic=node fault=one-way:n1/service=oracle@200ms":           "skipped",
		"protocol=foundationdb logic=node fault=partition:n1/service=commit-proxy@200ms": "skipped",
		"protocol=percolator fault=one-way:n1/service=oracle@200ms":                      "passed",
		"protocol=percolator logic=node fault=partition:n1/clients+service=oracle@200ms": "passed",
	} {
		r := runSettings(t, settings+more)
		mustBeOK(t, r)
		if !slices.ContainsFunc(r.Checks, func(c result.Check) bool { return c.Name == "progress" && string(c.Status) == want }) {
			t.Errorf("%s: checks %v, want progress %s", more, r.Checks, want)
		}
	}
}
