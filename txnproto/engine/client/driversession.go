package client

import (
	"fmt"
	"time"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// driverSession implements commit.Session, the part of commit.Attempt that a driver can use at any time.
type driverSession struct {
	s          *session
	intercepts bool // the driver is a commit.Interceptor

	// beginning is true from the call of commit.Interceptor.Begin until the driver calls Proceed.
	beginning bool
	// began is the time at which commit.Interceptor.Begin was called.
	began event.Time
	// outOfBandSent counts the out-of-band messages sent so far. The count is hashed into each message's random
	// seed.
	outOfBandSent uint64
	// silentSince holds, for each shard, the send time of the oldest unanswered out-of-band message, or 0 if there
	// is none.
	silentSince []event.Time

	timers    []driverTimer // the pending timers of the current attempt
	lastTimer uint32
}

type driverTimer struct {
	id     uint32
	arg    uint64
	handle event.Timer
}

// reset forgets the previous attempt.
func (d *driverSession) reset() {
	for _, t := range d.timers {
		d.s.c.loop.Cancel(t.handle)
	}
	d.timers, d.beginning = d.timers[:0], false
	clear(d.silentSince)
}

// awaitProceed delays the start of the program until the commit.Interceptor calls Proceed.
func (d *driverSession) awaitProceed() {
	s := d.s
	s.state, d.beginning, d.began = stateTimestamp, true, s.now()
	// Advance the sequence number, so that a duplicate of the oracle's reply is discarded as stale.
	s.router.nextCall()
}

func (d *driverSession) Proceed() {
	s := d.s
	if !d.beginning {
		panic(fmt.Sprintf("client: %v: the commit driver calls Proceed out of turn: want one call after Begin", s.tx.ID))
	}
	d.beginning = false
	s.attempt.charge(wire.PartTimestamp, s.now().Sub(d.began))
	s.attempt.advance(nil)
}

// active reports whether the commit.Driver may receive messages and timers now. Any driver may do so while it runs
// the commit. A commit.Interceptor may also do so before the commit, once its Begin method has been called.
func (d *driverSession) active() bool {
	s := d.s
	if s.state == stateCommit {
		return s.commit.strategy == commitStrategy(s.driver)
	}
	return d.intercepts && s.state.inAttempt() && (d.beginning || s.state != stateTimestamp)
}

func (d *driverSession) Tx() *txnproto.Info      { return &d.s.tx }
func (d *driverSession) Setting() commit.Setting { return *d.s.c.cfg.Setting }
func (d *driverSession) Now() event.Time         { return d.s.now() }
func (d *driverSession) MayFail() bool           { return d.s.detector != nil }
func (d *driverSession) Timeout() time.Duration  { return d.s.c.cfg.RPCTimeout }

func (d *driverSession) LocalClock() commit.LocalClock { return clientClock{clockUnits{d.s.c}, d.s.id} }

func (d *driverSession) SendOutOfBand(out commit.Message) {
	s := d.s
	d.watchLeader(out.To)
	node, ok := s.router.leader(out.To)
	if !ok {
		return
	}
	m := s.router.newMessage(wire.MsgKind(out.Kind), out.To, node)
	if d.outOfBandSent++; out.Seed == 0 {
		out.Seed = rng.Hash(commit.Seed(m.Key, out.Kind, out.To), d.outOfBandSent)
	}
	out.Tx, out.OutOfBand = s.tx, true
	commitwire.Pack(m, &out)
	m.From, m.OpSeq, m.Slot = commit.Client, 0, 0
	s.router.send(m)
}

// watchLeader marks a shard's cached leader as suspect if that leader has left an out-of-band message unanswered
// for an RPC timeout. The next lookup then searches for the current leader.
func (d *driverSession) watchLeader(shard txnproto.ShardID) {
	s := d.s
	if s.detector == nil {
		return
	}
	if d.silentSince == nil {
		d.silentSince = make([]event.Time, s.c.cluster.Shards())
	}
	switch since := &d.silentSince[shard]; {
	case *since == 0:
		*since = s.now()
	case s.now().Sub(*since) >= s.c.cfg.RPCTimeout:
		s.detector.leaders.suspect(shard)
		*since = s.now()
	default:
		// Send a keepalive to detect a change of leader. A former leader silently drops out-of-band messages, but it
		// answers a keepalive with a redirect.
		s.detector.keepAlive(shard)
	}
}

// heardFrom records that a shard's leader is reachable.
func (d *driverSession) heardFrom(shard txnproto.ShardID) {
	if shard >= 0 && int(shard) < len(d.silentSince) {
		d.silentSince[shard] = 0
	}
}

func (d *driverSession) After(delay time.Duration, arg uint64) {
	s := d.s
	d.lastTimer++
	handle := s.c.loop.Schedule(s.now().Add(delay), s.c.hDriverTimer, uint64(s.id)<<32|uint64(d.lastTimer))
	d.timers = append(d.timers, driverTimer{d.lastTimer, arg, handle})
}

// takeTimer removes the expired timer with the given ID, and returns the argument that was passed to After. It
// reports false if the timer is unknown or the driver is no longer active.
func (d *driverSession) takeTimer(id uint32) (arg uint64, ok bool) {
	for i, t := range d.timers {
		if t.id == id {
			d.timers = append(d.timers[:i], d.timers[i+1:]...)
			return t.arg, d.active()
		}
	}
	return 0, false
}
