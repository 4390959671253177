package workloads

import (
	"slices"

	"interleave/internal/base/param"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// shardChoice lets a transaction touch a given number of shards, or of home regions, as in the studies of
// distributed systems. Each shard then has its own hot rows, or a skewed choice would prefer some shards.
type shardChoice struct {
	txnShards int     // that a transaction touches; 0: as its keys have it
	remote    float64 // share of transactions that touch more than one of them
	openLoop  bool
	homes     *homeChoice // nil without home regions; with them, txnShards counts partitions
	// newChooser makes a chooser like that of all keys, over so many.
	newChooser func(n uint64) (rng.Chooser, error)

	parts    []part // by shard; nil unless it is enabled
	shards   []int  // scratch: the shard of each item
	span     []int  // scratch: see drawSpan
	home     int    // scratch: the result of assignByHome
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
		Needs:    []*txnproto.ParamNeed{param.SeveralShards},
	}
}

// newShardChoice reads txn-shards, remote and the parameters of homes. all is the chooser of all keys.
func newShardChoice(p txnproto.Params, all rng.Chooser, clients int) (shardChoice, error) {
	c := shardChoice{
		txnShards: p.Int("txn-shards"), remote: p.Float("remote"), openLoop: clients == 1,
		newChooser: func(n uint64) (rng.Chooser, error) { return newChooser(p, n) },
	}
	var err error
	c.homes, err = newHomeChoice(p)
	switch _, grows := all.(rng.Grower); {
	case err != nil:
		return c, err
	case c.txnShards < 2 && c.remote != 1:
		return c, clashf([]string{"remote", "txn-shards"}, "remote is %v, but txn-shards is %d: want txn-shards of at least 2", c.remote, c.txnShards)
	case grows:
		return c, c.refuse("the distribution follows inserts across all shards", "another distribution", "distribution")
	case p.Choice("distribution") == sequentialKeys:
		return c, c.refuse("distribution sequential spans all shards", "another distribution", "distribution")
	}
	return c, nil
}

// enabledBy returns the name of a parameter that makes transactions choose their rows by shard, or "".
func (c *shardChoice) enabledBy() string {
	switch {
	case c.homes != nil:
		return c.homes.given
	case c.txnShards > 0:
		return "txn-shards"
	default:
		return ""
	}
}

// refuse returns the error for params that prevent a choice by shard, or nil if there is no such choice.
func (c *shardChoice) refuse(why, alternative string, params ...string) error {
	params = append([]string{c.enabledBy()}, params...)
	switch {
	case c.homes != nil:
		return clashf(params, "%s is set, but %s: want %s, or a run without regions, multi-home and foreign-home", c.homes.given, why, alternative)
	case c.txnShards > 0:
		return clashf(params, "txn-shards is %d, but %s: want txn-shards 0 or %s", c.txnShards, why, alternative)
	default:
		return nil
	}
}

// shardRows is the argument of txnproto.Divided.
type shardRows = func(txnproto.ShardID) (first, step txnproto.Key, n uint64)

