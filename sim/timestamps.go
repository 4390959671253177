package sim

import (
	"cmp"
	"slices"

	"interleave/internal/kernel/clock"
	"interleave/internal/kernel/netsim"
	"interleave/nodes"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/txnproto/engine/client"
)

// newStamping configures the source of the clients' timestamps. If timestamps come from clocks, it also creates the
// clocks.
func (r *run) newStamping() client.Stamping {
	s := &r.spec
	st := client.Stamping{Source: s.Timestamps, OracleMayFail: r.faults.plan.MayReachOracle()}
	if s.Timestamps == client.FromClock {
		st.CatchUp = s.ClockCatchUp
		cfg := clock.Config{Bound: s.ClockSkew, Drift: s.ClockDrift}
		st.Clocks = clock.New(s.Seed, "clocks", s.Clients, cfg)
		if r.protocol.ClockCommit || r.protocol.System != nil {
			st.NodeClocks = clock.New(s.Seed, "clocks/nodes", s.Machines, cfg)
		}
	}
	return st
}

// clockGroups divides the clients into quartiles by their initial clock offset. With fewer than four clients, each
// client is a group of its own. clockGroups returns nil if the clocks have no skew.
func clockGroups(c *clock.Clocks) (ranges []collect.ClockRange, groupOf []uint8) {
	n := c.Len()
	if c.Bound() == 0 {
		return nil, nil
	}
	groups := min(n, result.ClientQuarters)
	order := make([]int, n)
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int { return cmp.Compare(c.Offset(i, 0), c.Offset(j, 0)) })
	groupOf = make([]uint8, n)
	for g := range groups {
		from, to := g*n/groups, (g+1)*n/groups
		for _, i := range order[from:to] {
			groupOf[i] = uint8(g)
		}
		ranges = append(ranges, collect.ClockRange{From: c.Offset(order[from], 0), To: c.Offset(order[to-1], 0)})
	}
	return ranges, groupOf
}

// placeOracle adds the timestamp oracle's machines to the network, if the run has an oracle. The first machine is in
// the primary zone.
func (r *run) placeOracle(n *netsim.Config) *nodes.OracleConfig {
	if !r.spec.Design().HasOracle() {
		return nil
	}
	placer := r.newServicePlacer(n)
	return &nodes.OracleConfig{Site: placer.add(0), Standbys: placer.addStandbys(), Service: r.spec.OracleService, MayFail: r.faults.plan.MayReachOracle()}
}
