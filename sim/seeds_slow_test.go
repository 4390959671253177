//go:build slow

package sim_test

import (
	"math"
	"strconv"
	"testing"
	"time"

	"interleave/reports"
	"interleave/txnproto/engine/wire"
)

// The test gives each duration setting in turn an exponential distribution. For each of many seeds, it measures the
// mean time that a single client's requests spend on that activity. These means must be centred on the setting's
// mean, with the variance of independent draws. The variance would be zero if the time did not depend on the seed,
// and too small if seeds shared some of their draws.
func TestSeedsAreIndependent(t *testing.T) {
	const (
		seeds, requests = 40, 200
		mean            = 1e6 // 1ms
	)
	part := func(p wire.Part) func(r *reports.Result) float64 {
		return func(r *reports.Result) float64 { return float64(r.Breakdown[p]) / float64(r.Committed) }
	}
	for _, c := range []struct {
		setting string
		draws   float64 // number of draws per request
		spent   func(r *reports.Result) float64
		// The field besides is the (nearly) constant part of the measured time. The test subtracts this part.
		besides float64
		more    []string
	}{
		{setting: "cpu-op=exp:1ms", draws: 2, spent: part(wire.PartCPUService)},
		{setting: "cpu-commit=exp:1ms", draws: 1, spent: part(wire.PartCPUService)},
		{setting: "fsync=exp:1ms", draws: 1, spent: part(wire.PartDisk)},
		{setting: "workload-param=op-think=exp:1ms", draws: 1, spent: part(wire.PartThink)},
		{setting: "think=exp:1ms", draws: 1, spent: func(r *reports.Result) float64 {
			return float64(r.WindowNS-r.Latency.SumNS) / requests
		}},
		{setting: "oracle-service=exp:1ms", draws: 1, spent: part(wire.PartTimestamp), more: []string{"timestamps=oracle"}, besides: 2 * 50e3},
	} {
		t.Run(c.setting, func(t *testing.T) {
			var sum, squares float64
			for seed := range seeds {
				spec := specOf(t, append([]string{
					"protocol=to", "replication=none", "distribution=uniform", "clients=1", "shards=1", "machines=1", "replicas=1", "ops=2", "update=1", "read=0",
					"cpu-op=0s", "cpu-commit=0s", "cpu-message=0s", "fsync=0s", "disk-bandwidth=0", "warmup=0s", "check=false",
					"requests=" + strconv.Itoa(requests), "seed=" + strconv.Itoa(seed+1), c.setting,
				}, c.more...)...)[0]
				r := runOne(t, spec)
				mustBeOK(t, r)
				spent := c.spent(r) - c.besides
				sum, squares = sum+spent, squares+spent*spent
			}
			m := sum / seeds
			sd := math.Sqrt(max(0, squares-m*sum) / (seeds - 1))
			want := mean * math.Sqrt(c.draws/requests)
			// With 40 seeds, the estimated standard deviation has a standard error of 11%.
			if sd < 0.55*want || sd > 1.45*want {
				t.Errorf("over %d seeds the mean scatters by %v, want about %v", seeds, time.Duration(sd), time.Duration(want))
			}
			if want := mean * c.draws; math.Abs(m-want) > 4*sd/math.Sqrt(seeds)+0.01*want {
				t.Errorf("a request spends %v in it, want about %v", time.Duration(m), time.Duration(want))
			}
		})
	}
}
