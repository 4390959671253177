//go:build slow

package laws

import (
	"testing"

	"interleave/internal/kernel/rng"
)

// Here a follower's CPU queue is longer than five seconds.
func TestFailureDetectionWithBusyFollowers(t *testing.T) {
	outcome := try(rng.Seed(1).Stream("workload"), func(t *trial) {
		idleFailureDetection(t, t.runs(command{
			"protocol=mvto", "distribution=uniform", "ops=2", "rmw=1", "clients=300", "shards=2", "cpus=1", "cpu-commit=100ms",
			"cpu-message=200µs", "duration=20s", "warmup=0s", "log-writes=async", // a limited pipeline would keep the queue short
		})[0])
	})
	if outcome != nil {
		t.Error(outcome)
	}
}
