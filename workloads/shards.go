package workloads

import (
	"slices"

	"interleave/sim/rng"
	"interleave/txnproto"
)

// shardChoice lets a transaction touch a given number of shards, as in the studies of distributed
// systems. Each shard then has its own hot rows, or a skewed choice would prefer some shards.
type shardChoice struct {
	txnShards int     // that a transaction touches; 0: as its keys have it
	remote    float64 // share of transactions that touch more than one of them
	openLoop  bool
	// newChooser makes a chooser like that of all keys, over so many.
	newChooser func(n uint64) (rng.Chooser, error)

	parts    []part // by shard; nil without txnShards
	shards   []int  // scratch
	distinct rng.Distinct
}

// part is a shard's rows at the start: first, first+step and so on. Its chooser draws items, each of
// one or more consecutive rows.
type part struct {
	first, step txnproto.Key
	chooser     rng.Chooser
}

func (p *part) row(i uint64) txnproto.Key { return p.first + txnproto.Key(i)*p.step }

func txnShardsParam(help string) txnproto.Param {
	return txnproto.Param{Name: "txn-shards", Kind: txnproto.ParamInt, Default: "0", Min: 0, Max: maxOps, Help: help, Alternatives: []string{"1", "2"}}
}

func remoteParam(fractionOf string) txnproto.Param {
	return txnproto.Param{
		Name: "remote", Kind: txnproto.ParamFloat, Default: "1", Min: 0, Max: 1, Alternatives: []string{"0.1", "1"},
		Requires: txnproto.ParamCondition{Param: "txn-shards", Value: "1", Above: true},
		Help:     "fraction of " + fractionOf + "; the rest use only the client's home shard",
	}
}

// newShardChoice reads txn-shards and remote. all is the chooser of all keys.
func newShardChoice(p txnproto.Params, all rng.Chooser, clients int) (shardChoice, error) {
	c := shardChoice{
		txnShards: p.Int("txn-shards"), remote: p.Float("remote"), openLoop: clients == 1,
		newChooser: func(n uint64) (rng.Chooser, error) { return newChooser(p, n) },
	}
	switch _, grows := all.(rng.Grower); {
	case c.txnShards < 2 && c.remote != 1:
		return c, clashf([]string{"remote", "txn-shards"}, "remote is %v, but txn-shards is %d: want txn-shards of at least 2", c.remote, c.txnShards)
	case c.txnShards > 0 && grows:
		return c, clashf([]string{"txn-shards", "distribution"}, "txn-shards is %d, but the distribution follows inserts across all shards: want txn-shards 0 or another distribution", c.txnShards)
	case c.txnShards > 0 && p.Choice("distribution") == sequentialKeys:
		return c, clashf([]string{"txn-shards", "distribution"}, "txn-shards is %d, but distribution sequential spans all shards: want txn-shards 0 or another distribution", c.txnShards)
	}
	return c, nil
}

// shardRows is the argument of txnproto.Divided.
type shardRows = func(txnproto.ShardID) (first, step txnproto.Key, n uint64)

// divide makes the parts, of items of itemRows rows. A transaction may draw most items from one
// shard. keys is the parameter of that name, for the error.
func (c *shardChoice) divide(shards int, rows shardRows, keys, itemRows uint64, most int) error {
	if c.txnShards == 0 {
		return nil
	}
	c.parts = make([]part, shards)
	for s := range c.parts {
		first, step, n := rows(txnproto.ShardID(s))
		if n /= itemRows; n < uint64(most) {
			return clashf([]string{"txn-shards", "ops", "keys", "classes"}, "keys is %d, so shard %v has only %d, but with txn-shards a transaction may access %d keys on one shard: want more keys",
				keys, txnproto.ShardID(s), n, most)
		}
		at := &c.parts[s]
		at.first, at.step = first, step
		if s > 0 && c.parts[s-1].chooser.N() == n {
			at.chooser = c.parts[s-1].chooser
			continue
		}
		var err error
		if at.chooser, err = c.newChooser(n); err != nil {
			return err
		}
	}
	return nil
}

// draw chooses distinct items for a client's n-th request. They take turns among its shards, the
// first of which is the client's home.
func (c *shardChoice) draw(s *rng.Stream, client, n uint64, items int, take func(i int, in *part, item uint64)) {
	count := min(c.txnShards, len(c.parts))
	if count > 1 && c.remote < 1 && s.Float64() >= c.remote {
		count = 1
	}
	home := client
	if c.openLoop { // its arrivals come from everywhere
		home = n
	}
	shards := append(c.shards[:0], int(home%uint64(len(c.parts))))
	for len(shards) < count {
		if sh := int(s.Uint64n(uint64(len(c.parts)))); !slices.Contains(shards, sh) {
			shards = append(shards, sh)
		}
	}
	c.shards = shards
	for first, sh := range shards {
		part := &c.parts[sh]
		c.distinct.Reset()
		if moving, ok := part.chooser.(rng.Stepper); ok {
			moving.Step(n)
		}
		for i := first; i < items; i += len(shards) {
			item, err := c.distinct.Next(part.chooser, s)
			if err != nil {
				panic("workloads: more operations than keys in the shard: " + err.Error())
			}
			take(i, part, item)
		}
	}
}
