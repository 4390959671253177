package golden

import (
	"flag"
	"strconv"
	"testing"
)

func TestLongRunsAreRepeatedWhenTheProbeChanges(t *testing.T) {
	t.Chdir(t.TempDir())
	setRewrite := func(on bool) {
		if err := flag.Set("rewrite", strconv.FormatBool(on)); err != nil {
			t.Fatal(err)
		}
	}
	defer setRewrite(Rewriting())
	for step, c := range []struct {
		key, probe string
		rewrite    bool
		want       int // the step that measured the value
	}{
		{"a", "old", false, 0},
		{"a", "old", true, 1},
		{"b", "old", true, 2},
		{"a", "old", false, 1},
		{"a", "new", false, 4},
		{"c", "old", false, 5},
	} {
		setRewrite(c.rewrite)
		if got := LongRuns(t, "runs.json", c.key, c.probe, func() int { return step }); got != c.want {
			t.Errorf("step %d: the value is from step %d, want %d", step, got, c.want)
		}
	}
}
