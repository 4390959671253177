//go:build slow

package sim_test

import (
	"strings"
	"testing"

	"interleave/reports"
)

// Under latest, requests draw only keys whose inserts have ended. Workload D has no other writes, so on one shard it
// has no conflicts. With updates, it has as many late in a run as early.
func TestLatestKeysDoNotDrift(t *testing.T) {
	const common = "protocol=occ replication=none shards=1 requests=1000 "
	run := func(flags string) *reports.Result { return runFlags(t, strings.Fields(common+flags)) }
	for _, load := range []string{"think=0s", "think=exp:5ms", "rate=5000"} {
		if r := run("mix=d warmup=2ms " + load); r.AbortedAttempts != 0 {
			t.Errorf("%s: workload D has %d aborts", load, r.AbortedAttempts)
		}
	}
	const updates = "distribution=latest theta=0.99 read=0.85 insert=0.05 rmw=0.1 "
	early, late := run(updates+"warmup=30ms").AbortRatio, run(updates+"warmup=500ms").AbortRatio
	if early == 0 || late < 0.8*early || late > 1.25*early {
		t.Errorf("the abort rate is %.2f early and %.2f late", early, late)
	}
}

// The note must be true: the same number of requests gives another result after a longer warm-up.
func TestDeclaredDriftIsReal(t *testing.T) {
	const common = "protocol=occ replication=none check=false requests=1000 "
	run := func(flags string) *reports.Result { return runFlags(t, strings.Fields(common+flags)) }

	const smallBank = "workload=smallbank distribution=uniform keys=2000 "
	if early, late := run(smallBank+"warmup=2ms"), run(smallBank+"warmup=300ms"); late.RolledBack < 2*early.RolledBack+10 {
		t.Errorf("SmallBank rolls back %d requests early and %d late", early.RolledBack, late.RolledBack)
	}
}
