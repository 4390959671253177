package sim_test

import (
	"math"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto/history"
)

// Scripts of a worker.
const (
	takeOldest  = "insert into inbox (body) values ('m');\ndelete from inbox where id = (select id from inbox order by id limit 1 for update skip locked);"
	peekAndTake = "insert into inbox (body) values ('m');\nselect id from inbox order by id limit 1 \\gset\ndelete from inbox where id = :id;"
	lockAndTake = "insert into inbox (body) values ('m');\nbegin;\nselect id from inbox order by id limit 1 for update \\gset\n" +
		"delete from inbox where id = :id;\ncommit;"
	takeAll     = "insert into inbox (body) values ('m');\ndelete from inbox;"
	markOldest  = "insert into inbox (body) values ('m');\nselect id from inbox where body = 'm' order by id limit 1 \\gset\nupdate inbox set body = 'done' where id = :id;"
	countHotRow = "update counter set n = n + 1 where id = 1;"
)

// Scripts of a second client, which pauses until the run is over.
const (
	pause         = "\n\\sleep 600 s\ncommit;"
	longSnapshot  = "begin;\nset transaction isolation level repeatable read;\nselect count(*) from inbox;" + pause
	defaultReader = "begin;\nselect count(*) from inbox;" + pause
	idleWriter    = "begin;\nupdate counter set n = 1 where id = 2;" + pause
	longStatement = "select pg_sleep(600);"
	idleLocker    = "begin;\nselect n from counter where id = 2 for update;" + pause
	noTransaction = "select count(*) from inbox;\n\\sleep 600 s"
)

// besideOther returns a run in which one client repeats a worker's script, and another runs its own.
func besideOther(t testing.TB, worker, other string, settings ...string) spec.Run {
	t.Helper()
	withFiles(t, map[string]string{
		"schema.sql": "create table inbox (id serial primary key, body varchar(9) not null); create index i on inbox (body, id);\n" +
			"create table counter (id int primary key, n int); insert into counter values (1, 0), (2, 0);",
		"worker.sql": worker,
		"other.sql":  other,
	})
	const common = "sql=worker.sql+other.sql schema=schema.sql dedicated-clients=true clients=2 replication=none fsync=0s warmup=0s extend=none"
	return specOf(t, append(strings.Fields(common), settings...)...)[0]
}

// If every finished job leaves a dead row that all later ones pass, n jobs take n²/2 steps.
func TestDeadRowsAreChargedWhileTheyAreRetained(t *testing.T) {
	const jobs = 300
	for i, c := range []struct {
		name, protocol, worker, other string
		stepsPerRow                   float64
	}{
		{"snapshot", "postgres", takeOldest, longSnapshot, 1},
		{"no snapshot", "postgres", takeOldest, noTransaction, 0},
		{"idle at read committed", "postgres", takeOldest, defaultReader, 0},
		{"transaction ID", "postgres", takeOldest, idleWriter, 1},
		{"row lock", "postgres", takeOldest, idleLocker, 1},
		{"long statement", "postgres", takeOldest, longStatement, 1},
		{"secondary index", "postgres", markOldest, longSnapshot, 1},
		{"sequential scan", "postgres", takeAll, longSnapshot, 1},
		{"sequential scan, no snapshot", "postgres", takeAll, noTransaction, 0},
		{"versions from the oldest", "postgres", countHotRow, longSnapshot, 1.0 / 3},
		{"versions in an upsert", "postgres", "insert into counter values (1, 0) on conflict (id) do update set n = counter.n + 1;", longSnapshot, 1.0 / 3},
		{"versions from the newest", "innodb", countHotRow, defaultReader, 0},
		{"read view", "innodb", peekAndTake, defaultReader, 1},
		{"locked records", "innodb", lockAndTake, defaultReader, 3},
		{"no read view", "innodb", peekAndTake, idleWriter, 0},
		{"snapshot isolation", "si", peekAndTake, defaultReader, 1},
		{"snapshot isolation, no snapshot", "si", peekAndTake, noTransaction, 0},
		{"old pages", "sqlite", peekAndTake, defaultReader, 0},
	} {
		if !suite.Samples(t, 2, i) {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			settings := strings.Fields("requests=300 cpu-op=1ns cpu-commit=0s cpu-check=0s cpu-message=0s cpu-row=100ns cpu-step=100ns")
			if c.protocol == "sqlite" {
				settings = append(settings, "param=journal_mode=wal")
			}
			r := runOne(t, besideOther(t, c.worker, c.other, append(settings, "protocol="+c.protocol)...))
			mustBeOK(t, r)
			if got := cpuTime(r) / 100 / (jobs * jobs / 2); math.Abs(got-c.stepsPerRow) > 0.15 {
				t.Errorf("%.2f steps for each earlier job, want %v\nrepeat it: %s", got, c.stepsPerRow, r.Command)
			}
		})
	}
}

