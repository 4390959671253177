package storage

import "interleave/txnproto"

// Copies is the placement of a cluster in which every region has a copy of all rows. It derives from the placement
// that the same cluster has without copies, where shard s is led in region s mod regions:
//
//	a row's home       the region that would lead its shard
//	a row's partition  the rank of that shard in its region
//
// Shard s then holds partition s div regions for region s mod regions, with rows of every home. As a Placement,
// Copies gives the shards of the first region.
type Copies struct {
	Original Placement
	Regions  txnproto.ShardID
}

// First returns the first region's copy of a shard.
func (p Copies) First(s txnproto.ShardID) txnproto.ShardID { return s - s%p.Regions }

// HomeOf returns the home region of k.
func (p Copies) HomeOf(k txnproto.Key) int { return int(p.Original.ShardOf(k) % p.Regions) }

// CoversHome reports whether a shard may hold a key of [lo, hi) that has the given home.
func (p Copies) CoversHome(s txnproto.ShardID, home int, lo, hi txnproto.Key) bool {
	return p.Original.Covers(p.First(s)+txnproto.ShardID(home), lo, hi)
}

// ShardOf implements Placement.
func (p Copies) ShardOf(k txnproto.Key) txnproto.ShardID { return p.First(p.Original.ShardOf(k)) }

// Covers implements Placement.
func (p Copies) Covers(s txnproto.ShardID, lo, hi txnproto.Key) bool {
	k, ok := p.Next(s, lo)
	return ok && k < hi
}

// Next implements Placement.
func (p Copies) Next(s txnproto.ShardID, k txnproto.Key) (next txnproto.Key, found bool) {
	for home := txnproto.ShardID(0); home < p.Regions && s == p.First(s); home++ {
		if n, ok := p.Original.Next(s+home, k); ok && (!found || n < next) {
			next, found = n, true
		}
	}
	return next, found
}

// Initial implements Placement. With several regions it returns no keys, since they are not evenly spaced.
func (p Copies) Initial(s txnproto.ShardID, keys txnproto.Key) (first, step txnproto.Key, n uint64) {
	if p.Regions == 1 {
		return p.Original.Initial(s, keys)
	}
	return 0, 1, 0
}
