package stats

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
)

func TestEqualValuesHaveNoError(t *testing.T) {
	if mean, standardError := MeanAndError([]float64{0.1, 0.1, 0.1}); mean != 0.1 || standardError != 0 {
		t.Errorf("got %v ± %v", mean, standardError)
	}
}

func TestIntervalByHand(t *testing.T) {
	// Deviation 1.29099, 3 degrees of freedom.
	got := Mean95([]float64{1, 2, 3, 4})
	if got.Mean != 2.5 || math.Abs(got.Half-3.182*1.2909944487/2) > 1e-9 {
		t.Errorf("got %+v", got)
	}
}

func TestJain(t *testing.T) {
	for _, c := range []struct {
		x    []uint64
		want string
	}{{[]uint64{5, 5, 5}, "1"}, {[]uint64{9, 0, 0, 0}, "0.25"}, {[]uint64{1, 2, 3}, "0.857143"}, {[]uint64{0, 0}, "none"}, {nil, "none"}} {
		got := "none"
		if j := Jain(c.x); j != nil {
			got = fmt.Sprintf("%.6g", *j)
		}
		if got != c.want {
			t.Errorf("%v: %s, want %s", c.x, got, c.want)
		}
	}
}

// TestSeriesThatRemembers: where neighbours are alike, their interval holds the mean about
// as often as it says.
func TestSeriesThatRemembers(t *testing.T) {
	stream := rng.Seed(5).Stream("series")
	const runs, n = 2000, 25
	held, naive := 0, 0
	for range runs {
		values, x := make([]float64, n), 0.0
		for i := range values {
			noise := 0.0
			for range 12 {
				noise += stream.Float64()
			}
			x = 0.5*x + noise - 6
			values[i] = x
		}
		if i := Series95(values); math.Abs(i.Mean) <= i.Half {
			held++
		}
		if i := Mean95(values); math.Abs(i.Mean) <= i.Half {
			naive++
		}
	}
	if held < runs*88/100 || held > runs*98/100 || naive > runs*80/100 {
		t.Errorf("%d of %d intervals hold the mean, and %d of those that take the values for independent", held, runs, naive)
	}
}

func TestSmallSamples(t *testing.T) {
	for _, c := range []struct {
		values                    []float64
		mean, standardError, half float64
	}{{nil, 0, 0, 0}, {[]float64{3}, 3, 0, 0}, {[]float64{1, 5}, 3, 2, 2 * 12.706}} {
		mean, standardError := MeanAndError(c.values)
		if i := Mean95(c.values); mean != c.mean || standardError != c.standardError || i.Mean != c.mean || !near(i.Half, c.half) {
			t.Errorf("%+v: mean %v, standard error %v, interval %v", c, mean, standardError, i)
		}
	}
	got := []float64{Ratio(3, 4), Ratio(3, 0), Median([]float64{9, 1, 4}), Median([]float64{9, 1, 4, 2})}
	if want := []float64{0.75, 0, 4, 3}; !slices.Equal(got, want) {
		t.Errorf("ratios and medians: got %v, want %v", got, want)
	}
}

func near(a, b float64) bool { return math.Abs(a-b) <= 1e-9*math.Abs(b) }

// Sixteen values of 5 ± 1 with k changes of sign have r = 1 − k/8, and so an effective size of 16k / (16 − k).
func TestSeriesByHand(t *testing.T) {
	for signs, want := range map[string]float64{
		"+-+-+-+-+-+-+-+-": 2.131 / math.Sqrt(15), // a negative correlation does not narrow the interval
		"++----++++----++": 2.776 * math.Sqrt(3.0/15),
		"++++----++++----": NoInterval, // an effective size of 3.7
	} {
		var values []float64
		for _, sign := range signs {
			values = append(values, map[rune]float64{'+': 6, '-': 4}[sign])
		}
		if got := Series95(values); got.Mean != 5 || !near(got.Half, want) {
			t.Errorf("%s: got %v, want 5 ± %v", signs, got, want)
		}
	}
	if got := Series95([]float64{2, 2}); got != (Interval{2, 0}) {
		t.Errorf("equal values: %v", got)
	}
}

// The ratio is 24/8, although the batches' own ratios average 4. The residuals are ±3 for a mean x of 2.
func TestRatioByHand(t *testing.T) {
	of := func(b *[2]uint64) (y, x uint64) { return b[0], b[1] }
	if got, sum := Ratio95([][2]uint64{{6, 1}, {6, 3}, {6, 1}, {6, 3}}, of); got.Mean != 3 || sum != 8 || !near(got.Half, 3.182*1.5/math.Sqrt(3)) {
		t.Errorf("got %v of %v", got, sum)
	}
	if got, _ := Ratio95([][2]uint64{{6, 0}}, of); got != (Interval{0, -1}) {
		t.Errorf("without a denominator: %v", got)
	}
}

// By definition, an end q of Wilson's interval is z standard errors √(q(1−q)/n) from p. The far end is towards 0.5.
func TestWilsonSolvesTheScoreEquation(t *testing.T) {
	for _, p := range []float64{0, 0.02, 0.5, 0.9, 1} {
		half := WilsonHalf(p, 40, 2.5)
		q := p + math.Copysign(half, 0.5-p)
		if z := half / math.Sqrt(q*(1-q)/40); !near(z, 2.5) {
			t.Errorf("%v ± %v is %v standard errors, want 2.5", p, half, z)
		}
	}
}
