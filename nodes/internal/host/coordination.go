package host

import (
	"slices"

	"interleave/internal/commitwire"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/wire"
)

// coordination is one commit at its coordinator. It implements commit.Coordination.
type coordination struct {
	h            *Host
	slot         int
	participants []commit.Participant // this shard first
	calls        []call               // by participant
	coordinationState
}

// call is a message that is repeated until it is answered. It has only the fields that pack does not
// fill in, since there is one for each participant of each commit in progress.
type call struct {
	unanswered                    bool
	kind                          commit.Kind
	outcome                       txnproto.Outcome
	reason                        txnproto.AbortReason
	readOnly, presumed, outOfBand bool
	seed                          uint64
	content                       *callContent // nil: none
}

type callContent struct {
	shards  []txnproto.ShardID
	puts    []txnproto.Put
	payload commit.Payload
}

// newCall returns the unanswered call of m.
func newCall(m *commit.Message) call {
	c := call{
		unanswered: true, kind: m.Kind, outcome: m.Outcome, reason: m.Reason,
		readOnly: m.ReadOnly, presumed: m.Presumed, outOfBand: m.OutOfBand, seed: m.Seed,
	}
	if len(m.Shards)+len(m.Puts) > 0 || m.Payload != nil {
		c.content = &callContent{slices.Clone(m.Shards), slices.Clone(m.Puts), m.Payload}
	}
	return c
}

// message is the inverse of newCall.
func (c *call) message() commit.Message {
	m := commit.Message{
		Kind: c.kind, Outcome: c.outcome, Reason: c.reason,
		ReadOnly: c.readOnly, Presumed: c.presumed, OutOfBand: c.outOfBand, Seed: c.seed,
	}
	if x := c.content; x != nil {
		m.Shards, m.Puts, m.Payload = x.shards, x.puts, x.payload
	}
	return m
}

// coordinationState is the part of a coordination that starts as zero.
type coordinationState struct {
	tx      txnproto.Info // ID is 0 while the slot is free
	seed    uint64        // of its messages
	local   *branch
	readsAt txnproto.Timestamp // see txnproto.Txn.ReadsAt
	merged  commit.Ballot
	outcome txnproto.Outcome

	unanswered int
	ticks      int32 // of failure detection, since its latest call
	stamping   bool  // it waits for the oracle
	stampTicks int32 // since it last asked

	clientWaits bool
	opSeq       int32 // of the client's request
	latency     commitLatency
}

func (co *coordination) Tx() *txnproto.Info                 { return &co.tx }
func (co *coordination) Participants() []commit.Participant { return co.participants }
func (co *coordination) Slot() int                          { return co.slot }
func (co *coordination) Outcome() txnproto.Outcome          { return co.outcome }
func (co *coordination) Merged() commit.Ballot              { return co.merged }
func (co *coordination) Unanswered() int                    { return co.unanswered }

func (co *coordination) Local() commit.Branch {
	if co.local != nil {
		return &co.local.handle
	}
	b, _ := co.h.env.Branch(&co.tx) // until Prepare, it can be aborted like any other
	return b
}

// reserve makes room for n participants. REQUIRES: there are none yet.
func (co *coordination) reserve(n int) {
	if n > len(co.calls) {
		co.participants = slices.Grow(co.participants, n)
		co.calls = make([]call, n)
	}
}

// addParticipant appends a participant, reusing the memory of an earlier one's writes.
// REQUIRES: reserve has made room.
func (co *coordination) addParticipant(s txnproto.ShardID, wrote bool) {
	n := len(co.participants)
	co.participants = co.participants[:n+1]
	p := &co.participants[n]
	p.Shard, p.Wrote, p.Puts = s, wrote, p.Puts[:0]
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
		if co.clientWaits {
			co.latency.catchUp(co.h)
		}
	}
	co.local = nil
}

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
	b.tx.Alone = len(co.participants) == 1 && h.c.commit.setting.Timestamps != commit.Oracle && !h.validator.flusher.needed(b)
	b.tx.ReadsAt = max(b.tx.ReadsAt, co.readsAt)
	h.validator.validate(b)
	return co.tx.ID == txn
}

func (co *coordination) Merge(b commit.Ballot) txnproto.AbortReason {
	return commitwire.Merge(&co.merged, b, co.h.c.cfg.Protocol)
}

