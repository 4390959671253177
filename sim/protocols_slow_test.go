//go:build slow

package sim_test

import (
	"slices"
	"testing"
)

func TestOtherProtocols(t *testing.T) {
	others := slices.DeleteFunc(slices.Clone(protocols), func(p string) bool { return slices.Contains(mainProtocols, p) })
	t.Run("isolation", func(t *testing.T) { everyProtocolKeepsItsPromise(t, others) })
	t.Run("crashes", func(t *testing.T) { crashesLoseNothing(t, others) })
}
