package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
)

// Transactions roll back after others have read their writes. With recoverable=true, a reader's commit waits for the
// writer, so no committed transaction has read an aborted write. With recoverable=false, some committed transactions
// have read aborted writes (G1a). Both the protocol's counter and the isolation checker must report those reads.
func TestCascades(t *testing.T) {
	for _, replication := range suite.Choose(t, []string{"quorum"}, []string{"none", "quorum", "raft"}) {
		for _, recoverable := range []bool{true, false} {
			t.Run(fmt.Sprintf("%s/recoverable=%v", replication, recoverable), func(t *testing.T) {
				spec := specOf(t, "protocol=2pl-basic", fmt.Sprintf("param=2pl-basic.recoverable=%v", recoverable), "replication="+replication,
					"distribution=zipfian", "theta=0.9", "keys=200", "ops=4", "network=three-zones", "clients=18", "requests=400",
					"workload-param=rollback=0.2", "warmup=0s")[0]
				res := runOne(t, spec)
				mustBeOK(t, res)
				late, cascades := res.ProtocolExtra["unrecoverable"], res.ProtocolExtra["cascades"]
				if res.Aborts["cascade"] == 0 || cascades == 0 || res.RolledBack == 0 {
					t.Errorf("%d aborts by cascade, %d counted, %d rolled back", res.Aborts["cascade"], cascades, res.RolledBack)
				}
				// The "cascades" counter is the number of branches that cascading aborts have aborted. It cannot be
				// less than the number of attempts aborted that way, because each such attempt has at least one
				// aborted branch.
				if cascades < res.Aborts["cascade"] {
					t.Errorf("%d branches lost to cascades, %d attempts aborted by them", cascades, res.Aborts["cascade"])
				}
				g1a := false
				for _, a := range res.Isolation.Anomalies {
					g1a = g1a || a.Name == "G1a"
					if a.Name != "G1a" {
						t.Errorf("%s: %v", a.Name, a.Cycle)
					}
				}
				if recoverable && (late > 0 || g1a || res.Isolation.Promised != "serializable") {
					t.Errorf("%d commits are unrecoverable, aborted reads %v, promised %s", late, g1a, res.Isolation.Promised)
				}
				if !recoverable && (late == 0 || !g1a || res.Isolation.Promised != "read-uncommitted") {
					t.Errorf("%d commits are unrecoverable, aborted reads %v, promised %s", late, g1a, res.Isolation.Promised)
				}
				mustRepeat(t, spec, res)
			})
		}
	}
}

// The total balance must come out wrong when a leader crashes under 2pl-basic, which by default is not recoverable.
// Transactions read uncommitted writes that the crash then loses, so their transfers are based on balances that were
// never committed.
func TestUnrecoverableLosesMoney(t *testing.T) {
	res := runOne(t, specOf(t, "protocol=2pl-basic", "workload=bank", "distribution=uniform", "keys=20",
		"clients=12", "requests=800", "warmup=10ms", "crash=n1@50ms+1s")[0])
	if res.Verdict != reports.VerdictInvariant || !strings.Contains(res.Why, "total balance") {
		t.Fatalf("verdict %s (%s), want a broken invariant", res.Verdict, res.Why)
	}
	if found := fmt.Sprint(res.Isolation.Found); found != "read-uncommitted" {
		t.Errorf("found %s: want aborted reads", found)
	}
}

// Ending a run in the middle of bank transfers must not change the total balance. Under 2pl-basic, other transactions
// may already have read an attempt's uncommitted writes, so that attempt must be allowed to commit after the
// measurement ends. The clients are at different distances from the shards.
func TestDrainCommitsExposedWrites(t *testing.T) {
	for seed := range suite.Choose(t, 10, 30) {
		mustBeOK(t, runOne(t, specOf(t, "protocol=2pl-basic", "workload=bank", "distribution=uniform", "keys=20", "network=three-zones",
			"replication=none", "requests=100", "warmup=0s", fmt.Sprint("seed=", seed+1))[0]))
	}
}
