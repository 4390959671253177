package sql

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
)

func mustExec(t *testing.T, d *Database, text string) [][]Value {
	t.Helper()
	all, err := d.Exec("test", Source{Text: text}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return all[len(all)-1].Rows
}

// An index changes how rows are found, never which.
func TestIndexesDoNotChangeResults(t *testing.T) {
	indexes := []string{
		"index on t (a)", "index on t (a, b)", "index on t (s, a, b)", "index on t (n)", "index on t (d, a)",
		"unique index on t (a, id)", "unique index on t (s, b, id)", "unique index on t (u)",
	}
	r := rand.New(rand.NewPCG(1, 1))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	domains := map[string][]string{
		"a": {"-2147483648", "-2147483647", "-1", "0", "1", "2", "2147483647"}, "b": {"1", "2", "3", "9000000000000000000"},
		"s": {"''", "'a'", "'ab'", "'b'"}, "n": {"1.0", "1.50", "2"}, "d": {"'2024-01-05'", "'2024-1-6'"},
	}
	text := func(column string) string { return pick(append(domains[column], "null")...) }
	bound := func(column string) string {
		switch {
		case column == "d":
			return pick(text("d"), "timestamp '2024-01-05 00:00'", "timestamp '2024-01-05 10:00'")
		case column != "s" && r.IntN(3) == 0:
			return pick("0.5", "1.5", "1.0", "-3000000000", "3000000000", "7")
		default:
			return text(column)
		}
	}
	for _, definition := range indexes {
		var plain, indexed Database
		setup := "create table t (id int primary key, a int, b bigint, s text, n numeric, d date, u int);"
		mustExec(t, &plain, setup)
		mustExec(t, &indexed, setup+"create "+definition)
		for _, id := range r.Perm(60) {
			row := fmt.Sprintf("insert into t values (%d, %s, %s, %s, %s, %s, %s)",
				id-5, text("a"), text("b"), text("s"), text("n"), text("d"), pick("null", fmt.Sprint(id)))
			mustExec(t, &plain, row)
			mustExec(t, &indexed, row)
		}
		columns := strings.Split(strings.Trim(definition[strings.Index(definition, "("):], "()"), ", ")
		for range 150 {
			where, n := "true", r.IntN(len(columns))
			for _, c := range columns[:n] {
				where += " and " + pick(
					fmt.Sprintf("%s in (%s%s)", c, text(c), pick("", ", "+text(c))), c+" is null",
					fmt.Sprintf("(%s = %s or %[1]s is null or %[1]s = %[3]s and id > 9)", c, text(c), text(c)),
				)
			}
			if r.IntN(6) == 0 {
				where += " and " + columns[n] + " is null"
			}
			for range r.IntN(3) {
				where += fmt.Sprintf(" and %s %s %s", columns[n], pick("=", "<", "<=", ">", ">="), bound(columns[n]))
			}
			order := strings.Join(columns[r.IntN(n+1):], pick(", ", " nulls first, "))
			query := fmt.Sprintf("select id from t where %s order by %s, id%s", where, order, pick("", " limit 3"))
			if want, got := fmt.Sprint(mustExec(t, &plain, query)), fmt.Sprint(mustExec(t, &indexed, query)); got != want {
				t.Errorf("%s: %s\n got %s\nwant %s", definition, query, got, want)
			}
		}
	}
}

func TestScatteredLoadKeepsIndexOrder(t *testing.T) {
	var d Database
	mustExec(t, &d, `create table t (id int primary key, s text, n bigint); create index on t (s, n);
		insert into t select g, 'new', g * 7919 % 10000 from generate_series(1, 10000) g`)
	x := d.engine().Ranges[len(d.engine().Ranges)-1].Index
	if x.Ordered() {
		t.Fatal("the load does not exhaust the labels")
	}
	if err := d.FinishSchema(Postgres); err != nil || !x.Ordered() {
		t.Fatalf("ordered: %v, error %v", x.Ordered(), err)
	}
	got := mustExec(t, &d, "select count(*), sum(n) from t where s = 'new' and n >= 5000")[0]
	if got[0].Int() != 5000 || Postgres.Text(got[1]) != "37497500" {
		t.Errorf("count and sum of 5000 to 9999: %v", got)
	}
}

// InnoDB's locking reads choose their own paths, and can read them backwards.
func TestLockingReadsOfInnoDBFindTheSameRows(t *testing.T) {
	r := rand.New(rand.NewPCG(3, 3))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	for _, rows := range []int{0, 5, 150} {
		var d Database
		d.SetDialect(InnoDB)
		mustExec(t, &d, "create table t (id int primary key, a int, s varchar(5), b int, key (a), key (s, b))")
		for _, id := range r.Perm(3 * rows)[:rows] {
			mustExec(t, &d, fmt.Sprintf("insert into t values (%d, %s, %s, %d)", id-9, pick("null", "1", "2", "70000"), pick("null", "'a'", "'Ab'", "'b'"), id))
		}
		s := d.NewSession(nil)
		s.Dialect = InnoDB
		store := struct{ Store }{&d.engine().Rows} // not the schema's store, so that paths are planned
		for range 300 {
			where := pick("true", "id < 40", "id >= 7 and id <= 90", "a = 2", "a > 1", "a is null", "s = 'a'", "s like 'a%'", "s in ('a', 'b') and b > 20")
			query := pick(
				fmt.Sprintf("select %s(%s) from t where %s", pick("min", "max"), pick("id", "a", "b"), where),
				fmt.Sprintf("select id from t where %s order by %s%s", where, pick("id", "id desc", "a, id", "a desc, id desc", "b desc", "s desc, b desc"), pick("", " limit 3")),
			)
			_, want := s.Ask(store, Source{Text: query}, nil)
			_, got := s.Ask(store, Source{Text: query + pick(" for update", " lock in share mode", " for update skip locked")}, nil)
			if got.Err != nil || want.Err != nil || fmt.Sprint(got.Rows) != fmt.Sprint(want.Rows) {
				t.Errorf("%d rows: %s\n got %v %v\nwant %v %v", rows, query, got.Rows, got.Err, want.Rows, want.Err)
			}
		}
	}
}
