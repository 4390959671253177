package regress

import (
	"testing"

	"interleave/reports/result"
	"interleave/txnproto/engine/wire"
)

func TestCausesAtTheirThresholds(t *testing.T) {
	fast, slow := edited(commits(1)), edited(commits(1))
	fast.Breakdown = result.Breakdown{wire.PartNetwork: 10}
	slow.Breakdown = result.Breakdown{wire.PartNetwork: 25, wire.PartLockWait: 14, wire.PartDisk: 71}
	aborts := func(n uint64) *result.Result {
		return edited(func(r *result.Result) {
			r.Classes, r.Aborts = []result.Class{{AttemptsDone: 1000}}, map[string]uint64{"deadlock": n}
		})
	}
	attempts := func(n int64) *result.Result { return edited(func(r *result.Result) { r.Attempts.P99 = n }) }
	for i, c := range []struct {
		old, new *result.Result
		want     Cause
	}{
		{fast, slow, Cause{Latency: 100, Parts: []PartGrowth{{wire.PartDisk, 71}, {wire.PartNetwork, 15}}}},
		{slow, fast, Cause{Latency: -100}},
		{edited(commits(0)), slow, Cause{Latency: 110}},
		{aborts(100), aborts(119), Cause{}},
		{aborts(0), aborts(20), Cause{Aborts: []AbortGrowth{{"deadlock", 0, 0.02}}}},
		{attempts(2), attempts(3), Cause{}},
		{attempts(2), attempts(4), Cause{OldAttempts: 2, NewAttempts: 4}},
		{attempts(40), attempts(49), Cause{}},
		{attempts(40), attempts(50), Cause{OldAttempts: 40, NewAttempts: 50}},
	} {
		expect(t, i, *causeOf([]*result.Result{c.old}, []*result.Result{c.new}), c.want)
	}
	for clients, want := range map[int]float64{8: 9, 16: 0} {
		rep := compared(t, fiveSeeds(peakAt(8)), fiveSeeds(peakAt(clients), rate(500), func(r *result.Result) { r.Attempts.P99 = 9 }))
		expect(t, "a cause needs equal loads", rep.Findings[0].Cause.NewAttempts, want)
	}
}
