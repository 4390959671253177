package sql

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// TestDump loads two dumps of one PostgreSQL 15 database, without their comments: pg_dump --clean
// --if-exists with --create, and with --column-inserts. That database gave the answers in
// queries.out, recorded as for TestAnswers.
func TestDump(t *testing.T) {
	read := func(name string) Source {
		text, err := os.ReadFile("testdata/dump/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return Source{Text: string(text), Line: 1}
	}
	for _, name := range []string{"copy.sql", "inserts.sql"} {
		d := &Database{}
		if _, err := d.Exec(name, read(name), nil); err != nil {
			t.Fatal(err)
		}
		s, got := d.NewSession(nil), ""
		for _, query := range Split(read("queries.sql")) {
			got += ask(d, &s, query)
		}
		if diff := cmp.Diff(read("queries.out").Text, got); diff != "" {
			t.Errorf("%s: PostgreSQL's answers (-) and ours (+):\n%s", name, diff)
		}
	}
}

func TestRefusedSchemas(t *testing.T) {
	const lazy = "create table g (a int primary key); insert into g select i from generate_series(1, 1000000000) i;"
	for _, c := range [][2]string{
		{"/* a /* b */", "f:2: comment not closed"},
		{"select\n'a;", "f:3: string not closed"},
		{`select E'a\';`, "f:2: string not closed"},
		{`select "a;`, "f:2: quoted identifier not closed"},
		{"select $a$ $$;", "not closed: want $a$"},
		{"copy t from stdin;\n1\ta", "f:2: COPY data not closed"},
		{"copy t from stdin;\n1\ta\n2\n\\.", "f:4:1: ERROR:  22P04"},
		{"copy t from stdin csv;\n1,a\n\\.", "no options"},
		{"insert into t values (1), (1); alter table t add primary key (n)", "23505"},
		{"insert into t values (null); alter table t add primary key (n)", "23502"},
		{"set standard_conforming_strings = off", "0A000"},
		{"alter table t enable row level security", "0A000"},
		{"alter database d set default_transaction_isolation = serializable", "ALTER DATABASE is not supported"},
		{"create trigger x after insert on t execute function f(); copy t from stdin;\n1\ta\n\\.", "trigger x on t (line 2), fired by COPY on t"},
		{"create sequence q cycle", "CYCLE"},
		{"create sequence q maxvalue 2; select nextval('q') from generate_series(1, 3)", "2200H"},
		{"create table if not exists x.t (n int)", "two schemas"},
		{"drop table if exists x.t", "two schemas"},
		{"select sum(*)", "42883"},
		{"select row() = row()", "0A000"},
		{"set transaction to a", "0A000"},
		{"select from t where n = any(array[]) order by x", "42703"},
		{`\connect other`, "a single database"},
		{`\i more.sql`, "want SQL"},
		{"insert into t select i from generate_series(1, 1000000000) i", "limit of 10000000 rows"},
		{"insert into t values (1), (2); select 1 from generate_series(1, 3000000) i, t a, t b", "limit of 10000000 rows"},
		{"select repeat('x', 10000) from generate_series(1, 1000000)", "limit of 512 MiB"},
		{"select repeat('abcd', 4611686018427387904)", "limit of 1 MiB"},
		{lazy + "select count(*) from g", "limit of 10000000 rows"},
		{lazy + "create index on g (a)", "limit of 512 MiB"},
		{"select " + strings.Repeat("(", 1001), "limit of 1000"},
		{"select 1" + strings.Repeat("+1", 10_000), "limit of 20000 tokens"},
	} {
		_, err := new(Database).Exec("f", Source{Text: "create table t (n int, s text);\n" + c[0], Line: 1}, nil)
		if err == nil || !strings.Contains(err.Error(), c[1]) {
			t.Errorf("%.80s: %v, want %q", c[0], err, c[1])
		}
	}
}

func TestAuditHasAHigherRowLimit(t *testing.T) {
	d := new(Database)
	if _, err := d.Exec("f", Source{Text: "create table g (a int primary key); insert into g select i from generate_series(1, 300000000) i", Line: 1}, nil); err != nil {
		t.Fatal(err)
	}
	s, _ := d.Prepare(Source{Text: "select count(*) from g"})
	if a := d.AskStart(s, nil); a.Err == nil || !strings.Contains(a.Err.Text, "limit of 200000000 rows") {
		t.Errorf("%+v", a)
	}
}
