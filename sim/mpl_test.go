package sim_test

import (
	"testing"

	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

// With mpl-keep=true, a request keeps its admission slot during its backoff, so the slot is idle. For the same
// number of slots, throughput is therefore higher with mpl-keep=false.
func TestBackoffKeepsTheAdmissionSlot(t *testing.T) {
	run := func(keep string) *reports.Result {
		r := runOne(t, specOf(t, "protocol=occ", "distribution=uniform", "replication=none", "keys=10", "clients=12", "mpl=3", "mpl-keep="+keep,
			"retry=fixed", "backoff=100ms", "jitter=0", "warmup=0s", "requests=400")[0])
		mustBeOK(t, r)
		return r
	}
	res, leaves := run("true"), run("false")
	if leaves.Throughput < 1.2*res.Throughput {
		t.Errorf("%v commits/s with places that are kept, %v without", res.Throughput, leaves.Throughput)
	}
	inside := res.Latency.SumNS - int64(res.Breakdown[wire.PartAdmission])
	if inside > 3*res.WindowNS {
		t.Errorf("requests that committed were let in for %d ns together, in %d ns with 3 places", inside, res.WindowNS)
	}
	if waited := int64(res.Breakdown[wire.PartBackoff]); waited < res.WindowNS {
		t.Errorf("they waited for retries for %d ns of %d: too little to tell", waited, res.WindowNS)
	}
}
