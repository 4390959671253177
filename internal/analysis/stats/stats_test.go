package stats

import (
	"fmt"
	"math"
	"testing"

	"interleave/sim/rng"
)

// The differences 2, 1, -1, 6 and 3 have mean 2.2 and variance 6.7.
func TestPairedInterval(t *testing.T) {
	a, b := []float64{12, 15, 11, 19, 14}, []float64{10, 14, 12, 13, 11}
	const quantile = 4.6040949 // 0.995 of Student's t with 4 degrees of freedom
	mean, half := 2.2, quantile*math.Sqrt(6.7/5)
	if got := PairedInterval(a, b, 0.01); math.Abs(got.Mean-mean) > 1e-12 || math.Abs(got.Half-half) > 1e-6 {
		t.Errorf("got %v, want %v ± %v", got, mean, half)
	}
	if got := MeanInterval([]float64{0.1, 0.1, 0.1}, 0.05); got != (Interval{0.1, 0}) {
		t.Errorf("equal values: got %v", got)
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
