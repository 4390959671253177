//go:build slow

package fuzzer

import (
	"slices"
	"testing"

	"interleave/internal/kernel/fault"
)

func TestCasesLoseTheOracle(t *testing.T) {
	space := Space{Seed: 1, Protocols: []string{"percolator"}, Kinds: []*fault.Kind{fault.Crash}}
	forGood, withoutStandbys := 0, 0
	for n := 1; n <= 80; n++ {
		c, err := space.Case(n)
		if err != nil {
			t.Fatal(err)
		}
		lost := slices.ContainsFunc(c.plan, func(f fault.Fault) bool { return f.Duration == 0 && f.A[0].Name == fault.Oracle })
		switch _, off := c.get("service-failover"); {
		case lost && off:
			t.Errorf("case %d loses an oracle that has no standby: %v", n, c.plan)
		case lost:
			forGood++
		case off:
			withoutStandbys++
		}
	}
	if forGood == 0 || withoutStandbys == 0 {
		t.Errorf("%d cases lose the oracle for good, and %d have no standbys: want some of each", forGood, withoutStandbys)
	}
}
