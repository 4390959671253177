package runset

import (
	"testing"

	"interleave/reports/result"
)

// The run lasts 900 ns, and a request of the class "fast" starves in it.
func TestStarvedShareIsUndefinedInAShortRun(t *testing.T) {
	for _, c := range []struct {
		threshold, oldest   int64
		starved, unfinished uint64
		defined             bool
	}{
		{2000, 900, 0, 1, false},
		{451, 301, 0, 1, false},
		{450, 301, 0, 1, true},  // the run has two thresholds
		{2000, 300, 0, 1, true}, // no request is slow
		{2000, 900, 0, 0, true}, // the slow request has another class
		{800, 900, 1, 1, true},  // the request has starved
	} {
		after := func(ns int64) *result.Starvation {
			return &result.Starvation{Threshold: &result.Threshold{AfterNS: ns}}
		}
		r := &result.Result{
			WarmupNS: 400, WindowNS: 500, OldestNS: c.oldest, Committed: 20, StarvedCount: 1, Starved: 0.05, Starvation: &result.Starvation{},
			Classes: []result.Class{
				{Name: "slow", Committed: 10, Starved: c.starved, Unfinished: c.unfinished, Starvation: after(c.threshold)},
				{Name: "fast", Committed: 10, Starved: 1, Unfinished: 1, Starvation: after(10)},
			},
		}
		r.MarkCensored()
		for class, want := range map[string]bool{"all": c.defined, "slow": c.defined, "fast": true} {
			if _, defined := r.Measure(class, "starved"); defined != want || StarvedUndefined(class, &result.Result{}, r) == want {
				t.Errorf("%+v, class %s: defined is not %v, alone or beside another seed", c, class, want)
			}
		}
	}
}

func TestStarvationCause(t *testing.T) {
	class := func(overThreshold uint64, blocking, restarts, other int64) *result.Class {
		return &result.Class{Starved: 10, GivenUp: 10 - overThreshold, Starvation: &result.Starvation{Late: 10, OverThreshold: overThreshold, BlockingNS: blocking, RestartsNS: restarts, OtherNS: other}}
	}
	for i, c := range []struct {
		seeds []*result.Class
		want  string
	}{
		{[]*result.Class{{Starved: 10}}, ""},
		{[]*result.Class{class(10, 3, 2, 2)}, result.CauseBlocking},
		{[]*result.Class{class(10, 2, 2, 3)}, result.CauseOther},
		{[]*result.Class{class(10, 3, 2, 0), class(10, 0, 2, 3)}, result.CauseRestarts},
		{[]*result.Class{class(5, 9, 1, 1)}, result.CauseBlocking},
		{[]*result.Class{class(4, 9, 1, 1)}, result.CauseRestarts}, // six of ten have reached the retry limit
	} {
		if got := StarvationCause(c.seeds...); got != c.want {
			t.Errorf("case %d: got %q, want %q", i, got, c.want)
		}
	}
}
