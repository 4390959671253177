package workloads

import (
	"slices"

	"interleave/sim/rng"
	"interleave/txnproto"
)

// A ycsb transaction may touch a given number of shards, as in the studies of distributed
// systems. Each shard then has its own hot rows, or a skewed choice would prefer some shards.

// part is a shard's rows at the start: first, first+step and so on, chosen by place.
type part struct {
	first, step txnproto.Key
	chooser     rng.Chooser
}

func (w *ycsb) setShards(p txnproto.Params) error {
	w.txnShards, w.remote = p.Int("txn-shards"), p.Float("remote")
	switch {
	case w.txnShards < 2 && w.remote != 1:
		return clashf([]string{"remote", "txn-shards"}, "remote is %v, but txn-shards is %d: want txn-shards of at least 2", w.remote, w.txnShards)
	case w.txnShards > 0 && w.grower != nil:
		return clashf([]string{"txn-shards", "distribution"}, "txn-shards is %d, but the distribution follows inserts across all shards: want txn-shards 0 or another distribution", w.txnShards)
	case w.txnShards > 0 && w.stepper.sequential:
		return clashf([]string{"txn-shards", "distribution"}, "txn-shards is %d, but distribution sequential spans all shards: want txn-shards 0 or another distribution", w.txnShards)
	case w.txnShards > 0 && (w.mix.has(txnproto.Insert) || w.mix.has(txnproto.Scan)):
		return clashf([]string{"txn-shards", "mix", "insert", "scan", "classes"}, "txn-shards is %d, but inserts and scans can access any shard: want txn-shards 0 or a mix without them", w.txnShards)
	}
	if w.txnShards > 0 {
		w.newChooser = func(n uint64) (rng.Chooser, error) { return newChooser(p, n) }
	}
	return nil
}

// Divide implements txnproto.Divided.
func (w *ycsb) Divide(shards int, rows func(txnproto.ShardID) (first, step txnproto.Key, n uint64)) error {
	if w.txnShards == 0 {
		return nil
	}
	most := w.mix.opsMax()
	w.parts = make([]part, shards)
	for s := range w.parts {
		first, step, n := rows(txnproto.ShardID(s))
		if n < uint64(most) {
			return clashf([]string{"txn-shards", "ops", "keys", "classes"}, "keys is %d, so shard %v has only %d, but with txn-shards a transaction may access %d keys on one shard: want more keys",
				w.keys, txnproto.ShardID(s), n, most)
		}
		at := &w.parts[s]
		at.first, at.step = first, step
		if s > 0 && w.parts[s-1].chooser.N() == n {
			at.chooser = w.parts[s-1].chooser
			continue
		}
		var err error
		if at.chooser, err = w.newChooser(n); err != nil {
			return err
		}
	}
	return nil
}

// drawInShards draws the keys of all operations so that they are in as many shards as wanted.
func (p *ycsbProgram) drawInShards(s *rng.Stream) {
	w := p.gen.w
	count := min(w.txnShards, len(w.parts))
	if count > 1 && w.remote < 1 && s.Float64() >= w.remote {
		count = 1
	}
	home := p.gen.client
	if w.clients == 1 { // the arrivals of an open loop, which come from everywhere
		home = p.n
	}
	shards := append(w.shards[:0], int(home%uint64(len(w.parts))))
	for len(shards) < count {
		if sh := int(s.Uint64n(uint64(len(w.parts)))); !slices.Contains(shards, sh) {
			shards = append(shards, sh)
		}
	}
	w.shards = shards
	for i, sh := range shards {
		part := &w.parts[sh]
		w.draws.distinct.Reset()
		if c, ok := part.chooser.(rng.Stepper); ok {
			c.Step(p.n)
		}
		for j := i; j < len(p.ops); j += len(shards) {
			k, err := w.draws.distinct.Next(part.chooser, s)
			if err != nil {
				panic("workloads: more operations than keys in the shard: " + err.Error())
			}
			p.ops[j].Key = part.first + txnproto.Key(k)*part.step
		}
	}
}
