//go:build slow

package sim_test

import (
	"strconv"
	"testing"

	"interleave/reports"
)

// TestPostgresFindsEveryDeadlock mixes all kinds of waits on three rows. Each wait is checked for deadlock only
// once. If the central detector missed an edge of the waits-for graph, the run would therefore stay deadlocked.
// The attempts are limited, because retries that take FOR SHARE can otherwise starve an update for ever. That ends no wait.
func TestPostgresFindsEveryDeadlock(t *testing.T) {
	withFiles(t, map[string]string{
		"schema.sql": "create table t (id int primary key, v int); insert into t values (0, 0), (1, 0), (2, 0);",
		"mix.sql": `\set k random(0, 2)
\set j random(0, 2)
\set c random(0, 9)
begin;
\if :c = 0
lock t in share mode;
\elif :c = 1
select pg_advisory_xact_lock(:k);
\elif :c < 4
select pg_advisory_xact_lock_shared(:k);
select v from t where id = :k for share;
select pg_advisory_xact_lock_shared(:j);
\elif :c = 4
select v from t where id = :j for key share;
savepoint s;
select v from t where id = :k for update;
rollback to s;
\elif :c = 5
delete from t where id = :j;
insert into t values (:j, 0) on conflict do nothing;
\elif :c = 6
select v from t where id = :j for update;
\elif :c = 7
insert into t values (:j, 0) on conflict (id) do update set v = t.v + 1;
\else
update t set v = v + 1 where id = :j;
\endif
update t set v = v + 1 where id = :k;
commit;`,
	})
	for _, shards := range []string{"1", "3"} {
		for seed := 1; seed <= 4; seed++ {
			r := runWith(t, "sql=mix.sql", "schema=schema.sql", "protocol=postgres", "param=deadlock_timeout=3ms", "replication=none",
				"shards="+shards, "clients=40", "requests=1000", "max-attempts=50", "seed="+strconv.Itoa(seed))
			if r.Verdict != reports.VerdictOK {
				t.Errorf("%s shards, seed %d: %s: %s", shards, seed, r.Verdict, r.Why)
			}
		}
	}
}
