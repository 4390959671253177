package sim

import (
	"fmt"
	"slices"
	"time"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/internal/kernel/fault"
	"interleave/nodes"
	"interleave/reports"
	"interleave/reports/analysis/collect"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/tally"
	"interleave/sim/internal/diagnosis"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
	"interleave/txnproto/engine/policies"
)

const (
	// A run is stalled if no request completes for stallTimeout, or for timeoutFactor times the latency of the
	// slowest request if that is longer.
	stallTimeout  = 2 * time.Minute
	timeoutFactor = 10
	// watchdogInterval is the time between checks for a stall. The watchdog is the periodic event that makes these
	// checks. It does not count an interval without completions as a stall, and resets progressMonitor.stalledFor, in
	// any of these cases:
	//
	//   - A think time, a message, a job at a station or a wait for a clock lasts a whole interval.
	//   - No request is open, or a fault has yet to heal.
	//   - An attempt has executed more operations than any other attempt since the last completion.
	watchdogInterval = 5 * time.Second
	// Completions do not count as progress if there are maxAttemptsPerCommit or more attempts for each completion,
	// because a request occasionally succeeds even in a livelock.
	maxAttemptsPerCommit = 10_000

	// Livelock detection divides the run into periods called rounds (see the type round). A round ends after
	// max(roundAborts, roundAbortsPerClient × clients) aborted attempts, but lasts at least progressMonitor.longWait.
	roundAborts, roundAbortsPerClient = 25_000, 20
	// A livelock detection round (see the type round) is called futile if all of these conditions hold:
	//
	//   - It has at least futileAborts aborts for each completion.
	//   - Its throughput is at most 1/futileSlowdown of the throughput of a single uncontended client.
	//   - Successful attempts take less than 1/futileSlowdown of its time.
	//
	// The last two conditions exclude a run in which clients keep aborting on one lock while successive holders of
	// the lock commit, whether quickly or slowly.
	futileAborts, futileSlowdown = 1000, 10
	// futileRounds is the number of consecutive rounds (see the type round) with almost only aborts that constitute a
	// livelock. See futileAborts for the exact conditions.
	futileRounds = 2

	// A run that has stopped completing requests is livelocked if, since the last completion, there have been
	// livelockAborts aborts for each open request. With fewer aborts, the run is stalled.
	livelockAborts = 10

	// Clients that time out do not wait for their messages, so nothing else bounds the number of those. They take memory,
	// and a shard searches the branches of one client linearly. See progressMonitor.hasPileUp.
	minPileUp, maxPileUp, pileUpPerClient = 10_000, 500_000, 500
	// eventsPerRequest bounds the pending events of an open request without a pile-up.
	eventsPerRequest = 20
)

// round is a period of the run over which aborts are compared with completions, to detect a livelock.
type round struct {
	from      event.Time
	aborts    tally.Aborts
	completed uint64
	useful    time.Duration // time spent in the attempts that completed a request
	futile    int           // number of consecutive futile rounds (see futileAborts) just before this round
}

// progressMonitor ends a run that has deadlocked, stalled or livelocked, and explains why.
type progressMonitor struct {
	spec      *spec.Run
	loop      *event.Loop
	driver    *driver
	window    *window
	faults    *faults
	report    *reporter
	clients   *client.Clients
	cluster   *nodes.Cluster
	collector *collect.Collector
	policies  *policies.Set

	slowestUncontended time.Duration
	lockTimer          time.Duration // see longestLockTimer
	explainAbortsAlone func() message.Message

	// A request counts as completed if it commits, rolls back, violates a constraint or misses its deadline.
	lastCompleted event.Time    // time of the last completion; initially, when the clients started
	longestGap    time.Duration // longest time between two completions
	abortsSince   tally.Aborts  // the aborts since lastCompleted
	abortsEver    tally.Aborts
	lastAborted   event.Time
	abortsAtOnce  int  // the aborts at the instant lastAborted, since the last completion
	timeouts      int  // the attempts that have reached --attempt-timeout or, after the first of those, a deadline
	anyFinished   bool // some request has ended without being given up
	round         round
	// stalledFor is how long the run has been stalled: no request has completed, and nothing has explained the lack of
	// completions. The comment on watchdogInterval lists the accepted explanations.
	stalledFor time.Duration
}

// longWait returns the time without a completion that is too long to be explained by one slow request.
func (p *progressMonitor) longWait() time.Duration {
	return metric.StarvationFactor * p.slowestUncontended
}

