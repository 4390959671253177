package wire

import (
	"testing"

	"interleave/txnproto"
)

func TestMetStandsForItsReplacement(t *testing.T) {
	readsAt := func(m *Message) *txnproto.Timestamp { return &m.ReadsAt }
	maxSeen := func(m *Message) *txnproto.Timestamp { return &m.MaxSeenTS }
	for name, c := range map[string]struct {
		m     Message
		field func(*Message) *txnproto.Timestamp
	}{
		"reply":   {Message{Kind: MsgReply}, readsAt},
		"refusal": {Message{Kind: MsgReply, Reason: txnproto.Constraint, Refused: true}, readsAt},
		"commit":  {Message{Kind: MsgCommit}, readsAt},
		"abort":   {Message{Kind: MsgReply, Reason: txnproto.TSOrder}, maxSeen},
		"outcome": {Message{Kind: MsgOutcome}, maxSeen},
		"vote":    {Message{Kind: MsgVote}, func(m *Message) *txnproto.Timestamp { return &m.PrepareTS }},
	} {
		m := &c.m
		m.Extra = new(Extra)
		*c.field(m) = 5
		if m.WriteDeprecated(); m.Met != 5 {
			t.Errorf("%s: Met is %d, want 5", name, m.Met)
		}
		*c.field(m) = 6
		if m.ReadDeprecated(); *c.field(m) != 6 {
			t.Errorf("%s: an unchanged Met has overwritten its replacement", name)
		}
		for _, met := range []txnproto.Timestamp{7, 0} {
			m.Met = met
			if m.ReadDeprecated(); *c.field(m) != met {
				t.Errorf("%s: the replacement is %d after Met was set to %d", name, *c.field(m), met)
			}
		}
	}
}

func TestFormerMeaningsOfCoordAndPeer(t *testing.T) {
	var p Pool
	m := p.New(MsgTimestamp)
	if m.WriteDeprecated(); m.Coord != -1 {
		t.Errorf("a request for a timestamp has Coord %d, want -1", m.Coord)
	}

	m = p.New(MsgKeepalive)
	m.Hop, m.Target = HopOut, 4
	if m.WriteDeprecated(); m.Coord != 1 || m.Peer != 4 {
		t.Errorf("a keepalive has Coord %d and Peer %d, want 1 and 4", m.Coord, m.Peer)
	}
	m.Coord, m.Peer = 3, 2
	if m.ReadDeprecated(); m.Hop != HopDone || m.Target != 2 {
		t.Errorf("a changed keepalive has Hop %d and Target %d, want 3 and 2", m.Hop, m.Target)
	}

	m = p.New(MsgReply)
	m.Reason, m.Redirect, m.Leader = txnproto.LeaderChange, true, Leader{2, 9}
	if m.WriteDeprecated(); m.Peer != 2 || m.LeaderTerm != 9 {
		t.Errorf("a redirect has Peer %d and LeaderTerm %d, want 2 and 9", m.Peer, m.LeaderTerm)
	}
	m.Peer = 1
	if m.ReadDeprecated(); m.Leader != (Leader{1, 9}) {
		t.Errorf("a changed redirect has Leader %v, want {1 9}", m.Leader)
	}
}
