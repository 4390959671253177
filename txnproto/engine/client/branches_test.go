package client

import (
	"slices"
	"testing"
	"time"

	"interleave/txnproto"
	"interleave/txnproto/engine/wire"
)

// TestBranchesWritten checks that a commit request sets Participant.Wrote for exactly the shards that performed a
// write.
func TestBranchesWritten(t *testing.T) {
	read, write := txnproto.Read, txnproto.Write
	try := func(o txnproto.Op) txnproto.Op { o.Try = true; return o }
	const refused, skipped = 30, 60 // keys on shard 0 whose operations the shard refuses or skips
	for _, c := range []struct {
		name    string
		first   step
		slowest txnproto.ShardID
		want    []txnproto.ShardID // the shards with Wrote set, apart from shard 2, which every program writes
	}{
		{"the reader replies last", together(op(read, 0), op(write, 1)), 0, []txnproto.ShardID{1}},
		{"the writer replies last", together(op(read, 0), op(write, 1)), 1, []txnproto.ShardID{1}},
		{"the writer is sent first", together(op(write, 0), op(read, 1)), 1, []txnproto.ShardID{0}},
		{"a read is refused", together(op(read, 0), try(op(read, refused))), 0, nil},
		{"a write is refused", together(op(read, 0), try(op(write, refused))), 0, nil},
		{"a write precedes a refusal", together(op(write, 0), try(op(read, refused))), 0, []txnproto.ShardID{0}},
		{"a write is skipped", writeKey(skipped), 0, nil},
		{"a write in a batch is skipped", together(op(write, skipped), op(read, 1)), 0, nil},
	} {
		f := newFake(t, 3)
		f.answer = func(m *wire.Message) bool {
			if m.Kind != wire.MsgOp {
				grant(m)
				return true
			}
			m.Kind, m.Slot = wire.MsgReply, 4
			for more := true; more; more = m.Several && m.Turn() {
				if m.Op.Key == refused {
					m.Refused, m.Reason = true, txnproto.CannotLock
					break
				}
				m.Result.Row = txnproto.Row{Key: m.Op.Key, Skipped: m.Op.Key == skipped}
			}
			if m.Shard == c.slowest {
				f.loop.After(5*fakeOneWay, f.hClient, m.Index())
			} else {
				f.reply(m)
			}
			return false
		}
		var got []txnproto.ShardID
		f.hears = func(m *wire.Message) {
			for _, p := range m.Participants {
				if p.Wrote {
					got = append(got, p.Shard)
				}
			}
		}
		f.start(always(c.first, writeKey(2), toCommit), Config{Clients: 1, PerClient: 1, Pipeline: true})
		f.run(time.Second)
		if slices.Sort(got); !slices.Equal(got, append(c.want, 2)) || len(f.commits) != 1 {
			t.Errorf("%s: shards %v are marked as written, want %v; %d commits", c.name, got, append(c.want, 2), len(f.commits))
		}
	}
}
