package racing

import (
	"math"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
)

// ridge is a throughput over the multiprogramming level, whose default is the last value, times a small effect of an
// unordered setting. Only the levels 4 and 5 are within 5% of the best.
func ridge(p Point) float64 {
	return []float64{180, 310, 400, 463, 503, 503, 470, 420, 340}[p[0]] * []float64{1, 0.99, 1, 0.99, 0.98, 0.98}[p[1]]
}

func TestSmallBudgetReachesTheTopOfARidge(t *testing.T) {
	const searches = 100
	space := Space{Dimensions: []Dimension{{Size: 9, Default: 8, Ordered: true, Weight: 1}, {Size: 6, Weight: 1}}}
	misses := 0
	for i := range searches {
		o := run(t, Problem{Space: space, Sign: 1, Budget: 40, Lengths: planned, Seed: rng.Seed(i)}, func(t Trial) Sample {
			return Sample{Values: []float64{ridge(t.Point) * (1 + 0.03*noise(i, t)/math.Sqrt(t.Length))}}
		})
		if ridge(o.Winner.Point) < 0.95*503 {
			misses++
		}
	}
	if misses > 3 {
		t.Errorf("%d of %d searches miss the top; want at most 3", misses, searches)
	}
}

// The best value is unlucky on the first seed that it gets, so that a neighbour which is 5% worse leads.
func TestOneUnluckyTrialDoesNotEliminateTheBest(t *testing.T) {
	values, unlucky := []float64{70, 80, 100, 95, 60}, true
	space := Space{Dimensions: []Dimension{{Size: len(values), Default: 4, Ordered: true, Weight: 1}}}
	o := run(t, Problem{Space: space, Sign: 1, Budget: 40}, func(t Trial) Sample {
		value := values[t.Point[0]] + 2*noise(0, t)
		if t.Point[0] == 2 && unlucky {
			value, unlucky = 90, false
		}
		return Sample{Values: []float64{value}}
	})
	if !slices.Equal(o.Winner.Point, Point{2}) {
		t.Errorf("winner %+v, want [2]", o.Winner)
	}
}

func TestClimbEndsWhenTheLeaderHasNoRival(t *testing.T) {
	space := Space{Dimensions: []Dimension{{Size: 3, Ordered: true, Weight: 1}}}
	climbed := 0
	run(t, Problem{Space: space, Sign: 1, Budget: 1000}, func(t Trial) Sample {
		if t.Seed.Stage == Final {
			climbed++
		}
		return Sample{Values: []float64{100 + 50*float64(t.Point[0]) + noise(0, t)}}
	})
	if climbed > 3 {
		t.Errorf("the climb took %d trials to separate 100, 150 and 200 with a noise of 1", climbed)
	}
}

// The best value is rejected by a false alarm in its first trial, so it starts the climb with fewer seeds than two
// values that are 5% worse and tie.
func TestLateChallengerCatchesUp(t *testing.T) {
	values := []float64{77, 78, 81, 86, 81, 62, 42, 24, 10, 3}
	space := Space{Dimensions: []Dimension{{Size: len(values), Default: 6, Ordered: true, Weight: 1}}}
	for i := range 20 {
		alarm := "not in steady state"
		o := run(t, Problem{Space: space, Sign: 1, Budget: 40, Seed: rng.Seed(i)}, func(t Trial) Sample {
			s := Sample{Values: []float64{values[t.Point[0]] + noise(i, t)}}
			if t.Point[0] == 3 {
				s.Suspect, alarm = alarm, ""
			}
			return s
		})
		if !slices.Equal(o.Winner.Point, Point{3}) {
			t.Errorf("search %d: winner %+v, want [3]", i, o.Winner)
		}
	}
}

// The gain is that of the best of nine values over the default, and the noise is 2%.
func TestStoppingEarlySavesTrialsAndKeepsGainsThatMatter(t *testing.T) {
	const searches, budget = 100, 80
	const mostTrials = 4972 * 9 / 10 // Without a gain, searches that never stop early take 4,972 trials.
	space := Space{Dimensions: []Dimension{{Size: 9, Ordered: true, Weight: 1}}}
	for _, gain := range []float64{0, 0.08} {
		trials, misses := 0, 0
		for i := range searches {
			value := func(p Point) float64 { return 1 + gain*float64(p[0])/8 }
			o := run(t, Problem{Space: space, Sign: 1, Budget: budget, Seed: rng.Seed(i)}, func(t Trial) Sample {
				return Sample{Values: []float64{value(t.Point) + 0.02*noise(i, t)}}
			})
			trials += o.Trials
			if value(o.Winner.Point) < (1+gain)*(1-2*indifference) {
				misses++
			}
		}
		if misses > searches/20 || gain == 0 && trials > mostTrials {
			t.Errorf("gain %v: %d searches miss it, after %d trials", gain, misses, trials)
		}
	}
}

func TestANegligibleGainIsNotConfirmedUnlessTheDefaultIsInfeasible(t *testing.T) {
	space := Space{Dimensions: []Dimension{{Size: 2, Weight: 1}}}
	for bound, want := range map[float64]int{0: 0, 100.5: 1} {
		p := Problem{Space: space, Sign: 1, Budget: 40, Constraints: []Constraint{{Sign: 1, Offset: bound}}}
		o := run(t, p, func(t Trial) Sample { return Sample{Values: []float64{100 + float64(t.Point[0]) + 0.1*noise(0, t)}} })
		if o.Winner.Point[0] != want || o.Discarded != nil {
			t.Errorf("at least %v: the winner is %+v, want [%d]", bound, o.Winner, want)
		}
	}
}
