package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/sim"
)

// Each phase has another skew, and thus a workload of its own.
func BenchmarkPhases(b *testing.B) {
	for _, n := range []int{1, 1000} {
		var phases []string
		for i := range n {
			phases = append(phases, fmt.Sprintf("p%d:%dms:theta=%v", i, 50_000/n, 0.3+float64(i)/1e6))
		}
		run := specOf(b, "protocol=2pl", "replication=quorum", "phases="+strings.Join(phases, ";"))[0]
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			var requests uint64
			for b.Loop() {
				r, err := sim.Run(b.Context(), run, sim.Options{})
				if err != nil {
					b.Fatal(err)
				}
				requests += r.Requests()
			}
			b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(requests), "ns/request")
		})
	}
}
