package backlog

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/testutil/suite"
	"interleave/reports/result"
	"interleave/txnproto/engine/client"
)

// A queue is a birth-death process with a fault from 5 s to 6 s.
type queue struct {
	rate     float64
	capacity func(at float64, backlog int) float64
	limit    int     // of the backlog, or 0
	lasting  bool    // the fault never heals
	late     bool    // a second, harmless fault ends just before the run
	from     float64 // replaces the start of the fault
}

func (q queue) judge(seed uint64, seconds float64) *result.Availability {
	const maxRate = 12_000 // of all events, for uniformization
	random, r := rand.New(rand.NewPCG(seed, 0)), New(0)
	var waiting []event.Time
	for at := 0.0; at < seconds; at += random.ExpFloat64() / maxRate {
		now := event.Time(at * 1e9)
		switch x := random.Float64() * maxRate; {
		case x < q.rate && q.limit > 0 && len(waiting) == q.limit:
			r.Rejected(now)
		case x < q.rate:
			r.Arrived(now)
			waiting = append(waiting, now)
		case len(waiting) > 0 && x < q.rate+q.capacity(at, len(waiting)):
			r.Ended(&client.RequestRecord{Arrival: waiting[0], End: now})
			waiting = waiting[1:]
		}
	}
	fault := result.Fault{FromNS: 5e9, ToNS: 6e9}
	if q.lasting {
		fault.ToNS = int64(seconds * 1e9)
	}
	if q.from > 0 {
		fault.FromNS, fault.ToNS = int64(q.from*1e9), int64((q.from+1)*1e9)
	}
	a := &result.Availability{Faults: []result.Fault{fault}}
	if q.late {
		a.Faults = append(a.Faults, result.Fault{FromNS: int64(seconds*1e9) - 1e9, ToNS: int64(seconds*1e9) - 1e8})
	}
	r.Judge(a, event.Time(seconds*1e9), Observations{})
	return a
}

// phases returns a capacity that changes at 5 s and at 6 s.
func phases(before, during, after float64) func(float64, int) float64 {
	return func(at float64, _ int) float64 { return []float64{before, during, after}[min(max(int(at)-4, 0), 2)] }
}

// thrashing pauses during the fault, and loses most of its capacity under a backlog.
func thrashing(at float64, backlog int) float64 {
	if backlog > 50 {
		return phases(300, 0, 300)(at, 0)
	}
	return phases(2000, 0, 2000)(at, 0)
}

// distant has unlimited servers, whose latency triples with the fault.
func distant(at float64, backlog int) float64 { return float64(backlog) * phases(90, 30, 30)(at, 0) }

