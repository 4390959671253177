package sql

import (
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/rowstore"
)

// memoryView is a final state of which only Get is used.
type memoryView struct {
	txnproto.View
	rows *rowstore.Memory
}

func (v memoryView) Get(k txnproto.Key) txnproto.Row { return v.rows.Get(k) }

// writeLog is a store that records its successful writes.
type writeLog struct {
	Store
	writes []txnproto.Op
}

func (l *writeLog) Try(op txnproto.Op) *txnproto.Result {
	result := l.Store.Try(op)
	if op.Kind.Writes() && result.Refused == txnproto.NoReason {
		l.writes = append(l.writes, op)
	}
	return result
}

// TestCheckConstraints merges the writes of statements that ran without concurrency control.
func TestCheckConstraints(t *testing.T) {
	const schema = `create table big (id int primary key, n int not null);
insert into big select i, 0 from generate_series(1, 5000000) i;
create table p (id int primary key, u int unique);
create table c (id int primary key, big int references big, u int, n int);
insert into p values (1, 1), (2, 2);
insert into c values (1, 1, 1, 0), (9, 1, 9, 0);
alter table c add foreign key (u) references p (u) on delete cascade not valid;`
	for _, c := range []struct {
		first, second string
		want          diag.Code
	}{
		{"update c set n = 1", "delete from big where id = 2", ""},
		{"update p set id = 5 where id = 1", "insert into c values (2, 2, 1)", ""},
		{"insert into c values (2, 2)", "delete from big where id = 2", diag.ForeignKeyViolation},
		{"update c set u = 2", "update p set u = 3 where id = 2", diag.ForeignKeyViolation},
		{"delete from p where id = 1", "update c set n = 1", diag.ForeignKeyViolation},
		{"insert into p values (3, 3)", "insert into p values (4, 3)", diag.UniqueViolation},
	} {
		d := &Database{}
		if _, err := d.Exec("schema", Source{Text: schema}, nil); err != nil {
			t.Fatal(err)
		}
		initial := func() *rowstore.Memory {
			m := &rowstore.Memory{Series: d.engine().Rows.Series}
			d.engine().Rows.Rows.Ascend(0, func(k txnproto.Key, v txnproto.Value) bool {
				m.Rows.Set(k, v)
				return true
			})
			return m
		}
		final := initial()
		for _, text := range []string{c.first, c.second} {
			s, own := d.NewSession(nil), &writeLog{Store: initial()}
			if _, a := s.Ask(own, Source{Text: text}, nil); a.Err != nil {
				t.Fatal(a.Err)
			}
			for _, op := range own.writes {
				final.Set(op.Key, op.Value, op.Kind != txnproto.Delete)
			}
		}
		var got diag.Code
		if err := d.CheckConstraints(memoryView{rows: final}); err != nil {
			got = err.Code
		}
		if got != c.want || len(d.engine().Rows.Series) != 1 {
			t.Errorf("%s; %s: got %q and %d generated tables, want %q and 1", c.first, c.second, got, len(d.engine().Rows.Series), c.want)
		}
	}
}

func TestConstraintOnLargeGeneratedTable(t *testing.T) {
	const schema = `create table t (id int primary key, n int);
insert into t select i, i from generate_series(1, 1000000000) i;
update t set n = 0 where id = 500000;
alter table t add check `
	for check, valid := range map[string]bool{"(n >= 0)": true, "(n > 0)": false, "(n < 1000000000)": false} {
		if _, err := new(Database).Exec("f", Source{Text: schema + check}, nil); (err == nil) != valid {
			t.Errorf("check %s: got error %v, want valid = %t", check, err, valid)
		}
	}
}
