package sessions

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/sim/stepwise"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/execmode"
	"interleave/txnproto/engine/recording"
	"interleave/txnproto/history"
	"interleave/workloads/sql"
)

// Spans of virtual time.
const (
	// maxWait is how long the run waits for a blocked session. It exceeds the lock timeout of any database.
	maxWait = 10 * time.Minute
	// deferAfter is how long a labelled script waits for a blocked session, before it defers that session's
	// statement and continues with the other sessions.
	deferAfter = 5 * time.Second
	// idleTime is the think time of a client between two statements. It never elapses, because the next statement
	// wakes the client.
	idleTime = 1000 * time.Hour
)

// maxDrainEvents bounds the events that roll back the transactions that are open at the end of the script.
const maxDrainEvents = 1_000_000

// Run executes one interleaving of s under a protocol. order lists indexes into s.Steps.
func (s *Script) Run(protocol *txnproto.Protocol, params txnproto.Params, dialect *sql.Dialect, order []int) (*Result, error) {
	c := config{script: s, protocol: protocol, params: params, dialect: dialect}
	r, err := c.simulate(order)
	if err != nil {
		return nil, err
	}
	if err := r.noteTiming(); err != nil {
		return nil, err
	}
	if !s.AssumePlans {
		if err := r.comparePlans(); err != nil {
			return nil, err
		}
	}
	return r.result, r.compareSerial()
}

// A config determines the result of an interleaving. The comparisons of Script.Run repeat a run with one field changed.
type config struct {
	script   *Script
	protocol *txnproto.Protocol
	params   txnproto.Params
	dialect  *sql.Dialect
	plan     sql.OtherPlan // zero for the simulator's own query plans
}

// A run executes one interleaving of a script on a database of its own.
//
// Each session is a client of a stepwise.Bench, and so reaches the controller through the same clients and host as
// in a full simulation. A run goes through these phases:
//
//	load     execute the setup, and refuse unsupported statements
//	start    build the bench
//	play     hand the steps to their sessions, in the order of the interleaving
//	finish   roll back the open transactions, read the tables, and check the history
//
// The run drives the event loop itself. After each step it advances virtual time by stepwise.StepTime, which is long
// enough for a statement that is not blocked to finish. A statement that has no reply by then is recorded as blocked,
// and its reply becomes a second, resumed step of the trace.
//
// Invariant: the trace is in the order in which statements were sent and waits ended.
type run struct {
	config
	db       sql.Database
	loop     *event.Loop
	bench    *stepwise.Bench
	recorder *recording.Recorder
	sessions []*session // by client
	result   *Result

	// owner has the session of each transaction that has sent a message.
	owner map[txnproto.TxnID]*session
	// levels are the distinct isolation levels that transactions have requested.
	levels []txnproto.Level
	// refusal is the error of the first statement that is unsupported or exceeds a limit of the simulator. Once it
	// is set, no further step is played and the run has no result.
	refusal error
}

// simulate executes an interleaving, without the comparisons with other runs.
func (c config) simulate(order []int) (*run, error) {
	if execmode.Of(c.protocol).NeedsAccessSet() {
		return nil, fmt.Errorf("protocol: %s needs predeclared read/write sets: want a protocol that supports interactive transactions", c.protocol.Name)
	}
	r := &run{
		config: c, loop: event.New(), owner: map[txnproto.TxnID]*session{},
		result: &Result{Protocol: c.protocol.Name, Order: order},
	}
	if err := r.load(); err != nil {
		return nil, err
	}
	// The setup may have changed the server's settings.
	params := r.db.Params(c.protocol, c.params)
	r.db.SetProtocol(c.protocol, params)
	r.db.UsePlan(c.plan)
	r.result.Server = r.db.Server().String()
	for i, s := range c.script.Sessions {
		r.sessions = append(r.sessions, newSession(r, txnproto.ClientID(i)))
		r.result.SessionNames = append(r.result.SessionNames, s.Name)
	}
	w := newWorkload(r)
	defer w.Close()
	if err := r.start(w, params); err != nil {
		return nil, err
	}
	r.play()
	if err := r.finish(); err != nil {
		return nil, err
	}
	r.result.Promised = recording.Weakest(c.protocol, params, r.levels)
	r.result.Events = eventsOf(r.result.Trace, r.result.SessionNames)
	return r, nil
}

