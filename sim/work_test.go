package sim_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"interleave/txnproto/engine/wire"
)

// A single client reads 40 rows and commits. The CPU must be charged for the operations, and under occ and silo also
// for the commit. In addition, the CPU must be charged cpu-check for each of 40 locks, validations or timestamp
// comparisons. Snapshot reads need no such checks.
func TestProtocolsPayForTheirWork(t *testing.T) {
	const op, commit, check = 20 * time.Microsecond, 30 * time.Microsecond, 7 * time.Microsecond
	for protocol, want := range map[string]time.Duration{
		"2pl":  40*op + 40*check,
		"occ":  40*op + commit + 40*check,
		"silo": 40*op + commit + 40*check,
		"to":   40*op + 40*check,
		"si":   40 * op,
	} {
		r := runOne(t, specOf(t, "protocol="+protocol, "replication=none", "distribution=uniform", "clients=1", "shards=1", "machines=1",
			"ops=40", "read=1", "update=0", "cpu-op=constant:20us", "cpu-commit=constant:30us", "cpu-check=7us", "cpu-message=0s", "requests=50", "warmup=0s")[0])
		mustBeOK(t, r)
		if got := time.Duration(r.Breakdown[wire.PartCPUService]) / time.Duration(r.Committed); got != want || r.Breakdown[wire.PartCPUQueue] != 0 {
			t.Errorf("%s: a request takes %v of the processor and %d ns of queueing in all, by hand %v and none", protocol, got, r.Breakdown[wire.PartCPUQueue], want)
		}
	}
}

// A message between controllers, here for deadlock detection, must be charged the same CPU time as a commit message.
// The result's total CPU time must include these charges.
func TestDeadlockDetectionIsPaid(t *testing.T) {
	r := runOne(t, specOf(t, "protocol=2pl", "replication=quorum", "distribution=zipfian", "cpu-op=0s", "cpu-check=0s", "cpu-message=0s", "cpu-apply=0s", "cpu-step=0s",
		"cpu-commit=constant:100us", "requests=300", "warmup=0s")[0])
	mustBeOK(t, r)
	sent := messages(r, "control")
	if sent == 0 || sent != r.ProtocolExtra["deadlock-messages"] {
		t.Errorf("%d messages between controllers, %d counted", sent, r.ProtocolExtra["deadlock-messages"])
	}
	served := sent + messages(r, "commit") + messages(r, "prepare") + messages(r, "decide")
	for _, l := range r.Laws {
		if want := float64(served) * 1e5; strings.HasPrefix(l.Name, "processor time") && math.Abs(l.Measured-want) > want/100 {
			t.Errorf("processors are busy for %v ns, by hand %v", l.Measured, want)
		}
	}
}

// Concurrent transactions that do not conflict take as long as a transaction that runs alone. Constant service times
// make many transactions reach their concurrency control checks at the same instant, but each must be charged only
// for its own checks.
func TestChecksAreChargedToTheirTransaction(t *testing.T) {
	for _, protocol := range []string{"2pl", "occ", "silo", "tictoc"} {
		mean := func(clients string) float64 {
			res := runWith(t, "protocol="+protocol, "clients="+clients, "distribution=uniform", "keys=20000000", "requests=300", "warmup=1ms",
				"shards=1", "machines=1", "replication=none", "network=0s", "fsync=0s", "disk-bandwidth=0",
				"cpus=0", "cpu-op=1us", "cpu-commit=1us", "cpu-check=150ns", "think=0s")
			return float64(res.Latency.MeanNS)
		}
		if one, many := mean("1"), mean("64"); many > 1.02*one {
			t.Errorf("%s: a request takes %.0f ns alone, and %.0f ns beside 63 others that it does not meet", protocol, one, many)
		}
	}
}
