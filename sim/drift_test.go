package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result/note"
)

func TestOnlyDriftingWorkloadsSaySo(t *testing.T) {
	const (
		smallBank = "workload=smallbank workload-param=transactions="
		tpcc      = "workload=tpcc workload-param=transactions="
	)
	for _, c := range []struct {
		flags  string
		drifts bool
	}{
		{"workload=smallbank", true},
		{"workload=smallbank workload-param=variant=benchbase", true},
		{smallBank + "balance=70,send-payment=30", true},
		{smallBank + "balance=1,amalgamate=1,write-check=1", false},
		{"workload=tpcc", false},
		{tpcc + "new-order=1,payment=1", false},
		{tpcc + "new-order=9,delivery=1", true},
		{"mix=d", false},
		{"mix=d rate=1000", false},
		{"distribution=latest", false},
		{"distribution=uniform read=0.5 insert=0.5", false},
		{"distribution=zipfian", false},
		{"workload=bank", false},
		{"workload=bank rate=1000", true},
	} {
		r := runFlags(t, strings.Fields("protocol=2pl replication=quorum clients=3 warmup=1ms requests=10 "+c.flags))
		n, found := note.Find(r.NoteDetails, finding.WorkloadDrifts)
		if found != c.drifts || found && n.Category != note.Bias {
			t.Errorf("%s: got the note %+v; want a bias: %t", c.flags, n, c.drifts)
		}
	}
}
