package suite

import (
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
)

func TestShardsLimitEverySearch(t *testing.T) {
	p := decorate("2pl-waitdie", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		if c.host.Shard() > 0 {
			panic("a second shard")
		}
		return c.Controller.Access(tx, op)
	})
	for shards, fails := range map[int]bool{1: false, 2: true} {
		suite, _ := New(p, property.Search{Schedules: 1200, Seed: 1, Scope: property.Scope{Shards: shards}})
		for _, each := range suite.Properties {
			hasShards := []string{propertyAlone, "lost-update", propertyConflicts, propertyWakeups, propertyRandom, propertyRecovery, propertyDeterminism}
			if !slices.Contains(hasShards, each.Name) {
				continue
			}
			if f := each.Check(); (f != nil && !f.NotExercised) != fails {
				t.Errorf("%s on %d shards: %+v", each.Name, shards, f)
			}
		}
	}
}

// A detector of deadlocks between locks on pages finds cycles that the keys do not have.
func TestWaiverOfFalseConflictsReachesDeadlocks(t *testing.T) {
	search := property.Search{Scope: property.Scope{Waived: []string{propertyConflicts}}}
	if s := explorerOf(txnproto.MustProtocol("2pl"), search).confine(scheduleOf(2)); s.String() != "cluster(2,coarse):" {
		t.Errorf("the waiver gives %v", s)
	}
	victim := decorate("2pl-waitdie", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		if tx.ID == 2 && op.Key == 1 { // The key is on the page that T1 waits for.
			return txnproto.Abort(txnproto.Deadlock)
		}
		return c.Controller.Access(tx, op)
	})
	for header, fails := range map[string]bool{"cluster(1)": true, "cluster(1,coarse)": false} {
		if r, err := Replay(victim, header+": w1(k0) w2(k2) w1(k2) w2(k1)"); err != nil || (r.Failure != "") != fails {
			t.Errorf("%s: %+v (%v)", header, r, err)
		}
	}
}
