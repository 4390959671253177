package sql

import (
	"errors"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
)

func newTestDatabase(t *testing.T, text string) *Database {
	t.Helper()
	d := &Database{}
	if _, err := d.Exec("test.sql", Source{Text: text, Line: 1}, nil); err != nil {
		t.Fatal(err)
	}
	return d
}

// TestErrorsNamePlace: a message points at the word that it is about.
func TestErrorsNamePlace(t *testing.T) {
	const schema = "create table t (id int primary key, v int);\n"
	for text, want := range map[string]string{
		"select *\n  from t whree id = 1":        `f.sql:3:16: ERROR:  42601: syntax error at or near "id"`, // whree could be an alias
		"select 1 +":                             `f.sql:2:11: ERROR:  42601: syntax error at end of input`,
		"\nselect w\nfrom t":                     `f.sql:3:8: ERROR:  42703: column "w" does not exist`,
		"select v from t\nexcept select 1":       "f.sql:3:1: ERROR:  0A000: EXCEPT is not supported (see docs/reference/sql.md)",
		"select rank() over (order by v) from t": "f.sql:2:15: ERROR:  0A000: a window function is not supported (see docs/reference/sql.md)",
		"-- why\ninsert into t values (1, 2, 3)": "f.sql:3:13: ERROR:  42601: INSERT has more expressions than target columns",
		"insert into t values (1, 1), (1, 2)":    `f.sql:2: insert into t values (1, 1), (1, 2): ERROR:  23505: duplicate key value violates unique constraint "t_pkey": (id)=(1) already exists`,
		"listen x":                               "f.sql:2:1: ERROR:  0A000: LISTEN is not supported (see docs/reference/sql.md)",
		"select :x":                              "f.sql:2: select :x: ERROR:  42P02: variable :x has not been set",
		"create table u (a point)":               "f.sql:2:19: ERROR:  0A000: type point is not supported (see docs/reference/sql.md)",
		"create table t (a int)":                 `f.sql:2:14: ERROR:  42P07: relation "t" already exists`,
	} {
		d := &Database{}
		_, err := d.Exec("f.sql", Source{Text: schema + text, Line: 1}, nil)
		if err == nil || err.Error() != want {
			t.Errorf("%s\ngot  %v\nwant %s", text, err, want)
		}
	}
}

// TestRowsFromSeries: rows that follow from their keys take no memory until somebody changes them,
// and are the same rows as others.
func TestRowsFromSeries(t *testing.T) {
	d := newTestDatabase(t, `create table t (id int primary key, half int, name text not null default 'x');
		insert into t select i + 5, i / 2 from generate_series(1, 1000000000) i;
		update t set half = 7 where id = 9;
		delete from t where id = 8;`)
	if n := d.engine().Rows.Rows.Len(); n != 1 {
		t.Errorf("%d rows take memory, want the one that was changed", n)
	}
	s := d.NewSession(nil)
	_, a := s.Ask(&d.engine().Rows, Source{Text: "select * from t where id between 7 and 10"}, nil)
	var got []string
	for _, r := range a.Rows {
		got = append(got, r[0].String()+" "+r[1].String()+" "+r[2].String())
	}
	if want := "7 1 x, 9 7 x, 10 2 x"; strings.Join(got, ", ") != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

// refusing is a store in which one operation is refused.
type refusing struct {
	Store
	kind   txnproto.OpKind
	reason txnproto.AbortReason
}

func (r *refusing) Try(op txnproto.Op) *txnproto.Result {
	if op.Kind == r.kind {
		return &txnproto.Result{Refused: r.reason}
	}
	return r.Store.Try(op)
}

// TestErrorUndoes: what an error leaves of its transaction is the dialect's.
func TestErrorUndoes(t *testing.T) {
	for _, keeps := range []bool{false, true} {
		d := newTestDatabase(t, "create table t (id int primary key, v int); insert into t values (1, 1)")
		s := d.NewSession(nil)
		dialect := *Postgres
		dialect.KeepsTransaction = keeps
		s.Dialect = &dialect
		store := &refusing{Store: &d.engine().Rows, kind: txnproto.ReadForUpdate, reason: txnproto.CannotLock}
		ask := func(text string) Answer {
			_, a := s.Ask(store, Source{Text: text}, nil)
			return a
		}
		ask("begin")
		ask("insert into t values (2, 2)")
		if a := ask("insert into t values (3, 3), (1, 1)"); a.Err == nil || a.Err.Code != diag.UniqueViolation {
			t.Fatalf("a duplicate key: %v", a.Err)
		}
		a := ask("select id from t order by id")
		if keeps && len(a.Rows) != 2 || !keeps && (a.Err == nil || a.Err.Code != diag.FailedTransaction) {
			t.Errorf("keeps %v: %v, %v", keeps, a.Rows, a.Err)
		}
		a = ask("commit")
		if want := map[bool]End{true: Commit, false: Rollback}[keeps]; a.Ends != want {
			t.Errorf("keeps %v: commit ends with %v, want %v", keeps, a.Ends, want)
		}
		ask("begin")
		if a := ask("select * from t for update nowait"); a.Err == nil || a.Err.Code != diag.LockNotAvailable {
			t.Errorf("a lock that is refused: %v", a.Err)
		}
	}
}

// TestRunAgain: a session that goes back to a copy of itself draws the same numbers.
func TestRunAgain(t *testing.T) {
	d := newTestDatabase(t, "create table t (id serial primary key, v int)")
	s := d.NewSession(nil)
	ask := func(text string) string {
		_, a := s.Ask(&d.engine().Rows, Source{Text: text}, nil)
		if a.Err != nil {
			t.Fatal(text, a.Err)
		}
		if len(a.Rows) == 0 {
			return ""
		}
		return a.Rows[0][0].String()
	}
	ask("begin")
	before := s
	first := ask("insert into t (v) values (1) returning id")
	d.engine().Rows.End(false)
	s = before
	if again := ask("insert into t (v) values (1) returning id"); again != first {
		t.Errorf("the first time %s, again %s", first, again)
	}
	if next := ask("insert into t (v) values (1) returning id"); next == first {
		t.Error("the next row has the same number")
	}
}

// TestEveryAbortHasCode: the table covers all reasons.
func TestEveryAbortHasCode(t *testing.T) {
	for r := txnproto.NoReason + 1; r < txnproto.NumReasons; r++ {
		var err error = diag.AbortError(r)
		var e *Error
		if !errors.As(err, &e) || len(e.Code) != 5 || e.Text == "" {
			t.Errorf("%v: %v", r, err)
		}
	}
}

// TestSayings: what MySQL and SQLite say in other words is understood, and told.
func TestSayings(t *testing.T) {
	d := newTestDatabase(t, "create table t (id int primary key)")
	for text, want := range map[string]string{
		"BEGIN Immediate": "immediate", "begin exclusive transaction": "exclusive", "begin": "",
		"select * from t lock in share mode": "share", "start transaction with consistent snapshot": "snapshot",
	} {
		s, err := d.Prepare(Source{Text: text})
		if err != nil || s.Mode != want || want == "share" && s.OnlyReads() {
			t.Errorf("%s: %v, %+v", text, err, s)
		}
	}
}

func TestInsertFromLockingSelect(t *testing.T) {
	d := &Database{}
	_, err := d.Exec("f", Source{Text: "create table t (n int); insert into t values (1); insert into t select n from t for update"}, nil)
	if err != nil || d.InitialRows() != 2 {
		t.Errorf("%d rows, %v: want 2", d.InitialRows(), err)
	}
}
