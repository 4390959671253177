package racing

import (
	"errors"
	"fmt"
	"math"
	"reflect"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/reports/analysis/stats"
)

// cube has three ordered settings of nine values.
func cube() Space {
	d := Dimension{Size: 9, Ordered: true, Weight: 1}
	return Space{Dimensions: []Dimension{d, d, d}}
}

// hill is 100 at (6, 3, any) and 55 at the default.
func hill(p Point) float64 { return 100 - float64((p[0]-6)*(p[0]-6)+(p[1]-3)*(p[1]-3)) }

var planned = Lengths{Shortest: 0.2, Longest: 2.5}

// noise is standard normal, and independent between trials and searches.
func noise(search int, t Trial) float64 {
	return rng.Normal(rng.Seed(search).Stream(fmt.Sprint(t)).Uint64())
}

// run checks what every search owes its evaluator: no repeated trial, none beyond the budget before the ablation,
// one length for each seed unless the confirmation is lengthened, short trials only in screening, and other work beside the first soak trial.
// A gain is a significant one in the objective, by a paired t-test.
func run(t *testing.T, p Problem, f func(Trial) Sample) *Outcome {
	t.Helper()
	seen, budgeted, lengths := map[string]bool{}, map[string]bool{}, map[Seed]float64{}
	trialCount, confirmed := 0, false
	objective := map[string]float64{} // by point and seed
	p.Gains = func(point, over Point, seeds int) bool {
		var gains []float64
		for index := range seeds {
			seed := Seed{Fresh, index}
			gains = append(gains, p.Sign*(objective[fmt.Sprint(point, seed)]-objective[fmt.Sprint(over, seed)]))
		}
		gain := stats.Mean95(gains)
		return gain.Mean > gain.Half
	}
	o, err := Run(p, func(trials []Trial) (samples []Sample, _ error) {
		if !confirmed && len(trials) == 1 && trials[0].Seed == (Seed{Stage: Soak}) {
			t.Fatal("the soak trial has a batch of its own")
		}
		for _, trial := range trials {
			trialCount++
			repeatable := p.Lengths.Limit > 0 && trial.Seed.Stage == Fresh
			if key := fmt.Sprint(trial); seen[key] && !repeatable || trial.Seed.Index >= MaxSeeds {
				t.Fatalf("trial %v is repeated, or its seed is out of range", trial)
			} else {
				seen[key] = true
			}
			if !confirmed {
				budgeted[fmt.Sprint(trial)] = true
			}
			if length, used := lengths[trial.Seed]; used && length != trial.Length && !repeatable || trial.Seed.Stage != Screening && trial.Length < 1 {
				t.Fatalf("trial %v is too short, or differs in length from others on its seed", trial)
			}
			lengths[trial.Seed] = trial.Length
			sample := f(trial)
			samples = append(samples, sample)
			objective[fmt.Sprint(trial.Point, trial.Seed)] = sample.Values[0]
		}
		confirmed = confirmed || trials[0].Seed.Stage == Fresh
		return samples, nil
	})
	if err != nil || o.Trials != trialCount || len(budgeted) > p.Budget {
		t.Fatalf("error %v, %d trials with a budget of %d", err, len(seen), p.Budget)
	}
	return o
}

func TestFindsTheOptimumAndMeasuresItWithoutBias(t *testing.T) {
	const searches = 40
	regret, bias := 0.0, 0.0
	for i := range searches {
		o := run(t, Problem{Space: cube(), Sign: 1, Budget: 200, Seed: rng.Seed(i)}, func(t Trial) Sample {
			return Sample{Values: []float64{hill(t.Point) + 3*noise(i, t)}}
		})
		regret += (100 - hill(o.Winner.Point)) / searches
		bias += (o.Winner.Means[0] - hill(o.Winner.Point)) / searches
	}
	// The standard error of the bias is 3/√(8×40) = 0.17.
	if regret > 1.5 || math.Abs(bias) > 0.5 {
		t.Errorf("mean regret %.2f, mean bias %.2f", regret, bias)
	}
}

func TestNoiseIsRarelyCalledAGain(t *testing.T) {
	const searches = 400
	claims := 0
	for i := range searches {
		value := func(t Trial) float64 { return 20 + noise(i, t)/math.Sqrt(t.Length) }
		o := run(t, Problem{Space: cube(), Sign: -1, Budget: 40 + 80*(i%2), Seed: rng.Seed(i), Lengths: planned}, func(t Trial) Sample {
			return Sample{Values: []float64{value(t)}}
		})
		var gains []float64
		for index := range o.Seeds {
			seed := Seed{Fresh, index}
			gains = append(gains, value(Trial{o.Default.Point, seed, o.Length})-value(Trial{o.Winner.Point, seed, o.Length}))
		}
		if gain := stats.Mean95(gains); gain.Mean > gain.Half {
			claims++
		}
	}
	if claims > searches/20 {
		t.Errorf("%d of %d searches claim a gain", claims, searches)
	}
}

func TestRelativeConstraintRefersToTheBestPoint(t *testing.T) {
	// The least p[0] with hill ≥ 90 is 3; relative to the default it would be 0.
	p := Problem{Space: cube(), Sign: -1, Budget: 400, Constraints: []Constraint{{Metric: 1, Sign: 1, Of: OfBest, Factor: 0.9}}}
	o := run(t, p, func(t Trial) Sample { return Sample{Values: []float64{float64(t.Point[0]), hill(t.Point)}} })
	if want := (Point{3, 3, 0}); !slices.Equal(o.Winner.Point, want) || o.Winner.Checks[0] != (Check{90, true}) || o.Default.Feasible() {
		t.Errorf("winner %+v, want %v", o.Winner, want)
	}
	if len(o.Effects) != 2 || hill(o.Winner.Point)-hill(o.Effects[0].Point) != 27 || hill(o.Winner.Point)-hill(o.Effects[1].Point) != 9 {
		t.Errorf("effects %+v, want 27 and 9", o.Effects)
	}
}

