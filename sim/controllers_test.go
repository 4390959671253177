package sim_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/internal/base/userbug"
	"interleave/internal/testutil/suite"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/txnproto"
	"interleave/txnproto/conformance"
	"interleave/txnproto/controltest"
)

// redefine returns a protocol that the test may change, and restores it afterwards. Registering a variant instead would
// add it to the tests of all protocols. The test must not be parallel.
func redefine(t *testing.T, name string) *txnproto.Protocol {
	p := txnproto.MustProtocol(name)
	original := *p
	t.Cleanup(func() { *p = original })
	return p
}

type constructor = func(txnproto.Host, txnproto.Params) txnproto.Controller

// wrapControllers has a protocol pass its controllers through wrap.
func wrapControllers(t *testing.T, name string, wrap func(txnproto.Controller) txnproto.Controller) *txnproto.Protocol {
	p := redefine(t, name)
	for _, field := range []*constructor{&p.New, &p.NewReplica} {
		if create := *field; create != nil {
			*field = func(h txnproto.Host, params txnproto.Params) txnproto.Controller { return wrap(create(h, params)) }
		}
	}
	return p
}

type (
	keeping struct{ txnproto.Wrapper }
	hiding  struct{ txnproto.Controller }
)

func keep(c txnproto.Controller) txnproto.Controller {
	return &keeping{txnproto.Wrapper{Controller: c}}
}
func hide(c txnproto.Controller) txnproto.Controller { return &hiding{c} }

const (
	fewRows = "distribution=uniform keys=60 ops=3 clients=8 warmup=0s "
	briefly = fewRows + "requests=100 "
	// With few conflicts and many clients, the leader has prepared branches when it crashes.
	leaderChange = "distribution=uniform keys=2000 ops=4 clients=32 warmup=0s replication=raft election-timeout=100ms duration=500ms fault=crash:leader0@50ms+100ms "
)

func TestWrapperChangesNothing(t *testing.T) {
	for i, name := range builtinProtocols() {
		if name != "mvto" && !suite.Samples(t, 3, i) {
			continue
		}
		t.Run(name, func(t *testing.T) {
			settings := fewRows + "requests=40 "
			if name == "mvto" || name == "2pl" && suite.Choose(t, false, true) {
				settings = leaderChange
			}
			want := runFaulty(t, settings+"protocol="+name)
			wrapControllers(t, name, func(c txnproto.Controller) txnproto.Controller { return keep(keep(c)) })
			if got := runFaulty(t, settings+"protocol="+name); got.Digest != want.Digest || !slices.Equal(got.Notes, want.Notes) {
				t.Errorf("got digest %s and notes %q, want %s and %q", got.Digest, got.Notes, want.Digest, want.Notes)
			}
		})
	}
}

func TestLostMethodsAreTheUsersBug(t *testing.T) {
	for _, c := range []struct{ protocol, settings, want string }{
		{"mvto", leaderChange, "hides the method Recover"},
		{"bamboo", briefly, "lacks a method of txnproto.Exposer"},
		{"etcd", briefly, "is not a *etcd.store"},
	} {
		t.Run(c.protocol, func(t *testing.T) {
			wrapControllers(t, c.protocol, func(c txnproto.Controller) txnproto.Controller { return keep(hide(c)) })
			defer func() {
				v := recover()
				if bug := userbug.Of(v); bug == nil || !strings.Contains(bug.Text, c.want) || !strings.Contains(bug.Text, "txnproto.Wrapper") {
					t.Errorf("got %v, want a bug with %q", v, c.want)
				}
			}()
			runFaulty(t, c.settings+"protocol="+c.protocol)
		})
	}
}

func TestLostTimerOrReceiveSuggestsWrapper(t *testing.T) {
	wrapControllers(t, "2pl", hide)
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "has called Host.") || !strings.Contains(got, userbug.WrapperHint) {
			t.Errorf("got %s", got)
		}
	}()
	runFaulty(t, briefly+"protocol=2pl")
}

func TestUnneededLostMethodIsAWarning(t *testing.T) {
	wrapControllers(t, "mvto", hide)
	r := runFaulty(t, briefly+"protocol=mvto")
	mustBeOK(t, r)
	if n, _ := note.Find(r.NoteDetails, finding.LostMethods); n.Args.Detail != "Recover, RollbackTo" {
		t.Errorf("the notes do not name Recover: %q", r.Notes)
	}
}

// grantAndKill both grants the Prepare of a first attempt and kills it, in the given order.
type grantAndKill struct {
	host   txnproto.Host
	order  string
	tx     *txnproto.Txn
	killed bool
	ends   map[string]bool // the results of Kill, each with the outcome that followed
}

