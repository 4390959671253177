package wire

import (
	"fmt"
	"reflect"
	"slices"

	"interleave/txnproto"
)

// Pool allocates and reuses messages. Each message has a fixed index, by which an event can refer to the message.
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

// Free clears m and returns it to the pool. Its slices keep their capacity.
func (p *Pool) Free(m *Message) {
	if !m.isPlain() {
		m.Extra.reset()
	} else if checkInvariants {
		m.requireEmptyExtra()
	}
	index, rows, extra := m.index, m.Result.Rows[:0], m.Extra
	*m = Message{} // in place: a literal with these fields would be built elsewhere and copied
	m.index, m.Result.Rows, m.Extra = index, rows, extra
	p.free = append(p.free, m)
}

// isPlain reports whether m is a single, unannotated operation or its successful reply, as most messages are.
//
// Invariant: the Extra of a plain message is empty, so Free need not clear it. That saves about 3% of a run's CPU
// time. A field that a plain message needs belongs in Message. Builds with the race detector check this invariant.
func (m *Message) isPlain() bool {
	single := m.Kind <= MsgReply && !m.Several && m.Op.Kind != txnproto.Sequence
	annotated := m.LockPoint || m.Annotated
	failed := m.Reason != txnproto.NoReason || m.Redirect
	return single && !annotated && !failed
}

// requireEmptyExtra panics if any field of m.Extra has content.
func (m *Message) requireEmptyExtra() {
	if !isEmpty(reflect.ValueOf(m.Extra)) {
		panic(fmt.Sprintf("wire: a plain %v has content in Extra: %+v", m.Kind, *m.Extra))
	}
}

// isEmpty reports whether v is zero, apart from the memory that its slices and pointers keep for reuse.
func isEmpty(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.Slice:
		return v.Len() == 0
	case reflect.Pointer:
		return v.IsNil() || isEmpty(v.Elem())
	case reflect.Struct:
		for i := range v.NumField() {
			if !isEmpty(v.Field(i)) {
				return false
			}
		}
		return true
	default:
		return v.IsZero()
	}
}

// reset empties x. Its slices and its batch keep their capacity.
func (x *Extra) reset() {
	x.Ops, x.Results, x.Ahead = x.Ops[:0], x.Results[:0], x.Ahead[:0]
	x.Participants, x.Puts, x.Shards = x.Participants[:0], x.Puts[:0], x.Shards[:0]
	if x.Batch != nil {
		x.Batch.Reset()
	}
	x.Payload, x.MaxSeenTS = nil, 0
	x.Vote, x.PrepareTS, x.Presumed, x.OpenTerm = txnproto.Vote{}, 0, false, 0
	txns := x.Control.Txns[:0]
	x.Control = txnproto.PeerMessage{}
	x.Control.Txns, x.Execution = txns, 0
	x.Hop, x.Target, x.Leader, x.Query, x.Commits = HopDirect, 0, Leader{}, 0, 0
	x.Term, x.Link, x.Series = 0, Link{}, 0
}

// Clone returns a copy of m, for retransmission and duplication. The copy shares only the immutable Payload with m.
func (p *Pool) Clone(m *Message) *Message {
	c := p.New(m.Kind)
	index, rows, extra := c.index, c.Result.Rows, c.Extra
	*c = *m
	c.index, c.Result.Rows, c.Extra = index, append(rows, m.Result.Rows...), extra

	empty := *extra // saves the slices and the batch of the new message, to reuse their memory
	*extra = *m.Extra
	c.Ops = append(empty.Ops, m.Ops...)
	c.Ahead = append(empty.Ahead, m.Ahead...)
	c.Participants = append(empty.Participants, m.Participants...)
	c.Puts = append(empty.Puts, m.Puts...)
	c.Shards = append(empty.Shards, m.Shards...)
	c.Control.Txns = append(empty.Control.Txns, m.Control.Txns...)
	c.Results = append(empty.Results, m.Results...)
	for i := range c.Results {
		c.Results[i].Rows = slices.Clone(c.Results[i].Rows)
	}
	c.Batch = empty.Batch
	if m.Batch != nil {
		c.OwnBatch().Set(m.Batch)
	}
	if m.Control.Batch != nil {
		c.Control.Batch = c.Batch
	}
	return c
}

// All returns all messages, including the free ones.
func (p *Pool) All() []*Message { return p.all }

// Live returns the number of messages in use.
func (p *Pool) Live() int { return len(p.all) - len(p.free) }
