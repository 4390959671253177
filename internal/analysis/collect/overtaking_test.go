package collect

import (
	"slices"
	"testing"
	"time"

	"interleave/reports/result"
	"interleave/sim/event"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// tick is the service time of the queues in these tests, and the uncontended latency of their first class.
const tick = time.Millisecond

// line feeds a collector with requests whose order of completion a test chooses.
type line struct {
	*Collector
	now     event.Time
	waiting []Open // in order of arrival
}

// newLine has a class for each of the uncontended latencies, which are in ticks.
func newLine(ticks ...int) *line {
	cfg := Config{Clients: 1, OpenLoop: true, StarvationAttempts: 10, Overtaking: true}
	for i, n := range ticks {
		cfg.Classes = append(cfg.Classes, string(rune('a'+i)))
		cfg.Thresholds = append(cfg.Thresholds, result.Threshold{UncontendedNS: int64(n) * int64(tick), AfterNS: 50 * int64(n) * int64(tick)})
	}
	return &line{Collector: New(cfg)}
}

func (l *line) arrive(class txnproto.ClassID, n int) {
	for range n {
		l.now++
		l.RequestArrived(l.now)
		l.waiting = append(l.waiting, Open{Request: txnproto.RequestID(l.now), Class: class, Arrival: l.now, Attempts: 1})
	}
}

// end completes the request at position i after the time d.
func (l *line) end(i int, d time.Duration, e client.Ending) txnproto.ClassID {
	o := l.waiting[i]
	l.waiting = slices.Delete(l.waiting, i, i+1)
	l.now = l.now.Add(d)
	l.RequestEnded(&client.RequestRecord{Request: o.Request, Class: o.Class, Arrival: o.Arrival, End: l.now, Attempts: 1, Ending: e, Restarting: o.Restarting})
	return o.Class
}

// serve completes the request at position i after a tick, and replaces it, as a closed loop does.
func (l *line) serve(i int) { l.arrive(l.end(i, tick, client.EndCommitted), 1) }

// pass lets n requests arrive and complete at once, one in each period d.
func (l *line) pass(n int, d time.Duration) {
	for range n {
		l.arrive(0, 1)
		l.end(len(l.waiting)-1, d, client.EndCommitted)
	}
}

func (l *line) finish() *result.Result { return l.Finish(l.now, l.waiting) }

func TestFirstComeFirstServedStarvesNobody(t *testing.T) {
	for _, clients := range []int{2, 60, 600} {
		// The others do not need the server, so that a wait in its queue lasts up to twenty rounds.
		for _, others := range []int{0, 19} {
			l := newLine(1)
			l.arrive(0, clients)
			for range 10 * clients {
				l.pass(others, 0)
				l.serve(0)
			}
			r := l.finish()
			if isLate := r.Starvation.Late > 0; r.StarvedCount > 0 || r.Starvation.Censored || isLate != (clients > 50) {
				t.Errorf("%d clients, %d others: %d starved, %+v", clients, others, r.StarvedCount, r.Starvation)
			}
		}
	}
}

func TestLastComeFirstServedStarvesTheOthers(t *testing.T) {
	for _, clients := range []int{2, 600} {
		l := newLine(1)
		l.arrive(0, clients)
		for range 100 * clients {
			l.serve(clients - 1)
		}
		if r := l.finish(); r.StarvedCount != uint64(clients-1) || r.Starvation.Unfinished != r.StarvedCount || r.Starvation.SlowestNS != int64(l.now-1) {
			t.Errorf("%d clients: %d starved, %+v", clients, r.StarvedCount, r.Starvation)
		}
	}
}

// In random order, the number of rounds is exponentially distributed, so e^-5 of the requests wait for more than five.
func TestRandomOrderStarvesItsTail(t *testing.T) {
	const clients, want = 300, 0.00674
	l, random := newLine(1), rng.Seed(1).Stream("order")
	l.arrive(0, clients)
	for range 200_000 {
		l.serve(int(random.Uint64n(clients)))
	}
	if r := l.finish(); r.Starved < 0.85*want || r.Starved > 1.1*want || *r.Late < 0.8 {
		t.Errorf("starved %v, late %v", r.Starved, *r.Late)
	}
}

// One request waits while others pass it. Two requests are open, so a round has two completions.
func TestFiveRounds(t *testing.T) {
	for _, c := range []struct {
		name    string
		class   txnproto.ClassID
		passing int
		each    time.Duration
		ending  client.Ending
		want    uint64
	}{
		{"five rounds", 0, 10, time.Second, client.EndCommitted, 0},
		{"over five rounds", 0, 11, time.Second, client.EndCommitted, 1},
		{"not late", 0, 49, tick, client.EndCommitted, 0},
		{"late", 0, 51, tick, client.EndCommitted, 1},
		{"five long rounds", 1, 100, time.Second, client.EndCommitted, 0},
		{"over five long rounds", 1, 101, time.Second, client.EndCommitted, 1},
		{"given up at once", 0, 0, 0, client.EndGivenUp, 1},
	} {
		l := newLine(1, 10)
		l.arrive(c.class, 1)
		l.pass(c.passing, c.each)
		l.end(0, 0, c.ending)
		if got := l.finish().Classes[c.class].Starved; got != c.want {
			t.Errorf("%s: %d starved, want %d", c.name, got, c.want)
		}
	}
}

// Distant requests queue in order, while local ones complete a hundred times as fast.
func TestSlowLineBesideFastRequests(t *testing.T) {
	for turn, want := range map[time.Duration]bool{4 * tick: false, 6 * tick: true} {
		l := newLine(1)
		l.arrive(0, 20)
		for range 100 {
			l.pass(100, turn/100)
			l.arrive(l.end(0, 0, client.EndCommitted), 1)
		}
		if r := l.finish(); r.Starvation.Late == 0 || (r.StarvedCount > 0) != want {
			t.Errorf("a turn of %v: %d starved, %+v", turn, r.StarvedCount, r.Starvation)
		}
	}
}

func TestOutageIsNotOvertaking(t *testing.T) {
	for after, want := range map[int]uint64{10: 0, 11: 1} {
		l := newLine(1)
		l.arrive(0, 1)
		l.pass(100, tick) // nobody has noticed the fault yet
		l.Outage(l.now.Add(time.Second))
		l.pass(100, tick)
		l.pass(after, time.Second)
		l.end(0, 0, client.EndCommitted)
		if r := l.finish(); r.StarvedCount != want || r.Classes[0].Starvation.Late == 0 {
			t.Errorf("%d pass after the outage: %d starved, want %d", after, r.StarvedCount, want)
		}
	}
}

func (l *line) abort(i int, reason txnproto.AbortReason) {
	o := &l.waiting[i]
	l.AttemptEnded(&client.AttemptRecord{Request: o.Request, Class: o.Class, Arrival: o.Arrival, Outcome: txnproto.Aborted, Reason: reason})
}

func TestOutageDoesNotExplainLostConflicts(t *testing.T) {
	for _, c := range []struct {
		reason txnproto.AbortReason
		aborts int
		want   uint64
	}{{txnproto.Validation, 5, 0}, {txnproto.Validation, 6, 1}, {txnproto.RPCTimeout, 6, 0}} {
		l := newLine(1)
		l.arrive(0, 1)
		l.Outage(event.Never)
		l.pass(100, tick)
		for range c.aborts {
			l.abort(0, c.reason)
		}
		l.end(0, 0, client.EndCommitted)
		if got := l.finish().StarvedCount; got != c.want {
			t.Errorf("%d aborts for %v: %d starved, want %d", c.aborts, c.reason, got, c.want)
		}
	}
}

// The oldest of two requests backs off for four rounds, and then commits. All but the first thus wait for eight rounds.
func TestBackoffIsNotStarvationIfAgePrevails(t *testing.T) {
	for abortsOfOldest, want := range []uint64{0, 9} {
		l := newLine(1)
		l.arrive(0, 1)
		for range 10 {
			l.arrive(0, 1)
			for range abortsOfOldest {
				l.abort(0, txnproto.Validation)
			}
			l.pass(11, 5*tick)
			l.waiting[0].Restarting = 60 * tick
			l.end(0, 0, client.EndCommitted)
		}
		if r := l.finish(); r.StarvedCount != want || r.Starvation.Late != 11 {
			t.Errorf("%d aborts of the oldest: %d starved, want %d; %+v", abortsOfOldest, r.StarvedCount, want, r.Starvation)
		}
	}
}

func TestUnfinishedRequests(t *testing.T) {
	for _, c := range []struct {
		name     string
		passing  int
		then     func(*line)
		starved  uint64
		censored bool
	}{
		{"overtaken", 100, func(*line) {}, 1, false},
		{"its client is dead", 100, func(l *line) { l.waiting[0].ClientDead = true }, 0, false},
		{"the run ends after two rounds", 4, func(*line) {}, 0, true},
		{"its class only aborts", 4, func(l *line) { l.abort(0, txnproto.Deadlock) }, 1, false},
		{"nothing completes", 0, func(*line) {}, 1, false},
	} {
		l := newLine(1, 1)
		l.arrive(1, 1)
		l.pass(c.passing, tick)
		l.now = l.now.Add(time.Second)
		c.then(l)
		k := l.finish().Classes[1]
		if k.Starved != c.starved || k.Starvation.Censored != c.censored || k.Starvation.LateUnfinished != 1 {
			t.Errorf("%s: %d starved, %+v", c.name, k.Starved, k.Starvation)
		}
	}
}

func TestOvertakingKeepsOnlyOpenRequests(t *testing.T) {
	l := newLine(1)
	l.arrive(0, 10)
	l.pass(10_000, tick)
	if n := len(l.order.arrivals); n > 22 {
		t.Errorf("%d arrivals are kept for 10 open requests", n)
	}
}

func TestSimultaneousArrivals(t *testing.T) {
	var o overtaking
	for range 3 {
		o.arrive(5)
		o.arrive(5)
		o.end(5, 5, true, tick)
		o.end(5, 5, true, tick)
	}
	o.arrive(5)
	if want := (completions{n: 6, inOrder: 6, open: 9, work: 6 * tick}); o.total != want || o.since(wait{arrival: 5}).n != 0 {
		t.Errorf("%+v, want %+v", o.total, want)
	}
}
