package reports

import (
	"math"
	"math/rand/v2"
	"strings"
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
			if s := NewSpeed(processes(1), processes(c.factor), nil, nil); s.Slower() {
				slower++
			}
		}
		t.Logf("%v times the time: found %d times in 1000", c.factor, slower)
		if slower < c.least || slower > c.most {
			t.Errorf("%v times the time: found %d times in 1000, want %d to %d", c.factor, slower, c.least, c.most)
		}
	}
}

// TestCompareNamesTheSlowerProgram: what happens in its runs is the same.
func TestCompareNamesTheSlowerProgram(t *testing.T) {
	seconds := func(all ...float64) (times []time.Duration) {
		for _, s := range all {
			times = append(times, time.Duration(s*1e9))
		}
		return times
	}
	for _, c := range []struct {
		old, new   []time.Duration
		version    string
		worse      bool
		text, also string
	}{
		{seconds(1.8, 1.85, 1.9), seconds(74, 74, 74), "0.2.0", true, "SLOWER  simulator speed: 40.0× the CPU time", "the simulator itself is slower"},
		{seconds(1.8, 1.85, 1.9), seconds(74, 74, 74), "0.3.0", false, "Simulator speed: 40.0×", "the simulator itself is slower"},
		{seconds(1.8), seconds(74), "0.2.0", false, "1 pair", ": too few pairs to test"},
		{seconds(1, 2, 3, 1, 2, 3, 1, 2), seconds(1, 2, 3, 1, 2, 3, 1, 2), "0.2.0", false, "1.00×", "not significant"},
		{seconds(1, 1, 1, 1, 1, 1, 1, 1), seconds(1.05, 1.05, 1.05, 1.05, 1.05, 1.05, 1.05, 1.05), "0.2.0", false, "1.05×", ": within tolerance"},
		{seconds(2, 2, 2, 2, 2, 2, 2, 2), seconds(1, 1, 1, 1, 1, 1, 1, 1), "0.2.0", false, "0.50×", ": faster"},
	} {
		old, new := figured("a", 100, 3), figured("a", 100, 3)
		old.Version, new.Version = "0.2.0", c.version
		changes, err := Compare([]*Result{old}, []*Result{new}, 0.05)
		if err != nil {
			t.Fatal(err)
		}
		changes.AddSpeed(NewSpeed(c.old, c.new, []*Result{old}, []*Result{new}), "simulate compare a b")
		text := strings.Join(strings.Fields(changes.Text(120)), " ")
		if changes.Worse != c.worse || !strings.Contains(text, strings.Join(strings.Fields(c.text), " ")) || !strings.Contains(text, c.also) {
			t.Errorf("worse %v, want %v, %q and %q:\n%v", changes.Worse, c.worse, c.text, c.also, text)
		}
	}
}
