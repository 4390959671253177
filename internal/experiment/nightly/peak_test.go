package nightly

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"interleave/internal/experiment/pool"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

// withCapacity is a build whose throughput is 100 txn/s per client, up to a capacity. It takes all else from one short
// run, which keeps the searches fast.
func withCapacity(t *testing.T, capacity float64) pool.Engine {
	s := spec.New()
	must(t, s.Load("spec.yaml", []byte(smallSpec+"protocol: 2pl\n")))
	short, err := s.Expand()
	must(t, err)
	return func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		result, err := simulateOnce(ctx, short[0], o)
		if err != nil {
			return nil, err
		}
		result.Throughput = min(100*float64(r.Clients), capacity) + float64(r.Seed%3)
		result.Confidence.Throughput = reports.Interval{Mean: result.Throughput, Half: 2}
		result.Latency.MeanNS = int64(1e9 * float64(r.Clients) / result.Throughput)
		result.Latency.P99NS = 2 * result.Latency.MeanNS
		result.Command, result.Digest = r.Command(), fmt.Sprint(capacity, r.Clients, r.Seed)
		result.Spec, err = r.MarshalJSON()
		return result, err
	}
}

func TestPeakThroughput(t *testing.T) {
	f := newFixture(t)
	f.spec = "protocol: 2pl\ndistribution: zipfian\nreplication: quorum\nclients: peak\nseed: [1..3]\n"
	f.engine = withCapacity(t, 6400)
	f.expect(nil, "these become the baseline")
	f.expect(nil, "3 runs, identical to the baseline")

	f.engine = withCapacity(t, 12_800)
	report := f.expect(nil, "No regressions.", "64 → 128 clients", "improvement")
	if strings.Contains(report, "settings that differ") || strings.Contains(report, "added to the spec") {
		t.Errorf("a moved peak counts as an edit of the spec:\n%s", report)
	}

	f.engine = withCapacity(t, 3200)
	f.expect(ErrRegression, "REGRESSION  2pl under zipfian keys (theta 0.8): throughput −50%", "64 → 32 clients", "--clients peak")
	wantText(t, f.file(trendFile), "Clients at the peak", "txn/s at 32 clients", "Each night searches for the peak load again")
	wantText(t, f.file(historyFile), `"peak_clients":128`)
}
