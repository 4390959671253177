package sim

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/nodes"
	"interleave/reports"
	"interleave/reports/analysis/metric"
	"interleave/reports/result"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/audit"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/policies"
)

// liveness is the progress check of a run with faults. Requests must make progress unless the active faults prevent
// it; fault.Injector.Obstacle states the conditions. Progress is checked at three stages: during the measurement, after the
// temporary faults have healed, and after the remaining faults have healed too.
//
// A deadline ends every wait, whether the request was slow or stuck. Only the time since the last abandoned request
// therefore counts, and deadlines are suspended after the measurement. The same holds for attempt timeouts.
type liveness struct {
	spec     *spec.Run
	loop     *event.Loop
	driver   *driver
	faults   *faults
	report   *reporter
	clients  *client.Clients
	cluster  *nodes.Cluster
	policies *policies.Set
	keyName  func(txnproto.Key) string

	slowestUncontended time.Duration
	protocolTimer      time.Duration // see longestProtocolTimer
	detectionOff       bool          // the protocol leaves deadlocks unresolved

	congested bool            // the latest check has seen a message that takes longer than the RPC timeout
	stuck     message.Message // describes the first request that was stuck during the measurement
	skipped   skip            // why progress after healing was not checked
}

const (
	// progressCheckEvery is how often an undecided progress check is repeated.
	progressCheckEvery = 50 * time.Millisecond
	// The progress check still requires progress during a fault that delays messages, provided that the delay is at
	// most min(RPC timeout, lease) / harmlessDelayDivisor.
	harmlessDelayDivisor = 8
)

// checkPeriod records the first request that has been stuck since a fault last started or healed. The watchdog (see
// progressMonitor.start) calls checkPeriod periodically during the measurement.
func (l *liveness) checkPeriod() {
	if l.faults.auditor == nil || l.stuck != nil {
		return
	}
	from, limit := max(l.lastChange(), l.clients.LastAbandoned()), l.limit()
	if l.loop.Now().Sub(from) < limit || l.whyNotRequired().reason != "" {
		return
	}
	if progress, why := l.progress(from, limit); progress == audit.Unrecovered {
		l.stuck = l.explain(why, l.whyStuck(limit))
	}
}

// checkAndHeal runs after the measurement. It heals the temporary faults and checks progress. It then
// heals the remaining faults, except permanent crashes and kills, and checks progress again.
func (l *liveness) checkAndHeal() {
	l.clients.SuspendDeadlines()
	in := l.faults.injector
	if l.faults.auditor == nil {
		return
	}
	if l.checkPeriod(); l.stuck != nil {
		l.report.fail(reports.VerdictUnrecovered, "%v", l.stuck)
	}
	in.HealTemporary()
	skipped, unhealed := l.check(), len(in.Active())
	if in.Stop(); len(in.Active()) < unhealed && l.driver.stop != stopInterrupted {
		skipped = cmp.Or(skipped, l.check())
	}
	l.skipped = skipped
}

// checkWaiters fails a run whose deadlines have hidden a lost wakeup or an undetected deadlock. It lets the attempts in
// progress continue without deadlines. They are stuck if no operation proceeds for the given time. A run with failures
// has the progress check instead.
func (l *liveness) checkWaiters(limit time.Duration) {
	if l.clients.LastAbandoned() == 0 || l.faults.auditor != nil || l.detectionOff {
		return
	}
	l.clients.StopAttempts()
	for range 2 { // in the first period, the attempts that are not stuck finish
		decided := l.cluster.Decided()
		if l.driver.drive(l.cluster.Quiet, drainBatch, limit) || l.driver.stop == stopInterrupted {
			return
		}
		idle := l.cluster.Decided() == decided && !l.clients.Pausing(0) && !l.cluster.Delayed(limit/timeoutFactor)
		if who := l.cluster.WhoWaits(l.loop.Now()); idle && who != "" {
			l.report.fail(reports.VerdictStalled, "some waits would never end without a deadline: %s", who)
			return
		}
	}
}

