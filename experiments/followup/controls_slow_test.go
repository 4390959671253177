//go:build slow

package followup

import (
	"testing"

	"interleave/reports/analysis/why"
)

func TestPlantedCauseIsNamedFirst(t *testing.T) {
	const uniform = "distribution: uniform\nops: 4"
	for _, c := range []struct {
		common, plain, planted string
		want                   why.Kind
	}{
		{uniform, "2pl", "2pl fsync=2ms", why.NoLog},
		{uniform, "occ", "occ network=1ms", why.NoNetwork},
		{uniform, "mvto", "mvto cpu-op=300us", why.NoCPU},
		{"distribution: zipfian\nops: 4", "2pl theta=0.3", "2pl theta=0.95", why.NoConflicts},
		{uniform, "spanner", "spanner clock-skew=20ms", why.NoSkew},
		{"workload: tpcc\nrequests: 1000", "2pl warehouses=16", "2pl warehouses=1", why.NoConflicts},
		{uniform + "\nregions: three-zones", "2pl", "2pl region-delay=40ms", why.NoNetwork},
	} {
		t.Run(c.planted, func(t *testing.T) {
			e, text := explain(t, "clients: 12\nrows: [plain = "+c.plain+", planted = "+c.planted+"]\n"+c.common)
			if first := e.Controls[0]; e.Leader.PlainName != "plain" || first.Kind != c.want || first.Effect != why.Removes {
				t.Errorf("the first control is %s, which %s the lead; want %s to remove it:\n%s", first.Kind, first.Effect, c.want, text)
			}
		})
	}
}
