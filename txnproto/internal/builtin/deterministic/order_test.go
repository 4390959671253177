package deterministic

import (
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/internal/builtin/deterministic/locktable"
)

func TestScripts(t *testing.T) {
	for _, name := range []string{"order", "epochs", "reconnaissance", "leader", "ranges"} {
		t.Run(name, func(t *testing.T) { controltest.Script(t, "testdata/"+name) })
	}
}

// contended configures clients that contend for six rows on three shards.
func contended(p *txnproto.Protocol, seed rng.Seed, changes int) conformance.Load {
	programs := seed.Stream("programs")
	return conformance.Load{
		Config:  controltest.Config{Protocol: p, Shards: 3, Keys: 6, Seed: seed, Present: []txnproto.Key{0, 1, 2, 3, 4, 5}},
		Clients: 8, Requests: 15, LeaderChanges: changes,
		Programs: func(int, int) []txnproto.Op {
			kinds := []txnproto.OpKind{txnproto.Read, txnproto.Modify, txnproto.Write, txnproto.ReadForUpdate, txnproto.Scan}
			var ops []txnproto.Op
			for range 1 + programs.Uint64n(4) {
				op := txnproto.Op{Kind: kinds[programs.Uint64n(5)], Key: txnproto.Key(programs.Uint64n(6)), Value: 1}
				op.End = op.Key + 3
				ops = append(ops, op)
			}
			return ops
		},
	}
}

// Without inserts, deletes and leader changes, no transaction aborts.
func TestConflictsNeverAbort(t *testing.T) {
	p := txnproto.MustProtocol("calvin")
	for seed := range suite.Choose[rng.Seed](t, 8, 20) {
		r, err := conformance.RunLoad(contended(p, seed, 0))
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if len(r.Aborts()) > 0 || len(r.History) != 8*15 || r.Stats().QueueCount == 0 {
			t.Fatalf("seed %d: aborts %v, %d commits, %d waits", seed, r.Aborts(), len(r.History), r.Stats().QueueCount)
		}
	}
}

// Leader changes cause no other kind of abort, and every transaction finishes.
func TestOnlyLostLeadersAbort(t *testing.T) {
	p := txnproto.MustProtocol("calvin")
	some := 0
	for seed := range suite.Choose[rng.Seed](t, 15, 40) {
		r, err := conformance.RunLoad(contended(p, seed, 4))
		if err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		aborts := r.Aborts()
		some += aborts[txnproto.LeaderChange]
		delete(aborts, txnproto.LeaderChange)
		if len(aborts) > 0 {
			t.Fatalf("seed %d: aborts for other reasons: %v", seed, aborts)
		}
	}
	if some == 0 {
		t.Error("no attempt was lost with a leader: the test shows nothing")
	}
}

// If schedulers do not wait for all sequencers, two shards derive different orders and deadlock.
func TestDeadlockWithoutEpochBarrier(t *testing.T) {
	sound := txnproto.MustProtocol("calvin")
	p := *sound
	p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		c := newCalvin(h, params.Duration("epoch"), locktable.Shared)
		c.order.skipBarrier = true
		return c
	}
	for seed := range rng.Seed(40) {
		_, err := conformance.RunLoad(contended(&p, seed, 0))
		if err == nil {
			continue
		}
		if !strings.Contains(err.Error(), "blocked indefinitely") {
			t.Fatalf("seed %d: %v", seed, err)
		}
		return
	}
	t.Error("no deadlock in any run")
}
