package sim_test

import (
	"testing"
	"time"

	"interleave/reports"
)

// With these settings, a message takes 10 ms and nothing else takes time. The client starts at a random time within
// the first millisecond, so the tests round measured times to a multiple of 5 ms.
const (
	onlyMessageDelays = "replication=raft distribution=uniform warmup=0s clients=1 retry=immediate election-timeout=200ms rpc-timeout=1s " +
		"network=10ms bandwidth=0 fsync=0s cpu-op=0s cpu-commit=0s cpu-check=0s cpu-message=0s cpu-apply=0s cpu-step=0s "
	// In singleReads, a request takes one round trip. The sixth request leaves the client at 100 ms, and would reach
	// the leader at 110 ms.
	singleReads = onlyMessageDelays + "shards=1 ops=1 read=1 duration=1300ms "
)

func millis(ns int64) int {
	return int(time.Duration(ns).Round(5 * time.Millisecond).Milliseconds())
}

func TestGapAfterKillCrashAndPause(t *testing.T) {
	const (
		search, read = 20, 20
		timeout      = 1000 + search + read
	)
	// The longest gap between commits may be 5 ms longer than expected. The gap is rounded to 5 ms,
	// and the reply to a search for the leader can arrive just after a poll of the client's cache.
	check := func(plan string, gap, want int) {
		t.Helper()
		if gap != want && gap != want+5 {
			t.Errorf("%s: longest gap %d ms, want %d", plan, gap, want)
		}
	}
	run := func(plan string) *reports.Result {
		r := runFaulty(t, singleReads+"protocol=2pl fault="+plan)
		mustBeOK(t, r)
		return r
	}
	for plan, want := range map[string]int{
		"crash:n1@105ms": timeout,
		"pause:n1@105ms": timeout,
		// In the next two cases no connection reset reaches the client, so the client waits for its timeout. Either
		// the machine has already crashed when the process is killed, or the network drops the resets.
		"crash:n1@105ms,kill:n1@106ms":           timeout,
		"kill:n1@105ms,one-way:n1/clients@104ms": timeout,
		// The partition drops the connection reset, and heals at 604 ms. The client's next keepalive leaves at 750
		// ms, and the killed node's refusal arrives at 770 ms. The gap began with the last commit, at 100 ms.
		"kill:n1@105ms,partition:n1/clients@104ms+500ms": 770 - 100 + search + read,
	} {
		check(plan, millis(run(plan).LongestWaitNS), want)
	}

	afterCrash := time.Duration(run("crash:n1@105ms").Availability.Failovers[0].ElectedNS)
	// The kill at 105 ms causes a connection reset, which reaches the client at 115 ms. The client then searches for
	// the leader, and repeats the search every 10 ms, a twentieth of the election timeout, until it reaches the new
	// leader. One more search leaves before that answer arrives.
	for _, plan := range []string{"kill:n1@105ms", "pause:n1@104ms,kill:n1@105ms"} {
		r := run(plan)
		elected := time.Duration(r.Availability.Failovers[0].ElectedNS)
		at, searches := 115, 2
		for ; time.Duration(at+10)*time.Millisecond < elected; at += 10 {
			searches++
		}
		check(plan, millis(r.LongestWaitNS), at-100+search+read)
		// The kill causes three connection resets: one to the client and one to each of the other two nodes. Each
		// later message to the dead process causes another reset. The client sends three such messages: the end of the
		// fifth request, the read of the sixth request, and the abort of the sixth request. In addition, the dead
		// process is sent each search for the leader, and the new leader's announcement.
		if got, want := messages(r, "reset"), uint64(3+3+searches+1); got != want || r.AbortedAttempts != 1 {
			t.Errorf("%s: %d resets and %d aborts, want %d and 1", plan, got, r.AbortedAttempts, want)
		}
		if elected != afterCrash {
			t.Errorf("%s: election at %v, want %v as after a crash", plan, elected, afterCrash)
		}
	}
}

// While every node refuses connections, a client tries one node every 50 ms at the default election timeout. That
// makes 20 tries in the second that follows the first connection reset.
func TestRefusedClientDoesNotSpin(t *testing.T) {
	r := runFaulty(t, singleReads+"protocol=2pl logic=node election-timeout=1s duration=1105ms fault=kill:nodes@105ms+1s")
	// At the kill, each of three nodes resets its connections to the client and to the other two nodes. The request
	// that is in flight causes one more reset.
	const atKill = 3*3 + 1
	if got := messages(r, "reset") - atKill; got != 20 {
		t.Errorf("%d refusals, want 20", got)
	}
}

// A connection reset must make a client move its follower reads to another node. The client reads from n1, which is
// killed at 105 ms. When the reset arrives at 115 ms, the client retries at n2.
func TestFollowerReadsAvoidKilledNode(t *testing.T) {
	r := runFaulty(t, singleReads+"protocol=si read-path=follower duration=300ms fault=kill:n1@105ms")
	if got := millis(r.LongestWaitNS); got != 15+20 || r.AbortedAttempts != 1 {
		t.Errorf("longest gap %d ms and %d aborts, want 35 and 1", got, r.AbortedAttempts)
	}
}

// A coordinator must abort as soon as its connection to a participant is reset. The two writes take 40 ms, so the
// participant receives the prepare at 60 ms. The participant is killed at 65 ms. The resulting connection reset
// reaches the coordinator at 75 ms, and the coordinator's abort reaches the client at 85 ms. A crash sends no reset,
// so it causes no early abort.
func TestCoordinatorAbortsOnReset(t *testing.T) {
	const twoWrites = onlyMessageDelays + "protocol=2pl shards=2 ops=2 read=0 update=1 workload-param=txn-shards=2 "
	for settings, want := range map[string]uint64{
		"fault=kill:leader1@65ms duration=84ms":   0,
		"fault=kill:leader1@65ms duration=86ms":   1,
		"fault=crash:leader1@65ms duration=200ms": 0,
	} {
		if got := runFaulty(t, twoWrites+settings).AbortedAttempts; got != want {
			t.Errorf("%s: %d aborts, want %d", settings, got, want)
		}
	}
}
