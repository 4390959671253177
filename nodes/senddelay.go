package nodes

import (
	"slices"
	"time"

	"interleave/sim/event"
	"interleave/txnproto/wire"
)

// Send delay
//
// A controller call takes no virtual time, but its work does (see cpuAccount). Messages and log
// entries that an event produces leave the node when the CPU has done that event's work.

// eventCPU is the work of a node's controllers in one event. It is per event and not per
// instant, or clients that start together would wait for each other's work.
type eventCPU struct {
	event uint64
	work  time.Duration
	done  event.Time
}

// cpuJob is controller work that has been submitted to the CPU and already accounted for.
type cpuJob struct {
	work time.Duration
	done event.Time
}

// submitControllerCPU submits controller work to the CPU and tracks it until it is done.
func (n *Node) submitControllerCPU(work time.Duration) {
	_, done := n.cpu.Submit(work)
	if len(n.controllerJobs) == cap(n.controllerJobs) {
		n.pruneControllerJobs()
	}
	n.controllerJobs = append(n.controllerJobs, cpuJob{work, done})
}

// pruneControllerJobs drops the jobs that are done, and leaves room for many more.
func (n *Node) pruneControllerJobs() {
	now := n.c.loop.Now()
	pending := slices.DeleteFunc(n.controllerJobs, func(j cpuJob) bool { return j.done <= now })
	n.controllerJobs = slices.Grow(pending, max(len(pending), 16))
}

// pendingControllerCPU returns the controller work that the CPU has yet to do.
func (n *Node) pendingControllerCPU() time.Duration {
	sum := time.Duration(0)
	for _, j := range n.controllerJobs {
		sum += min(max(j.done.Sub(n.c.loop.Now()), 0), j.work)
	}
	return sum
}

// extendSendDelay adds controller work to the current event.
func (n *Node) extendSendDelay(work time.Duration) {
	n.delaySendsUntil(n.c.loop.Now().Add(n.sendDelay() + work))
	n.eventCPU.work += work
}

// delaySendsUntil holds back what the current event sends until the given time.
func (n *Node) delaySendsUntil(until event.Time) {
	if current := n.c.loop.Processed(); n.eventCPU.event != current {
		n.eventCPU = eventCPU{event: current, done: n.c.loop.Now()}
	}
	n.eventCPU.done = max(n.eventCPU.done, until)
}

// sendDelay returns how long a message that is sent now waits before it leaves.
func (n *Node) sendDelay() time.Duration {
	if n.eventCPU.event == n.c.loop.Processed() {
		return max(0, n.eventCPU.done.Sub(n.c.loop.Now()))
	}
	return 0
}

// bookSendDelay returns the departure time of a message that is sent now, and adds the time
// between from and then to the latency parts.
func (n *Node) bookSendDelay(p *wire.Parts, from event.Time) event.Time {
	departs := n.c.loop.Now().Add(n.sendDelay())
	if d := departs.Sub(from); d > 0 {
		service := min(d, n.eventCPU.work)
		p[wire.PartCPUService] += service
		p[wire.PartCPUQueue] += d - service
	}
	return departs
}
