package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/reports/result"
)

const (
	oneUpdate    = " ops=1 read=0 rmw=1 "
	shortAndLong = " theta=0.9 classes=short:9:ops=2;long:1:ops=20 "
	lowThreshold = " starvation-after=10ms starvation-rule=overtaken " // a few clients would make nobody late
)

// The textbooks prove that these designs starve nobody: a queue serves its requests in order, and under wound-wait or
// wait-die, a request keeps its age until it is the oldest. Each case has late requests, so that the rule must decide.
func TestStarvationFreeDesigns(t *testing.T) {
	for i, settings := range firstCases(t, 1, []string{
		"protocol=2pl distribution=uniform keys=1 clients=8" + oneUpdate + lowThreshold,
		"protocol=2pl distribution=uniform keys=1 clients=300" + oneUpdate,
		// Most requests need other rows, and complete while the queue of the hottest row advances.
		"protocol=2pl theta=0.99 clients=64" + oneUpdate,
		"protocol=2pl theta=0.99 clients=300" + oneUpdate,
		"protocol=2pl-woundwait theta=1.2 clients=8" + lowThreshold,
		"protocol=2pl-woundwait theta=1.2 clients=64",
		"protocol=2pl-woundwait theta=0.9 ops=2 clients=300",
		"protocol=2pl-woundwait clients=200" + shortAndLong,
		"protocol=2pl-waitdie clients=200",
		// Short transactions pass those that back off, but the oldest one never loses again.
		"protocol=2pl-waitdie clients=24 warmup=1s",
		"protocol=2pl-woundwait workload=smallbank theta=0.9 clients=100 warmup=1s",
		"protocol=2pl-woundwait theta=1.1 clients=200 think=300ms",
		"protocol=2pl-woundwait rate=2000",
		"protocol=2pl theta=1.2 clients=300 network=five-regions nodes=3" + oneUpdate,
		"protocol=mv2pl distribution=uniform keys=1 clients=100 dedicated-clients=true classes=read:1:ops=1,read=1,rmw=0;write:30:ops=1,read=0,rmw=1",
		"protocol=2pl distribution=uniform cpus=1 cpu-op=200us clients=200 dedicated-clients=true classes=short:20:ops=1,read=1,rmw=0;long:1:ops=4,read=1,rmw=0",
	}) {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			r := runWith(t, withDefaults(settings+" requests=4000")...)
			if r.StarvedCount > 0 || r.Starvation.Censored || *r.Late == 0 {
				t.Errorf("%s: %d starved, %+v", settings, r.StarvedCount, r.Starvation)
			}
		})
	}
}

// These designs give a request no precedence for having waited, or even hold its age or its class against it.
func TestDesignsThatStarve(t *testing.T) {
	const lowPriority = "protocol=2pl-woundwait theta=1.2 classes=high:1:ops=4;low:1:ops=4 priority=high=1 dedicated-clients=true"
	for i, c := range []struct {
		settings, class string
		least           float64
	}{
		{"protocol=2pl param=victim=oldest theta=1.2 ops=4", "all", 0.005},
		{"protocol=2pl-nowait" + shortAndLong, "long", 0.05},
		{"protocol=occ" + shortAndLong, "long", 0.05},
		{lowPriority, "low", 0.9},
	} {
		if !suite.Samples(t, 3, i) {
			continue
		}
		for _, clients := range firstCases(t, 1, []int{24, 200}) {
			t.Run(fmt.Sprint(c.settings, clients), func(t *testing.T) {
				t.Parallel()
				r := runWith(t, withDefaults(fmt.Sprintf("%s clients=%d warmup=1s requests=%d", c.settings, clients, max(3000, 40*clients)))...)
				if share, _ := r.Measure(c.class, "starved"); share < c.least {
					t.Errorf("%v of class %s starved, want at least %v", share, c.class, c.least)
				}
			})
		}
	}
}

// In an open loop, requests for the healthy shards keep completing during a fault.
func TestFaultsMakeRequestsLateButNotStarved(t *testing.T) {
	quick := []string{"crash:leader0@300ms+1s", "slow-disk=100:leader0@300ms+1s", "client-death:c0@300ms"}
	for _, fault := range suite.Choose(t, quick, append(quick, "partition:leader0@300ms+1s", "pause:n1@300ms+1s", "delay=50ms:n2@300ms+1s", "client-death:c0@300ms+1s")) {
		r := runWith(t, withDefaults("protocol=2pl distribution=uniform replication=raft shards=6 rate=300 clients=500 duration=2500ms fault="+fault+oneUpdate)...)
		if r.StarvedCount > 0 || r.Starvation.Censored || *r.Late == 0 {
			t.Errorf("%s: %d starved, %+v", fault, r.StarvedCount, r.Starvation)
		}
	}
}

func TestRuleThatStarvesAllLateRequests(t *testing.T) {
	const queue = "protocol=2pl-woundwait theta=1.2 clients=64 warmup=0s requests=500 "
	current := skewed(t, queue)
	if current.StarvationRule() != result.RuleOvertaken || current.StarvedCount > 0 || !current.Overloaded() {
		t.Fatalf("%d starved, %+v", current.StarvedCount, current.Starvation)
	}
	given := fmt.Sprintf("starvation-after=%dns", current.Starvation.Threshold.AfterNS)
	for _, late := range []string{"starvation-rule=late", given} {
		r := skewed(t, queue+late)
		if r.StarvationRule() != result.RuleLate || r.Starved != *current.Late || *r.Late != r.Starved || r.Digest != current.Digest {
			t.Errorf("%s: starved %v, want %v; %+v", late, r.Starved, *current.Late, r.Starvation)
		}
	}
	if r := skewed(t, queue+given+" starvation-rule=overtaken"); r.StarvedCount > 0 || *r.Late != *current.Late {
		t.Errorf("with a threshold and the rule overtaken: %d starved, %+v", r.StarvedCount, r.Starvation)
	}
}

// withDefaults adds skewed keys and no warm-up, unless the settings say otherwise.
func withDefaults(settings string) []string {
	if !strings.Contains(settings, "distribution=") {
		settings += " distribution=zipfian"
	}
	if !strings.Contains(settings, "warmup=") {
		settings += " warmup=0s"
	}
	return strings.Fields(settings + " check=false")
}
