package sessions

import (
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

func TestUpdatesInPlace(t *testing.T) {
	for update, want := range map[string]bool{
		`update t set n = n + 1`:                                                 true,
		`update t x set note = 'a', "n" = x.N + 1`:                               true,
		`update t set n = :n + 1`:                                                false,
		`update t set n = 5 where n = 4`:                                         false,
		`update t set "n" = 5 /* n */`:                                           false,
		`update t set version = version + 1, n = 5`:                              false,
		`insert into t values (1) on conflict (id) do update set n = excluded.n`: false,
	} {
		s, err := Parse("test", "A: select n from t \\gset\nA: "+update)
		if err != nil {
			t.Fatal(err)
		}
		if got := s.updatesInPlace(); got != want {
			t.Errorf("%s: got %v, want %v", update, got, want)
		}
	}
}

// Hermitage's P4 on MySQL. The second update changes nothing, so InnoDB writes no version for it.
func TestLostUpdateOfEqualValues(t *testing.T) {
	s, err := Parse("p4", `create table t (id int primary key, n int); insert into t values (1, 10);
		A: begin; B: begin; A: select n from t where id = 1; B: select n from t where id = 1;
		A: update t set n = 11 where id = 1; B: update t set n = 11 where id = 1; A: commit; B: commit;`)
	if err != nil {
		t.Fatal(err)
	}
	p := txnproto.MustProtocol("innodb")
	params, err := txnproto.NewParams(p.Name, p.Params, map[string]string{"server": "mysql"})
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run(p, params, sql.InnoDB, s.Orders[0])
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(r.Anomalies, []string{"lost update"}) || !slices.Equal(r.Lost, []string{"A"}) {
		t.Errorf("anomalies %q, overwritten %q", r.Anomalies, r.Lost)
	}
}
