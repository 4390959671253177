//go:build long

package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/reports"
)

// The directions of docs/evidence/validation.md, in shorter runs.
func TestGrantingHasThePublishedEffects(t *testing.T) {
	const common = "protocol=2pl shards=1 clients=300 keys=20000 ops=5 update=0.6 distribution=zipfian theta=0.9 warmup=2s duration=6s"
	for seed := 1; seed <= 3; seed++ {
		run := func(queue string) *reports.Result {
			r := runWith(t, append(strings.Fields(common), fmt.Sprint("seed=", seed), "param=queue="+queue)...)
			mustBeOK(t, r)
			return r
		}
		fifo, age, blocking := run("fifo"), run("age"), run("most-blocking")
		if age.Latency.P99NS >= fifo.Latency.P99NS {
			t.Errorf("seed %d: p99 is %d ns with age, and %d ns with fifo", seed, age.Latency.P99NS, fifo.Latency.P99NS)
		}
		if blocking.Committed <= max(fifo.Committed, age.Committed) {
			t.Errorf("seed %d: %d commits with most-blocking, %d with fifo and %d with age", seed, blocking.Committed, fifo.Committed, age.Committed)
		}
	}
}