func (c *grantAndKill) Access(*txnproto.Txn, *txnproto.Op) txnproto.Answer { return txnproto.Granted }

func (c *grantAndKill) Prepare(tx *txnproto.Txn) txnproto.Answer {
	if tx.Attempt > 1 {
		return txnproto.Granted
	}
	c.tx = tx
	switch c.order {
	case "kill, return":
		c.killed = c.host.Kill(tx, txnproto.Wounded)
		return txnproto.Granted
	case "resolve, kill":
		c.Timer(0)
	default:
		c.host.After(time.Millisecond, 0)
	}
	return txnproto.Waiting
}

func (c *grantAndKill) Timer(uint64) {
	if c.order != "wait, kill" {
		c.host.Resolve(c.tx, txnproto.Granted)
	}
	c.killed = c.host.Kill(c.tx, txnproto.Wounded)
}

func (c *grantAndKill) Finish(tx *txnproto.Txn, o txnproto.Outcome) {
	if tx == c.tx {
		c.ends[fmt.Sprint(c.killed, " ", o)] = true
		c.tx = nil
	}
}

func TestKillAgreesWithTheOutcome(t *testing.T) {
	p := redefine(t, "none")
	for order, want := range map[string]string{
		"wait, resolve, kill": "false committed", "resolve, kill": "false committed", "wait, kill": "true aborted", "kill, return": "true aborted",
	} {
		ends := map[string]bool{}
		check := func(host string) {
			if len(ends) != 1 || !ends[want] {
				t.Errorf("%s: %s: got %v, want %s", host, order, ends, want)
			}
			clear(ends)
		}
		p.New = func(h txnproto.Host, _ txnproto.Params) txnproto.Controller {
			return &grantAndKill{host: h, order: order, ends: ends}
		}
		runInMemory(t, "protocol=none distribution=uniform clients=1 ops=1 update=1 requests=3")
		check("simulator")
		if _, err := conformance.RunLoad(conformance.Load{
			Config: controltest.Config{Protocol: p, Shards: 1, Keys: 1}, Clients: 1, Requests: 1, MaxAttempts: 3,
			Programs: func(_, _ int) []txnproto.Op { return []txnproto.Op{{Kind: txnproto.Write}} },
		}); err != nil {
			t.Error(err)
		}
		check("mock host")
	}
}

// Sixteen clients read one row under shared locks, and a hold of its latch takes 20 µs.
func TestLatchesFollowTheDeclaration(t *testing.T) {
	const oneRow = "protocol=2pl distribution=uniform keys=1 ops=1 clients=16 latch=20us warmup=5ms requests=1000 "
	p := redefine(t, "2pl")
	for _, c := range []struct {
		family     string
		latches    *txnproto.Latches
		steps      string
		throughput float64
	}{
		{"hybrid", &txnproto.Latches{Access: true, Release: true}, "reads releases", 1 / 40e-6},
		{txnproto.FamilyLocking, &txnproto.Latches{Access: true}, "reads", 1 / 20e-6},
		{"hybrid", nil, "reads installs", 1 / 20e-6},
		{txnproto.FamilyLocking, nil, "reads installs releases", 1 / 40e-6},
		{txnproto.FamilyLocking, &txnproto.Latches{}, "", 16 / 10e-6},
	} {
		p.Family, p.Latches = c.family, c.latches
		r := runInMemory(t, oneRow+"read=1")
		wantNear(t, fmt.Sprint(c.family, c.latches), r.Throughput, c.throughput)
		_, warned := note.Find(r.NoteDetails, finding.AssumedLatches)
		steps, waited := strings.Join(r.Resources.LatchedSteps, " "), r.Resources.LatchWaitNS > 0
		if steps != c.steps || waited != (steps != "") || warned != (c.latches == nil) {
			t.Errorf("%s, %v: got steps %q, waits %v and notes %q", c.family, c.latches, steps, waited, r.Notes)
		}
	}
	// The cost check must not demand latches of a protocol without any.
	if r := runInMemory(t, oneRow+"update=1"); r.Resources.LatchWaitNS != 0 || statuses(r) != "" {
		t.Errorf("writes waited %d ns for latches; checks: %s", r.Resources.LatchWaitNS, statuses(r))
	}
}

func TestBuiltinProtocolsDeclareLatches(t *testing.T) {
	for _, name := range builtinProtocols() {
		if txnproto.MustProtocol(name).Latches == nil {
			t.Errorf("%s does not", name)
		}
	}
}
