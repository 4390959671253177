package load

import (
	"context"
	"fmt"
	"sync"
	"time"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/policies"
)

// Loop is clients in real time, with their window and their statistics. It leaves the execution of an
// attempt to a Driver, so tools/measure uses it for etcd and PostgreSQL too.
type Loop struct {
	Config
	Clients  []*Client
	ctx      context.Context
	workload txnproto.Workload
	seed     rng.Seed
	timers   Timers
	fail     func(error) // Driver.Fail
	running  sync.WaitGroup
	stopped  chan struct{} // closed when the clients must stop, except to await the outcome of a commit

	ageByCount bool // see txnproto.Protocol

	mu        sync.Mutex // guards the remaining fields, Progress, the clients and the workload
	arrivals  *arrivals  // nil in a closed loop
	began     time.Time
	measuring bool
	result    *result.Result // nil until the window has closed
	lastEnd   event.Time     // of any request
	aborts    int            // since then
	stopping  bool
}

// Timers is a *machine.Timers outside tests.
type Timers interface {
	// After returns a channel that is closed after d.
	After(d time.Duration) <-chan struct{}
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
func NewLoop(ctx context.Context, cfg Config, w txnproto.Workload, seed rng.Seed, clients int, timers Timers) *Loop {
	l := &Loop{Config: cfg, ctx: ctx, workload: w, seed: seed, timers: timers, stopped: make(chan struct{}), began: time.Now()}
	if l.Progress == nil {
		l.Progress = &Progress{}
	}
	if l.collector == nil {
		l.positions = make([]position, clients)
		l.policies = policies.New(cfg.Policies, seed, w.Classes())
		l.slots = l.policies.NewQueue("admission", nil)
		l.collector = collect.New(collect.Config{
			Classes: w.Classes(), Clients: clients, Thresholds: cfg.Thresholds, StarvationAttempts: cfg.StarvationAttempts,
			Overtaking: cfg.Overtaking, OpenLoop: cfg.Rate > 0, Deadlines: cfg.Deadlines,
		})
	}
	l.slots.SetClock(queueClock{l, l.fillSlots})
	for id := range txnproto.ClientID(clients) {
		l.Clients = append(l.Clients, newClient(l, id))
	}
	if cfg.Rate > 0 {
		l.arrivals = newArrivals(l)
	}
	return l
}

// Measure starts the clients, and returns when they must stop. The caller then calls Wait.
func (l *Loop) Measure(d Driver) {
	l.Locked(func() {
		l.fail = d.Fail
		l.at(l.clock, l.fillSlots) // The previous slice may have ended before a wake-up of the policy.
		l.began, l.lastEnd = time.Now(), l.clock
		l.collector.ResetWindow(l.clock)
		l.measuring = l.Warmup == 0
	})
	for _, c := range l.Clients {
		l.start(fmt.Sprintf("client %d", c.ID), func() error { return c.run(d) })
	}
	if l.arrivals != nil {
		l.start("arrivals", l.arrivals.run)
	}
	l.timeWindow(d.AfterWarmup)
}

// start calls run in a goroutine, with the mutex held.
func (l *Loop) start(name string, run func() error) { l.running.Go(func() { l.guard(name, run) }) }

// at calls f at about that time with the mutex held, unless the run is over.
func (l *Loop) at(t event.Time, f func()) *time.Timer {
	return time.AfterFunc(t.Sub(l.now()), func() {
		l.guard("timer", func() error {
			if !l.Over() {
				f()
			}
			return nil
		})
	})
}

// guard calls run with the mutex held. A panic, as of the user's workload or policy, fails the run.
func (l *Loop) guard(name string, run func() error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	defer func() {
		if p := recover(); p != nil {
			l.fail(fmt.Errorf("%s: %s", name, userbug.Describe(p)))
		}
	}()
	if err := run(); err != nil {
		l.fail(err)
	}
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

// await releases the mutex until either channel is ready, or the run is over. deadline may be nil.
func (l *Loop) await(ready <-chan struct{}, deadline <-chan time.Time) {
	l.Unlocked(func() {
		select {
		case <-ready:
		case <-deadline:
		case <-l.stopped:
		case <-l.ctx.Done():
		}
	})
}

// Over reports whether the clients must stop. REQUIRES: the mutex is held.
func (l *Loop) Over() bool { return l.stopping || l.ctx.Err() != nil }

func (l *Loop) now() event.Time { return l.clock.Add(time.Since(l.began)) }

// advance returns the time for a record. It first handles the arrivals that are due, so that the statistics get all events
// in order of time, and an arrival finds the requests that were open when it was due.
func (l *Loop) advance() event.Time {
	now := l.now()
	if l.arrivals != nil {
		l.arrivals.catchUp(now)
	}
	return now
}

// draw returns the program of a request that has arrived at the given time. The only generator of an open loop counts the
// requests itself.
func (l *Loop) draw(g txnproto.Generator, recycled txnproto.Program, arrival event.Time) txnproto.Program {
	if moving, ok := g.(clienthook.ProgressSetter); ok {
		moving.SetProgress(clienthook.Progress{
			Elapsed: arrival.Sub(0), Rounds: uint64(l.requests) / uint64(len(l.Clients)), HasRounds: l.Rate == 0,
		})
	}
	return g.Next(recycled)
}

// newArrival records the arrival of a request.
func (l *Loop) newArrival(at event.Time) *arrival {
	l.requests++
	l.collector.RequestArrived(at)
	return &arrival{RequestRecord: client.RequestRecord{Request: l.requests, Client: -1, Arrival: at, Begin: at, LastTry: at}}
}

// deadlineOf returns when a request is abandoned. That is event.Never if it has no deadline, or is nil.
func (l *Loop) deadlineOf(r *client.RequestRecord) event.Time {
	if r == nil || l.Deadlines == nil || l.Deadlines[r.Class] == 0 {
		return event.Never
	}
	return r.Arrival.Add(l.Deadlines[r.Class])
}

// markAbandoned completes the record of a request that has reached its deadline outside an attempt.
func (l *Loop) markAbandoned(r *client.RequestRecord) {
	r.End = l.advance()
	r.Ending, r.Reason = client.EndGivenUp, clienthook.DeadlineAbort
}

func (l *Loop) newTimestamp() txnproto.Timestamp {
	l.counter++
	return l.counter
}
