// Package event has the virtual time that protocols, commit protocols and policies see.
package event

import "interleave/internal/kernel/event"

// Time is a point in virtual time, in nanoseconds since the start of the run. It is an integer type with these methods:
//
//	func (t Time) Add(d time.Duration) Time
//	func (t Time) Sub(u Time) time.Duration
//	func (t Time) String() string
type Time = event.Time

// Never is later than every event.
const Never = event.Never

// Timer identifies a scheduled event, so that the host which returned it can cancel it. Cancelling the zero Timer has no
// effect.
type Timer = event.Timer
