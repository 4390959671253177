package note

import (
	"time"

	"interleave/internal/base/units"
)

// This file words the details of the kind Unsteady.

// DriftingLatency is the detail for an open loop whose queue has not settled.
const DriftingLatency = "latency still drifts, so a queue is at or near its capacity"

// Backlog is the detail for a run whose unfinished requests matter.
type Backlog struct {
	Unfinished                    uint64
	OldestNS                      int64
	Grows, KeepAborting, OpenLoop bool
}

// String words the detail.
func (b Backlog) String() string {
	text := units.Quantity(b.Unfinished, "request is", "requests are") + " unfinished (oldest: " + units.Time(b.OldestNS) + ")"
	if b.Grows {
		text = "the backlog keeps growing: " + text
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

// Transient returns the detail for a throughput that changed after the first part of the window.
func Transient(first time.Duration, before, after float64) string {
	return "throughput is " + units.Rate(before) + " txn/s for the first " + units.Time(int64(first)) + ", then " + units.Rate(after) + " txn/s"
}

// Ageing returns the detail for a backlog that may or may not grow without bound.
func Ageing(oldestNS int64) string {
	return "too short to tell whether it is stable (oldest unfinished request: " + units.Time(oldestNS) + ")"
}

// FallingBehind returns the detail for a resource that cannot keep up with background writes.
func FallingBehind(resource string) string {
	return "background writes fall ever further behind, so the " + resource + " cannot sustain this throughput"
}
