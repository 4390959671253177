package spec

import (
	"cmp"
	"slices"

	"interleave/internal/kernel/fault"
	"interleave/txnproto/engine/execmode"
)

// checkLeaderless rejects what needs a log or a recovery protocol.
func (c *compatibility) checkLeaderless() error {
	r := c.run
	if !c.protocol.Leaderless {
		return nil
	}
	plan, _ := fault.Parse(cmp.Or(r.Fault, fault.None)) // Validate reports an error
	crashes, _ := r.Faults().crashes()
	const noRecovery = "has no recovery protocol, like its authors' implementation, so "
	const instead = "a crash without a duration, or a partition"
	restarts := func(f fault.Fault) bool { return f.Kind.StopsNodes() && f.Duration > 0 }
	switch {
	case execmode.Of(c.protocol).CanRunAtShards() && r.Logic != "node":
		return c.incompatible("logic", "protocol", "executes stored procedures at all replicas", "node")
	case r.DataDir != "":
		return c.incompatible("data-dir", "protocol", "writes no log", "none")
	case slices.ContainsFunc(plan, func(f fault.Fault) bool { return f.Kind == fault.ClientDeath }):
		return c.incompatible("fault", "protocol", noRecovery+"nobody finishes the commit of a dead client", "another kind of fault")
	case slices.ContainsFunc(plan, restarts):
		return c.incompatible("fault", "protocol", noRecovery+"a node cannot restart", instead)
	case slices.ContainsFunc(crashes, func(c plannedCrash) bool { return c.Down > 0 }):
		return c.incompatible("crash", "protocol", noRecovery+"a node cannot restart", instead)
	default:
		return nil
	}
}
