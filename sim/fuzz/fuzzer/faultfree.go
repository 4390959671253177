package fuzzer

import (
	"cmp"
	"fmt"
	"time"

	"interleave/internal/base/registry"
)

// Cases without faults test concurrency control itself.
// They send no heartbeats and wait for no recovery, so they spend their CPU time on conflicts.

// faultFreeEvery is one case in how many has no faults, for each protocol.
const faultFreeEvery = 3

// faultFreeRules take precedence over settingRules and workloadRules.
var faultFreeRules = map[string]rule{
	"replication": always("quorum quorum quorum none none none raft"),
	"shards":      always("1 1 1 2 2 2 3 4"),
	"clients":     always("4 6 8 8 12 16"),
	"keys":        always("4 6 8 8 12 16 30"),
	"classes":     {values: conflictingClasses(), chance: 0.85},

	// Many anomalies need one transaction to stall while several others run to completion.
	"network":  sometimes("three-zones five-regions exp:0.005T exp:0.02T uniform:0s,0.04T lognormal:0.002T,1.5 lognormal:0.002T,2").withChance(0.8),
	"op-think": sometimes("exp:0.02T lognormal:0.005T,2 lognormal:0.02T,1.5").withChance(0.6),

	// Clients conflict with nobody while they back off, queue or wait for a retransmission.
	"backoff-max":  always("0.05T 0.2T 0.5T"),
	"mpl":          sometimes("2 3 4").withChance(0.1),
	"retry-buffer": sometimes("2 3 10").withChance(0.15),
	"loss":         sometimes("0.005 0.02").withChance(0.1),

	"serve": sometimes("granted").withChance(0.1), // few runs use it
}

// conflictingClasses returns YCSB mixes of three classes: read-only transactions, short writers,
// and transactions that write other rows than they read. Write skew takes two of the last kind,
// and the read-only anomaly (Fekete, O'Neil and O'Neil 2004) one of each.
func conflictingClasses() []string {
	var mixes []string
	for _, reader := range []string{"ops=2-4,read=1", "ops=2-3,read=1", "ops=1-3,read=0.7,scan=0.3"} {
		for _, writer := range []string{"ops=1,update=1", "ops=1,rmw=1", "ops=1-2,rmw=0.5,update=0.5"} {
			for _, mixed := range []string{
				"ops=2,read=0.5,update=0.5",
				"ops=2-4,read=0.6,update=0.2,rmw=0.2",
				"ops=2-3,read=0.5,rmw=0.4,read-for-update=0.1",
				"ops=2-4,read=0.3,scan=0.3,update=0.4", // a scan also reads the transaction's own writes
				"ops=2-4,read=0.3,scan=0.2,update=0.3,insert=0.1,delete=0.1",
			} {
				mixes = append(mixes, fmt.Sprintf("reader:1:%s;writer:1:%s;mixed:1:%s", reader, writer, mixed))
			}
		}
	}
	return mixes
}

// faultFreeWeights replace workloadWeights. Only YCSB has conflictingClasses.
var faultFreeWeights = map[string]int{"ycsb": 30, "bank": 3, "tpcc": 1, "two-transfers": 0, "cmsc624": 0, "hot-row": 0, "retwis": 0}

// faultFreeRequests is the length of a case, which is divided by the relative cost of its
// workload and replication.
const faultFreeRequests = 3000

var relativeCosts = map[string]int{"raft": 5, "tpcc": 15, "sql": 4, "queue": 4}

// drawBusyLoad sets the number of requests. Most cases keep all clients busy.
func (d *drawer) drawBusyLoad() {
	cost := cmp.Or(relativeCosts[d.run.Replication], 1) * cmp.Or(relativeCosts[d.run.Workload], 1)
	requests := fmt.Sprint(d.shortened(faultFreeRequests / cost))
	if registry.Is(registry.Workload, d.run.Workload, "queue") {
		d.try(setting{"keys", requests, true}) // each is a job
	}
	d.c = d.c.with(setting{"requests", requests, true})
	if intn(d.random, 4) == 0 {
		d.pace(d.election / time.Duration(pick(d.random, []int{20, 100})))
	}
}

// costCaseEvery is one in how many cases without faults aims at the cost check.
const costCaseEvery = 6

// dominantCosts are each far above all other costs of a case.
var dominantCosts = []setting{
	{name: "cpu-op", value: "100ms"},
	{name: "cpu-commit", value: "100ms"},
	{name: "cpu-check", value: "100ms"},
	{name: "cpu-message", value: "10ms"},
	{name: "cpu-sequence", value: "100ms"},
	{name: "cpu-schedule", value: "100ms"},
	{name: "latch", value: "100ms"},
	{name: "page-io", value: "20ms"},
	{name: "fsync", value: "100ms"},
	{name: "network", value: "50ms"},
}

// aimAtCosts makes a short case with one client and one dominant cost. Aborted attempts and other costs
// would hide a missing charge.
func (d *drawer) aimAtCosts() {
	d.try(setting{"clients", "1", true})
	d.try(pick(d.random, dominantCosts))
	d.c = d.c.with(setting{"requests", "100", true})
}
