//go:build slow

package sim_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports/result"
)

func TestAdmissionLimitCuresACollapse(t *testing.T) {
	const load = "distribution=uniform keys=1000 rate=400 clients=200 fault=surge=3:clients@1s+1s duration=7s "
	collapsed := runWith(t, strings.Fields(load+"protocol=2pl")...)
	if b := collapsed.Availability.Backlog; b.Verdict != result.Collapsed || b.Blocking < 0.5 || collapsed.Availability.RecoveryNS != nil {
		t.Errorf("without a limit: %+v, want a collapse into lock waits", b)
	}
	for _, settings := range []string{"protocol=2pl mpl=8", "protocol=occ mpl=8"} {
		r := runWith(t, strings.Fields(load+settings)...)
		if mustBeOK(t, r); r.RecoveryVerdict() != result.Recovered {
			t.Errorf("%s: %+v, want a recovery", settings, r.Availability.Backlog)
		}
		if !slices.Equal(r.OverTime.Arrivals, collapsed.OverTime.Arrivals) {
			t.Errorf("%s has other arrivals", settings)
		}
	}
}
