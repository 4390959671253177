package client

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// aborting starts clients against a shard with a round trip of 2 ms, which aborts the first n attempts of each
// transaction at their first operation.
func aborting(t *testing.T, n int, w txnproto.Workload, cfg Config) *fake {
	f := newFake(t, 1)
	f.service = 0
	f.answer = func(m *wire.Message) bool {
		if m.Tx.Attempt <= n {
			return refuse(m, txnproto.Deadlock)
		}
		grant(m)
		return true
	}
	cfg.Clients, cfg.AtOnce = max(cfg.Clients, 1), true
	f.start(w, cfg)
	return f
}

// wantAttempts runs to the end. want lists the attempts as REQUEST@BEGIN.
func (f *fake) wantAttempts(want string) {
	f.tb.Helper()
	f.run(time.Second)
	f.finish()
	var got []string
	for _, a := range f.attempts {
		got = append(got, fmt.Sprintf("%d@%v", a.Request, a.Begin.Sub(0)))
	}
	if strings.Join(got, " ") != want {
		f.tb.Errorf("attempts %v, want %s", got, want)
	}
}

// The backoffs are 10, 20 and 30 ms, each with 1 ms of slack. The next request starts at 10 ms again.
func TestBackoffSchedule(t *testing.T) {
	retry := Retry{Policy: RetryExponential, Base: 10 * ms, Max: 30 * ms, TimerSlack: ms}
	f := aborting(t, 3, always(readKey(0), toCommit), Config{PerClient: 2, Retry: retry})
	f.wantAttempts("1@0s 1@13ms 1@36ms 1@69ms 2@73ms 2@86ms 2@109ms 2@142ms")
	if r := f.requests[1]; r.Attempts != 4 || r.Begin != r.Arrival || r.Parts[wire.PartBackoff] != 63*ms || r.Restarting != 69*ms {
		t.Errorf("%+v", r)
	}
	if hits := f.sent[len(f.sent)-1].tx.Hits; hits != 3 {
		t.Errorf("the last attempt counts %d earlier victims, want 3", hits)
	}
}

func TestEachBackoffHasItsOwnJitter(t *testing.T) {
	f := newFake(t, 1)
	f.answer = func(m *wire.Message) bool { return refuse(m, txnproto.NoWait) }
	f.start(always(readKey(0), toCommit), Config{Clients: 3, PerClient: 3, Retry: Retry{Policy: RetryFixed, Base: ms, Jitter: 1, MaxAttempts: 2}})
	f.run(time.Second)
	f.finish()
	backoffs := map[time.Duration]bool{}
	for _, r := range f.requests {
		backoffs[r.Parts[wire.PartBackoff]] = true
	}
	if len(backoffs) != 9 {
		t.Errorf("nine requests drew %v", backoffs)
	}
}

// Two requests fill the buffer at 2 and 4 ms. The third must wait until both have been retried.
func TestRetryBuffer(t *testing.T) {
	for slack, want := range map[time.Duration]string{0: "1@0s 2@2ms 1@12ms 2@16ms 3@20ms 3@32ms", ms: "1@0s 2@2ms 1@13ms 2@17ms 3@21ms 3@34ms"} {
		f := aborting(t, 1, always(readKey(0), toCommit), Config{PerClient: 3, RetryBuffer: 2, Retry: Retry{Policy: RetryFixed, Base: 10 * ms, TimerSlack: slack}})
		f.run(9 * ms)
		if open := f.clients.Open(); len(open) != 2 || open[0].Restarting != 9*ms || open[1].Restarting != 7*ms || f.clients.Buffered() != (7+5)*ms {
			t.Errorf("after 9 ms: %+v, buffered for %v", open, f.clients.Buffered())
		}
		f.wantAttempts(want)
		if got, want := f.clients.Buffered(), (10+12+10)*ms+3*slack; got != want {
			t.Errorf("buffered for %v, want %v", got, want)
		}
	}
}

// Each operation waits for a lock for 1 ms. The first two attempts abort at their second operation.
func TestLockWaitsOfAbortedAttemptsAreBlocking(t *testing.T) {
	f := newFake(t, 1)
	f.service = ms
	f.answer = func(m *wire.Message) bool {
		if m.Kind == wire.MsgOp {
			m.Parts[wire.PartCPUService], m.Parts[wire.PartLockWait] = 0, ms
		}
		if m.Tx.Attempt <= 2 && m.Op.Key == 1 {
			return refuse(m, txnproto.NoWait)
		}
		grant(m)
		return true
	}
	f.start(always(readKey(0), readKey(1), toCommit), Config{Clients: 1, PerClient: 1, AtOnce: true})
	f.run(16 * ms)
	if r := f.clients.Open()[0]; r.Blocked != 5*ms || r.Restarting != 8*ms {
		t.Errorf("in the third attempt: %+v", r)
	}
	f.wantAttempts("1@0s 1@6ms 1@12ms")
	if r := f.requests[0]; r.Blocked != 6*ms || r.Restarting != 8*ms {
		t.Errorf("at the end: %+v", r)
	}
}

