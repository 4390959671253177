package sessions

import (
	"slices"
	"strings"
	"testing"

	"interleave/txnproto"
	"interleave/workloads/sql"
)

// planCase is a script whose result depends on the plan, unless caveat is empty.
type planCase struct{ name, script, caveat, other string }

func checkPlanCases(t *testing.T, protocol string, cases []planCase) {
	t.Helper()
	p := txnproto.MustProtocol(protocol)
	params, err := txnproto.NewParams(p.Name, p.Params, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		s, err := Parse(c.name, strings.ReplaceAll(c.script, " | ", "\n"))
		if err != nil {
			t.Fatal(err)
		}
		r, err := s.Run(p, params, sql.DialectOf(protocol), s.Orders[0])
		if err != nil {
			t.Fatal(err)
		}
		has := func(all []string, part string) bool {
			return slices.ContainsFunc(all, func(text string) bool { return strings.Contains(text, part) })
		}
		switch {
		case r.Mistake() != nil:
			t.Errorf("%s: %s", c.name, r.Mistake().Error)
		case c.caveat == "" && (r.OtherPlans != nil || slices.ContainsFunc(r.Notes, func(n string) bool { return !strings.HasPrefix(n, "the clock starts") })):
			t.Errorf("%s: got %q and %q, want no caveat", c.name, r.Notes, r.OtherPlans)
		case c.caveat != "" && (!has(r.Notes, c.caveat) || !has(r.OtherPlans, c.other)):
			t.Errorf("%s: got %q and %q, want %q and %q", c.name, r.Notes, r.OtherPlans, c.caveat, c.other)
		}
	}
}

