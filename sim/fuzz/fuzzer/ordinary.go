package fuzzer

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/protofile"
	"interleave/internal/base/registry"
	"interleave/internal/kernel/fault"
	"interleave/sim/spec"
)

// Size selects the cases of a space by their size.
//
// Small cases are cheap and rich in conflicts, but they hide the bugs that need many transactions in flight. Their few
// clients wait for each other's locks, and their networks and disks are slow, so a queue hardly ever forms at a CPU.
// Cases of ordinary size resemble the runs of users instead.
type Size uint8

// The sizes.
const (
	Small    Size = iota
	Ordinary      // tens of clients, many keys, and mostly default settings
	AllSizes      // one case in ordinaryEvery is of ordinary size
)

// SizeNames are indexed by Size.
var SizeNames = []string{"small", "ordinary", "all"}

// ordinaryEvery is a multiple of faultFreeEvery, so that the cases of ordinary size replace only cases with faults.
const ordinaryEvery = 5 * faultFreeEvery

// isOrdinary reports whether a protocol's case is of ordinary size, given its turn in the rotation of the kinds of case.
func (s Size) isOrdinary(turn int) bool {
	return s == Ordinary || s == AllSizes && turn%ordinaryEvery == ordinaryEvery-1
}

// ordinaryRules take precedence over all other rules.
var ordinaryRules = map[string]rule{
	"clients":      always("24 24 32 48 64 96"),
	"keys":         always("3000 10000 100000 100000 1000000"),
	"ops":          sometimes("5 16").withChance(0.2),
	"theta":        always("0.5 0.6 0.7 0.8"),
	"distribution": always("uniform uniform uniform zipfian scrambled-zipfian"),
	"shards":       sometimes("1 2 4 6").withChance(0.3),
	"warehouses":   always("4 8"),
	"scale":        always("4 10"),
	"audit":        excluded("reads every account"),

	"mpl":      sometimes("8 16").withChance(0.1),
	"max-open": often("100 1000"),

	// Most cases have the default timeouts. The length of a case follows them, so shorter ones make its traffic denser.
	"election-timeout": always("200ms 500ms 1s 1s 1s 1s"),
	"rpc-timeout":      always("0.2T 0.2T 0.2T 0.2T 0.5T 1T"),
}

var (
	// ordinaryShares scale the probability of every other draw, so that most settings keep their defaults.
	ordinaryShares = []float64{0.05, 0.2, 0.5}
	// ordinaryHorizons replace horizons.
	ordinaryHorizons = []time.Duration{2, 2, 3, 4}
	// ordinaryBudgets replace requestBudgets.
	ordinaryBudgets = []int{1500, 3000, 5000}
	// ordinaryDeadlines replace deadlines.
	ordinaryDeadlines = []float64{0.1, 0.2, 0.5, 1, 3}
	// ordinaryCosts are the workloads whose requests take a multiple of the usual CPU time.
	ordinaryCosts = map[string]int{"tpcc": 5, "sql": 2, "queue": 2}
)

const (
	// lossyOdds is one case of ordinary size in how many has a period of loss on all links.
	lossyOdds = 3
	// protocolFileCost is like ordinaryCosts, for a protocol that runs in a process of its own.
	protocolFileCost = 4
)

// adaptPlan postpones the faults, to leave time for traffic before them. It may also add a period of loss on all links,
// which random faults seldom amount to. Only then are retransmissions themselves lost, and several kinds of message
// overdue at once.
func (d *drawer) adaptPlan(t spec.Timeouts) {
	plan := slices.Clone(d.c.plan)
	isLoss := func(k *fault.Kind) bool { return k.Name == "loss" }
	if i := slices.IndexFunc(d.Kinds, isLoss); i >= 0 && intn(d.random, lossyOdds) == 0 {
		loss := fault.Fault{
			Kind: d.Kinds[i], A: fault.Side{{Role: fault.RoleAll}},
			Value: pick(d.random, []float64{0.02, 0.05, 0.05, 0.1, 0.1, 0.2}), Duration: pick(d.random, ordinaryHorizons) * t.Election,
		}
		plan = append(fault.Plan{loss}, plan[:min(len(plan), pick(d.random, []int{0, 0, 1, 2}))]...)
	}
	for i := range plan {
		plan[i].At += t.Election / 2
	}
	d.c.plan = plan
}

// drawOrdinaryLoad gives the clients a think time that spreads their requests over the run.
func (d *drawer) drawOrdinaryLoad() {
	requests := d.shortened(pick(d.random, ordinaryBudgets) / cmp.Or(ordinaryCosts[d.run.Workload], 1))
	if protofile.Named(d.run.Protocol) != nil {
		requests = max(1, requests/protocolFileCost)
	}
	length := d.run.Duration
	if d.faultFree {
		d.c = d.c.with(setting{"requests", fmt.Sprint(requests), true})
		length = pick(d.random, ordinaryHorizons) * d.election
	}
	d.rate = float64(requests) / length.Seconds()
	if registry.Is(registry.Workload, d.run.Workload, "queue") {
		// Each key is a job. A closed loop would end after the workload's own few requests.
		d.try(setting{"keys", fmt.Sprint(requests), true}, setting{"rate", fmt.Sprint(int(d.rate) + 1), true})
		return
	}
	d.pace(length / time.Duration(requests))
}
