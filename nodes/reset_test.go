package nodes

import (
	"testing"
	"time"

	"interleave/internal/kernel/fault"
	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

// TestResetsLeaveNothingBehind kills nodes while resets are duplicated and reordered. finish verifies that
// no message leaks, that all timers stop, and that the parts of each latency sum to it.
func TestResetsLeaveNothingBehind(t *testing.T) {
	for seed := range uint64(4) {
		s := setup{seed: seed, protocol: testTwoPhase(seed / 2)}
		s.clients.AtNodes, s.clients.Clients = seed%2 == 1, 4
		w := newFaultyWorld(t, s)
		w.clients.Start()
		link := &fault.LinkFault{From: everywhere, To: everywhere, Duplicate: 0.2, Delay: time.Millisecond}
		w.faults.AddLinkFault(link)
		chaos := rng.Seed(seed).Stream("test/chaos")
		for range 4 {
			w.run(time.Duration(chaos.Uint64n(uint64(testRPCTimeout))))
			n := txnproto.NodeID(chaos.Uint64n(3))
			w.cluster.Crash(n)
			w.faults.Kill(int(n))
			w.run(time.Duration(chaos.Uint64n(uint64(testRPCTimeout))))
			w.faults.Revive(int(n))
			if err := w.cluster.Restart(n); err != nil {
				t.Fatal(err)
			}
		}
		w.faults.RemoveLinkFault(link)
		w.finish()
	}
}
