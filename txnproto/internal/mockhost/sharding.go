package mockhost

import (
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// ShardOf returns the shard that k is in.
func (d *Driver) ShardOf(k txnproto.Key) *Shard {
	return d.Shards[d.sharding().ShardOf(k)]
}

// shardsFor returns the shards that op goes to: for a scan, those that may hold rows of it.
func (d *Driver) shardsFor(op *txnproto.Op) []*Shard {
	if op.Kind != txnproto.Scan {
		return []*Shard{d.ShardOf(op.Key)}
	}
	var shards []*Shard
	for _, s := range d.Shards {
		if d.sharding().Covers(s.id, op.Key, op.End) {
			shards = append(shards, s)
		}
	}
	return shards
}

// A request is an operation on its way to one shard.
type request struct {
	op txnproto.Op
	at *Shard
}

func (d *Driver) requestsOf(op txnproto.Op) (requests []request) {
	for _, s := range d.shardsFor(&op) {
		requests = append(requests, request{op, s})
	}
	return requests
}

// preliminaries returns what the protocol requires before the first operation of a program.
func (d *Driver) preliminaries(a *Attempt, ops []txnproto.Op) (requests []request) {
	if d.claim(a, ops) {
		requests = append(requests, request{txnproto.Op{Kind: txnproto.Sequence}, d.home(a, ops)})
	}
	for _, l := range d.lockSet(ops) {
		requests = append(requests, request{l.Op, d.Shards[l.Shard]})
	}
	return requests
}

// lockSet returns what a program must lock beforehand, under protocols that want that.
func (d *Driver) lockSet(ops []txnproto.Op) []client.ShardLock {
	if !d.Protocol.Declares {
		return nil
	}
	return client.LockSet(nil, withoutRollBack(ops), d.sharding())
}

// sharding says where the driver's keys are.
func (d *Driver) sharding() txnproto.Sharding { return modulo(len(d.Shards)) }

type modulo int

func (n modulo) ShardOf(k txnproto.Key) txnproto.ShardID {
	return txnproto.ShardID(uint64(k) % uint64(n))
}
func (n modulo) Shards() int { return int(n) }
func (n modulo) Covers(s txnproto.ShardID, lo, hi txnproto.Key) bool {
	for k := lo; k < min(hi, lo+txnproto.Key(n)); k++ {
		if n.ShardOf(k) == s {
			return true
		}
	}
	return false
}
