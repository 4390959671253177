package client

import (
	"fmt"
	"math/bits"
	"time"

	"interleave/internal/kernel/clock"
	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// TimestampSource is where timestamps come from.
type TimestampSource uint8

// The sources of timestamps.
const (
	// FromCounter is a global counter that clients read without any delay.
	FromCounter TimestampSource = iota
	// FromClock is each client's own clock. The client's number breaks ties.
	FromClock
	// FromOracle is a counter on a separate machine, so each timestamp takes a round trip.
	FromOracle
)

// TimestampSourceNames are the sources' names in a spec, indexed by TimestampSource.
var TimestampSourceNames = []string{"counter", "clock", "oracle"}

// String returns the source's name in a spec.
func (s TimestampSource) String() string { return TimestampSourceNames[s] }

// Stamping configures how clients obtain timestamps.
type Stamping struct {
	Source TimestampSource
	// Clocks are the clients' clocks, under FromClock.
	Clocks *clock.Clocks
	// CatchUp applies when a shard rejects an attempt's timestamp as too old. The client then advances
	// its clock past the highest timestamp that the shard has seen, but not beyond the bound on the skew.
	CatchUp bool
	// NodeClocks are the nodes' clocks, under FromClock and Protocol.ClockCommit.
	NodeClocks *clock.Clocks
	// OracleMayFail makes a client repeat an unanswered timestamp request after each RPC timeout, under
	// FromOracle.
	OracleMayFail bool
}

// A timestamp from a clock has the clock's reading in its high bits and the client's number in its low bits
// (Bernstein and Goodman 1981, section 4, after Lamport). Each reading of a client's clock exceeds the previous
// reading by at least a nanosecond, so the client's timestamps are unique and increasing. Nodes draw timestamps
// too. If the clients are numbered 0 to n-1, every node puts n in the low bits. A node's commit timestamp
// therefore never equals a client's snapshot timestamp.

// clientBits returns the number of low bits needed for the client numbers 0 to n-1, and for n, which the nodes
// use.
func clientBits(n int) int { return bits.Len(uint(n)) }

// LongestClocked returns the maximum duration of a run in which n clients draw timestamps from their clocks.
// Timestamps serve as version numbers, which must stay below 2^63.
func LongestClocked(n int) time.Duration {
	return time.Duration(uint64(1)<<(63-clientBits(n)) - 1)
}

// fromClock reports whether timestamps of this run come from clocks.
func (c *Clients) fromClock() bool {
	return c.cfg.Stamping.Source == FromClock && c.cfg.Protocol.Draws != 0
}

// clockStamp returns the lowest timestamp for a clock reading. At the start of a run, a slow clock's reading can
// be negative by up to the skew bound, so that bound is added to every reading.
func (c *Clients) clockStamp(reading event.Time) txnproto.Timestamp {
	st := &c.cfg.Stamping
	ns := uint64(reading.Add(st.Clocks.Bound() + 1))
	if ns >= 1<<(63-clientBits(len(c.sessions))) {
		panic(fmt.Sprintf("client: at %v: clock timestamp overflow with %d clients at clock value %v", c.loop.Now(), len(c.sessions), reading))
	}
	return txnproto.Timestamp(ns << clientBits(len(c.sessions)))
}

// newClockTS draws the timestamp for a reading of a client's clock.
func (c *Clients) newClockTS(id txnproto.ClientID, reading event.Time) txnproto.Timestamp {
	ts := c.clockStamp(reading) + txnproto.Timestamp(id)
	c.newest = max(c.newest, ts)
	return ts
}

// readingOf returns the clock reading that ts contains.
func (c *Clients) readingOf(ts txnproto.Timestamp) event.Time {
	return event.Time(ts >> clientBits(len(c.sessions))).Add(-c.cfg.Stamping.Clocks.Bound() - 1)
}

// nodeClock reads a node's clock, including any clock jump injected as a fault. The result is never below the
// lowest reading that a timestamp can represent.
func (c *Clients) nodeClock(n txnproto.NodeID) event.Time {
	clocks := c.cfg.Stamping.NodeClocks
	reading := clocks.Read(int(n), c.loop.Now()).Add(c.topology.Faults.ClockOffset(int(n)))
	return max(reading, event.Time(-clocks.Bound()))
}

// NodeStamp draws a timestamp from node n's clock. The result is always greater than the timestamp argument.
func (c *Clients) NodeStamp(n txnproto.NodeID, after txnproto.Timestamp) txnproto.Timestamp {
	reading := c.nodeClock(n)
	if after != 0 {
		reading = max(reading, c.readingOf(after)+1)
	}
	return c.clockStamp(reading) + txnproto.Timestamp(len(c.sessions))
}

// Behind returns approximately how long node n's clock will take to reach the clock reading that ts contains. It
// returns 0 if the clock has already reached that reading.
func (c *Clients) Behind(n txnproto.NodeID, ts txnproto.Timestamp) time.Duration {
	return max(c.readingOf(ts).Sub(c.nodeClock(n)), 0)
}

// NewTS draws the next timestamp from the counter.
func (c *Clients) NewTS() txnproto.Timestamp {
	if c.txns++; c.cfg.Staleness > 0 {
		c.stale.recordDraw(c)
	}
	return txnproto.Timestamp(c.txns)
}

// NewestTS returns the newest timestamp drawn so far.
func (c *Clients) NewestTS() txnproto.Timestamp {
	if c.fromClock() {
		return c.newest
	}
	return txnproto.Timestamp(c.txns)
}
