package replica

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// Txn is a submitted transaction. It does not change, so messages can carry it.
type Txn struct {
	commit.Input
	Homes []commit.Region // in order

	origin  txnproto.ShardID // its forwarder
	parts   []part           // in order of partition
	replier int              // the partition that answers the client, in the region of origin
	claims  []txnproto.Claim
}

// part is one partition's share of a transaction.
type part struct {
	partition int
	claims    []txnproto.Claim
	homes     []commit.Region
	active    bool // it runs the program
}

// Partitions returns the number of partitions that have claims.
func (t *Txn) Partitions() int { return len(t.parts) }

func (t *Txn) partOf(partition int) *part {
	if i := slices.IndexFunc(t.parts, func(p part) bool { return p.partition == partition }); i >= 0 {
		return &t.parts[i]
	}
	return nil
}

// newTxn divides a transaction's claims by partition and by home.
func (s *Shard) newTxn(in commit.Input, claims []txnproto.Claim) *Txn {
	t := &Txn{Input: in, origin: s.Host.Shard(), claims: claims}
	for len(claims) > 0 {
		p, n := part{partition: s.Geography.PartitionOf(claims[0].Shard)}, 0
		for ; n < len(claims) && claims[n].Shard == claims[0].Shard; n++ {
			p.active, p.homes = p.active || claims[n].Exclusive, s.appendHomes(p.homes, &claims[n])
		}
		p.claims, p.homes, claims = claims[:n], sortedSet(p.homes), claims[n:]
		t.parts, t.Homes = append(t.parts, p), append(t.Homes, p.homes...)
	}
	t.Homes = sortedSet(t.Homes)

	// A writing partition replies, if possible the forwarder's own. A read-only transaction runs in one partition.
	readOnly := !slices.ContainsFunc(t.parts, func(p part) bool { return p.active })
	replier := t.partOf(s.Partition)
	if replier == nil || !replier.active && !readOnly {
		replier = &t.parts[slices.IndexFunc(t.parts, func(p part) bool { return p.active || readOnly })]
	}
	replier.active, t.replier = true, replier.partition
	return t
}

func sortedSet(regions []commit.Region) []commit.Region {
	slices.Sort(regions)
	return slices.Compact(regions)
}

// appendHomes appends the homes of a claim's rows.
func (s *Shard) appendHomes(homes []commit.Region, c *txnproto.Claim) []commit.Region {
	switch {
	case s.design.SingleLog:
		return append(homes, s.Geography.Ordering)
	case !c.Ranged():
		return append(homes, s.Host.HomeOf(c.Key))
	}
	for r := range commit.Region(s.Geography.Regions) {
		if s.Host.RangeReaches(c, r) {
			homes = append(homes, r)
		}
	}
	return homes
}

// Entry is a transaction on its way to and through the log of one home.
type Entry struct {
	*Txn
	// Waits is the time that the entry has spent in messages, sequencers, batches and logs.
	Waits wire.Parts
}

// Bytes implements commit.Payload.
func (e *Entry) Bytes() int { return txnproto.BatchTxnBytes + len(e.claims)*txnproto.ClaimBytes }

// Batch is a list of entries.
type Batch []Entry

// AddWaits adds to the Waits of each entry.
func (b Batch) AddWaits(waits wire.Parts) {
	for i := range b {
		b[i].Waits.Add(&waits)
	}
}

// Bytes implements commit.Payload.
func (b Batch) Bytes() (n int) {
	for i := range b {
		n += b[i].Bytes()
	}
	return n
}
