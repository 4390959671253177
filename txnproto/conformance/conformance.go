// Package conformance is the test suite that every protocol must pass:
//
//	func TestConformance(t *testing.T) { conformance.Run(t, "my-protocol") }
//
// It runs the controllers on the mock hosts of package controltest, on up to three shards, with
// random message delays and leader changes. Transactions commit as a client's do, with the shortcuts
// that the protocol declares for reads. It checks:
//
//   - Progress: every transaction finishes in a bounded number of attempts, if retries back off.
//   - Starvation: the oldest request is not aborted again and again with the reason WaitDie or Wounded.
//     Protocols that abort for other reasons, such as no-wait and OCC, may starve a request. So may
//     wound-wait if it declares txnproto.DrawsBegin, a new timestamp for each attempt.
//   - Isolation: the history satisfies the guaranteed level in random runs, also with skewed
//     timestamps unless the protocol requires real-time order; in all interleavings of the
//     [Anomalies]; and in random schedules with buffered writes, any order of prepares, installations
//     and finishes, aborts, late operations, timers and messages. A failure of these is shrunk.
//   - Deadlocks: a transaction that is aborted for one is on a cycle of waits.
//   - Anomalies: if the protocol lists any, exactly those occur.
//   - Values: reads return, and commits install, the values that programs wrote.
//   - Recovery: prepared transactions survive a leader change at any step, and still exclude
//     conflicting ones.
//   - Wakeups: a waiter that aborts or times out unblocks those queued behind it.
//   - Leaks: no branch, timer, message, lock or [Leaker] state remains at the end.
//   - No false conflicts: an uncontended transaction neither waits nor aborts, even if it
//     accesses a row twice. Its Prepare may wait for a timer.
//   - Costs: the controller counts at least one check for each row that is written, unless it declares
//     in Protocol.Avoids why not. For a protocol of another module, this is logged as a warning.
//
// The suite prints its smallest failure, with the controller calls of the transactions involved and a command
// that steps through it, and counts the others. Under go test -v, it also prints each failure in full. A panic of
// the controller is a failure like any other.
//
// The command "simulate test" runs the same checks without go test.
//
// Package txnproto/commit/conformance tests executors and whole systems. To test a schedule of your own, use
// controltest.Script. rowlocks_test.go has an example of a protocol that lists an anomaly.
package conformance

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/internal/base/protofile"
	"interleave/internal/check/property"
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/history"
	"interleave/txnproto/internal/mockhost"
)

// Leaker is implemented by controllers that can report leaked state.
type Leaker interface {
	// Leftover describes what is kept although no transaction is open; "" for nothing.
	Leftover() string
}

// keys is how many rows there are; those divisible by 3 do not exist at first.
const keys = 12

func present() []txnproto.Key {
	var ks []txnproto.Key
	for k := range txnproto.Key(keys) {
		if k%3 != 0 {
			ks = append(ks, k)
		}
	}
	return ks
}

