package load

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/policy"
)

// queueClock implements policies.Clock for a queue whose free places are handed out by fill.
type queueClock struct {
	loop *Loop
	fill func()
}

// Now implements policies.Clock.
func (c queueClock) Now() event.Time { return c.loop.now() }

// WakeAt implements policies.Clock.
func (c queueClock) WakeAt(t event.Time) { c.loop.at(t, c.fill) }

// fillSlots wakes the clients to which the admission policy gives the free slots under the multiprogramming limit.
func (l *Loop) fillSlots() {
	for l.MPL == 0 || l.slots.Running() < l.MPL {
		next := l.slots.Admit()
		if next == nil {
			return
		}
		l.Clients[next.Client].wake()
	}
}

// joinAdmission queues the client for a slot, unless it has one or waits already.
func (c *Client) joinAdmission() {
	if l := c.loop; !c.slot.Waiting() && !c.slot.Running() {
		c.slot.Client = c.ID
		c.slot.Request = l.describe(c.request, c.Program, c.previous.Attempt+1, l.now())
		l.slots.Push(&c.slot)
		l.fillSlots()
	}
}

// leaveAdmission gives up the client's slot, or its wait for one.
func (c *Client) leaveAdmission() {
	if c.loop.slots.Remove(&c.slot) {
		c.loop.fillSlots()
	}
}

// describe returns a request as the policies see it.
func (l *Loop) describe(r *client.RequestRecord, program txnproto.Program, attempt int, queued event.Time) policy.Request {
	view := policy.Request{ID: r.Request, Class: r.Class, Attempt: attempt, Arrival: r.Arrival, Queued: queued}
	if l.Priorities != nil {
		view.Priority = l.Priorities.Priority(r.Class)
	}
	l.policies.Hint(&view, program)
	return view
}
