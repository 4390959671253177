package collect

import (
	"slices"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// tick is the service time of the queues in these tests, and the uncontended latency of their first class.
const tick = time.Millisecond

// queue feeds a collector with requests whose order of completion a test chooses.
type queue struct {
	*Collector
	now     event.Time
	waiting []Open // in order of arrival
}

// newQueue has a class for each of the uncontended latencies, which are in ticks.
func newQueue(ticks ...int) *queue {
	cfg := Config{Clients: 1, OpenLoop: true, StarvationAttempts: 10, Overtaking: true}
	for i, n := range ticks {
		cfg.Classes = append(cfg.Classes, string(rune('a'+i)))
		cfg.Thresholds = append(cfg.Thresholds, result.Threshold{UncontendedNS: int64(n) * int64(tick), AfterNS: 50 * int64(n) * int64(tick)})
	}
	return &queue{Collector: New(cfg)}
}

func (q *queue) arrive(class txnproto.ClassID, n int) {
	for range n {
		q.now++
		q.RequestArrived(q.now)
		q.waiting = append(q.waiting, Open{Request: txnproto.RequestID(q.now), Class: class, Arrival: q.now, Attempts: 1})
	}
}

// end completes the request at position i after the time d.
func (q *queue) end(i int, d time.Duration, e client.Ending) txnproto.ClassID {
	o := q.waiting[i]
	q.waiting = slices.Delete(q.waiting, i, i+1)
	q.now = q.now.Add(d)
	q.RequestEnded(&client.RequestRecord{Request: o.Request, Class: o.Class, Arrival: o.Arrival, End: q.now, Attempts: 1, Ending: e, Restarting: o.Restarting})
	return o.Class
}

// serve completes the request at position i after a tick, and replaces it, as a closed loop does.
func (q *queue) serve(i int) { q.arrive(q.end(i, tick, client.EndCommitted), 1) }

// pass lets n requests arrive and complete at once, one in each period d.
func (q *queue) pass(n int, d time.Duration) {
	for range n {
		q.arrive(0, 1)
		q.end(len(q.waiting)-1, d, client.EndCommitted)
	}
}

func (q *queue) finish() *result.Result { return q.Finish(q.now, q.waiting) }

func TestFirstComeFirstServedStarvesNobody(t *testing.T) {
	for _, clients := range []int{2, 60, 600} {
		// The others do not need the server, so that a wait in its queue lasts up to twenty rounds.
		for _, others := range []int{0, 19} {
			q := newQueue(1)
			q.arrive(0, clients)
			for range 10 * clients {
				q.pass(others, 0)
				q.serve(0)
			}
			r := q.finish()
			if isLate := r.Starvation.Late > 0; r.StarvedCount > 0 || r.Starvation.Censored || isLate != (clients > 50) {
				t.Errorf("%d clients, %d others: %d starved, %+v", clients, others, r.StarvedCount, r.Starvation)
			}
		}
	}
}

func TestLastComeFirstServedStarvesTheOthers(t *testing.T) {
	for _, clients := range []int{2, 600} {
		q := newQueue(1)
		q.arrive(0, clients)
		for range 100 * clients {
			q.serve(clients - 1)
		}
		if r := q.finish(); r.StarvedCount != uint64(clients-1) || r.Starvation.Unfinished != r.StarvedCount || r.Starvation.SlowestNS != int64(q.now-1) {
			t.Errorf("%d clients: %d starved, %+v", clients, r.StarvedCount, r.Starvation)
		}
	}
}

// In random order, the number of rounds is exponentially distributed, so e^-5 of the requests wait for more than five.
func TestRandomOrderStarvesItsTail(t *testing.T) {
	const clients, want = 300, 0.00674
	q, random := newQueue(1), rng.Seed(1).Stream("order")
	q.arrive(0, clients)
	for range 200_000 {
		q.serve(int(random.Uint64n(clients)))
	}
	if r := q.finish(); r.Starved < 0.85*want || r.Starved > 1.1*want || *r.Late < 0.8 {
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
		q := newQueue(1, 10)
		q.arrive(c.class, 1)
		q.pass(c.passing, c.each)
		q.end(0, 0, c.ending)
		if got := q.finish().Classes[c.class].Starved; got != c.want {
			t.Errorf("%s: %d starved, want %d", c.name, got, c.want)
		}
	}
}

// Distant requests queue in order, while local ones complete a hundred times as fast.
func TestSlowQueueBesideFastRequests(t *testing.T) {
	for turn, want := range map[time.Duration]bool{4 * tick: false, 6 * tick: true} {
		q := newQueue(1)
		q.arrive(0, 20)
		for range 100 {
			q.pass(100, turn/100)
			q.arrive(q.end(0, 0, client.EndCommitted), 1)
		}
		if r := q.finish(); r.Starvation.Late == 0 || (r.StarvedCount > 0) != want {
			t.Errorf("a turn of %v: %d starved, %+v", turn, r.StarvedCount, r.Starvation)
		}
	}
}

func TestOutageIsNotOvertaking(t *testing.T) {
	for after, want := range map[int]uint64{10: 0, 11: 1} {
		q := newQueue(1)
		q.arrive(0, 1)
		q.pass(100, tick) // nobody has noticed the fault yet
		q.Outage(q.now.Add(time.Second))
		q.pass(100, tick)
		q.pass(after, time.Second)
		q.end(0, 0, client.EndCommitted)
		if r := q.finish(); r.StarvedCount != want || r.Classes[0].Starvation.Late == 0 {
			t.Errorf("%d pass after the outage: %d starved, want %d", after, r.StarvedCount, want)
		}
	}
}

func (q *queue) abort(i int, reason txnproto.AbortReason) {
	o := &q.waiting[i]
	q.AttemptEnded(&client.AttemptRecord{Request: o.Request, Class: o.Class, Arrival: o.Arrival, Outcome: txnproto.Aborted, Reason: reason})
}

func TestOutageDoesNotExplainLostConflicts(t *testing.T) {
	for _, c := range []struct {
		reason txnproto.AbortReason
		aborts int
		want   uint64
	}{{txnproto.Validation, 5, 0}, {txnproto.Validation, 6, 1}, {txnproto.RPCTimeout, 6, 0}} {
		q := newQueue(1)
		q.arrive(0, 1)
		q.Outage(event.Never)
		q.pass(100, tick)
		for range c.aborts {
			q.abort(0, c.reason)
		}
		q.end(0, 0, client.EndCommitted)
		if got := q.finish().StarvedCount; got != c.want {
			t.Errorf("%d aborts for %v: %d starved, want %d", c.aborts, c.reason, got, c.want)
		}
	}
}

// The oldest of two requests backs off for four rounds, and then commits. All but the first thus wait for eight rounds.
func TestBackoffIsNotStarvationIfAgePrevails(t *testing.T) {
	for abortsOfOldest, want := range []uint64{0, 9} {
		q := newQueue(1)
		q.arrive(0, 1)
		for range 10 {
			q.arrive(0, 1)
			for range abortsOfOldest {
				q.abort(0, txnproto.Validation)
			}
			q.pass(11, 5*tick)
			q.waiting[0].Restarting = 60 * tick
			q.end(0, 0, client.EndCommitted)
		}
		if r := q.finish(); r.StarvedCount != want || r.Starvation.Late != 11 {
			t.Errorf("%d aborts of the oldest: %d starved, want %d; %+v", abortsOfOldest, r.StarvedCount, want, r.Starvation)
		}
	}
}

// As above, but only one request owes its delay to restarts. A rare restart does not excuse the waits of the others.
func TestRareRestartDoesNotMakeAgePrevail(t *testing.T) {
	for waited, want := range map[int]uint64{9: 8 + 2, 10: 9 + 3} { // one in ten is common enough, but only until the next
		q := newQueue(1)
		q.arrive(0, 1)
		for i := range waited + 3 {
			q.arrive(0, 1)
			q.pass(11, 5*tick)
			if i == waited {
				q.waiting[0].Restarting = 60 * tick
			}
			q.end(0, 0, client.EndCommitted)
		}
		if r := q.finish(); r.StarvedCount != want {
			t.Errorf("after %d waits: %d starved, want %d", waited, r.StarvedCount, want)
		}
	}
}

func TestUnfinishedRequests(t *testing.T) {
	for _, c := range []struct {
		name     string
		passing  int
		then     func(*queue)
		starved  uint64
		censored bool
	}{
		{"overtaken", 100, func(*queue) {}, 1, false},
		{"its client is dead", 100, func(q *queue) { q.waiting[0].ClientDead = true }, 0, false},
		{"the run ends after two rounds", 4, func(*queue) {}, 0, true},
		{"its class only aborts", 4, func(q *queue) { q.abort(0, txnproto.Deadlock) }, 1, false},
		{"nothing completes", 0, func(*queue) {}, 1, false},
	} {
		q := newQueue(1, 1)
		q.arrive(1, 1)
		q.pass(c.passing, tick)
		q.now = q.now.Add(time.Second)
		c.then(q)
		k := q.finish().Classes[1]
		if k.Starved != c.starved || k.Starvation.Censored != c.censored || k.Starvation.LateUnfinished != 1 {
			t.Errorf("%s: %d starved, %+v", c.name, k.Starved, k.Starvation)
		}
	}
}

func TestOvertakingKeepsOnlyOpenRequests(t *testing.T) {
	q := newQueue(1)
	q.arrive(0, 10)
	q.pass(10_000, tick)
	if n := len(q.order.arrivals); n > 22 {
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
