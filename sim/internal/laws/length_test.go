package laws

import (
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const (
	usualRequests = 2000
	// lengthTolerance is wide, because a usual run under heavy contention is that noisy.
	lengthTolerance = 0.1
	// retainedBytesMax, per request, is below the size of any record. Pools that grow to a new peak stay within it.
	retainedBytesMax = 24
)

// TestLength applies the law of length to each protocol. Its cases cannot run in parallel, since they measure the heap.
func TestLength(t *testing.T) {
	for i, p := range txnproto.AllProtocols() {
		for n := 1; n <= max(*cases/len(txnproto.AllProtocols()), 1) && suite.Samples(t, 40, i+1); n++ {
			t.Run(fmt.Sprintf("%s-%d", p.Name, n), func(t *testing.T) {
				apply(t, rng.Seed(*seed).Stream(fmt.Sprint("length of ", p.Name, n)), *cases, func(t *trial) {
					t.independentOfLength(t.runs(t.crowded(p.Name))[0])
				}, func(why exemption) { t.Log(why) })
			})
		}
	}
}

// crowded returns a closed loop with skewed keys or saturated CPUs. A usual run fills its table and the checker's window.
func (t *trial) crowded(protocol string) command {
	c := command{
		"protocol=" + protocol, "replication=quorum", fmt.Sprint("requests=", usualRequests), "extend=warmup", "keys=1000",
		"check-window=500", "max-virtual-time=100h", fmt.Sprint("seed=", t.random.Uint64n(1e6)),
	}
	c = c.with(pick(t,
		command{"theta=0.99", "ops=4"},
		command{"theta=0.8", "ops=6", "cpus=1", "fsync=0s"},
		command{"theta=0.6", "ops=2", "cpus=1", "clients=64", "cpu-op=exp:200µs"},
		command{"distribution=uniform", "ops=2", "read=0.9", "cpus=1", "cpu-message=50µs"},
		command{"theta=0.99", "ops=1", "rmw=1", "cpus=8"},
		command{"theta=0.8", "workload=bank", "cpus=1", "cpu-message=50µs"},
	)...)
	// With 4 or 7 nodes, some replicas have less CPU time than the others of their shard.
	return c.with(pick(t, nil, command{"nodes=4"}, command{"nodes=7", "replicas=5"}, command{"network=five-regions"})...)
}

// withoutFlowControl are the systems whose clients go on while a replica falls behind.
var withoutFlowControl = []string{"tapir", "slog", "detock"}

// independentOfLength finds state that grows without bound, by running r for ten times as long.
func (t *trial) independentOfLength(r spec.Run) {
	longer := t.vary(r, fmt.Sprint("requests=", 10*r.Requests))
	type pair struct{ usual, long *result.Result }
	pairs := []pair{{usual: t.measure(r)}}
	if lagging := pairs[0].usual.Evidence().FallingBehind; strings.HasPrefix(lagging, "replica") {
		t.exempt(slices.Contains(withoutFlowControl, r.Protocol), "the result names a replica that falls behind, as it would in the real system")
		t.fail("nothing slows the clients down for the "+lagging, r)
	}
	t.exempt(pairs[0].usual.AbortsPerCommit > 4, "the retries would take too long to simulate")
	var growth string
	// The checker's window grows with the longest attempt so far. That can take longer to settle.
	if pairs[0].long, growth = t.heapGrowth(longer); growth != "" {
		longest := t.vary(r, fmt.Sprint("requests=", 30*r.Requests))
		if _, growth = t.heapGrowth(longest); growth != "" {
			t.fail(growth, longest)
		}
	}
	for _, q := range perRequest {
		gap := func(offset rng.Seed) float64 {
			if int(offset) == len(pairs) {
				pairs = append(pairs, pair{t.measure(reseeded(r, offset)), t.measure(reseeded(longer, offset))})
			}
			usual, long := pairs[offset].usual, pairs[offset].long
			return q.total(long)/ended(long)/(q.total(usual)/ended(usual)) - 1
		}
		if confirmed(lengthTolerance, gap) {
			t.fail(fmt.Sprintf("ten times the length changes the %s of a request by %+.0f%%", q.name, 100*gap(0)), r, longer)
		}
	}
}

func ended(r *result.Result) float64 { return float64(r.Committed + r.RolledBack + r.GivenUp) }

var perRequest = []struct {
	name  string
	total func(*result.Result) float64
}{
	{"share of the window", func(r *result.Result) float64 { return float64(r.WindowNS) }},
	{"bytes", func(r *result.Result) float64 { return float64(r.Resources.MessageBytes) }},
	{"CPU and disk time", func(r *result.Result) (busy float64) {
		for _, s := range r.Resources.Stations {
			busy += s.Utilisation * float64(r.WindowNS)
		}
		return busy
	}},
}

// heapSample is the simulator's own memory after so many requests.
type heapSample struct{ requests, live, allocated float64 }

// heapGrowth executes r, and describes how its live memory or the allocations of a request keep growing, if they do.
func (t *trial) heapGrowth(r spec.Run) (res *result.Result, growth string) {
	var at []heapSample // after about 20%, 55% and 90% of the requests
	res = t.execute(r, sim.Options{Progress: func(done, total int64) {
		if len(at) < 3 && 100*done >= total*int64(20+35*len(at)) {
			var m runtime.MemStats
			runtime.GC()
			runtime.ReadMemStats(&m)
			at = append(at, heapSample{float64(done), float64(m.HeapAlloc), float64(m.TotalAlloc)})
		}
	}})
	if len(at) < 3 {
		t.fail(fmt.Sprintf("only the longer run stops making progress: %s %s", res.Verdict, res.Why), r)
	}
	var retained, allocated [2]float64
	for i := range retained {
		requests := at[i+1].requests - at[i].requests
		retained[i], allocated[i] = (at[i+1].live-at[i].live)/requests, (at[i+1].allocated-at[i].allocated)/requests
	}
	switch {
	case min(retained[0], retained[1]) > retainedBytesMax:
		growth = fmt.Sprintf("each request retains %.0f bytes of memory, and later %.0f", retained[0], retained[1])
	case allocated[1] > 1.5*allocated[0]+1000:
		growth = fmt.Sprintf("each request allocates %.0f bytes, and later %.0f", allocated[0], allocated[1])
	}
	return res, growth
}

func TestLengthFindsALeak(t *testing.T) {
	outcome := try(nil, func(t *trial) {
		t.independentOfLength(t.runs(command{
			"protocol=si", "distribution=uniform", "keys=100", "clients=2", "ops=2", "update=1",
			"replication=none", "requests=500", "warmup=0s", "check=false", "gc-interval=1h",
		})[0])
	})
	if v, _ := outcome.(violation); !strings.Contains(string(v), "each request retains") {
		t.Errorf("old versions are never collected: got %v, want a violation", outcome)
	}
}
