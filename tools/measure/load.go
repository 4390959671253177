package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"interleave/reports"
	"interleave/reports/result"
	"interleave/sim/event"
	"interleave/txnproto"
)

// drainLimit is how long the attempts in progress, and the final checks, may take after the window.
const drainLimit = 2 * time.Minute

// load is one run's clients on a real cluster.
type load struct {
	*deployment
	predicted *reports.Result
	journal   *journal
	faults    []reports.Fault
}

// measure runs the clients for the run's duration, and checks what they did. The result has the
// starvation thresholds and the guaranteed isolation level of the prediction.
func measure(ctx context.Context, d *deployment, delay time.Duration, predicted *reports.Result) (*reports.Result, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	cfg := reports.Config{Classes: d.workload.Classes(), Clients: d.run.Clients, StarvationAttempts: d.run.StarvationAttempts}
	cfg.Overtaking = predicted.StarvationRule() == result.RuleOvertaken
	for _, class := range predicted.Classes {
		cfg.Thresholds = append(cfg.Thresholds, *class.Starvation.Threshold)
	}
	l := &load{deployment: d, predicted: predicted, journal: newJournal(cfg)}
	measuring, endWindow := context.WithCancel(ctx)
	defer endWindow()
	var terminals []*terminal
	for id := range txnproto.ClientID(d.run.Clients) {
		t, err := newTerminal(ctx, measuring, d, id, l.journal)
		if err != nil {
			return nil, err
		}
		defer t.timer.Stop()
		terminals = append(terminals, t)
	}
	d.network.setDelay(delay)
	l.journal.restart()
	var running sync.WaitGroup
	failOnError := func(work func() error) {
		running.Go(func() {
			if err := work(); err != nil {
				fail(err)
			}
		})
	}
	for _, t := range terminals {
		failOnError(func() error { return l.loop(t) })
	}
	failOnError(func() error { return l.injectFaults(measuring) })
	pause(ctx, d.run.Warmup)
	l.journal.openWindow()
	pause(ctx, d.run.Duration-time.Since(l.journal.start))
	result := l.journal.closeWindow()
	endWindow()
	defer time.AfterFunc(drainLimit, func() { fail(errors.New("the servers do not answer")) }).Stop()
	if running.Wait(); ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	return result, l.complete(ctx, result)
}

// startSpread is the period in which clients start, as in the simulator.
const startSpread = time.Millisecond

func (l *load) loop(t *terminal) error {
	t.timer.Sleep(time.Duration(t.random.Uint64() % uint64(startSpread)))
	for {
		if t.timer.Sleep(l.run.Think.Draw(t.random)); t.measuring.Err() != nil {
			return nil
		}
		if err := t.serveNext(); err != nil {
			return err
		}
	}
}

// injectFaults carries out the plan, which has at most one fault. A fault without a duration stays.
func (l *load) injectFaults(measuring context.Context) error {
	plan, err := l.run.FaultPlan()
	if err != nil || len(plan) == 0 || !pause(measuring, plan[0].At) {
		return err
	}
	f := plan[0]
	target, heal := l.cluster.(faultInjector).inject(f)
	record := reports.Fault{Name: f.Kind.Name + ":" + f.A.String(), Targets: target, FromNS: int64(f.At), ToNS: int64(l.run.Duration)}
	if f.Duration > 0 && pause(measuring, f.Duration) {
		record.ToNS, err = int64(f.At+f.Duration), heal()
	}
	l.faults = append(l.faults, record)
	return err
}

// complete adds the checks and the availability to the statistics of the window.
func (l *load) complete(ctx context.Context, r *reports.Result) error {
	l.network.setDelay(0)
	final, err := l.rows(ctx)
	if err != nil {
		return err
	}
	r.Isolation = reports.Isolation{Promised: l.predicted.Isolation.Promised, Anomalies: []reports.Anomaly{}}
	r.Resources = reports.Resources{Stations: []reports.Station{}, Messages: []reports.Traffic{}}
	(&audit{l.workload, l.journal.commits, final}).check(r)
	if r.Committed+r.RolledBack+r.GivenUp == 0 && !r.Verdict.Failed() {
		if r.Verdict, r.Why = reports.VerdictStalled, "no request completed in the measurement window"; r.AbortedAttempts > 0 {
			r.Verdict = reports.VerdictLivelocked
		}
	}
	if len(l.faults) > 0 {
		r.SetAvailability(l.availability(event.Time(r.VirtualNS)))
	}
	return nil
}

// availability has the gaps between commits, from the fault until end, that reach the prediction's
// threshold for an outage.
func (l *load) availability(end event.Time) *reports.Availability {
	a := &reports.Availability{
		Faults: l.faults, Outages: []reports.Outage{}, Failovers: []reports.Failover{},
		MinOutageNS: l.predicted.Availability.MinOutageNS, ElectionTimeoutNS: l.predicted.Availability.ElectionTimeoutNS,
	}
	previous := l.faults[0].FromNS
	gapEnds := func(at event.Time) {
		if now := int64(min(at, end)); now > previous {
			if now-previous >= a.MinOutageNS {
				a.Outages, a.UnavailableNS = append(a.Outages, reports.Outage{FromNS: previous, ToNS: now}), a.UnavailableNS+now-previous
			}
			previous = now
		}
	}
	for _, c := range l.journal.commits {
		gapEnds(c.End)
	}
	gapEnds(end)
	return a
}