// mixes are the kinds of programs, each with something that protocols stumble over.
var mixes = []struct {
	name    string
	clients int
	// needsSQL is set for operations that only SQL has, which in turn needs scans.
	needsSQL bool
	program  func(r *rng.Stream, client int) []txnproto.Op
}{
	{"short, two hot rows", 8, false, func(r *rng.Stream, _ int) []txnproto.Op {
		return draw(r, 2, 2, txnproto.Read, txnproto.Modify, txnproto.Write)
	}},
	{"long and short transactions", 6, false, func(r *rng.Stream, client int) []txnproto.Op {
		n := 2
		if client == 0 {
			n = 9
		}
		return draw(r, n, keys, txnproto.Read, txnproto.Modify, txnproto.ReadForUpdate)
	}},
	{"scans, inserts, deletes", 6, false, func(r *rng.Stream, _ int) []txnproto.Op {
		return draw(r, 3, keys, txnproto.Scan, txnproto.Insert, txnproto.Delete, txnproto.Write, txnproto.Read)
	}},
	{"readers and writers", 6, false, func(r *rng.Stream, client int) []txnproto.Op {
		if client%2 == 0 {
			return draw(r, 4, keys, txnproto.Read, txnproto.Scan)
		}
		return draw(r, 3, keys, txnproto.Modify, txnproto.Write)
	}},
	{"savepoints", 6, true, func(r *rng.Stream, _ int) []txnproto.Op {
		ops := draw(r, 3, 6, txnproto.Modify, txnproto.Read, txnproto.Write, txnproto.Scan)
		ops = append(ops, txnproto.Op{Kind: txnproto.RollbackTo, Value: txnproto.Value(1 + r.Uint64n(2))})
		return append(ops, draw(r, 2, 6, txnproto.Modify, txnproto.Read)...)
	}},
	{"rollbacks", 6, false, func(r *rng.Stream, _ int) []txnproto.Op {
		ops := draw(r, 3, 4, txnproto.Modify, txnproto.Read, txnproto.Write, txnproto.Insert, txnproto.Delete)
		if r.Uint64n(3) == 0 {
			ops = append(ops, mockhost.RollBack)
		}
		return ops
	}},
	{"refused operations", 6, true, func(r *rng.Stream, _ int) []txnproto.Op {
		ops := draw(r, 5, 4, txnproto.Modify, txnproto.Read, txnproto.ReadForUpdate, txnproto.Insert, txnproto.Delete)
		for i := range ops {
			op := &ops[i]
			switch op.Try = true; r.Uint64n(4) {
			case 0:
				op.Wait = txnproto.WaitNot
			case 1:
				op.Timeout = time.Duration(1 + r.Uint64n(uint64(time.Millisecond)))
			case 2:
				op.Try = false
			}
		}
		return ops
	}},
	{"everything", 8, false, func(r *rng.Stream, _ int) []txnproto.Op {
		var ops []txnproto.Op
		for range 1 + r.Uint64n(5) {
			ops = append(ops, mockhost.RandomOp(r, keys))
		}
		return ops
	}},
}

// draw returns n operations of the given kinds on the first rows.
func draw(r *rng.Stream, n int, rows txnproto.Key, kinds ...txnproto.OpKind) []txnproto.Op {
	ops := make([]txnproto.Op, n)
	for i := range ops {
		op := txnproto.Op{
			Kind: kinds[r.Uint64n(uint64(len(kinds)))], Key: txnproto.Key(r.Uint64n(uint64(rows))),
			Value: txnproto.Value(1 + r.Uint64n(9)),
		}
		if op.Kind == txnproto.Scan {
			op.End = op.Key + 1 + txnproto.Key(r.Uint64n(5))
		}
		ops[i] = op
	}
	return ops
}

// With returns p as it would be if the parameter had that default. Anomalies are those that it
// does not prevent then.
func With(p *txnproto.Protocol, param, value string, anomalies ...string) *txnproto.Protocol {
	params, err := txnproto.NewParams(p.Name, p.Params, map[string]string{param: value})
	if err != nil {
		panic(err)
	}
	q := *p
	q.Promise, q.Anomalies = p.Promised(params), anomalies
	q.Params = slices.Clone(p.Params)
	for i := range q.Params {
		if q.Params[i].Name == param {
			q.Params[i].Default = value
		}
	}
	return &q
}

// Run runs the suite against the named protocol.
func Run(t *testing.T, name string) {
	p, ok := txnproto.ProtocolNamed(name)
	if !ok {
		t.Fatalf("protocol %s is not registered", name)
	}
	if p.System != nil {
		t.Fatalf("protocol %s is a system, which needs the whole cluster: test it with RunSystem of package txnproto/commit/conformance", name)
	}
	Hold(t, p)
}

// Hold is Run for a protocol that need not be registered, as one of With.
func Hold(t *testing.T, p *txnproto.Protocol) { hold(t, p, defaultEffort) }

// effort is the size of the expensive checks.
type effort struct {
	preemptions    int // the most in an interleaving of an anomaly; 0: no limit
	hotRowRequests int // per client
	search         property.Search
}

var defaultEffort = effort{hotRowRequests: 1000, search: property.DefaultSearch}

func hold(t *testing.T, p *txnproto.Protocol, e effort) {
	level, err := history.ParseLevel(p.Promise)
	if err != nil {
		t.Fatal(err)
	}
	if text := runChecks(t, p, checks(p, level, e)); text != "" {
		fmt.Fprintln(t.Output(), text)
		t.Fail()
	}
}

