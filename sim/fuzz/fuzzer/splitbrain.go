package fuzzer

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/sim/spec"
)

// splitBrainOdds is one case in how many aims at a stale read from a deposed leader.
const splitBrainOdds = 6

// aimAtSplitBrain adds what independent random faults almost never combine to: clients on both
// sides of a leader change, and reads that reach the old leader after a write at the new one.
//
//	partition:OLD/nodes      a successor is elected, while clients still reach the old leader
//	partition:OLD/clients    briefly: the clients that are busy then move to the successor
//
// The workload mostly reads, because a client that writes at the old leader blocks there.
func (d *drawer) aimAtSplitBrain(t spec.Timeouts) {
	shape := d.run.Faults().Shape()
	partitions := slices.ContainsFunc(d.Kinds, func(k *fault.Kind) bool { return k.Name == "partition" })
	if intn(d.random, splitBrainOdds) > 0 || !partitions || shape.Replicas < 3 ||
		!d.try(setting{name: "classes", value: "reader:6:ops=1,read=1;writer:1:ops=1,rmw=1"}) {
		return
	}
	shard := intn(d.random, shape.Shards)
	old := fault.Target{Role: fault.RoleNode, Index: shape.Zones.Place(shape.Shards, shape.Replicas)[shard][0]}
	start := time.Duration(1+intn(d.random, 20)) * time.Millisecond
	plan, err := fault.Parse(fmt.Sprintf("partition:%v/nodes@%v+%v,partition:%v/clients@%v+%v",
		old, start, 8*t.Election, old, start+2*t.Election, (t.RPC * 3 / 2).Round(time.Millisecond)))
	if err != nil {
		panic(err) // both faults are well formed
	}
	d.c.plan = append(plan, d.c.plan[:min(len(d.c.plan), 2)]...)
	d.c.plan.Sort()
}
