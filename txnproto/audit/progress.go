package audit

import (
	"fmt"
	"iter"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Progress is the outcome of the progress check.
type Progress uint8

// The outcomes.
const (
	// Inconclusive: the run ended before the cluster had either recovered or run out of time.
	Inconclusive Progress = iota
	Recovered
	// Unrecovered: a request or a shard is stuck, and contention does not explain it.
	Unrecovered
	// Livelocked: shards answer, but every attempt loses a conflict.
	Livelocked
)

// OpenRequest is a request that is running at the end of a run.
type OpenRequest struct {
	Client  txnproto.ClientID
	Request txnproto.RequestID
	Arrival event.Time
	State   string // for messages
}

const (
	// livelockConflicts per open request, without a completion, are a livelock.
	livelockConflicts = 10
	// Under heavy contention, a wait counts as stuck only at this multiple of those that ended.
	waitFactor = 10
)

// SetDead records that a client has died or restarted. A dead client's request waits for no shard.
func (s *Service) SetDead(client txnproto.ClientID, dead bool, now event.Time) {
	if s.dead == nil {
		s.dead = map[txnproto.ClientID]bool{}
	}
	if s.dead[client] = dead; dead && int(client) < len(s.requests) {
		s.leave(&s.requests[client], now)
	}
}

// Dead reports whether a client is dead.
func (s *Service) Dead(client txnproto.ClientID) bool { return s.dead[client] }

// ShareAdvances credits each blocked request with the latest advance of the attempts that block it, directly or
// through others. A request that waits behind a long transaction is slow, but not stuck. Only blockers that have run since
// the given time count, so a request that newer ones keep overtaking gains nothing. Nor does one in a deadlock.
//
// waits yields pairs of a blocked attempt and one of its blockers.
func (s *Service) ShareAdvances(since event.Time, waits iter.Seq2[txnproto.TxnID, txnproto.TxnID]) {
	byAttempt := map[txnproto.TxnID]*request{}
	for i := range s.requests {
		if r := &s.requests[i]; r.id != 0 {
			byAttempt[r.txn] = r
		}
	}
	for changed := true; changed; {
		changed = false
		for blocked, blocker := range waits {
			r, ahead := byAttempt[blocked], byAttempt[blocker]
			if r != nil && ahead != nil && ahead.began <= since && ahead.advanced > r.advanced {
				r.advanced, changed = ahead.advanced, true
			}
		}
	}
}

// CheckProgress judges a period, up to now, in which no fault has started or healed. A request or
// a shard is stuck if it has not advanced for limit within that period. The cluster has recovered
// if nothing is stuck, a transaction has completed, and nothing has been waiting all that time.
func (s *Service) CheckProgress(period Interval, limit time.Duration, open []OpenRequest, keyName func(txnproto.Key) string) (Progress, Violation) {
	now, waiting := period.To, false
	for _, w := range s.waits {
		if w.From > period.From {
			limit = max(limit, waitFactor*w.Length())
		}
	}
	// overdue reports whether a wait has lasted for limit within the period.
	overdue := func(wait Interval) bool {
		waiting = waiting || wait.From <= period.From && wait.To == now
		return wait.To.Sub(max(wait.From, period.From)) >= limit
	}
	for _, o := range open {
		r := request{advanced: o.Arrival}
		if int(o.Client) < len(s.requests) && s.requests[o.Client].id == o.Request {
			r = s.requests[o.Client]
		}
		if !overdue(Interval{r.advanced, now}) {
			continue
		}
		where := ""
		if r.asked {
			where = fmt.Sprintf("; %v last asked %v for %s", r.txn, r.last, keyName(r.key))
		}
		return Unrecovered, Violation(fmt.Sprintf("request %d of client %d is stuck (state: %s%s)", o.Request, o.Client, o.State, where))
	}
	for i := range s.shards {
		sh := &s.shards[i]
		gap := sh.openGap(now)
		if gap.From = max(gap.From, sh.lastConflict); overdue(gap) {
			what := "no transaction completes"
			if id := txnproto.ShardID(i); id != s.wholeCluster() {
				what = fmt.Sprintf("no transaction that uses %v completes", id)
			}
			return Unrecovered, Violation(what)
		}
	}
	switch {
	case overdue(Interval{s.lastCompletion, now}) && s.conflicts >= livelockConflicts*max(1, len(open)):
		return Livelocked, Violation(fmt.Sprintf("no transaction completes, and %d attempts have lost a conflict since the last one did", s.conflicts))
	case waiting:
		return Inconclusive, ""
	default:
		return Recovered, ""
	}
}