func TestOnlyALongSnapshotSlowsAQueue(t *testing.T) {
	// At 300 µs for a job and 100 ns for a dead row, the first 1,500 jobs take 75 µs longer on average.
	for other, want := range map[string]float64{longSnapshot: 0.81, noTransaction: 1} {
		short := runOne(t, besideOther(t, takeOldest, other, "protocol=postgres", "requests=100"))
		long := runOne(t, besideOther(t, takeOldest, other, "protocol=postgres", "requests=1500"))
		mustBeOK(t, long)
		if got := long.Throughput / short.Throughput; math.Abs(got-want) > 0.04 || !long.Isolation.Exact {
			t.Errorf("the long run has %.2f of the throughput, want %v; isolation: %+v\nrepeat it: %s", got, want, long.Isolation, long.Command)
		}
	}
}

// The history has a read, and the checker an edge, for each tombstone that a scan has returned. If scans returned all
// of them, further jobs would add 1,400 edges each, and memory would be quadratic.
func TestRetainedRowsTakeLinearMemory(t *testing.T) {
	for _, c := range []struct{ worker, other string }{{takeOldest, longSnapshot}, {takeAll, noTransaction}}[:suite.Choose(t, 1, 2)] {
		edges := func(requests string) (n int) {
			run := besideOther(t, c.worker, c.other, "protocol=postgres", requests)
			mustBeOK(t, runWithOptions(t, run, sim.Options{Checked: func(h *history.Result) { n = h.Edges }}))
			return n
		}
		if perJob := (edges("requests=1600") - edges("requests=1200")) / 400; perJob < 1 || perJob > 100 {
			t.Errorf("%q: a further job adds %d edges, want at most 100", c.worker, perJob)
		}
	}
}

// An omitted tombstone can be part of a cycle only with a transaction that began before the deletion and writes.
func TestALongWriterMakesTheCheckInexact(t *testing.T) {
	const longWriter = "begin;\nupdate counter set n = 1 where id = 2;\n\\sleep 450 ms\ncommit;"
	r := runOne(t, besideOther(t, takeOldest, longWriter, "protocol=postgres", "requests=1400"))
	if i := r.Isolation; i.Exact || !strings.Contains(i.Note, "while a writer was running") {
		t.Errorf("the check claims to be exact (%t), with the note %q", i.Exact, i.Note)
	}
}

// BenchmarkLongSnapshot measures a queue whose deleted rows are all retained.
//
//	go test ./sim -run '^$' -bench LongSnapshot -benchtime 3x
func BenchmarkLongSnapshot(b *testing.B) {
	run := besideOther(b, takeOldest, longSnapshot, "protocol=postgres", "requests=10000")
	b.ReportAllocs()
	for b.Loop() {
		if r, err := sim.Run(b.Context(), run, sim.Options{}); err != nil || r.Verdict != reports.VerdictOK {
			b.Fatalf("%s has failed: %v", run.Command(), err)
		}
	}
}