// requestEnded records a completion.
func (p *progressMonitor) requestEnded(r *client.RequestRecord) {
	// A request that is given up after conflicts does not count as completed. A request that ends with a constraint
	// violation does count, because the violation is the program's own outcome. So does a missed deadline or a last timeout,
	// which the result reports; the type liveness looks for the bugs that this could hide.
	missed := r.End > 0 && r.End == p.clients.LastAbandoned()
	if r.Ending == client.EndGivenUp && !missed && r.Reason != txnproto.Constraint && r.Reason != txnproto.NoReason {
		return
	}
	p.anyFinished = p.anyFinished || r.Ending != client.EndGivenUp
	if p.hasOnlyAbandoned() {
		p.driver.end(stopOnlyAbandoned)
	}
	p.round.completed++
	p.round.useful += r.End.Sub(r.LastTry)
	p.longestGap = max(p.longestGap, r.End.Sub(p.lastCompleted))
	p.lastCompleted = r.End
	p.abortsSince.Reset()
	p.abortsAtOnce = 0
}

// attemptAborted counts an abort for livelock detection. If the abort ends the current round (see the type round),
// attemptAborted decides whether the round was futile, that is, had almost only aborts (see futileAborts). After
// futileRounds consecutive futile rounds, attemptAborted ends the run as livelocked.
func (p *progressMonitor) attemptAborted(reason txnproto.AbortReason) {
	p.abortsSince.Add(reason, 1)
	p.abortsEver.Add(reason, 1)
	p.round.aborts.Add(reason, 1)
	if now := p.loop.Now(); now != p.lastAborted {
		p.lastAborted, p.abortsAtOnce = now, 0
	}
	p.abortsAtOnce++
	if reason == txnproto.RPCTimeout {
		p.faults.countTimeout()
		p.faults.outages.requestsHeld() // a shard without a leader refuses calls, so that only the attempt times out
	}
	if reason == clienthook.TimeoutAbort || reason == clienthook.DeadlineAbort && p.timeouts > 0 {
		p.timeouts++
		if p.hasPileUp() && !p.driver.ended() {
			p.driver.end(stopPileUp)
		}
	}
	k := &p.round
	lasted := p.loop.Now().Sub(k.from)
	if k.aborts.Total() < uint64(max(roundAborts, roundAbortsPerClient*p.spec.Clients)) || lasted <= p.longWait() || p.driver.ended() {
		return
	}
	next := round{from: p.loop.Now()}
	if k.aborts.Total() >= futileAborts*k.completed && lasted >= time.Duration(futileSlowdown*k.completed)*p.slowestUncontended &&
		k.useful < lasted/futileSlowdown && !p.faults.recovering() && !p.isOutage(k.aborts) && p.cluster.Unavailable() == "" && !p.clients.Pausing(lasted/futileSlowdown) {
		next.futile = k.futile + 1
	}
	if next.futile == futileRounds {
		p.driver.end(stopLivelock)
		return
	}
	if next.futile > 0 && !p.window.open {
		// A livelock may have begun during the warm-up. Discard the statistics so far, so that the result covers only
		// the livelock if the run ends soon.
		p.window.reset()
	}
	*k = next
}

// hasPileUp reports whether attempts that have timed out have left too many events pending.
func (p *progressMonitor) hasPileUp() bool {
	limit := min(minPileUp+pileUpPerClient*p.spec.Clients, maxPileUp+eventsPerRequest*p.spec.Clients)
	return min(p.loop.Len(), 2*p.timeouts) > limit // each leaves an operation and its abort
}

// hasOnlyAbandoned reports whether a closed loop has done nothing but pile up requests that missed their deadlines.
// Validation refuses most such runs, but does not know which classes occur, nor every bottleneck.
func (p *progressMonitor) hasOnlyAbandoned() bool {
	return !p.anyFinished && p.timeouts == 0 && p.spec.Deadline != "" && p.spec.Rate == 0 && p.loop.Len() > maxPileUp+eventsPerRequest*p.spec.Clients
}

