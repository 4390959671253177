//go:build slow

package sim_test

import "testing"

func TestOnlineCheckAgreesForAllProtocols(t *testing.T) {
	compareOnlineCheck(t, []string{"distribution=uniform", "keys=16", "ops=3", "scan=0.1", "insert=0.05", "update=0.45", "requests=200"})
}
