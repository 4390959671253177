package nightly

import (
	"context"
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// measures are the values of a run that is not simulated. noise is their standard error, relative to each.
type measures struct{ throughput, mean, p99, noise float64 }

func (m measures) result(requests int) *reports.Result {
	interval := func(x float64) result.Interval { return result.Interval{Mean: x, Half: 2.093 * m.noise * x} }
	return &reports.Result{
		Version: sim.Version, Verdict: reports.VerdictOK, Digest: fmt.Sprint(m, requests), ValueDigest: "values",
		Committed: uint64(requests), Operations: 10 * uint64(requests), WindowNS: int64(1e9 * float64(requests) / m.throughput), Throughput: m.throughput,
		Latency:    result.Latency{Count: uint64(requests), MeanNS: int64(m.mean), P99NS: int64(m.p99)},
		Confidence: result.Confidence{Batches: 20, Throughput: interval(m.throughput), LatencyNS: interval(m.mean), P99NS: new(interval(m.p99))},
	}
}

// modelled is a build whose results are a formula.
func modelled(of func(spec.Run) measures) pool.Engine {
	return func(ctx context.Context, r spec.Run, _ sim.Options) (result *reports.Result, err error) {
		if ctx.Err() != nil {
			return nil, sim.ErrInterrupted
		}
		result = of(r).result(r.Requests)
		result.Command = r.Command()
		result.Spec, err = r.MarshalJSON()
		return result, err
	}
}

// withRates is a build with one throughput on the first seed, and another on all other seeds.
func withRates(onSpec, elsewhere float64) pool.Engine {
	return modelled(func(r spec.Run) measures {
		if r.Seed > 1 {
			return measures{elsewhere, 1e6, 2e6, 0.002}
		}
		return measures{onSpec, 1e6, 2e6, 0.002}
	})
}

func withRate(throughput float64) pool.Engine { return withRates(throughput, throughput) }

func wantEqual[T any](t *testing.T, what any, got, want T) {
	t.Helper()
	if !cmp.Equal(got, want, cmpopts.EquateEmpty(), cmpopts.EquateApprox(1e-9, 0)) {
		t.Errorf("%v: got %+v, want %+v", what, got, want)
	}
}

// last returns the last entry of the history.
func (f *fixture) last() entry {
	h, err := parseHistory([]byte(f.file(historyFile)))
	must(f.t, err)
	return h.entries[len(h.entries)-1]
}
