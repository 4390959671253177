//go:build slow

package sim_test

import (
	"testing"

	"interleave/txnproto/history"
)

// Fekete et al., "Making Snapshot Isolation Serializable" (TODS 2005), prove this by an analysis of columns. On whole rows, the
// checker sees dependencies between different columns. Their cycles pass through a read-only transaction, so the mix has many.
func TestTPCCIsSerializableUnderSnapshotIsolation(t *testing.T) {
	for conflicts, want := range map[string]bool{"rows": false, "columns": true} {
		r := runWith(t, "workload=tpcc", "protocol=si", "replication=none", "clients=12", "requests=400",
			"workload-param=warehouses=1", "workload-param=conflicts="+conflicts,
			"workload-param=transactions=new-order=10,payment=10,stock-level=10,order-status=2,delivery=1")
		mustBeOK(t, r)
		found := r.Isolation.Found
		if got := found == history.Serializable.String() || found == history.StrictSerializable.String(); got != want {
			t.Errorf("%s: found %s, want serializable: %t", conflicts, found, want)
		}
	}
}
