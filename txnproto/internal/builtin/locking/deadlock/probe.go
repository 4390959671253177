package deadlock

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/keymap"
)

var probesSent = txnproto.RegisterCounter(txnproto.Counter{
	Name: "probes", Help: "probe messages of edge-chasing deadlock detection",
	Better: txnproto.LowerIsBetter, Diagnostic: true,
})

// EdgeChasing is the distributed deadlock detection of Chandy, Misra and Haas 1983:
//
//  1. When Ti, the initiator, starts to wait for Tj, its shard sends a probe for Tj.
//  2. A shard on which Tj waits forwards the probe to Tj's blockers, once per probe.
//  3. A probe that reaches its initiator has found a deadlock.
//
// A cycle is found by the probe of the wait that closes it. A leader change can lose a probe, but it
// also ends the waits to which that probe was addressed.
//
// Departures from the paper:
//   - A shard does not know where Tj waits, so it broadcasts the probe. It follows local waits without
//     messages, and broadcasts only for blockers that may be waiting elsewhere.
//   - The victim is not always the initiator. A probe carries the best victim on its path, so two
//     initiators on one cycle choose the same. A probe stops at a shard's first cycle, so a surviving
//     initiator probes again.
//   - A shard suppresses duplicates only of recent probes. A hop limit keeps older ones from circulating.
type EdgeChasing struct {
	locks   *lockmgr.Manager
	victim  VictimPolicy
	waiters keymap.Map // transaction -> slot + 1, while it waits here
	roaming keymap.Map // the set of those that may also wait elsewhere
	latest  []uint64   // by slot: the number of the last probe that the transaction initiated
	history probeHistory

	// Scratch space.
	frontier  []hop
	targets   []txnproto.TxnID
	initiator [1]txnproto.TxnID
	message   txnproto.PeerMessage
}

// Indexes in the Args of a msgProbe.
const (
	probeNumber   = iota
	probeFirstTS  // of the best victim so far
	probeVictim   // its ID
	probeEpoch    // the epoch of its wait
	probeLocation // hops (8 bits), the initiator's shard (12), and the victim's shard (12) and slot (32)
	probeCost     // its costs for victim selection, packed by Candidate.packCost
)

// Further indexes in the Args of a msgAbort that a probe causes. A msgReprobe has only argProbe.
const (
	argProbe  = argFirstTS // the probe's number
	argOrigin = argCost    // 1 + the shard of the initiator, Txns[0]; 0 if the initiator is the victim
)

const maxHops = 1<<8 - 1

// probe identifies one probe computation.
type probe struct {
	initiator txnproto.TxnID
	origin    txnproto.ShardID // where the initiator waits
	number    uint64           // increases with each probe from the origin
}

// hop is a local waiter that a probe has reached from EdgeChasing.frontier[parent].
type hop struct {
	txn    *lockmgr.Txn
	parent int
}

// path summarizes the waiters through which a probe has passed.
type path struct {
	victim victimWait // the preferred victim among them
	hops   int        // their number
}

// victimWait is a possible deadlock victim, with the lock wait that the probe found it in. It is
// aborted only if it is still in that wait.
type victimWait struct {
	Candidate
	shard txnproto.ShardID
	slot  uint64
	epoch uint64
}

// NewEdgeChasing returns the detector of a lock manager's shard.
func NewEdgeChasing(locks *lockmgr.Manager, victim VictimPolicy) *EdgeChasing {
	return &EdgeChasing{locks: locks, victim: victim}
}

// OnWait implements Global.
func (c *EdgeChasing) OnWait(t *lockmgr.Txn) {
	*c.waiters.Ref(txnproto.Key(t.ID)) = t.Slot + 1
	if mayWaitElsewhere(t.Op) {
		*c.roaming.Ref(txnproto.Key(t.ID)) = 1
	}
}

// OnWaitEnd implements Global.
func (c *EdgeChasing) OnWaitEnd(t *lockmgr.Txn) {
	c.waiters.Delete(txnproto.Key(t.ID))
	c.roaming.Delete(txnproto.Key(t.ID))
}

// waiter returns the state of txn if it has a wait here, and otherwise nil.
func (c *EdgeChasing) waiter(txn txnproto.TxnID) *lockmgr.Txn {
	if slot := c.waiters.Get(txnproto.Key(txn)) - 1; slot >= 0 {
		return c.locks.Table.Txns[slot]
	}
	return nil
}

// Search initiates a probe for t (step 1).
func (c *EdgeChasing) Search(t *lockmgr.Txn) {
	p := probe{t.ID, c.locks.Host.Shard(), c.locks.Scheduler.NextEpoch()}
	*txnproto.BySlot(&c.latest, t.Tx) = p.number
	c.chase(p, t, path{c.victimWaitOf(t), 1})
}

