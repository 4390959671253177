package note

import (
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
)

// This file words the details of the kind "unsteady".

// DriftingLatency is the detail for an open loop whose queue has not settled.
const DriftingLatency = "latency still drifts, so a queue is at or near its capacity"

// Backlog is the detail for a run whose unfinished requests matter.
type Backlog struct {
	Unfinished             uint64
	OldestNS               int64
	Grows                  bool // old requests accumulated
	Ages                   bool // their summed age grew more than it does in steady state
	KeepAborting, OpenLoop bool
}

// String words the detail.
func (b Backlog) String() string {
	text := units.Quantity(b.Unfinished, "request is", "requests are") + " unfinished (oldest: " + units.Time(b.OldestNS) + ")"
	if b.Grows && b.OpenLoop {
		text = "the backlog keeps growing: " + text
	} else if b.Grows { // The clients limit the backlog.
		text = "some requests wait ever longer: " + text
	}
	switch {
	case b.KeepAborting:
		return text + "; some keep aborting"
	case b.OpenLoop:
		return text + "; the arrival rate exceeds the completion rate"
	default:
		return text + ", which biases results towards fast requests"
	}
}

// Transient is a first part of the window whose mean differs from that of the rest. The zero value stands for none.
type Transient struct {
	Length        time.Duration
	Before, After float64 // the means during and after it
}

// String words the detail for a transient of the throughput.
func (t Transient) String() string {
	return "throughput is " + units.Rate(t.Before) + " txn/s for the first " + units.Time(int64(t.Length)) + ", then " + units.Rate(t.After) + " txn/s"
}

// Ageing returns the detail for a backlog that may or may not grow without bound.
func Ageing(oldestNS int64) string {
	return "too short to tell whether it is stable (oldest unfinished request: " + units.Time(oldestNS) + ")"
}

// FallingBehind returns the detail for a resource that cannot keep up with background writes.
func FallingBehind(resource message.Message) message.Message {
	return message.Sprintf("background writes fall ever further behind, so the %v cannot sustain this throughput", resource)
}
