package clienthook

import (
	"time"

	"interleave/internal/base/surge"
	"interleave/txnproto"
)

// Overload has the surges of the clients' load, and the deadlines at which they shed it. Each is optional.
type Overload struct {
	Surges         surge.Schedule  // of an open loop
	Deadlines      []time.Duration // by class, the age at which a request is abandoned, or 0 for none
	AttemptTimeout time.Duration   // the age at which an attempt is aborted, or 0 for none
}

// DeadlineAbort is the abort reason of an attempt whose request is abandoned at its deadline.
var DeadlineAbort = txnproto.RegisterReason("deadline", "the client abandoned the request at its deadline")

// TimeoutAbort is the abort reason of an attempt that has reached Overload.AttemptTimeout.
var TimeoutAbort = txnproto.RegisterReason("attempt-timeout", "the client stopped waiting for the attempt")

// Adopter is implemented by programs that keep the state of a session from one request to the next, as a SQL script keeps
// its variables. A session keeps such a program even if its next request was drawn into another while it was queued.
type Adopter interface {
	// Adopt makes this program, whose request has ended, the same request as drawn, which has not started.
	Adopt(drawn txnproto.Program)
}
