package audit

import (
	"math"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

func boundsOf(d Demand, h Hardware) map[string]uint64 {
	bounds := map[string]uint64{}
	for _, b := range CheckCosts(&d, &h, Charges{}) {
		bounds[b.Name] = b.Bound
	}
	return bounds
}

// 100 transactions each read 3 rows and write 2, one at a time.
func TestBoundsOfConstantCosts(t *testing.T) {
	const us, ms = time.Microsecond, time.Millisecond
	d := Demand{WriteCommits: 100, Operations: []uint64{500}, RowsRead: 300, RowsWritten: 200, RowsStored: 200, MostWritten: 2, Samples: 100}
	h := Hardware{
		CPUOp: []rng.Dist{rng.Constant(20 * us)}, CPUCommit: rng.Constant(30 * us), CPUCheck: 5 * us,
		PageIO: rng.Constant(ms), ForcePages: true, Fsync: rng.Constant(2 * ms), ValueBytes: 1000, Replicas: 5,
		QuorumLink: [2]rng.Dist{rng.Constant(3 * ms), rng.Constant(4 * ms)},
	}
	check := func(name string, want time.Duration) {
		t.Helper()
		if got := boundsOf(d, h)[name]; got > uint64(want) || float64(got+1) < 0.999999*float64(want) {
			t.Errorf("%s: bound %d, want %d", name, got, want)
		}
	}
	check("CPU time", 14*ms)
	check("page reads", 300*ms)
	check("page writes", 200*ms)
	check("wait for forced page writes", 100*ms)
	check("log syncs", 300)
	check("log bytes", 600_000)
	check("commit latency", 900*ms)

	plain := h
	h.CPULog, h.LogSyncs = ms, 2
	check("CPU time", 314*ms)
	check("CPU time for log writes", 300*ms)
	check("log syncs", 600)
	check("commit latency", 1200*ms)
	h.SyncedWrites = 1000 // all five replicas have written
	check("CPU time for log writes", 500*ms)
	h = plain

	h.Interrupted, h.Avoids[txnproto.CostReplication], h.Avoids[txnproto.CostCheckCPU] = 10, true, true
	check("CPU time", 13*ms)
	check("page writes", 180*ms)
	check("log syncs", 100)
	check("commit latency", 200*ms)
}

// Ten scans of 11 rows give each of three shards at least 3 rows.
func TestBoundOfScans(t *testing.T) {
	for shards, rows := range map[uint64]uint64{1: 110, 3: 30, 20: 0} {
		bounds := boundsOf(Demand{Scans: 10, RowsScanned: 110}, Hardware{CPURow: time.Microsecond, Shards: shards})
		if got := bounds["CPU time for scans"]; got != 1000*rows {
			t.Errorf("%d shards: bound %d ns, want %d µs", shards, got, rows)
		}
	}
}

func TestRandomSumStaysAboveItsBound(t *testing.T) {
	random := rng.Seed(1).Stream("sums")
	for _, text := range []string{"exp:1ms", "lognormal:1ms,3", "uniform:0s,2ms", "empirical:0s,1ms*99", "empirical:1us*999,1s"} {
		dist, err := rng.ParseDist(text)
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range []uint64{1, 30, 1000} {
			var sum randomSum
			sum.add(n, term{dist: dist, minOf: 2, zero: 0.1})
			for range 200 {
				var total time.Duration
				for range n {
					if random.Float64() >= 0.1 {
						total += min(dist.Draw(random), dist.Draw(random))
					}
				}
				if total < sum.lowerBound() {
					t.Fatalf("%d draws of %s sum to %v, below the bound %v", n, text, total, sum.lowerBound())
				}
			}
		}
	}
}

// The least of m exponential draws has 1/m of their mean.
func TestBoundOfALongSumIsNearItsMean(t *testing.T) {
	for m := 1; m <= 4; m++ {
		var sum randomSum
		sum.add(1e6, term{dist: rng.Exponential(time.Millisecond), minOf: m})
		if ratio := sum.lowerBound().Seconds() / (1000 / float64(m)); math.Abs(ratio-0.985) > 0.015 {
			t.Errorf("least of %d: the bound is %.3f of the mean, want 0.97 to 1", m, ratio)
		}
	}
}
