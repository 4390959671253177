package rank

import (
	"testing"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

func contender(name, promised string, mean, half float64) Variant {
	r := &result.Result{Verdict: result.VerdictOK}
	r.Isolation.Promised = promised
	return Variant{Name: name, Runs: []*result.Result{r}, Value: result.Interval{Mean: mean, Half: half}}
}

// The best is who commits most of those that promise serializable, and only where the
// intervals are apart.
func TestBest(t *testing.T) {
	weak := contender("weak", "read-committed", 900, 1)
	unsteady := func(mean float64) Variant {
		v := contender("c", "serializable", mean, stats.NoInterval)
		v.Runs[0].Evidence().Drifts = true
		return v
	}
	unstable := contender("c", "serializable", 300, stats.NoInterval)
	unstable.Runs[0].Evidence().Backlog.Grows = true
	for _, c := range []struct {
		name string
		all  []Variant
		best string
	}{
		{"apart", []Variant{contender("a", "serializable", 90, 4), contender("b", "strict-serializable", 100, 4), weak}, "b"},
		{"they overlap", []Variant{contender("a", "serializable", 93, 4), contender("b", "serializable", 100, 4), weak}, ""},
		{"the third overlaps", []Variant{contender("a", "serializable", 80, 30), contender("b", "serializable", 100, 4), contender("c", "serializable", 90, 4)}, ""},
		{"no interval", []Variant{contender("a", "serializable", 110, stats.NoInterval), contender("b", "serializable", 200, 4)}, ""},
		{"no interval and far behind", []Variant{contender("a", "serializable", 90, stats.NoInterval), contender("b", "serializable", 200, 4)}, "b"},
		{"another is unsteady", []Variant{unsteady(60), contender("b", "serializable", 100, 4)}, ""},
		{"another is unsteady and far behind", []Variant{unsteady(40), contender("b", "serializable", 100, 4)}, "b"},
		{"the first is unsteady", []Variant{unsteady(300), contender("b", "serializable", 100, 4)}, ""},
		{"the other is unstable", []Variant{unstable, contender("b", "serializable", 100, 4)}, "b"},
		{"a negligible lead", []Variant{contender("a", "serializable", 1000, 1), contender("b", "serializable", 1019, 1)}, ""},
		{"nobody to beat", []Variant{contender("a", "serializable", 90, 4), weak}, ""},
	} {
		if got := (&Configuration{Variants: c.all}).Standing().Best(); got != c.best {
			t.Errorf("%s: %q is best, want %q", c.name, got, c.best)
		}
	}
}
