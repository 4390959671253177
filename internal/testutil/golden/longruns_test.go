package golden

import "testing"

func TestLongRunsAreRepeatedWhenTheProbeChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	defer func(was bool) { *update = was }(*update)
	for step, c := range []struct {
		key, probe string
		update     bool
		want       int // the step that measured the value
	}{
		{"a", "old", false, 0},
		{"a", "old", true, 1},
		{"b", "old", true, 2},
		{"a", "old", false, 1},
		{"a", "new", false, 4},
		{"c", "old", false, 5},
	} {
		*update = c.update
		if got := LongRuns(t, "runs.json", c.key, c.probe, func() int { return step }); got != c.want {
			t.Errorf("step %d: the value is from step %d, want %d", step, got, c.want)
		}
	}
}
