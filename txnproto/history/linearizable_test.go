package history

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"interleave/internal/testutil/suite"
)

// Transactions of one operation each are strictly serializable if and only if the operations are
// linearizable (Herlihy and Wing, "Linearizability: A Correctness Condition for Concurrent Objects",
// TOPLAS 1990). On such histories, the checker must therefore agree with porcupine, which searches for a
// linearization and does not use a graph.

// operation is a transaction with a single read or write. This package's checker and porcupine both treat the time
// from begin to end as a closed interval, so two operations are concurrent if one begins exactly when the other ends.
type operation struct {
	key   Key
	write bool
	// version is the version that the operation wrote or read. In tests that allow any version order, the number only
	// identifies the write, and says nothing about the order of writes.
	version    Version
	begin, end Time
}

func (o operation) String() string {
	return fmt.Sprintf("%c(%d)=%d [%d,%d]", "rw"[b2i(o.write)], o.key, o.version, o.begin, o.end)
}

func b2i(b bool) int {
	if b {
		return 1
	}
	return 0
}

// operations generates n linearizable operations, each taking effect at some time in its interval, and
// then corrupts some of them. The versions of a key need not be consecutive.
func (g generator) operations(n, keys int) []operation {
	state := make([]Version, keys)
	stride := Version(1 + 4*g.IntN(2))
	reach := 1 + g.IntN(60)
	out := make([]operation, n)
	for i := range out {
		k := g.IntN(keys)
		a := operation{key: Key(k), write: g.IntN(2) == 0}
		if a.write {
			state[k] += stride
		}
		a.version = state[k]
		at := 100 + 10*i
		a.begin, a.end = Time(at-g.IntN(reach)), Time(at+g.IntN(reach))
		out[i] = a
	}
	for range g.IntN(4) {
		g.spoil(out, stride)
	}
	return out
}

// spoil corrupts a history. It changes the version of a read, swaps the versions of two writes, or swaps
// the intervals of two operations.
func (g generator) spoil(h []operation, stride Version) {
	a, b := &h[g.IntN(len(h))], &h[g.IntN(len(h))]
	switch {
	case !a.write:
		a.version = stride * Version(g.IntN(1+len(h)/2)) // possibly a version that no operation wrote
	case b.write && a.key == b.key:
		a.version, b.version = b.version, a.version
	default:
		a.begin, a.end, b.begin, b.end = b.begin, b.end, a.begin, a.end
	}
}

// strictlySerializable reports whether this package's checker finds h strictly serializable.
func (g generator) strictlySerializable(h []operation) bool {
	r := NewRecorder(Options{Promised: StrictSerializable})
	for i, a := range h {
		id := TxnID(i + 1)
		c := Commit{Txn: id, Request: RequestID(id), Begin: a.begin, End: a.end}
		install := func() { r.Install(id, AllShards, []Write{{Key: a.key, Version: a.version}}) }
		late := g.IntN(2) == 0
		if a.write {
			c.Writes = 1
		} else {
			c.Reads = []Read{{a.key, a.version}}
		}
		if a.write && !late {
			install()
		}
		r.Commit(&c)
		if a.write && late {
			install()
		}
	}
	res := r.Check()
	if res.OK != res.Keeps(StrictSerializable) {
		panic(fmt.Sprintf("history: OK %v, but keeps strict serializability: %v", res.OK, res.Keeps(StrictSerializable)))
	}
	return res.OK
}

