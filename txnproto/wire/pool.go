package wire

import (
	"slices"

	"interleave/txnproto"
)

// Pool keeps messages by index, so that an event can carry one.
type Pool struct {
	all  []*Message
	free []*Message
}

// New returns an empty message.
func (p *Pool) New(k MsgKind) *Message {
	if n := len(p.free); n > 0 {
		m := p.free[n-1]
		p.free = p.free[:n-1]
		m.Kind = k
		return m
	}
	m := &Message{Kind: k, index: uint32(len(p.all)), Extra: new(Extra)}
	p.all = append(p.all, m)
	return m
}

// At returns the message with the given index.
func (p *Pool) At(index uint64) *Message { return p.all[index] }

// Free takes m back. Its slices keep their memory.
func (p *Pool) Free(m *Message) {
	index, rows, extra := m.index, m.Result.Rows[:0], m.Extra
	// An operation, or the reply that it became, has extras when it is one of several, at a
	// lock point and when it asks for a place; to look at the extras themselves would cost
	// what it saves.
	plain := (m.Kind == MsgOp || m.Kind == MsgReply) && !m.Several && !m.LockPoint && !m.Annotated && m.Op.Kind != txnproto.Sequence
	*m = Message{} // in place: a literal with these fields would be built elsewhere and copied
	m.index, m.Result.Rows, m.Extra = index, rows, extra
	if !plain {
		extra.reset()
	}
	p.free = append(p.free, m)
}

// reset empties x, whose slices and batch keep their memory.
func (x *Extra) reset() {
	x.Vote, x.Term, x.Link, x.Series = txnproto.Vote{}, 0, Link{}, 0
	x.Ops, x.Results = x.Ops[:0], x.Results[:0]
	x.Ahead, x.Participants, x.Puts = x.Ahead[:0], x.Participants[:0], x.Puts[:0]
	x.Presumed, x.Shards, x.Payload = false, x.Shards[:0], nil
	txns := x.Control.Txns[:0]
	x.Control = txnproto.PeerMessage{}
	x.Control.Txns = txns
	if x.Batch != nil {
		x.Batch.Reset()
	}
}

// Clone returns a copy of m that shares no memory with it, for retransmission and duplication.
func (p *Pool) Clone(m *Message) *Message {
	c := p.New(m.Kind)
	index, rows, x := c.index, c.Result.Rows, c.Extra
	*c = *m
	c.index, c.Result.Rows, c.Extra = index, append(rows, m.Result.Rows...), x
	x.Vote, x.Term, x.Link, x.Series = m.Vote, m.Term, m.Link, m.Series
	x.Presumed, x.Shards, x.Payload = m.Presumed, append(x.Shards, m.Shards...), m.Payload
	x.Ops, x.Ahead = append(x.Ops, m.Ops...), append(x.Ahead, m.Ahead...)
	x.Participants, x.Puts = append(x.Participants, m.Participants...), append(x.Puts, m.Puts...)
	for _, r := range m.Results {
		r.Rows = slices.Clone(r.Rows)
		x.Results = append(x.Results, r)
	}
	txns := append(x.Control.Txns, m.Control.Txns...)
	x.Control = m.Control
	x.Control.Txns = txns
	if m.Control.Batch != nil || m.Op.Kind == txnproto.Sequence && m.Batch != nil {
		c.OwnBatch().Set(m.Batch)
	}
	if m.Control.Batch != nil {
		x.Control.Batch = c.Batch
	}
	return c
}

// All are the messages, those included that are not in use.
func (p *Pool) All() []*Message { return p.all }

// Live is the number of messages in use.
func (p *Pool) Live() int { return len(p.all) - len(p.free) }
