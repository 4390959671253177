package suggest

import (
	"fmt"
	"testing"

	"interleave/reports/result"
)

func TestCommandFor(t *testing.T) {
	const quoted = "simulate run --invariant 'select true --seed 7'"
	for _, c := range []struct {
		command, settings string // those of the first run
		seeds             []int
		want              string
	}{
		{"simulate run --seed 7 --ops 2", "", []int{7}, "simulate run --seed 7 --ops 2"},
		{"simulate run --seed 7 --ops 2", `"extend":"both",`, []int{7, 8}, "simulate run --ops 2 --seed 7,8"},
		{"simulate run --seed 7", `"extend":"both",`, []int{7, 8, 9}, "simulate run --run-length single --seed 7..9"},
		{"simulate run --seed 7", `"extend":"both","run-length":"pooled",`, []int{7, 8, 9}, "simulate run --seed 7..9"},
		{quoted + " --seed 2 --check=false", "", []int{2, 1}, quoted + " --check=false --seed 1,2"},
	} {
		var runs []*result.Result
		for _, seed := range c.seeds {
			runs = append(runs, &result.Result{Spec: fmt.Appendf(nil, `{%s"seed":%d}`, c.settings, seed), Command: c.command})
		}
		if got := CommandFor(runs).String(); got != c.want {
			t.Errorf("got %q, want %q", got, c.want)
		}
	}
}

func TestCommandForRepeatsTheSearchForAPeak(t *testing.T) {
	const search = "simulate run --clients peak"
	r := &result.Result{Command: "simulate run --clients 8", Peak: &result.Peak{Clients: 8, Command: search}}
	if got := CommandFor([]*result.Result{r}).String(); got != search {
		t.Errorf("got %q, want %q", got, search)
	}
}
