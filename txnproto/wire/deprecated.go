package wire

import "interleave/txnproto"

// The engine no longer uses the fields Message.Met and Message.Coord. Two other fields have lost a second purpose:
// Message.Peer used to hold Extra.Target and Leader.Node, and Message.LeaderTerm used to hold Leader.Term. Code in
// another module may still rely on the old fields, if it implements or wraps client.Cluster, client.Watcher or
// nodes.Clients. The clients and the nodes therefore translate each message that crosses one of those interfaces.

// deprecatedValues are the fields that WriteDeprecated sets.
type deprecatedValues struct {
	met        txnproto.Timestamp
	coord      int32
	peer       txnproto.NodeID
	leaderTerm uint32
}

// WriteDeprecated sets the deprecated fields of m from their replacements. The clients and the nodes call it
// before they pass m to an interface that another module may implement. Other code need not call it.
func (m *Message) WriteDeprecated() {
	if m.hasDeprecated() {
		m.writeDeprecated()
	}
}

// ReadDeprecated copies each deprecated field that has changed since WriteDeprecated to the field that replaces it.
// The clients and the nodes call ReadDeprecated when they receive m. Other code need not call it.
func (m *Message) ReadDeprecated() {
	if m.hasDeprecated() {
		m.readDeprecated()
	}
}

// hasDeprecated reports whether m may have deprecated fields to translate. Most MsgOp and MsgReply messages have
// none.
func (m *Message) hasDeprecated() bool {
	return m.Kind > MsgReply || m.Reason != txnproto.NoReason || m.Met|m.ReadsAt != 0
}

func (m *Message) writeDeprecated() {
	m.Met, m.Coord = *m.replacementOfMet(), int32(m.Hop)
	switch {
	case m.Kind == MsgTimestamp:
		m.Coord = -1
	case m.Kind == MsgKeepalive:
		m.Peer = m.Target
	case m.Redirect:
		m.Peer, m.LeaderTerm = m.Leader.Node, m.Leader.Term
	case m.Kind == MsgKeepaliveReply:
		m.LeaderTerm = m.Leader.Term
	}
	m.written = deprecatedValues{m.Met, m.Coord, m.Peer, m.LeaderTerm}
}

func (m *Message) readDeprecated() {
	if m.Met != m.written.met {
		*m.replacementOfMet() = m.Met
	}
	if m.Coord != m.written.coord && (m.Kind == MsgKeepalive || m.Kind == MsgKeepaliveReply) {
		m.Hop = Hop(m.Coord)
	}
	if m.Peer != m.written.peer && m.Kind == MsgKeepalive {
		m.Target = m.Peer
	}
	if m.Peer == m.written.peer && m.LeaderTerm == m.written.leaderTerm {
		return
	}
	if m.Redirect {
		m.Leader = Leader{m.Peer, m.LeaderTerm}
	} else if m.Kind == MsgKeepaliveReply {
		m.Leader = Leader{m.Node, m.LeaderTerm}
	}
}

// replacementOfMet returns the field that replaces the deprecated field m.Met. The choice depends on the kind of
// message.
func (m *Message) replacementOfMet() *txnproto.Timestamp {
	switch {
	case m.Kind == MsgOutcome, m.Kind == MsgReply && m.Reason != txnproto.NoReason && !m.Refused:
		return &m.MaxSeenTS
	case m.Kind == MsgOp, m.Kind == MsgReply, m.Kind == MsgCommit:
		return &m.ReadsAt
	default:
		return &m.PrepareTS
	}
}
