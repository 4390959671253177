package stepwise

import "testing"

// The expected outcomes follow from "Waiting rules" in docs/reference/systems.md. Their sources are those in the
// packages under txnproto/internal/builtin/systems, PostgreSQL's README.tuplock, MySQL's lock0lock.cc, and SQLite's "File Locking And
// Concurrency".
func TestWhoWaitsForWhom(t *testing.T) {
	for _, c := range []struct {
		name, schedule string
		want           map[string]string // by configuration
	}{
		{"a plain read, a holder and a queued writer", "x=1; u1(x) u2(x) r3(x) w1(x=2) c1 w2(x=3) c2 c3", map[string]string{
			"cockroach":                 "T1:x=1 T3:x=2 T2:x=2; T2 for T1 (x), T3 for T1 (x); x=3",
			"cockroach one-phase=false": "T1:x=1 T3:x=2 T2:x=2; T2 for T1 (x), T3 for T1 (x); x=3",
			"tidb":                      "T1:x=1 T3:x=1 T2:x=2; T2 for T1 (x); x=3",
			"spanner":                   "T1:x=1 T3:x=1 T2:x=2; T2 for T1 (x); x=3",
			"postgres":                  "T1:x=1 T3:x=1 T2:x=2; T2 for T1 (x); x=3",
			"innodb server=mysql8":      "T1:x=1 T3:x=1 T2:x=2; T2 for T1 (x); x=3",
		}},
		{"a plain read below the lock", "x=1 y=1; r2(y) u1(x) r2(x) c2 w1(x=2) c1", map[string]string{
			"cockroach max-offset=0s": "T2:y=1 T1:x=1 T2:x=1; x=2, y=1",
		}},
		// T3's read of y pushes T1's write of y, and T1's write of x then moves that lock above T2.
		{"a lock that moves above a waiting read", "x=1 y=1; 0ms: u1(x) 10ms: r2(x) 20ms: r3(y) 30ms: w1(y=2) 40ms: w1(x=2) 50ms: c2 60ms: c3 70ms: c1", map[string]string{
			"cockroach one-phase=false max-offset=0s": "T1:x=1 T3:y=1 T2:x=1; T2 for T1 (x); x=2, y=2",
		}},
		{"a writer after a plain read", "x=1; r1(x) w2(x=2) c2 c1", map[string]string{
			"cockroach": "T1:x=1; x=2", "tidb": "T1:x=1; x=2", "percolator": "T1:x=1; x=2", "spanner": "T1:x=1; x=2",
			"foundationdb": "T1:x=1; x=2", "etcd": "T1:x=1; x=2", "postgres": "T1:x=1; x=2", "innodb": "T1:x=1; x=2",
			"sqlite journal_mode=wal": "T1:x=1; x=2",
			"sqlite":                  "T1:x=1; T2 for T1 (x); x=2",
		}},
		{"a writer after the read of a read-write transaction", "x=1 y=1; r1(x) w2(x=2) c2 w1(y=2) c1", map[string]string{
			"spanner": "T1:x=1; T2 for T1 (x); x=2, y=2",
		}},
		// T2 is older than T3, but asks later. The order of the reads is that of the grants.
		{"the order of waiting writers", "x=1 y=1; r1(y) r2(y) r3(y) u1(x) u3(x) u2(x) c1 c2 c3", map[string]string{
			"tidb":      "T1:y=1 T2:y=1 T3:y=1 T1:x=1 T2:x=1 T3:x=1; T3 for T1 (x), T2 for T1, T3 (x); x=1, y=1",
			"spanner":   "T1:y=1 T2:y=1 T3:y=1 T1:x=1 T2:x=1 T3:x=1; T3 for T1 (x), T2 for T1 (x); x=1, y=1",
			"cockroach": "T1:y=1 T2:y=1 T3:y=1 T1:x=1 T3:x=1 T2:x=1; T3 for T1 (x), T2 for T1 (x), T2 for T3 (x); x=1, y=1",
			"postgres":  "T1:y=1 T2:y=1 T3:y=1 T1:x=1 T3:x=1 T2:x=1; T3 for T1 (x), T2 for T1, T3 (x); x=1, y=1",
			"innodb":    "T1:y=1 T2:y=1 T3:y=1 T1:x=1 T3:x=1 T2:x=1; T3 for T1 (x), T2 for T1, T3 (x); x=1, y=1",
		}},
		// T3 waits for T2 only once T2 has overtaken it, and the detector must see that edge.
		{"a deadlock with an overtaken waiter", "x=1 y=1; b1 b2 b3 u1(x) u3(y) u3(x) u2(x) c1 u2(y) c2 c3", map[string]string{
			"tidb": "T1:x=1 T3:y=1 T2:x=1 T2:y=1; T3 for T1 (x), T2 for T1, T3 (x), T2 for T3 (y); T3 aborts (deadlock); x=1, y=1",
		}},
	} {
		for configuration, want := range c.want {
			if r := runSystem(t, configuration, c.schedule, Options{}); summarize(r) != want {
				t.Errorf("%s under %s:\n got %s\nwant %s", c.name, configuration, summarize(r), want)
			}
		}
	}
}
