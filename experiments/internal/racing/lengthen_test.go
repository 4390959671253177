package racing

import (
	"slices"
	"testing"
)

// The point 2 is the best. Its trials are suspect until they have the length needed, and it may then prove unacceptable.
func TestTrialsThatAreTooShortAreLengthened(t *testing.T) {
	for _, c := range []struct {
		name           string
		needed, limit  float64
		collapses      bool
		winner, length float64
	}{
		{"long enough", 1, 10, false, 2, 1},
		{"three times as long", 3, 10, false, 2, 3},
		{"nine times as long", 5, 10, false, 2, 9},
		{"unstable in a long trial", 3, 10, true, 1, 1},
		{"no length is enough", 11, 10, false, 1, 1},
		{"fixed length", 3, 0, false, 1, 1},
	} {
		short := map[int]bool{} // of the latest trial of each point
		p := Problem{Space: Space{Dimensions: []Dimension{{Size: 3, Ordered: true, Weight: 1}}}, Sign: 1, Budget: 40, Lengths: Lengths{Limit: c.limit}}
		p.TooShort = func(p Point, _ int) bool { return short[p[0]] }
		o := run(t, p, func(t Trial) Sample {
			s := Sample{Values: []float64{float64(10 + t.Point[0])}}
			switch {
			case t.Point[0] != 2:
			case t.Length < c.needed:
				s.Suspect, s.Short = "too short", true
			case c.collapses:
				s.Rejected = "unstable"
			}
			if t.Seed.Stage == Fresh {
				short[t.Point[0]] = s.Short
			}
			return s
		})
		if !slices.Equal(o.Winner.Point, Point{int(c.winner)}) || o.Length != c.length || !o.Winner.Feasible() {
			t.Errorf("%s: winner %+v at length %v, want [%v] at %v", c.name, o.Winner, o.Length, c.winner, c.length)
		}
	}
}

func TestConfirmationStopsAtTheLimit(t *testing.T) {
	var lengths []float64
	p := Problem{Sign: 1, Budget: 40, Lengths: Lengths{Longest: 1.5, Limit: 10}, TooShort: func(Point, int) bool { return true }}
	run(t, p, func(t Trial) Sample {
		if t.Seed == (Seed{Stage: Fresh}) {
			lengths = append(lengths, t.Length)
		}
		return Sample{Values: []float64{1}}
	})
	if want := []float64{1.5, 4.5, 10}; !slices.Equal(lengths, want) {
		t.Errorf("confirmed at the lengths %v, want %v", lengths, want)
	}
}

// The best point needs long trials, and one of those rejects it. The second best is far better than the default.
func TestRunnerUpReplacesARejectedWinner(t *testing.T) {
	var length float64 // of the latest fresh trial
	p := Problem{Space: Space{Dimensions: []Dimension{{Size: 3, Ordered: true, Weight: 1}}}, Sign: 1, Budget: 40, Lengths: Lengths{Limit: 10}}
	p.TooShort = func(p Point, _ int) bool { return p[0] == 2 && length < 3 }
	o := run(t, p, func(t Trial) Sample {
		s := Sample{Values: []float64{[]float64{10, 19, 20}[t.Point[0]]}}
		if t.Seed.Stage == Fresh {
			length = t.Length
		}
		if t.Point[0] == 2 && t.Seed == (Seed{Fresh, 4}) && t.Length >= 3 {
			s.Rejected = "unstable"
		}
		return s
	})
	if !slices.Equal(o.Winner.Point, Point{1}) || o.Length != 1 || o.Discarded != nil {
		t.Errorf("winner %+v at length %v, want [1] at 1", o.Winner, o.Length)
	}
}
