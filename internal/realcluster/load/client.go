package load

import (
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"
	"strconv"
	"time"

	"interleave/internal/engine/clienthook"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// An attempt that does not commit ends with one of these errors, with an *AbortError, or with a failure of the run.
var (
	ErrRolledBack = errors.New("the program has rolled back")
	ErrOver       = errors.New("the run is over")
)

// AbortError is the abort of an attempt.
type AbortError struct {
	Reason txnproto.AbortReason
	key    txnproto.Key // of a constraint violation
}

// Error implements error.
func (e *AbortError) Error() string { return "aborted: " + e.Reason.String() }

// Client issues one request after another, and retries each by the policy. Its random streams have the simulator's
// names, so it issues the same requests with the same think times and backoffs. Its methods need the mutex of its loop.
type Client struct {
	ID      txnproto.ClientID
	Program txnproto.Program // of the current request
	Tx      txnproto.Info    // of the current attempt

	loop      *Loop
	generator txnproto.Generator
	violation AbortError // the last one of a constraint by the current request
	*position
}

func newClient(l *Loop, id txnproto.ClientID) *Client {
	generator := l.workload.Generator(l.seed, "client/"+strconv.Itoa(int(id)), id)
	c := &Client{loop: l, ID: id, generator: generator, position: &l.positions[id]}
	// The workload is new, like the database, so it skips the requests of earlier slices.
	for range c.issued {
		c.Program = generator.Next(c.Program)
	}
	if c.request != nil {
		c.Program.Start(1, false) // A retry repeats the keys of the first attempt.
	}
	if l.clock == 0 {
		spread := c.random("clients/start", uint64(id)) % uint64(max(l.StartSpread, 1))
		c.wakeAt = l.clock.Add(time.Duration(spread) + c.thinkTime())
	}
	return c
}

// serial identifies the current request among those of all clients.
func (c *Client) serial() uint64 { return uint64(c.ID)<<40 + c.issued }

func (c *Client) thinkTime() time.Duration {
	return c.loop.Think.At(c.random("clients/think", c.serial()))
}

func (c *Client) random(stream string, n uint64) uint64 {
	return rng.Hash(c.loop.seed.Key(stream), n)
}

// run issues requests until the run is over.
func (c *Client) run(d Driver) {
	defer func() {
		if p := recover(); p != nil {
			d.Fail(fmt.Errorf("client %d: panic: %v\n\n%s", c.ID, p, debug.Stack()))
		}
	}()
	for c.sleep(); !c.loop.Over(); c.sleep() {
		if c.request == nil {
			c.Issue()
		}
		if err := d.Serve(c); err != nil {
			d.Fail(err)
			return
		}
	}
}

// Issue opens the next request. A probe calls it to time single requests without Loop.Measure.
func (c *Client) Issue() {
	c.loop.requests++
	c.issued++
	c.Program = c.generator.Next(c.Program)
	now, class := c.loop.now(), c.Program.Class()
	c.request = &client.RequestRecord{Request: c.loop.requests, Client: c.ID, Class: class, Arrival: now, Begin: now}
	c.previous = txnproto.Info{Request: c.loop.requests, Client: c.ID, Class: class}
	if c.loop.Priorities != nil {
		c.previous.Priority = c.loop.Priorities.Priority(class)
	}
	c.loop.collector.RequestArrived(now)
}

// NextAttempt waits for the backoff and begins an attempt, unless the request or the run is over.
func (c *Client) NextAttempt() bool {
	r := c.request
	if r != nil && c.previous.Attempt > 0 {
		c.sleep()
	}
	if r == nil || c.loop.Over() {
		return false
	}
	ts := c.loop.newTimestamp()
	// If the slice ends during this attempt, the next one repeats it with the same seniority.
	c.previous.FirstTS = cmp.Or(c.previous.FirstTS, ts)
	c.Tx = c.previous
	c.Tx.Attempt++
	c.Tx.ID, c.Tx.TS = txnproto.TxnID(ts), ts
	r.Txn, r.Attempts = c.Tx.ID, c.Tx.Attempt
	r.LastTry = c.loop.now()
	return true
}

// EndAttempt records an outcome, which is nil for a commit, and then ends the request or starts its backoff. It returns
// the outcome if that is a failure of the run.
func (c *Client) EndAttempt(outcome error, ops int) (*client.AttemptRecord, error) {
	r := c.request
	r.End, r.Ops = c.loop.now(), ops
	record := &client.AttemptRecord{
		Txn: r.Txn, Request: r.Request, Client: c.ID, Class: r.Class, Attempt: r.Attempts,
		Arrival: r.Arrival, Begin: r.LastTry, End: r.End, Ops: ops, Outcome: txnproto.Aborted,
	}
	abort, aborted := errors.AsType[*AbortError](outcome)
	switch {
	case outcome == nil:
		record.Outcome, r.Ending = txnproto.Committed, client.EndCommitted
	case outcome == ErrRolledBack:
		r.Ending = client.EndRolledBack
	case outcome == ErrOver:
		return record, nil
	case aborted:
		record.Reason, r.Reason = abort.Reason, abort.Reason
		c.loop.aborts++
	default:
		return nil, outcome
	}
	c.loop.collector.AttemptEnded(record)
	if aborted {
		c.retry(*abort)
	} else {
		c.endRequest()
	}
	return record, nil
}

// retry starts the backoff, or gives up.
func (c *Client) retry(abort AbortError) {
	r, policy := c.request, &c.loop.Retry
	c.previous = c.Tx
	switch {
	// A first violation of a constraint may come from a stale read. A second on the same key would repeat forever.
	case r.Attempts == policy.MaxAttempts, abort == c.violation && !policy.FreshKeys:
		r.Ending = client.EndGivenUp
		c.endRequest()
		return
	case abort.Reason == txnproto.Constraint:
		c.violation = abort
	case abort.Reason == txnproto.Deadlock:
		c.previous.Hits++
	}
	mean := cmp.Or(c.loop.latency.Mean(), max(policy.Base, r.End.Sub(r.Begin)))
	backoff := policy.Delay(r.Attempts+1, mean, c.random("clients/backoff", rng.Hash(c.serial(), uint64(r.Attempts))))
	r.Restarting += backoff // A client cannot tell how much of an attempt was blocked.
	c.wakeAt = r.End.Add(backoff + policy.TimerSlack)
}

// RetriesAtOnce reports whether the attempt that has just ended is followed by another, without a backoff.
func (c *Client) RetriesAtOnce() bool { return c.request != nil && c.wakeAt == c.request.End }

// endRequest records the request, and starts the think time.
func (c *Client) endRequest() {
	r := c.request
	c.request, c.violation = nil, AbortError{}
	if p, ok := c.Program.(clienthook.EndObserver); ok {
		p.RequestEnded(r.Ending == client.EndCommitted)
	}
	c.wakeAt = r.End.Add(c.thinkTime())
	if p, ok := c.Program.(txnproto.Pauser); ok {
		c.wakeAt = c.wakeAt.Add(p.PauseAfter())
	}
	c.loop.requestEnded(r)
}

// sleep waits for the end of the think time or the backoff.
func (c *Client) sleep() { c.Pause(c.wakeAt.Sub(c.loop.now())) }

// Pause releases the mutex for d, or until the run is over.
func (c *Client) Pause(d time.Duration) {
	c.loop.Unlocked(func() {
		select {
		case <-c.loop.timers.After(d):
		case <-c.loop.stopped:
		case <-c.loop.ctx.Done():
		}
	})
}
