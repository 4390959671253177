//go:build slow

package sim_test

import (
	"slices"
	"testing"
)

func TestOtherProtocols(t *testing.T) {
	others := slices.DeleteFunc(slices.Clone(protocols), func(p string) bool { return slices.Contains(mainProtocols, p) })
	t.Run("isolation", func(t *testing.T) { everyProtocolSatisfiesItsLevel(t, others) })
	t.Run("crashes", func(t *testing.T) { crashesLoseNothing(t, others) })
	t.Run("skewed clocks", func(t *testing.T) { skewedClocksPreserveIsolation(t, others) })
	t.Run("oracle", func(t *testing.T) { oraclePreservesIsolation(t, others) })
	t.Run("timestamps and crashes", func(t *testing.T) { timestampsSurviveCrashes(t, others) })
	t.Run("page writes", func(t *testing.T) { pageWritesKeepIsolation(t, others) })
	t.Run("one client", func(t *testing.T) { singleClientNeverConflicts(t, others) })
}
