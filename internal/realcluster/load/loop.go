package load

import (
	"context"
	"sync"
	"time"

	"interleave/internal/analysis/collect"
	"interleave/internal/realcluster/machine"
	"interleave/reports/result"
	"interleave/sim/event"
	"interleave/sim/rng"
	"interleave/txnproto"
)

// Loop is closed-loop clients in real time, with their window and their statistics. It leaves the execution of an
// attempt to a Driver, so tools/measure uses it for etcd and PostgreSQL too.
type Loop struct {
	Config
	Clients  []*Client
	ctx      context.Context
	workload txnproto.Workload
	seed     rng.Seed
	timers   *machine.Timers
	running  sync.WaitGroup
	stopped  chan struct{} // closed when the clients must stop, except to await the outcome of a commit

	mu        sync.Mutex // guards the remaining fields, Progress, the clients and the workload
	began     time.Time
	measuring bool
	result    *result.Result // nil until the window has closed
	lastEnd   event.Time     // of any request
	aborts    int            // since then
	stopping  bool
}

// Driver connects a Loop to a system.
type Driver struct {
	// Serve makes attempts until Client.NextAttempt reports false. It is called with the mutex held.
	Serve func(*Client) error
	// Fail is told of an error of Serve, and must cancel the context of the loop.
	Fail func(error)
	// AfterWarmup is called just before the window opens, if there is a warm-up. It may be nil.
	AfterWarmup func()
}

// NewLoop returns clients that have not started. They stop when ctx is done.
func NewLoop(ctx context.Context, cfg Config, w txnproto.Workload, seed rng.Seed, clients int, timers *machine.Timers) *Loop {
	l := &Loop{Config: cfg, ctx: ctx, workload: w, seed: seed, timers: timers, stopped: make(chan struct{}), began: time.Now()}
	if l.Progress == nil {
		l.Progress = &Progress{}
	}
	if l.collector == nil {
		l.positions = make([]position, clients)
		l.collector = collect.New(collect.Config{
			Classes: w.Classes(), Clients: clients, Thresholds: cfg.Thresholds, StarvationAttempts: cfg.StarvationAttempts,
			Overtaking: cfg.Overtaking,
		})
	}
	for id := range txnproto.ClientID(clients) {
		l.Clients = append(l.Clients, newClient(l, id))
	}
	return l
}

// Measure starts the clients, and returns when they must stop. The caller then calls Wait.
func (l *Loop) Measure(d Driver) {
	l.Locked(func() {
		l.began, l.lastEnd = time.Now(), l.clock
		l.collector.ResetWindow(l.clock)
		l.measuring = l.Warmup == 0
	})
	for _, c := range l.Clients {
		l.running.Go(func() { l.Locked(func() { c.run(d) }) })
	}
	l.timeWindow(d.AfterWarmup)
}

// Wait returns the statistics once all clients have stopped. They are nil if the context ended before the window.
func (l *Loop) Wait() *result.Result {
	l.running.Wait()
	l.Locked(func() { l.clock, l.began = l.now(), time.Now() })
	return l.result
}

// Locked calls f with the mutex held.
func (l *Loop) Locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

// Unlocked releases the mutex while f waits for something.
func (l *Loop) Unlocked(f func()) {
	l.mu.Unlock()
	defer l.mu.Lock()
	f()
}

// Over reports whether the clients must stop. REQUIRES: the mutex is held.
func (l *Loop) Over() bool { return l.stopping || l.ctx.Err() != nil }

func (l *Loop) now() event.Time { return l.clock.Add(time.Since(l.began)) }

func (l *Loop) newTimestamp() txnproto.Timestamp {
	l.counter++
	return l.counter
}
