package sqlgrammar

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/pgplex/pgparser/nodes"
	pg "github.com/pgplex/pgparser/parser"

	"interleave/workloads/sql/sqltext"
)

// portable statements mean the same in all dialects.
var portable = []string{
	"select distinct -1, +a, -1.5, 1e3, 3000000000, true, null, 'it''s', t.*, (a, b), count(*), sum(distinct a) from s.t",
	"select a + b * c - d % 2, -a, a || b from t where not a = 1 or b <> 2 and c != 3 and d is not null or e is true",
	"select a in (1, 2), a not in (select 1), a not like 'x' escape '!', a not between 1 and 2, a > all (select 1), exists (select 1)",
	"select case a when 1 then 2 else 3 end as x, coalesce(a, b) y, nullif(a, b), least(a, b), trim(a), current_date, current_timestamp(3)",
	"select 1 from t x left join u using (a) cross join v join (select 1) as w on true group by a, b having a is distinct from b",
	"with c (n) as (select 1) select * from c order by n desc nulls last, 2 asc limit 1 offset 2 for share of c skip locked",
	"select 1 from t for update nowait",
	"insert into t (a, b) values (1, default), (2, 'x') on conflict (a) where b do update set b = excluded.b where t.a > 0 returning *",
	"insert into t select * from u", "insert into t default values",
	"update t as x set a = x.a + 1, b = default from u where x.a = u.a returning a",
	"delete from t where a = 1",
	"begin", "start transaction isolation level serializable, read only", "commit work", "end", "rollback", "commit and chain",
	"savepoint a", "release savepoint a", "rollback to a",
	"create unique index if not exists i on t (a desc, b) where a is null", "drop table if exists a, s.b",
}

// equivalents pair a dialect's syntax with PostgreSQL's for the same tree.
var equivalents = []struct {
	syntax        sqltext.Syntax
	own, postgres string
}{
	{sqltext.MySQL, "select `A``b` # it's\n from /*!50503 `T` */ /*M!999999\\- x */ /* /* */ limit 1, 2", "select \"a`b\" from \"T\" limit 2 offset 1"},
	{sqltext.MySQL, `select 'a\'\n\%' 'b', "c""", _utf8mb4'd', b'101' from dual lock in share mode`, `select E'a''\n\\%b', 'c"', 'd', 5 for share`},
	{sqltext.MySQL, "select a div b * c, a mod b, !a = b, a && b, a <=> b, a = b like c, a < b = c", "select div(a, b) * c, a % b, (not a) = b, a and b, a is not distinct from b, a = (b like c), (a < b) = c"},
	{sqltext.MySQL, "select now() - interval n + 1 day, extract(DAY from d)", `select now() - mysql_interval(n + 1, 'day'), "extract"('day', d)`},
	{sqltext.MySQL, "insert t set t.a = 1, b = 2", "insert into t (a, b) values (1, 2)"},
	{sqltext.MySQL, "set @@session.tx_isolation = 'READ-COMMITTED'", "set transaction isolation level read committed"},
	{sqltext.MySQL, "SET SESSION AUTOCOMMIT = OFF", "set autocommit = 'off'"},
	{sqltext.SQLite, `select [a b], 'c\', a == b, a is not b, a = b < c, a * b || c`, `select "a b", 'c\', a = b, a is distinct from b, a = (b < c), a * (b || c)`},
	{sqltext.SQLite, "pragma main.journal_mode(WAL)", "set journal_mode = wal"},
}

func checkTree(t *testing.T, syntax sqltext.Syntax, own, postgres string) {
	t.Helper()
	want, err := pg.Parse(postgres)
	if err != nil {
		t.Fatal(postgres, err)
	}
	got, failure := Parse(own, syntax, nil)
	if failure != nil {
		t.Errorf("%s: %+v", own, failure)
		return
	}
	positions := cmpopts.IgnoreTypes(nodes.ParseLoc(0))
	if diff := cmp.Diff(want.Items[0], got.Tree, positions, cmpopts.EquateEmpty()); diff != "" {
		t.Errorf("%s: PostgreSQL's tree (-) and ours (+):\n%s", own, diff)
	}
}

func TestTreesMatchPostgres(t *testing.T) {
	for _, text := range portable {
		checkTree(t, sqltext.MySQL, text, text)
		checkTree(t, sqltext.SQLite, text, text)
	}
	for _, e := range equivalents {
		checkTree(t, e.syntax, e.own, e.postgres)
	}
}

// In each statement, § marks the position of the error.
func TestErrors(t *testing.T) {
	for text, feature := range map[string]string{
		"select 1 from §where": "",
		"select a§::int":       "",
		"select §E'a'":         "",
		"select §'a\\'":        "",
		"select /*! 1§":        "",
		"select §0xg":          "",
		"select 1 §xor 0":      "operator XOR",
		"select §@n":           "a user variable",
		"update a §join b on a.n = b.n set a.n = 1":                 "a multiple-table UPDATE",
		"delete §a from a, b":                                       "a multiple-table DELETE",
		"update t set a = 1, §a = a + 1":                            "assigning a column twice",
		"create table t (a int) engine = §MyISAM":                   "the storage engine MYISAM",
		"create table t (a int, b int §as (a + 1))":                 "a generated column",
		"create definer = `a`@`b` §trigger g":                       "CREATE TRIGGER",
		"create table t (a int) /*!50100 §partition by hash (a) */": "table partitioning",
	} {
		want := &Error{strings.Index(text, "§"), feature}
		if _, got := Parse(strings.Replace(text, "§", "", 1), sqltext.MySQL, nil); !cmp.Equal(got, want) {
			t.Errorf("%s: got %+v, want %+v", text, got, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, text := range portable {
		f.Add(text)
	}
	for _, e := range equivalents {
		f.Add(e.own)
	}
	f.Add("create table t (a int(3) unsigned not null auto_increment, b enum('x'), key k (b(1) desc), foreign key (a) references u (a)) charset = utf8")
	f.Add("insert into t (a) values (0x1) as n (b) on duplicate key update a = values(a) + b")
	f.Add("((select @a, case when b regexp c then 1 end) union all (select rank() over (order by d) from t)) limit 1")
	f.Fuzz(func(t *testing.T, text string) {
		if sqltext.CheckSize(text) != nil {
			return
		}
		for _, syntax := range []sqltext.Syntax{sqltext.MySQL, sqltext.SQLite} {
			s, err := Parse(text, syntax, nil)
			if err == nil && s.Tree == nil || err != nil && (err.At < 0 || err.At > len(text)) {
				t.Errorf("got %+v, %+v", s, err)
			}
			if _, all := Survey(text, syntax, nil); err != nil && err.Feature != "" && (len(all) == 0 || *all[0] != *err) {
				t.Errorf("the survey found %v, want %+v first", all, err)
			}
		}
	})
}
