//go:build slow

package replication

import "testing"

// A new leader's first messages to a follower that is behind end at every offset from the first
// entry of its term.
func TestRaftNewLeaderCatchesUpInAnyOrder(t *testing.T) {
	for behind := defaultBatch - 6; behind < defaultBatch+6; behind++ {
		sc := oneShard(faultWindow{kind: crash, nodes: []int{2}, length: testTimeout}, faultWindow{kind: crash, nodes: []int{0}, at: testTimeout})
		sc.clients, sc.think = behind, 3*testTimeout/2
		plain := sc.run(t, nil)
		sc.shuffle = true
		for range 5 {
			if again := sc.run(t, nil); again.digest != plain.digest {
				t.Fatalf("%d entries behind: digest %s, and %s shuffled", behind, plain.digest, again.digest)
			}
		}
	}
}
