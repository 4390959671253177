package sessions

import (
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"interleave/txnproto"
	_ "interleave/txnproto/protocols"
	"interleave/workloads/sql"
)

// TestScripts runs the scripts of testdata. With all, all orders are tried.
func TestScripts(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			s, err := Parse("script", d.Input)
			if err != nil {
				return err.Error() + "\n"
			}
			orders := s.Orders
			if d.HasArg("all") || len(orders) == 0 {
				if orders, err = s.AllOrders(); err != nil {
					return err.Error() + "\n"
				}
			}
			var b strings.Builder
			for i, name := range strings.Split(d.Cmd, "/") {
				p := txnproto.MustProtocol(name)
				params, err := txnproto.NewParams(name, p.Params, nil)
				if err != nil {
					t.Fatal(err)
				}
				var all []*Result
				for _, order := range orders {
					r, err := s.Run(p, params, sql.DialectOf(name), order)
					if err != nil {
						return err.Error() + "\n"
					}
					all = append(all, r)
				}
				if i > 0 {
					b.WriteByte('\n')
				}
				b.WriteString(name + "\n")
				if len(all) > 1 {
					b.WriteString(OutcomesText(all))
				} else {
					b.WriteString(all[0].Text(s))
				}
			}
			return strings.ReplaceAll(b.String(), "\n\n", "\n.\n")
		})
	})
}

// TestRepeats: the same script gives the same answers.
func TestRepeats(t *testing.T) {
	const text = `create table t (id serial primary key, v int);
A: begin; B: begin;
A: insert into t (v) values (1) returning id;
B: insert into t (v) values (2) returning id;
A: select * from t; B: rollback; A: commit;`
	run := func() string {
		s, err := Parse("script", text)
		if err != nil {
			t.Fatal(err)
		}
		p := txnproto.MustProtocol("ssi")
		params, err := txnproto.NewParams("ssi", p.Params, nil)
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run(p, params, sql.Postgres, s.Orders[0])
		if err != nil {
			t.Fatal(err)
		}
		return r.Text(s)
	}
	if first, again := run(), run(); first != again || !strings.Contains(first, "t: id = 1, v = 1") {
		t.Errorf("first\n%s\nthen\n%s", first, again)
	}
}
