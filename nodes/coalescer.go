package nodes

import (
	"fmt"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/netsim"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// coalescer keeps one controller's periodic messages to another from piling up at a link or a CPU. While one
// waits in that queue for longer than its period, the coalescer holds back the next, and lets each later one
// replace it; see txnproto.PeerMessage.Period. Any other message first releases the one that is held, so their
// order is kept.
//
// Unlike a seriesFilter, it always delivers the newest message. That one implies the earlier ones, and its sender
// never repeats it.
type coalescer struct {
	lead    *leadership
	name    string            // of its timer
	freeAt  func() event.Time // when the queue would begin to serve a new message
	forward func(*wire.Message)

	until    event.Time    // when the queue begins to serve the previous periodic message, if that is late
	held     *wire.Message // nil: none
	hRelease event.HandlerID
	hasTimer bool // hRelease is registered
}

// coalescers are the two of a leader for one peer.
type coalescers struct{ toLink, toCPU coalescer }

// coalescersOf returns those for the messages to and from peer.
func (l *leadership) coalescersOf(peer txnproto.ShardID) *coalescers {
	if l.coalescers == nil {
		l.coalescers = make([]*coalescers, l.c.cfg.Shards)
	}
	if l.coalescers[peer] == nil {
		l.coalescers[peer] = &coalescers{
			toLink: coalescer{lead: l, name: fmt.Sprint("coalesce.to/", peer), forward: l.toShard, freeAt: func() event.Time { return l.canSendAt(peer) }},
			toCPU:  coalescer{lead: l, name: fmt.Sprint("coalesce.from/", peer), forward: l.node.enqueueNow, freeAt: l.node.cpuFreeAt},
		}
	}
	return l.coalescers[peer]
}

// pass forwards m, now or later, unless a later message replaces it.
func (co *coalescer) pass(m *wire.Message) {
	c := co.lead.c
	switch {
	case m.Control.Period == 0:
		co.release()
		co.forward(m)
	case co.held != nil:
		c.net.skipReception(co.held)
		c.pool.Free(co.held)
		co.held = m
	case co.until > c.loop.Now():
		if !co.hasTimer {
			co.hRelease, co.hasTimer = co.lead.Register(co.name, event.KindTimer, co.onTimer), true
		}
		co.held = m
		c.loop.At(co.until, co.hRelease, 0)
	default:
		co.forwardPeriodic(m)
	}
}

func (co *coalescer) forwardPeriodic(m *wire.Message) {
	if free := co.freeAt(); free.Sub(co.lead.c.loop.Now()) > m.Control.Period {
		co.until = free
	}
	co.forward(m)
}

func (co *coalescer) onTimer(uint64) {
	if co.until <= co.lead.c.loop.Now() { // otherwise the message that set this timer has been released
		co.release()
	}
}

func (co *coalescer) release() {
	m := co.held
	switch co.held = nil; {
	case m == nil:
	case co.lead.ended:
		co.lead.c.pool.Free(m)
	default:
		co.forwardPeriodic(m)
	}
}

// canSendAt returns when the link to the leader of s will have sent all that it has and, if messages cost CPU time, the
// node can work on another. It returns 0 if no leader is known.
func (l *leadership) canSendAt(s txnproto.ShardID) event.Time {
	to, known := l.leaderOf(s)
	if !known {
		return 0
	}
	at := l.c.cfg.Net.IdleAt(netsim.Site(l.node.hw.ID), netsim.Site(to))
	if l.node.hw.ChargesMessages() {
		// The messages of one event leave one after another, however many CPUs are idle.
		at = max(at, l.node.cpuFreeAt(), l.c.loop.Now().Add(l.node.hw.SendDelay()))
	}
	return at
}

func (n *Node) cpuFreeAt() event.Time {
	if n.hw.CPU.Servers() == 0 { // unlimited
		return 0
	}
	return n.hw.CPU.NextFree()
}
