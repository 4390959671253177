package nightly

import (
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"interleave/internal/base/settingtable"
	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/regress"
	"interleave/sim/spec"
)

// A job follows random sequences of gains, losses, lucky nights, reverts and acceptances. The oracle keeps only the best
// confirmed level of each metric. One level is 3%, so a change of one is within the tolerance, and a change of two is not.
func TestRandomSequencesOfNights(t *testing.T) {
	for seed := range suite.Choose[uint64](t, 1, 10) {
		followRandomNights(t, 1+seed, suite.Choose(t, 10, 40))
	}
}

func followRandomNights(t *testing.T, seed uint64, nights int) {
	type levels [4]int // the throughput and the p99 latency of 2pl, then those of to; higher is better
	var actual, best, lastPassed levels
	random, f := rand.New(rand.NewPCG(seed, 0)), newFixture(t)
	f.spec = smallSpec + "protocol: [2pl, to]\n"
	for night := range nights {
		lucky := -1
		switch event, i := random.IntN(10), random.IntN(len(actual)); {
		case night == 0, event == 0:
		case event == 1:
			actual = lastPassed
		case event == 2:
			lucky = i
		default:
			actual[i] += random.IntN(7) - 3
			actual[random.IntN(len(actual))] += random.IntN(2)
		}
		seen := actual
		if lucky >= 0 {
			seen[lucky] += 4
		}
		f.engine = modelled(func(r spec.Run) measures {
			l := seen[:]
			if r.Seed != 1 {
				l = actual[:]
			}
			if r.Protocol == "to" {
				l = l[2:]
			}
			return measures{1000 * math.Pow(1.03, float64(l[0])), 1e6, 4e6 / math.Pow(1.03, float64(l[1])), 0.001}
		})
		var want error
		next := best
		for i := range seen {
			if seen[i] <= best[i]-2 {
				want = ErrRegression
			} else if seen[i] >= best[i]+2 && i != lucky {
				next[i] = seen[i]
			}
		}
		t.Logf("seed %d, night %d: %v, held to %v", seed, night, seen, best)
		f.expect(want)
		switch {
		case random.IntN(8) == 0:
			f.accept("intended")
			best = seen
		case want == nil:
			best, lastPassed = next, actual
		}
	}
}

func TestTransitions(t *testing.T) {
	var s state
	for _, c := range []struct {
		entry entry
		want  string // the references of x and y, the number of gains, the regressed metrics, the last night that passed
	}{
		{entry{ID: "a", Verdict: worse}, "a a 0 [] a"},
		{entry{ID: "b", Verdict: passed, Improved: metricsOf{"k": {"x", "y"}}}, "b b 1 [] b"},
		{entry{ID: "c", Verdict: worse, Regressed: metricsOf{"k": {"x"}}, Improved: metricsOf{"k": {"y"}}}, "b b 1 [x] b"},
		{entry{ID: "d", Verdict: inconclusive}, "b b 1 [x] b"},
		{entry{ID: "e", Verdict: worse, Regressed: metricsOf{"k": {"x", "y"}}}, "b b 1 [x y] b"},
		{entry{ID: "f", Verdict: passed, Improved: metricsOf{"k": {"y"}, "other": {"x"}}}, "b f 2 [] f"},
		{entry{ID: "g", Verdict: passed, Improved: metricsOf{"k": {"x"}}}, "g f 2 [] g"},
		{entry{ID: "h", Verdict: worse, Regressed: metricsOf{"k": {"y"}}}, "g f 2 [y] g"},
		{entry{ID: "h", Accepted: "why"}, "h h 0 [] h"},
	} {
		s.apply(&c.entry)
		wantEqual(t, c.entry.ID, fmt.Sprintln(s.reference("k", "x"), s.reference("k", "y"), len(s.gains["k"]), s.regressed["k"], s.passedID), c.want+"\n")
	}
}

