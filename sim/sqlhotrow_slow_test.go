//go:build slow

package sim_test

import (
	"math"
	"testing"
	"time"

	"interleave/reports"
)

// TestHotRowsAgainstServers compares latencies with those of real servers on two CPUs, in runs of 30 s without fsync:
// PostgreSQL 15 under pgbench, whose waiters race for an updated row, and MariaDB 10.11, whose waiters keep their order.
func TestHotRowsAgainstServers(t *testing.T) {
	withFiles(t, map[string]string{
		"schema.sql": "create table seat (id int primary key, sold int not null); insert into seat values (1, 0), (2, 0), (3, 0);",
		"update.sql": "begin;\nupdate seat set sold = sold + 1 where id = 1;\n\\sleep 20 ms\ncommit;",
		"lock.sql":   "begin;\nselect sold from seat where id = 1 for update;\n\\sleep 20 ms\ncommit;",
		"three.sql": `\set c random(1, 3)
begin;
select sold from seat where id = :c for update;
\sleep 8 ms
update seat set sold = sold + 1 where id = :c;
commit;`,
	})
	for _, c := range []struct {
		protocol, script, clients string
		throughput, p50           float64    // in txn/s and ms
		p99                       [2]float64 // the lowest and the highest measurement
	}{
		{"postgres", "update.sql", "16", 48.0, 229, [2]float64{1395, 1395}},
		{"postgres", "update.sql", "4", 48.4, 82, [2]float64{165, 165}},
		{"postgres", "three.sql", "48", 326, 53, [2]float64{1000, 2052}}, // on a busy and on an idle machine
		{"postgres", "lock.sql", "16", 48.6, 329, [2]float64{330, 330}},
		{"innodb", "update.sql", "16", 48.6, 328, [2]float64{368, 368}},
		{"innodb", "update.sql", "4", 48.8, 82, [2]float64{89, 89}},
		{"innodb", "three.sql", "48", 332, 113, [2]float64{397, 397}},
		{"innodb", "lock.sql", "16", 48.8, 327, [2]float64{351, 351}},
	} {
		r := runWith(t, "protocol="+c.protocol, "sql="+c.script, "clients="+c.clients, "schema=schema.sql", "replication=none",
			"duration=31s", "warmup=1s")
		p50, p99 := float64(r.Latency.P50NS)/float64(time.Millisecond), float64(r.Latency.P99NS)/float64(time.Millisecond)
		matches := math.Abs(r.Throughput/c.throughput-1) <= 0.05 && math.Abs(p50/c.p50-1) <= 0.25 &&
			p99 >= 0.75*c.p99[0] && p99 <= 1.25*c.p99[1]
		if r.Verdict != reports.VerdictOK || !matches {
			t.Errorf("%+v: %s with %.1f txn/s, p50 %.0f ms and p99 %.0f ms", c, r.Verdict, r.Throughput, p50, p99)
		}
	}
}
