package nightly

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// withCapacity is a build whose throughput is 100 txn/s per client, up to a capacity. Its p99 latency is tail times its
// mean latency.
func withCapacity(capacity, tail float64) pool.Engine {
	return modelled(func(r spec.Run) measures {
		throughput := min(100*float64(r.Clients), capacity)
		mean := 1e9 * float64(r.Clients) / throughput
		return measures{throughput, mean, tail * mean, 0.001}
	})
}

func TestTailIsComparedAtTheBaselinesLoad(t *testing.T) {
	f := newFixture(t)
	f.spec = "protocol: 2pl\ndistribution: zipfian\nreplication: quorum\nclients: peak\n"
	f.engine = withCapacity(6400, 4)
	f.expect(nil)
	f.engine = withCapacity(12_800, 40)
	wantText(t, f.summary(ErrRegression), "p99 latency +900%", "compared at the baseline's 64 clients", "--clients 64")
	// A gain is protected at that load too.
	f.engine = withCapacity(12_800, 2)
	f.summary(nil)
	f.engine = withCapacity(12_800, 3)
	wantText(t, f.summary(ErrRegression), "p99 latency +50%", "compared at the baseline's 64 clients")
}

func TestFurtherSeedsKeepTheLoadOfEachSide(t *testing.T) {
	untestedTail := func(e pool.Engine) pool.Engine {
		return after(e, func(_ spec.Run, r *reports.Result) { r.Confidence.P99NS = nil })
	}
	f := newFixture(t)
	f.spec = "protocol: 2pl\ndistribution: zipfian\nreplication: quorum\nclients: peak\n"
	f.engine = untestedTail(withCapacity(6400, 4))
	f.expect(nil)
	f.engine = untestedTail(withCapacity(12_800, 10))
	wantText(t, f.summary(ErrRegression), "p99 latency +150%", "compared at the baseline's 64 clients", "2 more runs")
	wantEqual(t, "the edit", f.last().Edit, "")
}

func TestPeakThroughput(t *testing.T) {
	f := newFixture(t)
	f.spec = "protocol: 2pl\ndistribution: zipfian\nreplication: quorum\nclients: peak\nseed: [1..3]\n"
	f.engine = withCapacity(6400, 2)
	f.expect(nil, "these become the baseline")
	f.expect(nil, "3 runs, identical to the baseline")

	f.engine = withCapacity(12_800, 2)
	report := f.expect(nil, "No regressions.", "64 → 128 clients", "improvement")
	if strings.Contains(report, "settings that differ") || strings.Contains(report, "added to the spec") {
		t.Errorf("a moved peak counts as an edit of the spec:\n%s", report)
	}

	f.engine = withCapacity(3200, 2)
	f.expect(ErrRegression, "REGRESSION  2pl under zipfian keys (theta 0.8): throughput −75%, mean latency +100%", "128 → 32 clients", "--clients peak")
	wantText(t, f.file(trendFile), "Clients at the peak", "txn/s at 32 clients", "Each night searches for the peak load again")
	wantText(t, f.file(historyFile), `"peak_clients":128`)
}
