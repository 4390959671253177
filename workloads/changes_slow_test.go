//go:build slow

package workloads

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
)

// TestChecksAgreeWithFullChecks corrupts final states, and requires the same error as from the oracle. Each of the
// expected errors must occur.
func TestChecksAgreeWithFullChecks(t *testing.T) {
	const deliveries, short = "new-order=4,payment=4,delivery=1", "new-order=1,payment=1"
	tpccErrors := []string{"no transaction deletes it", "no transaction inserts it", "C_PAYMENT_CNT"}
	for _, condition := range []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 12} {
		tpccErrors = append(tpccErrors, fmt.Sprintf("#%d ", condition))
	}
	for _, c := range []struct {
		name             string
		params           map[string]string
		requests, trials int
		errors           []string
	}{
		{"tpcc", map[string]string{"warehouses": "1", "transactions": deliveries}, 25, 200, tpccErrors},
		{"tpcc", map[string]string{"warehouses": "3", "remote-payments": "0.5", "transactions": short}, 4, 100, nil},
		{"tpcc", map[string]string{"warehouses": "2", "variant": "benchbase", "transactions": deliveries}, 6, 30, nil},
		{"tpcc", map[string]string{"warehouses": "5", "variant": "dbx1000", "transactions": short}, 10, 500, []string{"condition 1:"}},
		{"tpcc", map[string]string{"warehouses": "5", "variant": "bamboo", "transactions": short}, 10, 500, []string{"condition 1:"}},
		{"bank", map[string]string{"keys": "50", "initial": "1", "amount-max": "1"}, 10, 500, []string{"is missing", "negative", "sum to", "inserts it"}},
		{"two-transfers", nil, 2, 100, []string{"is missing", "sum to"}},
		{"queue", map[string]string{"keys": "20"}, 5, 500, []string{"is missing", "times", "never enqueued"}},
	} {
		w := mustNew(t, c.name, c.params, 2)
		d, _, _ := played(t, w, 2, c.requests)
		intact := d.changed
		written := slices.Sorted(maps.Keys(intact))
		var seen strings.Builder
		passed := 0
		for trial := range c.trials {
			s := rng.StreamOf(1, uint64(trial))
			d.changed = maps.Clone(intact)
			for range 1 + s.Uint64n(3) {
				corrupter{d, &s, written}.corrupt()
			}
			want := fmt.Sprint(fullCheck(w, d))
			if got := fmt.Sprint(w.Check(d)); got != want {
				t.Fatalf("%s %v, trial %d:\n got %s\nwant %s", c.name, c.params, trial, got, want)
			}
			if trial%10 == 0 {
				if got := fmt.Sprint(w.Check(unlisted{d})); got != want {
					t.Fatalf("%s %v, trial %d, without a list of changes:\n got %s\nwant %s", c.name, c.params, trial, got, want)
				}
			}
			text, conditions, _ := strings.Cut(want, "Violated conditions:")
			// The mark tells the number of a violated condition from other numbers.
			fmt.Fprintf(&seen, "%s%s \n", text, strings.ReplaceAll(conditions, " ", " #"))
			if want == "<nil>" {
				passed++
			}
		}
		if passed == 0 || passed > c.trials*19/20 {
			t.Errorf("%s %v: %d of %d trials passed the check, want both verdicts", c.name, c.params, passed, c.trials)
		}
		for _, e := range c.errors {
			if !strings.Contains(seen.String(), e) {
				t.Errorf("%s %v: no corruption caused the error %q", c.name, c.params, e)
			}
		}
	}
}
