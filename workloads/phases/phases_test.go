package phases_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/txnproto/engine/clienthook"
	"interleave/workloads"
	"interleave/workloads/phases"
)

func setOf(t *testing.T, all ...txnproto.Workload) *phases.Set {
	t.Helper()
	s := &phases.Set{}
	for i, w := range all {
		if err := errors.Join(s.AddInstance(w), s.AddPhase(i, nil)); err != nil {
			t.Fatal(err)
		}
	}
	s.Join()
	return s
}

func builtIn(t *testing.T, name string, params ...string) txnproto.Workload {
	t.Helper()
	given := map[string]string{}
	for _, p := range params {
		name, value, _ := strings.Cut(p, "=")
		given[name] = value
	}
	w, err := workloads.New(name, given, 1)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// draw returns the operations of the next n requests in a phase.
func draw(g txnproto.Generator, phase, n int) (ops []txnproto.Op) {
	for range n {
		g.(clienthook.ProgressSetter).SetProgress(clienthook.Progress{Phase: phase})
		ops = g.Next(nil).(txnproto.Declarer).Declare(ops)
	}
	return ops
}

func TestRequestsOfAPhaseDoNotDependOnEarlierOnes(t *testing.T) {
	after := func(earlier int) (first, second []txnproto.Op) {
		g := setOf(t, builtIn(t, "ycsb"), builtIn(t, "ycsb")).Generator(1, "client/0", 0)
		return draw(g, 0, earlier), draw(g, 1, 5)
	}
	first, slow := after(5)
	if _, fast := after(500); !slices.Equal(slow, fast) {
		t.Error("a faster client gets other requests")
	}
	if slices.Equal(first, slow) {
		t.Error("the second phase repeats the requests of the first")
	}
}

// One zone's queue of arrivals can lag behind another's.
func TestSharedGeneratorReturnsToAPhase(t *testing.T) {
	g := setOf(t, builtIn(t, "ycsb", "insert=1"), builtIn(t, "ycsb", "insert=1", "ops=3")).Generator(1, "arrivals", 0)
	g.(clienthook.OriginSetter).SetOrigin(0)
	ops := slices.Concat(draw(g, 0, 1), draw(g, 1, 1), draw(g, 0, 1), draw(g, 1, 1))
	keys, values := map[txnproto.Key]bool{}, map[txnproto.Value]bool{}
	for _, op := range ops {
		keys[op.Key], values[op.Value] = true, true
	}
	if len(ops) != 26 || len(keys) != 26 || len(values) != 26 {
		t.Errorf("%d inserts have %d keys and %d values, want 26 of each", len(ops), len(keys), len(values))
	}
}

func TestCheckData(t *testing.T) {
	for _, c := range []struct{ workload, own, other, want string }{
		{"ycsb", "ops=1", "distribution=zipfian", ""},
		{"ycsb", "keys=10", "keys=11", "number of rows"},
		{"ycsb", "ops=1", "value-bytes=1", "size of the rows"},
		{"ycsb", "classes=a:1;b:1", "classes=a:5:ops=2;b:1;c:1", ""},
		{"ycsb", "classes=a:1;b:1", "classes=b:1;a:1", "classes (a, b)"},
		{"ycsb", "classes=a:1", "classes=a:1:cpu-op=1ms", "CPU time"},
		{"bank", "initial=5", "initial=6", "initial rows"},
		{"tpcc", "warehouses=4", "remote-lines=1", ""},
		{"tpcc", "warehouses=4", "warehouses=5", "number of rows"},
		{"tpcc", "conflicts=rows", "conflicts=columns", "initial rows"},
		{"tpcc", "conflicts=columns", "variant=janus", "initial rows"},
		{"tpcc", "variant=dbx1000 transactions=payment=1", "variant=dbx1000 transactions=payment=1 conflicts=columns", "initial rows"},
		{"tpcc", "variant=janus", "variant=dbx1000 transactions=payment=1 conflicts=columns", "initial rows"},
		{"smallbank", "variant=standard", "variant=benchbase", "initial rows"},
		{"queue", "wait=block", "wait=nowait", "index"},
	} {
		err := phases.CheckData(builtIn(t, c.workload, strings.Fields(c.own)...), builtIn(t, c.workload, strings.Fields(c.other)...))
		if (err == nil) != (c.want == "") || err != nil && !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s with %s: %v, want %q", c.workload, c.other, err, c.want)
		}
	}
}

func TestDataKeepsTheWeakestInvariant(t *testing.T) {
	holds := func(err error) txnproto.Workload {
		return &workloads.FuncWorkload{Holds: func(txnproto.View) error { return err }}
	}
	broken := errors.New("broken")
	if err := setOf(t, holds(broken), holds(nil)).Check(nil); err != nil {
		t.Errorf("one form holds, but the check fails: %v", err)
	}
	if err := setOf(t, holds(broken), holds(errors.New("also"))).Check(nil); !errors.Is(err, broken) {
		t.Errorf("no form holds, but the check gives %v", err)
	}
}

// wrapped hides that its generators can succeed each other, like a workload that has its own.
type wrapped struct{ *workloads.FuncWorkload }

func (w wrapped) Generator(seed rng.Seed, name string, c txnproto.ClientID) txnproto.Generator {
	return struct{ txnproto.Generator }{w.FuncWorkload.Generator(seed, name, c)}
}

func TestCheckInserts(t *testing.T) {
	inserting := func(key func(*workloads.Tx) uint64) *workloads.FuncWorkload {
		return &workloads.FuncWorkload{Keys: 1, Body: func(tx *workloads.Tx) error {
			tx.Insert(txnproto.Key(1+key(tx)), tx.Read(0).Value)
			return nil
		}}
	}
	counted, drawn := inserting((*workloads.Tx).Number), inserting(func(tx *workloads.Tx) uint64 { return tx.Rand().Uint64n(1e12) })
	for i, c := range []struct {
		w       txnproto.Workload
		refused bool
	}{{counted, false}, {wrapped{drawn}, false}, {wrapped{counted}, true}} {
		if err := setOf(t, c.w, c.w).CheckInserts(); (err != nil) != c.refused {
			t.Errorf("workload %d: %v", i, err)
		}
	}
}