// A rival reaches 132, so the bound is 99 instead of 75. The least p[0] that meets it is 5.
func TestSearchAimsAtTheBoundOfARival(t *testing.T) {
	var offered []float64
	p := Problem{Space: cube(), Sign: -1, Budget: 400, Constraints: []Constraint{{Metric: 1, Sign: 1, Of: OfBest, Factor: 0.75}}}
	p.Rival = func(_ int, own Measured) (float64, bool) {
		offered = append(offered, own.Means[1])
		return 132, true
	}
	o := run(t, p, func(t Trial) Sample { return Sample{Values: []float64{float64(t.Point[0]), hill(t.Point)}} })
	if want := (Point{5, 3, 0}); !slices.Equal(o.Winner.Point, want) || o.Winner.Checks[0] != (Check{99, true}) {
		t.Errorf("winner %+v, want %v", o.Winner, want)
	}
	if !slices.Equal(offered, []float64{100, 100}) {
		t.Errorf("offered %v, want the best value twice", offered)
	}
}

func TestImpossibleConstraintGivesTheClosestPoint(t *testing.T) {
	p := Problem{Space: cube(), Sign: 1, Budget: 200, Constraints: []Constraint{{Sign: 1, Strict: true, Offset: 100}}}
	o := run(t, p, func(t Trial) Sample { return Sample{Values: []float64{hill(t.Point)}} })
	if o.Winner.Feasible() || hill(o.Winner.Point) != 100 {
		t.Errorf("winner %+v", o.Winner)
	}
}

func TestRejectedPointsNeverWin(t *testing.T) {
	for name, c := range map[string]struct {
		spoil func(Trial, *Sample)
		want  float64
	}{
		"rejected":    {func(_ Trial, s *Sample) { s.Rejected = "no" }, 96},
		"suspect":     {func(_ Trial, s *Sample) { s.Suspect = "no" }, 96},
		"fresh seeds": {func(t Trial, s *Sample) { s.Rejected = map[Seed]string{{Fresh, 2}: "no"}[t.Seed] }, 55},
		"long trial":  {func(t Trial, s *Sample) { s.Rejected = map[Stage]string{Soak: "no"}[t.Seed.Stage] }, 55},
	} {
		o := run(t, Problem{Space: cube(), Sign: 1, Budget: 300}, func(t Trial) Sample {
			s := Sample{Values: []float64{hill(t.Point)}}
			if t.Point[0] > 4 {
				c.spoil(t, &s)
			}
			return s
		})
		if hill(o.Winner.Point) != c.want || (o.Discarded != nil) != (c.want == 55) {
			t.Errorf("%s: winner %+v, discarded %+v", name, o.Winner, o.Discarded)
		}
	}
}

func TestEveryBudgetAndSpace(t *testing.T) {
	constraints := []Constraint{{Sign: 1, Of: OfDefault, Factor: 0.5}, {Sign: 1, Of: OfBest, Factor: 0.9}, {Sign: 1, Of: OfBest, Factor: 0.8}}
	for _, space := range []Space{{}, {Dimensions: []Dimension{{Size: 2, Weight: 1}}}, cube()} {
		for references := range constraints {
			for _, extra := range []int{0, 1, 17, suite.Choose(t, 150, 900)} {
				p := Problem{Space: space, Sign: 1, Budget: MinBudget(references) + extra, Constraints: constraints[:references+1], Lengths: planned}
				f := func(t Trial) Sample { return Sample{Values: []float64{50 + noise(0, t)}} }
				if first, second := run(t, p, f), run(t, p, f); !reflect.DeepEqual(first, second) {
					t.Errorf("budget %d: the search is not deterministic", p.Budget)
				}
			}
		}
	}
}

func TestEvaluatorErrorEndsTheSearch(t *testing.T) {
	failure := errors.New("failure")
	for failAt := 1; ; failAt++ {
		calls := 0
		gains := func(p, over Point, _ int) bool { return hill(p) > hill(over) }
		_, err := Run(Problem{Space: cube(), Sign: 1, Budget: 80, Gains: gains}, func(trials []Trial) (samples []Sample, _ error) {
			if calls++; calls == failAt {
				return nil, failure
			}
			for _, trial := range trials {
				samples = append(samples, Sample{Values: []float64{hill(trial.Point)}})
			}
			return samples, nil
		})
		if calls < failAt {
			return
		}
		if !errors.Is(err, failure) || calls != failAt {
			t.Fatalf("failure at call %d: error %v after %d calls", failAt, err, calls)
		}
	}
}

// The budget exceeds the 81 points by far, so the races draw each of them many times.
func TestRepeatedDrawsAreNormalizedOnce(t *testing.T) {
	space, calls := Space{Dimensions: cube().Dimensions[:2]}, 0
	space.Normalize = func(Point) bool { calls++; return true }
	o := run(t, Problem{Space: space, Sign: 1, Budget: 600, Seed: 1}, func(t Trial) Sample {
		return Sample{Values: []float64{hill(t.Point) + noise(0, t)}}
	})
	if calls > 2*o.Trials {
		t.Errorf("%d points were normalized for %d trials, want at most two for each", calls, o.Trials)
	}
}
