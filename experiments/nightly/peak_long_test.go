//go:build long

package nightly

import (
	"context"
	"io"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/sim"
	"interleave/sim/pool"
	"interleave/sim/spec"
)

// peakOfBuild returns the results of a build that alters every random draw, in the search too, as a refactoring may.
// change is a setting that the build has in its code, or nil.
func peakOfBuild(t *testing.T, text string, build int, change []string) []*reports.Result {
	s := spec.New()
	must(t, s.Load("spec.yaml", []byte("replication: quorum\ncheck: false\nclients: peak\nrequests: 2000\nseed: 1..5\n"+text)))
	runs, err := s.Expand()
	must(t, err)
	engine := func(ctx context.Context, r spec.Run, o sim.Options) (*reports.Result, error) {
		changed := r.Clone()
		if changed.Seed += rng.Seed(1000 * (100 + build)); change != nil {
			must(t, changed.Set(change[0], change[1]))
		}
		result, err := sim.Run(ctx, changed, o)
		if err == nil {
			result.Command = r.Command()
			result.Spec, err = r.MarshalJSON()
		}
		return result, err
	}
	results, err := pool.Pool{Engine: engine, Parallel: 1, Log: io.Discard}.Run(t.Context(), pool.NewJobs(runs))
	must(t, err)
	return results
}

// alarms compares each old build with each other new one.
func alarms(t *testing.T, old, new [][]*reports.Result) (regressions, inconclusive, comparisons int) {
	for _, was := range old {
		for _, is := range new {
			if was[0] == is[0] {
				continue
			}
			rep, err := regress.Compare(was, is, regress.Uniform(regress.DefaultTolerance))
			must(t, err)
			if comparisons++; rep.Worse() {
				regressions++
			} else if rep.Inconclusive() {
				inconclusive++
			}
		}
	}
	return regressions, inconclusive, comparisons
}

// TestPeakAlarms compares the peaks of builds that differ only in their random draws, so that any regression is a false
// positive. It then compares them with builds that have a slower log disk.
func TestPeakAlarms(t *testing.T) {
	const equivalent, slower = 8, 2
	for _, c := range []struct {
		name, spec string
		change     []string
	}{
		{"thrashing", "protocol: 2pl\ndistribution: zipfian\n", []string{"fsync", "lognormal:700us,0.3"}},
		{"a bound on a long tail", "protocol: occ\ndistribution: zipfian\nsubject-to: p99 < 40ms\n", []string{"fsync", "lognormal:700us,0.3"}},
		{"a bound near the uncontended latency", "protocol: 2pl\ndistribution: uniform\nsubject-to: p99 < 8.5ms\n", []string{"fsync", "lognormal:600us,0.3"}},
	} {
		var same, worse [][]*reports.Result
		var loads []string
		for build := range equivalent {
			same = append(same, peakOfBuild(t, c.spec, build, nil))
			loads = append(loads, runset.Clients(same[build][0]))
		}
		for build := range slower {
			worse = append(worse, peakOfBuild(t, c.spec, equivalent+build, c.change))
		}
		wrong, doubts, pairs := alarms(t, same, same)
		found, unconfirmed, changes := alarms(t, same, worse)
		t.Logf("%s, loads %v: %d false alarms and %d inconclusive in %d; %d detected and %d inconclusive in %d",
			c.name, loads, wrong, doubts, pairs, found, unconfirmed, changes)
		if wrong > pairs/25 || found+unconfirmed < changes*3/4 {
			t.Errorf("%s: want at most 4%% false alarms, and at least 75%% of the slower builds not to pass", c.name)
		}
	}
}
