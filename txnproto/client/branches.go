package client

import (
	"slices"

	"interleave/internal/engine/commitpath"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/wire"
)

// branch is the part of an attempt at one shard. The shard opens it with the first operation there.
type branch struct {
	wire.Participant
	node     txnproto.NodeID // the leader at the latest operation; noNode if none has been sent
	arriveAt event.Time      // arrival time of the latest operation
	locked   bool            // it holds a lock from a locking read, or from an explicit lock request
}

// noteOp records a successful operation and the row that it returned.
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
	// hints[shard%8] is the likely index in list of the shard's branch. A correct hint avoids a search.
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

// anyAt reports whether a branch is at node.
func (bs *branchSet) anyAt(node txnproto.NodeID) bool {
	return slices.ContainsFunc(bs.list, func(b branch) bool { return b.node == node })
}

// firstWriter returns the index of the first branch that has written, or -1.
func (bs *branchSet) firstWriter() int {
	return slices.IndexFunc(bs.list, func(b branch) bool { return b.Wrote })
}

// callOp sends the operation m within the branch at its shard.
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

// noteReply records the slot (see wire.Message.Slot) that the shard has assigned to the branch, and the operations
// that the shard has performed. The operations are taken from m, because the replies to parallel calls arrive in
// any order.
func (bs *branchSet) noteReply(m *wire.Message) {
	b := bs.find(m.Shard)
	b.Slot = m.Slot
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

// attachParticipants lists all branches in m.
func (bs *branchSet) attachParticipants(m *wire.Message) {
	for i := range bs.list {
		m.Participants = append(m.Participants, bs.list[i].Participant)
	}
}

// chooseCoordinator moves the coordinator's branch to the front of the list and returns it. The coordinator is the
// first branch that has written, or the first branch if none has written.
func (bs *branchSet) chooseCoordinator() *branch {
	if i := bs.firstWriter(); i > 0 {
		b := bs.list[i]
		copy(bs.list[1:i+1], bs.list[:i])
		bs.list[0] = b
	}
	return &bs.list[0]
}

// endAll tells every branch that the attempt has committed, without waiting for replies.
func (bs *branchSet) endAll() {
	for i := range bs.list {
		bs.s.router.send(bs.newMessage(wire.MsgEnd, &bs.list[i]))
	}
	bs.clear()
}

// endReadOnly ends and removes the branches that have neither written nor locked. A branch
// with locks must keep them until it is prepared.
func (bs *branchSet) endReadOnly() {
	kept := bs.list[:0]
	for i := range bs.list {
		if b := &bs.list[i]; b.Wrote || b.locked {
			kept = append(kept, *b)
		} else {
			bs.s.router.send(bs.newMessage(wire.MsgEnd, b))
		}
	}
	bs.list = kept
}

// abortAll aborts every branch. NoReason means a rollback by the program.
func (bs *branchSet) abortAll(reason txnproto.AbortReason) {
	if bs.s.readsStale() { // the shards keep no state for follower reads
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

// releaseUnvisited removes the branches to which no operation has been sent. They take no part in
// the commit.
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

// abortUnvisited aborts a branch to which no operation has been sent. Its shard may still expect the attempt, for
// example because a sequencer has announced it. A shard without a leader needs no message, because its next leader
// does not expect the attempt.
func (bs *branchSet) abortUnvisited(shard txnproto.ShardID, reason txnproto.AbortReason) {
	rt := &bs.s.router
	if node, ok := rt.leader(shard); ok {
		m := rt.newMessage(wire.MsgAbort, shard, node)
		m.Reason = reason
		rt.send(m)
	}
}

// replaceWith replaces all branches by one at the given shard and node.
func (bs *branchSet) replaceWith(shard txnproto.ShardID, node txnproto.NodeID) {
	bs.clear()
	bs.add(shard).node = node
}
