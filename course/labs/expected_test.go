package labs

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

// expected is the outcome of every case, derived from the protocol's rules. scripts/against
// checks the SQL cases on real servers. Do not update an entry just to match the simulator.
//
// Events appear in order:
//
//	B=1:2,3:4       B's query returns the rows (1, 2) and (3, 4)
//	B>A             B waits for A
//	B!40001@commit  B's commit fails with error 40001
//	B:unmatched     B's update changes no row
//	B:open          B's transaction never ends
//	B:no-begin      B commits without having begun a transaction
//	[1:2]           a table's final rows, followed by any anomalies
//
//	r2(x)=T1        T2 reads T1's write; reads of initial values are omitted
//	w1(x)>[T2]      the operation waits for T2
//	T2!deadlock     the protocol aborts T2
//	skip[x]         the Thomas write rule skips a write
//	c1, a1          T1 commits or rolls back
//
// A run has its verdict, its commits, and "aborts" if any attempt aborted. See also claims.
var expected = map[string]map[string]string{
	"anomalies": {
		"dirty read, read committed":           "A=2 B=1 [1:1]",
		"dirty read, repeatable read":          "A=2 B=1 [1:1]",
		"dirty read, serializable":             "A=2 B=1 [1:1]",
		"non-repeatable read, read committed":  "A=1 A=2 [1:2] read skew",
		"non-repeatable read, repeatable read": "A=1 A=1 [1:2]",
		"non-repeatable read, serializable":    "A=1 A=1 [1:2]",
		"phantom, read committed":              "A=1 A=2 [1:1,2:2] phantom",
		"phantom, repeatable read":             "A=1 A=1 [1:1,2:2]",
		"phantom, serializable":                "A=1 A=1 [1:1,2:2]",
		"lost update, read committed":          "A=1 B=1 [1:2] lost update",
		"lost update, repeatable read":         "A=1 B=1 B!40001@update [1:2]",
		"lost update, serializable":            "A=1 B=1 B!40001@update [1:2]",
		"write skew, read committed":           "A=2 B=2 [ann:f,bob:f] write skew",
		"write skew, repeatable read":          "A=2 B=2 [ann:f,bob:f] write skew",
		"write skew, serializable":             "A=2 B=2 B!40001@commit [ann:f,bob:t]",
	},
	"cascading-abort": {
		"T1 commits, basic 2PL":  "r2(x)=T1 c2>[T1] c1 c2",
		"T1 commits, strict 2PL": "r2(x)>[T1] c1 r2(x)=T1 c2",
		"T1 aborts, basic 2PL":   "r2(x)=T1 c2>[T1] a1 T2!cascade",
		"T1 aborts, strict 2PL":  "r2(x)>[T1] a1 c2",
		"chain, basic 2PL":       "r2(x)=T1 r3(z)=T2 a1 T2!cascade T3!cascade",
		"chain, strict 2PL":      "r2(x)>[T1] a1 w2(z)>[T3] c3 c2",
	},
	"commit-wait": {
		"ε = 1 ms":             "ok commits=160",
		"ε = 4 ms":             "ok commits=160",
		"ε = 50 ms":            "ok commits=160",
		"ε = 50 ms, assumed 0": "isolation commits=160",
	},
	"conversion-deadlock": {
		"shared locks":    "c3 w1(x)>[T2] w2(x)>[T1] T2!deadlock c1",
		"exclusive locks": "r3(x)>[T1] u2(x)>[T1 T3] c1 r3(x)=T1 c3 u2(x)=T1 c2",
		"update locks":    "c3 u2(x)>[T1] c1 u2(x)=T1 c2",
	},
	"crash": {
		"transaction, no crash": "ok commits=2",
		"transaction, crash":    "ok commits=1 aborts",
		"autocommit, crash":     "ok commits=1 aborts",
	},
	"dead-coordinator": {
		"dies before prewrite":              "ok commits=2 aborts",
		"dies after prewrite":               "ok commits=2 aborts",
		"dies after primary commit":         "ok commits=2",
		"dies after prewrite, async commit": "ok commits=2",
	},
	"deadlock-prevention": {
		"T1 requests, wait-die":    "w1(x)>[T2] c2 c1",
		"T1 requests, wound-wait":  "T2!wounded c1",
		"T1 requests, detection":   "w1(x)>[T2] c2 c1",
		"T2 requests, wait-die":    "T2!wait-die c1",
		"T2 requests, wound-wait":  "w2(x)>[T1] c1 c2",
		"T2 requests, detection":   "w2(x)>[T1] c1 c2",
		"both request, wait-die":   "w1(y)>[T2] T2!wait-die c1",
		"both request, wound-wait": "T2!wounded c1",
		"both request, detection":  "w1(y)>[T2] w2(x)>[T1] T2!deadlock c1",
	},
	"durability": {
		"0.1 ms fsync, 1 client": "ok commits=500",
		"5 ms fsync, 1 client":   "ok commits=500",
		"5 ms fsync, 50 clients": "ok commits=500",
	},
	"early-release": {
		"read committed": "B=1000 B=2100 [1:900,2:2100] read skew",
		"strict 2PL":     "B=1000 A>B B=2000 [1:900,2:2100]",
	},
	"granularity": {
		"write 4 rows, row locks":   "ok commits=200",
		"write 4 rows, table lock":  "ok commits=200",
		"write 4 rows, escalation":  "ok commits=200",
		"read 100 rows, row locks":  "ok commits=200",
		"read 100 rows, table lock": "ok commits=200",
		"read 100 rows, escalation": "ok commits=200",
	},
	"idempotency-key": {
		"idempotency key": "A!23505@insert A!25P02@update A!25P02@update [ann:4900,bob:1300] [order 17]",
		"no key":          "[ann:4800,bob:1400]",
	},
	"invariant": {
		"wrong amount": "A=5870 [ann:4300,bob:1270,eve:300]",
		"overdraft":    "A!23514@update A=6500 [ann:5000,bob:1200,eve:300]",
	},
	"job-queue": {
		"for update":             "A=1 B>A B=2 C>B C=3 [1:A,2:B,3:C,4:null]",
		"for update skip locked": "A=1 B=2 C=3 [1:A,2:B,3:C,4:null]",
	},
	"last-seat": {
		"read, then write":   "A=1 B=1 [1:0] [ann,bob] lost update",
		"select for update":  "A=1 B>A B=0 [1:0] [ann]",
		"conditional update": "B>A B:unmatched [1:0] [ann]",
	},
	"late-operations": {
		"read after write, basic TO":           "c2 T1!ts-order",
		"read after write, Thomas write rule":  "c2 T1!ts-order",
		"read after write, multiversion TO":    "c2 c1",
		"read after write, OCC":                "c2 r1(x)=T2 T1!validation",
		"write after read, basic TO":           "c2 T1!ts-order",
		"write after read, Thomas write rule":  "c2 T1!ts-order",
		"write after read, multiversion TO":    "c2 T1!ts-order",
		"write after read, OCC":                "c2 c1",
		"write after write, basic TO":          "c2 T1!ts-order",
		"write after write, Thomas write rule": "c2 skip[x] c1",
		"write after write, multiversion TO":   "c2 c1",
		"write after write, OCC":               "c2 c1",
	},
	"lock-queue": {
		"one late reader":  "w3(x)>[T1 T2] r4(x)>[T3] c1 c2 c3 r4(x)=T3 c4",
		"two late readers": "w2(x)>[T1] r3(x)>[T2] r4(x)>[T2] c1 c2 r3(x)=T2 r4(x)=T2 c3 c4",
	},
	"long-transactions": {
		"long reader, MVCC":  "A=1 A=1 [1:5]",
		"long reader, 2PL":   "A=1 B>A A=1 [1:5]",
		"short reader, MVCC": "A=1 A=5 [1:5]",
		"short reader, 2PL":  "A=1 A=5 [1:5]",
		"long writer, MVCC":  "B=1 C>A C!40001@update [1:2]",
		"long writer, 2PL":   "B>A C>A,B B=2 [1:3]",
	},
	"lost-update": {
		"autocommit":              "ok commits=100",
		"read committed":          "ok commits=100",
		"select for update":       "ok commits=100",
		"atomic update":           "ok commits=100",
		"repeatable read":         "ok commits=100 aborts",
		"serializable":            "ok commits=100 aborts",
		"version column":          "ok commits=100 aborts",
		"version column, 10 rows": "ok commits=100 aborts",
	},
	"one-in-stock": {
		"read, then write":   "ok commits=20",
		"conditional update": "ok commits=20",
	},
	"ordered-batches": {
		"locks in key order":  "A=1,2,3 B>A B=2,3 [1:1,2:2,3:2]",
		"B locks row 3 first": "A>B B>A A!40P01@select B=1,3 [1:0,2:0,3:1]",
		"row 7 is missing":    "A=3 [1:0,2:0,3:0]",
	},
	"partition": {
		"follower cut off":               "ok commits=200",
		"leader cut off":                 "ok commits=200 aborts",
		"leader cut off, 400 ms timeout": "ok commits=200 aborts",
		"no majority":                    "ok commits=200 aborts",
	},
	"phantom": {
		"insert 18, read committed":     "A=20 A=18,20 [10,18,20,30] phantom",
		"insert 18, snapshot isolation": "A=20 A=20 [10,18,20,30]",
		"insert 18, next-key locking":   "A=20 B>A A=20 [10,18,20,30]",
		"insert 5, read committed":      "A=20 A=20 [5,10,20,30]",
		"insert 5, snapshot isolation":  "A=20 A=20 [5,10,20,30]",
		"insert 5, next-key locking":    "A=20 A=20 [5,10,20,30]",
	},
	"savepoints": {
		"rollback to savepoint":   "[1]",
		"release, then rollback":  "A!3B001@rollback []",
		"error, then rollback to": "A!23505@insert A!25P02@select [1,2]",
	},
	"side-effects": {
		"8 concurrent clients": "ok commits=40 aborts",
		"1 client":             "ok commits=40",
	},
	"sqlite-modes": {
		"two writers, deferred, rollback journal":  "A=1 B=1 B!SQLITE_BUSY@update [1:2]",
		"two writers, deferred, WAL":               "A=1 B=1 B!SQLITE_BUSY@update [1:2]",
		"two writers, immediate, rollback journal": "B!SQLITE_BUSY@begin [1:3]",
		"two writers, immediate, WAL":              "B!SQLITE_BUSY@begin [1:3]",
		"reader and writer, rollback journal":      "A=1 B!SQLITE_BUSY@commit A=1 B:open [1:1]",
		"reader and writer, WAL":                   "A=1 A=1 [1:2]",
	},
	"two-transfers": {
		"opposite order": "A>B B>A A!40P01@update [1:5300,2:2700]",
		"same order":     "B>A [1:4800,2:3200]",
	},
	"version-column": {
		"version check": "A=10:3 B=10:3 B:unmatched B=8:4 [1:3:5]",
		"no check":      "A=10 B=10 [1:5]",
	},
	"write-skew": {
		"repeatable read":   "A=2 B=2 [ann:f,bob:f] write skew",
		"serializable":      "A=2 B=2 B!40001@commit [ann:f,bob:t]",
		"select for update": "A=ann,bob B>A B=bob [ann:f,bob:t]",
		"counter row":       "B>A B!23514@update B!25P02@update [ann:f,bob:t] [on duty:1]",
	},
}

