//go:build slow

package sim_test

import (
	"testing"

	"interleave/reports"
)

// A single client has no conflicts. Under any protocol and number of shards, the client must therefore commit each
// request at the first attempt. LIMIT must select the first matching rows in key order.
func TestLimitScansWithOneClient(t *testing.T) {
	const (
		schema    = "create table t (id int primary key, n int not null);\ninsert into t select i, 0 from generate_series(1, 100) i;"
		markFirst = "update t set n = 1 where id = (select id from t where n = 0 order by id limit 1);\n"
		dropFirst = "delete from t where id = (select id from t order by id limit 1);\n"
	)
	for _, c := range []struct{ name, script, holds string }{
		{"for update", "select id from t order by id limit 1 for update;", "count(*) = 100 from t"},
		{"offset", "update t set n = n + 1 where id = (select id from t order by id limit 1 offset 3);", "sum(n * id) = 80 from t"},
		{"filter", markFirst, "sum(n * id) = 210 from t"},
		{"uneven shards", "delete from t where id = 2;\nupdate t set n = n + 1 where id = (select id from t where id * id > 1 order by id limit 1);", "sum(n * id) = 60 from t"},
		{"own deletes", "begin;\n" + dropFirst + dropFirst + dropFirst + "commit;", "min(id) = 61 from t"},
		{"own insert", "begin;\ninsert into t values (0, 0);\n" + dropFirst + markFirst + "commit;", "sum(n * id) = 210 from t"},
		{"fewer rows than the limit", "update t set n = n + 1 where id = 1 and 100 in (select id from t where id > 98 order by id limit 5);", "sum(n) = 20 from t"},
	} {
		t.Run(c.name, func(t *testing.T) {
			withFiles(t, map[string]string{"schema.sql": schema, "script.sql": c.script})
			for _, run := range specOf(t, "sql=script.sql", "schema=schema.sql", "holds=select "+c.holds, "protocol=2pl-ordered,calvin,2pl,to,occ,si",
				"shards=1,5", "logic=client,node", "replication=quorum", "clients=1", "warmup=0s", "requests=20", "max-attempts=2") {
				r := runOne(t, run)
				if r.Verdict != reports.VerdictOK || r.Committed != 20 || r.AbortedAttempts != 0 {
					t.Errorf("%s, %d shards, logic %s: %d commits, aborts %v, verdict %s; want 20, none, ok",
						run.Protocol, run.Shards, run.Logic, r.Committed, r.Aborts, r.Verdict)
				}
			}
		})
	}
}
