// Package event provides virtual time: the clock, the event loop and its timers.
//
// One Loop drives one run. Events run in order of time, and simultaneous events in the order in which they
// were scheduled, so the order is deterministic. The loop is single-threaded: while it runs, no other
// goroutine may call its methods.
//
// An event consists of a time, a handler index and one 64-bit argument. The argument is usually an index
// into the caller's own pool, so that scheduling does not allocate:
//
//	h := loop.Handle("node.arrive", func(arg uint64) { pool[arg].arrive() })
//	loop.After(time.Millisecond, h, 17)
package event

import (
	"math"
	"math/bits"
	"strconv"
	"time"
)

// Time is a point in virtual time: nanoseconds since the start of the run.
type Time int64

// Never is later than every event.
const Never Time = math.MaxInt64

// Add returns t+d.
func (t Time) Add(d time.Duration) Time { return t + Time(d) }

// Sub returns the duration t-u.
func (t Time) Sub(u Time) time.Duration { return time.Duration(t - u) }

// String formats t as a duration since the start of the run.
func (t Time) String() string {
	if t == Never {
		return "never"
	}
	return time.Duration(t).String()
}

// TransferTime returns the time that n bytes take at perSecond bytes per second, rounded down to a
// nanosecond. If perSecond is 0, which means unlimited bandwidth, it returns 0. On overflow, it returns
// the largest Duration.
//
// REQUIRES: neither argument is negative.
func TransferTime(n, perSecond int64) time.Duration {
	if perSecond == 0 {
		return 0
	}
	hi, lo := bits.Mul64(uint64(n), 1e9)
	if hi >= uint64(perSecond) {
		return math.MaxInt64
	}
	ns, _ := bits.Div64(hi, lo, uint64(perSecond))
	return time.Duration(min(ns, math.MaxInt64))
}

// HandlerID names a function registered with Handle.
type HandlerID uint32

// String formats the id for messages.
func (h HandlerID) String() string { return "handler-" + strconv.Itoa(int(h)) }

// Timer identifies a scheduled event so that it can be cancelled. Cancelling the zero Timer has no effect.
type Timer struct {
	slot uint32
	gen  uint32
}
