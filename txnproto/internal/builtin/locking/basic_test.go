package locking

import (
	"fmt"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
)

func recoverable(yes bool) map[string]string {
	return map[string]string{"recoverable": fmt.Sprint(yes)}
}

// check also verifies that the uncommitted versions and the reads-from relation agree, and that no
// transaction holds a lock on a key that it has exposed.
func (c *basic) check() error {
	d, versions := &c.dirty, 0
	for k, _, ok := d.keys.Ceil(0); ok; k, _, ok = d.keys.Ceil(k + 1) {
		newer := ^txnproto.Version(0)
		for w := d.head(k); w != nil; w = w.older {
			versions++
			if w.row.Key != k || w.row.Version == 0 || w.row.Version >= newer {
				return fmt.Errorf("key %d has %v below version %d", k, w.row, newer)
			}
			newer = w.row.Version
			if !slices.Contains(w.writer.writes, w) {
				return fmt.Errorf("version %d of key %d is not listed by its writer", newer, k)
			}
			if c.locks.Table.Find(c.locks.Lookup(w.writer.tx), k) != nil {
				return fmt.Errorf("%v exposes key %d and has a lock there", w.writer.id, k)
			}
		}
	}
	listed := 0
	for _, n := range c.deps.nodes {
		if n == nil {
			continue
		}
		listed += len(n.writes)
		for _, r := range n.readers {
			if !r.committed && (!r.active() || !slices.ContainsFunc(r.node.sources, func(s source) bool { return s.id == n.id })) {
				return fmt.Errorf("%v does not list its source %v", r.id, n.id)
			}
		}
		for _, s := range n.sources {
			if !s.active() || !slices.ContainsFunc(s.node.readers, func(r reader) bool { return r.id == n.id && !r.committed }) {
				return fmt.Errorf("%v does not list its reader %v", s.id, n.id)
			}
		}
		if n.waiting && len(n.sources) == 0 {
			return fmt.Errorf("%v waits to commit without a source", n.id)
		}
	}
	if versions != listed || d.keys.Len() != d.newest.Len() {
		return fmt.Errorf("%d exposed writes, %d listed; %d keys, %d in order", versions, listed, d.newest.Len(), d.keys.Len())
	}
	return c.twoPhase.check()
}

// basicPrograms draws programs that come back to rows, scan, go back to savepoints, and,
// some of them, roll back in the end.
func basicPrograms(seed rng.Seed, keys txnproto.Key) func(client, n int) []txnproto.Op {
	r := seed.Stream("rollbacks")
	draw := programs(seed, keys)
	return func(client, n int) []txnproto.Op {
		ops := draw(client, n)
		if r.Uint64n(3) == 0 { // touch a row again, after the lock point
			first := ops[0]
			if first.Kind != txnproto.Scan {
				first.Kind = txnproto.Modify
				ops = append([]txnproto.Op{first}, ops...)
				ops = append(ops, first)
			}
		}
		if r.Uint64n(4) == 0 {
			ops = append(ops, controltest.RollBack)
		}
		return ops
	}
}

func runBasic(t *testing.T, yes bool, shards, leaderChanges int, seed rng.Seed) conformance.Result {
	r, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: txnproto.MustProtocol("2pl-basic"), Params: recoverable(yes), Shards: shards, Keys: 9,
			Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
			After: func(s txnproto.ShardID, c txnproto.Controller) {
				if err := c.(*basic).check(); err != nil {
					t.Fatalf("seed %d, %v: %v", seed, s, err)
				}
			},
		},
		Clients: 8, Requests: 12, LeaderChanges: leaderChanges,
		Programs: basicPrograms(seed, 9),
	})
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	for _, s := range r.Shards {
		c := s.Controller().(*basic)
		if err := checkEmpty(c); err != nil || c.dirty.newest.Len() != 0 {
			t.Fatalf("seed %d: %d exposed keys are left: %v", seed, c.dirty.newest.Len(), err)
		}
	}
	return r
}

// hasCycle reports whether the dependencies between the committed transactions have one.
func hasCycle(r conformance.Result) bool {
	return slices.ContainsFunc(r.Isolation.Anomalies, func(a history.Anomaly) bool { return len(a.Cycle) > 0 })
}

// Every interleaving of small programs, some of which roll back: the committed ones are
// serializable.
func TestBasicEveryInterleaving(t *testing.T) {
	back := controltest.RollBack
	rollingBack := [][][]txnproto.Op{
		{{op(txnproto.Modify, 0), back}, {op(txnproto.Modify, 0), op(txnproto.Write, 2)}, {op(txnproto.Read, 2)}},
		{{op(txnproto.Insert, 3), back}, {op(txnproto.Scan, 2, 5)}, {op(txnproto.Insert, 4)}},
		{{op(txnproto.Insert, 3), back}, {op(txnproto.Write, 3)}, {op(txnproto.Scan, 2, 5)}},
		{{op(txnproto.Delete, 2), back}, {op(txnproto.Scan, 1, 4)}, {op(txnproto.Insert, 1)}},
		{{op(txnproto.Delete, 2), back}, {op(txnproto.Scan, 0, 2), op(txnproto.Read, 5)}, {op(txnproto.Insert, 1), op(txnproto.Write, 5)}},
		{{op(txnproto.Delete, 2), op(txnproto.Insert, 2)}, {op(txnproto.Write, 2), back}, {op(txnproto.Read, 2)}},
	}
	for _, yes := range []bool{false, true} {
		tries := rollingBack
		three := 0
		for _, programs := range conflicts {
			if len(programs) > 2 {
				three++
			}
			if yes && (len(programs) == 2 || three <= suite.Choose(t, 1, 100)) {
				tries = append(tries, programs)
			}
		}
		for i, programs := range tries {
			c := controltest.Config{
				Protocol: txnproto.MustProtocol("2pl-basic"), Params: recoverable(yes), Shards: 1 + i%2, Keys: 7, Present: []txnproto.Key{0, 2, 5},
				After: func(s txnproto.ShardID, c txnproto.Controller) {
					if err := c.(*basic).check(); err != nil {
						t.Fatalf("programs %d, %v: %v", i, s, err)
					}
				},
			}
			if len(programs) > 2 {
				c.Shards = 1
			}
			commits := 0
			err := conformance.RunCase(conformance.Case{Config: c, Programs: programs}, func(r conformance.Result) {
				commits += len(r.History)
				if hasCycle(r) {
					t.Errorf("recoverable=%v, programs %d: %v", yes, i, r.Isolation)
				}
			})
			if err != nil || commits == 0 {
				t.Errorf("recoverable=%v, programs %d: %d commits: %v", yes, i, commits, err)
			}
		}
	}
}
