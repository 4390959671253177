package details

import (
	"testing"

	"interleave/reports/result"
)

// TestOnlyProcessorsLimit: a disk that is always busy serves more writers with the same syncs.
func TestOnlyProcessorsLimit(t *testing.T) {
	r := &result.Result{Resources: result.Resources{Stations: []result.Station{
		{Name: "n1 cpu", Kind: result.StationCPU, Utilisation: 0.5},
		{Name: "n1 disk", Kind: result.StationLogDisk, Utilisation: 1},
		{Name: "n1 data disk 1", Kind: result.StationDataDisk, Utilisation: 1},
	}}}
	if l := saturatedCPUs(r); l != "" {
		t.Errorf("%s limits", l)
	}
	r.Resources.Stations[0].Utilisation = 0.99
	if l := saturatedCPUs(r); l != "n1 cpu" {
		t.Errorf("%q limits, want n1 cpu", l)
	}
}
