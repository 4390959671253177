//go:build slow

package sim_test

import (
	"strings"
	"testing"

	"interleave/reports/result"
)

// A pipelined attempt aborts at one shard, and abandons its operations at the other shards. Retries arrive faster
// than those shards can serve the abandoned operations. The queue lengths must nevertheless stay proportional to the
// number of clients.
func TestRetriesDoNotPileUpWork(t *testing.T) {
	const (
		base = `protocol=2pl-waitdie param=2pl-waitdie.update-lock=u seed=988194472 distribution=scrambled-zipfian keys=50 ops=3
			rmw=0.23 insert=0.19 scan=0.19 update=0.39 workload-param=rollback=0.5 workload-param=value-bytes=1
			clients=24 pipeline=true shards=3 machines=4 retry=fixed warmup=100ms requests=50 max-virtual-time=30s log-writes=async `
		disk = "page-io=empirical:2625us,13125us*3 data-disks=1 buffer-hits=0 page-writes=later"
		cpu  = "cpus=1 cpu-op=10ms cpu-check=0s cpu-step=0s"
		free = " cpu-message=0s cpu-apply=0s"

		maxQueue = 24 * 3 // clients × operations
	)
	// The first run is long enough for slow scans to block all clients, which must not be reported as a
	// livelock.
	for _, settings := range []string{
		disk + free + " serve=granted extend=warmup", disk + free, cpu + free + " serve=granted", cpu + free, disk, cpu,
	} {
		r := runWith(t, strings.Fields(base+settings)...)
		mustBeOK(t, r)
		if ended := r.Committed + r.RolledBack; ended != 50 {
			t.Errorf("%s: %d requests ended, want 50", settings, ended)
		}
		for _, s := range r.Resources.Stations {
			queue := float64(s.QueueMax)
			// If messages cost CPU time, the replies to all retries that waited behind an abandoned operation are
			// queued at once. They are short jobs, so only the mean shows whether work piles up.
			if !strings.Contains(settings, free) && s.Kind == result.StationCPU {
				queue = s.QueueMean
			}
			if queue > maxQueue {
				t.Errorf("%s: queue of %.0f at %s, want at most %d", settings, queue, s.Name, maxQueue)
			}
		}
	}
}