// checkLocksReleased fails a run whose deadlines have hidden a leaked lock, even one that nobody waits for. Aborts
// may still be in flight, so it allows them the given time. REQUIRES: the clients are closed, and the cluster is quiet.
func (l *liveness) checkLocksReleased(limit time.Duration) {
	if l.clients.LastAbandoned() == 0 {
		return
	}
	released := func() bool {
		_, locked := nodes.LockedShard(l.cluster)
		return !locked
	}
	if !l.driver.drive(released, drainBatch, limit) && l.driver.stop != stopInterrupted {
		shard, _ := nodes.LockedShard(l.cluster)
		l.report.fail(l.drainVerdict(), "%v still holds locks after all transactions have ended", shard)
	}
}

// check verifies progress under the active faults, or returns the reason for skipping the check. If the measurement
// ended too early to tell whether the cluster has recovered, the clients continue, unmeasured, until the outcome is
// clear.
func (l *liveness) check() (skipped skip) {
	if skipped = l.whyNotRequired(); skipped.reason != "" {
		return skipped
	}
	from, limit := l.requiredFrom(), l.limit()
	l.congested = false
	progress, why := l.progress(from, limit)
	for progress == audit.Inconclusive && l.driver.stop == stopDone && !l.driver.allDone() && l.loop.Now().Sub(from) < limit {
		next := l.loop.Now().Add(progressCheckEvery)
		if !l.driver.drive(func() bool { return l.loop.Now() >= next }, drainBatch, 0) {
			break
		}
		progress, why = l.progress(l.requiredFrom(), limit)
	}
	switch progress {
	case audit.Recovered:
	case audit.Inconclusive:
		return skip{result.SkipInconclusive, "inconclusive, since the workload finished or its requests are too slow"}
	case audit.Unrecovered:
		l.report.fail(reports.VerdictUnrecovered, "%v", l.explain(why, l.whyStuck(limit)))
	case audit.Livelocked:
		if l.clients.LastAbandoned() > 0 {
			return skip{result.SkipInconclusive, "inconclusive, since the requests livelock without their deadlines"}
		}
		l.report.fail(reports.VerdictLivelocked, "%v", l.explain(why, nil))
	default:
		panic("sim: unknown outcome of the progress check")
	}
	return skip{}
}

func (l *liveness) whyNotRequired() skip {
	if len(l.faults.injector.Log()) == 0 {
		return skip{result.SkipNoFault, "no fault started"}
	}
	if why := l.faults.obstacle(); why != "" {
		return skip{result.SkipFaultsPreventProgress, "not required, since " + why}
	}
	if l.stalledByDeadClients() {
		return skip{result.SkipFaultsPreventProgress, "not required, since only dead clients have requests left"}
	}
	if l.policies.IdleSince() < l.loop.Now().Add(-metric.StarvationFactor*l.slowestUncontended) {
		return skip{result.SkipInconclusive, "inconclusive, since the admission policy starts no request"}
	}
	if l.detectionOff {
		return skip{result.SkipDisabled, "deadlock detection is off"}
	}
	return skip{}
}

// stalledByDeadClients reports whether a finite run has stalled because nobody takes over a dead client's requests.
func (l *liveness) stalledByDeadClients() bool {
	res := l.report.result // nil during the measurement
	if l.driver.total == 0 || res == nil || res.Verdict != reports.VerdictStalled || !l.clients.AnyOpen() {
		return false
	}
	return !slices.ContainsFunc(l.clients.Open(), func(o client.OpenRequest) bool {
		return o.Client < 0 || !l.faults.auditor.service.Dead(o.Client)
	})
}

// drainVerdict returns the verdict for a cluster that fails to finish its work after the measurement.
func (l *liveness) drainVerdict() reports.Verdict {
	if l.faults.auditor == nil || l.faults.obstacle() != "" || len(l.faults.injector.Log()) == 0 {
		return reports.VerdictStalled
	}
	return reports.VerdictUnrecovered
}

// limit returns how long a request may go without advancing. It is the sum of the recovery time, the
// protocol's timers, the longest backoff, and the time spent queueing behind all other clients.
func (l *liveness) limit() time.Duration {
	turn := time.Duration(float64(l.slowestUncontended) * l.faults.injector.Slowdown())
	queue := time.Duration(max(metric.StarvationFactor, 4*l.spec.Clients)) * turn
	return l.faults.healingTime() + 2*l.protocolTimer + max(l.spec.Backoff, l.spec.BackoffMax, l.policies.LongestBackoff) + queue
}

