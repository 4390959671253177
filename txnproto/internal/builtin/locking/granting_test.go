package locking

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
	"interleave/txnproto/policy"
)

type grantFunc func([]policy.Waiter) int

func (f grantFunc) Next(waiters []policy.Waiter) int { return f(waiters) }

func init() {
	register := func(name string, next func(policy.Env, []policy.Waiter) int, params ...txnproto.Param) {
		policy.Register(&policy.Policy{Name: name, Params: params, NewGranting: func(e policy.Env) policy.Granting {
			return grantFunc(func(w []policy.Waiter) int { return next(e, w) })
		}})
	}
	register("random", func(e policy.Env, w []policy.Waiter) int { return int(e.Rand.Uint64n(uint64(len(w)))) })
	register("nth", func(e policy.Env, _ []policy.Waiter) int { return e.Params.Int("n") },
		txnproto.Param{Name: "n", Kind: txnproto.ParamInt, Default: "0"})
	register("sorting", func(_ policy.Env, w []policy.Waiter) int {
		slices.Reverse(w)
		return 0
	})
	policy.Register(&policy.Policy{Name: "asked-fifo", NewGranting: policy.Named(policy.ForGranting, "fifo").NewGranting})
}

// running plays the steps, and returns the transactions that neither wait nor have ended.
func running(p *txnproto.Protocol, params map[string]string, steps string) string {
	states, _ := controltest.Play(controltest.Config{Protocol: p, Params: params, Shards: 1, Keys: 99}, strings.Split(steps, ", "))
	var names []string
	for state := range strings.SplitSeq(states[len(states)-1], ", ") {
		if name, ok := strings.CutSuffix(state, " ready"); ok {
			names = append(names, name)
		}
	}
	return strings.Join(names, " ")
}

// T3 asks first, and T2 is the oldest. T4 blocks two transactions directly, and T5 three through a chain.
const fourWaiters = "t1 update 0, t2 begin, t3 update 0, t2 update 0, t4 update 4, t4 update 0, t5 update 5, t5 update 0, " +
	"t6 update 4, t7 update 4, t8 update 8, t8 update 5, t9 update 8, t10 update 8, t1 commit"

func TestGrantingChoices(t *testing.T) {
	const readers = "t1 update 0, t2 update 2, t3 begin, t4 begin, t5 begin, t4 update 0, t5 read 0, t3 read 0, t2 read 0, t6 read 2, t1 commit"
	for _, c := range []struct{ queue, steps, want string }{
		{"fifo", fourWaiters, "t3"},
		{"age", fourWaiters, "t2"},
		{"most-blocking", fourWaiters, "t5"},
		{"fifo", readers, "t4"},
		{"age", readers, "t2 t3"}, // T5 is younger than the writer
		{"most-blocking", readers, "t2 t3 t5"},
		{"age", "t1 begin, t2 read 0, t3 read 0, t1 update 0, t3 update 0, t2 commit", "t3"}, // an upgrade goes first
	} {
		for _, protocol := range []string{"2pl", "2pl-timeout", "2pl-basic"} {
			if got := running(txnproto.MustProtocol(protocol), map[string]string{"queue": c.queue}, c.steps); got != c.want {
				t.Errorf("%s, queue=%s: %s run, want %s, after %s", protocol, c.queue, got, c.want, c.steps)
			}
		}
	}
}

// T2 blocks nobody, and each of its rivals blocks a reader. In a queue of two, it is overtaken five times.
func TestMostBlockingDoesNotStarve(t *testing.T) {
	steps, holder := "t1 update 0, t2 update 0", 1
	for release := 1; release <= 6; release++ {
		rival := holder + 2
		steps += fmt.Sprintf(", t%d update %[1]d, t%[1]d update 0, t%d read %[1]d, t%[3]d commit", rival, rival+1, holder)
		got := running(txnproto.MustProtocol("2pl"), map[string]string{"queue": "most-blocking"}, steps)
		if slices.Contains(strings.Fields(got), "t2") != (release == 6) {
			t.Fatalf("after release %d, %s run", release, got)
		}
		holder = rival
	}
}

