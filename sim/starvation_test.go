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

// Every abort here is a lock timeout, which follows a long lock wait. The reported cause of starvation must therefore
// be blocking, and not restarts.
func TestLockTimeoutsAreBlocking(t *testing.T) {
	if s := skewed(t, "protocol=2pl-timeout warmup=1s requests=500").Starvation; s.Cause != "blocking" {
		t.Errorf("%+v", s)
	}
}

func TestThresholdIsTheSameForEveryProtocol(t *testing.T) {
	const mix = "classes=short:999:ops=2;rare:1:ops=40 warmup=0s requests=20 "
	want := skewed(t, mix+"protocol=2pl").Classes
	for _, other := range []string{"protocol=calvin logic=client", "protocol=occ leader-sync=parallel", "protocol=occ retry=immediate seed=7", "protocol=to clients=100", "protocol=si rate=50 replication=raft"} {
		for i, k := range skewed(t, mix+other).Classes {
			if *k.Starvation.Threshold != *want[i].Starvation.Threshold {
				t.Errorf("%s, class %s: %+v, want %+v", other, k.Name, k.Starvation.Threshold, want[i].Starvation.Threshold)
			}
		}
	}
	for i, ops := range []string{"2", "40"} {
		alone := skewed(t, "protocol=2pl clients=1 requests=500 ops="+ops).Latency.MeanNS
		if got := want[i].Starvation.Threshold.AfterNS; math.Abs(float64(got)/float64(50*alone)-1) > 0.2 {
			t.Errorf("%s operations: threshold %d ns, want 50 × %d", ops, got, alone)
		}
	}
}

func TestStarvationAfter(t *testing.T) {
	// 2,000 clients share one processor that takes 1 ms for each request.
	const queue = "protocol=2pl replication=none shards=1 machines=1 cpus=1 cpu-op=1ms ops=1 read=1 rmw=0 clients=2000 warmup=5s requests=4000"
	if r := skewed(t, queue+" starvation-rule=late"); !r.Overloaded() || r.Starvation.Cause != "other" || r.Unstable() {
		t.Errorf("overloaded %v, unstable %v, %+v", r.Overloaded(), r.Unstable(), r.Starvation)
	}
	if r := skewed(t, queue+" starvation-after=3s"); r.Overloaded() || r.StarvedCount != 0 {
		t.Errorf("%d starved, though each takes 2 s", r.StarvedCount)
	}
	if r := skewed(t, "protocol=occ max-attempts=2 starvation-after=1h requests=300"); r.GivenUp == 0 || r.StarvedCount != r.GivenUp {
		t.Errorf("%d starved, %d given up", r.StarvedCount, r.GivenUp)
	}
}

func TestIdleClusterMakesNobodyLate(t *testing.T) {
	const reads, fast = "read=1 rmw=0 ops=1 shards=1 ", " network=2us"
	for name, settings := range map[string]string{
		"distant clients": reads + "protocol=si network=five-regions nodes=3 clients=5",
		"an epoch":        reads + "protocol=calvin clients=1" + fast,
		"a batch":         reads + "protocol=foundationdb param=read-batch=50ms clients=1" + fast,
		"a slow oracle":   reads + "protocol=to timestamps=oracle oracle-service=20ms clients=1" + fast,
		"validation":      reads + "protocol=occ cpu-commit=100ms clients=1",
		"packet loss":     "protocol=occ loss=0.05 clients=1",
		"a lost batch":    "protocol=aria loss=0.02 clients=1",
		"rare writes":     "read=0.99 rmw=0.01 ops=1 protocol=2pl fsync=1s clients=1",
	} {
		if r := skewed(t, settings+" think=10ms warmup=0s requests=300"); r.Starvation.Late > 0 {
			t.Errorf("%s: %d late, with the threshold %+v", name, r.Starvation.Late, r.Starvation.Threshold)
		}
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
	if late := skewed(t, "protocol=occ loss=0.01 starvation-rule=late requests=100").Starvation.Threshold; late.RareDelayNS != 0 {
		t.Errorf("the rule late has the threshold %+v", late)
	}
}
