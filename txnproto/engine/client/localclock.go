package client

import (
	"time"

	"interleave/txnproto"
	"interleave/txnproto/commit"
)

// clockUnits implements the methods of commit.LocalClock that do not read a clock.
type clockUnits struct{ c *Clients }

func (u clockUnits) Skew() time.Duration { return u.c.cfg.Stamping.Clocks.Bound() }

func (u clockUnits) Observe(ts txnproto.Timestamp) { u.c.newest = max(u.c.newest, ts) }

func (u clockUnits) Add(ts txnproto.Timestamp, d time.Duration) txnproto.Timestamp {
	return txnproto.Timestamp(max(int64(ts)+int64(d)<<clientBits(len(u.c.sessions)), 1))
}

func (u clockUnits) Sub(a, b txnproto.Timestamp) time.Duration {
	return -time.Duration((int64(b) - int64(a)) >> clientBits(len(u.c.sessions)))
}

type clientClock struct {
	clockUnits
	id txnproto.ClientID
}

func (k clientClock) Read() txnproto.Timestamp {
	return k.c.newClockTS(k.id, k.c.cfg.Stamping.Clocks.Read(int(k.id), k.c.loop.Now()))
}

type nodeClock struct {
	clockUnits
	id txnproto.NodeID
}

func (k nodeClock) Read() txnproto.Timestamp { return k.c.NodeStamp(k.id, 0) }

// NodeClock returns a node's clock. REQUIRES: Stamping.NodeClocks is set.
func (c *Clients) NodeClock(n txnproto.NodeID) commit.LocalClock { return nodeClock{clockUnits{c}, n} }
