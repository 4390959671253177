package spanner_test

import "testing"

// In the paper's table 3, a write takes 14.4 ± 1.0 ms with one replica, 13.9 ± 0.6 ms with three and
// 14.4 ± 0.4 ms with five. Its log write takes about 9 ms.
func TestLatencyDoesNotDependOnReplicas(t *testing.T) {
	const settings = "replication=quorum distribution=uniform machines=5 shards=1 network=0.4ms fsync=8.2ms " +
		"clients=1 think=100ms requests=10 extend=none read=0 update=1 ops=1 replicas="
	single := mean(mustPass(t, settings+"1"))
	for _, replicas := range []string{"3", "5"} {
		if got := mean(mustPass(t, settings+replicas)); (got - single).Abs() > ms {
			t.Errorf("%s replicas: %v, want the %v of one, ± 1 ms", replicas, got, single)
		}
	}
}
