package sim_test

import (
	"strings"
	"testing"

	"interleave/internal/base/note"
	"interleave/reports"
)

func TestOnlyDriftingWorkloadsSaySo(t *testing.T) {
	const (
		smallBank = "workload=smallbank workload-param=transactions="
		tpcc      = "workload=tpcc workload-param=transactions="
	)
	for _, c := range []struct{ flags, reason string }{
		{"workload=smallbank", "accounts run empty"},
		{"workload=smallbank workload-param=variant=benchbase", "accounts run empty"},
		{smallBank + "balance=70,send-payment=30", "accounts run empty"},
		{smallBank + "balance=1,amalgamate=1,write-check=1", ""},
		{"workload=tpcc", ""},
		{tpcc + "new-order=1,payment=1", ""},
		{tpcc + "new-order=9,delivery=1", "undelivered orders run out"},
		{"mix=d", "the clients' newest keys move apart"},
		{"mix=d rate=1000", ""},
		{"distribution=latest", ""},
		{"distribution=uniform read=0.5 insert=0.5", ""},
		{"distribution=zipfian", ""},
		{"workload=bank", ""},
	} {
		r := runFlags(t, strings.Fields("protocol=2pl replication=quorum clients=3 warmup=1ms requests=10 "+c.flags))
		n, found := note.Find(r.TypedNotes(), note.WorkloadDrifts)
		if n.Args.Detail != c.reason || found && n.Category != note.Bias {
			t.Errorf("%s: got the note %+v, want a bias with the reason %q", c.flags, n, c.reason)
		}
	}
}

// Each note must be true: the same number of requests gives another result after a longer warm-up.
func TestDeclaredDriftIsReal(t *testing.T) {
	const common = "protocol=occ replication=none check=false requests=1000 "
	run := func(flags string) *reports.Result { return runFlags(t, strings.Fields(common+flags)) }

	const smallBank = "workload=smallbank distribution=uniform keys=2000 "
	if early, late := run(smallBank+"warmup=2ms"), run(smallBank+"warmup=300ms"); late.RolledBack < 2*early.RolledBack+10 {
		t.Errorf("SmallBank rolls back %d requests early and %d late", early.RolledBack, late.RolledBack)
	}
	if early, late := run("mix=d warmup=2ms"), run("mix=d warmup=500ms"); late.AbortRatio > 0.7*early.AbortRatio {
		t.Errorf("the abort rate of workload D is %.2f early and %.2f late", early.AbortRatio, late.AbortRatio)
	}
}