// divide makes the parts, of items of itemRows rows. A transaction may draw most items from one
// shard. keys is the parameter of that name, for the error.
func (c *shardChoice) divide(shards int, rows shardRows, keys, itemRows uint64, most int) error {
	if c.enabledBy() == "" {
		return nil
	}
	c.parts = make([]part, shards)
	for s := range c.parts {
		first, step, n := rows(txnproto.ShardID(s))
		if n /= itemRows; n < uint64(most) {
			return clashf([]string{c.enabledBy(), "ops", "keys", "classes"}, "keys is %d, so shard %v has only %d, but with %s a transaction may access %d keys on one shard: want more keys",
				keys, txnproto.ShardID(s), n, c.enabledBy(), most)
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

// setHomes implements txnproto.Homed for the workloads that have a shardChoice.
func (c *shardChoice) setHomes(at *txnproto.Homes) (used bool, err error) {
	if c.homes == nil {
		return false, nil
	}
	return true, c.homes.locate(at)
}

// homeRows says where a request's rows are. It is empty if the request has no home shard.
type homeRows []txnproto.Key

// HomeRows implements clienthook.Homed for the programs that embed homeRows.
func (h homeRows) HomeRows() []txnproto.Key { return h }

// appendHome appends the homeRows of the request that draw has last drawn.
func (c *shardChoice) appendHome(rows homeRows) homeRows {
	switch {
	case len(c.shards) == 0: // it scans all shards
	case c.homes != nil:
		rows = append(rows, c.parts[c.home].first)
	default:
		for i := range c.shards {
			rows = append(rows, c.parts[c.span[i%len(c.span)]].first)
		}
	}
	return rows
}

// draw chooses distinct items for a client's n-th request.
func (c *shardChoice) draw(s *rng.Stream, client uint64, from origin, n uint64, items int, take func(i int, in *part, item uint64)) {
	c.shards = slices.Grow(c.shards[:0], items)[:items]
	if c.homes != nil {
		c.home = c.assignByHome(s, txnproto.ClientID(client), n)
	} else {
		c.assign(s, client, from, n)
	}
	const drawn = -1
	for first, shard := range c.shards {
		if shard == drawn {
			continue
		}
		part := &c.parts[shard]
		c.distinct.Reset()
		moveHotSet(part.chooser, &from, n)
		for i := first; i < items; i++ {
			if c.shards[i] != shard {
				continue
			}
			item, err := c.distinct.Next(part.chooser, s)
			if err != nil {
				panic("workloads: more operations than keys in the shard: " + err.Error())
			}
			c.shards[i] = drawn
			take(i, part, item)
		}
	}
}

// assign gives each item a shard. The items take turns among the request's shards, starting with the client's own.
func (c *shardChoice) assign(s *rng.Stream, client uint64, from origin, n uint64) {
	switch {
	case from.known:
		client = from.sender
	case c.openLoop: // its arrivals come from everywhere
		client = n
	}
	span := c.drawSpan(s, client, len(c.parts))
	for i := range c.shards {
		c.shards[i] = span[i%len(span)]
	}
}

// assignByHome gives each item a shard. The items alternate between the request's homes. With txn-shards they also
// take turns among its partitions, and otherwise each is in any shard of its home. It returns the client's own shard
// in the first home.
func (c *shardChoice) assignByHome(s *rng.Stream, client txnproto.ClientID, n uint64) int {
	h := c.homes
	first, second := h.draw(s, client, len(c.shards))
	var span []int
	partition := int(h.rank[client])
	if c.txnShards > 0 {
		if !h.OpenLoop {
			n = uint64(h.rank[client])
		}
		span = c.drawSpan(s, n, max(len(first), len(second)))
		partition = span[0]
	}
	for i := range c.shards {
		home := first
		if i%2 == 1 && second != nil {
			home = second
		}
		if span == nil {
			c.shards[i] = home[s.Uint64n(uint64(len(home)))]
			continue
		}
		// Each round starts one partition later, so that the partition does not follow from the home.
		c.shards[i] = home[span[(i+i/len(span))%len(span)]%len(home)]
	}
	return first[partition%len(first)]
}

// drawSpan chooses as many of n shards or partitions as txn-shards and remote ask for. The first is own modulo n.
func (c *shardChoice) drawSpan(s *rng.Stream, own uint64, n int) []int {
	count := min(c.txnShards, n)
	if count > 1 && c.remote < 1 && s.Float64() >= c.remote {
		count = 1
	}
	c.span = append(c.span[:0], int(own%uint64(n)))
	for len(c.span) < count {
		if next := int(s.Uint64n(uint64(n))); !slices.Contains(c.span, next) {
			c.span = append(c.span, next)
		}
	}
	return c.span
}
