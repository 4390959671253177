//go:build slow

package sim_test

import (
	"slices"
	"strings"
	"testing"

	"interleave/reports"
)

// TestSequentialScansAtSerializable compares the simulator with pgbench on a real, unreplicated PostgreSQL 15. On a
// table of ten rows, the real server commits this script 96 times per second with index scans. After ANALYZE, it
// uses sequential scans, and commits 19 times per second.
func TestSequentialScansAtSerializable(t *testing.T) {
	const script = `\set a random(1, 10)
\set b random(1, 10)
begin isolation level serializable;
select balance from accounts where id = :a;
\sleep 25 ms
update accounts set balance = balance + 1 where id = :b;
\sleep 25 ms
commit;`
	withFiles(t, map[string]string{
		"bank.sql": `create table accounts (id int primary key, balance int not null);
insert into accounts select i, 1000 from generate_series(1, 10 * :scale) i;`,
		"serializable.sql": script,
		"set.sql":          "set enable_indexscan = off;\n" + script,
		"repeatable.sql":   strings.Replace(script, "serializable", "repeatable read", 1),
	})
	for _, c := range []struct {
		settings []string
		rate     float64 // commits per second on the real server; 0 if not compared
		method   string
		warns    bool
	}{
		{[]string{"sql=serializable.sql"}, 96, "index scan", true},
		{[]string{"sql=serializable.sql", "param=enable_indexscan=off"}, 19, "sequential scan", false},
		{[]string{"sql=set.sql"}, 19, "sequential scan", false},
		{[]string{"sql=serializable.sql", "scale=100"}, 0, "index scan", false},
		{[]string{"sql=repeatable.sql"}, 0, "index scan", false},
	} {
		r := runWith(t, append(c.settings, "schema=bank.sql", "protocol=postgres", "clients=16", "replication=none", "requests=300")...)
		if r.Verdict != reports.VerdictOK || c.rate > 0 && (r.Throughput < 0.8*c.rate || r.Throughput > 1.2*c.rate) {
			t.Errorf("%v: %s at %.1f/s, want %.0f/s", c.settings, r.Verdict, r.Throughput, c.rate)
		}
		if warnsOfScans(r) != c.warns {
			t.Errorf("%v: notes %q, want a warning: %v", c.settings, r.Notes, c.warns)
		}
		if len(r.AccessPaths) != 2 || r.AccessPaths[0].Method != c.method || r.AccessPaths[1].Method != c.method {
			t.Errorf("%v: access paths %v, want two of kind %s", c.settings, r.AccessPaths, c.method)
		}
	}
}

func warnsOfScans(r *reports.Result) bool {
	return slices.ContainsFunc(r.Notes, func(n string) bool { return strings.Contains(n, "index scans are assumed") })
}
