package suite

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/internal/testutil/suite"
	"interleave/txnproto"
	"interleave/txnproto/conformance/property"
	"interleave/txnproto/internal/mockhost"
)

// A failure is of use only if its printed schedule makes the same calls. The draws must also have every kind of step.
func TestPrintedSchedulesRepeat(t *testing.T) {
	seen := map[mockhost.StepKind]bool{}
	for _, name := range []string{"2pl", "2pl-timeout", "2pl-ordered", "ssi", "calvin"} {
		x, random := explorerOf(txnproto.MustProtocol(name), quickEffort), rng.Seed(1).Stream(name)
		for i := range suite.Choose(t, 60, 150) {
			shape := mockhost.Small
			if i%30 == 0 {
				shape = mockhost.Long
			}
			programs, odds := mockhost.DrawSchedule(random, x.freedoms, shape)
			first := mockhost.NewExecution(x.p, programs)
			errRun := first.RunAtRandom(odds)
			s, errParse := mockhost.ParseSchedule(first.Schedule().String())
			second, errReplay := x.try(s)
			steps, calls := first.Transcript()
			if _, again := second.Transcript(); errors.Join(errRun, errParse, errReplay) != nil || !reflect.DeepEqual(calls, again) {
				t.Fatalf("%s: %v does not repeat: %v", name, first.Schedule(), errors.Join(errRun, errParse, errReplay))
			}
			for _, step := range steps {
				seen[step.Kind] = true
			}
		}
	}
	if len(seen) != int(mockhost.NumStepKinds) {
		t.Errorf("the kinds of step are %v, want all %d", seen, mockhost.NumStepKinds)
	}
}

func TestOrderOfSteps(t *testing.T) {
	for schedule, skipped := range map[string]string{
		"cluster(2): w1(k0) prepare1(s1) w1(k1) prepare1(s2) decide1 install1(s2)":                  "prepare1(s1) decide1 install1(s2)",
		"cluster(2): w1(k0) w1(k1) prepare1(s2) prepare1(s1) decide1 a1 finish1(s2) install1(s1)":   "a1",
		"cluster(1): w1(k0) w2(k1) prepare1(s1) prepare2(s1) install2(s1) install1(s1) finish2(s1)": "install2(s1) finish2(s1)",
		"cluster(2,buffered): r1(k0) w1(k1) prepare1(s2) prepare1(s1) flush1(s2) flush1(s1)":        "prepare1(s2) flush1(s1)",
		"cluster(2,pipelined): b1 w2(k0) r1(k0) r1(k1) r1(k2)":                                      "r1(k2)",
		"cluster(2,pipelined): b1 w2(k0) r1(k0) r1(k1) c2 undo1(2) c1":                              "r1(k1) c1",
		"cluster(2): r1(k0) abandon1 r1(k1) r1(k2)":                                                 "r1(k2)",
		"cluster(1): r1(k0) prepare1(s1) tick retry2(T1) r2(k0)":                                    "prepare1(s1) retry2(T1)",
	} {
		r, err := Replay(txnproto.MustProtocol("2pl-waitdie"), schedule)
		if err != nil || r.Failure != "" || strings.Join(r.Skipped, " ") != skipped {
			t.Errorf("%s: got %+v (%v), want it to skip %s", schedule, r, err, skipped)
		}
	}
}

func TestClocksDoNotOverflow(t *testing.T) {
	r, err := Replay(txnproto.MustProtocol("mvto"), "cluster(1,skewed):"+strings.Repeat(" tick", 600)+" w1(k0) c1")
	if err != nil || r.Failure != "" {
		t.Errorf("got %v (%v)", r.Failure, err)
	}
}

func TestDeadlockNeedsACycle(t *testing.T) {
	p := decorate("2pl-waitdie", func(c *decorated, tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
		answer := c.Controller.Access(tx, op)
		if _, aborted := answer.Aborted(); aborted {
			return txnproto.Abort(txnproto.Deadlock)
		}
		return answer
	})
	for schedule, isFalse := range map[string]bool{
		"cluster(2): w1(k0) w2(k1) w1(k1) w2(k0)":        false,
		"cluster(2): w1(k0) w2(k1) w2(k0)":               true,
		"cluster(1): w1(k0) w2(k1) w1(k1) w3(k2) w3(k0)": true,
	} {
		if r, err := Replay(p, schedule); err != nil || strings.HasPrefix(r.Failure, "false deadlock") != isFalse {
			t.Errorf("%s: got %+v (%v)", schedule, r, err)
		}
	}
}

