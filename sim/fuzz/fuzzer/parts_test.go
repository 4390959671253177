package fuzzer

import (
	"errors"
	"slices"
	"testing"

	"interleave/internal/base/parts"
	"interleave/internal/kernel/fault"
)

func TestPinnedParts(t *testing.T) {
	pinned := map[string]string{"commit": "coordinator-log", "read-path": "read-index"}
	space, notes, err := Space{Seed: 1, Protocols: []string{"2pl", "2pl-basic", "occ", "calvin"}, Parts: pinned}.Compatible()
	if err != nil || !slices.Equal(space.Protocols, []string{"2pl", "occ"}) || len(notes) != 2 {
		t.Fatalf("protocols %q remain, with the notes %q and error %v", space.Protocols, notes, err)
	}
	const cases = 12
	distributed, failovers := 0, 0
	for n := 1; n <= cases; n++ {
		c, err := space.Case(n)
		if err != nil {
			t.Fatal(err)
		}
		r, err := c.Run()
		if err != nil || r.Commit != pinned["commit"] || r.ReadPath != pinned["read-path"] {
			t.Fatalf("case %d is %s: %v", n, r.Command(), err)
		}
		if r.Shards > 1 {
			distributed++
		}
		c.plan = slices.DeleteFunc(c.plan, func(f fault.Fault) bool { return f.Kind == fault.Surge })
		if len(c.plan) > 0 && causesFailover(c.plan[0].Kind) && c.plan[0].A[0].Role == fault.RoleLeader {
			failovers++
		}
	}
	if distributed < cases*5/6 || failovers != cases*5/6 {
		t.Errorf("of %d cases, %d have several shards and %d begin by losing a leader", cases, distributed, failovers)
	}

	var incompatible *parts.IncompatibleError
	if _, _, err := (Space{Protocols: []string{"calvin"}, Parts: pinned}).Compatible(); !errors.As(err, &incompatible) {
		t.Errorf("with no protocol left, the error is %v", err)
	}
}
