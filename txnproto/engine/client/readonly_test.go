package client

import (
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// TestWhoAgreesToAWritersCommit checks which shards take part in the commit of a read-write transaction. If the
// protocol's reads cannot be invalidated, a shard that was only read gets a MsgEnd and takes no part. A shard that
// was only read does take part in three cases: it may hold a lock, reads need validation, or the protocol merges the
// shards' votes with Protocol.Agree.
func TestWhoAgreesToAWritersCommit(t *testing.T) {
	agree := func(sum, _ txnproto.Vote) (txnproto.Vote, txnproto.AbortReason) { return sum, txnproto.NoReason }
	for _, c := range []struct {
		name   string
		p      txnproto.Protocol
		leaves int
	}{
		{"final", txnproto.Protocol{Reads: txnproto.ReadsFinal}, 1},
		{"final, with votes", txnproto.Protocol{Reads: txnproto.ReadsFinal, Agree: agree}, 0},
		{"declared", txnproto.Protocol{Reads: txnproto.ReadsDeclared}, 0},
		{"locked", txnproto.Protocol{Reads: txnproto.ReadsLocked}, 0},
		{"asked", txnproto.Protocol{Reads: txnproto.ReadsAsked}, 0},
	} {
		f := newFake(t, 3)
		forUpdate := step{op: txnproto.Op{Kind: txnproto.ReadForUpdate, Key: 1}}
		f.start(always(readKey(0), forUpdate, writeKey(2), toCommit), Config{Clients: 1, PerClient: 1, Protocol: &c.p})
		f.run(time.Second)
		f.finish()
		left := 0
		for _, m := range f.sent {
			switch m.kind {
			case wire.MsgEnd:
				left++
				if m.shard != 0 {
					t.Errorf("%s: %v is left, where it holds a lock or has written", c.name, m.shard)
				}
			case wire.MsgCommit:
				if m.nBranch != 3-c.leaves || m.first != 2 {
					t.Errorf("%s: %d shards agree to the commit, %v first; want %d, and the written one first", c.name, m.nBranch, m.first, 3-c.leaves)
				}
			default:
			}
		}
		if left != c.leaves || len(f.commits) != 1 {
			t.Errorf("%s: %d shards are left before the commit, want %d; %d commits", c.name, left, c.leaves, len(f.commits))
		}
	}
}
