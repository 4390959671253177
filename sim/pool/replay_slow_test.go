//go:build slow

package pool

import (
	"testing"

	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/sim"
)

func TestSnapshots(t *testing.T) {
	const long = "protocol=occ distribution=uniform requests=20000 warmup=0s clients=200 ops=1 update=1 shards=1 check=false "
	near := runsOf(t, long+distantFollower("1"))[0]
	if r := execute(t, sim.Run, near, OnBoth); r.Verdict.Failed() || r.Resources.Snapshots != 3 {
		t.Errorf("verdict %s (%s) with %d snapshots, want ok with 3", r.Verdict, r.Why, r.Resources.Snapshots)
	}
	// The leader compacts its log before this follower has answered.
	far := runsOf(t, long+"replication=quorum "+distantFollower("3000"))[0]
	r := execute(t, sim.Run, far, AsSpecified)
	if _, noted := note.Find(r.NoteDetails, finding.ModelInexact); !noted || !hasCheck(r, result.ReplicasCheck) {
		t.Errorf("notes %q and checks %v, want those of a run on the library", r.Notes, r.Checks)
	}
}