// start builds the history recorder and the bench, and starts the database's clock.
func (r *run) start(w *workload, params txnproto.Params) (err error) {
	r.recorder, err = recording.New(history.Options{
		Present: func(k history.Key) bool {
			next, ok := r.db.From(txnproto.Key(k))
			return ok && next == txnproto.Key(k)
		},
		KeyName: func(k history.Key) string { return r.db.KeyName(txnproto.Key(k)) },
		TxnName: func(t history.TxnID) string { return r.txnName(txnproto.TxnID(t)) },
		ShardOf: func(history.Key) history.ShardID { return 0 },
	}, r.protocol, params)
	if err != nil {
		return err
	}
	o := observer{r}
	r.bench = stepwise.NewBench(stepwise.BenchConfig{
		Loop: r.loop, Workload: w, Protocol: r.protocol, Params: params, Installs: o, Blocks: o,
		Clients: client.Config{
			Clients: len(r.sessions), Protocol: r.protocol, Observer: o, Recorder: o, Watcher: o,
			Retry: client.Retry{MaxAttempts: 1}, Think: rng.Constant(idleTime),
		},
	})
	if err := r.bench.Start(); err != nil {
		return err
	}
	began := r.loop.Now()
	r.db.SetClock(func() time.Duration { return r.loop.Now().Sub(began) })
	return nil
}

// play executes each session's setup and then the interleaving, and waits for the last replies.
func (r *run) play() {
	for i, s := range r.sessions {
		for _, source := range r.script.Sessions[i].Setup {
			s.send(statement{source: source})
			r.advance(stepwise.StepTime)
		}
	}
	// A labelled script in its own order stands for people at several terminals. While one terminal is blocked they
	// go on at the others, whereas the isolation tester rejects such an interleaving.
	defers := r.script.labelled && slices.Equal(r.result.Order, r.script.Orders[0])
	limit := maxWait
	if defers {
		limit = deferAfter
	}
	statements := 0
	for _, i := range r.result.Order {
		if r.refusal != nil {
			break
		}
		step := &r.script.Steps[i]
		s := r.sessions[step.Session]
		if !s.idle() {
			r.advanceUntil(s.idle, limit)
			r.advance(stepwise.StepTime) // the effects of the reply precede the next statement
		}
		blocked := !s.idle()
		if blocked && !defers {
			r.result.Impossible = true
			break
		}
		for _, source := range step.Text {
			statements++
			s.queue = append(s.queue, statement{source, step.Name, statements})
		}
		if blocked {
			r.result.Held = true
			continue
		}
		s.sendQueued()
		r.advance(stepwise.StepTime)
		for _, s := range r.sessions {
			s.recordWait()
		}
		r.result.OldVersions = max(r.result.OldVersions, r.bench.Cluster.Control().Extra["old-versions"])
	}
	r.advanceUntil(r.allIdle, maxWait)
}

func (r *run) allIdle() bool {
	return !slices.ContainsFunc(r.sessions, func(s *session) bool { return !s.idle() })
}

// advance runs the event loop for a span of virtual time.
func (r *run) advance(span time.Duration) { r.advanceUntil(func() bool { return false }, span) }

// advanceUntil runs the event loop until done holds or limit has elapsed. A session sends its next queued statement
// as soon as it has a reply.
func (r *run) advanceUntil(done func() bool, limit time.Duration) {
	deadline := r.loop.Now().Add(limit)
	for !done() && r.loop.NextAt() <= deadline {
		r.loop.Step()
		for _, s := range r.sessions {
			s.sendQueued()
		}
	}
	if !done() {
		r.loop.RunUntil(deadline)
	}
}
