package locking

import (
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

// With mixed priorities, runs stay serializable and end. A request that alone has the highest
// priority is never a victim, on one shard or across several.
func TestHighestPriorityIsNeverAborted(t *testing.T) {
	for _, c := range []struct{ protocol, detect string }{{"2pl", "immediate"}, {"2pl", "probe"}, {"2pl-waitdie", ""}, {"2pl-woundwait", ""}} {
		params := map[string]string{}
		if c.detect != "" {
			params["detect"] = c.detect
		}
		for seed := range rng.Seed(4) {
			// Each request has its own priority, and later ones have higher ones: the reverse of age.
			const clients = 8
			priorities := make([]txnproto.Priority, 256)
			for i := range priorities {
				priorities[i] = txnproto.Priority(i)
			}
			r, err := conformance.RunLoad(conformance.Load{
				Config: controltest.Config{
					Protocol: txnproto.MustProtocol(c.protocol), Params: params, Shards: 1 + 2*int(seed%2), Keys: 3,
					Present: []txnproto.Key{0, 1, 2}, Seed: seed, Priorities: priorities, After: checkAfter(t),
				},
				Clients: clients, Requests: 1,
				Programs: func(client, _ int) []txnproto.Op {
					k := txnproto.Key(client)
					return []txnproto.Op{{Kind: txnproto.Read, Key: k % 3}, {Kind: txnproto.Modify, Key: (k + 1) % 3}, {Kind: txnproto.Modify, Key: k % 3}}
				},
			})
			if err != nil || len(r.History) != clients || len(r.Aborts()) == 0 {
				t.Fatalf("%v, seed %d: %d commits, aborts %v: %v", c, seed, len(r.History), r.Aborts(), err)
			}
			top := r.History[0]
			for _, a := range r.History {
				if a.Priority > top.Priority {
					top = a
				}
			}
			if top.Number != 1 {
				t.Errorf("%v, seed %d: the request of priority %d took %d attempts", c, seed, top.Priority, top.Number)
			}
		}
	}
}
