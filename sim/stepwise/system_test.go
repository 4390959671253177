package stepwise

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"interleave/sim/stepwise/tracefmt"
	"interleave/txnproto/schedule"
)

// summarize lists the values that were read, the waits, the aborts and the final values.
func summarize(r *Result) string {
	var reads []string
	for _, s := range r.Steps {
		for _, x := range s.Reads {
			if x.State == stateKnown {
				reads = append(reads, fmt.Sprintf("%v:%s=%d", s.Txn, x.Item, x.Value))
			}
		}
	}
	var parts []string
	for _, part := range []string{strings.Join(reads, " "), r.waitList(), r.abortList(" aborts"), tracefmt.FinalText(r.Final)} {
		if part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, "; ")
}

// The expected outcomes follow from these sources, and not from the models:
//
//	spanner       Google Cloud, "Understanding transactional locking in Cloud Spanner" (lock modes, wound-wait)
//	              and "Use SELECT FOR UPDATE"
//	percolator    Peng and Dabek 2010, figure 6
//	tidb          pingcap/docs, pessimistic-transaction.md
//	cockroach     the Transaction Retry Error Reference
//	foundationdb  the Developer Guide ("Conflict ranges") and Known Limitations
//	etcd          a real server, with which TestSchedulesOnEtcd in tools/measure repeats the comparison
//
// A case with the name of an anomaly, such as P4, was also recorded on real TiDB, CockroachDB or FoundationDB by
// Kleppmann's Hermitage. Its UPDATE is a read for update and a write.
func TestSystemsOnClassicSchedules(t *testing.T) {
	const optimistic = "foundationdb,etcd,etcd client=stm"
	for _, c := range []struct {
		name, schedule string
		want           []string // configurations, and the summary under each of them
	}{
		{"lost update", "x=10; r1(x) r2(x) w1(x=x+1) w2(x=x+2) c1 c2", []string{
			"spanner", "T1:x=10 T2:x=10; T2 aborts (wounded); x=11",
			"percolator", "T1:x=10 T2:x=10; T2 aborts (write-conflict); x=11",
			"tidb", "T1:x=10 T2:x=10; T2 for T1 (x); x=12",
			"cockroach," + optimistic, "T1:x=10 T2:x=10; T2 aborts (validation); x=11",
		}},
		{"lost update, the younger commits first", "x=10; r1(x) r2(x) w1(x=x+1) w2(x=x+2) c2 c1", []string{
			"spanner", "T1:x=10 T2:x=10; T2 for T1 (x); T2 aborts (wounded); x=11",
			"percolator", "T1:x=10 T2:x=10; T1 aborts (write-conflict); x=12",
			optimistic, "T1:x=10 T2:x=10; T1 aborts (validation); x=12",
		}},
		{"P4", "x=10; r1(x) r2(x) u1(x) w1(x=11) u2(x) w2(x=11) c1 c2", []string{
			"tidb", "T1:x=10 T2:x=10 T1:x=10 T2:x=11; T2 for T1 (x); x=11",
			"cockroach,cockroach one-phase=false", "T1:x=10 T2:x=10 T1:x=10; T2 for T1 (x); T2 aborts (write-conflict); x=11",
			"foundationdb", "T1:x=10 T2:x=10 T1:x=10 T2:x=10; T2 aborts (validation); x=11",
		}},
		{"two increments for update", "x=10; u1(x) u2(x) w1(x=x+1) c1 w2(x=x+2) c2", []string{
			"spanner,tidb,cockroach", "T1:x=10 T2:x=11; T2 for T1 (x); x=13",
			"spanner read-for-update=shared", "T1:x=10 T2:x=10; T2 aborts (wounded); x=11",
		}},
		{"G2-item, write skew", "x=1 y=2; r1(x) r1(y) r2(x) r2(y) w1(x=0) w2(y=0) c1 c2", []string{
			"spanner", "T1:x=1 T1:y=2 T2:x=1 T2:y=2; T2 aborts (wounded); x=0, y=2",
			"percolator,tidb", "T1:x=1 T1:y=2 T2:x=1 T2:y=2; x=0, y=0",
			"cockroach," + optimistic, "T1:x=1 T1:y=2 T2:x=1 T2:y=2; T2 aborts (validation); x=0, y=2",
			// This differs from Hermitage, where T2 aborts. Here T1's refresh finds T2's intent.
			"cockroach one-phase=false", "T1:x=1 T1:y=2 T2:x=1 T2:y=2; T1 aborts (validation); x=1, y=0",
		}},
		{"G2, write skew on a range", "r1[a..z] r2[a..z] i1(b=3) i2(c=4) c1 c2", []string{
			"spanner", "T2 aborts (wounded); b=3, c absent",
			"percolator,tidb", "b=3, c=4",
			"cockroach,foundationdb", "T2 aborts (validation); b=3, c absent",
		}},
		{"G2 with two edges", "x=1 y=2; r1[x..y] u2(y) w2(y=y+5) c2 r3[x..y] c3 u1(x) w1(x=0) c1", []string{
			"cockroach,foundationdb", "T1:x=1 T1:y=2 T2:y=2 T3:x=1 T3:y=7 T1:x=1; T1 aborts (validation); x=1, y=7",
		}},
		{"G-single, read skew", "m=1 n=1; r1(m) w2(m=2) w2(n=2) c2 r1(n) c1", []string{
			"spanner,percolator,tidb,cockroach,foundationdb,etcd", "T1:m=1 T1:n=1; m=2, n=2",
			"etcd client=stm", "T1:m=1 T1:n=1; T1 aborts (validation); m=2, n=2",
		}},
		{"read after a commit", "x=1; w1(x=2) c1 r2(x) c2", []string{
			"spanner,percolator,tidb,cockroach," + optimistic, "T2:x=2; x=2",
		}},
		{"read after an uncommitted write", "x=1; w1(x=2) r2(x) c1 c2", []string{
			"spanner,percolator,tidb,cockroach,foundationdb,etcd", "T2:x=1; x=2",
			"cockroach one-phase=false", "T2:x=2; T2 for T1 (x); x=2",
		}},
		{"OTV, a snapshot from the begin or from the first read", "x=1; b1 w2(x=2) c2 r1(x) c1", []string{
			"percolator,tidb", "T1:x=1; x=2",
			optimistic, "T1:x=2; x=2",
		}},
		{"a buffered write takes no read version", "x=1 y=1; w1(y=3) r1(y) w2(x=2) c2 r1(x) c1", []string{
			optimistic, "T1:y=3 T1:x=2; x=2, y=3",
		}},
		{"blind writes", "x=0; w1(x=1) w2(x=2) c1 c2", []string{
			"spanner," + optimistic, "x=2",
			"percolator,tidb pessimistic=false", "T2 aborts (write-conflict); x=1",
			"tidb,cockroach one-phase=false", "T2 for T1 (x); x=2",
		}},
		// TiDB and CockroachDB document only that one of the two aborts.
		{"deadlock", "x=1 y=2; u1(x) u2(y) u2(x) u1(y) c1 c2", []string{
			"spanner", "T1:x=1 T2:y=2 T1:y=2; T2 for T1 (x); T2 aborts (wounded); x=1, y=2",
			"tidb,cockroach", "T1:x=1 T2:y=2 T1:y=2; T2 for T1 (x), T1 for T2 (y); T2 aborts (deadlock); x=1, y=2",
			optimistic, "T1:x=1 T2:y=2 T2:x=1 T1:y=2; x=1, y=2",
		}},
		{"five seconds from the first read", "x=1 y=2; 0s: b1 b2 r1(x) 4s: r2(x) 6s: r1(y) r2(y) c1 c2", []string{
			"foundationdb", "T1:x=1 T2:x=1 T2:y=2; T1 aborts (transaction-too-old); x=1, y=2",
		}},
		{"a lock wait of 50 seconds", "x=1; 0s: u1(x) u2(x) 51s: c1 c2", []string{
			"tidb", "T1:x=1; T2 for T1 (x); T2 aborts (lock-timeout); x=1",
		}},
	} {
		for i := 0; i < len(c.want); i += 2 {
			for configuration := range strings.SplitSeq(c.want[i], ",") {
				if r := runSystem(t, configuration, c.schedule, Options{}); summarize(r) != c.want[i+1] || inconsistency(r) != "" {
					t.Errorf("%s under %s: %s\n got %s\nwant %s\n%s", c.name, configuration, inconsistency(r), summarize(r), c.want[i+1], r.Report())
				}
			}
		}
	}
}

