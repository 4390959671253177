//go:build slow

package sim_test

import "testing"

func TestADelayDoesNotSpeedUpTheNetwork(t *testing.T) {
	checkHarmlessFault(t, "protocol=calvin ops=2 clients=4 network=exp:20ms duration=20s", "delay=1us:all@1ms", 0.02)
}

func TestFailureDetectionDoesNotSpeedUpTheNetwork(t *testing.T) {
	checkHarmless(t, "protocol=calvin ops=2 clients=4 network=exp:20ms duration=20s failure-detection=false", "1ms", 0.02)
}

// Each request waits longer than the RPC timeout, both at its start and at its commit.
func TestBusyOracleServesEachRequestOnce(t *testing.T) {
	for _, protocol := range []string{"percolator", "si timestamps=oracle"} {
		flags := "protocol=" + protocol + " ops=2 clients=40 network=three-zones oracle-service=20ms duration=10s"
		checkHarmlessFault(t, flags, "slow-disk=1.1:zone=tokyo-2@9s+1ms", 0.02)
	}
}