// failLivelocked fails a run that has completed almost no requests since the given time, while its attempts kept
// aborting. The verdict is normally "livelocked". The verdict is "stalled" if no request completed and some operations
// were blocked for the whole time, unless wereStarved finds that the blocking was starvation.
func (p *progressMonitor) failLivelocked(from event.Time, completed uint64, aborts tally.Aborts) {
	if who := p.cluster.WhoWaits(from); who != "" && completed == 0 {
		lasted := p.since(from)
		if p.wereStarved(from) {
			p.report.fail(reports.VerdictLivelocked, "no request completed in the last %s of virtual time, while %d newer attempts overtook older ones and aborted (main reason: %v); "+
				"starved: %s; %s", lasted, aborts.Total(), aborts.Commonest(), who, p.advice())
			return
		}
		p.report.fail(reports.VerdictStalled, "no request completed in the last %s of virtual time; blocked throughout: %s; aborts in that time: %d",
			lasted, who, aborts.Total())
		return
	}
	// Attempts also abort without end on the locks of a waiter that is never woken. Less contention is no remedy then.
	halfway := from.Add(p.loop.Now().Sub(from) / 2)
	if who := nodes.WhoWaitsForEnded(p.cluster, halfway); who != "" && completed == 0 {
		p.report.fail(reports.VerdictLivelocked, "no request completed in the last %s of virtual time, while %d attempts were aborted (main reason: %v); "+
			"blocked for most of that time: %s", p.since(from), aborts.Total(), aborts.Commonest(), who)
		return
	}
	done := "no request"
	if completed > 0 {
		done = fmt.Sprintf("only %d of the requests", completed)
	}
	p.report.fail(reports.VerdictLivelocked, "%s completed in the last %s of %s of virtual time, while %d attempts were aborted %v",
		done, p.since(from), p.since(p.driver.began), aborts.Total(), p.explainAborts(aborts.Commonest()))
}

// failZeroTime fails a run in which virtual time has stopped advancing. If an attempt and its retry take no time, a
// conflict repeats without end, while the transaction that causes it waits for an event that is due later.
func (p *progressMonitor) failZeroTime(open int) {
	now := p.loop.Now()
	if p.lastAborted == now && p.abortsAtOnce >= livelockAborts*max(1, open) {
		p.report.fail(reports.VerdictLivelocked, "virtual time stopped advancing at %v, because attempts abort and are retried in zero time (main reason: %v): "+
			"try %v with a %v above 0", now, p.abortsSince.Commonest(), message.SettingValue("retry", "exponential"), message.Setting("backoff"))
		return
	}
	p.report.fail(reports.VerdictStalled, "virtual time stopped advancing at %v because requests take zero time; outstanding requests: %d%s", now, open, p.stallCause())
}

func (p *progressMonitor) advice() message.Message {
	setup := observeSetup(p.spec, p.cluster.Config().Net.Config())
	return diagnosis.LivelockAdvice(&setup)
}

// explainAborts returns text that names the main abort reason. If the workload has several classes and exactly one
// never commits, the text names that class too. If contention can be the cause, the text advises how to reduce
// contention.
func (p *progressMonitor) explainAborts(reason txnproto.AbortReason) message.Message {
	text, own := "(main reason: "+reason.String(), reason >= txnproto.NumReasons
	if own {
		text += ", " + reason.Help()
	}
	if stuck := p.report.result.NeverCommitted(); len(stuck) == 1 && len(p.report.result.Classes) > 1 {
		text += "; no request of class " + stuck[0].Name + " committed"
	}
	if reason == clienthook.TimeoutAbort {
		if p.spec.AttemptTimeout < p.slowestUncontended {
			text += "; a request can take " + units.Duration(units.ThreeDigits(p.slowestUncontended)) + " even when it is alone"
		}
		return message.Sprintf("%s): try a longer %v", text, message.Setting("attempt-timeout"))
	}
	if own {
		if why := p.explainAbortsAlone(); why != nil {
			return message.Sprintf("%s): %v", text, why)
		}
	}
	switch {
	case p.spec.Clients == 1, p.spec.MPL == 1, reason == txnproto.RPCTimeout, reason == txnproto.LeaderChange:
		return message.Text(text + ")")
	// The protocol has registered this reason itself. An example is a limit on the age of a transaction.
	case own:
		return message.Sprintf("%s); if contention causes that, %v", text, p.advice())
	default:
		return message.Sprintf("%s): %v", text, p.advice())
	}
}

