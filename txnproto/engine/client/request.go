package client

import (
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/wire"
)

// request manages a session's open request: it handles admission and retries, and reports the request's end.
//
// A request is one transaction, unless its program is a txnproto.Conductor, such as a SQL script. A conductor
// decides after each transaction whether to retry it, run another transaction or stop. The conductor runs at the
// client, so under Config.AtNodes the node sends every outcome to the client before the request continues.
type request struct {
	s         *session
	gen       txnproto.Generator
	prog      txnproto.Program
	conductor txnproto.Conductor // the program, if it implements txnproto.Conductor; otherwise nil
	// seq is the request's sequence number at its client, from 1. Unlike the RequestID, it does not depend on the
	// progress of other clients, so it names the same request under every protocol. To keep that so, it jumps to a fixed
	// value at the start of each phase.
	seq      uint64
	attempts int // the number of attempts begun, over all transactions of the request
	// furthest is the highest number of operations that an aborted attempt with the same keys has completed.
	furthest int

	arrival  event.Time
	expiry   event.Timer   // fires at the deadline, if there is one
	begin    event.Time    // when the first attempt began
	queuedAt event.Time    // start of the current wait for admission
	parts    wire.Parts    // latency so far, without the current attempt
	lostWait time.Duration // the total time that aborted attempts waited for locks
	// unaccounted is the time that parts has only as a remainder; see RequestRecord.Unaccounted.
	unaccounted time.Duration

	finishedTxns int                  // the number of transactions that committed or that the program rolled back
	lastAbort    txnproto.AbortReason // the reason for the latest abort
	violatedKey  txnproto.Key         // 1 + the key of the latest constraint violation, or 0
	conflictKey  txnproto.Key         // 1 + the key of the conflict that caused the latest abort, or 0; see request.showOutcome
	parked       bool                 // the client is down, and the next attempt waits until the client restarts
}

// key returns a value that is unique to the request. It is hashed to derive the request's pseudo-random values:
// think time, backoff and message latencies.
func (r *request) key() uint64 { return uint64(r.s.id)<<40 | r.seq }

// openNext starts the next request of a closed loop's client.
func (r *request) openNext() {
	c := r.s.c
	now := c.arrived()
	r.seq = max(r.seq, uint64(c.phaseAt(now))<<phaseSeqBits)
	r.open(c.drawRequest(r.gen, r.prog, now))
}

// open starts a request, whose latency is measured from its arrival.
func (r *request) open(next drawnRequest) {
	s := r.s
	s.c.open++
	r.seq++
	r.prog = next.prog
	r.conductor, _ = r.prog.(txnproto.Conductor)
	r.arrival, r.queuedAt = next.arrival, next.arrival
	r.parts, r.lostWait = wire.Parts{}, 0
	r.unaccounted = 0
	r.attempts, r.finishedTxns, r.furthest = 0, 0, 0
	r.lastAbort, r.violatedKey = txnproto.NoReason, 0
	s.tx = txnproto.Info{Request: next.id, Client: s.id, Class: r.prog.Class()}
	s.tx.Priority = s.c.priorityOf(s.tx.Class)
	if at := s.c.deadlines.of(s.tx.Class, r.arrival); at != event.Never {
		r.expiry = s.c.loop.Schedule(at, s.c.deadlines.hRequest, uint64(s.id))
	}
	s.router.reset()
	s.c.admission.acquire(s)
}

// startAttempt begins the next attempt. Under Config.AtNodes, a request that is still at the client is first sent
// to the node that will execute it. REQUIRES: the request is admitted.
func (r *request) startAttempt() {
	s := r.s
	if s.detector.isDown() {
		s.state, r.parked = stateAdmission, true
		s.c.admission.releaseDead(s)
		return
	}
	if r.expired() {
		r.abandon(wire.PartAdmission)
		return
	}
	if d := s.detector; d != nil {
		d.abandoned.expire(d)
	}
	now := s.now()
	r.parts[wire.PartAdmission] += now.Sub(r.queuedAt)
	if s.remote.awaitsNode() {
		s.remote.submit()
		return
	}
	if r.attempts++; r.attempts == 1 {
		r.begin = now
	}
	s.tx.Attempt++
	s.tx.ID = txnproto.TxnID(s.c.NewTS()) // transaction IDs and timestamps are drawn from the same counter
	s.c.policies.Began(&s.tx, &s.slot, s.arrival)
	s.attempt.start()
}

