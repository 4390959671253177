package runset

import (
	"testing"

	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

// The first class gives up 2 of 8 requests, and 16 of 32 arrivals are turned away.
func TestLostShare(t *testing.T) {
	r := &result.Result{
		WindowNS: 2e9, Committed: 12, RolledBack: 1, GivenUp: 3, TurnedAway: 16,
		Classes: []result.Class{{Committed: 5, RolledBack: 1, GivenUp: 2}, {Committed: 7, GivenUp: 1}, {}},
	}
	wantPrinted(t, "0.75", LostShare(r))
}

func TestConflictShare(t *testing.T) {
	for _, c := range []struct {
		station     result.StationKind
		queue, want float64
	}{{result.StationCPU, 1, 7.0 / 16}, {result.StationStage, 2, 7.0 / 16}, {result.StationStage, 1.9, 3.0 / 16}} {
		r := &result.Result{QueueMean: c.queue, Breakdown: result.Breakdown{wire.PartBackoff: 1, wire.PartLostAttempts: 2, wire.PartLockWait: 4, wire.PartNetwork: 9}}
		r.Resources.Stations = []result.Station{{Kind: c.station}}
		if got := ConflictShare(r); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

func TestBusiestStations(t *testing.T) {
	r, use := &result.Result{}, &result.CPUUse{}
	r.Resources.Stations = []result.Station{
		{Kind: result.StationLogDisk, Utilisation: 1},
		{Kind: result.StationDataDisk, Utilisation: 0.8},
		{Name: "n1", Use: use, Utilisation: 0.2},
		{Name: "n2", Use: use, Utilisation: 0.6},
		{Name: "n3", Use: use, Utilisation: 0.6},
	}
	wantPrinted(t, "0.8 n2", HighestUtilization(r), BusiestCPU(r).Name)
}