// oneSeed returns a job whose baseline has 1,000 txn/s.
func oneSeed(t *testing.T) *fixture {
	f := newFixture(t)
	f.spec, f.engine = smallSpec+"protocol: 2pl\n", withRate(1000)
	f.expect(nil)
	return f
}

func (f *fixture) nightAt(throughput float64, want error, texts ...string) string {
	f.t.Helper()
	f.engine = withRate(throughput)
	return f.expect(want, texts...)
}

func TestLostImprovementFailsEveryNight(t *testing.T) {
	f := oneSeed(t)
	f.nightAt(2000, nil, "CONFIRMED  2pl under uniform keys: throughput\n", "New seeds confirm the gain of 1 configuration")
	wantText(t, f.file(trendFile), "1 configuration improved")
	improved := f.last().ID
	f.nightAt(1000, ErrRegression, "improvements confirmed up to 2027-01-03")
	must(t, os.RemoveAll(filepath.Join(f.dir, nightsDir, improved)))
	f.nightAt(1000, ErrRegression, "throughput −50%")
	f.nightAt(2000, nil, "1 run, identical to the baseline")
	wantEqual(t, "runs", f.executed, 1)

	stored, _ := filepath.Glob(f.dir + "/nights/*/improved-*")
	must(t, os.Remove(stored[0]))
	f.nightAt(2000, ErrRegression, "Cannot read the stored results", "no baseline")
	f.accept("the file is lost")
	wantEqual(t, "gains after an acceptance", strings.Contains(f.nightAt(2000, nil), "improvements"), false)
}

func TestDeclineAfterAnImprovement(t *testing.T) {
	f := oneSeed(t)
	f.nightAt(2000, nil)
	f.engine = withRate(1901)
	wantEqual(t, "called an improvement", strings.Contains(f.summary(nil), "IMPROVED"), false)
	f.engine = withRate(1899)
	wantText(t, f.summary(ErrRegression), "1 configuration regressed since the baseline", "1 of 1 run changed, with 0 regressions.")
}

func TestLuckyNightIsNotProtected(t *testing.T) {
	first := oneSeed(t)
	for rates, want := range map[[2]float64]error{{1060, 1049}: nil, {1060, 1051}: ErrRegression, {2000, 1899}: nil, {2000, 1901}: ErrRegression} {
		f := first.clone()
		f.engine = withRates(rates[0], rates[1])
		wantEqual(t, rates, strings.Contains(f.expect(nil), "do not confirm the gain of 1 configuration"), want == nil)
		wantEqual(t, rates, strings.Contains(f.nightAt(1000, want), "REGRESSION"), want != nil)
	}
}

func TestFailedCheckOnNewSeedsFailsTheNight(t *testing.T) {
	f := oneSeed(t)
	f.engine = after(withRate(2000), func(run spec.Run, r *reports.Result) {
		if run.Seed != 1 {
			r.Verdict = reports.VerdictIsolation
		}
	})
	f.expect(ErrRegression, "FAILED", "--seed 2")
	f.nightAt(1000, nil)
}

// The confidence interval of each loss is about ±0.6%.
func TestMarginalRegressionDoesNotComeAndGo(t *testing.T) {
	f := oneSeed(t)
	f.nightAt(952, nil)
	f.nightAt(949, ErrRegression)
	f.nightAt(953, ErrRegression, "An earlier night confirmed this loss")
	f.nightAt(952, nil) // an exact revert
	f.nightAt(949, ErrRegression)
	f.nightAt(960, nil)
}

func TestAddedSeedsDoNotDiluteARegression(t *testing.T) {
	f := oneSeed(t)
	f.spec += "seed: 1..3\n"
	f.nightAt(900, ErrRegression)
	f.nightAt(900, ErrRegression, "throughput −10%")
}

