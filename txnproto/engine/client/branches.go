package client

import (
	"slices"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
	"interleave/txnproto/engine/wire"
)

// branch is the part of an attempt at one shard. The shard opens the branch when the attempt's first operation
// arrives.
type branch struct {
	wire.Participant
	node     txnproto.NodeID // the node to which the latest operation was sent; noNode before the first
	arriveAt event.Time      // arrival time of the latest operation
	locked   bool            // the branch holds a lock from a locking read or an explicit lock request
	final    bool            // see txnproto.Txn.ReadsFinal
}

// votes reports whether the branch takes part in the commit under protocol p.
func (b *branch) votes(p *txnproto.Protocol) bool {
	return b.Wrote || b.locked || !commitpath.SkipsReader(p, b.final)
}

// noteOp updates the branch's flags after a successful operation. A locking read or an explicit lock request sets
// b.locked. A write sets b.Wrote, unless SKIP LOCKED made the write skip its row.
func (b *branch) noteOp(kind txnproto.OpKind, row *txnproto.Row) {
	if commitpath.Locks(kind) {
		b.locked = true
	} else if kind.Writes() && !row.Skipped {
		b.Wrote = true
	}
}

// branchSet tracks the shards that must learn how the attempt ends, in order of first access.
type branchSet struct {
	s    *session
	list []branch
	// hints[shard%8] caches the index of the shard's branch in branchSet.list, to avoid a linear search. An entry may
	// be stale, or belong to another shard.
	hints [8]uint8
}

func (bs *branchSet) clear() { bs.list = bs.list[:0] }

// find returns the branch at shard, or nil.
func (bs *branchSet) find(shard txnproto.ShardID) *branch {
	if i := int(bs.hints[uint32(shard)%8]); i < len(bs.list) && bs.list[i].Shard == shard {
		return &bs.list[i]
	}
	for i := range bs.list {
		if bs.list[i].Shard == shard {
			return &bs.list[i]
		}
	}
	return nil
}

// add returns the branch at shard, creating it if necessary.
func (bs *branchSet) add(shard txnproto.ShardID) *branch {
	if b := bs.find(shard); b != nil {
		return b
	}
	bs.hints[uint32(shard)%8] = uint8(len(bs.list))
	bs.list = append(bs.list, branch{Participant: wire.Participant{Shard: shard, Slot: -1}, node: noNode})
	return &bs.list[len(bs.list)-1]
}

// remove forgets a branch that has ended at its shard.
func (bs *branchSet) remove(shard txnproto.ShardID) {
	bs.list = slices.DeleteFunc(bs.list, func(b branch) bool { return b.Shard == shard })
}

// anyAt reports whether the attempt has a branch on the given node.
func (bs *branchSet) anyAt(node txnproto.NodeID) bool {
	return slices.ContainsFunc(bs.list, func(b branch) bool { return b.node == node })
}

// firstWriter returns the index of the first branch that has written, or -1.
func (bs *branchSet) firstWriter() int {
	return slices.IndexFunc(bs.list, func(b branch) bool { return b.Wrote })
}

// voters returns the number of branches that take part in the commit.
func (bs *branchSet) voters() (n int) {
	for i := range bs.list {
		if bs.list[i].votes(bs.s.c.cfg.Protocol) {
			n++
		}
	}
	return n
}

// callOp sends the operation message m to its shard, and adds a branch for that shard if there is none.
func (bs *branchSet) callOp(m *wire.Message) {
	b := bs.add(m.Shard)
	b.node, m.Slot = m.Node, b.Slot
	b.arriveAt = bs.s.router.call(m)
}

// locate sets b.node to the shard's leader if no operation has been sent to b yet. It reports false if a leader is
// needed and none is known.
func (bs *branchSet) locate(b *branch) bool {
	if b.node != noNode {
		return true
	}
	node, ok := bs.s.router.leader(b.Shard)
	if ok {
		b.node = node
	}
	return ok
}