func TestVerdicts(t *testing.T) {
	for _, c := range []struct {
		name     string
		queue    queue
		seconds  float64
		want     result.Recovery
		recovery float64 // after a pause of 1 s, the fluid model gives 1/(1 − utilization)
	}{
		{"harmless fault", queue{rate: 1000, capacity: phases(2000, 2000, 2000)}, 15, result.Recovered, 0},
		{"light load", queue{rate: 100, capacity: phases(2000, 0, 2000)}, 15, result.Recovered, 1 / 0.95},
		{"heavy load", queue{rate: 4000, capacity: phases(5000, 0, 5000)}, 15, result.Recovered, 5},
		{"heavy load, short run", queue{rate: 4000, capacity: phases(5000, 0, 5000)}, 8, result.Draining, 0},
		{"thrashing", queue{rate: 1000, capacity: thrashing}, 10, result.Collapsed, 0},
		{"thrashing before a late fault", queue{rate: 1000, capacity: thrashing, late: true}, 10, result.Collapsed, 0},
		{"few requests after the rejections", queue{rate: 200, capacity: phases(2000, 0, 2000), limit: 10}, 7, result.Recovered, 1},
		{"no service", queue{rate: 1000, capacity: phases(2000, 0, 0), lasting: true}, 10, result.StillDegraded, 0},
		{"thrashing behind a full queue", queue{rate: 1000, capacity: thrashing, limit: 80}, 10, result.Collapsed, 0},
		{"a limit that prevents thrashing", queue{rate: 1000, capacity: thrashing, limit: 40}, 10, result.Recovered, 1.04},
		{"the same backlog, but more rejections", queue{rate: 1000, capacity: phases(1500, 0, 1050), limit: 1}, 40, result.Collapsed, 0},
		{"the same throughput, but slower", queue{rate: 1000, capacity: distant}, 10, result.StillDegraded, 0},
		{"lost capacity", queue{rate: 1000, capacity: phases(2000, 500, 500), lasting: true}, 10, result.Overloaded, 0},
		{"overloaded from the start", queue{rate: 1000, capacity: phases(800, 0, 800)}, 10, result.Overloaded, 0},
		{"collapsed before the fault", queue{rate: 1000, capacity: thrashing, limit: 80, from: 7}, 10, result.Overloaded, 0},
		{"early fault", queue{rate: 1000, capacity: phases(2000, 0, 2000), from: 0.01}, 10, result.NoBaseline, 0},
	} {
		for seed := range suite.Choose[uint64](t, 1, 5) {
			a := c.queue.judge(seed, c.seconds)
			if a.Backlog.Verdict != c.want || (a.RecoveryNS != nil) != (c.want == result.Recovered) {
				t.Errorf("%s, seed %d: %+v, want %s", c.name, seed, a.Backlog, c.want)
			} else if ns := a.RecoveryNS; ns != nil && math.Abs(float64(*ns)/1e9-c.recovery) > 0.12*c.recovery {
				t.Errorf("%s, seed %d: recovered after %v, want %.2f s", c.name, seed, time.Duration(*ns), c.recovery)
			}
		}
	}
}

func TestFinalRatesSpanMoreThanAMoment(t *testing.T) {
	for seed := range uint64(5) {
		b := queue{rate: 1000, capacity: phases(2000, 0, 0)}.judge(seed, 6.004).Backlog
		if b.Verdict != result.StillDegraded || math.Abs(b.ArrivalRate-1000) > 150 {
			t.Errorf("seed %d: %+v", seed, b)
		}
	}
}

func TestARecoveryMustLast(t *testing.T) {
	relapse := func(at float64, _ int) float64 {
		if at > 12 {
			return 300
		}
		return phases(2000, 0, 2000)(at, 0)
	}
	a := queue{rate: 1000, capacity: relapse}.judge(1, 15)
	if b := a.Backlog; b.Verdict != result.Collapsed || a.Reason != result.Chance || math.Abs(float64(b.FromNS)-12e9) > 1e8 || len(a.RecoveredNS) != 1 {
		t.Errorf("%+v after recoveries at %v, want one recovery and a spontaneous collapse at 12 s", b, a.RecoveredNS)
	}
}

func TestABurstAtTheEndIsNoRelapse(t *testing.T) {
	q := queue{rate: 1000, capacity: func(at float64, _ int) float64 {
		if 12 < at && at < 12.3 {
			return 300
		}
		return phases(2000, 0, 2000)(at, 0)
	}}
	want := *q.judge(1, 11).RecoveryNS
	for _, seconds := range []float64{12.1, 12.3, 12.4, 12.5, 13} {
		if a := q.judge(1, seconds); a.RecoveryNS == nil || *a.RecoveryNS != want {
			t.Errorf("after %v s: %+v, want a recovery in %v", seconds, a.Backlog, time.Duration(want))
		}
	}
}

func TestBaselineIgnoresWhatFollows(t *testing.T) {
	short := queue{rate: 1000, capacity: phases(2000, 2000, 2000)}.judge(1, 7)
	long := queue{rate: 1000, capacity: thrashing}.judge(1, 70)
	if short.Baseline != long.Baseline || short.Backlog.Before != long.Backlog.Before {
		t.Errorf("the baselines differ: %v with %+v, and %v with %+v", short.Baseline, short.Backlog, long.Baseline, long.Backlog)
	}
	if mean := short.Backlog.Before; math.Abs(mean-1) > 0.15 {
		t.Errorf("the mean backlog of an M/M/1 queue at half its capacity is %v, want 1", mean)
	}
}
