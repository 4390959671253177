package host

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/commitwire"
	"interleave/txnproto/engine/wire"
)

// coordination is one commit at its coordinator. It implements commit.Coordination.
type coordination struct {
	h            *Host
	participants []commit.Participant // this shard first
	calls        []call               // by participant
	extra        []participantExtra   // by participant; empty unless one has any
	slot         int32
	coordinationState
}

// call is a message that is repeated until it is answered, without the fields that send fills in.
type call struct {
	unanswered                    bool
	kind                          commit.Kind
	outcome                       txnproto.Outcome
	reason                        txnproto.AbortReason
	readOnly, presumed, outOfBand bool
	hasContent                    bool // the rest is in participantExtra
}

// participantExtra is the state of a participant that two-phase commit does not need.
type participantExtra struct {
	writes []txnproto.Put // see commit.Coordination.Writes

	// The content of its call.
	seed    uint64
	series  uint64
	shards  []txnproto.ShardID
	puts    []txnproto.Put
	payload commit.Payload
}

// coordinationState is the part of a coordination that is cleared when its slot is reused.
type coordinationState struct {
	unanswered int32
	ticks      int32 // of failure detection, since its latest call
	stampTicks int32 // since it last asked the oracle
	stamping   bool  // it waits for the oracle
	outcome    txnproto.Outcome

	tx      txnproto.Info // ID is 0 while the slot is free
	seed    uint64        // of its messages
	local   *branch
	merged  commit.Ballot
	drawn   txnproto.Timestamp // by the latest Stamp
	request *wire.Message      // the client's, while it waits for the outcome; else nil
	latency commitLatency
}

func (co *coordination) Tx() *txnproto.Info                 { return &co.tx }
func (co *coordination) Participants() []commit.Participant { return co.participants }
func (co *coordination) Slot() int                          { return int(co.slot) }
func (co *coordination) Outcome() txnproto.Outcome          { return co.outcome }
func (co *coordination) Merged() commit.Ballot              { return co.merged }
func (co *coordination) Unanswered() int                    { return int(co.unanswered) }

func (co *coordination) Local() commit.Branch {
	if co.local != nil {
		return &co.local.handle
	}
	b, _ := co.h.env.Branch(&co.tx) // until Prepare, it can be aborted like any other
	return b
}

// setParticipants makes room for n participants without calls, and returns them.
func (co *coordination) setParticipants(n int) []commit.Participant {
	if n > len(co.calls) {
		co.participants, co.calls = make([]commit.Participant, n), make([]call, n)
	}
	co.participants = co.participants[:n]
	co.extra = co.extra[:0]
	return co.participants
}

// extraOf returns the participantExtra of participant i, and allocates it if necessary.
func (co *coordination) extraOf(i int) *participantExtra {
	if n := len(co.participants); len(co.extra) == 0 {
		co.extra = slices.Grow(co.extra, n)[:n]
		for j := range co.extra {
			co.extra[j].writes = co.extra[j].writes[:0]
		}
	}
	return &co.extra[i]
}

func (co *coordination) Writes(i int) []txnproto.Put {
	if len(co.extra) == 0 {
		return nil
	}
	return co.extra[i].writes
}

func (co *coordination) SetWrites(i int, puts []txnproto.Put) {
	if len(puts)+len(co.extra) > 0 {
		x := co.extraOf(i)
		x.writes = append(x.writes[:0], puts...)
	}
}

// indexOf returns the index of shard s among the participants, or -1.
func (co *coordination) indexOf(s txnproto.ShardID) int {
	for i := range co.participants {
		if co.participants[i].Shard == s {
			return i
		}
	}
	return -1
}

// attachLocal makes b the coordinator's own branch.
func (co *coordination) attachLocal(b *branch) {
	co.local, b.coordination, b.local, b.coordinator = b, co, true, co.h.shard
}

// detachLocal is called before the local branch ends.
func (co *coordination) detachLocal(o txnproto.Outcome) {
	if o == txnproto.Committed {
		co.local.tx.CommitTS, co.local.tx.Agreed = co.tx.CommitTS, co.merged.Vote
		if co.request != nil {
			co.latency.catchUp(co.h)
		}
	}
	co.local = nil
}