// wereStarved reports whether the operations that have been blocked since the given time are starved rather than
// deadlocked. To find out, it stops all retries and checks whether the operations then proceed. In a run with faults
// it returns false without stopping the retries, because the progress check (see liveness) still needs the clients.
func (p *progressMonitor) wereStarved(from event.Time) bool {
	// Skip the check if the wait has been short. A lock timeout or a deadlock detector could still break a deadlock
	// during the check, and the deadlock would be mistaken for starvation.
	if p.faults.plan.HasFailures() || p.loop.Now().Sub(from) < 2*p.lockTimer {
		return false
	}
	p.clients.StopAttempts()
	return p.driver.drive(func() bool { return p.cluster.WhoWaits(from) == "" }, drainBatch, stallTimeout)
}

func (p *progressMonitor) since(t event.Time) string {
	return units.Duration(units.ThreeDigits(p.loop.Now().Sub(t)))
}

// isOutage reports whether the aborts are mainly due to failures, and not to contention.
func (p *progressMonitor) isOutage(aborts tally.Aborts) bool {
	// Attempts that wait for an unreachable shard hold their locks on the others, so most aborts can be conflicts.
	if p.faults.obstacle() != "" {
		return true
	}
	reason := aborts.Commonest()
	return p.spec.Faults().Detected() && (reason == txnproto.RPCTimeout || reason == txnproto.LeaderChange)
}

// restarting reports whether the open requests have kept aborting since the last completion.
func (p *progressMonitor) restarting(open []client.OpenRequest) bool {
	if p.isOutage(p.abortsSince) {
		return false
	}
	active := max(1, min(len(open), mostStarted(p.spec)))
	return p.abortsSince.Total() >= livelockAborts*uint64(active) && p.cluster.Unavailable() == ""
}

// checkAtEnd fails a run that reached its planned end after it had stopped completing requests.
func (p *progressMonitor) checkAtEnd(open []client.OpenRequest, waiting int) {
	now := p.loop.Now()
	gap, window := now.Sub(p.lastCompleted), now.Sub(p.window.from)
	restarting := p.restarting(open)
	if !restarting {
		if len(open) == 0 {
			return
		}
		gap = min(gap, now.Sub(open[0].Arrival)) // before the oldest open request arrived, the clients were in their think time
	}
	// The gap is the time without a completion. If it is similar to earlier gaps, such as waits for a lock timeout,
	// it can be expected to end as they did. Only a much longer gap shows that the run has stopped.
	stopped := gap >= window/4 && (restarting && gap > p.longestGap || gap > max(3*p.longestGap, watchdogInterval))
	nothing := p.report.result.Committed+p.report.result.RolledBack == 0 && p.lastCompleted <= p.window.from
	allGivenUp := nothing && restarting && p.report.result.GivenUp > 0
	switch {
	case (p.faults.recovering() || p.driver.allDone()) && !nothing:
	case !allGivenUp && (gap <= p.longWait() || p.slowestUncontended == 0 || !stopped && !nothing):
	case restarting:
		p.failLivelocked(p.lastCompleted, 0, p.abortsSince)
	default:
		p.stalledFor = gap / 2
		p.report.fail(reports.VerdictStalled, "no request completed in the last %s of virtual time%s; outstanding requests: %d, blocked operations: %d%s",
			p.since(p.lastCompleted), p.adviseLongerDuration(), len(open), waiting, p.whyIdle(open))
	}
}

// adviseLongerDuration advises a --duration that is long enough for a stall either to end or to be detected by the
// watchdog.
func (p *progressMonitor) adviseLongerDuration() message.Message {
	longer := (p.spec.Duration + 2*max(stallTimeout, p.lockTimer)).Round(time.Minute)
	if p.spec.Duration == 0 || longer > p.spec.MaxVirtualTime {
		return nil
	}
	question := "a timeout or a restart ends the stall"
	if runset.HighestUtilization(p.report.result) >= runset.SaturatedUtilization {
		question = "the requests are only queued at saturated hardware"
	}
	return message.Sprintf(" (%v shows whether %s)", message.SettingValue("duration", units.Duration(longer)), question)
}

