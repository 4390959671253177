//go:build slow

package sim_test

import (
	"testing"

	"interleave/reports"
	"interleave/txnproto/history"
)

// SmallBank is designed to expose write skew. Under snapshot isolation some history must be
// non-serializable, and under ssi none may be.
func TestSmallBank(t *testing.T) {
	want := map[string]history.Level{"si": history.Snapshot, "ssi": history.Serializable}
	for protocol, want := range want { // order: the entries are independent
		r := runWith(t, "workload=smallbank", "protocol="+protocol, "keys=20", "distribution=uniform", "requests=30000")
		if r.Verdict != reports.VerdictOK || r.Isolation.Found != want.String() {
			t.Errorf("%s: %s %s, found %s, want %v", protocol, r.Verdict, r.Why, r.Isolation.Found, want)
		}
	}
}