// chase follows the local edges from start, forwards p for the blockers that may wait elsewhere
// (step 2), and stops if it reaches the initiator (step 3). toStart includes start.
func (c *EdgeChasing) chase(p probe, start *lockmgr.Txn, toStart path) {
	graph := &c.locks.WaitsFor
	search := graph.NewSearch()
	start.Visited = search
	c.frontier = append(c.frontier[:0], hop{start, -1})
	for i := 0; i < len(c.frontier); i++ {
		c.targets = c.targets[:0]
		cycle := false
		var blockers []*lockmgr.Txn
		if t := c.frontier[i].txn; t.ID == p.initiator && c.roaming.Len() == 0 {
			// No other waiter here closes the cycle or is sent the probe.
			blockers = graph.ExpandWithinKey(t.Wait.Request)
		} else {
			blockers = graph.Expand(t.Wait.Request)
		}
		for _, b := range blockers {
			switch {
			case b.ID == p.initiator:
				cycle = b.ID != start.ID // a cycle within one shard is left to local deadlock detection
			case b.Visited == search:
			case b.Waiting():
				b.Visited = search
				c.frontier = append(c.frontier, hop{b, i})
				if mayWaitElsewhere(b.Op) && c.history.firstVisit(p, b.ID) {
					c.targets = append(c.targets, b.ID)
				}
			case c.history.firstVisit(p, b.ID):
				b.Visited = search
				c.targets = append(c.targets, b.ID)
			}
		}
		if len(c.targets) == 0 && !cycle {
			continue
		}
		h := toStart
		for at := i; at > 0; at = c.frontier[at].parent {
			h = c.extend(h, c.frontier[at].txn)
		}
		if len(c.targets) > 0 && h.hops < maxHops {
			c.broadcast(p, h)
		}
		if cycle {
			c.breakCycle(p, h)
			return
		}
	}
}

// mayWaitElsewhere reports whether a transaction that waits in op can also be waiting on other shards.
// That is possible for a scan, a pipelined operation, and the LockShared with which SSI waits at
// prepare for another transaction to end.
func mayWaitElsewhere(op *txnproto.Op) bool {
	return op.Kind == txnproto.Scan || op.Kind == txnproto.LockShared || op.Beside
}

func (c *EdgeChasing) victimWaitOf(t *lockmgr.Txn) victimWait {
	return victimWait{CandidateOf(t), c.locks.Host.Shard(), uint64(t.Slot), t.Wait.Epoch}
}

// extend adds waiter t to h.
func (c *EdgeChasing) extend(h path, t *lockmgr.Txn) path {
	if v := c.victimWaitOf(t); c.victim(v.Candidate, h.victim.Candidate) {
		h.victim = v
	}
	h.hops++
	return h
}

// broadcast sends p to all other shards, for c.targets, which are blockers of the last waiter of h.
func (c *EdgeChasing) broadcast(p probe, h path) {
	host, v := c.locks.Host, h.victim
	c.message = txnproto.PeerMessage{Kind: msgProbe, Txn: p.initiator, Txns: c.targets}
	c.message.Args = [6]uint64{
		probeNumber: p.number, probeFirstTS: uint64(v.FirstTS), probeVictim: uint64(v.Txn), probeEpoch: v.epoch,
		probeLocation: uint64(h.hops)<<56 | uint64(p.origin)<<44 | uint64(v.shard)<<32 | v.slot,
		probeCost:     v.packCost(),
	}
	for s := txnproto.ShardID(0); int(s) < host.Shards(); s++ {
		if s != host.Shard() {
			host.Send(s, &c.message)
			probesSent.Add(host.Stats(), 1)
		}
	}
}

// Receive implements txnproto.Messenger.
func (c *EdgeChasing) Receive(_ txnproto.ShardID, m *txnproto.PeerMessage) {
	switch m.Kind {
	case msgProbe:
		c.onProbe(m)
	case msgAbort:
		c.onAbort(m)
	case msgReprobe:
		c.onReprobe(m)
	default:
		panic("locking: unknown message")
	}
}

func (c *EdgeChasing) onProbe(m *txnproto.PeerMessage) {
	const shardMask = 1<<12 - 1
	location := m.Args[probeLocation]
	p := probe{m.Txn, txnproto.ShardID(location >> 44 & shardMask), m.Args[probeNumber]}
	v := victimWait{
		unpackCandidate(txnproto.TxnID(m.Args[probeVictim]), m.Args[probeFirstTS], m.Args[probeCost]),
		txnproto.ShardID(location >> 32 & shardMask), location & (1<<32 - 1), m.Args[probeEpoch],
	}
	for _, txn := range m.Txns {
		if t := c.waiter(txn); t != nil && t.Waiting() && c.history.firstVisit(p, txn) {
			c.chase(p, t, c.extend(path{v, int(location >> 56)}, t))
		}
	}
}

