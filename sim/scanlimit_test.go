package sim_test

import (
	"testing"
)

// These protocols predict by reconnaissance which row a scan with LIMIT returns. If another client deletes the
// predicted row, the attempt must restart, and not conclude that the table is empty.
func TestLimitScansUnderContention(t *testing.T) {
	withFiles(t, map[string]string{
		"schema.sql": "create table t (id int primary key);\ncreate table done (n serial primary key);\ninsert into t select i from generate_series(1, 100) i;",
		"pop.sql":    "begin;\ndelete from t where id = (select id from t order by id limit 1);\ninsert into done values (default);\ncommit;",
	})
	for _, run := range specOf(t, "sql=pop.sql", "schema=schema.sql", "holds=select min(id) = 1 + (select count(*) from done) from t",
		"protocol=2pl-ordered,calvin", "shards=1,3", "logic=client,node", "replication=quorum", "clients=4", "warmup=0s", "requests=40") {
		r := runOne(t, run)
		mustBeOK(t, r)
		if r.Committed != 40 || r.AbortedAttempts == 0 {
			t.Errorf("%d commits, %d aborts; want 40 and some\nrepeat it: %s", r.Committed, r.AbortedAttempts, r.Command)
		}
	}
}
