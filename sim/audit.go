package sim

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"interleave/internal/audit"
	"interleave/internal/fault"
	"interleave/nodes"
	"interleave/reports"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/client"
	"interleave/txnproto/history"
)

// The checks of a run with a fault plan. docs/results.md defines them.

// checks is their state. Without a plan, auditor is nil.
type checks struct {
	auditor  *auditor
	failures map[reports.Verdict]string // the first of each
	// noProgressCheck says why progress after healing was not judged; "": it was.
	noProgressCheck string
	settled         bool // the final state was checked
}

// startAudit puts an auditor in front of the clients' observers.
func (r *run) startAudit(cfg *client.Config) {
	if len(r.faults.plan) == 0 {
		return
	}
	a := &auditor{
		Observer: cfg.Observer, watcher: cfg.Watcher, loop: r.loop, shardOf: r.placement.ShardOf,
		ledger: audit.NewLedger(r.placement.ShardOf, r.keyName), service: audit.NewService(r.spec.Shards, r.minOutage()),
	}
	cfg.Observer, cfg.Watcher = a, a
	r.checks = checks{auditor: a, failures: map[reports.Verdict]string{}, noProgressCheck: "the run stopped early"}
}

// clientsOfCluster returns the clients as the cluster calls them.
func (r *run) clientsOfCluster() nodes.Clients {
	if a := r.checks.auditor; a != nil {
		return auditedClients{r.clients, a}
	}
	return r.clients
}

func (r *run) keyName(k txnproto.Key) string {
	if w, ok := r.workload.(txnproto.KeyNamer); ok {
		return w.KeyName(k)
	}
	return fmt.Sprint("key ", k)
}

// checkedProtocol returns the protocol with the guarantees that the run is checked against. Under
// faults that includes real-time order where it holds: a read at a deposed leader is stale, but
// still serializable.
func (r *run) checkedProtocol() *txnproto.Protocol {
	p := r.protocol
	if !r.spec.HasFaults() || !p.RealTime || p.Draws&txnproto.DrawsBegin != 0 && r.spec.Timestamps == client.FromClock {
		return p
	}
	strict := func(level string) string {
		if level == history.Serializable.String() {
			return history.StrictSerializable.String()
		}
		return level
	}
	checked := *p
	checked.PromiseWith = func(params txnproto.Params) string { return strict(p.Promised(params)) }
	checked.Levels = func(l txnproto.Level, params txnproto.Params) string { return strict(p.PromisedTo(l, params)) }
	return &checked
}

// overrides records a failure in a run with faults, and reports whether it is more serious than
// the current verdict. A livelock must not hide a failure to recover, nor either a lost write.
func (r *run) overrides(v reports.Verdict, why string) bool {
	if r.checks.auditor == nil {
		return false
	}
	r.checks.failures[v] = cmp.Or(r.checks.failures[v], why)
	return severity(v) > severity(r.verdict())
}

func severity(v reports.Verdict) int {
	switch v {
	case reports.VerdictIsolation, reports.VerdictDurability, reports.VerdictExactlyOnce, reports.VerdictAtomicity, reports.VerdictReplicasDiffer:
		return 2
	case reports.VerdictUnrecovered, reports.VerdictInvariant, reports.VerdictLaw:
		return 1
	default:
		return 0
	}
}

// lostQuorum returns a shard that has lost its majority to crashes that never heal.
func (r *run) lostQuorum() (shard txnproto.ShardID, lost bool) {
	var down []int
	for _, f := range r.faults.injector.Log() {
		if f.Fault.Kind == fault.Crash && !f.Healed {
			down = append(down, f.Nodes...)
		}
	}
	replicas := r.spec.CopiesOfShard()
	for s := range r.spec.Shards {
		up := 0
		for i := range replicas {
			if !slices.Contains(down, int(nodes.ReplicaNode(s, i, r.spec.Shards, r.spec.Machines))) {
				up++
			}
		}
		if 2*up <= replicas {
			return txnproto.ShardID(s), true
		}
	}
	return 0, false
}

// drainVerdict is the verdict of a cluster that does not become quiet after the run.
func (r *run) drainVerdict() reports.Verdict {
	if _, lost := r.lostQuorum(); lost || len(r.faults.injector.Log()) == 0 {
		return reports.VerdictStalled
	}
	return reports.VerdictUnrecovered
}

// progressLimit is how long a request may fail to advance in a healthy cluster: recovery, the
// protocol's own timers, a backoff, and a queue of all other clients.
func (r *run) progressLimit() time.Duration {
	queue := time.Duration(max(starvationFactor, 4*r.spec.Clients)) * r.slowestUncontended
	return r.healingTime() + 2*r.longestProtocolTimer() + max(r.spec.Backoff, r.spec.BackoffMax) + queue
}

// lastHealed returns when the last fault healed, or the last permanent crash happened.
func (r *run) lastHealed() event.Time {
	var last time.Duration
	for _, f := range r.faults.injector.Log() {
		if last = max(last, f.Start); f.Healed {
			last = max(last, f.End)
		}
	}
	return r.began.Add(last)
}

// progressCheckEvery is how often an undecided progress check is repeated.
const progressCheckEvery = 50 * time.Millisecond

