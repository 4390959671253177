// Package fuzzer searches for bugs by simulating random cases: a protocol, a workload, settings and
// a fault plan. It serves the fuzz command and package sim/fuzz; see docs/reference/experiments.md.
//
// Cases are drawn from the settings table and the registries of protocols, workloads and faults, around
// the defaults. ranges.go lists the settings and parameters that have their own range or are excluded. A
// test fails for one that is neither drawn nor excluded.
//
// # Cases with faults
//
//   - 2 to 12 clients make at most about 600 requests, mostly on 4 to 100 keys. Replication is raft.
//   - The election timeout is 20 to 200 ms, or its default in about one case of ten. Disks, the network and
//     other timeouts are scaled with it.
//   - A plan has 1 to 6 faults within 4 to 12 election timeouts. Each case leaves out a random subset of the
//     fault kinds (swarm testing). In half of the plans, up to two faults never heal.
//   - On a network of several zones, most cases place the leaders, some place the clients, and faults also
//     target whole zones.
//   - Some YCSB cases split the clients between a deposed leader and its successor, to provoke stale reads.
//
// # Cases without faults
//
//   - 4 to 16 clients make up to 3,000 requests on 4 to 30 keys, mostly without think time. Replication is
//     quorum, none or, less often, raft.
//   - Most YCSB cases mix read-only transactions, short writers and transactions that can cause write skew.
//   - Latencies and pauses are often heavy-tailed, so that one transaction spans many others.
//
// # Cases of ordinary size
//
// Under [AllSizes], these replace one in ten of the cases with faults. The other cases are small, as described above.
//
//   - 24 to 96 clients with a think time make up to about 5,000 requests on 3,000 to 1,000,000 keys.
//   - Most settings keep their defaults, including the number of operations and the timeouts.
//   - Traffic precedes and follows the faults. One plan in three begins with a period of loss on all links.
//
// # Overload
//
//   - One case in six, of either kind, becomes an open loop with a surge.
//   - Half of these and a quarter of the others have a deadline, which may differ between the classes.
//   - One case in four draws an admission order, an attempt timeout and a backoff factor.
//   - One case in five has phases, which change its keys, its mix and its load.
//
// # Cases for a commit protocol
//
//   - 19 cases in 20 have several shards, and five in six have faults.
//   - The first fault crashes, kills, pauses or cuts off a shard's leader, while slow disks and links keep
//     several commits in flight.
//   - calvin runs with --logic client, since it needs no commit protocol otherwise.
package fuzzer

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"interleave/internal/base/units"
	"interleave/sim/pool"
)

// defaultTimeout is about a thousand times what a small case takes.
const defaultTimeout = time.Minute

// Search describes which cases to try, and how.
type Search struct {
	Space
	// The cases are First, First+Step and so on up to Last. Last 0 means no end.
	First, Step, Last int
	Deadline          time.Time // after which no case starts; zero: none
	// KeepGoing collects all failures instead of shrinking the first.
	KeepGoing bool
	// NoShrinking reports the first failure as it was drawn.
	NoShrinking bool

	Parallel    int
	NewExecutor func() pool.Executor
	Timeout     time.Duration // after which a run counts as a hang (see pool.Job.Limit); 0: a minute
	// Progress, if not nil, receives a line of status after each run. Calls do not overlap.
	Progress func(status string)
}

// Run tries the cases. Outcomes count in the order of the cases, so the report does not depend on
// Parallel. If ctx ends, Run returns what it has. An error means that no case can be drawn.
func (s Search) Run(ctx context.Context) (*Report, error) {
	if s.Progress == nil {
		s.Progress = func(string) {}
	}
	s.Timeout = cmp.Or(s.Timeout, defaultTimeout)
	q := &queue{Search: s, began: time.Now(), report: newReport(s.Seed), next: s.First, counted: s.First, pending: map[int]outcome{}}
	pool.ForEach(ctx, s.Parallel, s.NewExecutor, func(e pool.Executor) bool {
		n, ok := q.take()
		if !ok {
			return false
		}
		c, err := s.Case(n)
		var o outcome
		if err == nil {
			o, err = judge{e, s.Timeout}.try(ctx, c)
		}
		if ctx.Err() == nil {
			q.finish(n, o, err)
		}
		return true
	})
	q.mu.Lock()
	defer q.mu.Unlock()
	q.closed = true
	if r := q.report; q.err == nil && !s.KeepGoing && !s.NoShrinking && len(r.Failures) > 0 && r.Failures[0].Kind != kindHang {
		s.shrink(ctx, r)
	}
	return q.report, q.err
}

func (s Search) shrink(ctx context.Context, r *Report) {
	e := s.NewExecutor()
	defer e.Close()
	k := shrinker{judge: judge{e, s.Timeout}, best: r.Failures[0], progress: func(tried int, best *Failure) {
		s.Progress(fmt.Sprintf("shrinking case %d (%s): %s left after %s", best.Number, best.Kind, units.Plural(best.Faults, "fault"), units.Plural(tried, "run")))
	}}
	k.shrink(ctx)
	k.blameProtocol(ctx, k.best)
	r.Shrunk, r.shrinkRuns = k.best, k.tried
}

// queue hands out case numbers and counts their outcomes in order.
type queue struct {
	Search
	began         time.Time
	mu            sync.Mutex
	report        *Report
	next, counted int             // the next case to start, and to count
	pending       map[int]outcome // finished out of order
	draining      bool            // a failure is pending: no case starts
	closed        bool            // no outcome counts
	err           error
}

func (q *queue) take() (n int, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed || q.draining || q.Last > 0 && q.next > q.Last || !q.Deadline.IsZero() && time.Now().After(q.Deadline) {
		return 0, false
	}
	q.next += q.Step
	return q.next - q.Step, true
}

func (q *queue) finish(n int, o outcome, err error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if err != nil && !q.closed {
		q.err, q.closed = err, true
	}
	q.pending[n] = o
	q.draining = q.draining || o.failure != nil && !q.KeepGoing
	for o, ok := q.pending[q.counted]; ok && !q.closed; o, ok = q.pending[q.counted] {
		delete(q.pending, q.counted)
		q.report.add(q.counted, o)
		q.counted += q.Step
		q.closed = o.failure != nil && !q.KeepGoing
		q.Progress(q.status())
	}
}

func (q *queue) status() string {
	var total int
	var left time.Duration
	if q.Last > 0 {
		total = (q.Last-q.First)/q.Step + 1
		left = pool.TimeLeft(time.Since(q.began), float64(q.report.Runs)/float64(total))
	}
	if limit := time.Until(q.Deadline); !q.Deadline.IsZero() && (total == 0 || limit < left) {
		left = limit
	}
	return pool.Progress(q.report.Runs, total, left) + ", " + units.Plural(len(q.report.Failures), "failure")
}
