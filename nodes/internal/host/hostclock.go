package host

import (
	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// hostClock tracks the highest timestamp that a host has seen, and relates timestamps to the
// node's clock under Config.ClockCommit.
type hostClock struct {
	h       *Host
	maxSeen txnproto.Timestamp
}

// observe records the timestamp of an operation.
func (c *hostClock) observe(ts txnproto.Timestamp) { c.maxSeen = max(c.maxSeen, ts) }

// prepareTS returns b's prepare timestamp.
func (c *hostClock) prepareTS(b *branch) txnproto.Timestamp {
	h := c.h
	if !h.c.cfg.ClockCommit {
		return h.c.clients.NewestTS()
	}
	c.maxSeen = h.c.clients.NodeStamp(h.node.ID, c.maxSeen)
	b.prepareTS = c.maxSeen
	if !h.c.cfg.Protocol.DropReadOnly { // a new leader needs a bound on the commits whose reads it has lost
		h.c.newestPrepare = max(h.c.newestPrepare, b.prepareTS)
	}
	return c.maxSeen
}

// waitForClock postpones operation m and reports true if the node's clock is behind the
// attempt's timestamp. A transaction that prepares here in the meantime could otherwise belong
// in its snapshot (Du, Elnikety, Zwaenepoel 2013, the first of the two read delays).
// REQUIRES: Config.ClockCommit.
func (c *hostClock) waitForClock(b *branch, m *wire.Message) bool {
	h := c.h
	d := h.c.clients.Behind(h.node.ID, m.Tx.TS)
	if d == 0 {
		return false
	}
	m.Parts[wire.PartTimestamp] += d
	b.extras().clockAt = h.Now().Add(d)
	h.c.Recorder.Describe(event.KindClockSkew)
	h.lead.Redeliver(d, m)
	return true
}
