package sim_test

import (
	"strings"
	"testing"

	"interleave/reports"
)

// Concurrent clients claim jobs through a non-unique composite index. Inserting into that index must never fail as a
// duplicate. Under every serializable protocol, a scan of a range of the index must be protected against phantoms.
func TestQueueOnACompositeIndex(t *testing.T) {
	withFiles(t, map[string]string{
		"schema.sql": `create table jobs (id bigserial primary key, state text not null);
			create index on jobs (state, id);
			create table runs (id bigserial primary key, job bigint not null);
			insert into jobs (state) select 'ready' from generate_series(1, 20);`,
		"script.sql": `begin;
			select id as job from jobs where state = 'ready' order by id limit 1 \gset
			update jobs set state = 'done' where id = :job;
			insert into runs (job) values (:job);
			insert into jobs (state) values ('ready');
			commit;`,
	})
	for _, run := range specOf(t, "sql=script.sql", "schema=schema.sql", "holds=select count(*) = count(distinct job) from runs",
		"protocol=occ,occ-version,silo,2pl,to,ssi", "clients=4", "warmup=0s", "requests=40") {
		r := runOne(t, run)
		if notes := strings.Join(r.Notes, "\n"); r.Verdict != reports.VerdictOK || strings.Contains(notes, "23505") {
			t.Errorf("%s: verdict %s: %s\n%s", run.Protocol, r.Verdict, r.Why, notes)
		}
	}
}
