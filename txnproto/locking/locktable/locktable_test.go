package locktable_test

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"interleave/internal/base/param"
	"interleave/internal/base/userbug"
	"interleave/internal/kernel/rng"
	_ "interleave/internal/testutil/ballast"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/conformance/property"
	explorer "interleave/txnproto/conformance/suite"
	"interleave/txnproto/controltest"
	"interleave/txnproto/locking/locktable"
)

func protocolOf(name string, r locktable.Rules, wrap func(*locktable.Table) txnproto.Controller) *txnproto.Protocol {
	return &txnproto.Protocol{
		Name: name, Family: txnproto.FamilyLocking, Promise: "serializable", Help: "for tests", Params: r.Params(),
		New: func(h txnproto.Host, p txnproto.Params) txnproto.Controller { return wrap(locktable.New(h, p, r)) },
	}
}

func plain(t *locktable.Table) txnproto.Controller { return t }

// ownModes chooses the mode of each read and write.
type ownModes struct {
	*locktable.Table
	read, write locktable.Mode
}

func (c ownModes) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
	if op.Kind.Writes() || op.Kind == txnproto.ReadForUpdate {
		return c.Lock(tx, op, c.write)
	}
	return c.Lock(tx, op, c.read)
}

func withModes(read, write locktable.Mode) func(*locktable.Table) txnproto.Controller {
	return func(t *locktable.Table) txnproto.Controller { return ownModes{t, read, write} }
}

// earlyRelease releases the read locks at the lock point.
type earlyRelease struct{ *locktable.Table }

func (c earlyRelease) Prepare(tx *txnproto.Txn) txnproto.Answer {
	c.UnlockReads(tx)
	return c.Table.Prepare(tx)
}

// cautious waits only for transactions that are not waiting themselves.
func cautious(t *locktable.Table, _ *txnproto.Txn, _ *txnproto.Op, blockers []*txnproto.Txn) txnproto.AbortReason {
	for _, b := range blockers {
		if t.Waiting(b) {
			return txnproto.NoWait
		}
	}
	return txnproto.NoReason
}

func variants() []*txnproto.Protocol {
	unsorted := woundWait
	unsorted.OldestFirst = false
	overtakers := protocolOf("wound-overtakers", unsorted, plain)
	overtakers.Draws = txnproto.DrawsFirst
	late := locktable.Rules{LateWrites: true}
	return []*txnproto.Protocol{
		strictWoundWait, lateWoundWait,
		protocolOf("cautious", locktable.Rules{Conflict: cautious}, plain),
		protocolOf("early-release", locktable.Rules{}, func(t *locktable.Table) txnproto.Controller { return earlyRelease{t} }),
		protocolOf("late-detected", late, withModes(locktable.S, locktable.S)),
		conformance.With(protocolOf("late-probed", late, withModes(locktable.S, locktable.U)), "detect", "probe"),
		conformance.With(overtakers, "queue", "most-blocking"),
	}
}

func TestConformance(t *testing.T) {
	conform(t, suite.Choose(t, property.Search{Schedules: 200, Seed: 1, OnlyRandom: true}, property.DefaultSearch))
}

func conform(t *testing.T, search property.Search) {
	for _, p := range variants() {
		t.Run(p.Name, func(t *testing.T) { explorer.Hold(t, p, search) })
	}
}

// With the modes of 2pl, the table gives its histories, aborts and counters.
func TestMatchesBuiltIn(t *testing.T) {
	builtin := txnproto.BuiltinProtocol("2pl")
	for seed := range rng.Seed(12) {
		run := func(p *txnproto.Protocol) []any {
			r, err := conformance.RunLoad(conformance.Load{
				Config: controltest.Config{
					Protocol: p, Shards: 3, Keys: 9, Present: []txnproto.Key{0, 2, 3, 5, 8}, Seed: seed,
					Params: map[string]string{"queue": param.Granting().Choices[seed%3], "detect": []string{"immediate", "probe"}[seed%2]},
				},
				Clients: 8, Requests: 10, Ops: 4, LeaderChanges: int(seed / 4),
			})
			if err != nil {
				t.Fatal(err)
			}
			facts := []any{r.Aborts(), r.Stats()}
			for _, a := range r.History {
				facts = append(facts, a.ID, a.Outcome, a.Reads, a.Writes)
			}
			return facts
		}
		want := run(builtin)
		for i, wrap := range []func(*locktable.Table) txnproto.Controller{plain, withModes(locktable.S, locktable.X), withModes(locktable.U, locktable.X)} {
			own := *builtin
			own.New = protocolOf("own", locktable.Rules{}, wrap).New
			if got := run(&own); reflect.DeepEqual(got, want) != (i < 2) {
				t.Errorf("seed %d, variant %d: got %v, and %v under 2pl; only variant 2 should differ", seed, i, got[:2], want[:2])
			}
		}
	}
}

