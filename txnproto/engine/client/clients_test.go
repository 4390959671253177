package client

import (
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// TestAdmission checks that requests execute in order of arrival under a multiprogramming limit, and that
// their wait counts as admission time.
func TestAdmission(t *testing.T) {
	f := newFake(t, 1)
	f.start(always(writeKey(0), toCommit), Config{Clients: 8, PerClient: 6, MPL: 2, Think: rng.Exponential(ms)})
	for f.loop.Step() {
		if f.clients.admission.queue.Running() > 2 {
			t.Fatalf("%d execute at once", f.clients.admission.queue.Running())
		}
	}
	f.finish()
	if len(f.requests) != 48 {
		t.Fatalf("%d requests", len(f.requests))
	}
	byRequest := make([]*RequestRecord, 49)
	waited := 0
	for i := range f.requests {
		r := &f.requests[i]
		byRequest[r.Request] = r
		if r.Parts[wire.PartAdmission] != r.Begin.Sub(r.Arrival) {
			t.Errorf("request %d waits from %v to %v, its admission is %v", r.Request, r.Arrival, r.Begin, r.Parts[wire.PartAdmission])
		}
		if r.Begin > r.Arrival {
			waited++
		}
	}
	if waited < 20 {
		t.Errorf("%d requests waited", waited)
	}
	for i := 2; i < len(byRequest); i++ {
		if a, b := byRequest[i-1], byRequest[i]; a.Arrival > b.Arrival || a.Begin > b.Begin {
			t.Errorf("request %d came at %v and began at %v, the next %v and %v", i-1, a.Arrival, a.Begin, b.Arrival, b.Begin)
		}
	}
}

// TestThink checks the think time between the requests of a closed loop's client.
func TestThink(t *testing.T) {
	f := newFake(t, 1)
	f.start(always(writeKey(0), toCommit), Config{Clients: 3, Think: rng.Constant(4 * ms)})
	f.run(200 * ms)
	f.finish()
	last := map[txnproto.ClientID]event.Time{}
	for i := range f.requests {
		r := &f.requests[i]
		if end, ok := last[r.Client]; ok && r.Arrival.Sub(end) != 4*ms {
			t.Errorf("client %d: %v between its requests", r.Client, r.Arrival.Sub(end))
		}
		last[r.Client] = r.End
	}
	if len(last) != 3 || len(f.requests) < 60 {
		t.Errorf("%d requests of %d clients", len(f.requests), len(last))
	}
}

// TestOpenLoop checks that arrivals do not depend on the nodes' speed. A request that finds no idle session
// is queued, and its latency counts from its arrival.
func TestOpenLoop(t *testing.T) {
	arrivals := func(service time.Duration) ([]event.Time, *fake) {
		f := newFake(t, 1)
		f.service = service
		f.start(always(writeKey(0), toCommit), Config{Clients: 10, Rate: 1000})
		f.run(2 * time.Second)
		at := make([]event.Time, f.clients.Requests()+1)
		for i := range f.requests {
			at[f.requests[i].Request] = f.requests[i].Arrival
		}
		return at, f
	}
	fast, ff := arrivals(10 * time.Microsecond)
	slow, sf := arrivals(20 * ms)
	for i := 1; i < len(slow) && i < len(fast); i++ {
		if slow[i] != 0 && fast[i] != 0 && slow[i] != fast[i] {
			t.Fatalf("request %d arrives at %v and, with slow nodes, at %v", i, fast[i], slow[i])
		}
	}
	if n := ff.clients.Requests(); n < 1850 || n > 2150 {
		t.Errorf("%d arrivals in 2 s at 1000 a second", n)
	}
	if len(sf.requests) > 500 {
		t.Errorf("%d requests ended: the slow nodes are not slow", len(sf.requests))
	}
	queued := 0
	open := sf.clients.Open()
	for i := range open {
		if i > 0 && open[i].Arrival < open[i-1].Arrival {
			t.Error("open requests are not in order of arrival")
		}
		if open[i].Request == 0 {
			queued++
		}
	}
	if len(open)-queued != 10 || queued < 1000 || !sf.clients.AnyOpen() {
		t.Errorf("%d requests are open, %d of them queued", len(open), queued)
	}
	if r := &sf.requests[len(sf.requests)-1]; r.Parts[wire.PartAdmission] < 500*ms {
		t.Errorf("the last request waited for %v", r.Parts[wire.PartAdmission])
	}
	ff.finish()
	sf.finish()
}

func TestOpenLoopTurnsAway(t *testing.T) {
	f := newFake(t, 1)
	f.service = 20 * ms
	f.start(always(writeKey(0), toCommit), Config{Clients: 4, Rate: 1000, MaxOpen: 20})
	refused := uint64(0)
	f.clients.OnTurnedAway = func() { refused++ }
	for range 100 {
		f.run(10 * ms)
		if n := len(f.clients.Open()); n > 20 {
			t.Fatalf("%d requests are open", n)
		}
	}
	if n := f.clients.TurnedAway(); n < 500 || n != refused {
		t.Errorf("%d turned away, %d told", n, refused)
	}
	came := f.clients.Requests() + f.clients.TurnedAway() + uint64(f.clients.queued())
	if came < 850 || came > 1150 {
		t.Errorf("%d arrivals in a second", came)
	}
	f.finish()
}

// TestAdaptiveBeforeAnyCommit checks that the adaptive backoff grows with the age of the request until a
// first commit provides a mean latency.
func TestAdaptiveBeforeAnyCommit(t *testing.T) {
	f := newFake(t, 1)
	f.answer = func(m *wire.Message) bool { return refuse(m, txnproto.NoWait) }
	f.start(always(writeKey(0), toCommit), Config{Clients: 1, Retry: Retry{Policy: RetryAdaptive, Base: ms, Max: time.Minute}})
	f.run(10 * time.Second)
	if n := len(f.attempts); n < 5 || n > 100 {
		t.Errorf("%d attempts in 10 s", n)
	}
	f.finish()
}

// TestManyAreCutOffInTurn checks that Close cancels the attempts of many clients in groups, so that their abort
// messages are never all in flight at once.
func TestManyAreCutOffInTurn(t *testing.T) {
	f := newFake(t, 2)
	f.answer = func(m *wire.Message) bool { return m.Kind != wire.MsgOp } // no operation gets a reply
	f.start(always(writeKey(0), writeKey(1), toCommit), Config{Clients: 10 * closeAtOnce})
	f.run(20 * ms)
	asked := f.pool.Live()
	f.clients.Close()
	if n := f.pool.Live() - asked; n != closeAtOnce || !f.clients.Busy() {
		t.Errorf("%d messages at once, want %d; busy: %v", n, closeAtOnce, f.clients.Busy())
	}
	f.letGo()
	f.finish()
}

// TestClose calls Close with the clients in various states. No message may leak, and cancelled attempts must not
// count as aborted.
func TestClose(t *testing.T) {
	wait := func(k wire.MsgKind) func(*fake) {
		return func(f *fake) {
			f.answer = func(m *wire.Message) bool {
				if m.Kind == k {
					return false
				}
				grant(m)
				return true
			}
		}
	}
	always2 := always(writeKey(0), pause(30*ms), writeKey(1), toCommit)
	for _, c := range []struct {
		name  string
		setup func(*fake)
		cfg   Config
		after time.Duration
		doing string
	}{
		{"before the first request", nil, Config{}, 0, ""},
		{"between requests", nil, Config{PerClient: 1}, 100 * ms, ""},
		{"operation on its way", nil, Config{}, 1100 * time.Microsecond, "update"},
		{"operation at the node", wait(wire.MsgOp), Config{}, 10 * ms, "update"},
		{"pausing", nil, Config{}, 20 * ms, "thinking"},
		{"committing", wait(wire.MsgCommit), Config{}, 100 * ms, "committing"},
		{"backing off", func(f *fake) {
			f.answer = func(m *wire.Message) bool { return refuse(m, txnproto.NoWait) }
		}, Config{Retry: Retry{Policy: RetryFixed, Base: time.Second}}, 20 * ms, "backing off"},
		{"without a leader", func(f *fake) { f.leaders[0] = -1 }, Config{}, 7 * ms, "update"},
		{"waiting for admission", wait(wire.MsgOp), Config{MPL: 1}, 10 * ms, "waiting for admission"},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := newFake(t, 2)
			if c.setup != nil {
				c.setup(f)
			}
			c.cfg.Clients = 3
			f.start(always2, c.cfg)
			f.run(c.after)
			doing := ""
			for _, o := range f.clients.Open() {
				doing = o.Doing
			}
			if doing != c.doing {
				t.Fatalf("a client is %q, want %q", doing, c.doing)
			}
			attempts, requests := len(f.attempts), len(f.requests)
			f.clients.Close()
			busy := f.clients.Busy()
			if busy != (c.name == "committing") {
				t.Errorf("busy: %v", busy)
			}
			f.run(50 * ms)
			f.letGo() // the calls made before Close get their replies
			f.finish()
			if busy {
				attempts, requests = attempts+3, requests+3
			}
			if len(f.attempts) != attempts || len(f.requests) != requests {
				t.Errorf("%d attempts and %d requests ended, want %d and %d", len(f.attempts), len(f.requests), attempts, requests)
			}
		})
	}
}

func TestOnRequestEnd(t *testing.T) {
	f := newFake(t, 1)
	f.start(always(writeKey(0), toCommit), Config{Clients: 2})
	f.clients.OnRequestEnd = func(ended uint64) {
		if ended == 10 {
			f.clients.Close()
		}
	}
	f.loop.Run()
	// Only the 10 requests before Close may count. The other client's attempt had not asked to commit, so Close
	// cancelled that attempt.
	if n := f.clients.Ended(); n != 10 {
		t.Errorf("%d requests ended", n)
	}
	f.finish()
}
