package collect

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/base/zones"
	"interleave/internal/kernel/event"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// lastIsMultiHome classifies the requests of client 3 as multi-home, and all others as local.
type lastIsMultiHome struct{}

func (lastIsMultiHome) AttemptEnded(client.AttemptRecord) {}

func (lastIsMultiHome) RequestEnded(r client.RequestRecord) zones.Locality {
	if r.Client == 3 {
		return zones.MultiHome
	}
	return zones.LocalHome
}

func TestGroupsZonesAndLocalities(t *testing.T) {
	for _, zoneOf := range [][]uint8{nil, {1, 0, 1, 0}} {
		c := New(Config{
			Classes: []string{"all"}, Clients: 4, Thresholds: []result.Threshold{{AfterNS: 1e9}},
			Groups: []ClockRange{{-2 * ms, ms}, {3 * ms, 3 * ms}}, GroupOf: []uint8{0, 1, 1},
			ClientZones: []string{"east", "west"}, ZoneOf: zoneOf, Locality: lastIsMultiHome{},
		})
		script(c)
		c.ResetWindow(0)
		script(c)
		r := c.Finish(at(100), []Open{{Request: 5, Arrival: at(70)}})
		even, odd := r.Zones.Clients[0], r.Zones.Clients[1]
		if zoneOf != nil {
			even, odd = odd, even
		}
		for want, k := range map[[6]uint64]result.Class{
			{1, 0, 1, 0, 1, 0}: r.ClientGroups[0].Class,
			{4, 3, 1, 0, 0, 1}: r.ClientGroups[1].Class,
			{2, 1, 1, 0, 1, 1}: even,
			{4, 2, 1, 1, 0, 0}: odd,
			{5, 3, 2, 0, 0, 1}: r.Zones.Locality[zones.LocalHome],
			{1, 0, 0, 1, 0, 0}: r.Zones.Locality[zones.MultiHome],
		} {
			got := [6]uint64{k.AttemptsDone, k.Aborted, k.Committed, k.RolledBack, k.Unfinished, k.Starved}
			if got != want || k.Starvation == nil {
				t.Errorf("%s: got %v, want %v", k.Name, got, want)
			}
		}
		// The five local attempts take 10, 12, 13, 40 and 50 ms.
		if k := r.Zones.Locality[zones.LocalHome]; k.AttemptMean != int64(25*ms) || k.OpsMean != 4 {
			t.Errorf("local attempts take %d ns, and commit %v operations", k.AttemptMean, k.OpsMean)
		}
		if a, b := r.ClientGroups[0].Name, r.ClientGroups[1].Name; a != "−2.00 ms to +1.00 ms" || b != "+3.00 ms" {
			t.Errorf("the groups are named %q and %q", a, b)
		}
	}
}

// One client runs four requests of two transactions each. The window begins in the middle of the first.
func TestTotalsOverClasses(t *testing.T) {
	c := newTestCollector(1, "a", "b", "unused")
	c.ResetWindow(50)
	for i, class := range []txnproto.ClassID{0, 1, 1, 1} {
		arrival := event.Time(100 * i)
		for _, goesOn := range []bool{true, false} {
			c.AttemptEnded(&client.AttemptRecord{Class: class, Outcome: txnproto.Committed, GoesOn: goesOn, End: arrival + 100})
		}
		c.RequestEnded(&client.RequestRecord{Class: class, Attempts: 1, Arrival: arrival, End: arrival + 100, Parts: wire.Parts{100}})
		c.Work(i%2 == 0, time.Duration(i+1))
		c.TurnedAway()
	}
	r := c.Finish(550, []Open{{Arrival: 430}})
	got := []float64{
		float64(c.Ended()), float64(r.Committed), float64(r.TurnedAway), float64(r.Latency.MeanNS), float64(r.Breakdown[0]),
		float64(c.OpenTime()), float64(c.response), float64(r.LongestWaitNS), *r.Fairness.Classes, r.WastedWork,
	}
	if want := []float64{4, 4, 4, 100, 400, 350 + 120, 400, 120, 16.0 / 30, 0.6}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	if slices.ContainsFunc(r.Laws, func(l result.Law) bool { return !l.OK }) {
		t.Errorf("broken: %+v", r.Laws)
	}
}

func TestGroupsCountEachClass(t *testing.T) {
	c := New(Config{
		Classes: []string{"short", "long"}, Clients: 4, StarvationAttempts: 3, Thresholds: []result.Threshold{{AfterNS: 100}, {AfterNS: 100}},
		ClientZones: []string{"east", "west"}, ZoneOf: []uint8{0, 0, 0, 1}, Locality: lastIsMultiHome{},
		Phases: []Phase{{Name: "calm", To: 1000}, {Name: "sale", From: 1000, To: 2000}},
	})
	c.RequestEnded(&client.RequestRecord{Class: 1, Attempts: 1, End: 500})
	c.ResetWindow(500)
	for _, r := range []client.RequestRecord{
		{Attempts: 1, Arrival: 600, End: 610},
		{Class: 1, Attempts: 4, Arrival: 1100, End: 1110},
		{Class: 1, Client: 3, Attempts: 1, Arrival: 1100, End: 1300},
	} {
		c.RequestEnded(&r)
	}
	r := c.Finish(2000, []Open{{Request: 5, Arrival: 1990}})
	for group, want := range map[string][2][4]uint64{ // order: independent cases
		"phase:calm": {{1, 0, 0, 0}, {}},
		"phase:sale": {{1, 0, 0, 0}, {2, 1, 1, 1}},
		"zone:east":  {{2, 0, 0, 0}, {1, 0, 0, 1}},
		"zone:west":  {{}, {1, 1, 1, 0}},
		"multi-home": {{}, {1, 1, 1, 0}},
	} {
		var got [2][4]uint64
		for i, k := range r.MeasuredClass(group).ByClass {
			got[i] = [4]uint64{k.Requests, k.Starved, k.Late, k.ByAttempts}
		}
		if got != want {
			t.Errorf("%s: requests, starved, late and over the attempts are %v, want %v", group, got, want)
		}
	}
}
