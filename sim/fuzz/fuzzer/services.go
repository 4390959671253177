package fuzzer

import (
	"slices"

	"interleave/internal/kernel/fault"
	"interleave/txnproto/commit"
)

// isElected reports whether t is a service that a standby can take over, so that the cluster can live without it.
func (d *drawer) isElected(t fault.Target) bool {
	elected := func(s commit.ServiceType) bool { return s.Name == t.Name && s.Failover == commit.Elected }
	return t.Role == fault.RoleService && (t.Name == fault.Oracle || slices.ContainsFunc(d.run.Design().Services(), elected))
}

// drawServiceFailover sometimes removes the standbys, unless the plan takes a service away for good.
func (d *drawer) drawServiceFailover() {
	if !slices.ContainsFunc(d.c.plan, func(f fault.Fault) bool { return f.Duration == 0 && d.isElected(f.A[0]) }) {
		d.draw("service-failover", "", sometimes("false").withChance(0.15))
	}
}
