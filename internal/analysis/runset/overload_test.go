package runset

import (
	"testing"

	"interleave/reports/result"
	"interleave/txnproto/wire"
)

func TestFewArrivalsAreNoOverload(t *testing.T) {
	for _, c := range []struct {
		seconds                           int64
		committed, unfinished, turnedAway uint64
		want                              Overload
	}{
		{1, 85, 1, 0, Sustained}, // only 86 of the expected 100 requests arrived
		{1, 85, 15, 0, Saturated},
		{1, 85, 1, 14, Saturated},
		{1, 0, 0, 0, Saturated},
		{100, 8500, 1, 0, Saturated},
		{100, 9000, 1000, 0, Sustained},
		{100, 8999, 1001, 0, Saturated},
		{1, 81, 9, 0, Sustained},
		{1, 81, 10, 0, Saturated},
		{1, 60, 1, 0, Sustained}, // four standard deviations
		{1, 59, 1, 0, Saturated},
	} {
		r := &result.Result{
			Spec: []byte(`{"rate":100}`), Verdict: result.VerdictOK, WindowNS: c.seconds * 1e9,
			Committed: c.committed, Unfinished: c.unfinished, TurnedAway: c.turnedAway,
		}
		if got := OverloadOf(r); got != c.want {
			t.Errorf("%+v: got %d", c, got)
		}
	}
}

func TestOverloadWithoutCompletions(t *testing.T) {
	for want, r := range map[Overload]*result.Result{
		Sustained:      {Verdict: result.VerdictOK},
		Failed:         {Verdict: result.VerdictIsolation, Unstable: true},
		GrowingBacklog: {Verdict: result.VerdictOK, Unstable: true},
		Saturated:      {Verdict: result.VerdictOK, Spec: []byte(`{"rate":1}`), WindowNS: 1e9},
	} {
		if got := OverloadOf(r); got != want {
			t.Errorf("got %d, want %d", got, want)
		}
	}
}

// The first class gives up 2 of 8 requests, and 16 of 32 arrivals are turned away.
func TestLostShare(t *testing.T) {
	r := &result.Result{
		WindowNS: 2e9, Committed: 12, RolledBack: 1, GivenUp: 3, TurnedAway: 16,
		Classes: []result.Class{{Committed: 5, RolledBack: 1, GivenUp: 2}, {Committed: 7, GivenUp: 1}, {}},
	}
	wantPrinted(t, "0.75 8", LostShare(r), CompletionRate(r))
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

func TestTooShortToBeCalledUnstable(t *testing.T) {
	openLoop := func(unfinished, turnedAway uint64) func(*result.Result) {
		return func(r *result.Result) {
			r.Spec = []byte(`{"clients":10,"rate":1}`)
			r.Unfinished, r.TurnedAway = unfinished, turnedAway
		}
	}
	slowClass := func(meanNS int64, starving uint64) func(*result.Result) {
		return func(r *result.Result) {
			r.Committed, r.WindowNS, r.OldestNS = 4000, 4000, 5000
			r.Classes = []result.Class{{}, {Latency: result.Latency{MeanNS: meanNS}, Starvation: &result.Starvation{Unfinished: starving}}}
		}
	}
	for _, c := range []struct {
		name   string
		change func(*result.Result)
		want   bool
	}{
		{"under 400 requests per client", func(r *result.Result) { r.Committed = 3999 }, true},
		{"400 requests per client", func(r *result.Result) { r.Committed = 4000 }, false},
		{"under 400 latencies of the starving class", slowClass(11, 1), true},
		{"400 latencies of the starving class", slowClass(10, 1), false},
		{"a slow class that does not starve", slowClass(11, 0), false},
		{"a class that never commits", slowClass(0, 1), false},
		{"at its peak", func(r *result.Result) { r.Peak = &result.Peak{Clients: 2} }, true},
		{"livelocked", func(r *result.Result) { r.Verdict = result.VerdictLivelocked }, false},
		{"background writes", func(r *result.Result) { r.OldestNS = 25 }, false},
		{"young but starved", func(r *result.Result) { r.OldestNS, r.Starvation.Unfinished = 25, 1 }, true},
		{"retry buffers", func(r *result.Result) { r.Unfinished = 100 }, true},
		{"queue of three deviations", openLoop(60, 0), true},
		{"longer queue", openLoop(61, 0), false},
		{"full queue", openLoop(10, 1), false},
	} {
		r := &result.Result{
			Spec: []byte(`{"clients":10}`), Verdict: result.VerdictOK, Unstable: true, Starvation: &result.Starvation{},
			Committed: 400, Unfinished: 10, WindowNS: 100, OldestNS: 26,
		}
		c.change(r)
		seeds := []*result.Result{{}, r, {}}
		if collapsed := FirstCollapsed(seeds) == r; TooShort(r) != c.want || collapsed == c.want || !NotSteady(seeds) {
			t.Errorf("%s: too short %t, collapsed %t, not steady %t", c.name, TooShort(r), collapsed, NotSteady(seeds))
		}
		if r.Unstable = false; TooShort(r) {
			t.Errorf("%s: a stable run is too short", c.name)
		}
	}
}
