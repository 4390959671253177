package rank

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// A shared lead needs only one rival to fall behind, so many equal protocols have more chances of one than of a winner.
func TestManyEqualProtocolsRarelyShareALead(t *testing.T) {
	const mean, deviation, maps, side = 1000, 50, 200, 3
	for _, protocols := range suite.Choose(t, []int{5}, []int{3, 5}) {
		var runs []*result.Result
		for i := range side * side * protocols {
			settings := fmt.Sprintf("p%d ops=%d keys=%d", i/side/side, 1+i/side%side, 1+i%side)
			runs = append(runs, seeds(settings, 1, make([]float64, 3), within(deviation*stats.Student95(19)))...)
		}
		random, c, coloured := rand.New(rand.NewPCG(1, 2)), compare(runs...), 0
		for range maps {
			for _, r := range c.Results {
				r.Throughput = mean + deviation*random.NormFloat64()
			}
			c = c.Under(ByThroughput)
			c.formFamily()
			coloured += min(len(c.Conclusion().Leads), 1)
		}
		if t.Logf("%d protocols: %d of %d maps have a lead", protocols, coloured, maps); coloured > maps/20 {
			t.Error("want at most 5%")
		}
	}
}
