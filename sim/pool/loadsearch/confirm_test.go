package loadsearch

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
	"interleave/sim/spec"
)

// confirmed searches for the highest load before the throughput of a model exceeds 1000. It also returns the runs of the
// confirmation.
func confirmed(t *testing.T, settings string, model func(spec.Run) *result.Result) (l *Limit, fresh []spec.Run) {
	t.Helper()
	all, err := limitsOf(t, 1000, strings.Fields(settings)...)
	if err != nil {
		t.Fatal(err)
	}
	err = Run(all[0].Searches(), executing(func(r spec.Run) *result.Result {
		if !slices.ContainsFunc(all[0].runs, func(given spec.Run) bool { return given.Seed == r.Seed }) {
			fresh = append(fresh, r)
		}
		return model(r)
	}))
	if err != nil {
		t.Fatal(err)
	}
	return all[0], fresh
}

// onSeeds returns a model whose throughput is its load times a factor for each of the fresh seeds, 2 to 6.
func onSeeds(factors ...float64) func(spec.Run) *result.Result {
	return func(r spec.Run) *result.Result {
		return measured(float64(r.Clients)*append([]float64{1}, factors...)[r.Seed-1], 1)
	}
}

func TestConfirmation(t *testing.T) {
	failsFrom := func(load int) func(spec.Run) *result.Result {
		return func(r spec.Run) *result.Result {
			if r.Seed == 6 && r.Clients >= load {
				return &result.Result{Verdict: result.VerdictLivelocked}
			}
			return proportional(r)
		}
	}
	for _, c := range []struct {
		name  string
		model func(spec.Run) *result.Result
		want  string // the load that holds, the one that is too high, the runs at each load, and the failed ones
	}{
		{"no noise", proportional, "1000 1031 map[1000:5] 0"},
		// The limit is 1000 / 1.2 = 833. Two runs reject each load above it.
		{"lucky seed", onSeeds(1.2, 1.2, 1.2, 1.2, 1.2), "820 860 map[700:5 780:5 820:5 860:2 940:2 980:2 1000:2] 0"},
		// The half-width is 2.776 × 0.0707 / √5 = 8.8%, so loads above 919 are undecided.
		{"noise", onSeeds(0.9, 1, 1, 1, 1.1), "900 1031 map[860:5 900:5 940:5 980:5 1000:5] 0"},
		{"one seed fails", failsFrom(990), "980 1000 map[980:5 1000:5] 1"},
		{"no load holds", failsFrom(1), "0 1 map[1:5 2:5 5:5 11:5 23:5 47:5 95:5 190:5 380:5 700:5 860:5 940:5 980:5 1000:5] 14"},
	} {
		l, fresh := confirmed(t, "clients 1000", c.model)
		runs := map[int]int{}
		for _, r := range fresh {
			runs[r.Clients]++
		}
		limit := l.Outcome()
		got := fmt.Sprint(limit.Carried, limit.Passed, runs, len(l.Tried())-len(l.Results()))
		if got != c.want || (limit.Confirmed != nil) != (limit.Carried > 0) {
			t.Errorf("%s: got %s with %v, want %s", c.name, got, limit.Confirmed, c.want)
		}
	}
}

func TestRunsOfTheConfirmation(t *testing.T) {
	for _, c := range [][2]string{
		{"", "5 runs from seed 2: 18000 both"},
		{"seed 9,3 warmup 1s", "5 runs from seed 10: 18000 requests"},
		{"seed 1..8", "8 runs from seed 9: 18000 both"},
		{"requests 300", "5 runs from seed 2: 300 warmup"},
		{"version 0.8.0", "5 runs from seed 2: 18000 both"},
	} {
		got := "none"
		if _, fresh := confirmed(t, "clients 1 rate 1000 "+c[0], proportional); fresh != nil {
			got = fmt.Sprintf("%d runs from seed %d: %d %s", len(fresh), fresh[0].Seed, fresh[0].Requests, fresh[0].Get("extend"))
		}
		if got != c[1] {
			t.Errorf("%q: %s, want %s", c[0], got, c[1])
		}
	}
}

func TestConfirmationKeepsTheClientsOfTheBoundary(t *testing.T) {
	_, fresh := confirmed(t, "clients 24 add-clients true rate 1000", func(r spec.Run) *result.Result {
		grown := measured(r.Rate, 1)
		grown.Spec = fmt.Appendf(nil, `{"clients":%d}`, int(r.Rate)/10)
		return grown
	})
	if len(fresh) != confirmingSeeds || slices.ContainsFunc(fresh, func(r spec.Run) bool { return r.Clients != 100 || r.AddsClients() }) {
		t.Errorf("want five runs with 100 clients, got %d like %s", len(fresh), fresh[0].Command())
	}
}

func TestInterruptedConfirmation(t *testing.T) {
	l, _ := confirmed(t, "clients 1000", proportional)
	if l.Outcome().Provisional {
		t.Error("the finished search is provisional")
	}
	first := l.confirmation.curve[0]
	first.results = first.results[:firstSeeds]
	if limit := l.Outcome(); limit.Carried != 1000 || limit.Passed != 1031 || limit.Confirmed != nil || !limit.Provisional {
		t.Errorf("got %+v, want the unconfirmed boundary", limit)
	}
}
