package workloads

import (
	"maps"
	"slices"
	"testing"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
)

func mustNew(t testing.TB, name string, given map[string]string, clients int) txnproto.Workload {
	t.Helper()
	w, err := New(name, given, clients)
	if err != nil {
		t.Fatal(err)
	}
	if w, ok := w.(interface{ Close() }); ok {
		t.Cleanup(w.Close)
	}
	return w
}

// database is the simplest storage there is: one transaction at a time.
type database struct {
	w       txnproto.Workload
	changed map[txnproto.Key]txnproto.Row
}

func newDatabase(w txnproto.Workload) *database {
	return &database{w, map[txnproto.Key]txnproto.Row{}}
}

func (d *database) Get(k txnproto.Key) txnproto.Row {
	if r, ok := d.changed[k]; ok {
		return r
	}
	if txnproto.HoldsAtStart(d.w, k) {
		return txnproto.Row{Key: k, Value: d.w.Initial(k), Exists: true}
	}
	return txnproto.Row{Key: k}
}

func (d *database) Inserted(f func(txnproto.Row)) {
	var keys []txnproto.Key
	for k, r := range d.changed {
		if r.Exists && !txnproto.HoldsAtStart(d.w, k) {
			keys = append(keys, k)
		}
	}
	slices.Sort(keys)
	for _, k := range keys {
		f(d.changed[k])
	}
}

func (d *database) Deleted(f func(txnproto.Key)) {
	var keys []txnproto.Key
	for k, r := range d.changed {
		if !r.Exists && txnproto.HoldsAtStart(d.w, k) {
			keys = append(keys, k)
		}
	}
	slices.Sort(keys)
	for _, k := range keys {
		f(k)
	}
}

func (d *database) ChangedKeys() []txnproto.Key {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(d.changed)), func(k txnproto.Key) bool { return !txnproto.HoldsAtStart(d.w, k) })
}

func (d *database) put(k txnproto.Key, v txnproto.Value, exists bool) {
	d.changed[k] = txnproto.Row{Key: k, Value: v, Exists: exists}
}

// keys returns the keys of [lo, hi) that may hold a row; of those at the start no more than
// are sure to have the first most, if that is not 0.
func (d *database) keys(lo, hi txnproto.Key, most int) (keys []txnproto.Key) {
	from := func(k txnproto.Key) (txnproto.Key, bool) { return k, uint64(k) < d.w.InitialKeys() }
	if s, ok := d.w.(txnproto.Sparse); ok {
		from = s.From
	}
	there := 0
	for k, ok := from(lo); ok && k < hi && (most == 0 || there < most); k, ok = from(k + 1) {
		if keys = append(keys, k); d.Get(k).Exists {
			there++
		}
	}
	for k := range d.changed { // order: sorted below
		if lo <= k && k < hi {
			keys = append(keys, k)
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// do carries out one operation at once.
func (d *database) do(op txnproto.Op) *txnproto.Result {
	r := &txnproto.Result{Row: txnproto.Row{Key: op.Key}}
	switch op.Kind {
	case txnproto.Read, txnproto.ReadForUpdate:
		r.Row = d.Get(op.Key)
	case txnproto.Write, txnproto.Insert:
		d.put(op.Key, op.Value, true)
	case txnproto.Modify:
		r.Row = d.Get(op.Key)
		d.put(op.Key, r.Row.Value+op.Value, true)
	case txnproto.Delete:
		d.put(op.Key, 0, false)
	case txnproto.Scan:
		for _, k := range d.keys(op.Key, op.End, int(op.Limit)) {
			if row := d.Get(k); row.Exists {
				r.Rows = append(r.Rows, row)
			}
		}
	case txnproto.NumOpKinds:
	}
	return r
}

// run drives p through one attempt against d and returns its operations, how it
// ended, and how often it paused.
func run(t testing.TB, p txnproto.Program, d *database, attempt int, fresh bool) (ops []txnproto.Op, end txnproto.Step, pauses int) {
	t.Helper()
	p.Start(attempt, fresh)
	var last *txnproto.Result
	for range 1_000_000 {
		var a txnproto.Action
		switch step := p.Next(last, &a); step {
		case txnproto.StepOp:
			ops = append(ops, a.Op)
			last = d.do(a.Op)
		case txnproto.StepOps:
			ops = append(ops, a.Ops...)
			last = &txnproto.Result{}
			for _, op := range a.Ops {
				last.Rows = append(last.Rows, d.do(op).Row)
			}
		case txnproto.StepThink:
			if a.Think <= 0 {
				t.Fatalf("a pause of %v", a.Think)
			}
			pauses++
			last = nil
		case txnproto.StepCommit, txnproto.StepRollback:
			return ops, step, pauses
		}
	}
	t.Fatal("the program does not end")
	return nil, 0, 0
}

// programs returns the operations of the first n programs of a generator.
func programs(t testing.TB, w txnproto.Workload, seed rng.Seed, name string, client txnproto.ClientID, n int) [][]txnproto.Op {
	t.Helper()
	g := w.Generator(seed, name, client)
	d := newDatabase(w)
	out := make([][]txnproto.Op, n)
	var p txnproto.Program
	for i := range out {
		p = g.Next(p)
		out[i], _, _ = run(t, p, d, 1, false)
	}
	return out
}
