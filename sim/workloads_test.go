package sim_test

import (
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/txnproto/history"
)

// runWith executes one run with the given settings. It uses the quorum model unless the settings include another
// value of replication.
func runWith(t *testing.T, settings ...string) *reports.Result {
	t.Helper()
	return runOne(t, specOf(t, append([]string{"replication=quorum"}, settings...)...)[0])
}

// TPC-C runs with high contention, on one warehouse. Every protocol except rc must satisfy TPC-C's consistency
// conditions. Under rc, two Delivery transactions must violate a condition by delivering the same order.
func TestTPCC(t *testing.T) {
	quick := []string{"2pl", "calvin", "rc"}
	for _, protocol := range suite.Choose(t, quick, append(quick, "si", "2pl-ordered", "occ", "ssi", "tictoc", "to", "mvto")) {
		r := runWith(t, "workload=tpcc", "protocol="+protocol, "clients=12", "warmup=0s", "requests=200",
			"workload-param=warehouses=1", "workload-param=transactions=new-order=40,payment=30,delivery=20,order-status=5,stock-level=5")
		if protocol == "rc" {
			if r.Verdict != reports.VerdictInvariant || !strings.HasPrefix(r.Why, "TPC-C consistency condition 10") || !strings.Contains(r.Why, "an order was delivered twice") {
				t.Errorf("rc: %s %s, want an order that is delivered twice", r.Verdict, r.Why)
			}
			continue
		}
		if r.Verdict != reports.VerdictOK || r.Committed < 170 {
			t.Errorf("%s: %s %s, %d committed", protocol, r.Verdict, r.Why, r.Committed)
		}
		if protocol != "si" && r.Isolation.Found != history.Serializable.String() && r.Isolation.Found != history.StrictSerializable.String() {
			t.Errorf("%s: found %s", protocol, r.Isolation.Found)
		}
	}
}