// noteReply updates a branch from the reply m. It records the slot that the shard has assigned (see
// wire.Message.Slot), and whether the operations have written or locked a row. It takes the operations from m rather
// than from the session, because the replies to parallel calls arrive in any order.
func (bs *branchSet) noteReply(m *wire.Message) {
	b := bs.find(m.Shard)
	b.Slot, b.final = m.Slot, m.ReadsFinal
	switch {
	case m.Several:
		for i := range m.Results {
			b.noteOp(m.Ops[i].Kind, &m.Results[i].Row)
		}
	case !m.Refused:
		b.noteOp(m.Op.Kind, &m.Result.Row)
	}
}

// newMessage returns a message addressed to b.
func (bs *branchSet) newMessage(k wire.MsgKind, b *branch) *wire.Message {
	m := bs.s.router.newMessage(k, b.Shard, b.node)
	m.Slot = b.Slot
	return m
}

// attachParticipants lists all branches in m.Participants.
func (bs *branchSet) attachParticipants(m *wire.Message) {
	for i := range bs.list {
		m.Participants = append(m.Participants, bs.list[i].Participant)
	}
}

// chooseCoordinator moves the coordinator's branch to the front of the list, and returns its former index. Of the
// branches that have written, or of all if none has, the coordinator is the first of those with the nearest leader.
func (bs *branchSet) chooseCoordinator() int {
	wrote := bs.firstWriter() >= 0
	i := bs.s.router.nearestLeader(len(bs.list), func(i int) txnproto.ShardID {
		if wrote && !bs.list[i].Wrote {
			return noShard
		}
		return bs.list[i].Shard
	})
	moveToFront(bs.list, i)
	return i
}

// moveToFront moves list[i] to index 0, and keeps the order of the other elements.
func moveToFront[T any](list []T, i int) {
	moved := list[i]
	copy(list[1:i+1], list[:i])
	list[0] = moved
}

// endAll tells every branch that the attempt has committed, without waiting for replies.
func (bs *branchSet) endAll() {
	for i := range bs.list {
		bs.s.router.send(bs.newMessage(wire.MsgEnd, &bs.list[i]))
	}
	bs.clear()
}

// endReadOnly sends MsgEnd to the branches that have neither written nor locked, and removes them. A branch with
// locks must keep its locks until it is prepared.
func (bs *branchSet) endReadOnly() {
	kept := bs.list[:0]
	for i := range bs.list {
		if b := &bs.list[i]; b.votes(bs.s.c.cfg.Protocol) {
			kept = append(kept, *b)
		} else {
			bs.s.router.send(bs.newMessage(wire.MsgEnd, b))
		}
	}
	bs.list = kept
}

// abortAll aborts every branch. NoReason means a rollback by the program.
func (bs *branchSet) abortAll(reason txnproto.AbortReason) {
	if bs.s.readsStale() { // follower reads leave no state at the shards, so no abort message is needed
		bs.clear()
	}
	for i := range bs.list {
		b := &bs.list[i]
		if b.node == noNode {
			bs.abortUnvisited(b.Shard, reason)
			continue
		}
		m := bs.newMessage(wire.MsgAbort, b)
		m.Reason = reason
		bs.s.router.sendAfter(b.arriveAt, m) // the abort must not overtake an operation
	}
	bs.clear()
}

// releaseUnvisited aborts and removes the branches to which no operation has been sent. They take no part in the
// commit.
func (bs *branchSet) releaseUnvisited() {
	kept := bs.list[:0]
	for i := range bs.list {
		if b := &bs.list[i]; b.node != noNode {
			kept = append(kept, *b)
		} else {
			bs.abortUnvisited(b.Shard, txnproto.NoReason)
		}
	}
	bs.list = kept
}

// abortUnvisited aborts a branch to which no operation has been sent. The shard may still be waiting for the attempt,
// for example because the attempt was in a sequencer's batch. A shard without a leader needs no message, because its
// next leader will not wait for the attempt.
func (bs *branchSet) abortUnvisited(shard txnproto.ShardID, reason txnproto.AbortReason) {
	rt := &bs.s.router
	if node, ok := rt.leader(shard); ok {
		m := rt.newMessage(wire.MsgAbort, shard, node)
		m.Reason = reason
		rt.send(m)
	}
}

// replaceWith replaces all branches with a single branch at the given shard and node.
func (bs *branchSet) replaceWith(shard txnproto.ShardID, node txnproto.NodeID) {
	bs.clear()
	bs.add(shard).node = node
}
