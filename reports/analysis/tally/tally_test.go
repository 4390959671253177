package tally

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"interleave/txnproto"
)

func TestAborts(t *testing.T) {
	var a Aborts
	a.Add(txnproto.Validation, 2)
	a.Merge(Aborts{{txnproto.Deadlock, 5}, {txnproto.Validation, 3}})
	if !slices.Equal(a, Aborts{{txnproto.Deadlock, 5}, {txnproto.Validation, 5}}) || a.Total() != 10 || a.Commonest() != txnproto.Deadlock {
		t.Errorf("a tie: %v, total %d, mostly %v", a, a.Total(), a.Commonest())
	}
	a.Add(txnproto.Validation, 1)
	if !maps.Equal(a.ByName(), map[string]uint64{"deadlock": 5, "validation": 6}) || a.Commonest() != txnproto.Validation {
		t.Errorf("%v, mostly %v", a.ByName(), a.Commonest())
	}
	a.Reset()
	if a.Total() != 0 || a.Commonest() != txnproto.NoReason {
		t.Errorf("after a reset: %v", a)
	}
}

func TestNames(t *testing.T) {
	counts := map[string]uint64{"b": 7, "a": 2, "validation": 2, "deadlock": 1, "never": 0}
	if got, want := fmt.Sprint(Names(counts), NamesByCount(counts), Sum(counts)), "[deadlock validation a b] [b validation a deadlock] 12"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
	for name, want := range map[string]txnproto.AbortReason{"deadlock": txnproto.Deadlock, "validation": txnproto.Validation, "none": txnproto.NumReasons} {
		if got := Predefined(name); got != want {
			t.Errorf("%s is reason %d, want %d", name, got, want)
		}
	}
}
