package leaderless_test

import (
	"math"
	"slices"
	"strings"
	"testing"
)

// Saturated replicas must not let a hot row's chain of executions fall behind. Its claims would be charged to every request.
func TestJanusIsSteadyOnHotRows(t *testing.T) {
	const settings = "protocol=janus distribution=zipfian theta=0.99 keys=1000 ops=4 cpus=1 requests=600 "
	early, late := run(t, settings+"warmup=20ms"), run(t, settings+"warmup=400ms")
	if math.Abs(late.Throughput/early.Throughput-1) > 0.05 {
		t.Errorf("%.0f/s at first, and %.0f/s later: want the same", early.Throughput, late.Throughput)
	}
}

// On four nodes, n3 has a replica of all three shards, and the others of two. Its disk reads a row for every request, which takes
// 1 ms. A pre-accept needs no disk.
func TestSlowestReplicaPacesJanus(t *testing.T) {
	r := run(t, "protocol=janus nodes=4 ops=1 read=1 page-io=1ms data-disks=1 warmup=200ms duration=2s")
	if math.Abs(r.Throughput/1000-1) > 0.03 {
		t.Errorf("%.0f/s, want 1,000/s", r.Throughput)
	}
}

// Of seven nodes, n5 has three replicas and the others two. TAPIR's fast quorum can do without it, and Janus's cannot.
func TestOverloadedReplicaIsNamed(t *testing.T) {
	for protocol, fallsBehind := range map[string]bool{"tapir": true, "janus": false} {
		r := run(t, "protocol="+protocol+" nodes=7 replicas=5 cpus=1 cpu-message=50µs ops=2 read=0.9 requests=2000")
		isNamed := slices.ContainsFunc(r.Notes, func(n string) bool { return strings.Contains(n, "the CPUs of n5 are saturated") })
		if lag := r.Evidence().FallingBehind; !isNamed || strings.HasSuffix(lag, "on n5") != fallsBehind {
			t.Errorf("%s: notes %q: want n5 as the bottleneck, and falling behind to be %v", protocol, r.Notes, fallsBehind)
		}
	}
}
