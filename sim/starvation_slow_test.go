//go:build slow

package sim_test

import (
	"math"
	"testing"
)

const steadyLengths = " warmup=1s requests=3000"

func TestLatenessIsAboutTime(t *testing.T) {
	blocked := skewed(t, "protocol=2pl param=2pl.detect=wait param=2pl.detect-after=1s"+steadyLengths)
	// Immediate retries finish sooner only if commits are quick, as they are with asynchronous log writes.
	backoff := skewed(t, "protocol=occ log-writes=async"+steadyLengths)
	immediate := skewed(t, "protocol=occ log-writes=async retry=immediate"+steadyLengths)
	if *blocked.Late < 5*(*backoff.Late) || blocked.Starvation.Cause != "blocking" || backoff.Starvation.Cause != "restarts" {
		t.Errorf("2pl: %v %+v; occ: %v %+v", blocked.Starved, blocked.Starvation, backoff.Starved, backoff.Starvation)
	}
	if *immediate.Late >= *backoff.Late || immediate.Starvation.ByAttempts < 3*backoff.Starvation.ByAttempts {
		t.Errorf("immediate retries take more attempts and less time: %+v, with backoff %+v", immediate.Starvation, backoff.Starvation)
	}
	if backoff.Overloaded() || backoff.Unstable() {
		t.Error("a few starved requests are not overload")
	}
}

func TestRareDelaysDoNotHideStarvation(t *testing.T) {
	const occ = "protocol=occ replication=quorum warmup=1s requests=3000 "
	want := skewed(t, occ)
	for _, rare := range []string{"loss=0.01", "loss=0.05", "fsync=empirical:500us*499,300ms"} {
		got := skewed(t, occ+rare)
		threshold := got.Starvation.Threshold
		if math.Abs(got.Starved-want.Starved) > 0.01 || threshold.AfterNS > want.Starvation.Threshold.AfterNS*11/10 {
			t.Errorf("%s: %.4f starved with the threshold %+v, want about %.4f", rare, got.Starved, threshold, want.Starved)
		}
	}
	for _, rare := range []string{"loss=0.01", "loss=0.01 loss-recovery=timeout"} {
		if r := skewed(t, occ+rare+" theta=0"); r.StarvedCount > 0 {
			t.Errorf("%s: %d starved on uniform keys", rare, r.StarvedCount)
		}
	}
}