// conducted is a workload of one program, which answers the ends of its transactions from a list.
type conducted struct {
	steps
	stepProgram
	answers []txnproto.After
}

type conductedGenerator struct{ program *conducted }

func (g conductedGenerator) Next(txnproto.Program) txnproto.Program { return g.program }

func (c *conducted) Generator(rng.Seed, string, txnproto.ClientID) txnproto.Generator {
	return conductedGenerator{c}
}

func (*conducted) Level() txnproto.Level { return 0 }

func (c *conducted) Ended(txnproto.End) txnproto.After {
	after := c.answers[0]
	c.answers = c.answers[1:]
	return after
}

func TestConductorDecidesOnRetries(t *testing.T) {
	const retry, another, end = txnproto.AfterRetry, txnproto.AfterAnother, txnproto.AfterEnd
	for _, c := range []struct {
		answers         []txnproto.After
		limit, attempts int
		ending          Ending
		want            string
	}{
		{[]txnproto.After{end}, 0, 1, EndGivenUp, "1@0s"},
		{[]txnproto.After{retry}, 1, 1, EndGivenUp, "1@0s"},
		{[]txnproto.After{another, retry, end}, 2, 3, EndCommitted, "1@0s 1@2ms 1@14ms"},
		// The limit applies to each transaction, and one that commits is not a retry.
		{[]txnproto.After{retry, another, retry, end}, 2, 3, EndCommitted, "1@0s 1@12ms 1@16ms 1@28ms"},
	} {
		w := &conducted{stepProgram: stepProgram{steps: []step{readKey(0), toCommit}}, answers: c.answers}
		f := aborting(t, 1, w, Config{PerClient: 1, Retry: Retry{Policy: RetryFixed, Base: 10 * ms, MaxAttempts: c.limit}})
		f.wantAttempts(c.want)
		if r := f.requests[0]; r.Ending != c.ending || r.Attempts != c.attempts {
			t.Errorf("%+v: %v after %d attempts", c, r.Ending, r.Attempts)
		}
	}
}

// retryOnce asks for one retry of a statement.
type retryOnce struct {
	commit.Locker
	resend bool
	at     txnproto.Timestamp
}

func (l *retryOnce) EndStatement() bool { return l.at == 0 }

func (l *retryOnce) Retry(ts txnproto.Timestamp) bool {
	l.at = ts
	return l.resend
}

func TestStatementRetry(t *testing.T) {
	both := step{s: txnproto.StepOps, ops: []txnproto.Op{readKey(0).op, readKey(1).op}}
	for name, c := range map[string]struct {
		statement       step
		resend          bool
		roundTrips, ops int // with those to the oracle and for the commit
	}{
		"a scan is not retried":  {scanKeys(0, 2), true, 2, 1},
		"one row is not resent":  {readKey(0), true, 3, 1},
		"the results stand":      {both, false, 3, 2},
		"the batch is run again": {both, true, 4, 2},
	} {
		f := aborting(t, 0, always(c.statement, toCommit), Config{PerClient: 1, Pipeline: true})
		s := f.clients.sessions[0]
		s.execution = newStatementRetry(s, s.execution, &retryOnce{resend: c.resend})
		f.wantAttempts("1@0s")
		if len(f.sent) != c.roundTrips || f.requests[0].Ops != c.ops {
			t.Errorf("%s: %d round trips and %d operations", name, len(f.sent), f.requests[0].Ops)
		}
	}
}

// Two clients share one slot. Each request aborts after 2 ms, backs off for 10 ms, and commits after 4 ms more.
func TestBackoffUnderAMultiprogrammingLimit(t *testing.T) {
	for keep, want := range map[bool]string{false: "1@0s 2@2ms 1@12ms 2@16ms", true: "1@0s 1@12ms 2@16ms 2@28ms"} {
		cfg := Config{Clients: 2, PerClient: 1, MPL: 1, KeepPlace: keep, Retry: Retry{Policy: RetryFixed, Base: 10 * ms}}
		aborting(t, 1, always(readKey(0), toCommit), cfg).wantAttempts(want)
	}
}
