package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
)

// jobQueue runs a worker script on a table of 1,000 pending jobs.
func jobQueue(t *testing.T, index, script, holds string, settings ...string) []*reports.Result {
	t.Helper()
	withFiles(t, map[string]string{
		"schema.sql": "create table jobs (id serial primary key, status varchar(9) not null, priority int);\n" + index +
			"\ninsert into jobs (status, priority) select 'pending', i % 3 from generate_series(1, 1000) i;",
		"script.sql": script,
	})
	var results []*reports.Result
	for _, run := range specOf(t, append(settings, "sql=script.sql", "schema=schema.sql", "holds=select "+holds, "warmup=0s", "extend=none")...) {
		r := runOne(t, run)
		mustBeOK(t, r)
		results = append(results, r)
	}
	return results
}

func claimJob(where, order, finish string) string {
	return fmt.Sprintf("begin;\nselect id from jobs where %s order by %s limit 1 for update skip locked \\gset\n%s where id = :id;\ncommit;", where, order, finish)
}

// Each request uses a few operations and rows, however many jobs are waiting or done.
func TestPollingAJobQueueHasConstantCost(t *testing.T) {
	const pending, done = "status = 'pending'", "update jobs set status = 'done'"
	protocols := []string{"2pl", "postgres", "innodb"}
	for i, c := range []struct{ name, index, script string }{
		{"primary key", "", claimJob("true", "id", "delete from jobs")},
		{"descending", "", claimJob("true", "id desc", "delete from jobs")},
		{"descending composite", "create index i on jobs (status, id);", claimJob(pending, "id desc", done)},
		{"nullable column", "create index i on jobs (status, priority, id);", claimJob(pending, "priority, id", done)},
		{"producer", "create index i on jobs (status, id);", "insert into jobs (status) values ('pending');\n" + claimJob(pending, "id", done)},
	} {
		if !suite.Samples(t, 2, i) {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			chosen := suite.Choose(t, protocols[i%len(protocols)], strings.Join(protocols, ","))
			for _, r := range jobQueue(t, c.index, c.script, "true", "protocol="+chosen, "clients=4", "requests=300") {
				if noted := strings.Contains(r.Isolation.Note, "SKIP LOCKED"); noted != strings.Contains(r.Command, "--protocol 2pl") {
					t.Errorf("%s: note %q", r.Command, r.Isolation.Note)
				}
				if !r.Isolation.Exact {
					t.Errorf("the check is not exact: %s", r.Isolation.Note)
				}
				// A request that read all rows, or all deleted rows, would take over 10 ms of CPU time or 15 kB of
				// messages, and so would violate these limits.
				if bytes := float64(r.Resources.MessageBytes) / 300; r.Committed < 300 || r.Throughput < 1000 || bytes > 13_000 {
					t.Errorf("%d commits, %.0f a second, %.0f bytes each\nrepeat it: %s", r.Committed, r.Throughput, bytes, r.Command)
				}
			}
		})
	}
}
