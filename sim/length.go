package sim

import (
	"cmp"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/collect"
	"interleave/reports/analysis/steady"
	"interleave/sim/spec"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
)

// runLength carries out the steps of the stopping rule in package steady, which end the warm-up and the measurement
// window. They do not affect the simulated events: a run has the same digest if the lengths that the rule chose are given
// explicitly.
type runLength struct {
	plan        steady.Plan
	loop        *event.Loop
	driver      *driver
	window      *window
	stats       *requestStats
	clients     *client.Clients
	collector   *collect.Collector
	uncontended []time.Duration // mean latency with a single client, indexed by class

	step  steady.Step
	timer event.HandlerID

	clientCheck uint64 // the number of ended requests at which to test for too few clients next, or 0
}

// roundsBeforeClientCheck is the number of requests per client after which conflicts have had time to show.
const roundsBeforeClientCheck = 8

func planOf(s *spec.Run, workload txnproto.Workload) steady.Plan {
	p := s.Length().Plan()
	p.Sessions, p.StartSpread = mostStarted(s), cmp.Or(s.StartSpread, clienthook.StartSpread)
	p.Drifts = p.Drifts && drifts(workload, p.OpenLoop)
	return p
}

// drifts reports whether a workload declares that it drifts, in an open or a closed loop; see workloads/drift.go.
func drifts(w txnproto.Workload, openLoop bool) bool {
	d, ok := w.(interface{ Drifts(openLoop bool) bool })
	return ok && d.Drifts(openLoop)
}

// mostStarted returns the largest number of requests that can be open without queueing for a client.
func mostStarted(s *spec.Run) int { return s.Clients * max(bufferedRetries(s), 1) }

// planWarmup schedules the first check of the warm-up.
func (l *runLength) planWarmup() {
	l.step, l.timer = l.plan.First(), l.loop.Handle("run.window", func(uint64) { l.check(l.plan.AtTime) })
	if l.step.Requests == 0 {
		l.loop.At(l.driver.began.Add(l.step.At), l.timer, 0)
	}
}

// requestEnded is called after each request, with the number of requests ended so far.
func (l *runLength) requestEnded(ended uint64) {
	if ended == l.clientCheck {
		l.clientCheck += ended / 4
		if l.stats.needsMoreClients() {
			l.driver.end(stopFewClients)
		}
	}
	if l.window.open {
		ended -= l.window.endedBefore
	}
	switch {
	case l.driver.ended():
	case l.window.open && l.driver.allDone():
		l.driver.end(stopDone)
	case l.plan.Due(&l.step, ended, l.stats.Work, l.driver.elapsed()):
		l.check(l.plan.AtRequest)
	}
}

// check takes the step that the rule chooses.
func (l *runLength) check(rule func(steady.Step, *steady.Snapshot) steady.Step) {
	if l.driver.ended() && !l.window.open {
		return
	}
	snapshot := l.snapshot(l.clients.Open())
	last := l.step
	l.step = rule(last, &snapshot)
	switch {
	case l.step.Phase == steady.WarmingUp:
		l.window.open = false
	case last.Phase == steady.WarmingUp:
		l.window.open = true
		if l.window.reset(); l.driver.allDone() {
			l.driver.end(stopDone) // there is nothing to measure
		}
	}
	if l.step.Phase == steady.Done {
		l.driver.end(stopDone)
	} else if l.step.At > 0 {
		l.loop.At(l.driver.began.Add(l.step.At), l.timer, 0)
	}
}

// snapshot describes the run, given its open requests. Until the warm-up has ended, the window is the whole run.
func (l *runLength) snapshot(open []client.OpenRequest) steady.Snapshot {
	now := l.loop.Now()
	s := steady.Snapshot{
		Elapsed: l.driver.elapsed(), Totals: l.stats.Totals, Open: len(open), MeanAge: l.stats.meanAge(now, open),
		Window: steady.Window{
			Length: now.Sub(l.window.from), Ended: l.clients.Ended() - l.window.endedBefore,
			ByClass: slices.Clone(l.window.byClass), Uncontended: l.uncontended, Series: l.collector.Series(now),
		},
	}
	if s.Ended = l.clients.Ended(); len(open) > 0 {
		s.Oldest = now.Sub(open[0].Arrival)
	}
	return s
}
