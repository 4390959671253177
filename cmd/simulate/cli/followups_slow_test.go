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
