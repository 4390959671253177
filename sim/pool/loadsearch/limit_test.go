package loadsearch

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"testing"

	"interleave/reports/result"
	"interleave/sim/spec"
)

func limitsOf(t *testing.T, bound int, settings ...string) ([]*Limit, error) {
	t.Helper()
	condition, err := ParseCondition(fmt.Sprint("throughput > ", bound))
	if err != nil {
		t.Fatal(err)
	}
	return NewLimits(expand(t, settings...), condition)
}

// proportional has a throughput that equals its load.
func proportional(r spec.Run) *result.Result { return measured(cmp.Or(r.Rate, float64(r.Clients)), 1) }

func TestLoadsThatALimitTries(t *testing.T) {
	for _, c := range []struct {
		bound          int
		settings, want string
	}{
		{10, "clients 3", "clients 10 11 [3 6 12 9 10 11]"},
		{1, "clients 8", "clients 1 2 [8 4 2 1]"},
		{0, "clients 2 seed 1,2", "clients 0 1 [2 2 1 1]"},
		{400, "clients 5 rate 256", "rate 400 408 [256 512 384 448 416 400 408]"},
		{396, "clients 5 rate 256", "rate 392 400 [256 512 384 448 416 400 392]"},
		{1, "clients 5 rate 0.5", "rate 1 2 [1 2]"},
		{900_000, "clients 60000", "clients 100000 0 [60000 100000]"},
		{900_000, "clients 5 rate 200000", "rate 100000 0 [100000]"},
	} {
		all, err := limitsOf(t, c.bound, strings.Fields(c.settings)...)
		if err != nil {
			t.Fatal(err)
		}
		var tried []float64
		err = Run([]*Search{&all[0].Search}, executing(func(r spec.Run) *result.Result {
			tried = append(tried, proportional(r).Throughput)
			return proportional(r)
		}))
		limit := all[0].Outcome()
		want(t, c.want, limit.Load, limit.Carried, limit.Passed, tried)
		want(t, fmt.Sprint(len(tried), nil), len(all[0].Results()), err)
	}
}

func TestLimitAvoidsRatesNearTheCapacity(t *testing.T) {
	const capacity = 2300
	all, _ := limitsOf(t, 900_000, "clients", "5", "rate", "2000")
	var tried []float64
	err := Run([]*Search{&all[0].Search}, executing(func(r spec.Run) *result.Result {
		tried = append(tried, r.Rate)
		res := measured(min(r.Rate, capacity), 1)
		res.Committed, res.WindowNS = uint64(res.Throughput), 1e9
		res.Evidence().Backlog.Grows = r.Rate > capacity
		return res
	}))
	limit := all[0].boundary()
	want(t, "2250 2346 [2000 4000 3000 2500 2250 2375 2346] <nil>", limit.Carried, limit.Passed, tried, err)
}

func TestLimitNeedsOneStartingLoad(t *testing.T) {
	for _, c := range [][2]string{{"clients peak", "a search too"}, {"clients 1,2", "clients has several"}, {"clients 1 rate 1,2", "rate has several"}} {
		if _, err := limitsOf(t, 1, strings.Fields(c[0])...); err == nil || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("%s: got %v, want %q", c[0], err, c[1])
		}
	}
}

func TestSearchesAdvanceTogetherUntilAnError(t *testing.T) {
	short, _ := limitsOf(t, 1, "clients", "1", "seed", "1,2")
	long, _ := limitsOf(t, 900, "clients", "1")
	var rounds [][2]int
	err := Run([]*Search{&short[0].Search, &long[0].Search}, func(runs []spec.Run, active int) ([]*result.Result, error) {
		if rounds = append(rounds, [2]int{len(runs), active}); len(rounds) == 4 {
			return nil, errors.New("interrupted")
		}
		return executing(proportional)(runs, active)
	})
	want(t, "[[3 2] [3 2] [1 1] [1 1]] interrupted 4", rounds, err, long[0].Outcome().Carried)
}