// noisyHistory follows the rules for a job of six configurations and five seeds, in memory. Every night has new draws,
// each with the given relative standard error. It returns the number of nights that do not pass.
func noisyHistory(random *rand.Rand, nights int, noise float64) (failed int) {
	const configurations, seeds, tolerance = 6, 5, regress.DefaultTolerance
	draw := func(configuration, from, to int) regress.Sample {
		var runs []*reports.Result
		for seed := from; seed < to; seed++ {
			value := func(mean float64) float64 { return mean * math.Exp(noise*random.NormFloat64()) }
			// An estimate from 20 batches has an error of a sixth.
			r := measures{value(1000), value(1e6), value(4e6), noise * (1 + random.NormFloat64()/6)}.result(2000)
			r.Command = fmt.Sprintf("simulate run --ops %d --seed %d", configuration, seed)
			r.Spec = fmt.Appendf(nil, `{"ops":%d,"seed":%d}`, configuration, seed)
			runs = append(runs, r)
		}
		return sampleOf(runs)
	}
	var s state
	stored := map[string][]regress.Sample{}
	for night := range nights + 1 {
		e := entry{ID: fmt.Sprint(night), Verdict: passed, Improved: metricsOf{}}
		matches, counts := make([]regress.Match, configurations), make([]int, configurations)
		for i := range matches {
			stored[e.ID] = append(stored[e.ID], draw(i, 0, settingtable.MostSeeds))
			counts[i] = seeds
		}
		var rep *regress.Report
		for added := true; added; {
			for i := range matches {
				of := func(night string) regress.Sample { return sampleOf(stored[night][i].Runs[:counts[i]]) }
				key := keyOf(stored[e.ID][i].Runs[0])
				matches[i] = regress.Match{Old: []regress.Reference{{Sample: of("0")}}, New: of(e.ID), Regressed: s.regressed[key]}
				if counts[i] > seeds {
					matches[i].ErrorShare = rank.LookShare(counts[i])
				}
				for _, g := range s.gains[key] {
					matches[i].Old = append(matches[i].Old, regress.Reference{Sample: of(g.night), Metrics: g.metrics})
				}
			}
			rep, added = regress.CompareMatched(matches, regress.Uniform(tolerance)), false
			for i := range matches {
				if needsSeeds(rep, &matches[i]) {
					counts[i], added = rank.NextSeeds(counts[i]), true
				}
			}
		}
		if rep.Worse() || rep.Inconclusive() {
			e.Verdict, e.Regressed = worse, assessedAs(regress.Regression, rep)
			failed++
		}
		improved := assessedAs(regress.Improvement, rep)
		for i, m := range matches {
			if key := keyOf(m.New.Runs[0]); improved[key] != nil {
				e.Improved[key] = confirmed(m, draw(i, 0, counts[i]), improved[key], regress.Uniform(tolerance))
			}
		}
		maps.DeleteFunc(e.Improved, func(_ string, metrics []string) bool { return len(metrics) == 0 })
		s.apply(&e)
	}
	return failed
}

// In these synthetic histories every random draw changes from night to night, but nothing regresses. The noise is the
// standard error of a run, and 2% is about what the pilots aim at.
func TestFalseAlarmsOfLongHistories(t *testing.T) {
	const nights = 100
	histories := suite.Choose(t, 1, 30)
	for i, noise := range suite.Choose(t, []float64{0.02}, []float64{0.02, 0.1}) {
		random, failed, most := rand.New(rand.NewPCG(7, uint64(i))), 0, 0
		for range histories {
			n := noisyHistory(random, nights, noise)
			failed, most = failed+n, max(most, n)
		}
		t.Logf("noise %v: %d of %d nights fail, and at most %d of one history", noise, failed, histories*nights, most)
		if failed > histories*nights/50 {
			t.Error("want at most 2%")
		}
	}
}

func TestKeyOmitsOnlyTheSeed(t *testing.T) {
	const start = `simulate run --cpu-op 20µs --invariant 'select '\''a'\'' --seed 1'`
	for _, seed := range []string{"", " --seed 12"} {
		if got, want := keyOf(&reports.Result{Command: start + seed + " --check=false"}), start+" --check=false"; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
