package regress

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"
)

// TestSpeedOnBusyMachines draws times as a busy machine has them: they vary by a tenth, and
// one process in twenty takes half as long again. It also shows which slowdown is found nine
// times in ten.
func TestSpeedOnBusyMachines(t *testing.T) {
	draw := rand.New(rand.NewPCG(1, 2))
	processes := func(seconds float64) []time.Duration {
		all := make([]time.Duration, 20)
		for i := range all {
			x := seconds * math.Exp(draw.NormFloat64()*0.07)
			if draw.IntN(20) == 0 {
				x *= 1.5
			}
			all[i] = time.Duration(x * float64(time.Second))
		}
		return all
	}
	for _, c := range []struct {
		factor      float64
		least, most int
	}{{1, 0, 10}, {1.05, 0, 100}, {1.1, 0, 700}, {1.18, 900, 1000}} {
		slower := 0
		for range 1000 {
			if s := MeasureSpeed(processes(1), processes(c.factor), nil, nil); s.Slower() {
				slower++
			}
		}
		t.Logf("%v times the time: found %d times in 1000", c.factor, slower)
		if slower < c.least || slower > c.most {
			t.Errorf("%v times the time: found %d times in 1000, want %d to %d", c.factor, slower, c.least, c.most)
		}
	}
}