// In the first three cases, the other outcome is that of PostgreSQL 15.
func TestLockOrderCaveat(t *testing.T) {
	const bin = "create table bin (id int primary key, grp int, n int); insert into bin values (1, 7, 0), (2, 7, 0), (3, 7, 0); | "
	crossed := func(statement string) string {
		return "A: begin; update bin set n = 5 where id = 1 | B: begin; " + statement + " | A: update bin set n = 5 where id = 2; commit | B: commit"
	}
	const deadlock = "deadlock (40P01)"
	checkPlanCases(t, "postgres", []planCase{
		{
			"heap order", bin + "update bin set n = 1 where id = 1; analyze bin; | " + crossed("update bin set n = n + 1 where id in (1, 2)"),
			"SELECT … ORDER BY id FOR NO KEY UPDATE", deadlock,
		},
		{
			"bitmap scan", "create table bin (id int primary key, grp int not null, n int not null); create index on bin (grp);" +
				"insert into bin select g, g % 100, 0 from generate_series(1, 1000) g; analyze bin; | " +
				"A: begin; update bin set n = 5 where id = 2 | B: begin; update bin set n = n + 1 where grp in (1, 2) | " +
				"A: update bin set n = 5 where id = 101; commit | B: commit",
			"ORDER BY id", "no statement fails",
		},
		{
			"equal index keys", bin + "create index on bin (grp); create index on bin (n); | B: set enable_seqscan = off; set enable_bitmapscan = off | " +
				"A: update bin set n = 1 where id = 1 | " + crossed("select id from bin where grp = 7 for update"),
			"add ORDER BY id", deadlock,
		},
		{"delete", bin + crossed("delete from bin where id < 3"), "ORDER BY id FOR UPDATE", deadlock},
		{"ties in the order", bin + crossed("select id from bin order by grp for update"), "add id to its ORDER BY", deadlock},
		{"limit", bin + crossed("select id from bin where grp = 7 limit 2 for share"), "add ORDER BY id", deadlock},
		{"join", bin + crossed("update bin b set n = v.n from (values (1, 8), (2, 9)) v (id, n) where b.id = v.id"), "ORDER BY b.id", deadlock},
		{"subquery", bin + crossed("update bin set n = 9 where id in (select id from bin where id < 3 for update)"), "add ORDER BY id", deadlock},
		{"or", bin + "create index on bin (n); | " + crossed("select id from bin where id = 1 or n = 0 for update"), "add ORDER BY id", deadlock},
		{"no key", strings.Replace(bin, " primary key", "", 1) + crossed("update bin set n = 9"), "give the table a primary key", deadlock},
		{
			"upsert", bin + "create table news (id int); insert into news values (1), (2); | " +
				crossed("insert into bin select id, 7, 1 from news on conflict (id) do update set n = 9"),
			"order its query", deadlock,
		},
		{
			"cascade", "create table groups (id int primary key); insert into groups values (7);" +
				strings.Replace(bin, "grp int", "grp int references groups on delete cascade", 1) + crossed("delete from groups where id = 7"),
			"referencing rows of bin", deadlock,
		},
		{
			"middle row first", bin + "A: begin; select id from bin where id in (1, 3) order by id for update | B: update bin set n = 9 where id <= 3 | " +
				"A: update bin set n = 5 where id = 2; commit",
			"ORDER BY id", deadlock,
		},
		{
			"insert", bin + "create table u (id int primary key); | A: begin; insert into u values (1) | B: insert into u select distinct id from bin | " +
				"A: insert into u values (3); rollback",
			"order its query", deadlock,
		},
		{
			"foreign keys", bin + "create table u (id int references bin); | A: begin; select 1 from bin where id = 1 for update | " +
				"B: insert into u select id from bin group by id | A: select 1 from bin where id = 3 for update; commit",
			"order its query", deadlock,
		},
		{
			"advisory locks", bin + "A: begin; select pg_advisory_xact_lock(1) | B: select pg_advisory_xact_lock(id) from bin where id < 3 | " +
				"A: select pg_advisory_xact_lock(2); commit",
			"key of its advisory locks", deadlock,
		},
		{"shifted keys", bin + "A: update bin set id = id + 1", "checks a unique key after each row", "no statement fails"},
		{name: "distant keys", script: bin + "A: update bin set id = id + 10"},
		{name: "ordered", script: bin + crossed("select id from bin where grp = 7 order by id for update")},
		{name: "ordered without ties", script: bin + "update bin set grp = id; | " + crossed("select id from bin order by grp for update")},
		{name: "ordered subquery", script: bin + crossed("update bin set n = 9 where id in (select id from bin order by id for update)")},
		{name: "one matching row", script: bin + crossed("update bin set n = 9 where id < 2")},
		{name: "skip locked", script: bin + crossed("select id from bin where id <> 2 for update skip locked")},
		{name: "only waits", script: bin + "A: begin; update bin set n = 5 | B: update bin set n = n + 1 | A: commit"},
		{name: "other rows", script: bin + crossed("update bin set n = 9 where id <> 2")},
	})
}

// PostgreSQL 15 claims all three rows in the first case, because its statistics say that there is one.
func TestRepeatedSubqueryCaveat(t *testing.T) {
	const (
		mail = "create table mail (id int primary key, owner text, due int not null); insert into mail values (1, null, 1); analyze mail;" +
			"insert into mail values (2, null, 2), (3, null, 3); | A: "
		next    = "(select id from mail where owner is null order by due limit 1 for update skip locked)"
		claim   = "update mail set owner = 'a' "
		caveat  = "can change more rows than its LIMIT"
		differs = "the final state differs"
	)
	checkPlanCases(t, "postgres", []planCase{
		{"in", mail + claim + "where id in " + next + " returning id", caveat, differs},
		{"any", mail + claim + "where id = any " + next, caveat, differs},
		{"from", mail + claim + "from " + next + " n where n.id = mail.id", caveat, differs},
		{"using", mail + "delete from mail using " + next + " n where n.id = mail.id", caveat, differs},
		{"in a WITH query", mail + "with gone as (delete from mail where id in " + next + " returning id) select id from gone", caveat, differs},
		{name: "with", script: mail + "with n as " + next + claim + "where id in (select id from n)"},
		{name: "scalar", script: mail + claim + "where id = " + next},
		{name: "no lock", script: mail + claim + "where id in (select id from mail order by due limit 1)"},
		{name: "no further row", script: mail + claim + "where id in " + strings.Replace(next, "limit 1", "limit 3", 1)},
		{name: "no write", script: mail + "select due from mail where id in " + next},
	})
}

