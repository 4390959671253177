//go:build slow

package locking

import (
	"fmt"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
)

func hasReadAborted(a *controltest.Attempt) bool {
	return slices.ContainsFunc(a.From, func(writer *controltest.Attempt) bool { return writer.Outcome == txnproto.Aborted })
}

// The committed transactions of random runs are serializable, whatever else has been
// aborted. Who waits for whom it has read from has read nothing that was taken back; who
// does not wait has in some runs, and these are the runs in which it is counted.
func TestBasicRandomRuns(t *testing.T) {
	for _, yes := range []bool{false, true} {
		for _, shards := range []int{1, 3} {
			t.Run(fmt.Sprintf("recoverable=%v/%d", yes, shards), func(t *testing.T) {
				sum := map[string]uint64{}
				for seed := range rng.Seed(90) {
					changes := int(seed % 3)
					r := runBasic(t, yes, shards, changes, seed)
					// Without recoverable commits, the guaranteed level allows cycles too.
					if hasCycle(r) {
						t.Fatalf("seed %d: %v", seed, r.Isolation)
					}
					res := r.Isolation
					late := r.Stats().Extra["unrecoverable"]
					found := slices.ContainsFunc(res.Counts, func(n history.Count) bool { return n.Kind == history.G1a })
					// A shard also counts a read-only branch that it has committed, if another shard then aborts the attempt.
					overcounted := late > 0 && !found && slices.ContainsFunc(r.PartlyCommitted(), hasReadAborted)
					// What a lost leader knew is not counted.
					if changes == 0 && (late > 0) != found && !overcounted {
						t.Fatalf("seed %d: %d commits are unrecoverable, and the checker says %v", seed, late, res)
					}
					for name, n := range r.Stats().Extra { // order: sums by name
						sum[name] += n
					}
					if overcounted {
						sum["overcounted runs"]++
					}
					sum["cascade"] += uint64(r.Aborts()[txnproto.Cascade])
				}
				if sum["dirty-reads"] == 0 || sum["cascades"] == 0 || sum["cascade"] == 0 || (sum["unrecoverable"] == 0) != yes {
					t.Errorf("counted: %v", sum)
				}
				t.Log(sum)
			})
		}
	}
}