// lastChange returns when a fault last started or healed.
func (l *liveness) lastChange() event.Time {
	var last time.Duration
	for _, f := range l.faults.injector.Log() {
		if last = max(last, f.Start); f.Healed {
			last = max(last, f.End)
		}
	}
	return l.driver.began.Add(last)
}

// requiredFrom returns the time after which requests must advance. Commits just after the start of a fault do not
// show that the cluster tolerates the fault. For a fault that is still active, the returned time is therefore late
// enough for an election and for the expiry of locks.
func (l *liveness) requiredFrom() event.Time {
	from := max(l.lastChange(), l.clients.LastAbandoned())
	if l.driver.allDone() {
		return from
	}
	for _, f := range l.faults.injector.Active() {
		from = max(from, l.driver.began.Add(f.At+2*l.faults.timeouts.Election+2*l.faults.timeouts.RPC))
	}
	return from
}

func (l *liveness) progress(from event.Time, limit time.Duration) (audit.Progress, audit.Violation) {
	service := l.faults.auditor.service
	l.congested = l.congested || l.cluster.Config().Net.Backlog() >= l.faults.timeouts.RPC
	// Requests that wait for admission are checked only if no admitted request is open.
	var running, queued []audit.OpenRequest
	for _, o := range l.clients.Open() {
		request := audit.OpenRequest{Client: o.Client, Request: o.Request, Arrival: o.Arrival, State: o.Doing}
		switch {
		case o.Client < 0 || service.Dead(o.Client):
		case o.Doing == "waiting for admission":
			queued = append(queued, request)
		case o.Doing == "on its way" && l.spec.Admission == "idle-cpu": // a node that is never idle admits nothing
			queued = append(queued, request)
		default:
			running = append(running, request)
		}
	}
	if running == nil {
		running = queued
	}
	period := audit.Interval{From: from, To: l.loop.Now()}
	progress, why := service.CheckProgress(period, limit, running, l.keyName)
	if progress == audit.Unrecovered {
		since := period.To.Add(-limit / 2)
		service.ShareAdvances(since, nodes.WaitsFor(l.cluster, since))
		progress, why = service.CheckProgress(period, limit, running, l.keyName)
	}
	if slow := limit / timeoutFactor; progress != audit.Recovered && (l.clients.Pausing(slow) || l.cluster.Delayed(slow)) {
		return audit.Inconclusive, ""
	}
	return progress, why
}

// explain describes a lack of progress. The text includes the time since a fault last started or healed, and lists
// the active faults.
func (l *liveness) explain(why audit.Violation, details message.Message) message.Message {
	active, change := l.faults.describeActive(), "healed"
	if active != "" {
		change = "started or healed"
	}
	since := l.loop.Now().Sub(l.lastChange()).Round(time.Millisecond)
	return message.Sprintf("%s after the last fault %s, %s%v%s", units.Duration(since), change, why, details, active)
}

// whyStuck names the leaderless shards, the blocked transactions or the slow messages of a cluster that has not recovered.
func (l *liveness) whyStuck(limit time.Duration) message.Message {
	if shards := l.cluster.Unavailable(); shards != "" {
		return message.Text("; " + shards)
	}
	if who := l.cluster.WhoWaits(l.loop.Now().Add(-limit)); who != "" {
		return message.Text("; blocked: " + who)
	}
	if l.congested {
		return message.Sprintf("; messages take longer than the RPC timeout: try a longer %v", message.Setting("rpc-timeout"))
	}
	return nil
}

// detectionOff reports whether the protocol's deadlock detection is disabled.
func detectionOff(protocol *txnproto.Protocol, params txnproto.Params) bool {
	return slices.ContainsFunc(protocol.Params, func(p txnproto.Param) bool {
		return p.Name == "detect" && p.Kind == txnproto.ParamChoice && params.Choice(p.Name) == "off"
	})
}