// claims checks final values, counters and relations between the cases of a lab.
var claims = map[string]func(o []Outcome, claim func(bool, string)){
	"anomalies": func(o []Outcome, claim func(bool, string)) {
		for i := range o {
			claim(o[i].Text == o[i].Measured, o[i].title()+" matches PostgreSQL")
		}
	},
	"cascading-abort": func(o []Outcome, claim func(bool, string)) {
		path := func(i int, want ...string) bool { return slices.Equal(states(o[i].result.schedule, "T2"), want) }
		claim(path(0, "active", "partially committed", "committed"), "T2 commits after T1")
		claim(path(2, "active", "partially committed", "failed", "aborted"), "T2 fails after requesting commit")
		claim(path(4, "active", "failed", "aborted"), "T2 fails while active")
	},
	"commit-wait": func(o []Outcome, claim func(bool, string)) {
		mean := func(i int, counter string) float64 {
			counters := o[i].result.run.ProtocolExtra
			return float64(counters[counter]) / float64(counters["commit-waits"]) / 1e6
		}
		for i, epsilon := range []float64{1, 4, 50} {
			claim(mean(i, "commit-wait-time") >= 2*epsilon, "commit wait is at least 2ε")
		}
		claim(mean(0, "commit-wait-exposed") == 0, "the log write hides a short wait")
		claim(mean(2, "commit-wait-exposed") > 85, "it hides only about 10 ms of a long one")
		latency := func(i int) float64 {
			ms, _ := strconv.ParseFloat(classLatency(&o[i], "writer"), 64)
			return ms
		}
		rest := latency(2) - mean(2, "commit-wait-exposed") - latency(0)
		claim(rest > -1 && rest < 10, "the excess, and lock waits behind it, delay a write")
		claim(runAnomalies(o[3].result.run) == "G-realtime", "with too short a wait, only real-time order is violated")
	},
	"crash": func(o []Outcome, claim func(bool, string)) {
		claim(shown(&o[0]) == "3000:2000:5000" && len(o[0].result.log) == 2, "both transfers are logged")
		claim(shown(&o[1]) == "4000:1000:5000" && len(o[1].result.log) == 1, "only the committed transfer is recovered")
		claim(shown(&o[2]) == "3000:1000:4000" && len(o[2].result.log) == 3, "autocommit recovers half a transfer")
	},
	"durability": func(o []Outcome, claim func(bool, string)) {
		fast, slow, group := o[0].result.run, o[1].result.run, o[2].result.run
		claim(fast.Resources.Fsyncs == 500 && slow.Resources.Fsyncs == 500, "one client needs an fsync per commit")
		claim(slow.Throughput > 150 && slow.Throughput < 200, "a 5 ms fsync allows just under 200 txn/s")
		claim(fast.Throughput > 5*slow.Throughput, "a faster disk raises throughput")
		claim(group.Resources.Fsyncs < 50 && group.Throughput > 10*slow.Throughput, "commits share fsyncs")
		claim(group.Latency.MeanNS > 5e6, "a group commit still waits for the disk")
	},
	"dead-coordinator": func(o []Outcome, claim func(bool, string)) {
		resolved := func(i int, back, forward uint64, fromMS, toMS int64) bool {
			r := o[i].result.run
			return r.ProtocolExtra["locks-rolled-back"] == back && r.ProtocolExtra["locks-rolled-forward"] == forward &&
				fromMS*1e6 <= r.LockWaitNS && r.LockWaitNS <= toMS*1e6
		}
		claim(resolved(0, 0, 0, 0, 0), "reads leave no locks")
		claim(resolved(1, 2, 0, 700, 1000), "both locks are rolled back after the rest of their TTL")
		claim(resolved(2, 0, 1, 1, 100), "the secondary is rolled forward at once")
		claim(resolved(3, 0, 2, 700, 1000), "both locks are rolled forward after the rest of their TTL")
	},
	"partition": func(o []Outcome, claim func(bool, string)) {
		unavailable := func(i int, fromMS, toMS int64) bool {
			ns := o[i].result.run.Availability.UnavailableNS
			return fromMS*1e6 <= ns && ns <= toMS*1e6
		}
		for i := range o {
			claim(shown(&o[i]) == "200", "every increment is applied once")
		}
		claim(unavailable(0, 0, 0), "a follower is not needed")
		claim(unavailable(1, 70, 300), "a new leader serves after 1 to 2 election timeouts")
		claim(unavailable(2, 330, 900), "a longer timeout delays it")
		claim(unavailable(3, 950, 1400), "nothing commits without a majority")
	},
	"granularity": func(o []Outcome, claim func(bool, string)) {
		for i, want := range []uint64{0, 0, 0, 0, 0, 200} {
			claim(o[i].result.run.ProtocolExtra["escalations"] == want, "all long transactions escalate, and no others")
		}
		rate := func(i int) float64 { return o[i].result.run.Throughput }
		claim(o[1].result.run.LockWaits == 199 && 3*rate(1) < min(rate(0), rate(2)), "a table lock serializes writers")
		claim(1.05*rate(3) < rate(5) && rate(5) < rate(4), "readers are faster with fewer locks")
	},
	"long-transactions": func(o []Outcome, claim func(bool, string)) {
		for i, want := range []uint64{4, 0, 1, 0, 1, 0} {
			claim(o[i].result.sessions.OldVersions == want, "only an open snapshot retains a version per update")
		}
	},
	"lost-update": func(o []Outcome, claim func(bool, string)) {
		for i := range o {
			if n, _ := strconv.Atoi(shown(&o[i])); i < 2 {
				claim(n > 0 && n < 50, o[i].Case+" loses most updates")
			} else {
				claim(n == 100, o[i].Case+" loses no update")
			}
		}
		claim(o[7].result.run.AbortedAttempts < o[6].result.run.AbortedAttempts, "more rows mean fewer retries")
	},
	"one-in-stock": func(o []Outcome, claim func(bool, string)) {
		claim(shown(&o[0]) == "0:20", "every customer passes a separate check")
		claim(shown(&o[1]) == "0:1", "one conditional update succeeds")
	},
	"side-effects": func(o []Outcome, claim func(bool, string)) {
		claim(shown(&o[0]) == "40:40" && shown(&o[1]) == "40:40", "the outbox has one email per order")
		claim(o[0].result.run.FinishedAttempts() > 40, "sending directly duplicates emails")
	},
	"write-skew": func(o []Outcome, claim func(bool, string)) {
		claim(o[0].result.sessions.Promised == "snapshot", "write skew occurs under snapshot isolation, not only at a weaker level")
	},
	"invariant":      writes(2, 1),
	"savepoints":     writes(4, 2, 2),
	"sqlite-modes":   writes(1, 1, 2, 2, 1, 1),
	"version-column": writes(2, 2),
}

// writes claims the number of single-row writes in each case. The final state does not reveal
// those that were rolled back or overwritten.
func writes(want ...int) func([]Outcome, func(bool, string)) {
	return func(o []Outcome, claim func(bool, string)) {
		for i := range o {
			n := 0
			for _, e := range o[i].result.sessions.Events {
				if e.Columns == nil && strings.HasSuffix(e.Tag, " 1") {
					n++
				}
			}
			claim(n == want[i], o[i].title()+" writes "+strconv.Itoa(want[i])+" rows")
		}
	}
}

func shown(o *Outcome) string { return encodeRows(o.result.shown.Rows) }

func TestLockMatrix(t *testing.T) {
	want := []string{
		"yes yes yes yes no", // IS
		"yes yes no no no",   // IX
		"yes no yes no no",   // S
		"yes no no no no",    // SIX
		"no no no no no",     // X
	}
	var got []string
	for _, row := range lockMatrix().Rows {
		var cells []string
		for _, cell := range row[1:] {
			cells = append(cells, cell.Text)
		}
		got = append(got, strings.Join(cells, " "))
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
