// Package conformance is the test suite that every protocol must pass:
//
//	func TestConformance(t *testing.T) { conformance.Run(t, "my-protocol") }
//
// It runs the controllers on the mock hosts of package controltest, on one and three shards,
// with random message delays and leader changes. It checks:
//
//   - Progress: every transaction finishes in a bounded number of attempts.
//   - Isolation: the history satisfies the guaranteed level, also with skewed timestamps
//     unless the protocol requires real-time order.
//   - Recovery: prepared transactions survive a leader change and still exclude conflicting
//     ones.
//   - Wakeups: a waiter that aborts or times out unblocks those queued behind it.
//   - Leaks: no branch, timer, message, lock or [Leaker] state remains at the end.
//   - No false conflicts: an uncontended transaction neither waits nor aborts, even if it
//     accesses a row twice.
package conformance

import (
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/controltest"
	"interleave/txnproto/history"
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
	program func(r *rng.Stream, client int) []txnproto.Op
}{
	{"short, two hot rows", 8, func(r *rng.Stream, _ int) []txnproto.Op {
		return draw(r, 2, 2, txnproto.Read, txnproto.Modify, txnproto.Write)
	}},
	{"long and short transactions", 6, func(r *rng.Stream, client int) []txnproto.Op {
		n := 2
		if client == 0 {
			n = 9
		}
		return draw(r, n, keys, txnproto.Read, txnproto.Modify, txnproto.ReadForUpdate)
	}},
	{"scans, inserts, deletes", 6, func(r *rng.Stream, _ int) []txnproto.Op {
		return draw(r, 3, keys, txnproto.Scan, txnproto.Insert, txnproto.Delete, txnproto.Write, txnproto.Read)
	}},
	{"readers and writers", 6, func(r *rng.Stream, client int) []txnproto.Op {
		if client%2 == 0 {
			return draw(r, 4, keys, txnproto.Read, txnproto.Scan)
		}
		return draw(r, 3, keys, txnproto.Modify, txnproto.Write)
	}},
	{"savepoints", 6, func(r *rng.Stream, _ int) []txnproto.Op {
		ops := draw(r, 3, 6, txnproto.Modify, txnproto.Read, txnproto.Write, txnproto.Scan)
		ops = append(ops, txnproto.Op{Kind: txnproto.RollbackTo, Value: txnproto.Value(1 + r.Uint64n(2))})
		return append(ops, draw(r, 2, 6, txnproto.Modify, txnproto.Read)...)
	}},
	{"rollbacks", 6, func(r *rng.Stream, _ int) []txnproto.Op {
		ops := draw(r, 3, 4, txnproto.Modify, txnproto.Read, txnproto.Write, txnproto.Insert, txnproto.Delete)
		if r.Uint64n(3) == 0 {
			ops = append(ops, controltest.RollBack)
		}
		return ops
	}},
	{"refused operations", 6, func(r *rng.Stream, _ int) []txnproto.Op {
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
	{"everything", 8, func(r *rng.Stream, _ int) []txnproto.Op {
		var ops []txnproto.Op
		for range 1 + r.Uint64n(5) {
			ops = append(ops, controltest.RandomOp(r, keys))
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
	Hold(t, p)
}

// Hold is Run for a protocol that need not be registered, as one of With.
func Hold(t *testing.T, p *txnproto.Protocol) {
	level, err := history.ParseLevel(p.Promise)
	if err != nil {
		t.Fatal(err)
	}
	for _, shards := range []int{1, 3} {
		for i, m := range mixes {
			t.Run(fmt.Sprintf("%s, %d shards", m.name, shards), func(t *testing.T) {
				for seed := range rng.Seed(4) {
					if err := mixed(p, level, shards, i, seed, 0); err != nil {
						t.Fatalf("seed %d: %v", seed, err)
					}
				}
			})
		}
		if p.Draws != 0 && !p.Draws.InOrder() {
			for i, m := range mixes {
				t.Run(fmt.Sprintf("%s, %d shards, skewed timestamps", m.name, shards), func(t *testing.T) {
					for seed := range rng.Seed(4) {
						if err := mixed(p, level, shards, i, seed, 3*time.Millisecond); err != nil {
							t.Fatalf("seed %d: %v", seed, err)
						}
					}
				})
			}
		}
		if shards > 1 && !p.Sequenced { // else nobody is in doubt
			t.Run("in-doubt transaction at leader change", func(t *testing.T) { mustPass(t, inDoubt(p, level)) })
		}
		t.Run(fmt.Sprintf("cancelled waiter, %d shards", shards), func(t *testing.T) { mustPass(t, behind(p, shards)) })
		t.Run(fmt.Sprintf("no contention, %d shards", shards), func(t *testing.T) { mustPass(t, undisturbed(p, shards)) })
		t.Run(fmt.Sprintf("read your writes, %d shards", shards), func(t *testing.T) { mustPass(t, ownWrites(p, shards)) })
	}
}

func mustPass(t *testing.T, err error) {
	if err != nil {
		t.Fatal(err)
	}
}

// mixed runs one mix at random, with timestamps that are off by as much as skew, and then
// looks at what is left.
func mixed(p *txnproto.Protocol, level history.Level, shards, mix int, seed rng.Seed, skew time.Duration) error {
	m := mixes[mix]
	programs := rng.Seed(uint64(seed)<<8 | uint64(mix)).Stream("programs")
	r, err := controltest.RunWorld(controltest.WorldConfig{
		Config: controltest.Config{
			Protocol: p, Shards: shards, Keys: keys, Present: present(), Seed: seed, Early: seed%2 == 1, Skew: skew,
		},
		Clients: m.clients, Requests: 8, LeaderChanges: int(seed), MaxAttempts: 500,
		Programs: func(client, _ int) []txnproto.Op { return m.program(programs, client) },
	})
	if err != nil {
		return err
	}
	if r.Commits == 0 {
		return errors.New("no transaction committed")
	}
	if res := r.CheckLevel(level); !res.OK {
		return fmt.Errorf("random schedule: %v", res)
	}
	r.Driver.SettleClocks()
	return noneLeft(r.Driver, seed > 0)
}

// noneLeft looks for what ended transactions have left in d.
func noneLeft(d *controltest.Driver, newLeaders bool) error {
	for i, s := range d.Shards {
		if l, ok := s.Controller().(Leaker); ok && l.Leftover() != "" {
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
func afterAll(d *controltest.Driver, newLeaders bool, op txnproto.Op) error {
	a, err := d.Alone(1_000_000, []txnproto.Op{op})
	if err != nil && newLeaders && a.Reason == txnproto.LeaderChange {
		_, err = d.Alone(1_000_000, []txnproto.Op{op})
	}
	if err != nil {
		return fmt.Errorf("conflict after all other transactions finished (does Finish release everything?): %w", err)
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
	c := controltest.WorldConfig{
		Config:  controltest.Config{Protocol: p, Shards: shards, Keys: 6 * each, Seed: 7},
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
	alone.Clients, alone.Programs, alone.Ops = 1, nil, 5
	for _, c := range []controltest.WorldConfig{c, alone} {
		r, err := controltest.RunWorld(c)
		if err != nil {
			return err
		}
		delete(r.Aborts, txnproto.Constraint)
		if len(r.Aborts) > 0 || r.Stats().QueueCount > 0 {
			return fmt.Errorf("unexpected conflict between transactions on disjoint rows (see Protocol.Coarse): aborts %v, %d waits", r.Aborts, r.Stats().QueueCount)
		}
	}
	return nil
}

// ownWrites runs single transactions that come back to what they have done.
func ownWrites(p *txnproto.Protocol, shards int) error {
	d := controltest.NewDriver(controltest.Config{Protocol: p, Shards: shards, Keys: keys, Present: present()})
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
		if _, err := d.Alone(txnproto.RequestID(i+1), x.ops); err != nil {
			return fmt.Errorf("program %d, without concurrency: %w", i, err)
		}
		if r := d.Row(x.key); r.Exists == x.gone || r.Exists && r.Value != x.value {
			return fmt.Errorf("program %d leaves %+v, want value %d, deleted %v", i, r, x.value, x.gone)
		}
	}
	return noneLeft(d, false)
}

// inDoubt lets a transaction read and prepare on one shard, whose leader then changes.
// Others overwrite what it has read and see what it has not written yet: unless one of them
// is refused or waits, there is a cycle. The new leader knows what the first one writes,
// and has to reckon with its having read anything.
//
//	r1(a) w1(b) w1(c) p1 | w2(a) c2 r3(a) r3(c) c3 | c1    a and b on one shard, c on another
func inDoubt(p *txnproto.Protocol, level history.Level) error {
	read := func(k txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Read, Key: k} }
	write := func(k txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Write, Key: k, Value: 1} }
	scan := func(lo, hi txnproto.Key) txnproto.Op { return txnproto.Op{Kind: txnproto.Scan, Key: lo, End: hi} }
	type ops = []txnproto.Op
	for _, programs := range [][]ops{
		{{read(0), write(3), write(1)}, {write(0)}, {read(0), read(1)}},
		{{scan(0, 1), write(3), write(1)}, {write(0)}, {read(0), read(1)}},
	} {
		plan := []int{0, 0, 0, 0, controltest.NewLeader(0), 1, 1, 1, 2, 2, 2, 2, 2}
		r := controltest.Follow(controltest.Config{Protocol: p, Shards: 3, Keys: keys, Present: []txnproto.Key{0, 1, 3}}, programs, plan)
		if res := r.CheckLevel(level); !res.OK {
			return fmt.Errorf("after a leader change with an in-doubt transaction (see Recoverer; steps %v): %v", r.Schedule, res)
		}
		if r.Open() > 0 {
			return fmt.Errorf("%v blocked indefinitely after a leader change", r.Stuck())
		}
	}
	return nil
}

// behind has one transaction hold a row, a second ask for it and a third behind that one. If
// the third would not wait without the second, it must not wait any longer when the second
// gives up, by a timer or by its client's will, while the first goes on.
func behind(p *txnproto.Protocol, shards int) error {
	kinds := []txnproto.OpKind{txnproto.Read, txnproto.ReadForUpdate, txnproto.Write, txnproto.Modify, txnproto.Scan}
	for _, ages := range [][3]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
		for i := range len(kinds) * len(kinds) * len(kinds) {
			var ops [3]txnproto.Op
			for j, n := range []int{i % len(kinds), i / len(kinds) % len(kinds), i / len(kinds) / len(kinds)} {
				ops[j] = txnproto.Op{Kind: kinds[n], Key: 1, End: 3 * txnproto.Key(b2i(kinds[n] == txnproto.Scan))}
			}
			for _, timer := range []bool{false, true} {
				if forgotten(p, shards, ages, ops, timer) {
					return fmt.Errorf("lost wakeup: %v, %v and %v on one row, started in order %v: the second left the queue (timeout: %v), "+
						"but the third, which only the second blocked, is still waiting", ops[0].Kind, ops[1].Kind, ops[2].Kind, ages, timer)
				}
			}
		}
	}
	return nil
}

// forgotten reports whether the third transaction waits although nobody is in its way.
func forgotten(p *txnproto.Protocol, shards int, ages [3]int, ops [3]txnproto.Op, timer bool) bool {
	start := func() (*controltest.Driver, [3]*controltest.Attempt) {
		d := controltest.NewDriver(controltest.Config{Protocol: p, Shards: shards, Keys: keys, Present: present()})
		var txns [3]*controltest.Attempt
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
		return false
	}
	d.Loop.RunUntil(d.Loop.Now().Add(time.Microsecond)) // so that the third's timer is a later one
	d.Start(txns[2], ops[2])
	if !d.Waits(txns[2]) {
		return false
	}
	if timer {
		d.UntilAnswered(txns[1])
	} else {
		d.GiveUp(txns[1])
		d.Loop.RunUntil(d.Loop.Now())
	}
	if txns[1].Outcome != txnproto.Aborted || !d.Waits(txns[2]) {
		return false
	}
	d, txns = start()
	d.Start(txns[2], ops[2])
	return !d.Waits(txns[2])
}

func b2i(b bool) int {
	if b {
		return 1
	}
	return 0
}
