package client

import (
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

func TestDeadlineAbandonsARequestWhereverItIs(t *testing.T) {
	const ms = time.Millisecond
	block := func(*wire.Message) bool { return false }
	conflict := func(m *wire.Message) bool { return refuse(m, txnproto.NoWait) }
	sleep := Retry{Policy: RetryFixed, Base: time.Second}
	for _, c := range []struct {
		where    string
		deadline time.Duration
		cfg      Config
		answer   func(*wire.Message) bool
		aborts   int // the attempts that need an abort message
	}{
		{where: "in flight", deadline: ms / 2, aborts: 2},
		{where: "blocked", deadline: 5 * ms, answer: block, aborts: 2},
		{where: "thinking", deadline: 5 * ms, aborts: 2},
		{where: "queued for admission", deadline: 5 * ms, cfg: Config{MPL: 1}, aborts: 1},
		{where: "backing off", deadline: 5 * ms, cfg: Config{Retry: sleep}, answer: conflict},
		{where: "backing off in a slot", deadline: 5 * ms, cfg: Config{Retry: sleep, MPL: 1, KeepPlace: true}, answer: conflict},
		{where: "in a retry buffer", deadline: 5 * ms, cfg: Config{Retry: sleep, RetryBuffer: 2}, answer: conflict},
		{where: "at the oracle", deadline: ms, cfg: Config{Stamping: Stamping{Source: FromOracle}, Protocol: &txnproto.Protocol{Draws: txnproto.DrawsBegin}}},
		{where: "without a leader", deadline: 5 * ms},
	} {
		t.Run(c.where, func(t *testing.T) {
			f := newFake(t, 1)
			if c.answer != nil {
				f.answer = c.answer
			}
			if c.where == "without a leader" {
				f.leaders[0] = noNode
			}
			c.cfg.Clients, c.cfg.PerClient = 2, 1
			c.cfg.AtOnce, c.cfg.Overload = true, &clienthook.Overload{Deadlines: []time.Duration{c.deadline}}
			f.start(always(writeKey(0), pause(time.Second), toCommit), c.cfg)
			f.run(time.Minute)
			if len(f.requests) != 2 || len(f.aborts) != c.aborts || f.clients.AnyOpen() || f.clients.admission.queue.Running() != 0 {
				t.Errorf("%d requests ended, with aborts %v; %d hold a slot", len(f.requests), f.aborts, f.clients.admission.queue.Running())
			}
			for _, r := range f.requests {
				if r.Ending != EndGivenUp || r.Reason != clienthook.DeadlineAbort || r.End.Sub(r.Arrival) != c.deadline || r.Parts.Sum() != c.deadline {
					t.Errorf("got %+v, want it abandoned after %v", r, c.deadline)
				}
			}
			for _, m := range f.sent {
				if m.kind == wire.MsgAbort && m.at.Sub(0) < fakeOneWay {
					t.Errorf("the abort at %v could overtake its operation", m.at)
				}
			}
			f.finish()
		})
	}
}

func TestCommitOutlastsItsDeadline(t *testing.T) {
	for _, want := range []Ending{EndCommitted, EndGivenUp} {
		f := newFake(t, 1)
		f.answer = func(m *wire.Message) bool {
			if m.Kind == wire.MsgCommit && want == EndGivenUp {
				return refuse(m, txnproto.Validation)
			}
			grant(m)
			return true
		}
		f.start(always(writeKey(0), toCommit), Config{Clients: 1, PerClient: 1, Overload: &clienthook.Overload{Deadlines: []time.Duration{3 * time.Millisecond}}})
		f.run(time.Second)
		f.finish()
		if r := f.requests[0]; r.Ending != want || r.Attempts != 1 || r.End.Sub(r.Arrival) != 2*(2*fakeOneWay+f.service) {
			t.Errorf("got %+v, want %v after two round trips", r, want)
		}
	}
}

// rotating is a workload whose n-th program has class n modulo 3.
type rotating struct {
	steps
	n int
}

type classedProgram struct {
	stepProgram
	class txnproto.ClassID
}

func (p *classedProgram) Class() txnproto.ClassID { return p.class }

func (w *rotating) Generator(rng.Seed, string, txnproto.ClientID) txnproto.Generator { return w }

func (w *rotating) Next(txnproto.Program) txnproto.Program {
	w.n++
	return &classedProgram{stepProgram{steps: []step{pause(2 * time.Millisecond), toCommit}}, txnproto.ClassID(w.n % 3)}
}

func TestQueuedArrivalsExpireByClass(t *testing.T) {
	run := func(cfg Config) []RequestRecord {
		f := newFake(t, 1)
		cfg.Rate = 1000
		f.start(&rotating{}, cfg)
		f.run(time.Second)
		f.finish()
		return f.requests
	}
	unhindered := run(Config{Clients: 100})
	deadlines := []time.Duration{10 * time.Millisecond, 3 * time.Millisecond, 0}
	// The limit on open requests is reached only if abandoned ones keep their places.
	for _, cfg := range []Config{{Clients: 1}, {Clients: 4, MPL: 1}} {
		cfg.Overload, cfg.MaxOpen = &clienthook.Overload{Deadlines: deadlines}, 50
		var dropped [3]int
		var served txnproto.RequestID
		for _, r := range run(cfg) {
			if same := unhindered[r.Request-1]; r.Arrival != same.Arrival || r.Class != same.Class {
				t.Fatalf("got %+v, want the arrival and class of %+v", r, same)
			}
			if r.Ending == EndGivenUp && r.End.Sub(r.Arrival) != deadlines[r.Class] {
				t.Fatalf("got %+v, want it abandoned after %v", r, deadlines[r.Class])
			}
			if r.Attempts == 0 {
				dropped[r.Class]++
				continue
			}
			if r.Request < served {
				t.Fatalf("request %d was served after %d", r.Request, served)
			}
			served = r.Request
		}
		if dropped[0] == 0 || dropped[1] <= dropped[0] {
			t.Errorf("dropped from the queues, by class: %v", dropped)
		}
	}
}
