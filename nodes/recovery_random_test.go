package nodes

import (
	"fmt"
	"testing"
	"time"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/nodes/internal/shardlog"
	"interleave/txnproto"
)

// TestTransfersSurviveCrashes crashes and deposes leaders at random moments
// during transfers over three shards. No commit may be lost, none done by half
// or twice, everything must end, and the replicas must be equal.
func TestTransfersSurviveCrashes(t *testing.T) {
	surviveCrashes(t, 12, func(seed uint64) *txnproto.Protocol { return testTwoPhase(seed) })
}

// TestCoordinatorLogSurvivesCrashes: the same where participants log nothing before the
// decision.
func TestCoordinatorLogSurvivesCrashes(t *testing.T) {
	surviveCrashes(t, 12, func(seed uint64) *txnproto.Protocol {
		p := testTwoPhase(seed)
		p.CoordinatorLog = true
		return p
	})
}

// TestInputsSurviveCrashes: the same where transactions run at their shards. Whose input is in
// a log commits.
func TestInputsSurviveCrashes(t *testing.T) {
	surviveCrashes(t, 24, func(uint64) *txnproto.Protocol { return txnproto.MustProtocol("calvin") })
}

func testTwoPhase(seed uint64) *txnproto.Protocol {
	return &txnproto.Protocol{Name: "test-2pl", New: newTestLocks, DropReadOnly: seed%2 == 0}
}

// surviveCrashes runs so many seeds in a sample.
func surviveCrashes(t *testing.T, sample uint64, protocol func(seed uint64) *txnproto.Protocol) {
	var reasons [txnproto.NumReasons + 1]int
	audits := 0
	for seed := range suite.Choose(t, sample, 400) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := runCrashes(t, seed, protocol(seed))
			audits += w.seen.audits
			for i, n := range w.seen.reasons {
				reasons[i] += n
			}
		})
		if t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
	if audits < 100 {
		t.Errorf("%d audits have committed", audits)
	}
	if reasons[txnproto.LeaderChange] == 0 || reasons[txnproto.RPCTimeout] == 0 {
		t.Errorf("no attempt was hurt by a crash: %v", reasons)
	}
}

func runCrashes(t *testing.T, seed uint64, p *txnproto.Protocol) *world {
	s := setup{seed: seed, scripted: true, protocol: p}
	if s.clients.AtNodes = p.Sequenced; !p.Sequenced {
		s.protocol = guard(p, t.Errorf)
	}
	if seed%4 == 3 {
		s.accounts, s.audits, s.clients.Clients = 15, 8, 6
	}
	slowLog := seed%5 == 1 // many build on commits that are not logged yet
	if slowLog {
		s.accounts = 8
	}
	w := newWorld(t, s)
	chaos := rng.Seed(seed).Stream("test/chaos")
	w.script.survives = func(txnproto.ShardID, *shardlog.Entry) bool { return chaos.Uint64n(2) == 0 }
	w.bank.think = time.Duration(chaos.Uint64n(3)) * time.Millisecond
	usual := w.script.commitDelay
	if slowLog {
		w.script.commitDelay = 3 * time.Millisecond
	}
	if seed%3 == 0 {
		w.script.electDelay = 2 * testRPCTimeout // leaderless for longer than anyone waits
	}
	w.clients.Start()
	for range 25 {
		w.loop.RunUntil(w.loop.Now().Add(time.Duration(chaos.Uint64n(uint64(20 * time.Millisecond)))))
		switch n := txnproto.NodeID(chaos.Uint64n(3)); chaos.Uint64n(4) {
		case 0, 1:
			w.cluster.Crash(n)
		case 2:
			if err := w.cluster.Restart(n); err != nil {
				t.Fatal(err)
			}
		default:
			w.script.depose(txnproto.ShardID(n))
		}
	}
	w.script.commitDelay = usual
	for n := range txnproto.NodeID(3) {
		if err := w.cluster.Restart(n); err != nil {
			t.Fatal(err)
		}
	}
	w.loop.RunUntil(w.loop.Now().Add(300 * time.Millisecond))
	before := w.seen.ended
	w.loop.RunUntil(w.loop.Now().Add(100 * time.Millisecond))
	if w.seen.ended-before < 20 { // progress once healed; a stuck client or shard shows as next to none
		t.Errorf("%d requests ended in 100 ms after the faults", w.seen.ended-before)
	}
	w.finish()
	if leak := LeakedRecord(w.cluster); leak != "" {
		t.Error(leak)
	}
	for s, h := range w.cluster.serving {
		if n := h.machine.Prepared.Len(); n > 0 {
			t.Errorf("%v: %d branches are still prepared", txnproto.ShardID(s), n)
		}
	}
	if n := w.cluster.shared.Programs.Len(); n > 0 {
		t.Errorf("%d transactions have run and are not settled", n)
	}
	return w
}