// unpark is called when a client restarts. It resumes a request whose next attempt could not begin while the client
// was down.
func (r *request) unpark() {
	if r.parked && !r.s.c.closing {
		r.parked = false
		r.s.c.admission.acquire(r.s)
	}
}

// startNow begins the next attempt of a request that has kept its slot under the multiprogramming limit.
func (r *request) startNow() {
	r.queuedAt = r.s.now()
	r.startAttempt()
}

// retry ends the backoff. Under a multiprogramming limit the request queues for a new slot
// (Agrawal, Carey and Livny 1987), unless Config.KeepPlace is set.
func (r *request) retry() {
	if r.s.slot.Running() {
		r.startNow()
		return
	}
	r.queuedAt = r.s.now()
	r.s.c.admission.acquire(r.s)
}

// onFinished handles a transaction that has committed, or that its program has rolled back.
func (r *request) onFinished(e Ending) {
	s := r.s
	if s.remote.active() {
		s.remote.sendResult(e)
		return
	}
	outcome := txnproto.Aborted
	if e == EndCommitted {
		outcome = txnproto.Committed
	}
	s.attempt.chargeRemainder()
	more := r.conductor != nil && r.conductor.Ended(txnproto.End{Outcome: outcome}) == txnproto.AfterAnother
	s.attempt.report(outcome, txnproto.NoReason, more)
	if e == EndCommitted {
		s.commit.record()
	}
	if !more {
		r.end(e)
		return
	}
	r.addAttemptParts()
	r.finishedTxns++
	r.nextTransaction()
}

// onAborted handles an aborted attempt: it retries or gives up.
func (r *request) onAborted(reason txnproto.AbortReason) {
	s := r.s
	r.lastAbort = reason
	if reason == txnproto.Deadlock {
		s.tx.Hits++
	}
	if !s.c.cfg.Retry.FreshKeys {
		r.furthest = max(r.furthest, s.attempt.opsDone)
	}
	s.attempt.report(txnproto.Aborted, reason, false)
	r.parts[wire.PartLostAttempts] += s.now().Sub(s.attempt.begin)
	r.lostWait += s.attempt.parts[wire.PartLockWait]
	switch {
	case reason == clienthook.DeadlineAbort:
		r.end(EndGivenUp)
	case r.conductor != nil && s.remote.active():
		s.remote.sendResult(EndGivenUp)
	case r.conductor != nil:
		r.askConductor()
	case s.c.closing || r.outOfAttempts() || reason == txnproto.Constraint && r.violationRepeats(s.attempt.op.Key):
		r.end(EndGivenUp)
	default:
		r.backOff()
	}
}

// onRemoteAbort handles, at the client, an abort reported by the node that runs the request as a stored procedure.
func (r *request) onRemoteAbort() {
	if r.conductor != nil && r.lastAbort != clienthook.DeadlineAbort {
		r.askConductor()
		return
	}
	r.end(EndGivenUp)
}

// askConductor asks the program, a txnproto.Conductor, whether to retry, run another transaction or stop after an
// abort.
func (r *request) askConductor() {
	end := txnproto.End{Outcome: txnproto.Aborted, Reason: r.lastAbort, Last: r.outOfAttempts()}
	switch after := r.conductor.Ended(end); {
	case r.s.c.closing:
		r.end(EndGivenUp)
	case after == txnproto.AfterAnother:
		r.nextTransaction()
	case after == txnproto.AfterRetry && !end.Last:
		r.backOff()
	default:
		r.end(EndGivenUp)
	}
}

// nextTransaction begins the next transaction of a program that runs several (a txnproto.Conductor), unless the run
// has ended.
func (r *request) nextTransaction() {
	s := r.s
	if s.c.closing {
		s.state = stateIdle
		s.router.stopWaiting()
		return
	}
	s.tx.Attempt, s.tx.Hits, s.tx.FirstTS = 0, 0, 0
	r.furthest = 0
	r.startNow()
}

