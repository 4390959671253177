package fuzzer

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/kernel/fault"
)

const (
	// slowLogOdds is one case with follower reads in how many gets a slow log disk.
	slowLogOdds = 3
	slowSync    = 100 * time.Millisecond
)

// aimAtSlowLog makes leaders close timestamps faster than their logs accept entries, in some cases with follower
// reads. It draws from a stream of its own, so the other cases do not depend on it.
func (d *drawer) aimAtSlowLog() {
	own := d.c.seed.Stream("fuzz slow log")
	if d.ordinary || d.run.Design().MaxStaleness() == 0 || d.run.Fsync.Mean() >= slowSync || intn(own, slowLogOdds) > 0 {
		return
	}
	if d.faultFree {
		d.try(setting{name: "staleness", value: "5ms"})
		d.try(setting{name: "fsync", value: brief(slowSync)})
		d.c = d.c.with(setting{"requests", "100", true})
		return
	}
	plan, err := fault.Parse(fmt.Sprintf("slow-disk=1000:%s@%v+%v", pick(own, []string{"nodes", "leader0", "follower0"}), d.election/2, 4*d.election))
	if err != nil {
		panic(err) // the fault is well formed
	}
	d.scale(&plan[0])
	if plan = append(plan, d.c.plan[:min(len(d.c.plan), maxFaults-1)]...); slices.Contains(d.Kinds, plan[0].Kind) && plan.Check(d.run.Faults().Shape()) == nil {
		d.try(setting{name: "staleness", value: brief(d.election / 20)})
		d.c.plan = plan
		d.c.plan.Sort()
	}
}
