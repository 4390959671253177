package nightly

import (
	"context"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
)

func (f *fixture) onSeeds(seeds string) *fixture {
	f.spec = smallSpec + "protocol: 2pl\nseed: " + seeds + "\n"
	return f
}

// nightWithTail has a p99 latency that varies by 0.1% between seeds, and has no confidence interval of its own.
func (f *fixture) nightWithTail(ms float64, want error, texts ...string) {
	f.t.Helper()
	f.engine = func(ctx context.Context, r spec.Run, opt sim.Options) (*reports.Result, error) {
		res, err := modelled(func(r spec.Run) measures {
			return measures{1000, 1e6, ms * (1e6 + 1e3*float64(r.Seed%3)), 0.002}
		})(ctx, r, opt)
		res.Confidence.P99NS = nil
		return res, err
	}
	f.expect(want, texts...)
}

func TestAddedSeedsDoNotMixNights(t *testing.T) {
	f := newFixture(t)
	f.onSeeds("1..3").nightWithTail(100, nil)
	f.onSeeds("1..5").nightWithTail(70, nil, "Not compared: 2 runs")
	f.nightWithTail(101, nil, "become the reference")
	f.nightWithTail(120, ErrRegression)
}

func TestLargeGainOfTheTailIsProtectedOnThreeSeeds(t *testing.T) {
	f := newFixture(t).onSeeds("1..3")
	f.nightWithTail(100, nil)
	f.nightWithTail(50, nil, "CONFIRMED")
	f.nightWithTail(100, ErrRegression)
}

func TestDroppingSeedsClearsNoRegression(t *testing.T) {
	f := newFixture(t).onSeeds("1..5")
	f.nightWithTail(100, nil)
	f.nightWithTail(150, ErrRegression)
	f.onSeeds("1").nightWithTail(150, ErrRegression)
	f.nightWithTail(104, nil)
}