// The table does not ask the built-in fifo, which must make no difference.
func TestFIFONeedsNoCalls(t *testing.T) {
	same := func(a, b *controltest.Attempt) bool { return a.ID == b.ID && reflect.DeepEqual(a.Reads, b.Reads) }
	for seed := range rng.Seed(6) {
		a, b := runMember(t, member{"2pl", nil}, 3, seed), runMember(t, member{"2pl", map[string]string{"queue": "asked-fifo"}}, 3, seed)
		if !slices.EqualFunc(a.History, b.History, same) || !reflect.DeepEqual(a.Stats(), b.Stats()) {
			t.Errorf("seed %d: %+v without calls, and %+v with them", seed, a.Stats(), b.Stats())
		}
	}
}

func TestNoGrantingOrderHidesADeadlock(t *testing.T) {
	for _, queue := range []string{"age", "most-blocking", "random"} {
		for seed := range suite.Choose[rng.Seed](t, 2, 40) {
			shards := 1 + 2*int(seed%2)
			for _, detect := range []string{"immediate", "interval", "wait"} {
				runLoad(t, shards, seed, map[string]string{"queue": queue, "detect": detect, "detect-interval": "3ms", "detect-after": "2ms"})
			}
			runMember(t, member{"2pl", map[string]string{"queue": queue, "detect": "probe"}}, shards, seed)
			runMember(t, member{"2pl", map[string]string{"queue": queue, "granularity": "auto", "escalate-after": "2", "update-lock": "u"}}, shards, seed)
			runMember(t, member{"2pl-ordered", map[string]string{"queue": queue}}, shards, seed)
		}
	}
}

func TestBadGrantIsTheUsersBug(t *testing.T) {
	for want, given := range map[string]map[string]string{ // order: independent
		"nth: Next returned 2 for 2 waiters": {"queue": "nth", "nth.n": "2"},
		"nth: Next returned -1":              {"queue": "nth", "nth.n": "-1"},
		"nth: parameter n":                   {"queue": "nth", "nth.n": "x"},
		"sorting: Next has reordered":        {"queue": "sorting"},
	} {
		t.Run(want, func(t *testing.T) {
			defer func() {
				if bug := userbug.Of(recover()); bug == nil || !strings.Contains(bug.Text, want) {
					t.Errorf("got %v", bug)
				}
			}()
			p := txnproto.MustProtocol("2pl")
			params, _ := txnproto.NewParams(p.Name, p.Params, given)
			c, txns := p.New(controltest.NewBare(p, 1), params), make([]txnproto.Txn, 3)
			for i := range txns {
				txns[i].ID, txns[i].Slot = txnproto.TxnID(i+1), i
				c.Access(&txns[i], &txnproto.Op{Kind: txnproto.Write})
			}
			c.Finish(&txns[0], txnproto.Aborted)
		})
	}
}

func TestUnknownGrantingListsAll(t *testing.T) {
	var names []string
	for _, p := range policy.All(policy.ForGranting) {
		names = append(names, p.Name)
	}
	_, err := txnproto.NewParams("2pl", txnproto.MustProtocol("2pl").Params, map[string]string{"queue": "other"})
	if want := "one of " + strings.Join(names, ", "); err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

// A protocol that reuses the constructor of 2pl may lack the parameter queue, or mean something else by it.
func TestOwnQueueSelectsNoPolicy(t *testing.T) {
	p := *txnproto.MustProtocol("2pl")
	with, without := p.Params, slices.Concat(detectionParams, lockParams)
	choice := []txnproto.Param{{Name: "queue", Kind: txnproto.ParamChoice, Default: "age", Choices: []string{"age"}}}
	number := []txnproto.Param{{Name: "queue", Kind: txnproto.ParamInt, Default: "8"}}
	for i, params := range [][]txnproto.Param{without, slices.Concat(without, choice), slices.Concat(with, choice), slices.Concat(with, number)} {
		p.Params = params
		if got := running(&p, nil, fourWaiters); got != "t3" {
			t.Errorf("list %d: %s runs, want the first waiter", i, got)
		}
	}
}