// observed calls after at the end of each operation.
type observed struct {
	*locktable.Table
	after func(*locktable.Table, *txnproto.Txn, txnproto.Key)
}

func (c observed) Performed(tx *txnproto.Txn, op *txnproto.Op, _ []txnproto.Row) {
	c.after(c.Table, tx, op.Key)
}

func TestUnlock(t *testing.T) {
	row := (*locktable.Table).Unlock
	all := func(t *locktable.Table, tx *txnproto.Txn, _ txnproto.Key) { t.UnlockReads(tx) }
	for i, c := range []struct {
		unlock      func(*locktable.Table, *txnproto.Txn, txnproto.Key)
		steps, want string
	}{
		{row, "t1 read 1,t2 update 1", "ready"},
		{row, "t1 update 1,t2 read 1", "waits"},
		{row, "t1 scan 1 5,t2 insert 0", "waits"},
		{all, "t1 scan 1 5,t2 insert 3", "ready"},
		{all, "t1 update 1,t2 read 1", "waits"},
	} {
		p := protocolOf("short", locktable.Rules{}, func(t *locktable.Table) txnproto.Controller { return observed{t, c.unlock} })
		states, _ := controltest.Play(controltest.Config{Protocol: p, Shards: 1, Keys: 9, Present: []txnproto.Key{1, 4}}, strings.Split(c.steps, ","))
		if !strings.HasSuffix(states[1], c.want) {
			t.Errorf("case %d: %s: %s, want t2 %s", i, c.steps, states[1], c.want)
		}
	}
}

// Even keys are in one shard, and odd keys in the other. When t1 prepares, it waits for t3 on the first shard and for t2 on
// the second. Then t2 waits for t1 on the first, whose probe must also follow t1 to the second.
func TestProbesFollowLateWritesToEveryShard(t *testing.T) {
	p := protocolOf("late", locktable.Rules{LateWrites: true}, withModes(locktable.S, locktable.U))
	const steps = "t1 read 2,t2 read 1,t3 read 0,t1 update 0,t1 update 1,t2 update 2,t1 prepare,t2 prepare,wait 1s"
	config := controltest.Config{Protocol: p, Shards: 2, Keys: 3, Present: []txnproto.Key{0, 1, 2}, Params: map[string]string{"detect": "probe"}}
	states, _ := controltest.Play(config, strings.Split(steps, ","))
	if got, want := states[len(states)-1], "t1 waits, t2 deadlock, t3 ready"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestParamsFollowTheRules(t *testing.T) {
	got := fmt.Sprint(param.Names(locktable.Rules{}.Params()), param.Names(locktable.Rules{NoDetection: true}.Params()), param.Names(woundWait.Params()))
	if want := "[detect detect-interval detect-after lock-timeout victim queue] [lock-timeout queue] [lock-timeout]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestMisuseIsTheUsersBug(t *testing.T) {
	reenter := func(t *locktable.Table, _ *txnproto.Txn, _ *txnproto.Op, blockers []*txnproto.Txn) txnproto.AbortReason {
		t.UnlockReads(blockers[0])
		return txnproto.NoReason
	}
	for _, p := range []*txnproto.Protocol{
		protocolOf("want NoDetection", locktable.Rules{OldestFirst: true}, plain),
		protocolOf("from Rules.Conflict", locktable.Rules{Conflict: reenter}, plain),
		protocolOf("with mode 4", locktable.Rules{}, withModes(locktable.S, 4)),
		protocolOf("less than X", locktable.Rules{}, withModes(locktable.S, locktable.U)),
		protocolOf("which waits", locktable.Rules{}, plain),
	} {
		t.Run(p.Name, func(t *testing.T) {
			defer func() {
				if bug := userbug.Of(recover()); bug == nil || !strings.Contains(bug.Text, p.Name) {
					t.Errorf("got %v", bug)
				}
			}()
			c := controltest.NewBare(p, 1).Controller()
			for _, slot := range []int{0, 1, 1} {
				c.Access(&txnproto.Txn{Info: txnproto.Info{ID: txnproto.TxnID(slot + 1)}, Slot: slot}, &txnproto.Op{Kind: txnproto.Write})
			}
		})
	}
}
