package causality

import (
	"time"

	"interleave/internal/kernel/event"
)

// edge describes the time between two points.
type edge struct {
	kind  Kind
	name  string        // for display only
	wait  waitID        // set if kind is Wait
	from  Lane          // the sender of a message
	delay time.Duration // the CPU time before a message leaves
	named bool          // its message or log entry names the request
}

// waitID identifies what a Wait waits for. Consecutive waits with equal IDs are merged into one step.
type waitID struct {
	event      event.Kind
	timer      string // the key by which a txnproto.TimerNamer distinguishes its timers
	background bool   // the rest of a message or an I/O that a periodic task started
}

// waitNames are the labels of the kinds of event that are waits.
var waitNames = [...]string{
	event.KindTimer:       "timer",
	event.KindReplication: "replication",
	event.KindLogFlush:    "log flush",
	event.KindThinkTime:   "think time",
	event.KindBackoff:     "backoff",
	event.KindClockSkew:   "clock skew",
}

// edgeOf returns the edge of an event that is scheduled in lane and is not a message.
func edgeOf(kind event.Kind, lane Lane) edge {
	switch kind {
	case event.KindCPU:
		return edge{kind: CPU}
	case event.KindDataDisk:
		return edge{kind: DataDisk}
	case event.KindLogSync:
		if lane.Role == Service {
			return edge{kind: LogWrite, name: "sync"}
		}
		return edgeOf(event.KindReplication, lane) // a shard's syncs are part of a round
	case event.KindTimer, event.KindReplication, event.KindLogFlush, event.KindThinkTime, event.KindBackoff, event.KindClockSkew:
		return edge{kind: Wait, name: waitNames[kind], wait: waitID{event: kind}}
	default:
		panic("causality: unknown kind of event")
	}
}

// withinRound reports whether e is a step within a round of replication. A chart shows the whole
// round as one step instead.
func (e *edge) withinRound() bool { return e.wait.event == event.KindReplication }