type forgetful struct{ txnproto.Wrapper }

func (forgetful) Recover(*txnproto.Txn) {}

// firstLeader hides from a controller that timestamps were drawn before it.
type firstLeader struct{ txnproto.Host }

func (firstLeader) NewestTS() txnproto.Timestamp { return 0 }

// badRecoveries lose the locks of prepared transactions, and the timestamps of keys.
func badRecoveries() []*txnproto.Protocol {
	locking, ordering := waitDieWith(noBug), *txnproto.MustProtocol("to")
	locking.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		return forgetful{txnproto.Wrapper{Controller: waitDieWith(noBug).New(h, params)}}
	}
	ordering.New = func(h txnproto.Host, params txnproto.Params) txnproto.Controller {
		return txnproto.MustProtocol("to").New(firstLeader{h}, params)
	}
	return []*txnproto.Protocol{locking, &ordering}
}

func TestBadRecoveriesFail(t *testing.T) {
	for _, p := range badRecoveries() {
		for seed := range suite.Choose[uint64](t, 2, 5) {
			err := explorerOf(p, property.Search{Schedules: property.DefaultSearch.Schedules, Seed: seed}).recovery()
			if failed, ok := errors.AsType[*replayError](err); !ok || !strings.Contains(failed.replay.steps, "leader(") {
				t.Errorf("%s, seed %d: got %v, want a failure with a leader change", p.Name, seed, err)
			}
		}
	}
}

func TestStarvationIsClaimedOnlyByAge(t *testing.T) {
	for name, claimed := range map[string]bool{"2pl-waitdie": true, "2pl-woundwait": true, "2pl-nowait": false, "2pl": false, "occ": false} {
		if f := propertyOf(t, txnproto.MustProtocol(name), propertyStarvation).Check(); claimed != (f == nil) || f != nil && !f.NotExercised {
			t.Errorf("%s: got %+v", name, f)
		}
	}
}

var badSchedules = []string{
	"cluster(0):", "cluster(7):", "cluster(2,fast):", "cluster(1): r1(x)", "cluster(1): r1(k256)", "cluster(1): r2(k0)", "cluster(1): c0",
	"cluster(1,buffered): w1(k0) undo1(1)", "cluster(1): r1(k0,nowait,timeout)", "cluster(1): leader(s0)", "cluster(1): leader(s2)", "cluster(1): r1[k3..k1]", "cluster(1): retry1(T2)", "cluster(1): c99999999999999999999",
}

func FuzzClusterSchedule(f *testing.F) {
	for _, text := range badSchedules {
		f.Add(text)
	}
	f.Add("cluster(2,buffered): r1[k0..k3] rmw1(k1) b2 flush1(s2) prepare1(s2) leader(s2) i2(k4) deliver(s2,s1) abandon2 retry3(T2) d3(k1) tick c1 b4")
	f.Add("cluster(1): w1(k0) i2(k1,try) u2(k0,try,nowait) w2(k40,timeout) undo2(7) undo1(0) tick")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := Replay(txnproto.MustProtocol("2pl"), text)
		if err == nil && (r.Failure != "" || slices.Contains(badSchedules, text)) {
			t.Errorf("%s: got %+v", text, r)
		}
	})
}

// A replay makes all demands of any schedule, whereas each search makes only its own.
func TestNoDemandFailsACorrectProtocol(t *testing.T) {
	eachSound(t, func(t *testing.T, p *txnproto.Protocol) {
		x := explorerOf(p, property.Search{Seed: 77}).demanding(mockhost.Demands{Alone: true, Disjoint: true, Wakeups: true})
		for _, x := range []explorer{x.withoutLeaderChanges(), x} {
			if err := cmp.Or(x.random(mockhost.Small, suite.Choose(t, 20, 700)), x.random(mockhost.Ordered, suite.Choose(t, 10, 300))); err != nil {
				f := describeFailure(check{}, err)
				t.Fatalf("%s\n%s", f.Schedule, f.Text)
			}
		}
	})
}
