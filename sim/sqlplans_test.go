package sim_test

import (
	"slices"
	"strings"
	"testing"
)

// A run has a caveat on query plans only if the choice of plan could have affected its transactions.
func TestPlanCaveatsOfRuns(t *testing.T) {
	const (
		group        = "\\set g random(0, 1)\nbegin;\n"
		end          = "\n\\sleep 2 ms\ncommit;"
		serializable = "\\set a random(1, 30)\nbegin isolation level serializable;\n"
		next         = "(select id from items order by id limit 1 for update skip locked)"
		order        = "Their order depends on the query plan"
	)
	for _, c := range []struct{ name, script, clients, caveat string }{
		{"shared rows", group + "update items set n = n + 1 where grp = :g;" + end, "4", order},
		{"one client", group + "update items set n = n + 1 where grp = :g;" + end, "1", ""},
		{"own rows", group + "update items set n = n + 1 where grp = :client_id;" + end, "4", ""},
		{"shared locks", group + "select n from items where grp = :g for share;" + end, "4", ""},
		{"one row", group + "update items set n = n + 1 where id between :g and :g;" + end, "4", ""},
		{"locked in order", group + "select 1 from items where grp = :g order by id for update;\nupdate items set n = 1 where grp = :g;" + end, "4", ""},
		{"under a parent's lock", group + "select 1 from items where id = 30 for update;\nupdate items set n = 1 where grp = :g;" + end, "4", ""},
		{"repeated subquery", "update items set n = n + 1 where id in " + next + ";", "1", "more rows than its LIMIT"},
		{"with", "with next as " + next + " update items set n = n + 1 from next where items.id = next.id;", "4", ""},
		{"small table", serializable + "update items set n = n + 1 where id = :a;" + end, "4", "small tables (items)"},
		{"small table, one client", serializable + "update items set n = n + 1 where id = :a;" + end, "1", ""},
		{"small table, only read", serializable + "select n from items where id = :a;" + end, "4", ""},
	} {
		withFiles(t, map[string]string{
			"script.sql": c.script,
			"schema.sql": `create table items (id int primary key, grp int, n int); create index on items (grp);
insert into items select i, i / 3, 0 from generate_series(0, 30) i;`,
		})
		r := runWith(t, "sql=script.sql", "schema=schema.sql", "protocol=postgres", "clients="+c.clients, "requests=40", "warmup=0s")
		caveats := slices.DeleteFunc(r.Notes, func(n string) bool { return !strings.HasPrefix(n, "caveat: ") })
		if got := strings.Join(caveats, "\n"); r.Committed == 0 || len(caveats) > 1 || (got == "") != (c.caveat == "") || !strings.Contains(got, c.caveat) {
			t.Errorf("%s: %d commits with caveats %q, want %q", c.name, r.Committed, got, c.caveat)
		}
	}
}
