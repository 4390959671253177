//go:build slow

package cli

import "testing"

// The leader commits so much before its distant follower answers that the follower needs a snapshot.
func TestDistantFollower(t *testing.T) {
	t.Chdir(t.TempDir())
	const run = "run --protocol 2pl --distribution uniform --ops 1 --rmw 1 --shards 1 --leaders a --client-zones a --clients 64 " +
		"--shorten=false --fsync 50us --workload-param value-bytes=10 --network rtt:a=0.1/0.2/"
	wantOutput(t, run+"400;b=0.2/0.1/400;c=400/400/0.1 --requests 300 --seed 23 --replication quorum --out kept --details", exitOK, "needed a snapshot")
	wantOutput(t, run+"4000;b=0.2/0.1/4000;c=4000/4000/0.1 --requests 2000", exitOK, "checks passed")
}
