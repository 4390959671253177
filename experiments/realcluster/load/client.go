package load

import (
	"cmp"
	"errors"
	"strconv"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/policies"
	"interleave/txnproto/policy"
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
	generator txnproto.Generator // nil in an open loop
	woken     chan struct{}      // says that it may have a request, or be admitted
	violation AbortError         // the last one of a constraint by the current request
	arrival   *policies.Entry    // the place of the current request among the arrivals of an open loop
	*position
}

func newClient(l *Loop, id txnproto.ClientID) *Client {
	c := &Client{loop: l, ID: id, woken: make(chan struct{}, 1), position: &l.positions[id]}
	if l.Rate > 0 {
		return c
	}
	c.generator = l.workload.Generator(l.seed, "client/"+strconv.Itoa(int(id)), id)
	// The workload is new, like the database, so it skips the requests of earlier slices.
	for range c.issued {
		c.Program = c.generator.Next(c.Program)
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

// run serves requests until the run is over.
func (c *Client) run(d Driver) (err error) {
	for err == nil && !c.loop.Over() {
		switch {
		case c.request != nil:
			err = d.Serve(c)
		case c.loop.arrivals != nil:
			c.loop.arrivals.await(c)
		default:
			c.sleep()
			if !c.loop.Over() {
				c.Issue()
			}
		}
	}
	return err
}

// Issue opens the next request of a closed loop. A probe calls it to time single requests without Loop.Measure.
func (c *Client) Issue() {
	now := c.loop.now()
	program := c.loop.draw(c.generator, c.Program, now)
	r := c.loop.newArrival(now)
	r.place.Program, r.Class = program, program.Class()
	c.open(r)
}

// open makes r the current request.
func (c *Client) open(r *arrival) {
	c.issued++
	r.Client = c.ID
	c.request, c.Program = &r.RequestRecord, r.place.Program
	c.previous = txnproto.Info{Request: r.Request, Client: c.ID, Class: r.Class}
	c.joinAdmission() // The goroutines of two arrivals may wake in either order.
	c.previous.Priority = c.slot.Priority
}

// NextAttempt waits for the backoff and for admission, and begins an attempt, unless the request or the run is over.
func (c *Client) NextAttempt() bool {
	r := c.request
	if r == nil {
		return false
	}
	c.awaitTurn()
	if c.loop.Over() {
		return false
	}
	if c.expired() {
		c.loop.markAbandoned(r)
		c.endRequest()
		return false
	}
	ts := c.loop.newTimestamp()
	c.attempts++
	if c.previous.FirstTS == 0 && c.loop.ageByCount {
		c.previous.FirstTS = txnproto.CountedAge(c.ID, c.attempts)
	}
	// If the slice ends during this attempt, the next one repeats it with the same seniority.
	c.previous.FirstTS = cmp.Or(c.previous.FirstTS, ts)
	c.Tx = c.previous
	c.Tx.Attempt++
	c.Tx.ID, c.Tx.TS = txnproto.TxnID(ts), ts
	r.LastTry = c.loop.now()
	if r.Attempts == 0 {
		r.Begin = r.LastTry
	}
	r.Txn, r.Attempts = c.Tx.ID, c.Tx.Attempt
	c.loop.policies.Began(&c.Tx, &c.slot, c.arrival)
	return true
}

// awaitTurn returns when the request may begin an attempt, has expired, or the run is over.
func (c *Client) awaitTurn() {
	if c.previous.Attempt > 0 {
		c.sleep()
	}
	for !c.expired() && !c.loop.Over() {
		c.joinAdmission()
		if c.slot.Running() {
			return
		}
		c.loop.await(c.woken, c.expiry())
	}
}

func (c *Client) wake() {
	select {
	case c.woken <- struct{}{}:
	default: // An earlier signal is still pending.
	}
}

// expired reports whether the current request has reached its deadline.
func (c *Client) expired() bool { return c.loop.now() >= c.loop.deadlineOf(c.request) }

// expiry returns a channel that is ready from the deadline of the current request on, or nil if there is none. It can be
// a millisecond late. The precise Timers cannot be cancelled, so the deadlines of finished requests would pile up in them.
func (c *Client) expiry() <-chan time.Time { return c.alarm(c.loop.deadlineOf(c.request)) }

// attemptLimit returns when the current attempt is abandoned, or event.Never, and the reason for that abort.
func (c *Client) attemptLimit() (event.Time, txnproto.AbortReason) {
	deadline := c.loop.deadlineOf(c.request)
	if timeout := c.request.LastTry.Add(c.loop.AttemptTimeout); c.loop.AttemptTimeout > 0 && timeout < deadline {
		return timeout, clienthook.TimeoutAbort
	}
	return deadline, clienthook.DeadlineAbort
}

func (c *Client) alarm(due event.Time) <-chan time.Time {
	if due != event.Never {
		return time.After(due.Sub(c.loop.now()))
	}
	return nil
}

// EndAttempt records an outcome, which is nil for a commit, and then ends the request or starts its backoff. It returns
// the outcome if that is a failure of the run.
func (c *Client) EndAttempt(outcome error, ops int) (*client.AttemptRecord, error) {
	r := c.request
	r.End, r.Ops = c.loop.advance(), ops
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
	ended := &policy.Ended{
		Request: c.slot.Request, Client: c.ID, Age: r.End.Sub(r.Arrival), Outcome: record.Outcome, Reason: record.Reason,
		MeanLatency: cmp.Or(c.loop.latency.Mean(), max(c.loop.Retry.Base, r.End.Sub(r.Begin))),
		Random:      c.random("clients/backoff", rng.Hash(c.serial(), uint64(r.Attempts))),
	}
	c.loop.policies.Ended(r.Txn, ended)
	if aborted {
		c.retry(*abort, ended)
	} else {
		c.endRequest()
	}
	return record, nil
}

// retry starts the backoff, or gives up.
func (c *Client) retry(abort AbortError, ended *policy.Ended) {
	r, limits := c.request, &c.loop.Retry
	c.previous = c.Tx
	// A first violation of a constraint may come from a stale read. A second on the same key would repeat forever.
	futile := abort == c.violation && !limits.FreshKeys
	again := !futile && !c.expired() && r.Attempts != limits.MaxAttempts
	var backoff time.Duration
	if again {
		backoff, again = c.loop.policies.Backoff(ended)
	}
	switch {
	case !again:
		r.Ending = client.EndGivenUp
		c.endRequest()
		return
	case abort.Reason == txnproto.Constraint:
		c.violation = abort
	case abort.Reason == txnproto.Deadlock:
		c.previous.Hits++
	}
	// A client cannot tell how much of an attempt was blocked.
	r.Restarting += min(backoff, c.loop.deadlineOf(r).Sub(r.End))
	c.wakeAt = r.End.Add(backoff + limits.TimerSlack)
	if !c.loop.KeepPlace {
		c.leaveAdmission()
	}
}

// RetriesAtOnce reports whether the attempt that has just ended is followed by another, without a backoff.
func (c *Client) RetriesAtOnce() bool { return c.request != nil && c.wakeAt == c.request.End }

// endRequest records the request, and starts the think time or frees the session.
func (c *Client) endRequest() {
	r := c.request
	c.request, c.violation = nil, AbortError{}
	c.loop.requestEnded(r, c.Program)
	c.leaveAdmission()
	if c.loop.arrivals != nil {
		c.loop.arrivals.release(c)
		return
	}
	c.wakeAt = r.End.Add(c.thinkTime())
	if p, ok := c.Program.(txnproto.Pauser); ok {
		c.wakeAt = c.wakeAt.Add(p.PauseAfter())
	}
}

// sleep waits for the end of the think time or the backoff.
func (c *Client) sleep() { c.Pause(c.wakeAt.Sub(c.loop.now())) }

// Pause releases the mutex for d, or until the request has expired or the run is over.
func (c *Client) Pause(d time.Duration) { c.loop.await(c.loop.timers.After(d), c.expiry()) }