// linearizable reports whether the porcupine checker finds h linearizable. The model's state for a key is the
// key's current version. If the argument ordered is true, a write may only increase the version.
func linearizable(h []operation, ordered bool) bool {
	m := porcupine.Model{
		Partition: func(ops []porcupine.Operation) [][]porcupine.Operation {
			byKey := map[Key][]porcupine.Operation{}
			for _, o := range ops {
				k := o.Input.(operation).key
				byKey[k] = append(byKey[k], o)
			}
			parts := make([][]porcupine.Operation, 0, len(byKey))
			for _, p := range byKey {
				parts = append(parts, p)
			}
			return parts
		},
		Init: func() any { return Version(0) },
		Step: func(state, input, _ any) (bool, any) {
			now, a := state.(Version), input.(operation)
			if !a.write {
				return a.version == now, now
			}
			return !ordered || a.version > now, a.version
		},
	}
	ops := make([]porcupine.Operation, len(h))
	for i, a := range h {
		ops[i] = porcupine.Operation{ClientId: i, Input: a, Call: int64(a.begin), Return: int64(a.end)}
	}
	return porcupine.CheckOperations(m, ops)
}

// someOrder reports whether the checker accepts a single-key history under at least one version order.
// The checker should do so if and only if the history is linearizable for a plain register, whose writes
// have no prescribed order.
func (g generator) someOrder(h []operation) bool {
	var writes []Version
	for _, a := range h {
		if a.write {
			writes = append(writes, a.version)
		}
	}
	var try func(n int) bool
	try = func(n int) bool {
		if n == len(writes) {
			return g.strictlySerializable(renumbered(h, writes))
		}
		for i := n; i < len(writes); i++ {
			writes[n], writes[i] = writes[i], writes[n]
			ok := try(n + 1)
			writes[n], writes[i] = writes[i], writes[n]
			if ok {
				return true
			}
		}
		return false
	}
	return try(0)
}

// renumbered returns a copy of h in which each version v is replaced by 1 + the index of v in the order argument.
// A read of a version that was never written gets the version len(order)+1, which no operation writes either.
func renumbered(h []operation, order []Version) []operation {
	out := slices.Clone(h)
	for i := range out {
		if v := out[i].version; v != 0 {
			out[i].version = Version(1 + slices.Index(order, v))
			if out[i].version == 0 {
				out[i].version = Version(1 + len(order))
			}
		}
	}
	return out
}

func disagree(t *testing.T, h []operation, checker, other bool) {
	t.Helper()
	slices.SortStableFunc(h, func(a, b operation) int { return cmp.Compare(a.begin, b.begin) })
	lines := make([]string, len(h))
	for i, a := range h {
		lines[i] = a.String()
	}
	t.Fatalf("strictly serializable by the checker: %v, linearizable by porcupine: %v\n%s",
		checker, other, strings.Join(lines, "\n"))
}

// compareWithPorcupine generates n histories, and compares the verdict of this package's checker with porcupine's
// verdict when both are given the version order. For small single-key histories, it also compares the verdicts when
// any version order is allowed.
func compareWithPorcupine(t *testing.T, seed uint64, n int) {
	t.Helper()
	kept, keptByValue, byValue := 0, 0, 0
	for i := range n {
		g := generator{rand.New(rand.NewPCG(seed, uint64(i)))}
		keys := 1 + g.IntN(3)
		size := 2 + g.IntN(7)
		if i%10 == 0 {
			size = 30
		}
		h := g.operations(size, keys)
		got, want := g.strictlySerializable(h), linearizable(h, true)
		if got != want {
			disagree(t, h, got, want)
		}
		kept += b2i(got)
		if keys > 1 || size > 6 {
			continue
		}
		got, want = g.someOrder(h), linearizable(h, false)
		if got != want {
			disagree(t, h, got, want)
		}
		byValue++
		keptByValue += b2i(got)
	}
	t.Logf("linearizable: %d of %d with versions, %d of %d without", kept, n, keptByValue, byValue)
	if min(kept, n-kept) < n/10 || min(keptByValue, byValue-keptByValue) < byValue/10 {
		t.Fatalf("lopsided: %d of %d with versions, %d of %d without", kept, n, keptByValue, byValue)
	}
}

func TestAgainstPorcupine(t *testing.T) {
	compareWithPorcupine(t, 1, suite.Choose(t, 2000, 80_000))
}
