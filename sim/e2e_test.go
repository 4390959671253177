package sim_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"interleave/internal/testutil/suite"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
	_ "interleave/txnproto/broken"
)

// specOf expands "name=value" settings into runs.
func specOf(t testing.TB, settings ...string) []spec.Run {
	t.Helper()
	return expandWith(t, spec.New(), settings)
}

// specOfAccepting is like specOf, but returns the runs of those of the protocols that accept the settings.
func specOfAccepting(t testing.TB, protocols []string, settings ...string) []spec.Run {
	t.Helper()
	s := spec.New()
	if err := s.SetCandidates(protocols); err != nil {
		t.Fatal(err)
	}
	return expandWith(t, s, settings)
}

func expandWith(t testing.TB, s *spec.Spec, settings []string) []spec.Run {
	t.Helper()
	for _, kv := range settings {
		name, value, _ := strings.Cut(kv, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	if s.Texts("requests") != nil && s.Texts("extend") == nil { // do not extend a run whose length the test has set
		if err := s.Set("extend", "none"); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	return runs
}

// optionsFor gives a short run a short pilot run, because the usual one would take most of its time.
func optionsFor(s spec.Run, o sim.Options) sim.Options {
	if s.PerClient > 0 || 0 < s.Requests && s.Requests <= 1000 || 0 < s.Duration && s.Duration <= 3*time.Second {
		return sim.WithShortPilot(o)
	}
	return o
}

// firstCases returns the first n cases, or all of them under the build tag long.
func firstCases[T any](t *testing.T, n int, cases []T) []T { return suite.Choose(t, cases[:n], cases) }

func runOne(t *testing.T, s spec.Run) *reports.Result {
	t.Helper()
	return runWithOptions(t, s, optionsFor(s, sim.Options{}))
}

func runWithOptions(t *testing.T, spec spec.Run, o sim.Options) *reports.Result {
	t.Helper()
	res, err := sim.Run(context.Background(), spec, o)
	if err != nil {
		t.Fatalf("%s: %v", spec.Command(), err)
	}
	return res
}

// mustBeOK fails the test, with a command that reproduces the run, unless the verdict is ok.
func mustBeOK(t *testing.T, res *reports.Result) {
	t.Helper()
	if res.Verdict != reports.VerdictOK {
		t.Fatalf("verdict %s: %s\nrepeat it: %s", res.Verdict, res.Why, res.Command)
	}
}

// mustRepeat runs s again, and fails the test unless the new result has the same digest as first.
func mustRepeat(t *testing.T, s spec.Run, first *reports.Result) {
	t.Helper()
	if again := runOne(t, s); again.Digest != first.Digest {
		t.Errorf("digests differ: %s and %s\nrepeat it: %s", first.Digest, again.Digest, first.Command)
	}
}

var protocols = []string{"2pl", "2pl-basic", "2pl-nowait", "2pl-ordered", "2pl-timeout", "2pl-waitdie", "2pl-woundwait", "to", "to-thomas", "to-strict", "mvto", "rc", "si", "ssi", "mv2pl", "postgres", "occ", "occ-parallel", "occ-forward", "occ-version", "silo", "tictoc", "calvin", "sqlite", "innodb", "bamboo", "polaris"}

func TestEveryProtocolSatisfiesItsLevel(t *testing.T) {
	protocols := testedProtocols(t)
	workloads := [][]string{
		{"workload=ycsb", "keys=100", "theta=0.9", "distribution=zipfian", "ops=6"},
		{"workload=ycsb", "keys=50", "distribution=uniform", "ops=4", "scan=0.3", "insert=0.2", "update=0.2", "workload-param=delete=0.1", "workload-param=scan-length-max=8"},
		{"workload=bank", "keys=30", "distribution=uniform", "workload-param=audit=0.1"},
		{"workload=bank", "keys=30", "distribution=uniform", "workload-param=access=read"},
	}
	for i, w := range workloads {
		for j, replication := range []string{"none", "quorum", "raft"} {
			for k, protocol := range protocols {
				if !suite.Samples(t, 4, i, j, k) {
					continue
				}
				t.Run(fmt.Sprintf("%s/%s/%d", protocol, replication, i), func(t *testing.T) {
					requests := suite.Choose(t, "120", "600")
					if replication == "raft" {
						requests = suite.Choose(t, "60", "150")
					}
					spec := specOf(t, append([]string{"protocol=" + protocol, "replication=" + replication, "clients=12", "requests=" + requests, "warmup=10ms"}, w...)...)[0]
					first := runOne(t, spec)
					if (protocol == "rc" || protocol == "postgres") && strings.HasSuffix(w[len(w)-1], "access=read") {
						// Read committed does not prevent lost updates when a transaction reads a balance
						// and then writes it.
						if first.Verdict != reports.VerdictInvariant || fmt.Sprint(first.Isolation.Found) != "read-committed" {
							t.Fatalf("verdict %s (%s), found %v; want lost updates", first.Verdict, first.Why, first.Isolation.Found)
						}
					} else {
						mustBeOK(t, first)
					}
					if first.Committed == 0 {
						t.Fatal("nothing was committed")
					}
					if w[0] == "workload=ycsb" { // TestCrashesLoseNothing already checks that the bank workload is deterministic
						mustRepeat(t, spec, first)
					}
				})
			}
		}
	}
}

// Under SQLite in WAL mode, a reader keeps the snapshot of its first read, during concurrent commits and
// across leader changes.
func TestWALReadersKeepTheirSnapshots(t *testing.T) {
	for _, s := range [][]string{
		{"replication=quorum", "shards=1", "workload-param=classes=reader:1:ops=40,read=1;writer:1:ops=2,rmw=1"},
		{"replication=raft", "shards=3", "ops=4", "crash=n1@50ms+50ms,n2@150ms+50ms"},
	} {
		mustBeOK(t, runOne(t, specOf(t, append(s, "protocol=sqlite", "param=sqlite.journal_mode=wal", "keys=60", "distribution=uniform", "clients=12", "requests=600")...)[0]))
	}
}

func TestBrokenIsolationIsExplained(t *testing.T) {
	r := runFaulty(t, "protocol=broken-2pl-early-release replication=quorum distribution=uniform keys=10 clients=12 ops=4 requests=200 warmup=0s")
	if r.Verdict != reports.VerdictIsolation || len(r.Isolation.Anomalies) == 0 || len(r.Isolation.Anomalies[0].Cycle) == 0 {
		t.Errorf("verdict %s (%s) with %+v, want a violation with its cycle", r.Verdict, r.Why, r.Isolation)
	}
}

// Each request takes most of a minute, or most of an hour if its program pauses between operations. The
// requests in flight at the end therefore outlast the usual timeouts, but the run must not be reported as
// stalled.
func TestSlowIsNotStalled(t *testing.T) {
	for _, setting := range []string{"loss=0.5", "disk-bandwidth=1kB", "workload-param=op-think=exp:2m"} {
		mustBeOK(t, runOne(t, specOf(t, "protocol=2pl", "replication=quorum", "distribution=uniform", "requests=20", setting)[0]))
	}
}

// All CPU time and all client time must be accounted for exactly, so that the operational laws, such as Little's law,
// hold. The cases include commits and think times that last many times their mean, and leaders that crash with work
// in progress.
func TestTimeIsAccountedFor(t *testing.T) {
	for _, settings := range []string{
		"protocol=2pl replication=quorum keys=1000 ops=1 clients=2 cpu-commit=lognormal:640µs,2 requests=400 seed=13",
		"protocol=2pl replication=none clients=5 think=empirical:1ms*99,10s seed=2",
		"protocol=2pl replication=quorum ops=3 clients=50 think=lognormal:1ms,3",
		"protocol=occ replication=quorum ops=4 keys=50 cpus=1 cpu-op=lognormal:100µs,2.5",
		"protocol=2pl keys=50 ops=4 cpus=1 cpu-op=lognormal:100µs,2 clients=8 crash=n1@150ms+100ms,n2@300ms+100ms",
		"protocol=calvin logic=client ops=4 keys=50 workload-param=scan-length-max=5 read=0.5 update=0.4 scan=0.1 crash=n1@150ms+100ms,n2@300ms+100ms",
	} {
		mustBeOK(t, runOne(t, specOf(t, append([]string{"distribution=uniform", "requests=500"}, strings.Fields(settings)...)...)[0]))
	}
}

// A crash that is planned for after the end of a finite workload gets a note.
func TestLateCrashIsNoted(t *testing.T) {
	for crash, late := range map[string]bool{"n1@1m": true, "n1@10ms+1s": false} {
		r := runOne(t, specOf(t, "protocol=2pl", "distribution=uniform", "per-client=5", "crash="+crash)[0])
		mustBeOK(t, r)
		if said := len(r.Notes) > 0 && strings.Contains(r.Notes[0], "crash:n1@1m did not start: it was scheduled 1m after"); said != late {
			t.Errorf("crash=%s: notes %q", crash, r.Notes)
		}
	}
}

// Transfers read balances without locking them, so read committed allows lost updates. The verdict's explanation
// must name the isolation level as the cause of the broken invariant.
func TestBrokenInvariantIsExplained(t *testing.T) {
	r := runWith(t, "protocol=rc", "workload=bank", "workload-param=access=read", "distribution=uniform", "keys=20", "requests=500")
	if r.Verdict != reports.VerdictInvariant || !strings.Contains(r.Why, "rc guarantees only read-committed") {
		t.Errorf("verdict %s: %s", r.Verdict, r.Why)
	}
}

// The cluster has no majority for longer than the stall timeout, during the run or at its end. The run must wait for
// the planned restart of the nodes, and not report a stall.
func TestPlannedRestartIsWaitedFor(t *testing.T) {
	for _, settings := range []string{
		"requests=500 crash=n1@200ms+3m,n2@200ms+3m",
		"duration=1s crash=n1@500ms+3m,n2@500ms+3m",
	} {
		mustBeOK(t, runOne(t, specOf(t, append(strings.Fields(settings), "protocol=2pl", "distribution=uniform", "clients=3", "ops=1", "think=5ms")...)[0]))
	}
}

// The cluster loses its majority permanently, or never elects a leader. In both cases, Run must return a result with
// a verdict rather than an error, so that the run can be compared with other runs.
func TestLeaderlessRunHasAVerdict(t *testing.T) {
	for setting, want := range map[string]string{
		"crash=n1@110ms,n2@120ms": "; s1, s2, s3 without a leader",
		"fsync=1h":                "clients could not start: s1, s2, s3 without a leader after 1m of virtual time",
	} {
		r := runOne(t, specOf(t, "protocol=2pl", "distribution=uniform", "clients=3", setting)[0])
		if r.Verdict != reports.VerdictStalled || !strings.Contains(r.Why, want) {
			t.Errorf("%s: verdict %s: %s", setting, r.Verdict, r.Why)
		}
		if r.Command == "" || len(r.Digest) != 64 {
			t.Errorf("%s: command %q, digest %q", setting, r.Command, r.Digest)
		}
	}
}

// Isolation must hold when transactions contend for a few keys and roll back to savepoints. An undone write must not
// hide the concurrent changes of other transactions to the same row.
func TestSavepointsPreserveIsolation(t *testing.T) {
	for _, protocol := range protocols {
		for seed := range suite.Choose(t, 1, 8) {
			mustBeOK(t, runOne(t, specOf(t, "protocol="+protocol, "replication=none", "distribution=uniform", "keys=3", "ops=3", "clients=4",
				"shards=1", "machines=1", "replicas=1", "workload-param=undo=0.5", "requests=60", "warmup=0s", fmt.Sprint("seed=", seed))[0]))
		}
	}
}

// The result of a run that ends immediately has empty lists, not nil ones.
func TestEmptyRunHasEmptyLists(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=2pl", "replication=none", "distribution=uniform", "duration=1ns", "warmup=0s")[0])
	mustBeOK(t, r)
	if res := r.Resources; res.MessageCount != 0 || res.Messages == nil || len(res.Stations) != 6 {
		t.Errorf("%d messages, %v, %d stations", res.MessageCount, res.Messages, len(res.Stations))
	}
}

// Messages are so slow that a restarted replica lacks more entries than fit in one message. The replica must catch
// up although the client adds no further entries.
func TestRestartedReplicaGetsAll(t *testing.T) {
	for _, seed := range []string{"14", "390294"} {
		mustBeOK(t, runOne(t, specOf(t, "protocol=2pl", "workload=bank", "distribution=uniform", "keys=20", "clients=1", "requests=50", "warmup=10ms",
			"shards=7", "replicas=2", "loss=0.1", "crash=n2@421ms+257ms,n3@266ms+521ms", "seed="+seed)[0]))
	}
}

// Transfers roll back because their accounts are soon empty. A rollback by the program does not count as
// wasted work.
func TestRollingBackIsNoWaste(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=2pl", "replication=quorum", "workload=bank", "workload-param=initial=1", "distribution=uniform", "clients=1", "requests=300")[0])
	mustBeOK(t, r)
	if r.RolledBack == 0 || r.AbortedAttempts != 0 || r.WastedWork != 0 {
		t.Errorf("%d rolled back, %d attempts aborted, wasted work %v", r.RolledBack, r.AbortedAttempts, r.WastedWork)
	}
}

// The run must be reported as a livelock. Two transactions keep blocking each other until both reach the lock timeout.
// The cycle repeats forever, because they begin to wait at the same time, and the jitter of their retries is shorter
// than a message delay.
func TestLivelockIsReported(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=2pl-timeout", "replication=quorum", "network=three-zones", "distribution=zipfian", "keys=50", "shards=2",
		"clients=2", "rate=400", "max-open=50", "retry=fixed", "workload-param=undo=0.2", "warmup=10ms", "requests=200", "cpus=1", "cpu-op=300µs")[0])
	if r.Verdict != reports.VerdictLivelocked || !strings.Contains(r.Why, "attempts were aborted (main reason: lock-timeout)") {
		t.Errorf("verdict %s: %s", r.Verdict, r.Why)
	}
}

// A prepare message may arrive after its attempt has aborted. The CPU time spent on that message must count as wasted
// work.
func TestPrepareOfAbortedAttemptIsWastedWork(t *testing.T) {
	mustBeOK(t, runOne(t, specOf(t, "protocol=occ-forward", "workload=bank", "keys=2", "distribution=uniform", "clients=2", "requests=600", "replication=quorum", "network=five-regions", "nodes=3")[0]))
}

// The operational laws (see reports.Result.Laws) hold even if the clients run out of requests long before the end of
// the window.
func TestLawsHoldForFiniteWorkloads(t *testing.T) {
	for _, setting := range []string{"warmup=10ms", "duration=500ms"} {
		for _, protocol := range []string{"2pl", "calvin"} {
			mustBeOK(t, runOne(t, specOf(t, "protocol="+protocol, "workload=two-transfers", "replication=none", setting)[0]))
		}
	}
}

// A run that is cancelled after its duration has passed, while commits are still in flight, must return ErrInterrupted
// and be reported as cut short.
func TestInterruptedInTheDrain(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	spec := specOf(t, "protocol=2pl", "replication=quorum", "initial-leaders=preset", "distribution=uniform", "duration=200ms")[0]
	res, err := sim.Run(ctx, spec, sim.Options{Progress: func(done, all int64) {
		if done == all {
			cancel()
		}
	}})
	if !errors.Is(err, sim.ErrInterrupted) {
		t.Fatalf("error %v, want %v", err, sim.ErrInterrupted)
	}
	if res.Verdict != reports.VerdictCutShort || !strings.Contains(res.Why, "waiting for in-flight commits") {
		t.Errorf("verdict %s: %s", res.Verdict, res.Why)
	}
}

// A run on Raft is cancelled. Its progress callback must see the real clock, and its data files must be
// removed so that the next run can use the directory.
func TestInterruptedWithDataFiles(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	dir, began := t.TempDir(), time.Now()
	run := specOf(t, "protocol=2pl", "distribution=uniform", "requests=1000000", "data-dir="+dir)[0]
	_, err := sim.Run(ctx, run, sim.Options{Progress: func(int64, int64) {
		if time.Since(began) < 0 {
			t.Error("progress is told in virtual time")
		}
		cancel()
	}})
	if !errors.Is(err, sim.ErrInterrupted) {
		t.Fatalf("error %v, want %v", err, sim.ErrInterrupted)
	}
	if err := spec.CheckOutputFiles(&run); err != nil {
		t.Error(err)
	}
}

// fullDisk is a writer that always fails.
type fullDisk struct{}

func (fullDisk) Write([]byte) (int, error) { return 0, syscall.ENOSPC }

// A run that returns an error removes its data files.
func TestFailedWithDataFiles(t *testing.T) {
	run := specOf(t, "protocol=2pl", "distribution=uniform", "requests=50", "data-dir="+t.TempDir())[0]
	if _, err := sim.Run(context.Background(), run, sim.Options{History: fullDisk{}}); !errors.Is(err, syscall.ENOSPC) {
		t.Fatalf("error %v, want %v", err, syscall.ENOSPC)
	}
	if err := spec.CheckOutputFiles(&run); err != nil {
		t.Error(err)
	}
}

// The blocking ratio (lock waits per operation) must not exceed 1, even in a measurement window in which nearly every
// operation or prepare has waited.
func TestNoMoreWaitsThanOperations(t *testing.T) {
	for _, settings := range [][]string{
		{"protocol=2pl", "clients=100", "replication=quorum", "network=five-regions", "machines=5", "requests=100"},
		{"protocol=2pl-basic", "param=recoverable=true", "replication=quorum", "workload-param=rollback=0.3", "requests=300", "keys=5", "ops=3"},
		{"protocol=calvin", "clients=1", "replication=none", "requests=100"},
		{"protocol=to-strict", "replication=quorum", "requests=300"},
	} {
		r := runOne(t, specOf(t, append([]string{"workload=ycsb", "distribution=uniform", "keys=1", "ops=1", "workload-param=update=1"}, settings...)...)[0])
		mustBeOK(t, r)
		if r.LockWaits == 0 || r.LockWaits > r.Operations || r.BlockingRatio != float64(r.LockWaits)/float64(r.Operations) {
			t.Errorf("%s: %d waits of %d operations, blocking ratio %v", r.Command, r.LockWaits, r.Operations, r.BlockingRatio)
		}
	}
}

// All programs roll back, and no request may be counted as starved although nothing commits.
func TestNoCommitNoStarvation(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=2pl", "replication=quorum", "distribution=uniform", "requests=500", "workload-param=rollback=1")[0])
	mustBeOK(t, r)
	if r.Committed != 0 || r.RolledBack != 500 || r.Unfinished == 0 || r.StarvedCount != 0 {
		t.Errorf("%d committed, %d rolled back, %d unfinished, %d starved", r.Committed, r.RolledBack, r.Unfinished, r.StarvedCount)
	}
	if want := float64(r.AbortedAttempts) / float64(max(r.AbortedAttempts, 1)); r.AbortRatio != want {
		t.Errorf("abort ratio %v with %d aborted of those that did not roll back, want %v", r.AbortRatio, r.AbortedAttempts, want)
	}
	var table strings.Builder
	if err := reports.WriteTable(&table, []*reports.Result{r}, reports.Width); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(table.String(), "2pl committed no request") {
		t.Errorf("the report:\n%s", &table)
	}
}

// Some attempts use the disk before the window opens, and commit inside the window.
func TestUsefulWorkIsPartOfTheUtilization(t *testing.T) {
	for _, protocol := range []string{"2pl", "to", "occ"} {
		r := runWith(t, "protocol="+protocol, "distribution=zipfian", "shards=4", "replicas=1", "machines=1", "requests=400")
		mustBeOK(t, r)
		for _, s := range r.Resources.Stations {
			if s.Useful < 0 || s.Useful > s.Utilisation || s.Utilisation > 1 {
				t.Errorf("%s: %s is busy %v, %v usefully", protocol, s.Name, s.Utilisation, s.Useful)
			}
		}
	}
}

// messages returns the number of messages of a kind that were sent.
func messages(res *reports.Result, kind string) uint64 {
	for _, m := range res.Resources.Messages {
		if m.Kind == kind {
			return m.Count
		}
	}
	return 0
}

// The CPU and disk time of a single client without replication must match values calculated by hand. Constant service
// times make the calculation exact.
func TestSingleClientLatency(t *testing.T) {
	for _, protocol := range protocols {
		t.Run(protocol, func(t *testing.T) {
			spec := specOf(t, "protocol="+protocol, "logic=client", "replication=none", "distribution=zipfian", "theta=1.2", "clients=1", "shards=1", "machines=1", "replicas=1",
				"ops=3", "read=0.5", "update=0.5", "cpu-op=constant:20us", "cpu-commit=constant:30us", "cpu-check=0s", "cpu-message=0s", "cpu-apply=0s", "cpu-step=0s", "fsync=constant:500us", "disk-bandwidth=0", "requests=40", "warmup=0s")[0]
			res := runOne(t, spec)
			mustBeOK(t, res)
			if res.AbortedAttempts != 0 || (res.LockWaits != 0) != (protocol == "calvin") || (res.Breakdown[3] != 0) != (protocol == "calvin") {
				t.Errorf("alone, yet %d aborts, %d waits, and %v of waiting", res.AbortedAttempts, res.LockWaits, time.Duration(res.Breakdown[3]))
			}
			// An idle CPU serves three operations, and a commit if the protocol needs one. A transaction
			// that has written also syncs the log once.
			perRequest := 3 * 20 * time.Microsecond
			commits := time.Duration(messages(res, "commit"))
			if p, _ := txnproto.ProtocolNamed(protocol); (commits < time.Duration(res.Committed)) != (p.Reads != txnproto.ReadsAsked && p.Reads != txnproto.ReadsValidated && p.Reads != txnproto.ReadsTimed) {
				t.Errorf("%d commits of %d requests were asked for", commits, res.Committed)
			}
			if protocol == "calvin" {
				perRequest += 6 * time.Microsecond // the sequencer's thread
			}
			want := time.Duration(res.Committed)*perRequest + commits*30*time.Microsecond
			if got := time.Duration(res.Breakdown[2]); got != want {
				t.Errorf("processor time %v, by hand %v", got, want)
			}
			if disk := time.Duration(res.Breakdown[4]); disk%(500*time.Microsecond) != 0 || disk == 0 {
				t.Errorf("disk time %v is no multiple of a sync", disk)
			}
			for _, p := range []int{1, 5, 6, 7, 8, 9, 10} {
				if res.Breakdown[p] != 0 {
					t.Errorf("part %d of the latency is %v, want nothing", p, res.Breakdown[p])
				}
			}
		})
	}
}

// A single client must never wait or abort because of its own earlier attempts, even if its messages overtake each
// other. The client accesses only a few rows. It rolls back some transactions completely, and others to a savepoint.
func TestSingleClientNeverConflicts(t *testing.T) {
	protocols, requests := testedProtocols(t), suite.Choose[uint64](t, 40, 200)
	for _, protocol := range protocols {
		t.Run(protocol, func(t *testing.T) {
			cases := [][]string{
				{"shards=1", "workload-param=rollback=0.5"},
				{"shards=3", "workload-param=rollback=0.5"},
				{"shards=3", "workload-param=rollback=0.5", "workload-param=undo=0.5", "scan=0.2", "insert=0.2"},
			}
			p, _ := txnproto.ProtocolNamed(protocol)
			if slices.ContainsFunc(p.Params, func(d txnproto.Param) bool { return d.Name == "granularity" }) {
				cases = append(cases,
					[]string{"shards=3", "workload-param=rollback=0.5", "keys=10000", "param=granularity=table"},
					[]string{"shards=3", "workload-param=rollback=0.5", "keys=10000", "param=granularity=auto", "param=escalate-after=1"})
			}
			for _, settings := range cases {
				spec := specOf(t, append([]string{
					"protocol=" + protocol, "replication=quorum", "distribution=uniform", "clients=1", "keys=10", fmt.Sprint("requests=", requests), "warmup=0s",
				}, settings...)...)[0]
				res := runOne(t, spec)
				mustBeOK(t, res)
				waits := uint64(0)
				if protocol == "calvin" {
					waits = requests // every request waits for the end of an epoch
				}
				if res.AbortedAttempts != 0 || res.LockWaits != waits || res.RolledBack == 0 {
					t.Errorf("%v: alone, yet %v aborts and %d waits in %d rollbacks\nrepeat it: %s", settings, res.Aborts, res.LockWaits, res.RolledBack, res.Command)
				}
			}
		})
	}
}

// A lock escalation threshold that is never reached does not change the run.
func TestThresholdOutOfReach(t *testing.T) {
	settings := []string{"protocol=2pl", "replication=quorum", "distribution=uniform", "shards=4", "warmup=0s", "requests=100", "param=granularity=auto"}
	never, far := runOne(t, specOf(t, settings...)[0]), runOne(t, specOf(t, append(settings, "param=escalate-after=1000000")...)[0])
	if never.Digest != far.Digest {
		t.Errorf("%v commits/s without escalation, %v after a million locks", never.Throughput, far.Throughput)
	}
}

// Under 2pl-ordered, the bank workload's audit transaction locks a range in advance. Even then, a single client must
// never wait for its own locks.
func TestSingleClientAfterAnAudit(t *testing.T) {
	res := runOne(t, specOf(t, "protocol=2pl-ordered", "workload=bank", "workload-param=audit=0.3", "keys=10", "distribution=uniform", "clients=1", "requests=400", "replication=quorum")[0])
	mustBeOK(t, res)
	if res.LockWaits != 0 {
		t.Errorf("%d waits\nrepeat it: %s", res.LockWaits, res.Command)
	}
}

func TestTwoTransfers(t *testing.T) {
	res := runOne(t, specOf(t, "protocol=2pl", "workload=two-transfers", "replication=quorum")[0])
	mustBeOK(t, res)
	if res.Committed != 2 || res.Deadlocks != 1 || res.Aborts["deadlock"] != 1 {
		t.Errorf("committed %d, deadlocks %d, aborts %v; want 2, 1 and one victim", res.Committed, res.Deadlocks, res.Aborts)
	}
	res = runOne(t, specOf(t, "protocol=2pl", "workload=two-transfers", "replication=quorum", "param=2pl.detect=off")[0])
	if res.Verdict != reports.VerdictDeadlocked {
		t.Errorf("without detection: verdict %s (%s), want deadlocked", res.Verdict, res.Why)
	}
}

// Nodes crash and restart under hashicorp/raft. The total balance must be preserved, the isolation level
// must hold, the replicas must agree, and no state may leak.
func TestCrashesLoseNothing(t *testing.T) {
	protocols := testedProtocols(t)
	plans := []string{"n1@50ms+100ms", "n2@50ms+300ms,n3@600ms+100ms", "n1@30ms+50ms,n1@400ms+50ms", "n3@60ms"}
	for i, plan := range plans {
		for j, protocol := range protocols {
			if !suite.Samples(t, 4, i, j) {
				continue
			}
			t.Run(fmt.Sprintf("%s/%s", protocol, plan), func(t *testing.T) {
				settings := []string{
					"protocol=" + protocol, "workload=bank", "distribution=uniform", "keys=60", "workload-param=audit=0.05",
					"workload-param=audit-keys=5", "clients=8", "requests=300", "warmup=10ms", "crash=" + plan, fmt.Sprintf("seed=%d", i+1),
					"election-timeout=100ms", "rpc-timeout=20ms",
				}
				// By default, 2pl-basic is not recoverable and loses money in a crash (see
				// TestUnrecoverableLosesMoney).
				if protocol == "2pl-basic" {
					settings = append(settings, "param=2pl-basic.recoverable=true")
				}
				spec := specOf(t, settings...)[0]
				res := runOne(t, spec)
				mustBeOK(t, res)
				if res.Resources.Elections == 0 {
					t.Error("a node crashed, and nobody was elected")
				}
				// Check determinism only for the plan in which two nodes crash and restart.
				if i == 1 {
					mustRepeat(t, spec, res)
				}
			})
		}
	}
}

// testedProtocols returns one protocol of each family, or all of them under the build tag long.
func testedProtocols(t *testing.T) []string {
	return suite.Choose(t, []string{"2pl", "to", "occ", "si", "calvin"}, protocols)
}
