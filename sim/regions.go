package sim

import (
	"interleave/nodes"
	"interleave/reports/result"
)

// regionLoss returns the worst data loss that the failure of one region could have caused during the window, as a
// number of committed transactions and as a period of time. It returns nil if there is only one region, or if
// commits are durable in several regions.
func (r *run) regionLoss() *result.RegionLoss {
	if !r.spec.Geography().LogsWithinZones() || len(r.zones.Names) == 1 {
		return nil
	}
	most, longest := nodes.RegionRisk(r.cluster)
	return &result.RegionLoss{Transactions: uint64(most), WindowNS: int64(longest), LogReplicas: r.spec.Geography().ReplicasOfShard()}
}
