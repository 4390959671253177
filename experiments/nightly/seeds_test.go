package nightly

import (
	"context"
	"io"
	"path/filepath"
	"testing"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/pool"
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

// withoutIntervals is a build whose runs have no confidence intervals, as with a fault. Its throughput depends on the seed.
func withoutIntervals(throughput func(seed int) float64) pool.Engine {
	return after(modelled(func(r spec.Run) measures { return measures{throughput(int(r.Seed)), 1e6, 2e6, 0} }),
		func(_ spec.Run, r *reports.Result) { r.Confidence.Withdraw() })
}

// around returns a throughput that varies by 1% between seeds.
func around(mean float64) func(int) float64 {
	return func(seed int) float64 { return mean * (1 + 0.01*float64(seed%3-1)) }
}

// untestable returns a job on one seed, whose baseline has 1,000 txn/s.
func untestable(t *testing.T) *fixture {
	f := newFixture(t).onSeeds("1")
	f.engine = withoutIntervals(around(1000))
	f.expect(nil)
	return f
}

func TestFurtherSeedsConfirmALoss(t *testing.T) {
	f := untestable(t)
	f.engine = withoutIntervals(around(980))
	f.expect(nil)
	wantEqual(t, "runs of a clear night", f.executed, 1)

	f.engine = withoutIntervals(around(800))
	f.expect(ErrRegression, "throughput −20%", "each side got 2 more runs")
	wantEqual(t, "the edit", f.last().Edit, "")
	for file, want := range map[string]float64{furtherFile: 808, furtherBaselineFile: 1010} {
		runs, err := readResults(filepath.Join(f.dir, nightsDir, f.last().ID, file))
		must(t, err)
		wantEqual(t, file, []float64{float64(len(runs)), runs[0].Throughput}, []float64{2, want})
	}
	f.format = JUnit
	text, _ := f.run(t.Context())
	wantText(t, text, `failures="1" errors="0"`, `type="WORSE"`)
}

func TestFurtherSeedsDismissAnUnluckySeed(t *testing.T) {
	f := untestable(t)
	f.engine = withoutIntervals(func(seed int) float64 {
		if seed == 1 {
			return 700
		}
		return around(1000)(seed)
	})
	for range 2 {
		f.expect(nil, "No regressions.", "each side got 5 more runs")
	}
}

func TestALostGainIsSettledWithItsOwnExecutable(t *testing.T) {
	f := oneSeed(t)
	f.nightAt(2000, nil, "CONFIRMED")
	f.nightAt(2000, nil)
	f.engine = withoutIntervals(around(1500))
	f.expect(ErrRegression, "throughput −25%", "more runs")
}

func TestInconclusiveNightRecursUntilAccepted(t *testing.T) {
	erratic := withoutIntervals(func(seed int) float64 { return []float64{1650, 50}[seed%2] })
	for text, prepare := range map[string]func(*fixture){
		"each side got 23 more runs":      func(*fixture) {},
		"does not repeat the stored runs": func(f *fixture) { f.builds[f.last().ID] = erratic },
		"further seeds: " + io.EOF.Error(): func(f *fixture) {
			f.builds[f.last().ID] = func(context.Context, spec.Run, sim.Options) (*reports.Result, error) { return nil, io.EOF }
		},
	} {
		f := untestable(t)
		prepare(f)
		f.engine = erratic
		for range 2 {
			wantText(t, verdictOf(f.expect(ErrInconclusive, text, "--accept")), "Inconclusive", "INCONCLUSIVE  2pl under uniform keys: throughput −")
		}
		wantText(t, f.file(historyFile), `"verdict":"inconclusive"`)
		wantText(t, f.file(trendFile), ">Inconclusive<", "throughput")
		f.accept("that is expected")
		f.expect(nil, "No regressions.")
	}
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
