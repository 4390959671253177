package deterministic

import (
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/deterministic/locktable"
)

// recoveringHost is the new leader of the first of three shards, in epoch 101. Its log has a
// transaction of epoch 7 for the second shard.
type recoveringHost struct {
	txnproto.Host
	toThird []uint64 // the epochs reported as in use
}

func (*recoveringHost) Shard() txnproto.ShardID { return 0 }
func (*recoveringHost) Shards() int             { return 3 }
func (*recoveringHost) Now() event.Time         { return event.Time(time.Second) }
func (*recoveringHost) Runs() bool              { return true }
func (*recoveringHost) Take(*txnproto.Batch)    {}

func (*recoveringHost) Undone(shard txnproto.ShardID) []txnproto.Batch {
	if shard != 1 {
		return nil
	}
	var b txnproto.Batch
	b.Add(txnproto.BatchTxn{ID: 1, Place: txnproto.NewPlace(7, 0, 0)}, []txnproto.Claim{{Shard: 1}})
	return []txnproto.Batch{b}
}

func (h *recoveringHost) Send(to txnproto.ShardID, m *txnproto.PeerMessage) {
	if to == 2 {
		h.toThird = append(h.toThird, m.Args[2])
	}
}

// singleShardHost is the new leader of the only shard. Its log has a transaction that writes key 5.
type singleShardHost struct{ recoveringHost }

func (*singleShardHost) Shards() int              { return 1 }
func (*singleShardHost) InTurn(int) txnproto.Turn { return txnproto.Turn{} }

func (*singleShardHost) Undone(txnproto.ShardID) []txnproto.Batch {
	var b txnproto.Batch
	b.Add(txnproto.BatchTxn{ID: 1, Place: txnproto.NewPlace(7, 0, 0)}, []txnproto.Claim{{Key: 5, Exclusive: true}})
	return []txnproto.Batch{b}
}

// With row locks, a recovered transaction would not conflict with later ones, which lock the shard.
func TestRecoveredTransactionsUseTheLockMode(t *testing.T) {
	p := txnproto.MustProtocol("calvin")
	params, err := txnproto.NewParams(p.Name, p.Params, map[string]string{"locks": "shard"})
	if err != nil {
		t.Fatal(err)
	}
	if state := p.New(&singleShardHost{}, params).(*calvin).String(); !strings.HasSuffix(state, "shard: T1 X\n") {
		t.Errorf("want only a lock on the shard:\n%s", state)
	}
}

// The second shard cannot start the transaction until the third has closed its epoch.
func TestNewSequencerAnnouncesRecoveredEpochs(t *testing.T) {
	h := &recoveringHost{}
	newCalvin(h, 10*time.Millisecond, locktable.Shared)
	if !slices.Contains(h.toThird, 7) {
		t.Errorf("the third shard hears that the epochs %v are in use, want 7", h.toThird)
	}
}