// runChecks runs each check as a subtest, and returns the report on those that fail, or "". Failing subtests would
// push that report off the screen, so they fail by themselves only under -v.
func runChecks(t *testing.T, p *txnproto.Protocol, checks []check) string {
	var failures []failure
	ran := 0
	for _, c := range checks {
		t.Run(c.name, func(t *testing.T) {
			ran++
			err := c.runGuarded()
			if errors.As(err, new(warning)) {
				t.Logf("WARNING: %v", err)
			} else if errors.As(err, new(notExercised)) {
				t.Logf("not exercised: %v", err)
			} else if err != nil {
				failures = append(failures, newFailure(c, t.Name(), err))
				if testing.Verbose() {
					t.Error(err, stackOf(err))
				}
			}
		})
	}
	return report(p, failures, ran)
}

// check is one subtest of the suite.
type check struct {
	name     string
	property string // its group in Properties
	run      func() error
	// random is set if the check runs many transactions at random, so that its failure is an excerpt of a long run.
	random bool
}

func checks(p *txnproto.Protocol, level history.Level, e effort) []check {
	var all []check
	add := func(property, name string, run func() error) {
		all = append(all, check{name: name, property: property, run: run, random: property == propertyRandom})
	}
	for _, shards := range []int{1, 3} {
		on := fmt.Sprintf(", %d shards", shards)
		for i, m := range mixes {
			if m.needsSQL && !protofile.Scans(p.Name) {
				continue
			}
			add(propertyRandom, m.name+on, func() error { return mixedSeeds(p, level, shards, i, 0) })
			if p.Draws != 0 && !p.Draws.InOrder() {
				add(propertyRandom, m.name+on+", skewed timestamps", func() error { return mixedSeeds(p, level, shards, i, 3*time.Millisecond) })
			}
		}
		add(propertyWakeups, "cancelled waiter"+on, func() error { return behind(p, shards) })
		add(propertyConflicts, "no contention"+on, func() error { return undisturbed(p, shards) })
		add(propertyAlone, "read your writes"+on, func() error { return ownWrites(p, shards) })
	}
	x := explorer{p, level}
	if x.freedoms().LeaderChanges {
		add(propertyRecovery, "random schedules with leader changes", func() error { return x.search(e.search, true) })
	}
	add(propertyRelease, "release at the end", func() error { return releases(p) })
	add(propertyStarvation, "oldest request", func() error { return oldestSurvives(p) })
	add(propertyRandom, "long run on hot rows", func() error { return hotRows(p, level, e.hotRowRequests) })
	for _, shards := range []int{1, 2} {
		for _, a := range Anomalies() {
			if a.Kind == history.G2 && !protofile.Scans(p.Name) {
				continue
			}
			add(a.property(), fmt.Sprintf("interleavings of %s, %d shards", a.Name, shards), func() error {
				return exploreAnomaly(p, level, &a, shards, e.preemptions)
			})
		}
	}
	add(propertySchedules, "random schedules", func() error { return x.search(e.search, false) })
	add(propertyCosts, "costs", func() error {
		err := countsChecks(p)
		if err != nil && !isBuiltin(p) {
			return warning{err}
		}
		return err
	})
	return all
}

// warning is a finding that does not fail the suite.
type warning struct{ error }

// notExercised says why a check has shown nothing, although it has run.
type notExercised string

func (e notExercised) Error() string { return string(e) }

// anomalyError is a violation of isolation.
type anomalyError struct{ title, text string }

func (e anomalyError) Error() string { return e.text }

