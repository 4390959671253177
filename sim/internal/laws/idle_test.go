package laws

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"interleave/reports/analysis/runset"
	"interleave/reports/result"
	"interleave/sim/spec"
)

func withoutConflicts(t *trial) {
	pick(t, nobodyAborts, chargedOnce, chargedOnce, freeCPU, onePathAgrees, nobodyStarves)(t)
}

var (
	threeReads    = command{"distribution=uniform", "ops=3", "read=1"}
	threeWrites   = command{"distribution=uniform", "ops=3", "update=1", "keys=100M"}
	threeSQLReads = command{"workload=sql", "sql=" + pointReads}
	oneClient     = command{"clients=1", "per-client=40"}
)

// withoutCPUCosts sets every cost of a CPU to zero.
func (t *trial) withoutCPUCosts(r spec.Run) spec.Run {
	var zeros command
	for _, f := range spec.Fields() {
		if r.Uses(f.Name) && (strings.HasPrefix(f.Name, "cpu-") || f.Name == "oracle-service" || f.Name == "latch") {
			zeros = append(zeros, f.Name+"=0s")
		}
	}
	return t.vary(r, zeros...)
}

func nobodyAborts(t *trial) {
	r := t.runs(t.fuzzed().cluster().with(pick(t, threeReads, threeSQLReads)...).with("clients=3", "per-client=40"))[0]
	res := t.measure(r)
	if res.AbortedAttempts > 0 {
		t.fail(fmt.Sprint("readers abort each other: ", res.Aborts), r)
	}
}

// nobodyStarves has either one client with any workload, or clients in every zone whose requests do not conflict.
func nobodyStarves(t *trial) {
	c := t.fuzzed()
	alone := c.without("clients", "dedicated-clients", "per-client", "rate", "max-open", "attempt-timeout", "requests", "warmup").with(oneClient...)
	spread := c.cluster().with(pick(t, threeReads, threeWrites, threeSQLReads)...).with("clients=5", "per-client=12", "think=exp:200ms")
	distant := spread.without("network", "regions", "leaders", "client-zones", "ordering-zone").with("network=five-regions")
	near := spread.without("network", "fsync").with("network=2µs", "fsync=5µs")
	r := t.runs(pick(t, alone, spread, distant, near).without("starvation-after", "max-attempts"))[0]
	t.starvesNobody(r)
}

func (t *trial) starvesNobody(r spec.Run) {
	if res := t.measure(r); res.Starvation.Late > 0 {
		t.exempt(res.AbortedAttempts > 0, "a request conflicts with one that has ended, as under clock skew")
		t.exempt(r.Clients > 1 && runset.HighestUtilization(res) > 0.25, "the hardware is so slow that a few clients queue for it")
		heavyTail := r.Loss > 0 || strings.HasPrefix(r.Get("network"), "lognormal")
		t.exempt(heavyTail && res.Starvation.Late == 1, "the network delays one message for longer than any in the pilot run")
		t.fail(fmt.Sprintf("an idle cluster makes %d of %d requests late", res.Starvation.Late, res.Requests()), r)
	}
}

const unitCost = time.Millisecond

// chargedOnce is the upper bound that complements the lower bounds of the cost check.
func chargedOnce(t *trial) {
	workload := pick(t, threeReads, threeWrites, threeSQLReads)
	r := t.withoutCPUCosts(t.runs(t.fuzzed().cluster().with(workload...).with(oneClient...))[0])
	r = t.vary(r, fmt.Sprint("cpu-op=", unitCost), fmt.Sprint("page-io=", unitCost))
	work := 3 * unitCost
	if g, _ := r.Geography().Copies(); g != nil { // every region executes every transaction
		work *= time.Duration(g.Regions)
	}
	t.chargedAtMost(r, "CPU time", work)
	t.chargedAtMost(r, "page reads", work)
}

// freeCPU finds CPU time that no setting controls.
func freeCPU(t *trial) {
	r := t.runs(t.draw())[0]
	t.exempt(strings.Contains(r.Get("classes"), "cpu-op"), "a class has a CPU cost of its own")
	r = t.vary(t.withoutCPUCosts(r), "think=1ms", "retry=exponential") // otherwise, virtual time may not advance
	for _, s := range t.measure(r).Resources.Stations {
		if (s.Kind == result.StationCPU || s.Kind == result.StationStage) && s.Utilisation > 0 {
			t.fail(s.Name+" is busy, although all costs are zero", r)
		}
	}
}

func (t *trial) chargedAtMost(r spec.Run, cost string, perAttempt time.Duration) {
	res := t.measure(r)
	i := slices.IndexFunc(res.Costs, func(b result.CostBound) bool { return b.Name == cost })
	if i < 0 { // the run has no such work
		return
	}
	if got := time.Duration(res.Costs[i].Charged / res.FinishedAttempts()); got > perAttempt {
		t.fail(fmt.Sprintf("%s: %v per attempt, want at most %v", cost, got, perAttempt), r)
	}
}

// onePath lists protocols that exchange the same messages for the workload, unless there is a conflict.
var onePath = []struct {
	protocols []string
	workload  command
}{
	{[]string{"2pl", "2pl-nowait", "2pl-timeout"}, threeWrites},
	{[]string{"2pl-waitdie", "2pl-woundwait"}, threeWrites},
	{[]string{"occ", "occ-parallel", "silo"}, threeWrites},
	{[]string{"to", "to-strict", "to-thomas", "mvto"}, threeWrites},
	{[]string{"innodb", "postgres", "si"}, threeReads},
}

func onePathAgrees(t *trial) {
	group := pick(t, onePath...)
	// The protocols differ in their checks, and in how many timestamps they draw.
	c := t.fuzzedFor(group.protocols[0]).cluster().without("protocol", "param", "cpu-check", "cpu-step", "latch",
		"timestamps", "oracle-service", "clock-skew", "clock-drift", "clock-catch-up", "pipeline")
	c = c.with(group.workload...).with(oneClient...).with("cpu-check=0s", "cpu-step=0s", pick(t, "pipeline=true", "pipeline=false"))
	first := t.runs(c.with("protocol=" + group.protocols[0]))[0]
	for _, p := range group.protocols[1:] {
		t.agree("another protocol with the same commit path", first, t.runs(c.with("protocol=" + p))[0], 1)
	}
}