// checkRecovery checks progress after healing. If the measurement ended too early to tell, the
// clients go on, unmeasured, until it is clear. REQUIRES: the injector has stopped.
func (r *run) checkRecovery() {
	c := &r.checks
	if c.auditor == nil {
		return
	}
	if c.noProgressCheck = r.whyNoProgressCheck(); c.noProgressCheck != "" {
		return
	}
	healed, limit := r.lastHealed(), r.progressLimit()
	progress, why := r.progress(healed, limit)
	for progress == audit.Inconclusive && r.stop == stopDone && !r.allDone() && r.loop.Now().Sub(healed) < limit {
		next := r.loop.Now().Add(progressCheckEvery)
		if !r.drive(func() bool { return r.loop.Now() >= next }, drainBatch, 0) {
			break
		}
		progress, why = r.progress(healed, limit)
	}
	switch progress {
	case audit.Recovered:
	case audit.Inconclusive:
		c.noProgressCheck = "inconclusive, since the workload finished or its requests are too slow"
	case audit.Unrecovered:
		r.fail(reports.VerdictUnrecovered, "%s%s", why, r.whyStuck(limit))
	case audit.Livelocked:
		r.fail(reports.VerdictLivelocked, "%s", why)
	default:
		panic("sim: unknown outcome of the progress check")
	}
}

func (r *run) whyNoProgressCheck() string {
	if len(r.faults.injector.Log()) == 0 {
		return "no fault started"
	}
	if shard, lost := r.lostQuorum(); lost {
		return fmt.Sprintf("a majority of the replicas of %v never restarts", shard)
	}
	if slices.ContainsFunc(r.protocol.Params, func(p txnproto.Param) bool { return p.Name == "detect" && r.params.Choice(p.Name) == "off" }) {
		return "deadlock detection is off"
	}
	return ""
}

func (r *run) progress(healed event.Time, limit time.Duration) (audit.Progress, audit.Violation) {
	// A request that waits for admission is stuck only if no other holds a slot.
	var running, queued []audit.OpenRequest
	for _, o := range r.clients.Open() {
		request := audit.OpenRequest{Client: o.Client, Request: o.Request, Arrival: o.Arrival, State: o.Doing}
		if o.Doing == "waiting for admission" {
			queued = append(queued, request)
		} else if o.Client >= 0 {
			running = append(running, request)
		}
	}
	if running == nil {
		running = queued
	}
	progress, why := r.checks.auditor.service.CheckProgress(audit.Interval{From: healed, To: r.loop.Now()}, limit, running, r.keyName)
	if slow := limit / patience; progress != audit.Recovered && (r.clients.Pausing(slow) || r.cluster.Delayed(slow)) {
		return audit.Inconclusive, ""
	}
	return progress, why
}

// whyStuck adds the cluster's view to a failure to recover.
func (r *run) whyStuck(limit time.Duration) string {
	if shards := r.cluster.Leaderless(); shards != "" {
		return "; " + shards
	}
	if who := r.cluster.WhoWaits(r.loop.Now().Add(-limit)); who != "" {
		return "; blocked: " + who
	}
	return ""
}

// checkFinalState runs the checks that need every commit to have finished.
func (r *run) checkFinalState() {
	a := r.checks.auditor
	if a == nil {
		return
	}
	r.checks.settled = true
	r.failFindings(a.ledger.Close(r.cluster.View().Get))
}

// failFindings fails the run with the most specific finding first.
func (r *run) failFindings(f audit.Findings) {
	report := func(v reports.Verdict, why audit.Violation) {
		if why != "" {
			r.fail(v, "%s", why)
		}
	}
	report(reports.VerdictExactlyOnce, f.ExactlyOnce)
	report(reports.VerdictAtomicity, f.Atomicity)
	report(reports.VerdictDurability, f.Durability)
}

// listChecks adds the outcome of each check to the result.
func (r *run) listChecks() {
	c := &r.checks
	if c.auditor == nil {
		return
	}
	add := func(name, skipped string, verdicts ...reports.Verdict) {
		check := reports.Check{Name: name, Status: reports.CheckPassed}
		if i := slices.IndexFunc(verdicts, func(v reports.Verdict) bool { return c.failures[v] != "" }); i >= 0 {
			check.Status, check.Detail = reports.CheckFailed, c.failures[verdicts[i]]
		} else if skipped != "" {
			check.Status, check.Detail = reports.CheckSkipped, skipped
		}
		r.result.Checks = append(r.result.Checks, check)
	}
	var unchecked, unsettled string
	if !r.spec.Check {
		unchecked = "--check is off"
	}
	if !c.settled {
		unsettled = "the cluster did not reach a final state"
	}
	add("isolation", unchecked, reports.VerdictIsolation)
	add("durability", unsettled, reports.VerdictDurability)
	add("exactly-once", "", reports.VerdictExactlyOnce)
	add("atomicity", unsettled, reports.VerdictAtomicity)
	add("replicas", unsettled, reports.VerdictReplicasDiffer)
	add("invariant", unsettled, reports.VerdictInvariant)
	add("progress", c.noProgressCheck, reports.VerdictUnrecovered, reports.VerdictLivelocked)
}