// verify checks the history of a finished run.
func verify(d *mockhost.Driver, level history.Level) (*history.Result, error) {
	res := d.CheckLevel(level)
	if res.OK {
		return res, d.CheckValues()
	}
	// The other anomalies of a long run would only bury the first that the guaranteed level forbids.
	i := slices.IndexFunc(res.Anomalies, func(a history.Anomaly) bool { return slices.Contains(a.Breaks, res.Promised) })
	if i < 0 {
		return nil, errors.New(res.String())
	}
	a := &res.Anomalies[i]
	text := fmt.Sprintf("isolation check FAILED: %s, which %v prohibits\n", a.Title(), level)
	if len(a.Cycle) == 0 {
		text += a.Because + "\n"
	}
	for _, e := range a.Cycle {
		text += e.Because + "\n"
	}
	var txns []txnproto.TxnID
	for _, id := range a.Txns {
		txns = append(txns, txnproto.TxnID(id))
	}
	return nil, anomalyError{a.Title(), text + d.Calls(txns...)}
}

func mixedSeeds(p *txnproto.Protocol, level history.Level, shards, mix int, skew time.Duration) error {
	for seed := range rng.Seed(4) {
		if err := mixed(p, level, shards, mix, seed, skew); err != nil {
			return fmt.Errorf("seed %d: %w", seed, err)
		}
	}
	return nil
}

// runMix runs one mix at random, with timestamps that are off by as much as skew.
func runMix(p *txnproto.Protocol, shards, mix int, seed rng.Seed, skew time.Duration) (mockhost.WorldResult, error) {
	m := mixes[mix]
	programs := rng.Seed(uint64(seed)<<8 | uint64(mix)).Stream("programs")
	return mockhost.RunWorld(mockhost.WorldConfig{
		Config: mockhost.Config{
			Protocol: p, Shards: shards, Keys: keys, Present: present(), Seed: seed, Early: seed%2 == 1, Skew: skew,
			DeclareReadOnly: seed%4 >= 2,
		},
		Clients: m.clients, Requests: 8, LeaderChanges: int(seed) * b2i(protofile.Recovers(p.Name)), MaxAttempts: 500,
		Programs: func(client, _ int) []txnproto.Op { return supported(p, m.program(programs, client)) },
	})
}

// mixed checks the history of runMix, and then looks at what is left.
func mixed(p *txnproto.Protocol, level history.Level, shards, mix int, seed rng.Seed, skew time.Duration) error {
	r, err := runMix(p, shards, mix, seed, skew)
	if err != nil {
		return err
	}
	if r.Commits == 0 {
		return errors.New("no transaction committed")
	}
	if _, err := verify(r.Driver, level); err != nil {
		if _, ok := txnproto.As[txnproto.Recoverer](r.Shards[0].Controller()); seed > 0 && !ok {
			return withHint(err, "leaders change in this run, and the controller has no method Recover")
		}
		return err
	}
	r.Driver.SettleClocks()
	return noneLeft(r.Driver, seed > 0)
}

// hotRows looks for faults that are rare, or need a controller that has run for long. On each shard,
// one client reads a row and then updates it, while another keeps overwriting it. Most reads that
// go unprotected therefore cause a lost update.
func hotRows(p *txnproto.Protocol, level history.Level, requests int) error {
	const shards = 3
	r, err := mockhost.RunWorld(mockhost.WorldConfig{
		Config:  mockhost.Config{Protocol: p, Shards: shards, Keys: shards, Present: []txnproto.Key{0, 1, 2}, Seed: 1},
		Clients: 2 * shards, Requests: requests, MaxAttempts: 10 * requests,
		Programs: func(client, _ int) []txnproto.Op {
			k := txnproto.Key(client % shards)
			if client < shards {
				return ops{read(k), write(k)}
			}
			return ops{{Kind: txnproto.Modify, Key: k, Value: 1}}
		},
	})
	if err == nil {
		_, err = verify(r.Driver, level)
	}
	return err
}

// noneLeft looks for what ended transactions have left in d.
func noneLeft(d *mockhost.Driver, newLeaders bool) error {
	for i, s := range d.Shards {
		if l, ok := txnproto.As[Leaker](s.Controller()); ok && l.Leftover() != "" {
			return fmt.Errorf("shard %d leaked state: %s", i, l.Leftover())
		}
	}
	// One transaction for each row, as a single one might be excused by what it has done before.
	for k := range d.Keys {
		if err := afterAll(d, newLeaders, txnproto.Op{Kind: txnproto.Modify, Key: k, Value: 1}); err != nil {
			return err
		}
	}
	if err := afterAll(d, newLeaders, txnproto.Op{Kind: txnproto.Scan, Key: 0, End: d.Keys}); err != nil {
		return err
	}
	if d.Open() > 0 || len(d.Stuck()) > 0 || d.Loop.Len() > 0 {
		return fmt.Errorf("leak after all transactions finished: %d open branches, waiters %v, %d timers or messages", d.Open(), d.Stuck(), d.Loop.Len())
	}
	return nil
}

