package nodes

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// channel carries controllers' messages between two leaders, once and in order, over a network
// that drops, duplicates and reorders them. It lasts as long as both terms; when either ends,
// the surviving controller is told by txnproto.Messenger.PeerReset. So a deadlock detector or a
// sequencer never sees a gap that it is not told about.
//
// Probes carry the highest sequence number sent, and their replies the highest received without
// a gap. The messages in between are retransmitted.
type channel struct {
	term uint32 // the peer's; 0: no serving leader is known yet, and messages wait for one
	node txnproto.NodeID

	sent    uint64
	unacked []*wire.Message // by Link.Seq

	received uint64
	early    []*wire.Message // beyond a gap, by Link.Seq
}

// connect binds the channel to a leader of the peer, and reports whether it replaces one.
func (ch *channel) connect(n *Node, term uint32, node txnproto.NodeID) (replaces bool) {
	if replaces = ch.term != 0; replaces {
		ch.reset(&n.c.pool)
	}
	ch.term, ch.node = term, node
	ch.retransmit(n, ch.sent)
	return replaces
}

func (ch *channel) reset(pool *wire.Pool) {
	for _, m := range slices.Concat(ch.unacked, ch.early) {
		pool.Free(m)
	}
	*ch = channel{}
}

// send keeps m until it is acknowledged.
func (ch *channel) send(n *Node, m *wire.Message) {
	ch.sent++
	m.Link.Seq = ch.sent
	ch.unacked = append(ch.unacked, m)
	if ch.term != 0 {
		ch.transmit(n, m)
	}
}

// transmit sends a copy of m. All copies have m's key, and thus its latency. With a latency of its own, a needless
// retransmission could overtake the original, and failure detection would make the network faster.
func (ch *channel) transmit(n *Node, m *wire.Message) {
	sent := n.c.pool.Clone(m)
	sent.LeaderTerm = ch.term
	m.Link.Repeated = true
	n.toNode(ch.node, sent)
}

// retransmit sends the unacknowledged messages up to seq.
func (ch *channel) retransmit(n *Node, seq uint64) {
	for _, m := range ch.unacked {
		if m.Link.Seq > seq {
			return
		}
		ch.transmit(n, m)
	}
}

// onAck releases the messages up to ack.
func (ch *channel) onAck(pool *wire.Pool, ack uint64) {
	n := 0
	for ; n < len(ch.unacked) && ch.unacked[n].Link.Seq <= ack; n++ {
		pool.Free(ch.unacked[n])
	}
	ch.unacked = slices.Delete(ch.unacked, 0, n)
}

// receive queues m for the node's CPU once all earlier messages are.
func (ch *channel) receive(n *Node, m *wire.Message) {
	at, duplicate := slices.BinarySearchFunc(ch.early, m.Link.Seq, func(e *wire.Message, seq uint64) int {
		return cmp.Compare(e.Link.Seq, seq)
	})
	if duplicate || m.Link.Seq <= ch.received {
		n.c.pool.Free(m)
		return
	}
	ch.early = slices.Insert(ch.early, at, m)
	next := 0
	for ; next < len(ch.early) && ch.early[next].Link.Seq == ch.received+1; next++ {
		ch.received++
		n.enqueue(ch.early[next])
	}
	ch.early = slices.Delete(ch.early, 0, next)
}
