package sim_test

import (
	"errors"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/reports/finding"
	"interleave/reports/result/note"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

// oneFastServer is one server on which an operation takes 10 µs, and nothing else takes any time.
const oneFastServer = "replication=none shards=1 machines=1 network=0s bandwidth=0 fsync=0s disk-bandwidth=0 cpus=0 " +
	"cpu-op=10us cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s warmup=0s "

// runInMemory executes a run on oneFastServer with further settings, and requires the verdict ok. That verdict
// implies that the cost check passed, and that the latency components sum to the latency.
func runInMemory(t *testing.T, settings string) *reports.Result {
	t.Helper()
	r := runOne(t, specOf(t, strings.Fields(oneFastServer+settings)...)[0])
	mustBeOK(t, r)
	return r
}

func wantNear(t *testing.T, what string, got, want float64) {
	t.Helper()
	if math.Abs(got/want-1) > 0.02 {
		t.Errorf("%s: got %.4g, want %.4g", what, got, want)
	}
}

// The latch on the only row must limit the throughput. Every transaction accesses that row, and holds the latch for
// 20 µs at a time. The table gives the number of times that a transaction takes the latch under each protocol.
func TestLatchLimitsThroughput(t *testing.T) {
	const oneRow = "distribution=uniform keys=1 ops=1 clients=16 latch=20us warmup=5ms requests=1000 "
	for settings, holds := range map[string]float64{
		"protocol=mvto read=1":     1, // the timestamp check
		"protocol=2pl read=1":      2, // lock and release
		"protocol=2pl update=1":    2,
		"protocol=bamboo update=1": 3, // lock, retire and release
	} {
		r := runInMemory(t, oneRow+settings)
		wantNear(t, settings, r.Throughput, 1/(holds*20e-6))
		if _, named := note.Find(r.NoteDetails, finding.LatchSaturated); !named {
			t.Errorf("%s: the notes do not name the latch: %q", settings, r.Notes)
		}
	}
	r := runInMemory(t, oneRow+"protocol=silo read=1")
	if wantNear(t, "invisible reads", r.Throughput, 16/10e-6); !reportsIgnored(r, "latch") {
		t.Errorf("invisible reads: the notes do not say that the latch is unused: %q", r.Notes)
	}
}

// manyAborts has the settings of a run with many aborts and a constant backoff of 100 µs.
const manyAborts = "distribution=uniform keys=40 ops=4 update=1 clients=8 retry=fixed backoff=100us jitter=0 "

// backoffPerAbort returns the mean time between an abort and its retry.
func backoffPerAbort(r *reports.Result) float64 {
	return float64(r.Breakdown[wire.PartBackoff]) / float64(r.AbortedAttempts)
}

// The setting retry-discount must reduce the CPU time of retries only. Under Silo, every attempt runs all four
// operations before it can abort. A first attempt therefore costs 40 µs, and with a discount of 0.75 each retry costs
// 10 µs.
func TestRetryDiscountAppliesOnlyToRetries(t *testing.T) {
	const settings = manyAborts + "protocol=silo update=0 rmw=1 workload-param=writes=atomic per-client=100 retry-discount=0.75"
	r := runInMemory(t, settings)
	wantNear(t, "CPU time", cpuTime(r), float64(r.Committed)*40e3+float64(r.AbortedAttempts)*10e3)
}

func TestRetryBufferKeepsClientsBusy(t *testing.T) {
	const settings = manyAborts + "protocol=silo update=0 rmw=1 workload-param=writes=atomic "
	attemptRate := func(r *reports.Result) float64 {
		return float64(r.FinishedAttempts()) / time.Duration(r.WindowNS).Seconds()
	}
	// The clients must never be idle. While an aborted request waits out its backoff of 100 µs, its client runs other
	// attempts of 40 µs each. The retry is due during the third of those attempts and runs next, so the measured
	// backoff is 120 µs. Too few requests abort in that time to fill a retry buffer of ten.
	r := runInMemory(t, settings+"retry-buffer=10 timer-slack=1ms warmup=5ms requests=1000")
	wantNear(t, "attempts per second", attemptRate(r), 8/40e-6)
	wantNear(t, "backoff", backoffPerAbort(r), 120e3)

	// The retry buffer has room for only two requests and is nearly always full, so the clients sleep. Each backoff
	// must last the configured 10 ms, plus at most the timer slack.
	r = runInMemory(t, settings+"keys=4 retry-buffer=2 backoff=10ms timer-slack=1ms per-client=50")
	if got := backoffPerAbort(r); got < 10e6 || got > 11.1e6 || r.Committed != 400 {
		t.Errorf("full buffer: %d commits and a backoff of %.0f ns, want 400, and 10 ms plus at most the slack", r.Committed, got)
	}
}

// A sensitivity analysis must vary the multicore costs of a run that was converted from a testbed's configuration
// file, because those costs are estimates. The analysis must not vary a cost that the user has set, here timer-slack.
func TestSensitivityTriesMulticoreCosts(t *testing.T) {
	tried := func(s *spec.Spec) (flags []string) {
		runs, err := s.Expand()
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range s.Alternatives(&runs[0]) {
			if slices.Contains([]string{"timer-slack", "retry-buffer", "retry-discount", "latch"}, a.Changes[0].Setting) {
				flags = append(flags, a.Changes[0].Setting+"="+a.Changes[0].Value)
			}
		}
		return flags
	}
	const header = "#define CC_ALG SILO\n#define THREAD_CNT 4\n#define WORKLOAD YCSB\n#define ABORT_PENALTY 100000\n" +
		"#define SYNTH_TABLE_SIZE 1000\n#define ZIPF_THETA 0.6\n#define READ_PERC 0.5\n#define REQ_PER_QUERY 4\n#define MAX_TXN_PER_PART 100\n"
	converted := spec.New()
	if err := errors.Join(converted.Set("timer-slack", "10us"), converted.Load("config.h", []byte(header))); err != nil {
		t.Fatal(err)
	}
	want := []string{"retry-buffer=10", "retry-discount=0", "latch=0s", "latch=200ns", "latch=3.2µs"}
	if got := tried(converted); !slices.Equal(got, want) {
		t.Errorf("converted: got %q, want %q", got, want)
	}
	want = []string{"timer-slack=50µs", "retry-discount=0.65", "latch=1µs"}
	if got := tried(spec.New()); !slices.Equal(got, want) {
		t.Errorf("default cluster: got %q, want %q", got, want)
	}
}
