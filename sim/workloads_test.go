package sim_test

import (
	"strings"
	"testing"

	"interleave/reports"
	"interleave/txnproto/history"
)

// runWith carries out one run with those settings, on the fast model of replication unless they
// say otherwise.
func runWith(t *testing.T, settings ...string) *reports.Result {
	t.Helper()
	return runOne(t, specOf(t, append([]string{"replication=quorum"}, settings...)...)[0])
}

// TestTPCC runs TPC-C where it is in dispute: few customers' clients on one warehouse. What
// promises serializable keeps the conditions of the standard. Under rc two deliveries can find
// the same order.
func TestTPCC(t *testing.T) {
	for _, protocol := range []string{"2pl", "2pl-ordered", "calvin", "occ", "si", "ssi", "tictoc", "to", "mvto", "rc"} {
		r := runWith(t, "workload=tpcc", "protocol="+protocol, "clients=12", "requests=300",
			"workload-param=warehouses=1", "workload-param=transactions=new-order=40,payment=30,delivery=20,order-status=5,stock-level=5")
		if protocol == "rc" {
			if r.Verdict != reports.VerdictInvariant || !strings.HasPrefix(r.Why, "TPC-C consistency condition 10") {
				t.Errorf("rc: %s %s, want an order that is delivered twice", r.Verdict, r.Why)
			}
			continue
		}
		if r.Verdict != reports.VerdictOK || r.Committed < 250 {
			t.Errorf("%s: %s %s, %d committed", protocol, r.Verdict, r.Why, r.Committed)
		}
		if protocol != "si" && r.Isolation.Found != history.Serializable.String() && r.Isolation.Found != history.StrictSerializable.String() {
			t.Errorf("%s: found %s", protocol, r.Isolation.Found)
		}
	}
}
