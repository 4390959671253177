package storage

import (
	"fmt"
	"math/bits"

	"interleave/txnproto"
)

// Placement maps keys to shards.
type Placement interface {
	// ShardOf is the shard of k.
	ShardOf(k txnproto.Key) txnproto.ShardID
	// Covers reports whether shard may hold a key of [lo, hi).
	Covers(shard txnproto.ShardID, lo, hi txnproto.Key) bool
	// Next is the smallest key >= k that belongs to shard, and false when there is none.
	Next(shard txnproto.ShardID, k txnproto.Key) (txnproto.Key, bool)
	// Initial returns the shard's keys below keys: the n keys first, first+step, ….
	Initial(shard txnproto.ShardID, keys txnproto.Key) (first, step txnproto.Key, n uint64)
}

// PlacementNames are the placements a spec can name.
var PlacementNames = []string{"hash", "range"}

// Place returns the placement named name of w's rows for the given number of shards.
// Groups of rows, where w has them, are placed whole. A workload that chooses rows by shard
// is told where they are.
func Place(w txnproto.Workload, name string, shards int) (Placement, error) {
	keys := w.InitialKeys()
	g, ok := w.(txnproto.Grouped)
	if !ok {
		p, err := NewPlacement(name, shards, keys)
		if d, divided := w.(txnproto.Divided); divided && err == nil {
			err = d.Divide(shards, func(s txnproto.ShardID) (first, step txnproto.Key, n uint64) {
				return p.Initial(s, txnproto.Key(keys))
			})
		}
		return p, err
	}
	size := uint64(g.GroupKeys())
	of, err := NewPlacement(name, shards, (keys+size-1)/size)
	return groupPlacement{of, txnproto.Key(size)}, err
}

// NewPlacement returns the placement named name for the given number of shards
// and initial keys.
func NewPlacement(name string, shards int, keys uint64) (Placement, error) {
	switch name {
	case "hash":
		return hashPlacement{uint64(shards)}, nil
	case "range":
		per := (keys + uint64(shards) - 1) / uint64(shards)
		return rangePlacement{uint64(shards), max(per, 1)}, nil
	default:
		return nil, fmt.Errorf("placement: unknown placement %q: want hash or range", name)
	}
}

// hashPlacement puts key k in shard k mod n. Adjacent keys, and so the hottest keys of a ranked
// Zipfian distribution, are in different shards.
type hashPlacement struct{ n uint64 }

func (p hashPlacement) ShardOf(k txnproto.Key) txnproto.ShardID {
	return txnproto.ShardID(uint64(k) % p.n)
}

func (p hashPlacement) Covers(shard txnproto.ShardID, lo, hi txnproto.Key) bool {
	k, ok := p.Next(shard, lo)
	return ok && k < hi
}

func (p hashPlacement) Next(shard txnproto.ShardID, k txnproto.Key) (txnproto.Key, bool) {
	at := uint64(k) % p.n
	d := (uint64(shard) + p.n - at) % p.n
	next, carry := bits.Add64(uint64(k), d, 0)
	return txnproto.Key(next), carry == 0
}

func (p hashPlacement) Initial(shard txnproto.ShardID, keys txnproto.Key) (first, step txnproto.Key, n uint64) {
	first, step = txnproto.Key(shard), txnproto.Key(p.n)
	if keys > first {
		n = (uint64(keys-first)-1)/p.n + 1
	}
	return first, step, n
}

// rangePlacement gives each shard one interval of the initial keys; keys inserted after
// the last initial one belong to the last shard.
type rangePlacement struct{ n, per uint64 }

func (p rangePlacement) ShardOf(k txnproto.Key) txnproto.ShardID {
	return txnproto.ShardID(min(uint64(k)/p.per, p.n-1))
}

func (p rangePlacement) Covers(shard txnproto.ShardID, lo, hi txnproto.Key) bool {
	k, ok := p.Next(shard, lo)
	return ok && k < hi
}

func (p rangePlacement) Next(shard txnproto.ShardID, k txnproto.Key) (txnproto.Key, bool) {
	at := p.ShardOf(k)
	if at > shard {
		return 0, false
	}
	return max(k, txnproto.Key(uint64(shard)*p.per)), true
}

func (p rangePlacement) Initial(shard txnproto.ShardID, keys txnproto.Key) (first, step txnproto.Key, n uint64) {
	first, step = txnproto.Key(uint64(shard)*p.per), 1
	if keys > first {
		n = uint64(keys - first)
		if uint64(shard) < p.n-1 {
			n = min(n, p.per)
		}
	}
	return first, step, n
}

// groupPlacement places groups of keys as another placement places keys.
type groupPlacement struct {
	groups Placement
	size   txnproto.Key // keys of a group
}

func (p groupPlacement) ShardOf(k txnproto.Key) txnproto.ShardID { return p.groups.ShardOf(k / p.size) }

func (p groupPlacement) Covers(shard txnproto.ShardID, lo, hi txnproto.Key) bool {
	k, ok := p.Next(shard, lo)
	return ok && k < hi
}

func (p groupPlacement) Next(shard txnproto.ShardID, k txnproto.Key) (txnproto.Key, bool) {
	group, ok := p.groups.Next(shard, k/p.size)
	if !ok || group == k/p.size {
		return k, ok
	}
	first := group * p.size
	return first, first/p.size == group
}

// Initial returns no keys: grouped key spaces are too large for direct indexing.
func (p groupPlacement) Initial(txnproto.ShardID, txnproto.Key) (first, step txnproto.Key, n uint64) {
	return 0, 1, 0
}
