package sim_test

import (
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
)

// At read committed, an UPDATE reads a row, locks it, and then reads it again. The UPDATE uses the second value, so
// the checker must not report a lost update if the first value was stale. The checker must still report a lost update
// if the UPDATE uses a stale value that an earlier statement read.
func TestRecheckIsNoLostUpdate(t *testing.T) {
	const draw = "\\set a random(1, 3)\n"
	withFiles(t, map[string]string{
		"bank.sql": `create table accounts (id int primary key, owner int, balance int);
insert into accounts select i, i, 100000 from generate_series(1, 3) i;`,
		"key.sql":   draw + "update accounts set balance = balance - 1 where id = :a and balance > 0;",
		"range.sql": draw + "update accounts set balance = balance - 1 where id between :a and :a + 1;",
		"stale.sql": draw + `begin;
select balance from accounts where id = :a \gset
update accounts set balance = :balance - 1 where id = :a and balance > 0;
commit;`,
	})
	for script, serializable := range map[string]bool{"key": true, "range": true, "stale": false} {
		r := runWith(t, "sql="+script+".sql", "schema=bank.sql", "protocol=postgres", "clients=8", "requests=200")
		if r.Verdict != reports.VerdictOK || r.LockWaits == 0 || (len(r.Isolation.Anomalies) == 0) != serializable {
			t.Errorf("%s: %s, %d lock waits, anomalies %v", script, r.Verdict, r.LockWaits, r.Isolation.Anomalies)
		}
	}
}

// TestPostgresRowsUnderLoad runs scripts that change keys, reuse keys and split index pages. Each isolation level
// must pass the isolation check, and the final state must satisfy the constraints.
func TestPostgresRowsUnderLoad(t *testing.T) {
	const draw = "\\set a random(1, 12)\n\\set b random(1, 12)\n\\set k random(100, 100000)\n"
	withFiles(t, map[string]string{
		"schema.sql": `create table t (id int primary key, u int unique, g int, v int);
create index on t (g);
insert into t select i, i, i % 3, 0 from generate_series(1, 8) i;
insert into t select 1000 * i, null, 9, 0 from generate_series(1, 380) i;`,
		"upsert.sql": draw + `begin;
select v from t where u = :b;
insert into t values (:a, :b, 1, 0) on conflict do nothing;
insert into t values (:k, null, 8, 0) on conflict (id) do update set v = t.v + 1;
commit;`,
		"move.sql": draw + `begin;
select count(*) from t where g = :a % 3;
update t set id = :b where id = :a;
update t set v = v + 1 where g = :b % 3;
commit;`,
		"delete.sql": draw + `begin;
select v from t where id = :b for key share;
delete from t where u = :a;
commit;`,
	})
	for i, level := range []string{"read committed", "repeatable read", "serializable"} {
		for j, shards := range []string{"1", "3"} {
			if !suite.Samples(t, 2, i, j) {
				continue
			}
			r := runWith(t, "sql=upsert.sql@2+move.sql+delete.sql", "schema=schema.sql", "protocol=postgres", "shards="+shards,
				"param=default_transaction_isolation="+level, "param=deadlock_timeout=5ms", "clients=6", "warmup=0s", "requests=150")
			if r.Verdict != reports.VerdictOK || r.Committed < 75 {
				t.Errorf("%s on %s shards: %s %s, %d committed", level, shards, r.Verdict, r.Why, r.Committed)
			}
		}
	}
}

// Setting deadlock_timeout with SET in a script has the same effect as the protocol's parameter. Soft deadlocks are
// resolved without an abort.
func TestSessionDeadlockTimeoutInRuns(t *testing.T) {
	const script = `\set k random(0, 1)
begin;
\if random(0, 2) = 0
select pg_advisory_xact_lock(:k);
\else
select pg_advisory_xact_lock_shared(:k);
select v from t where id = :k;
select pg_advisory_xact_lock_shared(1 - :k);
\endif
update t set v = v + 1 where id = :k;
commit;`
	withFiles(t, map[string]string{
		"schema.sql": "create table t (id int primary key, v int); insert into t values (0, 0), (1, 0);",
		"plain.sql":  script,
		"set.sql":    strings.Replace(script, "begin;", "begin;\nset local deadlock_timeout = '10ms';", 1),
	})
	for _, c := range []struct {
		settings []string
		fast     bool
	}{
		{[]string{"sql=plain.sql"}, false},
		{[]string{"sql=plain.sql", "param=deadlock_timeout=10ms"}, true},
		{[]string{"sql=set.sql"}, true},
	} {
		r := runWith(t, append(c.settings, "schema=schema.sql", "protocol=postgres", "shards=1", "clients=8", "requests=200")...)
		if r.Verdict != reports.VerdictOK || r.ProtocolExtra["soft-deadlocks"] == 0 || r.AbortRatio != 0 || (r.Throughput > 100) != c.fast {
			t.Errorf("%v: %s, %.0f/s, abort ratio %v, counters %v", c.settings, r.Verdict, r.Throughput, r.AbortRatio, r.ProtocolExtra)
		}
	}
}
