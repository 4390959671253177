//go:build slow

package cli

import (
	"strings"
	"testing"
)

// Each of these bounds had the wrong verdict when it was judged by one run alone.
func TestVerdictsHoldInOtherRuns(t *testing.T) {
	const crash = "run --protocol occ --distribution uniform --crash n1@500ms+500ms "
	for _, c := range []struct {
		line, bound string
		code        int
		words       string
	}{
		// After 28 s, the value is 5.73 s.
		{"run --protocol 2pl --workload tpcc --rate 1500 --replication quorum", "delivery.p90<5s", exitFailed, "too low: unstable"},
		// Only the first of five seeds meets it.
		{crash + "--clients 8 --duration 4s", "max<1.2s", exitFailed, "follow-up: mean of"},
		{crash + "--clients 8 --duration 4s --seed 1", "max<1.2s", exitOK, "met max"},
		// The first run has too few requests for the percentile, and no deadlock. A run of 20 s has 17.
		{uniformKeys + "--protocol 2pl --ops 4", "p99.99<1s", exitOK, "follow-up: run for"},
		{uniformKeys + "--protocol 2pl --ops 4 --keys 600", "deadlocks=0", exitFailed, "follow-up: run for"},
		// The first run has 3,890/s, and one of 80,000 requests 4,075/s.
		{"run --replication quorum --protocol 2pl --ops 2 --theta 0.9", "throughput>3900", exitOK, "follow-up: run for"},
		// A request of that class takes 357 ms.
		{uniformKeys + "--protocol 2pl --classes short:1000000:ops=2;long:1:ops=2000", "max<50ms", exitInconclusive, "class long never ran"},
	} {
		wantOutput(t, c.line+" --require "+c.bound, c.code, c.words)
	}
}

func TestExerciseWithLockedLengthGetsAVerdict(t *testing.T) {
	const settings = "protocol=occ&distribution=zipfian&theta=1.1&replication=quorum&backoff=5s"
	_, errs, code := command(shared, "", "run", "--link", settings+"&goal=starved<=10%25&free=backoff,mpl")
	if code != exitOK || !strings.Contains(errs, "follow-up: run for") {
		t.Errorf("exit code %d:\n%s", code, errs)
	}
}