// outOfAttempts reports whether the retry limit or the deadline is reached.
func (r *request) outOfAttempts() bool {
	limit := r.s.c.cfg.Retry.MaxAttempts
	return limit > 0 && r.s.tx.Attempt >= limit || r.expired()
}

// violationRepeats records a constraint violation on key, and reports whether retrying is futile. That is the case
// if the previous violation was on the same key and retries do not draw fresh keys. A first violation is retried,
// because the program may have derived the key from a stale read.
func (r *request) violationRepeats(key txnproto.Key) bool {
	again := r.violatedKey == key+1
	r.violatedKey = key + 1
	return again && !r.s.c.cfg.Retry.FreshKeys
}

// backOff schedules the next attempt, unless the retry policy gives up.
func (r *request) backOff() {
	s, c := r.s, r.s.c
	d, retry := c.policies.Backoff(r.describeEnd(txnproto.Aborted, r.lastAbort))
	if !retry {
		r.end(EndGivenUp)
		return
	}
	if s.retries != nil {
		s.retries.add(s.now().Add(d))
		return
	}
	d += c.cfg.Retry.TimerSlack
	r.parts[wire.PartBackoff] += d
	s.state = stateBackoff
	if !c.cfg.KeepPlace {
		c.admission.release(s)
	}
	s.router.setTimer(d, c.hRetry)
}

// end reports the request and frees the session.
func (r *request) end(e Ending) {
	s, c := r.s, r.s.c
	if s.remote.active() {
		s.remote.sendResult(e)
		return
	}
	s.state = stateIdle
	s.router.stopWaiting()
	if e == EndCommitted || e == EndRolledBack {
		r.addAttemptParts()
	}
	r.report(&s.tx, e, s.attempt.begin, s.attempt.opsDone)
	c.admission.release(s)
	c.scheduleNext(s)
}

// report passes the ended request to the observers. Its last attempt, tx, began at lastTry and completed ops operations.
func (r *request) report(tx *txnproto.Info, e Ending, lastTry event.Time, ops int) {
	c, now := r.s.c, r.s.now()
	if r.attempts == 0 { // abandoned before its first attempt
		r.begin, lastTry = now, now
		ops = 0
	}
	rec := &c.requestRecord
	*rec = RequestRecord{
		Request: tx.Request, Txn: tx.ID, Client: tx.Client, Class: tx.Class, Ending: e,
		Attempts: r.attempts - r.finishedTxns, Ops: ops, Arrival: r.arrival, Begin: r.begin,
		LastTry: lastTry, End: now, Parts: r.parts, Unaccounted: r.unaccounted, Reason: r.lastAbort,
	}
	rec.Blocked, rec.Restarting = r.earlierDelays()
	c.loop.Cancel(r.expiry)
	c.open--
	c.requestEnded(rec, r.prog)
}

// charge adds d to component p of the request's latency.
func (r *request) charge(p wire.Part, d time.Duration) { r.parts[p] += d }

// chargeTransit adds the latency of m, which travelled between the client and the executing node.
func (r *request) chargeTransit(m *wire.Message) { r.unaccounted += r.s.router.addLatency(&r.parts, m) }

// chargeLostWait adds d to the time that the request's aborted attempts waited for locks.
func (r *request) chargeLostWait(d time.Duration) { r.lostWait += d }

// addAttemptParts adds the latency components of a finished attempt to the request's latency.
func (r *request) addAttemptParts() {
	r.parts.Add(&r.s.attempt.parts)
	r.unaccounted += r.s.attempt.unaccounted
}

// delays returns the request's Blocked and Restarting times so far; see RequestRecord.
func (r *request) delays() (blocked, restarting time.Duration) {
	blocked, restarting = r.earlierDelays()
	if st := r.s.state; st.inAttempt() && st != stateTimestamp {
		blocked += r.s.attempt.parts[wire.PartLockWait]
	}
	return blocked, restarting
}

// earlierDelays is delays without the current attempt.
func (r *request) earlierDelays() (blocked, restarting time.Duration) {
	return r.parts[wire.PartLockWait] + r.lostWait, max(r.parts[wire.PartLostAttempts]-r.lostWait, 0) + r.parts[wire.PartBackoff]
}
