// Package policies hosts the retry and admission policies of a run, for the simulated clients and the real ones. It shows
// a policy what it may see and checks its answers. The clients decide when to ask, and keep the time.
package policies

import (
	"cmp"
	"fmt"
	"time"

	"interleave/internal/base/registry"
	"interleave/internal/base/units"
	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/policy"
)

// longestWait bounds the waits that a policy asks for, so that no time overflows.
const longestWait = 1000 * time.Hour

// Set is the instances of a run's policies.
type Set struct {
	Stats
	selection Selection
	seed      rng.Seed
	classes   []string
	retry     policy.Retry
	admission *policy.Policy
	queues    []*Queue
	observers []policy.Observer
	hints     bool
	// conflicts has an entry for each attempt in progress. It is nil under the built-in policies, which ignore keys.
	conflicts map[txnproto.TxnID]conflict
}

type conflict struct {
	key   txnproto.Key
	known bool
}

// Stats says what the policies have done since the run began.
type Stats struct {
	Reordered bool // an admission differed from the order of the queue, or was postponed
	Hinted    bool // a policy has asked for hints, and some request had them
	// Waited is the total time that admitted requests have queued, in seconds. Deferred is the total for which the policy has
	// kept requests waiting although there was room.
	Waited, Deferred float64
	LongestBackoff   time.Duration
}

// New constructs the retry policy. REQUIRES: the names and the parameters are valid.
func New(sel Selection, seed rng.Seed, classes []string) *Set {
	retry := policy.Named(policy.ForRetry, cmp.Or(sel.Retry, "immediate"))
	s := &Set{selection: sel, seed: seed, classes: classes, admission: policy.Named(policy.ForAdmission, cmp.Or(sel.Admission, "fifo"))}
	s.hints = retry.Hints || s.admission.Hints
	s.retry = construct(s, retry, retry.NewRetry, "retry")
	_, ownRetry := registry.Extended(registry.Retry, sel.Retry)
	_, ownAdmission := registry.Extended(registry.Admission, sel.Admission)
	if ownRetry || ownAdmission {
		s.conflicts = map[txnproto.TxnID]conflict{}
	}
	return s
}

func construct[P any](s *Set, p *policy.Policy, constructor func(policy.Env) P, stream string) P {
	params, err := ParamsOf(p, s.selection.Params)
	if err != nil {
		panic(err)
	}
	instance := constructor(policy.Env{Params: params, Rand: s.seed.Stream("policy/" + stream), Classes: s.classes, Backoff: s.selection.Backoff})
	switch instance := any(instance).(type) {
	case nil:
		panic(userbug.Errorf("policy %s: its constructor returned nil", p.Name))
	case policy.Observer:
		s.observers = append(s.observers, instance)
	}
	return instance
}

// Hint sets r.Hints from a request's program, if a policy asks for them.
func (s *Set) Hint(r *policy.Request, program txnproto.Program) {
	if !s.hints {
		return
	}
	r.Hints = r.Hints[:0]
	if p, ok := program.(policy.Hinter); ok && s.keepsKeys(r) {
		r.Hints = p.Hint(r.Hints)
	}
	s.Hinted = s.Hinted || len(r.Hints) > 0
}

func (s *Set) keepsKeys(r *policy.Request) bool { return r.Attempt == 1 || !s.selection.FreshKeys }

// Observes reports whether the policies need to hear of every attempt, through Conflicted and Ended.
func (s *Set) Observes() bool { return s.conflicts != nil }

// Began is called when an attempt begins, with the places of its request in the queues. Those may be nil.
func (s *Set) Began(tx *txnproto.Info, places ...*Entry) {
	for _, e := range places {
		if e == nil {
			continue
		}
		e.Attempt = tx.Attempt
		if !s.keepsKeys(&e.Request) {
			e.Hints = e.Hints[:0]
		}
	}
	if s.Observes() {
		s.conflicts[tx.ID] = conflict{}
	}
}

// ArisesAtOperation reports whether an operation that fails for this reason has the key of the conflict. A transaction is
// wounded over a key that it holds, for example, whichever operation learns of it.
func ArisesAtOperation(reason txnproto.AbortReason) bool {
	return reason != txnproto.Wounded && reason != txnproto.Cascade && reason != txnproto.LeaderChange && reason != txnproto.RPCTimeout
}

// Conflicted records a key over which an attempt is being aborted. The first one counts.
func (s *Set) Conflicted(txn txnproto.TxnID, key txnproto.Key) {
	if c, open := s.conflicts[txn]; open && !c.known {
		s.conflicts[txn] = conflict{key, true}
	}
}

// Ended completes the description of an attempt with the key of its conflict, and passes it to the observers.
func (s *Set) Ended(txn txnproto.TxnID, a *policy.Ended) {
	if c := s.conflicts[txn]; c.known && a.Reason != txnproto.NoReason {
		a.Key, a.KeyKnown = c.key, true
	}
	delete(s.conflicts, txn)
	for _, o := range s.observers {
		o.Observe(a)
	}
}

// Backoff asks the retry policy.
func (s *Set) Backoff(aborted *policy.Ended) (wait time.Duration, retry bool) {
	wait, retry = s.retry.Backoff(aborted)
	if !retry {
		return 0, false
	}
	if limit := max(longestWait, s.selection.Backoff.Base, s.selection.Backoff.Max); wait < 0 || wait > limit {
		panic(userbug.Errorf("retry policy %s: Backoff returned %v after attempt %d: want 0s to %v", s.selection.Retry, wait, aborted.Attempt, limit))
	}
	s.LongestBackoff = max(s.LongestBackoff, wait)
	return wait, true
}

// IdleSince returns the time since which the admission policy has refused every request of some queue although none of
// them was running, or event.Never.
func (s *Set) IdleSince() event.Time {
	since := event.Never
	for _, q := range s.queues {
		since = min(since, q.idleSince)
	}
	return since
}

// ExplainIdle describes a stall that IdleSince has shown.
func (s *Set) ExplainIdle(now event.Time) string {
	return fmt.Sprintf("the admission policy %s has started no request for %s, although none was running: "+
		"want Next to return a request if Queue.Running is empty", s.admission.Name, units.Duration(units.ThreeDigits(now.Sub(s.IdleSince()))))
}
