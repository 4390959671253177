package sessions

import (
	"fmt"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

// outcomeOf runs a script from line 2, after a small schema. It returns the refusal, or the last
// statement's result and the notes.
func outcomeOf(t *testing.T, protocol, text string) string {
	t.Helper()
	s, err := Parse("f", "create table t (id int primary key, n int, s text, d date); insert into t values (1, 10, 'a', null);\n"+text)
	if err != nil {
		t.Fatal(err)
	}
	p := txnproto.MustProtocol(protocol)
	params, err := txnproto.NewParams(protocol, p.Params, nil)
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Run(p, params, sql.DialectOf(protocol), s.Orders[0])
	if err != nil {
		return strings.Replace(err.Error(), "ERROR:  0A000: ", "", 1)
	}
	e := r.Events[len(r.Events)-1]
	return fmt.Sprintf("%s%v %s", e.Code, e.Rows, strings.Join(r.Notes, "; "))
}

func TestRefusals(t *testing.T) {
	for _, c := range [][3]string{
		{"postgres", "A: begin; select 1/0; with recursive x as (select 1) table x", "f:2:28: WITH RECURSIVE"},
		{"postgres", "A:\n  select ctid from t", "f:3:10: system column"},
		{"2pl", "A: select pg_try_advisory_xact_lock(1)", "f:2:11: under a protocol other than postgres, pg_try"},
		{"occ", "A: begin; lock table t", "f:2:11: under a protocol other than postgres, LOCK TABLE"},
		{"postgres", "A: select pg_advisory_lock(1)", "f:2:11: the session-level lock function"},
		{"postgres", "A: begin; lock t; set transaction isolation level serializable", "f:2:19: changing the isolation level"},
		{"postgres", "A: with u as (delete from t returning id) update t set n = 0 from u", "f:2:4: locking or writing a row that another part"},
		{"postgres", "A: select (with w as (select n) table w) from t", "f:2:17: a WITH query that uses an outer"},
		{"postgres", "A: select interval 'P1D'", "f:2:4: the interval 'P1D'"},
		{"postgres", "A: select now() + interval '9000 years'", "f:2:4: an interval of thousands"},
		{"postgres", "A: select 1 = any('{{1}}')", "f:2:19: the array"},
		{"postgres", "A: select ifnull(1, 2)", "f:2:11: under postgres, function ifnull"},
		{"sqlite", "A: select n from t; pragma journal_mode = wal", "f:2:4: a query or write before PRAGMA"},
		{"sqlite", "A: pragma journal_mode = wal; pragma journal_mode = delete", "f:2:38: changing between WAL"},
		{"postgres", "A: select * from pg_locks", "f:2:18: system table"},
		{"postgres", "A: update t set d = '01/05/2024'", "f:2:4: the date or time '01/05/2024'"},
		{"postgres", "A: select d < '2024-02-30' from t", "f:2:4: the date or time"},
		{"innodb", "A: select d < '2024-02-03 10:00' from t", "f:2:4: under innodb, comparing a date"},
		{"postgres", "A: select n value from t", "f:2:13: the keyword value"},
		{"postgres", "A: select round(n, -1) from t", "f:2:4: round with"},
		{"postgres", "A: table t order by n fetch first row with ties", "f:2:44: FETCH"},
		{"postgres", "A: select * from (table t) x for update", "f:2:30: a locking clause"},
		{"postgres", "A: drop table t", "f:2:4: concurrent DDL"},
		{"postgres", " create table z (a int) partition by hash (a); A: end", "f:2:25: table partitioning"},
		{"postgres", "create table z (a int unique nulls not distinct); A: end", "f:2:30: NULLS NOT"},
		{"sqlite", "A: select n / 0 from t", "f:2:4: under sqlite"},
		{"postgres", "A: select 1 union select 2 intersect select 2", "f:2:28: INTERSECT"},
		{"innodb", "A: select `n` from t except select 2", "f:2:22: EXCEPT"},
		{"innodb", "A: (select 1) union (select n from t) for update", "f:2:39: a locking clause after"},
		{"sqlite", "A: select 1 union select s from t", "f:2:13: a UNION column of mixed types"},
	} {
		if got := outcomeOf(t, c[0], c[1]); !strings.HasPrefix(got, c[2]) {
			t.Errorf("%s: %s: got %q, want %q", c[0], c[1], got, c[2])
		}
	}
}

func TestUnusedStepIsValidated(t *testing.T) {
	s, err := Parse("f", "session a\nstep x { select 1 }\nstep y { listen c }\npermutation x")
	if err != nil {
		t.Fatal(err)
	}
	r := &run{config: config{script: s, dialect: sql.Postgres}, result: &Result{}}
	if err := r.validate(&sql.Refusals{Indent: s.indent}); err == nil || !strings.HasPrefix(err.Error(), "f:3:10:") {
		t.Errorf("got %v", err)
	}
}

// The results are those of PostgreSQL 15.
func TestServerResultsStayInTheRun(t *testing.T) {
	for text, want := range map[string]string{
		"create table marker (); A: select count(*) from marker": "[[0]]",
		"A: selec 1":                                               "42601[]",
		"A: select x.id from t":                                    "42P01[]",
		"A: select max(id) from t for update":                      "0A000[]",
		"A: select n * 1000000000 from t":                          "22003[]",
		"A: begin; vacuum t":                                       "25001[]",
		"A: begin read only; select (select id from t for update)": "25006[]",
		"A: select 'abcd'::varchar(3), 1.4449::numeric(5,2), repeat('a', '2')":      "[[abc 1.44 aa]]",
		"A: select n from t where exists (select from (select where id = 1) x)":     "[[10]]",
		"create table z (a numeric primary key); A: insert into z values (1), (10)": "[]",
	} {
		if got := outcomeOf(t, "postgres", text); !strings.HasPrefix(got, want+" ") {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestPortableExpressionsAreAccepted(t *testing.T) {
	for text, want := range map[string]string{
		"A: select floor(n / 3) from t":                        "[[3]]",
		"A: update t set n = round(n * 1.26); select n from t": "[[13]]",
		"A: select cast(n as char(2)) from t":                  "[[10]]",
		`A: select count(*) from t where s like 'a\_%'`:        "[[0]]",
		"A: select sum(p) from (values (10), (9.5)) v(p)":      "[[19.5]]",
	} {
		for _, protocol := range []string{"postgres", "innodb", "sqlite"} {
			if got := outcomeOf(t, protocol, text); !strings.HasPrefix(got, want+" ") {
				t.Errorf("%s: %s: got %q, want %q", protocol, text, got, want)
			}
		}
	}
}

func TestSettingsWithoutAnEffectAreAccepted(t *testing.T) {
	for _, text := range []string{
		"A: set statement_timeout = 0; set idle_in_transaction_session_timeout = 0; select n from public.t",
		"A: set search_path = other, public; select n from t",
		"set search_path = app, pg_catalog; create table u (n int); insert into u values (10); A: set search_path = app; select n from app.u",
		// Sessions measure no time.
		"create unlogged table u (n int); A: set synchronous_commit = off; insert into u values (10); select n from u",
	} {
		if got := outcomeOf(t, "postgres", text); got != "[[10]] " {
			t.Errorf("%s: got %q", text, got)
		}
	}
}

func TestSetLocalEndsWithItsTransaction(t *testing.T) {
	const text = `A: begin; set local lock_timeout = 1; commit;
B: begin; delete from t; A: delete from t; B: select pg_sleep(1); rollback; A: select count(*) from t`
	if got := outcomeOf(t, "postgres", text); got != "[[0]] " {
		t.Errorf("got %q", got)
	}
}

func TestCaveats(t *testing.T) {
	for _, c := range [][3]string{
		{"postgres", "A: select now()", "starts at 2027-01-01"},
		{"postgres", "create table z (a date default current_date); A: table z", "starts at 2027-01-01"},
		{"innodb", "create table z (a int primary key); A: delete from z where a < 1 or a > 5", "with OR scans all of z"},
		{"postgres", "create table z (a varchar(5) primary key); A: delete from z where a like 'x%'", "with LIKE scans all of z"},
		{"innodb", "create table z (a int primary key); A: select max(z.a) from z, z y for update", "one end of an index"},
		{"innodb", "create table z (a int primary key); A: delete from z where a in (select 1)", "MariaDB 10.11 scans"},
		{"innodb", "create table z (a int primary key); A: delete from z where a <> 1", "with <> scans all of z"},
		{"postgres", "create table z (a int primary key); A: begin isolation level serializable; A: select max(a) from z", "one end of the index"},
		{"innodb", "create table z (a varchar(5) primary key); A: insert into z values ('a ')", "trailing spaces"},
		{"innodb", "create table y (a int); create table z (a serial); A: insert into z select a from y", "AUTO-INC"},
		{"2pl", "A: set deadlock_timeout = 5", "is ignored"},
		{"postgres", "set lock_timeout = 5; A: select 1", "does not affect other sessions"},
		{"postgres", "A: select '[1,2]'::jsonb", "compared as written"},
	} {
		if got := outcomeOf(t, c[0], c[1]); !strings.Contains(got, c[2]) {
			t.Errorf("%s: %s: got %q, want %q", c[0], c[1], got, c[2])
		}
	}
}