// PostgreSQL 15 fails B's commit in the first two cases.
func TestSmallTableCaveat(t *testing.T) {
	const (
		shift = "create table shift (id int primary key, n int); insert into shift values (1, 0), (2, 0); analyze shift; | "
		apart = "A: begin isolation level serializable | B: begin isolation level serializable | " +
			"A: select n from shift where id = 1 | B: select n from shift where id = 2 | " +
			"A: update shift set n = 1 where id = 1 | B: update shift set n = 1 where id = 2 | A: commit | B: commit"
	)
	checkPlanCases(t, "postgres", []planCase{
		{"small", shift + apart, "small tables (shift)", "B: serialization failure (40001)"},
		{
			"many keys", shift + "insert into shift select i, 0 from generate_series(3, 1000) i; | " +
				strings.NewReplacer("shift where id = 1", "shift where id in (1, 3, 4, 5, 6, 7, 8, 9)",
					"shift where id = 2", "shift where id in (992, 993, 994, 995, 996, 997, 998, 999)", "where id = 2", "where id = 999").Replace(apart),
			"a statement reads much (shift)", "B: serialization failure (40001)",
		},
		{name: "large", script: shift + "insert into shift select i, 0 from generate_series(3, 1000) i; | " + apart},
		{name: "repeatable read", script: shift + strings.ReplaceAll(apart, "serializable", "repeatable read")},
		{name: "scans disabled", script: shift + "A: set enable_seqscan = off | B: set enable_seqscan = off | " + apart},
		{name: "fails anyway", script: shift + strings.Replace(apart, "n = 1 where id = 2", "n = 1 where id = 1", 1)},
		{name: "one writer", script: shift + strings.Replace(apart, "B: update shift set n = 1 where id = 2 | ", "", 1)},
	})
}

// MariaDB 10.11 searches by_day in the first case, so that B waits.
func TestIndexChoiceCaveat(t *testing.T) {
	const (
		sale = "create table sale (id int primary key, shop int, day int, n int); create index by_shop on sale (shop); create index by_day on sale (day);" +
			"insert into sale select i, i % 10, i, 0 from generate_series(1, 500) i; | "
		other = " | B: update sale set n = 2 where id = 12 | A: commit"
	)
	checkPlanCases(t, "innodb", []planCase{
		{"two indexes", sale + "A: begin; update sale set n = 1 where shop = 1 and day between 11 and 12" + other, "may choose by_day", "other statements wait"},
		{name: "forced", script: sale + "A: begin; update sale force index (by_shop) set n = 1 where shop = 1 and day between 11 and 12" + other},
		{name: "no conflict", script: sale + "A: begin; update sale set n = 1 where shop = 1 and day between 21 and 22" + other},
	})
}

// PostgreSQL 15 takes row 2 in the first two cases.
func TestUnorderedLimitCaveat(t *testing.T) {
	const (
		jobs   = "create table jobs (id int primary key, state int); insert into jobs values (1, 0), (2, 0); | "
		moved  = jobs + "A: update jobs set state = 0 where id = 1 | A: "
		caveat = "which rows its LIMIT takes"
	)
	checkPlanCases(t, "postgres", []planCase{
		{"query", moved + "select id from jobs where state = 0 limit 1 for update skip locked", caveat, "other results"},
		{"subquery", moved + "update jobs set state = 1 where id in (select id from jobs where state = 0 limit 1)", caveat, "final state"},
		{"ties", moved + "select id from jobs order by state limit 1", caveat, "other results"},
		{name: "ordered", script: moved + "select id from jobs order by state, id limit 1"},
		{name: "same values", script: moved + "select state from jobs limit 1"},
		{
			name: "only the clock differs", script: "create table jobs (id int primary key, state int, at timestamptz); create index on jobs (state);" +
				"insert into jobs select i, 0, null from generate_series(1, 20) i; | " +
				"A: with j as (select id from jobs where state = 0 limit 1 for update) update jobs set at = clock_timestamp() from j where jobs.id = j.id returning at",
		},
		{name: "not moved", script: jobs + "A: select id from jobs limit 1"},
	})
}
