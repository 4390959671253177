package load

import (
	"slices"
	"time"

	"interleave/experiments/realcluster/machine"
	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/reports/analysis/collect"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
)

// timeWindow opens the window, and returns when the clients must stop.
func (l *Loop) timeWindow(afterWarmup func()) {
	var warm, over <-chan time.Time
	if l.Warmup > 0 {
		warm = time.After(l.Warmup)
	} else if l.Duration > 0 {
		over = time.After(l.Duration)
	}
	for watchdog := time.Tick(l.StallTimeout / 10); ; {
		select {
		case <-warm:
			if afterWarmup != nil {
				afterWarmup()
			}
			l.Locked(func() {
				l.collector.ResetWindow(l.advance())
				l.measuring = true
				if l.Duration > 0 { // A node that was slow to answer must not shorten the window.
					window := l.Duration - l.Warmup
					l.Duration = time.Since(l.began) + window
					over = time.After(window)
				}
				l.onTimeUp()
			})
		case <-over:
			l.Locked(l.onTimeUp)
		case <-watchdog:
			l.Locked(l.stopIfStalled)
		case <-l.stopped:
			return
		case <-l.ctx.Done():
			return
		}
	}
}

// onTimeUp closes the window if it is complete. Clients with requests in progress continue until one completes, which
// tells a deadlock from a window that is merely short.
func (l *Loop) onTimeUp() {
	l.closeIfComplete()
	inProgress := slices.ContainsFunc(l.Clients, func(c *Client) bool { return c.request != nil })
	mayBeStalled := l.StallTimeout > 0 && (inProgress || l.policies.IdleSince() != event.Never)
	if l.result != nil && !mayBeStalled {
		l.stop()
	}
}

func (l *Loop) requestEnded(r *client.RequestRecord, program txnproto.Program) {
	r.Error = r.Ending == client.EndRolledBack && clienthook.EndedByError(program)
	if p, ok := program.(clienthook.EndObserver); ok {
		p.RequestEnded(r.Ending == client.EndCommitted)
	}
	l.lastEnd, l.aborts = r.End, 0
	if r.Ending == client.EndCommitted {
		l.latency.Add(machine.Durations{Count: 1, Sum: r.End.Sub(r.Arrival)})
	}
	l.collector.RequestEnded(r)
	if l.arrivals != nil {
		l.arrivals.ended(r, program)
	}
	l.closeIfComplete()
	if l.result != nil {
		l.stop()
	}
}

// stopIfStalled fails a run in which requests are in progress, and none has completed for too long.
func (l *Loop) stopIfStalled() {
	overdue := func(c *Client) bool {
		return c.request != nil && l.now().Sub(max(c.request.Arrival, l.lastEnd)) > l.StallTimeout
	}
	refused := l.policies.IdleSince() < l.now().Add(-l.StallTimeout)
	if l.stopping || !refused && !slices.ContainsFunc(l.Clients, overdue) {
		return
	}
	if l.result == nil {
		l.closeWindow()
	}
	l.result.Verdict, l.result.Why = result.VerdictStalled, "no request completed for "+units.Time(int64(l.StallTimeout))
	if l.policies.IdleSince() != event.Never {
		l.result.Why = l.policies.ExplainIdle(l.now())
	} else if l.aborts > len(l.Clients) {
		l.result.Verdict = result.VerdictLivelocked
	}
	l.stop()
}

func (l *Loop) stop() {
	if !l.stopping {
		l.stopping = true
		close(l.stopped)
	}
}

func (l *Loop) closeIfComplete() {
	if l.result == nil && l.measuring && time.Since(l.began) >= l.Duration && l.collector.Ended() >= uint64(l.Requests) {
		l.closeWindow()
	}
}

// closeWindow computes the statistics.
func (l *Loop) closeWindow() {
	now, measured := l.advance(), &result.Measurement{}
	var open []collect.Open
	for _, c := range l.Clients {
		if c.request != nil {
			open = append(open, unfinished(c.request))
		}
	}
	if l.arrivals != nil {
		open = append(open, l.arrivals.queued()...)
		measured.ArrivalLatenessNS = int64(l.arrivals.lateness.Mean())
	}
	r := l.windows.Finish(l.collector, now, open)
	measured.Procedure = &result.Procedure{Slices: l.windows.Each()}
	r.Measured = measured
	r.WarmupNS = r.VirtualNS - r.WindowNS
	r.Laws = []result.Law{} // They relate the components of latency, which a client cannot observe.
	r.MarkCensored()
	if w, ok := l.workload.(txnproto.Standardized); ok {
		r.SetStandard(w.Standard())
	}
	if l.Surges != nil {
		r.SetAvailability(l.arrivals.availability(now))
	}
	if l.policies.IdleSince() < now/2 { // Deadlines would keep ending requests, and hide this stall.
		r.Verdict, r.Why = result.VerdictStalled, l.policies.ExplainIdle(now)
	}
	l.result = r
}

func unfinished(r *client.RequestRecord) collect.Open {
	return collect.Open{Request: r.Request, Client: r.Client, Class: r.Class, Attempts: r.Attempts, Arrival: r.Arrival, Reason: r.Reason}
}