// Whatever the commit checks counts as a read in the explanations, even if the program sees no row.
func TestSystemsExplainHiddenReads(t *testing.T) {
	const checked = "no key that it read has a newer revision|no write to its read set"
	for _, c := range []struct{ configurations, schedule, op, want string }{
		{"etcd,foundationdb", "i1(k=1) c1", "c1", checked},
		{"etcd,foundationdb", "x=1; d1(x) c1 i2(x) c2", "c2", checked},
		{"etcd,foundationdb", "r1[a..c] w1(z) c1", "c1", checked},
		{"etcd,foundationdb", "u1[a..c] w1(z) c1", "c1", checked},
		{"etcd,foundationdb", "u1(x) w1(z) c1", "c1", checked},
		{"etcd,foundationdb", "w1(x) r1[x..x] c1", "c1", checked},
		{"etcd,foundationdb", "x=1; d1(x) c1", "c1", "it has read nothing"},
		{"etcd,foundationdb", "x=1; d1(x) i1(x) c1", "c1", "it has read nothing"},
		{"etcd,etcd client=stm,foundationdb", "i1(k=1) i2(k=2) c1 c2", "c2", "T1 has written k, which T2 read"},
		{"etcd,foundationdb", "x=1; d1(x) c1 i2(x) w3(y) c3 r2(y) c2", "c2", "T3 has written y, which T2 read"},
		{"etcd,foundationdb", "x=1; d1(x) r1[x..z] w2(x) c2 c1", "c1", "T2 has written x, which T1 read"},
		{"etcd,foundationdb", "i1(k) w2(y) c2 r1(y) c1", "r1(y)", "excludes T2's write of y"},
		{"etcd,foundationdb", "r1[a..c] w2(y) c2 r1(y) c1", "r1(y)", "excludes T2's write of y"},
		{"etcd", "a=1 b=1; r1(a) u1[a..b] c1", "u1[a..b]", "at the revision of its first read"},
		{"spanner", "a=1 b=1; w1(a) u1[a..b] c1", "u1[a..b]", "takes an exclusive lock"},
	} {
		for configuration := range strings.SplitSeq(c.configurations, ",") {
			r := runSystem(t, configuration, c.schedule, Options{})
			i := slices.IndexFunc(r.Steps, func(s Step) bool { return s.Op == c.op })
			if !regexp.MustCompile(c.want).MatchString(r.Steps[i].Why) {
				t.Errorf("%s under %s: %s: %q, want %q", c.schedule, configuration, c.op, r.Steps[i].Why, c.want)
			}
		}
	}
	// The range read fixes the revision, although it finds nothing.
	if got := summarize(runSystem(t, "etcd", "y=1; r1[a..c] w2(y=2) c2 r1(y) c1", Options{})); got != "T1:y=1; y=2" {
		t.Errorf("after an empty range: %s", got)
	}
}

func TestFullReplicationIsRefused(t *testing.T) {
	s, _ := schedule.Parse("r1(x) w2(x) c1 c2")
	for _, protocol := range []string{"slog", "detock"} {
		if _, err := Run(protocol, nil, s, Options{}); err == nil || !strings.Contains(err.Error(), "several regions") {
			t.Errorf("%s: got %v, want a refusal", protocol, err)
		}
	}
}