// start schedules the watchdog, a periodic event that checks for a stall and calls onTick. start must be called when
// the clients start.
func (p *progressMonitor) start(onTick func()) {
	p.lastCompleted, p.round.from = p.loop.Now(), p.loop.Now()
	var seen, attempts uint64
	furthest := 0
	var still time.Duration // time since an attempt last started or advanced
	var h event.HandlerID
	h = p.loop.Handle("run.watch", func(uint64) {
		onTick()
		done, txns := p.clients.Ended(), p.clients.Txns()
		completed := done != seen && txns-attempts < maxAttemptsPerCommit*(done-seen)
		if completed {
			furthest = 0
		}
		started := txns != attempts
		seen, attempts = done, txns
		ops := p.clients.Furthest()
		if completed || ops > furthest || p.expectsNoProgress() {
			p.stalledFor = 0
		} else {
			p.stalledFor += watchdogInterval
		}
		if still = min(still+watchdogInterval, p.stalledFor); started {
			still = 0
		}
		furthest = max(furthest, ops)
		idle := p.loop.Len() <= p.controlEvents() || p.deadlocked(still)
		switch {
		case idle && p.clients.AnyOpen():
			p.driver.end(stopNoEvents)
		case p.stalledFor >= p.stallLimit() && p.clients.AnyOpen():
			p.driver.end(stopStalled)
		}
		if !p.driver.ended() {
			p.loop.After(watchdogInterval, h, 0)
		}
	})
	p.loop.After(watchdogInterval, h, 0)
}

// expectsNoProgress reports whether something other than a stall explains an interval without progress.
func (p *progressMonitor) expectsNoProgress() bool {
	return !p.clients.AnyOpen() || p.clients.Pausing(watchdogInterval) || p.cluster.Delayed(watchdogInterval) ||
		p.faults.plan.HealsIn(p.driver.elapsed()) > 0
}

// stallLimit returns how long a run may make no progress before it counts as stalled.
func (p *progressMonitor) stallLimit() time.Duration {
	limit := max(stallTimeout, timeoutFactor*p.clients.Slowest(), p.faults.healingTime())
	// A slow deadlock detector or a long lock timeout may yet end the waits.
	if p.lockTimer > stallTimeout && p.cluster.Waiting() > 0 {
		return max(limit, 2*p.lockTimer)
	}
	return limit
}

// deadlocked reports whether a run with faults or follower reads is deadlocked. Other runs detect a deadlock by an
// empty event queue, but with faults or follower reads, periodic messages keep the queue from becoming empty.
//
// The parameter "still" is the time since an attempt last started or advanced. The run is deadlocked if operations are
// blocked, no active or future fault explains the blocking, and that time exceeds every timer that could end the wait.
func (p *progressMonitor) deadlocked(still time.Duration) bool {
	f := p.faults
	if !p.spec.Faults().Detected() && p.spec.Design().MaxStaleness() == 0 || still < p.faults.recoveryTime()+2*p.lockTimer || p.driver.elapsed() < f.plan.End()+p.faults.recoveryTime() {
		return false
	}
	disturbed := slices.ContainsFunc(f.injector.Active(), func(a fault.Fault) bool { return !a.Kind.StopsNodes() })
	return !disturbed && p.cluster.Led() && p.cluster.Waiting() > 0
}

// controlEvents returns the number of pending events that control the run, and are not part of the simulated
// system.
func (p *progressMonitor) controlEvents() int {
	own := 1 // the event for --max-virtual-time
	if p.spec.Duration > 0 {
		own++
	}
	if !p.window.open || p.spec.Precision > 0 {
		own++ // the end of the warm-up, or the next check of the precision
	}
	return own
}

// whyIdle describes what happened while no request completed.
func (p *progressMonitor) whyIdle(open []client.OpenRequest) string {
	return timestampWaiters(open) + p.stallCause() + p.faults.describeActive()
}

// timestampWaiters describes the open requests that wait for a timestamp, if any.
func timestampWaiters(open []client.OpenRequest) string {
	n := 0
	for i := range open {
		if open[i].Doing == client.DoingTimestamp {
			n++
		}
	}
	if n == 0 {
		return ""
	}
	return fmt.Sprintf(", requests waiting for a timestamp: %d", n)
}

// stallCause names the leaderless shards, the blocked transactions or the main abort reason.
func (p *progressMonitor) stallCause() string {
	if l := p.cluster.Unavailable(); l != "" {
		return "; " + l + ": no quorum of replicas is reachable"
	}
	n, most := p.collector.Barren()
	if who := p.cluster.WhoWaits(p.loop.Now().Add(-p.stalledFor)); who != "" {
		return fmt.Sprintf("; blocked: %s; aborts in that time: %d", who, n)
	}
	if n > 0 {
		return fmt.Sprintf("; aborts in that time: %d (main reason: %v)", n, most)
	}
	return ""
}

