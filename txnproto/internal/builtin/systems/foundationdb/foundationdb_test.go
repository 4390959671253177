package foundationdb_test

import (
	"strings"
	"testing"
	"time"

	"interleave/reports"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto/engine/wire"
)

const (
	delay = 10 * time.Millisecond
	// onlyDelays makes message delays the only cost.
	onlyDelays = " network=10ms bandwidth=0 disk-bandwidth=0 fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s param=read-batch=0s param=commit-batch=0s"
)

// run requires every check to pass, strict serializability among them.
func run(t *testing.T, settings string) *reports.Result {
	t.Helper()
	s := spec.New()
	for setting := range strings.FieldsSeq("protocol=foundationdb warmup=0s " + settings) {
		name, value, _ := strings.Cut(setting, "=")
		if err := s.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	runs, err := s.Expand()
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Run(t.Context(), runs[0], sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict != reports.VerdictOK || r.Committed == 0 {
		t.Fatalf("%s %s, %d commits: %s", r.Verdict, r.Why, r.Committed, r.Command)
	}
	return r
}

func mean(r *reports.Result, p wire.Part) time.Duration {
	return time.Duration(r.Breakdown.Share(p) * float64(r.Latency.MeanNS))
}

// A read version takes two round trips (steps 1 to 3 of the read path), and each read one. A commit takes
// one to the proxy, and the proxy's to the sequencer, the resolvers, the logs and the sequencer again.
func TestUncontended(t *testing.T) {
	for mix, want := range map[string]struct{ start, reads, commit time.Duration }{
		"rmw=1":    {4, 4, 10},
		"read=1":   {4, 4, 0},
		"update=1": {4, 0, 10},
	} {
		r := run(t, "replication=quorum clients=1 requests=3 ops=2 "+mix+onlyDelays)
		for part, delays := range map[wire.Part]time.Duration{wire.PartTimestamp: want.start, wire.PartNetwork: want.reads, wire.PartCommit: want.commit} {
			if got := mean(r, part).Round(time.Millisecond); got != delays*delay {
				t.Errorf("%s: %v is %v, want %d message delays", mix, part, got, delays)
			}
		}
		if got := time.Duration(r.Latency.MaxNS); got != (want.start+want.reads+want.commit)*delay {
			t.Errorf("%s: the latency of %v has other parts", mix, got)
		}
	}
}

// performance.rst gives these ranges for a cluster below 75% load.
func TestPublishedLatencies(t *testing.T) {
	r := run(t, "replication=quorum requests=500 warmup=10ms ops=2 rmw=1")
	if got := mean(r, wire.PartTimestamp); got < 300*time.Microsecond || got > time.Millisecond {
		t.Errorf("start: %v, want 0.3 to 1 ms", got)
	}
	if got := mean(r, wire.PartCommit); got < 1500*time.Microsecond || got > 2500*time.Microsecond {
		t.Errorf("commit: %v, want 1.5 to 2.5 ms", got)
	}
}

func TestFiveSecondLimit(t *testing.T) {
	for think, wantTooOld := range map[string]bool{"write-think=4s": false, "write-think=6s": true} {
		r := run(t, "replication=none clients=8 duration=7s ops=1 read=0.5 rmw=0.5 workload-param=writes=last workload-param="+think)
		if got := r.Aborts["transaction-too-old"] > 0; got != wantTooOld {
			t.Errorf("%s: aborts %v", think, r.Aborts)
		}
	}
}

// The first commit reaches the proxy after 50 ms, and the logs after 100 ms.
const oneCommit = "clients=1 ops=1 update=1 requests=2 rpc-timeout=50ms election-timeout=200ms" + onlyDelays

// The proxy crashes, so the result is unknown. The recovered logs decide it.
func TestUnknownResult(t *testing.T) {
	for fault, wantAborts := range map[string]uint64{
		"crash:service=commit-proxy1@85ms":  1, // before it pushes
		"crash:service=commit-proxy1@105ms": 0, // the logs have the batch
		// The lowest version of the logs is the recovery version.
		"crash:service=commit-proxy1@105ms,one-way:service=commit-proxy1/service=log2@85ms+10ms": 1,
	} {
		r := run(t, oneCommit+" fault="+fault)
		if r.Committed != 2 || r.Aborts["leader-change"] != wantAborts || r.ProtocolExtra["recoveries"] != 1 {
			t.Errorf("%s: %d commits, aborts %v, counters %v; want %d aborts", fault, r.Committed, r.Aborts, r.ProtocolExtra, wantAborts)
		}
	}
}

// The controller replaces a sequencer and a GRV proxy that clients still reach. Writers move to the new
// epoch, and readers would go on reading at the last version of the old one if the logs did not stop them.
func TestOldEpochGivesNoReadVersions(t *testing.T) {
	r := run(t, "clients=4 keys=2 classes=reader:20:ops=1,read=1;writer:1:ops=1,rmw=1 think=10ms duration=600ms rpc-timeout=20ms election-timeout=100ms "+
		"fault=partition:service=sequencer+service=grv-proxy/service=controller@50ms")
	if r.ProtocolExtra["recoveries"] != 1 {
		t.Errorf("counters %v, want one recovery", r.ProtocolExtra)
	}
}

// The shard's log serves in all three epochs, and idle batches keep its stream moving. The shard must still
// learn of the last generation, or the log that has returned keeps its mutations for ever.
func TestReturnedLogIsPopped(t *testing.T) {
	r := run(t, "param=lifetime=100ms workload=smallbank distribution=uniform keys=4 clients=1 think=20ms shards=2 network=three-zones "+
		"fsync=4ms election-timeout=200ms rpc-timeout=40ms duration=600ms seed=3 fault=pause:service=log3@124ms+301ms")
	if r.ProtocolExtra["recoveries"] != 2 {
		t.Errorf("counters %v, want two recoveries", r.ProtocolExtra)
	}
}
