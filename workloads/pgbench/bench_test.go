package pgbench

import (
	"fmt"
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

// BenchmarkTPCB runs pgbench's own script on the rows of the start: what SQL costs by itself.
func BenchmarkTPCB(b *testing.B) {
	w, err := New(Options{Scripts: []File{{"tpcb-like", builtin["tpcb-like"], 1}}, Schema: File{Text: Tables}, Scale: 50})
	if err != nil {
		b.Fatal(err)
	}
	defer w.Close()
	store := &sql.Memory{}
	g := w.Generator(1, "client/0", 0)
	var p txnproto.Program
	var a txnproto.Action
	b.ReportAllocs()
	for b.Loop() {
		p = g.Next(p)
		p.Start(1, false)
		var last *txnproto.Result
		for step := p.Next(nil, &a); step != txnproto.StepCommit; step = p.Next(last, &a) {
			if last = nil; step == txnproto.StepOp {
				last = store.Try(a.Op)
				if k := a.Op.Key; !last.Row.Exists && txnproto.HoldsAtStart(w, k) {
					last.Row = txnproto.Row{Key: k, Value: w.Initial(k), Exists: true}
				}
			}
		}
		p.(txnproto.Conductor).Ended(txnproto.End{Outcome: txnproto.Committed})
	}
}

func BenchmarkLoadInserts(b *testing.B) {
	schema := []byte("create table t (id int primary key, n int);\n")
	for i := range 10_000 {
		schema = fmt.Appendf(schema, "insert into t values (%d, 1000);\n", i)
	}
	for b.Loop() {
		if _, err := New(Options{Schema: File{Text: string(schema)}, Scripts: []File{{Text: "select 1", Weight: 1}}}); err != nil {
			b.Fatal(err)
		}
	}
}
