package sim

import (
	"interleave/nodes"
	"interleave/reports/result"
)

// regionLoss returns how many committed transactions, and how long a period, the failure of one region
// could have lost during the window. It returns nil if there is only one region, or if commits are durable
// in several.
func regionLoss(r *run) *result.RegionLoss {
	if !r.spec.LogsWithinZones() || len(r.zones.Names) == 1 {
		return nil
	}
	most, longest := nodes.RegionRisk(r.cluster)
	return &result.RegionLoss{Transactions: uint64(most), WindowNS: int64(longest), LogReplicas: r.spec.CopiesOfShard()}
}
