package suite

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// outcomeOf returns what each attempt has read and written, and how it has ended.
func outcomeOf(committed []*mockhost.Attempt) string {
	var all []string
	for _, a := range committed {
		all = append(all, fmt.Sprint(a.Reads, a.Writes))
	}
	slices.Sort(all)
	return fmt.Sprint(all)
}

// The orders that an enumeration leaves out have no outcome of their own.
func TestEnumerationLosesNoOutcome(t *testing.T) {
	for i, name := range []string{"none", "2pl-waitdie", "to", "occ", "si"} {
		p := txnproto.MustProtocol(name)
		for j, a := range Anomalies() {
			if !suite.Samples(t, 3, i, j) {
				continue
			}
			found := map[string]bool{}
			x := explorerOf(p, quickEffort).withoutLeaderChanges()
			x.freedoms.Buffering = false
			x.visit = func(e *mockhost.Execution, _ *history.Result) { found[outcomeOf(e.History)] = true }
			if err := x.exhaust(scheduleOf(2, a.Programs...), interleavings, false); err != nil {
				t.Fatal(err)
			}
			programs := scheduleOf(2, a.Programs...)
			orders := &mockhost.Enumeration{Programs: programs, Steps: interleavings & x.freedoms.Steps, Unpruned: true}
			for orders.Next() {
				e := mockhost.NewExecution(p, programs)
				if _, err := e.RunNext(orders); err != nil || !found[outcomeOf(e.History)] {
					t.Fatalf("%s, %s: the enumeration lacks the outcome of %v: %v", name, a.Name, e.Schedule(), err)
				}
			}
		}
	}
}

// Without conflicts, two transactions of an operation and a commit have 4!/(2! 2!) orders. On one shard, all of them differ.
func TestEnumerationTakesEachOrderOnce(t *testing.T) {
	var orders []string
	x := explorerOf(txnproto.MustProtocol("2pl"), quickEffort).withoutLeaderChanges()
	x.freedoms.Buffering = false
	x.visit = func(e *mockhost.Execution, _ *history.Result) { orders = append(orders, e.Textbook()) }
	if err := x.exhaust(scheduleOf(1, ops{read(0)}, ops{read(1)}), interleavings, false); err != nil {
		t.Fatal(err)
	}
	want := []string{
		"r1(k0) c1 r2(k1) c2", "r1(k0) r2(k1) c1 c2", "r1(k0) r2(k1) c2 c1", "r1(k1) c1 r2(k0) c2", "r1(k1) r2(k0) c1 c2", "r1(k1) r2(k0) c2 c1",
	}
	if slices.Sort(orders); !slices.Equal(orders, want) {
		t.Errorf("got %q", orders)
	}
}

func TestFirstWrongDecisionIsMarked(t *testing.T) {
	ageless := waitDieWith(neverDies)
	ageless.Draws = 0
	for _, c := range []struct {
		p              *txnproto.Protocol
		schedule, want string
	}{
		{waitDieWith(shortReadLocks), "cluster(1): r1(k0) r2(k0) w2(k0) c2 w1(k0) c1", "T2 Access(update 0) = granted\n^^ wrong: T1 has read key 0, and has not finished"},
		{txnproto.MustProtocol("broken-to-no-check"), "cluster(1): b1 r2(k0) w1(k0) w1(k1) c1 r2(k1) c2", "T1 Access(update 0) = granted\n^^ wrong: T2 has read key 0, so this puts T2 before the older T1"},
		{txnproto.MustProtocol("broken-occ-skips-read-set"), "cluster(1): r1(k0) r1(k1) w1(k0) r2(k0) r2(k1) w2(k1) c1 c2", "T2 Prepare = granted\n^^ wrong: T1 has committed a newer version of key 0 than T2 has read"},
		{
			badRecoveries()[0], "cluster(2): r1(k1) w1(k0) prepare1(s1) prepare1(s2) decide1 leader(s1) leader(s2) w2(k1) r2(k0) c1 c2",
			"T2 Access(read 0) = granted\n^^ wrong: T1 has written key 0, and the new leader has recovered it",
		},
		{
			txnproto.MustProtocol("broken-si-no-wait"), "cluster(2): w1(k0) w1(k1) prepare1(s1) prepare1(s2) decide1 finish1(s1) r2(k0) r2(k1) c1 c2",
			"T2 Access(read 1) = granted\n^^ wrong: T1 has prepared a write of key 1 that is in the snapshot of T2",
		},
		{ageless, "cluster(1): w1(k0) w2(k1) w1(k1) w2(k0)", "T2 Access(update 0) = waiting\n^^ wrong: this wait closes the cycle"},
		{queueProtocol("deaf", true), "cluster(1): r1(k0) w2(k0) r3(k0) tick", "T2 Finish(aborted)\n^^ wrong: it does not wake T3"},
	} {
		r, err := Replay(c.p, c.schedule)
		if err != nil {
			t.Fatal(err)
		}
		var calls []string
		for _, step := range r.Steps {
			calls = append(calls, step.Calls...)
		}
		if got := strings.Join(calls, "\n"); !strings.Contains(got, c.want) || strings.Count(got, "^^") != 1 {
			t.Errorf("%s: want %q in\n%s", c.p.Name, c.want, got)
		}
	}
}

// restless sets a timer again for ever.
type restless struct {
	txnproto.Wrapper
	host  txnproto.Host
	delay time.Duration
}

func (c restless) Timer(uint64) { c.host.After(c.delay, 0) }

func TestEndlessTimersFail(t *testing.T) {
	for _, delay := range []time.Duration{0, time.Millisecond} {
		p := waitDieWith(noBug)
		p.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
			h.After(time.Millisecond, 0)
			return restless{txnproto.Wrapper{Controller: waitDieWith(noBug).New(h, params)}, h, delay}
		}
		if err := runCheck(t, p, "release at the end"); !errors.Is(err, mockhost.ErrLeak) {
			t.Errorf("a delay of %v: got %v, want a leak", delay, err)
		}
	}
}

func TestFalseConflictsFail(t *testing.T) {
	p := decorate("2pl-waitdie", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		hashed := *op
		hashed.Key %= 16
		return c.Controller.Access(tx, &hashed)
	})
	mustFail(t, p, "no contention", "no other transaction uses its keys")
}

func TestUnorderedWritesFail(t *testing.T) {
	p := *txnproto.MustProtocol("none")
	p.Versioning = txnproto.VersionLatest
	f := describeFailure(check{}, runCheck(t, &p, "random schedules"))
	if !strings.HasPrefix(f.Text, "unordered writes") || len(strings.Fields(f.Schedule)) > 1+8 {
		t.Errorf("got %+v, want unordered writes in at most 8 steps", f)
	}
}

func TestOnlyRandomKeepsEveryRandomSchedule(t *testing.T) {
	covered := func(onlyRandom bool) property.Coverage {
		x := explorerOf(txnproto.MustProtocol("2pl-nowait"), property.Search{Schedules: 40, OnlyRandom: onlyRandom})
		for _, c := range x.checks() {
			if err := c.runGuarded(); err != nil && !errors.As(err, new(notExercised)) {
				t.Fatal(err)
			}
		}
		return *x.searched
	}
	whole := covered(false)
	if got, want := covered(true), (property.Coverage{Schedules: whole.Schedules}); got != want || whole.Cases == 0 || whole.Schedules < 80 {
		t.Errorf("got %+v, want %+v of the whole %+v", got, want, whole)
	}
}
