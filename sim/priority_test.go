package sim_test

import (
	"slices"
	"strings"
	"testing"
)

// Of two identical classes under contention, the one with the higher priority has the lower latency.
func TestPriorityFavoursItsClass(t *testing.T) {
	const common = "replication=none distribution=uniform keys=30 clients=8 requests=200 warmup=0s classes=a:1:ops=4,rmw=1;b:1:ops=4,rmw=1"
	for high, priority := range []string{"priority=a=1", "priority=b=1"} {
		r := runWith(t, append(strings.Fields(common), "protocol=2pl-woundwait", priority)...)
		mustBeOK(t, r)
		if fast, slow := r.Classes[high].Latency.MeanNS, r.Classes[1-high].Latency.MeanNS; 2*fast > slow {
			t.Errorf("%s: mean latency %d ns with priority, %d ns without", priority, fast, slow)
		}
	}
}

// A run gets the note "priorities have no effect" if and only if its digest is the same with and without priorities.
func TestIgnoredPrioritiesAreNoted(t *testing.T) {
	const common = "replication=none distribution=uniform keys=10 clients=6 requests=40 warmup=0s classes=a:1:ops=3,rmw=1;b:1:ops=3,rmw=1"
	for _, variant := range []string{"protocol=rc", "protocol=occ", "protocol=si param=si.conflict=first-committer"} {
		settings := strings.Fields(common + " " + variant)
		plain, r := runWith(t, settings...), runWith(t, append(settings, "priority=b=1")...)
		noted := slices.ContainsFunc(r.Notes, func(n string) bool { return strings.Contains(n, "priorities have no effect") })
		if same := r.Digest == plain.Digest; noted != same {
			t.Errorf("%s: same digest %v, notes %q", variant, same, r.Notes)
		}
	}
}
