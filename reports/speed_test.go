package reports

import (
	"strings"
	"testing"
	"time"
)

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
