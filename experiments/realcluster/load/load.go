// Package load runs the clients of a real cluster, measures them, and checks what they have observed.
//
// A Loop (loop.go) times the window (window.go), and has a goroutine for each client (client.go). The client's session
// (session.go) takes one attempt after another through its operations (attempt.go) and its commit (commit.go). In an
// open loop, the clients get their requests from arrivals.go. In either loop, an attempt may wait for admission.go.
//
// A request is abandoned at its deadline wherever it waits, unless it has asked to commit or has announced its lock point.
// An attempt times out by the same rule.
//
// All clients are in one process, which is therefore the timestamp counter and the one clock of the history. They share
// one mutex, which a client holds except while it waits, because workloads, statistics and checkers are written for a
// single thread.
package load

import (
	"context"
	"io"
	"time"

	"interleave/experiments/realcluster/transport"
	"interleave/internal/base/surge"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/policies"
)

// Config has the settings that only the clients need.
type Config struct {
	Retry       client.Retry // its Policy and the lengths of backoffs are up to Policies
	Policies    policies.Selection
	Think       rng.Dist
	StartSpread time.Duration
	Pipeline    bool
	Priorities  txnproto.Prioritized // may be nil
	GCInterval  time.Duration

	// Rate is the number of arrivals per second of an open loop, which must have only one slice. It is 0 in a closed loop.
	Rate    float64
	Surges  surge.Schedule
	MaxOpen int // an arrival that finds this many requests in progress or queued is rejected; 0 means no limit

	MPL            int             // the number of requests that may run attempts at once; 0 means no limit
	KeepPlace      bool            // a request counts towards MPL during its backoff too
	Deadlines      []time.Duration // by class, the age at which a request is abandoned, or 0; may be nil
	AttemptTimeout time.Duration   // the age at which an attempt is aborted, or 0

	// The window opens after Warmup. It closes once Duration, which includes the warm-up, has passed, and Requests
	// have completed in it. Either may be 0.
	Warmup, Duration time.Duration
	Requests         int
	// StallTimeout is how long requests may be in progress without any completing. If it is 0, a Loop detects no
	// stalls, and stops as soon as its window closes.
	StallTimeout time.Duration

	Thresholds         []result.Threshold // of starvation, by class
	Overtaking         bool               // see collect.Config
	StarvationAttempts int

	Dir     string    // for a temporary file; "" means the system's directory
	History io.Writer // if it is not nil, it receives the history, with Spec in its header
	Spec    string

	// Progress is shared by the slices of one run. It may be nil if there is only one.
	*Progress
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

// Load is the clients of one slice of a run.
type Load struct {
	*Loop
	db      *transport.Database
	cluster Cluster
	gaveUp  chan struct{} // closed when the clients must stop awaiting the outcomes of commits

	// The mutex of the loop guards these fields.
	sessions []*session
	checks   *checks

	oldest   txnproto.Timestamp // a lower bound for the timestamps in use
	oldestAt event.Time         // when it is computed again
}

// New returns clients that have not started. They stop, and release what they hold, when ctx is done.
func New(ctx context.Context, db *transport.Database, cfg Config, cluster Cluster, timers Timers) (_ *Load, err error) {
	if w, ok := db.Workload.(txnproto.Pipeliner); ok && cfg.Pipeline {
		w.Pipeline()
	}
	loop := NewLoop(ctx, cfg, db.Workload, db.Plan.Seed, db.Plan.Clients, timers)
	loop.ageByCount = db.Protocol.AgeByCount
	l := &Load{Loop: loop, db: db, cluster: cluster, gaveUp: make(chan struct{})}
	for _, c := range l.Clients {
		l.sessions = append(l.sessions, &session{Load: l, Client: c})
	}
	l.checks, err = newChecks(l)
	return l, err
}

// Run runs the clients until the window has closed and their commits have ended, or until the run fails. It reports
// false if some commits were still undecided after StallTimeout.
func (l *Load) Run() (decided bool) {
	l.cluster.ResetUsage()
	serve := func(c *Client) error { return l.sessions[c.ID].serve() }
	l.Measure(Driver{Serve: serve, Fail: l.cluster.Fail, AfterWarmup: l.cluster.ResetUsage})
	// Commits can deadlock in Controller.Prepare, where no client can abort them.
	timeout := time.AfterFunc(l.StallTimeout, func() { close(l.gaveUp) })
	l.Wait()
	decided = timeout.Stop()
	if w, ok := l.db.Workload.(interface{ Close() }); ok {
		l.Locked(w.Close)
	}
	return decided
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