// Prepare validates the local branch. It reports false if the role has closed the coordination during the call.
func (co *coordination) Prepare() bool {
	h, txn := co.h, co.tx.ID
	b := h.branches.of(&co.tx)
	if !b.alive() {
		h.role.Abort(co, h.branches.reap(b))
		return co.tx.ID == txn
	}
	if b.committing() {
		panic(h.c.commit.misuse(&co.tx, "Prepare of a local branch that is not Active"))
	}
	co.attachLocal(b)
	b.tx.CommitTS = cmp.Or(co.tx.CommitTS, b.tx.CommitTS)
	b.tx.Alone = len(co.participants) == 1 && h.c.commit.setting.Timestamps != commit.Oracle && !h.validator.flusher.needed(b)
	if co.request != nil {
		b.tx.ReadsAt = max(b.tx.ReadsAt, co.request.ReadsAt)
	}
	co.latency.bookProtocol(h)
	h.validator.validate(b)
	return co.tx.ID == txn
}

func (co *coordination) Merge(b commit.Ballot) txnproto.AbortReason {
	return commitwire.Merge(&co.merged, b, co.h.c.cfg.Protocol)
}

func (co *coordination) Stamp() {
	h := co.h
	co.latency.catchUp(h)
	if commitwire.HasOwnCommitTS(&co.tx, co.drawn) {
		co.reportStamp()
		return
	}
	switch h.c.commit.setting.Timestamps {
	case commit.NoTimestamps:
		co.onStamped(0)
	case commit.Counter:
		co.onStamped(h.c.clients.NewTS())
	case commit.Clocks:
		co.onStamped(co.merged.PrepareTS)
	case commit.Oracle:
		co.stamping = true
		co.askOracle(false)
	default:
		panic("nodes: unknown source of timestamps")
	}
}

func (co *coordination) WaitedForClock() { co.latency.onTimestamp(co.h) }

func (co *coordination) askOracle(again bool) {
	h := co.h
	m := h.c.pool.New(wire.MsgTimestamp)
	m.Tx, m.From, m.Key = co.tx, h.shard, commit.Seed(co.seed, commit.Kind(wire.MsgTimestamp), h.shard)
	if h.c.OracleMayFail {
		m.Series = m.Key // so that a busy oracle does not also serve the repetitions
	}
	co.stampTicks = 0
	h.lead.ToOracle(m, again)
}

func (co *coordination) onStamped(ts txnproto.Timestamp) {
	co.tx.CommitTS, co.drawn = ts, ts
	co.reportStamp()
}

// reportStamp passes the commit timestamp to the local branch and the role.
func (co *coordination) reportStamp() {
	if co.stamping = false; co.local != nil {
		co.local.tx.CommitTS = co.tx.CommitTS
	}
	co.h.role.Stamped(co)
}

// send sends out to participant i.
func (co *coordination) send(i int, out *commit.Message) {
	h := co.h
	m := h.env.packAs(out, co.participants[i].Shard, &co.tx, &co.merged)
	if m.Key == 0 {
		m.Key = commit.Seed(co.seed, out.Kind, m.Shard)
	}
	if h.c.cfg.BufferedWrites && co.outcome == txnproto.Undecided {
		h.buffered.attach(m)
	}
	h.lead.ToShard(m)
}

func (co *coordination) Send(i int, m commit.Message) { co.send(i, &m) }

func (co *coordination) Call(i int, m commit.Message) {
	co.expect(i, &m)
	if co.h.serving { // otherwise when the participant's leader is known
		co.send(i, &m)
	}
}

func (co *coordination) Expect(i int, m commit.Message) { co.expect(i, &m) }