// afterAll runs one operation by itself. A leader that is new may refuse the first that
// comes, if it does not know enough to serve it, and not the next.
func afterAll(d *mockhost.Driver, newLeaders bool, op txnproto.Op) error {
	program := supported(d.Protocol, ops{op})
	a, err := d.Alone(1_000_000, program)
	if err != nil && newLeaders && a.Reason == txnproto.LeaderChange {
		_, err = d.Alone(1_000_000, program)
	}
	if err != nil {
		return fmt.Errorf("conflict after all other transactions finished (does %s release everything?): %w", finishOf(d.Protocol), err)
	}
	return nil
}

// undisturbed runs clients that keep to rows of their own, or one where other rows are
// not out of the way, and then one client alone that does anything.
func undisturbed(p *txnproto.Protocol, shards int) error {
	const each = 5
	params, err := txnproto.NewParams(p.Name, p.Params, nil)
	if err != nil {
		return err
	}
	clients := 6
	if p.Coarse != nil && p.Coarse(params) > 0 {
		clients = 1
	}
	programs := rng.Seed(7).Stream("programs")
	c := mockhost.WorldConfig{
		Config:  mockhost.Config{Protocol: p, Shards: shards, Keys: 6 * each, Seed: 7},
		Clients: clients, Requests: 30, Settled: true,
		Programs: func(client, _ int) []txnproto.Op {
			ops := draw(programs, 4, each, txnproto.Read, txnproto.ReadForUpdate, txnproto.Write, txnproto.Modify)
			for i := range ops {
				ops[i].Key += txnproto.Key(each * client)
			}
			return ops
		},
	}
	for k := range c.Keys {
		c.Present = append(c.Present, k)
	}
	alone := c
	if alone.Clients = 1; protofile.Scans(p.Name) {
		alone.Programs, alone.Ops = nil, 5
	}
	for _, c := range []mockhost.WorldConfig{c, alone} {
		r, err := mockhost.RunWorld(c)
		if err != nil {
			return err
		}
		delete(r.Aborts, txnproto.Constraint)
		if len(r.Aborts) > 0 || r.Stats().QueueCount > 0 {
			return fmt.Errorf("unexpected conflict between transactions on disjoint rows%s: aborts %v, %d waits",
				mockhost.Term(p, " (see Protocol.Coarse)", ", or within one"), r.Aborts, r.Stats().QueueCount)
		}
	}
	return nil
}

