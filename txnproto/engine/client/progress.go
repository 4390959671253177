package client

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// Requests returns the number of requests whose programs have been drawn.
func (c *Clients) Requests() uint64 { return c.requests }

// Ended returns the number of requests that have ended.
func (c *Clients) Ended() uint64 { return c.ended }

// Slowest returns the highest latency of a request that has ended.
func (c *Clients) Slowest() time.Duration { return c.slowest }

// Txns returns the newest TxnID.
func (c *Clients) Txns() uint64 { return c.txns }

// TurnedAway returns the number of arrivals that the open loop has rejected.
func (c *Clients) TurnedAway() uint64 { return c.turnedAway }

// OpenRequest describes a request that has arrived and not yet ended.
type OpenRequest struct {
	Request txnproto.RequestID // 0 while the request is queued for a session
	Client  txnproto.ClientID
	Class   txnproto.ClassID
	Arrival event.Time
	Attempt int
	Reason  txnproto.AbortReason // the reason for the request's last abort
	Doing   string               // its current activity, such as "committing"
	// Blocked and Restarting are defined as in RequestRecord. Pending is the time for which the current operation or
	// commit has waited for its reply. Blocked and Restarting do not include that time.
	Blocked, Restarting, Pending time.Duration
}

// Open returns the open requests in order of arrival.
func (c *Clients) Open() []OpenRequest {
	open := slices.Grow([]OpenRequest(nil), c.open+c.queued())
	for _, s := range c.sessions {
		if s.retries != nil {
			open = s.retries.appendOpen(open)
		}
		if s.state == stateIdle {
			continue
		}
		blocked, restarting := s.request.delays()
		open = append(open, OpenRequest{
			Request: s.tx.Request, Client: s.id, Class: s.tx.Class, Arrival: s.request.arrival,
			Attempt: s.tx.Attempt, Reason: s.request.lastAbort, Doing: s.activity(),
			Blocked: blocked, Restarting: restarting, Pending: s.router.pending(),
		})
	}
	for i := range c.pools {
		open = c.pools[i].backlog.appendOpen(open)
	}
	slices.SortStableFunc(open, func(a, b OpenRequest) int { return cmp.Compare(a.Arrival, b.Arrival) })
	return open
}

// Pausing reports whether any program is in a think time of at least d inside its transaction.
func (c *Clients) Pausing(d time.Duration) bool {
	for _, s := range c.sessions {
		if s.state == stateThink && s.attempt.act.Think >= d {
			return true
		}
	}
	return false
}

// Furthest returns the highest number of operations that an attempt in progress has completed.
func (c *Clients) Furthest() int {
	most := 0
	for _, s := range c.sessions {
		if s.state.inAttempt() {
			most = max(most, s.attempt.opsDone)
		}
	}
	return most
}

// AnyOpen reports whether a request is open.
func (c *Clients) AnyOpen() bool { return c.open > 0 || c.queued() > 0 }

// DoingTimestamp is the value of OpenRequest.Doing for an attempt that waits for the timestamp oracle.
const DoingTimestamp = "waiting for a timestamp"

const doingBackoff = "backing off"

// activity describes the session's state in words, for OpenRequest.Doing.
func (s *session) activity() string {
	switch s.state {
	case stateIdle:
		return "idle"
	case stateAdmission:
		return "waiting for admission"
	case stateTimestamp:
		return DoingTimestamp
	case stateOp:
		return s.attempt.op.Kind.String()
	case stateThink:
		return "thinking"
	case stateStatement:
		return "between two statements"
	case stateCommit:
		return "committing"
	case stateBackoff:
		return doingBackoff
	case stateInTransit:
		return "on its way"
	default:
		panic("client: unknown session state")
	}
}