// breakCycle aborts the victim of the cycle that p has found. The last waiter of h waits for the
// initiator.
func (c *EdgeChasing) breakCycle(p probe, h path) {
	host := c.locks.Host
	c.history.finish(p)
	CountCycle(host.Stats(), h.hops)
	abort := txnproto.PeerMessage{Kind: msgAbort, Txn: h.victim.Txn}
	abort.Args[argEpoch], abort.Args[argSlot] = h.victim.epoch, h.victim.slot
	if h.victim.Txn != p.initiator {
		c.initiator[0] = p.initiator
		abort.Txns, abort.Args[argProbe], abort.Args[argOrigin] = c.initiator[:], p.number, uint64(p.origin)+1
	}
	if h.victim.shard == host.Shard() {
		c.onAbort(&abort)
	} else {
		host.Send(h.victim.shard, &abort)
	}
}

// onAbort aborts a victim, and then tells a surviving initiator to probe for further cycles.
func (c *EdgeChasing) onAbort(m *txnproto.PeerMessage) {
	abortVictim(c.locks, m)
	if m.Args[argOrigin] == 0 {
		return
	}
	c.message = txnproto.PeerMessage{Kind: msgReprobe, Txn: m.Txns[0]}
	c.message.Args[argProbe] = m.Args[argProbe]
	if origin := txnproto.ShardID(m.Args[argOrigin] - 1); origin != c.locks.Host.Shard() {
		c.locks.Host.Send(origin, &c.message)
	} else {
		c.onReprobe(&c.message)
	}
}

// onReprobe checks the initiator's wait again, unless it has ended or has sent a newer probe.
func (c *EdgeChasing) onReprobe(m *txnproto.PeerMessage) {
	if t := c.waiter(m.Txn); t != nil && *txnproto.BySlot(&c.latest, t.Tx) == m.Args[argProbe] {
		c.locks.Scheduler.CheckNow(t)
	}
}

// PeerReset checks every wait again, because a msgAbort or msgReprobe may have been lost.
func (c *EdgeChasing) PeerReset(txnproto.ShardID) {
	for _, t := range c.locks.Table.Txns {
		if t.Waiting() {
			c.locks.Scheduler.CheckNow(t)
		}
	}
}

// Waiters returns the number of transactions that are registered as waiting.
func (c *EdgeChasing) Waiters() int { return c.waiters.Len() }

// probeHistory suppresses duplicates. It keeps the newest probe of each recent initiator and origin.
type probeHistory struct {
	ring  []probeRecord
	index keymap.Map // probe.source -> 1 + index in ring
	next  int
}

const probeHistorySize = 1 << 10

type probeRecord struct {
	source   txnproto.Key // 0 if the record is unused
	number   uint64
	finished bool // the probe has found a cycle on this shard
	visited  []txnproto.TxnID
}

func (p probe) source() txnproto.Key { return txnproto.Key(p.initiator)<<12 | txnproto.Key(p.origin) }

// firstVisit records that p has reached txn on this shard, and reports whether it should continue:
// it has not been there before, has not found a cycle here, and has not been superseded.
func (h *probeHistory) firstVisit(p probe, txn txnproto.TxnID) bool {
	source := p.source()
	at := h.index.Get(source) - 1
	if at < 0 {
		if len(h.ring) < probeHistorySize {
			h.ring = append(h.ring, probeRecord{})
		}
		at, h.next = int32(h.next), (h.next+1)%probeHistorySize
		r := &h.ring[at]
		if r.source != 0 {
			h.index.Delete(r.source)
		}
		*r = probeRecord{source: source, number: p.number, visited: r.visited[:0]}
		*h.index.Ref(source) = at + 1
	}
	r := &h.ring[at]
	switch {
	case p.number < r.number, p.number == r.number && r.finished:
		return false
	case p.number > r.number:
		r.number, r.finished, r.visited = p.number, false, r.visited[:0]
	}
	if slices.Contains(r.visited, txn) {
		return false
	}
	r.visited = append(r.visited, txn)
	return true
}

// finish records that p has found a cycle. REQUIRES: firstVisit was called for p.
func (h *probeHistory) finish(p probe) { h.ring[h.index.Get(p.source())-1].finished = true }
