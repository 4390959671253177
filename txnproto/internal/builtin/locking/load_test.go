package locking

import (
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
	"interleave/txnproto/internal/builtin/locking/deadlock"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// checkAfter returns a hook that checks the lock table after every call, and that no
// deadlock is overlooked.
func checkAfter(t testing.TB) func(txnproto.ShardID, txnproto.Controller) {
	shards := map[txnproto.ShardID]*lockmgr.Manager{}
	return func(s txnproto.ShardID, controller txnproto.Controller) {
		c := strictPart(controller)
		shards[s] = c.locks
		err := c.check()
		if central, ok := c.global().(*deadlock.Centralized); ok && err == nil {
			_, err = central.Verify(shards)
		}
		if err != nil {
			t.Fatalf("%v: %v", s, err)
		}
	}
}

// Random clients on one and on several shards, with changes of leader: every
// history is serializable, everything ends, and nothing stays locked.
func TestRandomRunsAreSerializableAndEnd(t *testing.T) {
	for seed := range suite.Choose[rng.Seed](t, 30, 1200) {
		runLoad(t, 1+int(seed%4), seed, map[string]string{
			"victim": victimNames[seed%5], "update-lock": []string{"x", "u"}[(seed/15+seed/60)%2],
			"detect": []string{"immediate", "interval", "wait"}[seed/5%3], "detect-interval": "3ms", "detect-after": "2ms",
		})
	}
}

// checkCounters compares the counters with each other and, where every deadlock
// costs one attempt, with the aborts.
func checkCounters(t *testing.T, r conformance.Result, exact bool) {
	s := r.Stats()
	cycles := uint64(0)
	for n, count := range s.CycleLength {
		if count > 0 && n < 2 {
			t.Errorf("%d cycles of length %d", count, n)
		}
		cycles += count
	}
	aborts := uint64(r.Aborts()[txnproto.Deadlock])
	if cycles != s.Deadlocks || s.FalseDeadlocks > s.Deadlocks || aborts > s.Deadlocks || exact && aborts != s.Deadlocks {
		t.Errorf("%d cycles, %d deadlocks, %d of them false, %d aborts", cycles, s.Deadlocks, s.FalseDeadlocks, aborts)
	}
}

// Detection across shards is late sometimes: with slow messages and other ways out
// of a cycle (here lock timeouts), some of what it finds is no longer true.
func TestFalseDeadlocksAreCounted(t *testing.T) {
	found := uint64(0)
	for seed := range suite.Choose[rng.Seed](t, 6, 20) {
		r, err := conformance.RunLoad(conformance.Load{
			Config: controltest.Config{
				Protocol: txnproto.MustProtocol("2pl"), Shards: 3, Keys: 6, Seed: seed, Present: []txnproto.Key{0, 1, 2, 3},
				Params: map[string]string{"lock-timeout": "1ms"}, After: checkAfter(t),
			},
			Clients: 8, Requests: 12, Ops: 4,
		})
		if err != nil {
			t.Fatal(err)
		}
		if r.Aborts()[txnproto.LockTimeout] == 0 {
			t.Errorf("seed %d: no lock timed out", seed)
		}
		found += r.Stats().FalseDeadlocks
	}
	if found == 0 {
		t.Fatal("no false deadlock in any run")
	}
}

func runLoad(t *testing.T, shards int, seed rng.Seed, params map[string]string) {
	r, err := conformance.RunLoad(conformance.Load{
		Config: controltest.Config{
			Protocol: txnproto.MustProtocol("2pl"), Params: params, Shards: shards, Keys: 9,
			Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
			After: checkAfter(t),
		},
		Clients: 8, Requests: 12, Ops: 4, LeaderChanges: int(seed % 3),
	})
	if err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	checkCounters(t, r, shards == 1 && seed%3 == 0)
	for _, s := range r.Shards {
		if err := checkEmpty(s.Controller()); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		if n, _ := strictPart(s.Controller()).global().(*deadlock.Centralized).Verify(nil); n != 0 {
			t.Fatalf("seed %d: the detector has %d transactions left", seed, n)
		}
	}
}
