package client

import (
	"fmt"
	"slices"

	"interleave/internal/kernel/event"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// drivenCommit is the commitStrategy that runs a commit.Driver. It implements commit.Attempt, the
// interface through which the driver sends its messages and reports the outcome.
type drivenCommit struct {
	driverSession
	driver commit.Driver
	buffer *writeBuffer // nil unless writes are buffered
	inbox  commit.Message

	// participants has one element for each of the session's branches, in the same order.
	participants []commit.Participant
	// calls[i] is the state of the messages to participants[i].
	calls   []drivenCall
	merged  commit.Ballot
	ballots int
	// drawn is the commit timestamp that the latest call of Stamp has obtained.
	drawn txnproto.Timestamp

	unanswered int
	// stamping is true while the Stamp method waits for the timestamp oracle.
	stamping bool
	// charged is the time up to which the attempt's latency is accounted for.
	charged event.Time

	// These fields are valid while a method of the driver runs.

	// reply is the reply that the driver is handling. If the reply ends the current set of parallel calls, endRound
	// adds the time of the reply's call to the attempt's latency breakdown.
	reply *wire.Message
	// cause is the answer of a leaderless protocol that the driver is handling, if it is about the current attempt.
	cause *wire.Message
	// inRound is true if the running method has used Call to begin a round: a set of parallel requests to
	// participants.
	inRound bool
	// lacksLeader is true if the running method has used Call on a shard that has no known leader.
	lacksLeader bool
}

// drivenCall is the state of the messages to one participant.
type drivenCall struct {
	kind    commit.Kind
	pending bool
	// first is the kind of the first message to the participant. That message carries the buffered writes. The field
	// is valid if sent is true.
	first commit.Kind
	sent  bool
}

var _ commit.Attempt = (*drivenCommit)(nil)

func newDrivenCommit(s *session, driver commit.Driver, buffer *writeBuffer) *drivenCommit {
	_, intercepts := driver.(commit.Interceptor)
	return &drivenCommit{driverSession: driverSession{s: s, intercepts: intercepts}, driver: driver, buffer: buffer}
}

func (d *drivenCommit) start(s *session) {
	if i := s.branches.firstWriter(); i > 0 { // Systems keep a transaction's record with its first write, however far that is.
		moveToFront(s.branches.list, i)
	}
	d.merged, d.ballots, d.drawn, d.unanswered, d.stamping = commit.Ballot{}, 0, 0, 0, false
	d.charged = s.now()
	d.participants, d.calls = d.participants[:0], d.calls[:0]
	for i := range s.branches.list {
		b := &s.branches.list[i]
		d.participants = append(d.participants, commit.Participant{Shard: b.Shard, Wrote: b.Wrote})
		d.calls = append(d.calls, drivenCall{})
	}
	d.driver.Start(d)
	d.returned()
}

// receive handles a message of the commit protocol, unless it is stale.
func (d *drivenCommit) receive(m *wire.Message) { d.s.c.routing.receive(d, m) }

func (d *drivenCommit) onReply(s *session, m *wire.Message) {
	switch {
	case m.Kind == wire.MsgWound:
		d.interrupt(m.Reason)
		return
	case m.Kind != wire.MsgTimestampReply:
		if d.heardFrom(m.From); s.router.isCurrent(m) && !m.OutOfBand && d.unanswered > 0 {
			d.reply = m
			s.router.watch(m)
		}
		commitwire.Unpack(&d.inbox, m)
		d.driver.Reply(d, &d.inbox)
	case d.stamping && s.router.isCurrent(m):
		s.attempt.charge(wire.PartTimestamp, s.router.elapsed())
		d.charged = s.now()
		d.endRound()
		d.onStamped(m.Tx.TS)
	}
	d.returned()
}

func (d *drivenCommit) onTimer(id uint32) {
	if arg, ok := d.takeTimer(id); ok {
		d.driver.(commit.Timed).Timer(arg)
		d.returned()
	}
}

func (d *drivenCommit) resolve(s *session) {
	d.charged = s.now() // the router has charged the wait as a failover
	d.interrupt(txnproto.RPCTimeout)
}

func (d *drivenCommit) interrupt(reason txnproto.AbortReason) {
	d.endRound()
	d.driver.Timeout(d, reason)
	d.returned()
}

// returned clears the fields that are valid only while a method of the commit.Driver runs. If that method has called
// a shard without a leader, returned also schedules a poll for the leader. It must be called after each method of
// the driver.
func (d *drivenCommit) returned() {
	if d.lacksLeader {
		d.s.router.pollLeader()
	}
	d.reply, d.inRound, d.lacksLeader = nil, false, false
}

// endRound ends the current set of parallel calls, and stops waiting for any that are unanswered. Parallel calls
// overlap in time, so only the reply being handled is added to the attempt's latency.
func (d *drivenCommit) endRound() {
	s := d.s
	if d.reply != nil {
		s.attempt.chargeCall(d.reply)
		d.charged = s.now()
	}
	d.chargeDriver()
	for i := range d.calls {
		d.calls[i].pending = false
	}
	d.unanswered, d.stamping, d.reply, d.inRound, d.lacksLeader = 0, false, nil, false, false
	s.router.stopWaiting()
	s.router.cancelTimer()
}

// chargeDriver charges the time in which the driver has waited for its own timers or out-of-band messages.
func (d *drivenCommit) chargeDriver() {
	d.s.attempt.charge(wire.PartCommit, d.s.now().Sub(d.charged))
	d.charged = d.s.now()
}

func (d *drivenCommit) Participants() []commit.Participant { return d.participants }
func (d *drivenCommit) Unanswered() int                    { return d.unanswered }

func (d *drivenCommit) Join(shard txnproto.ShardID) int {
	i := slices.IndexFunc(d.participants, func(p commit.Participant) bool { return p.Shard == shard })
	if i >= 0 {
		return i
	}
	d.s.branches.add(shard)
	d.participants, d.calls = append(d.participants, commit.Participant{Shard: shard}), append(d.calls, drivenCall{})
	return len(d.participants) - 1
}

// SendOutOfBand sends an out-of-band message to a shard or to a service.
func (d *drivenCommit) SendOutOfBand(out commit.Message) { d.s.c.routing.sendOutOfBand(d, out) }

// sendToService sends an out-of-band message directly, because a service has no leader or term to look up.
func (d *drivenCommit) sendToService(out *commit.Message) {
	s := d.s
	if s.detector.isDown() {
		return
	}
	m := s.router.newMessage(wire.MsgKind(out.Kind), out.To, noNode)
	d.outOfBandSent++
	if out.Seed == 0 {
		out.Seed = rng.Hash(m.Key, d.outOfBandSent)
	}
	out.Tx, out.OutOfBand = s.tx, true
	commitwire.Pack(m, out)
	m.From = commit.Client
	if w := s.c.cfg.Watcher; w != nil && d.MayFail() && d.active() {
		w.Sent(m, s.now(), event.Never)
	}
	s.c.cluster.FromClient(s.id, m)
}

func (d *drivenCommit) Release() {
	s := d.s
	s.branches.list = slices.DeleteFunc(s.branches.list, func(b branch) bool { return b.node == noNode })
	s.branches.endAll()
	d.participants, d.calls = d.participants[:0], d.calls[:0]
	d.merged.Wrote = int32(len(d.Writes()))
}

func (d *drivenCommit) Writes() []txnproto.Op {
	if d.buffer == nil {
		return nil
	}
	return d.buffer.writes
}

// pack converts the driver's message to a new wire message, addressed to the leader of participant i. It returns nil
// if the participant's shard has no known leader.
func (d *drivenCommit) pack(i int, out *commit.Message) *wire.Message {
	s, b, call := d.s, &d.s.branches.list[i], &d.calls[i]
	node, ok := s.router.leader(b.Shard)
	if !ok {
		return nil
	}
	m := s.router.newMessage(wire.MsgKind(out.Kind), b.Shard, node)
	if out.Tx, out.Ballot = s.tx, d.merged; out.Seed == 0 {
		out.Seed = commit.Seed(m.Key, out.Kind, b.Shard)
	}
	commitwire.Pack(m, out)
	// A negative Slot asks the shard to open a branch. Only the first message may do so, because a later message
	// could reach a new leader, which would open the branch again.
	if m.From, m.Slot = commit.Client, b.Slot; call.sent {
		m.Slot = max(m.Slot, 0)
	} else {
		call.sent, call.first = true, out.Kind
	}
	if d.buffer != nil && out.Kind == call.first && out.Outcome == txnproto.Undecided {
		d.buffer.attachShard(m)
	}
	return m
}

func (d *drivenCommit) Send(i int, out commit.Message) {
	if m := d.pack(i, &out); m != nil {
		m.OpSeq = 0 // no reply is expected, so the message has no sequence number
		d.s.router.send(m)
	}
}

func (d *drivenCommit) Call(i int, out commit.Message) {
	if !d.inRound {
		d.endRound()
		d.inRound = true
		d.s.router.nextCall()
	}
	call := &d.calls[i]
	if call.pending {
		panic(fmt.Sprintf("client: %v: the commit driver calls %v twice in one round", d.s.tx.ID, d.participants[i].Shard))
	}
	call.kind, call.pending = out.Kind, true
	d.unanswered++
	if m := d.pack(i, &out); m != nil {
		d.s.router.call(m)
	} else {
		d.lacksLeader = true
	}
}

func (d *drivenCommit) Submit() bool {
	s := d.s
	d.chargeDriver()
	leaderless := func(p commit.Participant) bool {
		_, known := s.router.leader(p.Shard)
		return !known
	}
	if slices.ContainsFunc(d.participants, leaderless) {
		s.commit.awaitLeader()
		return false
	}
	coordinator := s.branches.chooseCoordinator()
	moveToFront(d.participants, coordinator)
	moveToFront(d.calls, coordinator)
	s.commit.startWith(coordinatedCommit{})
	return true
}

func (d *drivenCommit) SingleShard() bool {
	s, cluster := d.s, d.s.c.cluster
	p, declares := s.request.prog.(txnproto.Declarer)
	if !declares || cluster.Shards() == 1 {
		return cluster.Shards() == 1
	}
	ops := s.c.declare(p)
	return !slices.ContainsFunc(ops, func(op txnproto.Op) bool {
		home := cluster.ShardOf(ops[0].Key)
		if op.Kind == txnproto.Scan {
			return nextShard(cluster, &op, noShard) != home || nextShard(cluster, &op, home) != noShard
		}
		return cluster.ShardOf(op.Key) != home
	})
}

func (d *drivenCommit) Answered(from txnproto.ShardID, kind commit.Kind) (int, bool) {
	i := slices.IndexFunc(d.participants, func(p commit.Participant) bool { return p.Shard == from })
	if i < 0 || !d.calls[i].pending || d.calls[i].kind != kind {
		return i, false
	}
	d.calls[i].pending = false
	if detector := d.s.detector; detector != nil {
		detector.answered(from)
	}
	if d.unanswered--; d.unanswered == 0 {
		d.endRound()
	}
	return i, true
}

func (d *drivenCommit) Merge(b commit.Ballot) txnproto.AbortReason {
	d.ballots++
	return commitwire.Merge(&d.merged, b, d.s.c.cfg.Protocol)
}

func (d *drivenCommit) Stamp() {
	s, cfg := d.s, &d.s.c.cfg
	d.endRound()
	switch {
	case commitwire.HasOwnCommitTS(&s.tx, d.drawn):
		d.driver.Stamped(d)
	case cfg.Protocol.Versioning != txnproto.VersionByCommit:
		d.onStamped(0)
	case cfg.Stamping.Source == FromOracle:
		d.stamping = true
		s.router.nextCall()
		s.router.callOracle()
		if s.detector != nil {
			// Set a deadline for the oracle's reply. If the client is down when the reply arrives, the reply is
			// lost.
			s.detector.expect(noShard, noNode)
		}
	case cfg.Stamping.NodeClocks != nil:
		d.onStamped(d.merged.PrepareTS)
	default:
		d.onStamped(s.c.NewTS())
	}
}

func (d *drivenCommit) onStamped(ts txnproto.Timestamp) {
	d.s.tx.CommitTS, d.drawn = ts, ts
	d.driver.Stamped(d)
}

func (d *drivenCommit) Finish(o txnproto.Outcome, reason txnproto.AbortReason) {
	s := d.s
	if s.state != stateCommit && d.active() && o == txnproto.Aborted && reason != txnproto.NoReason {
		s.attempt.onKilled(reason)
		return
	}
	rolledBack := s.procedure != nil && o == txnproto.Aborted && reason == txnproto.NoReason
	if s.state != stateCommit || o == txnproto.Undecided || (o == txnproto.Aborted) != (reason != txnproto.NoReason) && !rolledBack {
		panic(fmt.Sprintf("client: %v: the commit driver calls Finish(%v, %v): want one call, committed or aborted with a reason", d.s.tx.ID, o, reason))
	}
	d.chargeCause()
	d.endRound()
	s.branches.clear() // the driver notifies the participants
	if rolledBack {
		s.request.onFinished(EndRolledBack)
		return
	}
	if o == txnproto.Aborted {
		s.attempt.abort(reason)
		return
	}
	wrote := d.merged.Wrote
	if d.ballots != len(d.participants) {
		wrote = -1
	}
	s.commit.onCommitted(wrote, d.s.tx.CommitTS)
}
