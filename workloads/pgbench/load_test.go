package pgbench

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"interleave/workloads/sql"
)

// The files are dumps of the same two tables by each system's own tool, without comments.
func TestDumpsAsSchemas(t *testing.T) {
	const script = "begin; insert into loans (member_id) values (2); update members set credit = credit - 1 where id = 2; commit;"
	for _, protocol := range []string{"innodb", "postgres", "sqlite"} {
		dump, err := os.ReadFile("testdata/dumps/" + protocol + ".sql")
		if err != nil {
			t.Fatal(err)
		}
		w := bankWorkload(t, string(dump), script)
		w.RunOn(protocol)
		run := w.newSerialRun()
		if w.oversized != nil || !run.execute(0, 0, 0) {
			t.Fatalf("%s: the script failed: %v", protocol, w.oversized)
		}
		s := w.db.NewSession(nil)
		s.Dialect = w.dialect
		_, a := s.Ask(&run.store, sql.Source{Text: "select l.id, state, credit from loans l join members m on m.id = member_id where nick = 'm2'"}, nil)
		if want := []sql.Value{sql.IntValue(2), sql.TextValue("open"), sql.IntValue(99)}; len(a.Rows) != 1 || !slices.Equal(a.Rows[0], want) {
			t.Errorf("%s: got %+v, want %v", protocol, a, want)
		}
		if protocol == "sqlite" {
			s.Ask(&run.store, sql.Source{Text: "pragma foreign_keys = on"}, nil)
		}
		if _, a := s.Ask(&run.store, sql.Source{Text: "insert into loans (member_id) values (3)"}, nil); a.Err == nil {
			t.Errorf("%s: the foreign key is not enforced", protocol)
		}
	}
}

const mysqlBank = "CREATE TABLE `Bank` (`key` int PRIMARY KEY, `n` int) ENGINE=InnoDB;\nINSERT `Bank` VALUES (1, 0), (2, 0);"

func TestErrorIsThatOfTheScriptsDialect(t *testing.T) {
	_, err := New(Options{Schema: File{Text: mysqlBank}, Scripts: []File{{"s", "# it's\nselect `m` from `Bank`;", 1}}})
	if err == nil || !strings.HasPrefix(err.Error(), `s:2:8: ERROR:  42703: column "m"`) {
		t.Errorf("got %v", err)
	}
	w := bankWorkload(t, mysqlBank, "select 1")
	if w.RunOn("2pl"); w.oversized == nil || !strings.Contains(w.oversized.Error(), "MySQL syntax (for protocol innodb)") {
		t.Errorf("got %v", w.oversized)
	}
}

func TestCuresInMySQLSyntax(t *testing.T) {
	const body = "SELECT `n` FROM `Bank` WHERE `key` = 1 # it's read\n\\gset\nUPDATE `Bank` SET `n` = :n - 1 WHERE `key` = 1;\n" +
		"UPDATE `Bank` SET `n` = `n` + 1 WHERE `key` = 2;\nCOMMIT;"
	for begin, wanted := range map[string][]string{
		"START TRANSACTION;\n":  {"SET `n` = `n` - 1", "= 1 for update # it's", "from `Bank` where `key` in (1, 2) order by `key`", "needs PostgreSQL syntax"},
		"SET autocommit = 0;\n": {"SET `n` = `n` - 1", "= 1 for update # it's", "no BEGIN to change"},
	} {
		cures, rejected := bankWorkload(t, mysqlBank, begin+body).ReviewCures("innodb")
		got := ""
		for _, c := range cures {
			got += c.Scripts[0].Text + "\n"
		}
		for _, r := range rejected {
			got += r.Reason + "\n"
		}
		for _, want := range wanted {
			if !strings.Contains(got, want) {
				t.Errorf("want %q in:\n%s", want, got)
			}
		}
	}
}

func TestVersionColumnNeedsRowLocksOnly(t *testing.T) {
	w := bankWorkload(t, "create table t (n int)", "begin; lock table t; select n from t; update t set n = 1; commit;")
	_, rejected := w.ReviewCures("postgres")
	if last := rejected[len(rejected)-1]; last.Name != "version column" || !strings.Contains(last.Reason, "no table or advisory locks") {
		t.Errorf("got %+v", last)
	}
}

func TestAllRefusalsAreListed(t *testing.T) {
	const schema = `create table t (id int primary key, n int, p point);
create table c (id int references t on delete cascade);
create trigger g after delete on c for each row execute function f();`
	_, err := New(Options{Schema: File{Name: "d", Text: schema}, Scripts: []File{
		{"a", "select foo(n) as x, p from t \\gset\n\\shell ls\ndelete from t where id = :x;", 1},
		{"b", "select ifnull(n, 0) from t;\nselect foo(1);", 1},
	}})
	failed, ok := errors.AsType[*loadError](err)
	if !ok {
		t.Fatalf("got %v", err)
	}
	const common = `unsupported features (see docs/reference/sql.md):
  type point
      d:1:46
  function foo
      a:1:8, b:2:8
  \shell
      a:2:1`
	for protocol, want := range map[string]string{
		"innodb": "3 " + common,
		"2pl": "5 " + common + `
  trigger g on c (line 3), fired by DELETE on t through foreign key c_id_fkey
      a:3:13
  under postgres, function ifnull
      b:1:8`,
	} {
		if got := failed.Under(protocol).Error(); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", protocol, got, want)
		}
	}
}

func TestCuresLeaveUnionsAlone(t *testing.T) {
	w := bankWorkload(t, "create table t (id int primary key, n int); insert into t values (1, 0), (2, 0)",
		"begin; select n from t where id = 1 union select n from t where id = 2 order by 1 limit 1 \\gset\nupdate t set n = :n + 1 where id = 1; commit;")
	for _, protocol := range []string{"postgres", "innodb"} {
		cures, _ := w.ReviewCures(protocol)
		for _, c := range cures {
			if text := c.Scripts[0].Text; !strings.Contains(text, "order by 1 limit 1 \\gset\nupdate t set n = :n + 1") {
				t.Errorf("%s: %s:\n%s", protocol, c.Name, text)
			}
		}
		if len(cures) == 0 {
			t.Errorf("%s: no fix, not even a stricter isolation level", protocol)
		}
	}
}

func TestSchemaWithManyRefusalsIsNotReadToItsEnd(t *testing.T) {
	schema := strings.Repeat("listen x;\n", 1000) + "create table t (p point);"
	_, err := New(Options{Schema: File{Name: "d", Text: schema}, Scripts: []File{{"a", "select 1;", 1}}})
	if err == nil || strings.Contains(err.Error(), "point") || !strings.Contains(err.Error(), "remaining statements were not checked") {
		t.Errorf("got %v", err)
	}
}
