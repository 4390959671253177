package racing

import (
	"math"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
)

func TestLengthsFollowTheNoise(t *testing.T) {
	for _, c := range []struct {
		name      string
		deviation float64 // of the objective at length 1; its mean is about 100
		bound     float64 // on a second metric, with the mean 100 and the standard deviation 10
		screening []float64
		fresh     float64
	}{
		{"little noise", 1, 200, []float64{0.2}, 1},
		{"noisy objective", 20, 200, []float64{0.2, 1}, 2.5},
		{"close bound", 1, 101, []float64{0.2}, 2.5},
	} {
		var screening []float64
		p := Problem{Space: cube(), Sign: 1, Budget: 400, Lengths: planned, Constraints: []Constraint{{Metric: 1, Sign: -1, Offset: c.bound}}}
		o := run(t, p, func(t Trial) Sample {
			if t.Seed.Stage == Screening && !slices.Contains(screening, t.Length) {
				screening = append(screening, t.Length)
			}
			z := float64(2*(t.Seed.Index%2)-1) / math.Sqrt(t.Length)
			return Sample{Values: []float64{hill(t.Point) + c.deviation*z, 100 + 10*z}}
		})
		if !slices.Equal(screening, c.screening) || o.Length != c.fresh {
			t.Errorf("%s: screened at %v and confirmed at %v, want %v and %v", c.name, screening, o.Length, c.screening, c.fresh)
		}
	}
}

func TestFreshSamplesDoNotChangeTheirLength(t *testing.T) {
	o := run(t, Problem{Space: cube(), Sign: 1, Budget: 200, Lengths: planned}, func(t Trial) Sample {
		if t.Seed.Stage == Fresh {
			return Sample{Values: []float64{hill(t.Point) + 50*noise(0, t)}}
		}
		return Sample{Values: []float64{hill(t.Point)}}
	})
	if o.Length != 1 || o.Seeds != 8 {
		t.Errorf("confirmed on %d seeds at length %v, want 8 and 1", o.Seeds, o.Length)
	}
}

// The best points of the short trials all fail in a trial of the standard length.
func TestProbeFindsWhatShortTrialsMiss(t *testing.T) {
	for i := range 10 {
		o := run(t, Problem{Space: cube(), Sign: 1, Budget: 300, Lengths: planned, Seed: rng.Seed(i)}, func(t Trial) Sample {
			s := Sample{Values: []float64{hill(t.Point)}}
			if t.Point[0] > 4 && t.Length >= 1 {
				s.Suspect = "no steady state"
			}
			return s
		})
		if hill(o.Winner.Point) < 95 || !o.Winner.Feasible() {
			t.Errorf("search %d: winner %+v, want one next to (4, 3, any)", i, o.Winner)
		}
	}
}

// Short trials underestimate the constrained metric by 15%, as short windows do a tail latency.
func TestBiasOfShortTrialsDoesNotBreakTheConstraint(t *testing.T) {
	for i := range 10 {
		p := Problem{Space: cube(), Sign: 1, Budget: 200, Lengths: planned, Seed: rng.Seed(i), Constraints: []Constraint{{Metric: 1, Sign: -1, Offset: 145}}}
		o := run(t, p, func(t Trial) Sample {
			tail := 100 + 10*float64(t.Point[0])
			if t.Length < 1 {
				tail *= 0.85
			}
			return Sample{Values: []float64{hill(t.Point), tail}}
		})
		if hill(o.Winner.Point) < 90 || !o.Winner.Feasible() {
			t.Errorf("search %d: winner %+v, want one next to (4, 3, any)", i, o.Winner)
		}
	}
}
