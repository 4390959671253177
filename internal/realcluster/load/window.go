package load

import (
	"slices"
	"time"

	"interleave/internal/analysis/collect"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/units"
	"interleave/internal/realcluster/machine"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/client"
)

// timeWindow opens the window, and returns when the clients must stop.
func (l *Load) timeWindow() {
	var warm, over <-chan time.Time
	if l.Warmup > 0 {
		warm = time.After(l.Warmup)
	}
	if l.Duration > 0 {
		over = time.After(l.Duration)
	}
	for watchdog := time.Tick(l.StallTimeout / 10); ; {
		select {
		case <-warm:
			l.cluster.ResetUsage()
			l.locked(func() {
				l.collector.ResetWindow(l.now())
				l.measuring = true
				l.onTimeUp()
			})
		case <-over:
			l.locked(l.onTimeUp)
		case <-watchdog:
			l.locked(l.stopIfStalled)
		case <-l.stopped:
			return
		case <-l.ctx.Done():
			return
		}
	}
}

// onTimeUp closes the window if it is complete. Clients with requests in progress continue until one completes, which
// tells a deadlock from a window that is merely short.
func (l *Load) onTimeUp() {
	l.closeIfComplete()
	if l.result != nil && !slices.ContainsFunc(l.sessions, func(s *session) bool { return s.request != nil }) {
		l.stop()
	}
}

func (l *Load) requestEnded(r *client.RequestRecord) {
	l.lastEnd, l.aborts = r.End, 0
	if r.Ending == client.EndCommitted {
		l.latency.Add(machine.Durations{Count: 1, Sum: r.End.Sub(r.Arrival)})
	}
	l.collector.RequestEnded(r)
	l.closeIfComplete()
	if l.result != nil {
		l.stop()
	}
}

// stopIfStalled fails a run in which requests are in progress, and none has completed for too long.
func (l *Load) stopIfStalled() {
	overdue := func(s *session) bool {
		return s.request != nil && l.now().Sub(max(s.request.Arrival, l.lastEnd)) > l.StallTimeout
	}
	if l.stopping || !slices.ContainsFunc(l.sessions, overdue) {
		return
	}
	if l.result == nil {
		l.closeWindow()
	}
	l.result.Verdict, l.result.Why = result.VerdictStalled, "no request completed for "+units.Time(int64(l.StallTimeout))
	if l.aborts > len(l.sessions) {
		l.result.Verdict = result.VerdictLivelocked
	}
	l.stop()
}

func (l *Load) stop() {
	if !l.stopping {
		l.stopping = true
		close(l.stopped)
	}
}

func (l *Load) closeIfComplete() {
	if l.result == nil && l.measuring && time.Since(l.began) >= l.Duration && l.collector.Ended() >= uint64(l.Requests) {
		l.closeWindow()
	}
}

// closeWindow computes the statistics.
func (l *Load) closeWindow() {
	var open []collect.Open
	for _, s := range l.sessions {
		if r := s.request; r != nil {
			open = append(open, collect.Open{Request: r.Request, Client: r.Client, Class: r.Class, Attempts: r.Attempts, Arrival: r.Arrival, Reason: r.Reason})
		}
	}
	r := l.windows.Finish(l.collector, l.now(), open)
	r.Measured = &result.Measurement{Procedure: &result.Procedure{Slices: l.windows.Each()}}
	r.WarmupNS = r.VirtualNS - r.WindowNS
	r.Laws = []result.Law{} // They relate the components of latency, which a client cannot observe.
	runset.MarkCensored(r)
	if w, ok := l.db.Workload.(txnproto.Standardized); ok {
		r.SetStandard(w.Standard())
	}
	l.result = r
}
