package fault

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/internal/kernel/rng"
)

// Conditions is the set of faults in effect. It is the physical environment of a run: a
// component asks it what happens to its own message, event or clock, never about a peer.
//
// Node n is site n, and the machine of a service goes by its site too. A nil *Conditions has no
// faults.
type Conditions struct {
	loop     *event.Loop
	rand     *rng.Stream
	links    []*LinkFault
	nodes    []nodeConditions // by site; extended on demand for services
	watched  int              // the number of nodes
	watchers []func(node int)
	onKill   func(node int)
}

type nodeConditions struct {
	pauses, kills, crashes int // in effect
	deferred               []deferredEvent
	offset                 time.Duration // of its clock
}

type deferredEvent struct {
	handler event.HandlerID
	arg     uint64
}

// LinkFault affects every message from a site in From to another site in To.
type LinkFault struct {
	From, To  []bool        // by site; sites beyond the end are not included
	Loss      float64       // probability; 1 cuts the link
	Duplicate float64       // probability
	Delay     time.Duration // upper bound of a uniform extra delay, so messages are reordered
}

func (f *LinkFault) covers(from, to netsim.Site) bool {
	return int(from) < len(f.From) && int(to) < len(f.To) && f.From[from] && f.To[to]
}

// Fate is what the network does to one message. The zero value is normal delivery.
type Fate struct {
	Lost  bool
	Delay time.Duration // added to its latency
	// Echo, if not 0, is how much later a duplicate arrives.
	Echo time.Duration
}

// A duplicate trails its original by minEcho times a power of two below 2^echoDoublings, which
// is 10µs to 1.3s: most arrive within the same transaction, and some after a leader change.
const (
	minEcho       = 10 * time.Microsecond
	echoDoublings = 18
)

// NewConditions returns the conditions of a healthy cluster.
func NewConditions(loop *event.Loop, seed rng.Seed, nodes int) *Conditions {
	return &Conditions{loop: loop, rand: seed.Stream("faults/network"), nodes: make([]nodeConditions, nodes), watched: nodes}
}

// AddLinkFault puts f into effect for messages sent from now on.
func (c *Conditions) AddLinkFault(f *LinkFault) { c.links = append(c.links, f) }

// RemoveLinkFault ends f.
func (c *Conditions) RemoveLinkFault(f *LinkFault) {
	c.links = slices.DeleteFunc(c.links, func(g *LinkFault) bool { return g == f })
}

// Transmit draws the fate of a message that is sent now.
func (c *Conditions) Transmit(from, to netsim.Site) Fate {
	var fate Fate
	if c == nil || from == to {
		return fate
	}
	for _, f := range c.links {
		if !f.covers(from, to) {
			continue
		}
		if c.happens(f.Loss) {
			return Fate{Lost: true}
		}
		if f.Delay > 0 {
			fate.Delay += time.Duration(c.rand.Uint64n(uint64(f.Delay) + 1))
		}
		if c.happens(f.Duplicate) {
			fate.Echo = minEcho << c.rand.Uint64n(echoDoublings)
		}
	}
	return fate
}

func (c *Conditions) happens(p float64) bool {
	return p >= 1 || p > 0 && c.rand.Float64() < p
}

// Pause freezes a node, as a long garbage collection or a suspended virtual machine does. Its
// clock keeps running.
func (c *Conditions) Pause(node int) { c.site(node).pauses++ }

func (c *Conditions) site(i int) *nodeConditions {
	for i >= len(c.nodes) {
		c.nodes = append(c.nodes, nodeConditions{})
	}
	return &c.nodes[i]
}

// Paused reports whether node is frozen.
func (c *Conditions) Paused(node int) bool {
	return c != nil && node < len(c.nodes) && c.nodes[node].pauses > 0
}

// Defer queues an event of a paused node until Resume, and reports whether it did. Every
// handler that acts for a node starts with it.
func (c *Conditions) Defer(node int, h event.HandlerID, arg uint64) bool {
	if !c.Paused(node) {
		return false
	}
	n := &c.nodes[node]
	n.deferred = append(n.deferred, deferredEvent{h, arg})
	return true
}

// Resume ends one Pause. With the last, the node's deferred events run in their original order.
func (c *Conditions) Resume(node int) {
	n := &c.nodes[node]
	if n.pauses--; n.pauses > 0 {
		return
	}
	c.notify(node)
	deferred := n.deferred
	n.deferred = nil
	for _, e := range deferred {
		c.loop.Call(e.handler, e.arg)
	}
}

// Kill records that a node's process, which the caller has stopped, is dead while its host stays up.
func (c *Conditions) Kill(node int) {
	n := &c.nodes[node]
	if n.kills++; n.kills == 1 && n.crashes == 0 && c.onKill != nil {
		c.onKill(node)
	}
}

// Revive ends one Kill.
func (c *Conditions) Revive(node int) { c.nodes[node].kills-- }

// Refuses reports whether a node's host is up without its process, and so refuses connections.
func (c *Conditions) Refuses(node int) bool {
	return c != nil && node < len(c.nodes) && c.nodes[node].kills > 0 && c.nodes[node].crashes == 0
}

// OnKill sets the function that resets the connections of a process that was running until now.
func (c *Conditions) OnKill(f func(node int)) {
	if c != nil {
		c.onKill = f
	}
}

// JumpClock moves a node's clock forward, or backward if by is negative.
func (c *Conditions) JumpClock(node int, by time.Duration) {
	c.nodes[node].offset += by
	if !c.Paused(node) {
		c.notify(node)
	}
}

// ClockOffset is how far a node's clock is ahead of virtual time.
func (c *Conditions) ClockOffset(node int) time.Duration {
	if c == nil {
		return 0
	}
	return c.nodes[node].offset
}

// OnTimeSkip registers f to run when a node finds its clock changed by a jump or a pause,
// before any other event of that node. Checking a lease there is equivalent to checking it
// before every event, and costs nothing in between.
func (c *Conditions) OnTimeSkip(f func(node int)) {
	if c != nil {
		c.watchers = append(c.watchers, f)
	}
}

func (c *Conditions) notify(node int) {
	if node >= c.watched {
		return
	}
	for _, f := range c.watchers {
		f(node)
	}
}