// nearLivelock describes a run in which some requests completed but almost all attempts aborted.
func (p *progressMonitor) nearLivelock() message.Message {
	if p.report.result.AbortRatio < 0.95 {
		return nil
	}
	if l := p.cluster.Unavailable(); l != "" {
		return message.Text("; " + l) // the outage explains the aborts
	}
	return message.Sprintf("; near livelock, with at least 95%% of attempts aborted %v", p.explainAborts(p.abortsEver.Commonest()))
}

// stalledByAdmission reports whether the run has ended because the admission policy starts nothing. A run that reaches its
// planned end, as it does if deadlines expire, must have been idle for most of its time.
func (p *progressMonitor) stalledByAdmission() bool {
	since := p.policies.IdleSince()
	if since == event.Never || p.driver.stop == stopInterrupted {
		return false
	}
	ranDry := p.driver.stop == stopNoEvents || p.driver.stop == notStopped
	return ranDry || p.loop.Now().Sub(since) > min(stallTimeout, p.driver.elapsed())/2
}

// explainStop sets the verdict and its explanation according to the reason why the run ended.
func (p *progressMonitor) explainStop(open []client.OpenRequest, waiting int) {
	if p.stalledByAdmission() {
		p.report.fail(reports.VerdictStalled, "%s", p.policies.ExplainIdle(p.loop.Now()))
		return
	}
	switch p.driver.stop {
	case stopOnlyAbandoned:
		p.report.fail(reports.VerdictLivelocked, "every request is abandoned, faster than the nodes can discard its messages, and %d events are pending: "+
			"try a longer %v, or a think time", p.loop.Len(), message.Setting("deadline"))
	case stopPileUp:
		p.report.fail(reports.VerdictLivelocked, "attempts time out faster than the nodes can discard their messages, and %d events are pending: "+
			"try a longer %v or backoff, or fewer clients", p.loop.Len(), message.Setting("attempt-timeout"))
	case stopDone:
		p.checkAtEnd(open, waiting)
	case stopLivelock:
		k := &p.round
		p.failLivelocked(k.from, k.completed, k.aborts)
	case stopNoEvents:
		if waiting > 0 {
			p.report.fail(reports.VerdictDeadlocked, "unresolved deadlock (outstanding requests: %d, blocked operations: %d): %s",
				len(open), waiting, p.cluster.WhoWaits(p.loop.Now()))
			return
		}
		p.report.fail(reports.VerdictStalled, "no events left to simulate; outstanding requests: %d; %s", len(open), p.cluster.Unrest())
	case stopStalled:
		if p.restarting(open) {
			p.failLivelocked(p.lastCompleted, 0, p.abortsSince)
			return
		}
		p.report.fail(reports.VerdictStalled, "few or no requests completed for %s of virtual time; outstanding requests: %d, blocked operations: %d%s",
			units.Duration(p.stalledFor), len(open), waiting, p.whyIdle(open))
	case stopTimeLimit:
		p.report.fail(reports.VerdictVirtualTimeBound, "reached %v; outstanding requests: %d, blocked operations: %d%s%v",
			message.SettingValue("max-virtual-time", units.Duration(p.spec.MaxVirtualTime)), len(open), waiting, timestampWaiters(open), p.nearLivelock())
	case stopZeroTimeLoop:
		p.failZeroTime(len(open))
	case stopNoLeader:
		p.report.fail(reports.VerdictStalled, "clients could not start: %s after %s of virtual time", p.cluster.Unavailable(), units.Duration(spec.ElectionBound))
	case stopInterrupted:
		p.report.fail(reports.VerdictCutShort, "interrupted after %d requests", p.clients.Ended())
	case notStopped:
		// The events ran out before the watchdog fired.
		p.report.fail(reports.VerdictStalled, "no events left to simulate; outstanding requests: %d", len(open))
	default:
		panic("sim: unknown reason to stop")
	}
}

// longestLockTimer returns an upper bound on the run's lock timeouts and deadlock detection intervals.
func longestLockTimer(w txnproto.Workload, protocolTimer time.Duration) time.Duration {
	if _, ok := w.(sqlWorkload); ok {
		return max(stallTimeout, protocolTimer) // SQL scripts can set their own timeouts, which are not known here
	}
	return protocolTimer
}

// longestProtocolTimer is the longest duration among the protocol's parameters.
func longestProtocolTimer(protocol *txnproto.Protocol, params txnproto.Params) (longest time.Duration) {
	for _, p := range protocol.Params {
		if p.Kind == txnproto.ParamDuration {
			longest = max(longest, params.Duration(p.Name))
		}
	}
	return longest
}
