package client

import (
	"cmp"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// This file describes a request to the retry and admission policies.

// describe fills in a request that is about to queue for its next attempt.
func (r *request) describe(view *policy.Request) {
	s, tx := r.s, &r.s.tx
	*view = policy.Request{
		ID: tx.Request, Class: tx.Class, Priority: tx.Priority, Attempt: tx.Attempt + 1, Arrival: r.arrival, Queued: s.now(), Hints: view.Hints,
	}
	s.c.policies.Hint(view, r.prog)
}

// showOutcome tells the policies that an attempt has ended. It keeps the key of the conflict, because a node that executes
// a script first reports the abort to the client, which then asks for the backoff.
func (r *request) showOutcome(o txnproto.Outcome, reason txnproto.AbortReason) {
	if set := r.s.c.policies; set.Observes() {
		r.conflictKey = 0
		ended := r.describeEnd(o, reason)
		set.Ended(r.s.tx.ID, ended)
		if ended.KeyKnown {
			r.conflictKey = ended.Key + 1
		}
	}
}

// describeEnd returns the attempt that has just ended, in a shared buffer.
func (r *request) describeEnd(o txnproto.Outcome, reason txnproto.AbortReason) *policy.Ended {
	s, c := r.s, r.s.c
	c.endedAttempt = policy.Ended{
		Request: s.slot.Request, Client: s.id, Age: s.now().Sub(r.arrival), Outcome: o, Reason: reason,
		// Until a request has committed, the estimate is the time that this one has run.
		MeanLatency: cmp.Or(c.meanLatency(), max(c.cfg.Retry.Base, s.now().Sub(r.begin))),
		Random:      rng.Hash(c.backoffKey, rng.Hash(r.key(), uint64(r.attempts))),
	}
	if r.conflictKey > 0 {
		c.endedAttempt.Key, c.endedAttempt.KeyKnown = r.conflictKey-1, true
	}
	return &c.endedAttempt
}
