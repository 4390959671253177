package replication

import "testing"

func TestReadRoundNeedsAMajorityOfFreshReplies(t *testing.T) {
	var r readRound
	confirmed, loop := 0, &leaderLoop{cfg: &Config{Replicas: 5}}
	reply := func(round uint64, replica, want int) {
		t.Helper()
		if r.acknowledge(round, replica); confirmed != want {
			t.Fatalf("%d rounds are confirmed after replica %d answers round %d, want %d", confirmed, replica, round, want)
		}
	}
	reply(0, 1, 0) // a periodic heartbeat before any read
	r.start(loop, func() { confirmed++ })
	reply(1, 1, 0)
	reply(1, 1, 0) // a duplicate
	reply(1, 2, 1)
	reply(1, 3, 1)
	r.start(loop, func() { confirmed++ })
	reply(1, 4, 1) // sent before the second round began
	reply(2, 3, 1)
	reply(2, 4, 2)
}
