// Package load runs the closed-loop clients of a real cluster, measures them, and checks what they have observed.
//
// Each client is a goroutine (session.go) that takes one attempt after another through its operations (attempt.go) and
// its commit (commit.go). All clients are in one process, which is therefore the timestamp counter and the one clock of
// the history. They share one mutex, which a client holds except while it waits, because workloads, statistics and
// checkers are written for a single thread.
package load

import (
	"context"
	"fmt"
	"io"
	"sync"
	"time"

	"interleave/internal/analysis/collect"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/units"
	"interleave/internal/realcluster/machine"
	"interleave/internal/realcluster/transport"
	"interleave/reports/result"
	"interleave/sim/event"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// Config has the settings that only the clients need.
type Config struct {
	Retry       client.Retry
	Think       rng.Dist
	StartSpread time.Duration
	Pipeline    bool
	Priorities  txnproto.Prioritized // may be nil
	GCInterval  time.Duration

	// The window opens after Warmup. It closes after Duration, which includes the warm-up, or else after Requests.
	Warmup, Duration time.Duration
	Requests         int
	// Patience is how long requests may be in progress without any completing.
	Patience time.Duration

	Thresholds         []result.Threshold // of starvation, by class
	StarvationAttempts int

	Dir     string    // for a temporary file; "" means the system's directory
	History io.Writer // if it is not nil, it receives the history, with Spec in its header
	Spec    string
}

// Cluster is what the clients need from the commanding process.
type Cluster interface {
	// Send sends m to the leader of m.To. It does not block.
	Send(m *transport.Message)
	// Fail ends the run with an error.
	Fail(err error)
	// ResetUsage is called just before the window opens.
	ResetUsage()
}

// Load is the clients of one run.
type Load struct {
	Config
	ctx     context.Context
	db      *transport.Database
	cluster Cluster
	timers  *machine.Timers
	closed  chan struct{} // closed with the window

	mu       sync.Mutex // guards the remaining fields, and the sessions
	began    time.Time
	sessions []*session
	checks   *checks

	requests txnproto.RequestID
	counter  txnproto.Timestamp // of attempts and commits
	oldest   txnproto.Timestamp // a lower bound for the timestamps in use
	oldestAt event.Time         // when it is computed again

	collector *collect.Collector
	measuring bool
	result    *result.Result    // nil until the window has closed
	latency   machine.Durations // of all committed requests, for adaptive backoff
	lastEnd   event.Time        // of any request
}

// New returns clients that have not started. They stop, and release what they hold, when ctx is done.
func New(ctx context.Context, db *transport.Database, cfg Config, cluster Cluster, timers *machine.Timers) (_ *Load, err error) {
	l := &Load{Config: cfg, ctx: ctx, db: db, cluster: cluster, timers: timers, closed: make(chan struct{})}
	if w, ok := db.Workload.(txnproto.Pipeliner); ok && cfg.Pipeline {
		w.Pipeline()
	}
	l.collector = collect.New(collect.Config{
		Classes: db.Workload.Classes(), Clients: db.Plan.Clients, Thresholds: cfg.Thresholds, StarvationAttempts: cfg.StarvationAttempts,
	})
	for id := range txnproto.ClientID(db.Plan.Clients) {
		l.sessions = append(l.sessions, newSession(l, id))
	}
	l.checks, err = newChecks(l)
	return l, err
}

func (l *Load) now() event.Time { return event.Time(time.Since(l.began)) }

// Run runs the clients until the window has closed and their commits have ended, or until the run fails.
func (l *Load) Run() {
	l.cluster.ResetUsage()
	l.locked(func() { l.began, l.measuring = time.Now(), l.Warmup == 0 })
	var running sync.WaitGroup
	for _, s := range l.sessions {
		running.Go(func() { l.locked(s.run) })
	}
	l.timeWindow()
	stuck := time.AfterFunc(l.Patience, func() {
		l.cluster.Fail(fmt.Errorf("a commit is still undecided %s after the end of the run", units.Time(int64(l.Patience))))
	})
	running.Wait()
	stuck.Stop()
	if w, ok := l.db.Workload.(interface{ Close() }); ok {
		l.locked(w.Close)
	}
}

func (l *Load) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

// timeWindow opens the window, and returns when it has closed.
func (l *Load) timeWindow() {
	var warm, over <-chan time.Time
	if l.Warmup > 0 {
		warm = time.After(l.Warmup)
	}
	if l.Duration > 0 {
		over = time.After(l.Duration)
	}
	for watchdog := time.Tick(l.Patience / 10); ; {
		select {
		case <-warm:
			l.cluster.ResetUsage()
			l.locked(func() {
				l.collector.ResetWindow(l.now())
				l.measuring = true
			})
		case <-over:
			l.locked(l.closeWindow)
		case <-watchdog:
			l.locked(func() {
				if l.stalled() {
					l.closeWindow()
				}
			})
		case <-l.closed:
			return
		case <-l.ctx.Done():
			return
		}
	}
}

func (l *Load) stalled() bool {
	for _, s := range l.sessions {
		if s.request != nil && l.now().Sub(max(s.request.Arrival, l.lastEnd)) > l.Patience {
			return true
		}
	}
	return false
}

func (l *Load) requestEnded(r *client.RequestRecord) {
	if l.result != nil {
		return
	}
	l.lastEnd = r.End
	if r.Ending == client.EndCommitted {
		l.latency.Add(machine.Durations{Count: 1, Sum: r.End.Sub(r.Arrival)})
	}
	l.collector.RequestEnded(r)
	if l.measuring && l.Duration == 0 && l.collector.Ended() >= uint64(l.Requests) {
		l.closeWindow()
	}
}

// closeWindow computes the statistics, and makes the clients stop.
func (l *Load) closeWindow() {
	if l.result != nil {
		return
	}
	var open []collect.Open
	for _, s := range l.sessions {
		if r := s.request; r != nil {
			open = append(open, collect.Open{Request: r.Request, Client: r.Client, Class: r.Class, Attempts: r.Attempts, Arrival: r.Arrival, Reason: r.Reason})
		}
	}
	r := l.collector.Finish(l.now(), open)
	r.WarmupNS = r.VirtualNS - r.WindowNS
	r.Laws = []result.Law{} // They relate the components of latency, which a client cannot observe.
	runset.MarkCensored(r)
	if w, ok := l.db.Workload.(txnproto.Standardized); ok {
		r.SetStandard(w.Standard())
	}
	if l.stalled() || l.collector.Ended() == 0 {
		r.Verdict, r.Why = result.VerdictStalled, "no request completed in the last "+units.Time(int64(l.now()-l.lastEnd))
		if aborts, _ := l.collector.Barren(); aborts > uint64(len(l.sessions)) {
			r.Verdict = result.VerdictLivelocked
		}
	}
	l.result = r
	close(l.closed)
}

// Receive handles a message of a shard.
func (l *Load) Receive(m *transport.Message) {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch m.Kind {
	case transport.Installed, transport.TakenBack, transport.Superseded:
		l.checks.onWrites(m)
	case transport.Timestamp:
		m.Tx.CommitTS = l.newTimestamp()
		l.send(m.From, m)
	default:
		// An attempt that has aborted leaves its other replies behind.
		if a := l.sessions[m.Tx.Client].attempt; a != nil && a.tx.ID == m.Tx.ID {
			a.inbox <- m
		}
	}
}

func (l *Load) newTimestamp() txnproto.Timestamp {
	l.counter++
	return l.counter
}

// send sends m to a shard, with the state of the counter.
func (l *Load) send(to txnproto.ShardID, m *transport.Message) {
	if now := l.now(); now >= l.oldestAt {
		l.oldest, l.oldestAt = l.counter, now.Add(l.GCInterval)
		for _, s := range l.sessions {
			if s.attempt != nil {
				l.oldest = min(l.oldest, s.attempt.tx.TS)
			}
		}
	}
	m.From, m.To = transport.Clients, to
	m.Newest, m.Oldest = l.counter, l.oldest
	l.cluster.Send(m)
}