// expect makes m the unanswered call to participant i.
func (co *coordination) expect(i int, m *commit.Message) {
	co.endCall(i)
	co.unanswered, co.ticks = co.unanswered+1, 0
	c := &co.calls[i]
	c.unanswered, c.kind, c.outcome, c.reason = true, m.Kind, m.Outcome, m.Reason
	c.readOnly, c.presumed, c.outOfBand = m.ReadOnly, m.Presumed, m.OutOfBand
	if c.hasContent = m.Seed|m.Series != 0 || len(m.Shards)+len(m.Puts) > 0 || m.Payload != nil; c.hasContent {
		x := co.extraOf(i)
		x.seed, x.series = m.Seed, m.Series
		x.shards, x.puts, x.payload = append(x.shards[:0], m.Shards...), append(x.puts[:0], m.Puts...), m.Payload
	}
}

// expected is the inverse of expect.
func (co *coordination) expected(i int) commit.Message {
	c := &co.calls[i]
	m := commit.Message{Kind: c.kind, Outcome: c.outcome, Reason: c.reason, ReadOnly: c.readOnly, Presumed: c.presumed, OutOfBand: c.outOfBand}
	if c.hasContent {
		x := &co.extra[i]
		m.Seed, m.Series, m.Shards, m.Puts, m.Payload = x.seed, x.series, x.shards, x.puts, x.payload
	}
	return m
}

// awaits reports whether the call to participant i, who may not exist, is unanswered.
func (co *coordination) awaits(i int) bool {
	return i > 0 && i < len(co.participants) && co.calls[i].unanswered
}

// repeat sends the call to participant i again.
func (co *coordination) repeat(i int) { co.Send(i, co.expected(i)) }

func (co *coordination) endCall(i int) {
	if c := &co.calls[i]; c.unanswered {
		c.unanswered = false
		co.unanswered--
	}
}

// endCalls stops all retransmission.
func (co *coordination) endCalls() {
	for i := 0; co.unanswered > 0; i++ {
		co.endCall(i)
	}
}

func (co *coordination) Answered(from txnproto.ShardID, kind commit.Kind) (int, bool) {
	i := co.indexOf(from)
	if !co.awaits(i) || co.calls[i].kind != kind {
		return i, false
	}
	co.endCall(i)
	return i, true
}

// Reply records the outcome and sends it to the client.
func (co *coordination) Reply(o txnproto.Outcome, reason txnproto.AbortReason) {
	h := co.h
	if co.outcome != txnproto.Undecided || o == txnproto.Undecided || (o == txnproto.Aborted) != (reason != txnproto.NoReason) {
		panic(h.c.commit.misuse(&co.tx, "Reply(%v, %v) while %v: want one call, committed or aborted with a reason", o, reason, co.outcome))
	}
	co.outcome, co.stamping = o, false
	if o == txnproto.Committed && co.request != nil {
		co.latency.onCommitted(h)
	}
	co.sendOutcome(reason)
}

// sendOutcome sends the current outcome to the client, if it waits for one.
func (co *coordination) sendOutcome(reason txnproto.AbortReason) {
	if co.request == nil {
		return
	}
	h := co.h
	m := h.c.pool.New(wire.MsgOutcome)
	m.Tx = co.tx // alone: a tuple assignment copies it twice
	m.Parts = co.request.Parts
	m.Flight = co.request.Flight
	m.OpSeq, m.Outcome, m.Reason, m.From, m.Wrote, m.Key = co.request.OpSeq, co.outcome, reason, h.shard, co.merged.Wrote, co.seed
	m.MaxSeenTS = h.clock.maxSeen
	co.dropRequest()
	h.router.replyOutcome(m)
}

// dropRequest frees the client's request, if there is one.
func (co *coordination) dropRequest() {
	if co.request != nil {
		co.h.c.pool.Free(co.request)
	}
	co.request, co.latency.parts = nil, &co.h.coordinations.unreported
}

func (co *coordination) Close() {
	if co.outcome == txnproto.Undecided || co.tx.ID == 0 || co.Local() != nil {
		panic(co.h.c.commit.misuse(&co.tx, "Close: want one call, after Reply and after the End of the local branch"))
	}
	co.endCalls()
	co.h.coordinations.free(co)
}