func (co *coordination) Stamp() {
	h := co.h
	co.latency.catchUp(h)
	switch h.c.commit.setting.Timestamps {
	case commit.NoTimestamps:
		co.onStamped(0)
	case commit.Counter:
		co.onStamped(h.c.clients.NewTS())
	case commit.Clocks:
		co.onStamped(co.merged.PrepareTS)
	case commit.Oracle:
		co.stamping = true
		co.askOracle()
	default:
		panic("nodes: unknown source of timestamps")
	}
}

func (co *coordination) WaitedForClock() { co.latency.onTimestamp(co.h) }

func (co *coordination) askOracle() {
	h := co.h
	m := h.c.pool.New(wire.MsgTimestamp)
	m.Tx, m.From, m.Key = co.tx, h.shard, commit.Seed(co.seed, commit.Kind(wire.MsgTimestamp), h.shard)
	co.stampTicks = 0
	h.lead.ToOracle(m)
}

func (co *coordination) onStamped(ts txnproto.Timestamp) {
	co.stamping, co.tx.CommitTS = false, ts
	if co.local != nil {
		co.local.tx.CommitTS = ts
	}
	co.h.role.Stamped(co)
}

// pack returns m addressed to participant i.
func (co *coordination) pack(i int, m *commit.Message) *wire.Message {
	m.Tx = co.tx
	m.Ballot = co.merged
	m.To = co.participants[i].Shard
	if m.Seed == 0 {
		m.Seed = commit.Seed(co.seed, m.Kind, m.To)
	}
	packed := co.h.env.pack(m)
	if co.h.c.cfg.BufferedWrites && co.outcome == txnproto.Undecided {
		co.h.buffered.attach(packed)
	}
	return packed
}

func (co *coordination) Send(i int, m commit.Message) { co.h.lead.ToShard(co.pack(i, &m)) }

func (co *coordination) Call(i int, m commit.Message) {
	co.expect(i, &m)
	if co.h.serving { // otherwise when the participant's leader is known
		co.h.lead.ToShard(co.pack(i, &m))
	}
}

func (co *coordination) Expect(i int, m commit.Message) { co.expect(i, &m) }

func (co *coordination) expect(i int, m *commit.Message) {
	co.endCall(i)
	co.calls[i] = newCall(m)
	co.unanswered, co.ticks = co.unanswered+1, 0
}

// awaits reports whether the call to participant i, who may not exist, is unanswered.
func (co *coordination) awaits(i int) bool {
	return i > 0 && i < len(co.participants) && co.calls[i].unanswered
}

// repeat sends the call to participant i again.
func (co *coordination) repeat(i int) { co.Send(i, co.calls[i].message()) }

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

func (co *coordination) Reply(o txnproto.Outcome, reason txnproto.AbortReason) {
	h := co.h
	if co.outcome != txnproto.Undecided || o == txnproto.Undecided || (o == txnproto.Aborted) != (reason != txnproto.NoReason) {
		panic(h.c.commit.misuse(&co.tx, "Reply(%v, %v) while %v: want one call, committed or aborted with a reason", o, reason, co.outcome))
	}
	co.outcome, co.stamping = o, false
	if o == txnproto.Committed && co.clientWaits {
		co.latency.onCommitted(h)
	}
	co.tellClient(reason)
}

// tellClient sends the current outcome to the client, if it waits for one.
func (co *coordination) tellClient(reason txnproto.AbortReason) {
	if !co.clientWaits {
		return
	}
	co.clientWaits = false
	m := co.h.c.pool.New(wire.MsgOutcome)
	m.Tx, m.OpSeq, m.Parts, m.Outcome, m.Reason, m.From = co.tx, co.opSeq, co.latency.parts, co.outcome, reason, co.h.shard
	m.Wrote, m.Key = co.merged.Wrote, co.seed
	m.Met = co.h.clock.maxSeen // for a client whose buffered write came too late
	co.h.router.replyOutcome(m)
}

func (co *coordination) Close() {
	if co.outcome == txnproto.Undecided || co.tx.ID == 0 || co.Local() != nil {
		panic(co.h.c.commit.misuse(&co.tx, "Close: want one call, after Reply and after the End of the local branch"))
	}
	co.endCalls()
	co.h.coordinations.free(co)
}
