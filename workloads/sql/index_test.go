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
	value := func(column string) string { return pick(append(domains[column], "null")...) }
	bound := func(column string) string {
		switch {
		case column == "d":
			return pick(value("d"), "timestamp '2024-01-05 00:00'", "timestamp '2024-01-05 10:00'")
		case column != "s" && r.IntN(3) == 0:
			return pick("0.5", "1.5", "1.0", "-3000000000", "3000000000", "7")
		default:
			return value(column)
		}
	}
	for _, definition := range indexes {
		var plain, indexed Database
		setup := "create table t (id int primary key, a int, b bigint, s text, n numeric, d date, u int);"
		mustExec(t, &plain, setup)
		mustExec(t, &indexed, setup+"create "+definition)
		for _, id := range r.Perm(60) {
			row := fmt.Sprintf("insert into t values (%d, %s, %s, %s, %s, %s, %s)",
				id-5, value("a"), value("b"), value("s"), value("n"), value("d"), pick("null", fmt.Sprint(id)))
			mustExec(t, &plain, row)
			mustExec(t, &indexed, row)
		}
		columns := strings.Split(strings.Trim(definition[strings.Index(definition, "("):], "()"), ", ")
		for range 150 {
			where, n := "true", r.IntN(len(columns))
			for _, c := range columns[:n] {
				where += " and " + pick(
					fmt.Sprintf("%s in (%s%s)", c, value(c), pick("", ", "+value(c))), c+" is null",
					fmt.Sprintf("(%s = %s or %[1]s is null or %[1]s = %[3]s and id > 9)", c, value(c), value(c)),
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

func TestLabelsKeepOrderWhenTheyRunOut(t *testing.T) {
	var l labels
	r := rand.New(rand.NewPCG(2, 2))
	seen := map[[2]uint64]*label{}
	for range 2000 {
		tuple, s := []Value{IntValue(r.Int64N(30)), IntValue(r.Int64N(30))}, side(r.IntN(3)-1)
		if s != exactly {
			tuple = tuple[:1+r.IntN(2)]
		}
		x := l.of(tuple, s, 64)
		if other := seen[[2]uint64{x.value, x.rank}]; x.side == exactly {
			if other != nil && other != x {
				t.Fatalf("%v and %v have one key", x.tuple, other.tuple)
			}
			seen[[2]uint64{x.value, x.rank}] = x
		}
	}
	previous := uint64(0)
	l.tree.Scan(func(x *label) bool {
		if x.value < previous || x.value >= 64 {
			t.Fatalf("%v has label %d after %d", x.tuple, x.value, previous)
		}
		previous = x.value
		return true
	})
}

func TestLabelsLastForCommonInsertionOrders(t *testing.T) {
	const n = 20_000
	for name, tuple := range map[string]func(i int64) []Value{
		"ascending":    func(i int64) []Value { return []Value{IntValue(i)} },
		"descending":   func(i int64) []Value { return []Value{IntValue(-i)} },
		"lines":        func(i int64) []Value { return []Value{IntValue(i / 10), IntValue(i % 10)} },
		"queues":       func(i int64) []Value { return []Value{IntValue(i % 10), IntValue(i)} },
		"out of order": func(i int64) []Value { return []Value{IntValue(i - i%8 + i*5%8)} },
		"loaded, then appended": func(i int64) []Value {
			if i < n/2 {
				return []Value{IntValue(i / 1000), IntValue(i)}
			}
			return []Value{IntValue(i % 10), IntValue(i)}
		},
	} {
		var l labels
		for i := range int64(n) {
			l.of(tuple(i), exactly, 1<<32)
		}
		if len(l.counts) > 0 {
			t.Errorf("%s: %d labels are shared", name, len(l.counts))
		}
	}
}

func TestScatteredLoadKeepsIndexOrder(t *testing.T) {
	var d Database
	mustExec(t, &d, `create table t (id int primary key, s text, n bigint); create index on t (s, n);
		insert into t select g, 'new', g * 7919 % 10000 from generate_series(1, 10000) g`)
	x := d.engine().ranges[len(d.engine().ranges)-1].index
	if x.ordered() {
		t.Fatal("the load does not exhaust the labels")
	}
	if err := d.FinishSchema(Postgres); err != nil || !x.ordered() {
		t.Fatalf("ordered: %v, error %v", x.ordered(), err)
	}
	got := mustExec(t, &d, "select count(*), sum(n) from t where s = 'new' and n >= 5000")[0]
	if got[0].n != 5000 || Postgres.Text(got[1]) != "37497500" {
		t.Errorf("count and sum of 5000 to 9999: %v", got)
	}
}

func TestLabelsLastBelowTheBoundOfAPoll(t *testing.T) {
	var l labels
	for i := range int64(20_000) {
		if l.of([]Value{IntValue(0), IntValue(i - i%8 + i*5%8)}, exactly, 1<<32); i == 5_000 {
			l.of([]Value{IntValue(0)}, above, 1<<32)
		}
	}
	if len(l.counts) > 0 {
		t.Errorf("%d labels are shared", len(l.counts))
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
		store := struct{ Store }{&d.engine().rows} // not the schema's store, so that paths are planned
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
