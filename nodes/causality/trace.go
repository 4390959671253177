// Package causality records which event of a run caused which, and derives from that the steps and the
// critical path of the run's only request.
//
//	event loop ── every scheduled event ──►
//	nodes ─────── messages, log entries ──► Recorder ── Trace ──► package sequence
//
// An event's Kind follows from the event.Kind that its handler was registered with, unless the code that
// schedules it calls Send, Describe or Timer first. The names of handlers are not used.
//
// The record is a forest of points. A point is the execution of an event, and its parent is the point
// that scheduled it. A join, such as the collection of votes, continues in the event of its last input,
// so the ancestors of the reply are the critical path. There are two corrections:
//
//   - The completion of a log write or a round of heartbeats is a point whose parent is its start. That
//     hides the replicas' messages, and other writes that share the disk.
//   - A periodic task, such as a batching timer, was not scheduled by the request. Where one takes the
//     request further, it becomes a child of the request's latest point in the same lane.
package causality

import (
	"time"

	"interleave/internal/kernel/netsim"
)

// Role is the kind of a lane. Charts show lanes in this order.
type Role uint8

// The roles. The zero Role is unknown.
const (
	Client    Role = iota + 1
	Procedure      // the transaction's logic at a node
	Service
	Shard
)

// Lane is a party to the request.
type Lane struct {
	Role Role
	Name string
	Site netsim.Site
}

// Kind is what a step spends its time on.
type Kind uint8

// The kinds.
const (
	Message    Kind = iota // on the network
	LogWrite               // until a log entry is durable, on a majority if it is replicated
	Heartbeats             // a round that confirms a leader
	Wait                   // for a timer or a periodic task
	DataDisk
	CPU
	NumKinds
)

// Step is an activity of the request. Times count from the request's start.
type Step struct {
	Kind       Kind
	Name       string // of the message, the log entry or the timer
	From, To   Lane   // equal unless it is a message
	Start, End time.Duration
	Critical   bool // the reply waits for it
	Releasing  bool // the last release of a lock waits for it
}

// Hold is an interval in which a shard holds locks.
type Hold struct {
	Lane       Lane
	Start, End time.Duration
	Bound      bool // the controller does not report its locks, so this is the lifetime of the branch
	Open       bool // it had not ended when the recording did
}

// Trace is what a request did.
//
// Invariant: the critical steps are contiguous from 0 to Latency.
type Trace struct {
	Latency time.Duration
	Steps   []Step // by Start
	Holds   []Hold // by Start
}
