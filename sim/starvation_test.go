package sim_test

import (
	"math"
	"testing"
)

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
		alone := skewed(t, "protocol=2pl clients=1 warmup=0s requests=100 ops="+ops).Latency.MeanNS
		if got := want[i].Starvation.Threshold.AfterNS; math.Abs(float64(got)/float64(50*alone)-1) > 0.2 {
			t.Errorf("%s operations: threshold %d ns, want 50 × %d", ops, got, alone)
		}
	}
}

func TestStarvationAfter(t *testing.T) {
	// 500 clients share one processor that takes 1 ms for each request.
	const queue = "protocol=2pl replication=none shards=1 machines=1 cpus=1 cpu-op=1ms ops=1 read=1 rmw=0 clients=500 warmup=1250ms requests=1000"
	if r := skewed(t, queue+" starvation-rule=late"); !r.Overloaded() || r.Starvation.Cause != "other" || r.Unstable() {
		t.Errorf("overloaded %v, unstable %v, %+v", r.Overloaded(), r.Unstable(), r.Starvation)
	}
	if r := skewed(t, queue+" starvation-after=750ms"); r.Overloaded() || r.StarvedCount != 0 {
		t.Errorf("%d starved, though each takes 500 ms", r.StarvedCount)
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

func TestRareDelaysDoNotRaiseTheThreshold(t *testing.T) {
	const occ = "protocol=occ clients=1 warmup=0s requests=1 "
	want := skewed(t, occ).Starvation.Threshold
	for _, rare := range []string{"loss=0.01", "fsync=empirical:500us*499,300ms"} {
		if got := skewed(t, occ+rare).Starvation.Threshold; got.AfterNS > want.AfterNS*11/10 || got.RareDelayNS <= got.AfterNS {
			t.Errorf("%s: the threshold is %+v, want about %+v and a higher one for rare delays", rare, got, want)
		}
	}
	if late := skewed(t, occ+"loss=0.01 starvation-rule=late").Starvation.Threshold; late.RareDelayNS != 0 {
		t.Errorf("the rule late has the threshold %+v", late)
	}
}
