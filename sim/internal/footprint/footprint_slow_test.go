//go:build slow

package footprint_test

import (
	"runtime"
	"strings"
	"testing"

	"interleave/internal/base/memlimit"
	"interleave/sim"
	"interleave/sim/internal/footprint"
	"interleave/sim/spec"
	"interleave/txnproto"
)

// probe samples live memory. As a trace, it takes one sample while raft's goroutines still exist.
type probe struct{ peak memlimit.Bytes }

func (p *probe) sample() {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	p.peak = max(p.peak, memlimit.Bytes(m.HeapAlloc+m.StackInuse))
}

func (p *probe) Write(b []byte) (int, error) {
	if p.peak == 0 {
		p.sample()
	}
	return len(b), nil
}

// measure returns the estimate of a short run, and its live memory.
func measure(t *testing.T, settings string) (estimate, live memlimit.Bytes) {
	t.Helper()
	s := spec.New()
	for _, setting := range strings.Fields("protocol=occ replication=quorum warmup=0s duration=1ms check=false " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	var p probe
	_, err = sim.Run(t.Context(), runs[0], sim.Options{Trace: &p, Final: func(txnproto.Workload, txnproto.View) { p.sample() }})
	if err != nil {
		t.Fatal(err)
	}
	return footprint.Of(&runs[0]).Bytes, p.peak
}

// TestEstimateIsALowerBound compares how a setting raises the estimate and the live heap.
func TestEstimateIsALowerBound(t *testing.T) {
	baseEstimate, baseLive := measure(t, "")
	for _, settings := range []string{
		"clients=5000",
		"clients=5000 rate=10",
		"clients=5000 think=10s",
		"clients=5000 mpl=1 ops=1",
		"clients=5000 ops=1 read=1 replication=none shards=1",
		"clients=5000 ops=1 read=1 logic=node",
		"clients=5000 ops=1 protocol=calvin",
		"clients=5000 workload=bank mpl=1",
		"clients=5000 workload=bank",
		"clients=5000 workload=sql",
		"clients=5000 workload=queue keys=10",
		"clients=200 ops=1000 mpl=1",
		"machines=300",
		"machines=10 data-disks=4000 page-io=1ms",
		"shards=100 replicas=1 replication=raft duration=20ms",
		"shards=50 replication=raft duration=20ms",
		"shards=5 replicas=30 machines=30 replication=raft duration=20ms",
	} {
		estimate, live := measure(t, settings)
		ratio := float64(live-baseLive) / float64(estimate-baseEstimate)
		t.Logf("%-55s live heap / estimate = %.2f", settings, ratio)
		if ratio < 1 || ratio > 4 {
			t.Errorf("%s: want a ratio from 1 to 4", settings)
		}
	}
}