// ownWrites runs single transactions that come back to what they have done.
func ownWrites(p *txnproto.Protocol, shards int) error {
	d := mockhost.NewDriver(mockhost.Config{Protocol: p, Shards: shards, Keys: keys, Present: present()})
	op := func(k txnproto.OpKind, key txnproto.Key, v txnproto.Value) txnproto.Op {
		return txnproto.Op{Kind: k, Key: key, Value: v, End: key + 4*txnproto.Key(b2i(k == txnproto.Scan))}
	}
	programs := []struct {
		ops   []txnproto.Op
		key   txnproto.Key
		value txnproto.Value
		gone  bool
	}{
		{ops: []txnproto.Op{op(txnproto.Read, 1, 0), op(txnproto.Write, 1, 5), op(txnproto.Read, 1, 0), op(txnproto.Modify, 1, 2)}, key: 1, value: 7},
		{ops: []txnproto.Op{op(txnproto.Write, 2, 5), op(txnproto.Scan, 0, 0), op(txnproto.Modify, 2, 1)}, key: 2, value: 6},
		{ops: []txnproto.Op{op(txnproto.Scan, 2, 0), op(txnproto.Insert, 3, 4), op(txnproto.Scan, 2, 0), op(txnproto.Modify, 3, 1)}, key: 3, value: 5},
		{ops: []txnproto.Op{op(txnproto.Delete, 4, 0), op(txnproto.Insert, 4, 8), op(txnproto.ReadForUpdate, 4, 0)}, key: 4, value: 8},
		{ops: []txnproto.Op{op(txnproto.Insert, 6, 1), op(txnproto.Delete, 6, 0), op(txnproto.Scan, 5, 0)}, key: 6, gone: true},
		{ops: []txnproto.Op{op(txnproto.ReadForUpdate, 7, 0), op(txnproto.Modify, 7, 3), op(txnproto.Modify, 7, 3), op(txnproto.Read, 7, 0)}, key: 7, value: 6},
		{ops: []txnproto.Op{op(txnproto.Scan, 0, 0), op(txnproto.Modify, 1, 1), op(txnproto.Modify, 2, 1), op(txnproto.Read, 3, 0)}, key: 1, value: 8},
	}
	for i, x := range programs {
		if a, err := d.Alone(txnproto.RequestID(i+1), supported(p, x.ops)); err != nil {
			return fmt.Errorf("program %d, without concurrency: %w\n%s", i, err, d.Calls(a.ID))
		}
		if r := d.Row(x.key); r.Exists == x.gone || r.Exists && r.Value != x.value {
			return fmt.Errorf("program %d leaves %+v, want value %d, deleted %v", i, r, x.value, x.gone)
		}
	}
	if err := d.CheckValues(); err != nil {
		return err
	}
	return noneLeft(d, false)
}

// behind has one transaction hold a row, a second ask for it and a third behind that one. If
// the third would not wait without the second, it must not wait any longer when the second
// gives up, by a timer or by its client's will, while the first goes on.
func behind(p *txnproto.Protocol, shards int) error {
	requests := supported(p, ops{read(1), {Kind: txnproto.ReadForUpdate, Key: 1}, write(1), {Kind: txnproto.Modify, Key: 1}, scan(1, 3)})
	for _, ages := range [][3]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
		for i := range 2 * len(requests) * len(requests) {
			first, second, timer := requests[i/2%len(requests)], requests[i/2/len(requests)], i%2 == 1
			for _, third := range requests {
				queued, lost := forgotten(p, shards, ages, [3]txnproto.Op{first, second, third}, timer)
				if lost {
					return fmt.Errorf("lost wakeup: %v, %v and %v on one row, started in order %v: the second left the queue (timeout: %v), "+
						"but the third, which only the second blocked, is still waiting", first.Kind, second.Kind, third.Kind, ages, timer)
				}
				if !queued {
					break
				}
			}
		}
	}
	return nil
}

// forgotten reports whether the second transaction had to wait, and whether the third still waits
// although nobody is in its way.
func forgotten(p *txnproto.Protocol, shards int, ages [3]int, ops [3]txnproto.Op, timer bool) (queued, lost bool) {
	start := func() (*mockhost.Driver, [3]*mockhost.Attempt) {
		d := mockhost.NewDriver(mockhost.Config{Protocol: p, Shards: shards, Keys: keys, Present: present()})
		var txns [3]*mockhost.Attempt
		for _, i := range ages {
			txns[i] = d.Begin(txnproto.RequestID(i+1), nil)
		}
		d.Start(txns[0], ops[0])
		return d, txns
	}
	if timer {
		ops[1].Timeout = time.Millisecond
	}
	d, txns := start()
	d.Start(txns[1], ops[1])
	if !d.Waits(txns[1]) {
		return false, false
	}
	d.Loop.RunUntil(d.Loop.Now().Add(time.Microsecond)) // so that the third's timer is a later one
	d.Start(txns[2], ops[2])
	if !d.Waits(txns[2]) {
		return true, false
	}
	if timer {
		d.UntilAnswered(txns[1])
	} else {
		d.GiveUp(txns[1])
		d.Loop.RunUntil(d.Loop.Now())
	}
	if txns[1].Outcome != txnproto.Aborted || !d.Waits(txns[2]) {
		return true, false
	}
	d, txns = start()
	d.Start(txns[2], ops[2])
	return true, !d.Waits(txns[2])
}

func b2i(b bool) int {
	if b {
		return 1
	}
	return 0
}
