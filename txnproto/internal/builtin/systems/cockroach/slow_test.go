//go:build slow

package cockroach_test

import (
	"fmt"
	"testing"
)

const failing = "replication=raft election-timeout=50ms rpc-timeout=20ms duration=1s param=txn-expiry=100ms "

// TestLowWaterMark has clocks differ by more than a failover takes, so a new leaseholder gets operations
// with timestamps below those that its predecessor has served. The fuzzer's clocks are too close for that.
func TestLowWaterMark(t *testing.T) {
	for seed := 1; seed <= 4; seed++ {
		run(t, failing+"clock-skew=2s param=max-offset=5s clients=24 think=exp:150ms shards=1 keys=4 ops=2 read=0.7 update=0.3 "+
			"fault=crash:leader0@100ms+100ms,crash:leader0@400ms+100ms,crash:leader0@700ms+100ms "+fmt.Sprint("seed=", seed))
	}
}

// TestPrioritiesUnderFaults covers the pushes that succeed, since the fuzzer draws no priorities.
func TestPrioritiesUnderFaults(t *testing.T) {
	for seed := 1; seed <= 16; seed++ {
		r := run(t, failing+"clients=8 think=exp:15ms keys=8 network=exp:300us clock-skew=20ms backoff-max=20ms param=push-delay=5ms "+
			"classes=a:2:ops=3,rmw=0.5,update=0.3,read=0.2;b:1:ops=3,read=0.7,scan=0.3;c:1:ops=2,read=0.5,update=0.5 "+
			"workload-param=scan-length-max=3 priority=b=2,c=1 "+
			"fault=crash:leader0@100ms+100ms,loss=0.05:all@300ms+200ms,duplicate=0.2:all@0s+1s,client-death:c0+c1@600ms+200ms "+
			fmt.Sprintf("seed=%d pipeline=%t param=parallel-commit=%t param=one-phase=%t", seed, seed%2 == 0, seed > 2 && seed < 15, seed > 8))
		if r.Aborts["wounded"] == 0 {
			t.Errorf("seed %d: no push has succeeded: %v", seed, r.Aborts)
		}
	}
}

// TestPushedCommitsUnderFaults has status recovery race with the refresh of commits whose writes were pushed,
// and with writes that are still in flight.
func TestPushedCommitsUnderFaults(t *testing.T) {
	for seed := 1; seed <= 24; seed++ {
		r := run(t, failing+"clients=12 shards=3 keys=24 ops=3 read=0.5 update=0.5 network=exp:1ms clock-skew=5ms backoff-max=10ms param=push-delay=2ms "+
			"classes=low:2:ops=3;high:1:ops=2 priority=high=1 "+
			"fault=kill:leader0@100ms+20ms,kill:leader1@300ms+20ms,kill:leader2@500ms+20ms,kill:leader0@700ms+20ms,"+
			"loss=0.03:all@0s+1s,duplicate=0.2:all@0s+1s,client-death:c0+c1+c2@400ms+200ms "+fmt.Sprint("seed=", seed))
		if c := r.ProtocolExtra; c["pushed-batches"] == 0 || c["status-recoveries"] == 0 {
			t.Errorf("seed %d: counters %v, want pushed batches and status recoveries", seed, c)
		}
	}
}
