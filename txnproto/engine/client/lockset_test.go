package client

import (
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"interleave/txnproto"
)

// modShards assigns key k to shard k mod n.
type modShards int

func (n modShards) ShardOf(k txnproto.Key) txnproto.ShardID {
	return txnproto.ShardID(uint64(k) % uint64(n))
}
func (n modShards) Shards() int                                         { return int(n) }
func (n modShards) Covers(_ txnproto.ShardID, lo, hi txnproto.Key) bool { return lo < hi }

func lockSetText(locks []ShardLock) string {
	var parts []string
	for _, l := range locks {
		text := fmt.Sprintf("%v:%v %d", l.Shard, l.Op.Kind, l.Op.Key)
		if l.Op.End != 0 {
			text += fmt.Sprintf("..%d", l.Op.End)
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, ", ")
}

func TestLockSet(t *testing.T) {
	rd := func(k txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Read, Key: k} }
	wr := func(k txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Write, Key: k} }
	scan := func(lo, hi txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Scan, Key: lo, End: hi} }
	for _, c := range []struct {
		shards modShards
		ops    []txnproto.Op
		want   string
	}{
		{1, nil, ""},
		{1, []txnproto.Op{wr(3), wr(1), wr(2)}, "s1:lock-exclusive 1, s1:lock-exclusive 2, s1:lock-exclusive 3"},
		{1, []txnproto.Op{wr(3), rd(2), rd(3), rd(2)}, "s1:lock-shared 2, s1:lock-exclusive 3"},
		{1, []txnproto.Op{{Kind: txnproto.ReadForUpdate, Key: 4}, rd(4)}, "s1:lock-exclusive 4"},
		{2, []txnproto.Op{wr(1), wr(2), rd(3)}, "s1:lock-exclusive 2, s2:lock-exclusive 1, s2:lock-shared 3"},
		{2, []txnproto.Op{scan(0, 9), wr(4)}, "s1:lock-shared 0..4, s1:lock-exclusive 4, s1:lock-shared 5..9, s2:lock-shared 0..9"},
		{1, []txnproto.Op{scan(0, 4), wr(0), wr(3)}, "s1:lock-exclusive 0, s1:lock-shared 1..3, s1:lock-exclusive 3"},
		{1, []txnproto.Op{scan(2, 4), wr(3), wr(2)}, "s1:lock-exclusive 2, s1:lock-exclusive 3"},
		{1, []txnproto.Op{scan(5, 5)}, ""},
	} {
		if got := lockSetText(LockSet(nil, c.ops, c.shards)); got != c.want {
			t.Errorf("%v:\n got %s\nwant %s", c.ops, got, c.want)
		}
	}
}

// The locks from LockSet must cover every operation, include no key in two modes, and be sorted.
func TestLockSetCoversAll(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		at := modShards(rapid.IntRange(1, 3).Draw(t, "shards"))
		key := rapid.Uint64Range(0, 9)
		var ops []txnproto.Op
		for range rapid.IntRange(0, 8).Draw(t, "ops") {
			op := txnproto.Op{Kind: rapid.SampledFrom([]txnproto.OpKind{txnproto.Read, txnproto.Write, txnproto.ReadForUpdate, txnproto.Scan, txnproto.Insert}).Draw(t, "kind"), Key: txnproto.Key(key.Draw(t, "key"))}
			if op.Kind == txnproto.Scan {
				op.End = txnproto.Key(key.Draw(t, "end"))
			}
			ops = append(ops, op)
		}
		locks := LockSet(nil, ops, at)
		mode := func(s txnproto.ShardID, k txnproto.Key) (exclusive, shared bool) {
			for _, l := range locks {
				hit := l.Op.Key == k
				if l.Op.End != 0 {
					hit = l.Op.Key <= k && k < l.Op.End
				}
				if hit && l.Shard == s {
					exclusive = exclusive || l.Op.Kind == txnproto.LockExclusive
					shared = shared || l.Op.Kind == txnproto.LockShared
				}
			}
			return exclusive, shared
		}
		for k := txnproto.Key(0); k < 10; k++ {
			var writes, reads bool
			for _, op := range ops {
				switch {
				case op.Kind == txnproto.Scan:
					reads = reads || op.Key <= k && k < op.End
				case op.Key != k:
				case op.Kind == txnproto.Read:
					reads = true
				default:
					writes = true
				}
			}
			x, s := mode(at.ShardOf(k), k)
			if x != writes || s != (reads && !writes) {
				t.Fatalf("key %d: exclusive %v, shared %v of %s", k, x, s, lockSetText(locks))
			}
		}
		for i := 1; i < len(locks); i++ {
			a, b := locks[i-1], locks[i]
			if a.Shard > b.Shard || a.Shard == b.Shard && a.Op.Key > b.Op.Key {
				t.Fatalf("out of order: %s", lockSetText(locks))
			}
		}
	})
}
