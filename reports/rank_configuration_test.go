package reports

import (
	"testing"

	"interleave/internal/analysis/stats"
)

func contender(name, promised string, mean, half float64) contestant {
	r := &Result{}
	r.Isolation.Promised = promised
	return contestant{name: name, runs: []*Result{r}, value: Interval{Mean: mean, Half: half}}
}

// The best is who commits most of those that promise serializable, and only where the
// intervals are apart.
func TestBest(t *testing.T) {
	weak := contender("weak", "read-committed", 900, 1)
	unsteady := func(mean float64) contestant {
		c := contender("c", "serializable", mean, stats.NoInterval)
		c.runs[0].Unsteady = "the run is too short"
		return c
	}
	for _, c := range []struct {
		name string
		all  []contestant
		best string
	}{
		{"apart", []contestant{contender("a", "serializable", 90, 4), contender("b", "strict-serializable", 100, 4), weak}, "b"},
		{"they overlap", []contestant{contender("a", "serializable", 93, 4), contender("b", "serializable", 100, 4), weak}, ""},
		{"the third overlaps", []contestant{contender("a", "serializable", 80, 30), contender("b", "serializable", 100, 4), contender("c", "serializable", 90, 4)}, ""},
		{"no interval", []contestant{contender("a", "serializable", 110, stats.NoInterval), contender("b", "serializable", 200, 4)}, ""},
		{"no interval and far behind", []contestant{contender("a", "serializable", 90, stats.NoInterval), contender("b", "serializable", 200, 4)}, "b"},
		{"another is unsteady", []contestant{unsteady(60), contender("b", "serializable", 100, 4)}, ""},
		{"another is unsteady and far behind", []contestant{unsteady(40), contender("b", "serializable", 100, 4)}, "b"},
		{"the first is unsteady", []contestant{unsteady(300), contender("b", "serializable", 100, 4)}, ""},
		{"nobody to beat", []contestant{contender("a", "serializable", 90, 4), weak}, ""},
	} {
		if got := (&scene{contestants: c.all}).best(); got != c.best {
			t.Errorf("%s: %q is best, want %q", c.name, got, c.best)
		}
	}
}
