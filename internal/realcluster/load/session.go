package load

import (
	"cmp"
	"errors"
	"fmt"
	"runtime/debug"
	"strconv"
	"time"

	"interleave/internal/engine/clienthook"
	"interleave/internal/realcluster/transport"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// An attempt that does not commit ends with one of these errors, with an *abortError, or with a failure of the run.
var (
	errRolledBack = errors.New("the program has rolled back")
	errOver       = errors.New("the run is over")
)

// abortError is the abort of an attempt.
type abortError struct {
	reason txnproto.AbortReason
	key    txnproto.Key // of a constraint violation
}

func (e *abortError) Error() string { return "aborted: " + e.reason.String() }

// session is one client. Its random streams have the simulator's names, so it issues the same requests with the same
// think times and backoffs.
type session struct {
	*Load
	id        txnproto.ClientID
	generator txnproto.Generator
	program   txnproto.Program
	attempt   *attempt // nil between attempts
	*position
}

func newSession(l *Load, id txnproto.ClientID) *session {
	generator := l.db.Workload.Generator(l.db.Plan.Seed, "client/"+strconv.Itoa(int(id)), id)
	s := &session{Load: l, id: id, generator: generator, position: &l.clients[id]}
	// The workload is new, like the database, so it skips the requests of earlier slices.
	for range s.issued {
		s.program = generator.Next(s.program)
	}
	if s.request != nil {
		s.program.Start(1, false) // A retry repeats the keys of the first attempt.
	}
	if l.clock == 0 {
		spread := s.random("clients/start", uint64(id)) % uint64(max(s.StartSpread, 1))
		s.wakeAt = l.clock.Add(time.Duration(spread) + s.thinkTime())
	}
	return s
}

// serial identifies the current request among those of all clients.
func (s *session) serial() uint64 { return uint64(s.id)<<40 + s.issued }

func (s *session) thinkTime() time.Duration { return s.Think.At(s.random("clients/think", s.serial())) }

func (s *session) random(stream string, n uint64) uint64 {
	return rng.Hash(s.db.Plan.Seed.Key(stream), n)
}

// run issues requests until the run is over.
func (s *session) run() {
	defer func() {
		if p := recover(); p != nil {
			s.cluster.Fail(fmt.Errorf("client %d: panic: %v\n\n%s", s.id, p, debug.Stack()))
		}
	}()
	for s.sleep() == nil {
		if s.request == nil {
			s.issue()
		}
		if err := s.serve(s.request); err != nil && err != errOver {
			s.cluster.Fail(err)
			return
		}
	}
}

// issue opens the next request.
func (s *session) issue() {
	s.requests++
	s.issued++
	s.program = s.generator.Next(s.program)
	now, class := s.now(), s.program.Class()
	s.request = &client.RequestRecord{Request: s.requests, Client: s.id, Class: class, Arrival: now, Begin: now}
	s.tx = txnproto.Info{Request: s.requests, Client: s.id, Class: class}
	if s.Priorities != nil {
		s.tx.Priority = s.Priorities.Priority(class)
	}
	s.collector.RequestArrived(now)
}

// serve runs a request to its end, and starts the think time.
func (s *session) serve(r *client.RequestRecord) (err error) {
	if r.Ending, err = s.retry(r); err != nil {
		return err
	}
	s.request = nil
	if p, ok := s.program.(clienthook.EndObserver); ok {
		p.RequestEnded(r.Ending == client.EndCommitted)
	}
	s.wakeAt = s.now().Add(s.thinkTime())
	if p, ok := s.program.(txnproto.Pauser); ok {
		s.wakeAt = s.wakeAt.Add(p.PauseAfter())
	}
	s.requestEnded(r)
	return nil
}

// retry makes attempts until the request ends.
func (s *session) retry(r *client.RequestRecord) (client.Ending, error) {
	var violation abortError
	for {
		tx := s.tx
		tx.Attempt++
		tx.TS = s.newTimestamp()
		tx.ID, tx.FirstTS = txnproto.TxnID(tx.TS), cmp.Or(tx.FirstTS, tx.TS)
		s.tx.FirstTS = tx.FirstTS // If the slice ends during this attempt, the next one repeats it with the same seniority.
		err := s.try(tx)
		abort, aborted := errors.AsType[*abortError](err)
		switch {
		case err == errRolledBack:
			return client.EndRolledBack, nil
		case !aborted:
			return client.EndCommitted, err
		// A first violation of a constraint may come from a stale read. A second on the same key would repeat forever.
		case tx.Attempt == s.Retry.MaxAttempts, *abort == violation && !s.Retry.FreshKeys:
			return client.EndGivenUp, nil
		case abort.reason == txnproto.Constraint:
			violation = *abort
		case abort.reason == txnproto.Deadlock:
			tx.Hits++
		}
		mean := cmp.Or(s.latency.Mean(), max(s.Retry.Base, s.now().Sub(r.Begin)))
		backoff := s.Retry.Delay(tx.Attempt+1, mean, s.random("clients/backoff", rng.Hash(s.serial(), uint64(tx.Attempt))))
		r.Restarting += backoff // A client cannot tell how much of an attempt was blocked.
		s.tx, s.wakeAt = tx, s.now().Add(backoff+s.Retry.TimerSlack)
		if err := s.sleep(); err != nil {
			return 0, err
		}
	}
}

// try makes one attempt, and records its outcome. It returns nil if the attempt has committed.
func (s *session) try(tx txnproto.Info) error {
	r, a := s.request, newAttempt(s, tx)
	r.Txn, r.Attempts = tx.ID, tx.Attempt
	r.LastTry = s.now()
	s.attempt = a
	err := a.execute()
	s.attempt = nil
	r.End, r.Ops = s.now(), a.opsDone
	record := &client.AttemptRecord{
		Txn: tx.ID, Request: r.Request, Client: s.id, Class: r.Class, Attempt: tx.Attempt,
		Arrival: r.Arrival, Begin: r.LastTry, End: r.End, Ops: r.Ops, Outcome: txnproto.Committed,
	}
	if err != nil {
		a.endBranches(transport.Abort, func(*branch) bool { return true })
		record.Outcome = txnproto.Aborted
	}
	if abort, aborted := errors.AsType[*abortError](err); aborted {
		record.Reason, r.Reason = abort.reason, abort.reason
		s.aborts++
	}
	s.checks.attemptEnded(a, record)
	if err != errOver {
		s.collector.AttemptEnded(record)
	}
	return err
}

// sleep pauses between attempts.
func (s *session) sleep() error {
	_, _ = s.wait(nil, s.timers.After(s.wakeAt.Sub(s.now())), s.stopped)
	if s.stopping || s.ctx.Err() != nil {
		return errOver
	}
	return nil
}

// wait releases the mutex until a message arrives, the timer expires, or the run is over. Any channel may be nil.
func (s *session) wait(inbox <-chan *transport.Message, timer, over <-chan struct{}) (*transport.Message, error) {
	s.mu.Unlock()
	defer s.mu.Lock()
	select {
	case m := <-inbox:
		return m, nil
	case <-timer:
		return nil, nil
	case <-over:
	case <-s.ctx.Done():
	}
	return nil, errOver
}
