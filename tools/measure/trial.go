package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"interleave/experiments/realcluster/load"
	"interleave/experiments/realcluster/machine"
	"interleave/internal/kernel/event"
	"interleave/reports"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// drainLimit is how long the attempts in progress, and the final checks, may take after the window.
const drainLimit = 2 * time.Minute

// trial is one run's clients on a real cluster.
type trial struct {
	*deployment
	loop      *load.Loop
	terminals []*terminal
	commits   []commit // in order of time, including those outside the window
	faults    []result.Fault
}

// commit is a committed attempt as its client saw it.
type commit struct {
	client.AttemptRecord
	reads  []txnproto.Row
	writes []txnproto.Put
}

// newTrial connects clients, whose sessions last until ctx is done.
func newTrial(ctx context.Context, d *deployment, clients int, cfg load.Config) (*trial, error) {
	timers, err := machine.NewTimers(ctx)
	if err != nil {
		return nil, err
	}
	cfg.Retry, cfg.Policies = d.run.RetryPolicy(), d.run.Policies()
	t := &trial{deployment: d, loop: load.NewLoop(ctx, cfg, d.workload, d.run.Seed, clients, timers)}
	for _, c := range t.loop.Clients {
		session, err := d.connect(ctx, c.ID)
		if err != nil {
			return nil, err
		}
		t.terminals = append(t.terminals, &terminal{Client: c, trial: t, session: session})
	}
	return t, nil
}

// measure runs the clients for the run's duration, and checks what they did. The result has the
// starvation thresholds and the guaranteed isolation level of the prediction.
func measure(ctx context.Context, d *deployment, delay time.Duration, predicted *reports.Result) (*reports.Result, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	cfg := load.Config{
		Think: d.run.Think, StartSpread: d.run.StartSpread, Warmup: d.run.Warmup, Duration: d.run.Duration,
		StarvationAttempts: d.run.StarvationAttempts, Overtaking: predicted.StarvationRule() == result.RuleOvertaken,
	}
	for _, class := range predicted.Classes {
		cfg.Thresholds = append(cfg.Thresholds, *class.Starvation.Threshold)
	}
	t, err := newTrial(ctx, d, d.run.Clients, cfg)
	if err != nil {
		return nil, err
	}
	d.network.setDelay(delay)
	measuring, endWindow := context.WithCancel(ctx)
	var injecting sync.WaitGroup
	injecting.Go(func() {
		if err := t.injectFaults(measuring); err != nil {
			fail(err)
		}
	})
	t.loop.Measure(load.Driver{Serve: t.serve, Fail: fail})
	endWindow()
	defer time.AfterFunc(drainLimit, func() { fail(errors.New("the servers do not answer")) }).Stop()
	measured := t.loop.Wait()
	injecting.Wait()
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	return measured, t.complete(ctx, measured, predicted)
}

func (t *trial) serve(c *load.Client) (err error) {
	terminal := t.terminals[c.ID]
	t.loop.Unlocked(func() { err = terminal.session.serve(terminal) })
	return err
}

// injectFaults carries out the plan, which has at most one fault. A fault without a duration stays.
func (t *trial) injectFaults(measuring context.Context) error {
	plan, err := t.run.Faults().Plan()
	if err != nil || len(plan) == 0 || !pause(measuring, plan[0].At) {
		return err
	}
	f := plan[0]
	target, heal := t.cluster.(faultInjector).inject(f)
	record := result.Fault{Name: f.Kind.Name + ":" + f.A.String(), Targets: target, FromNS: int64(f.At), ToNS: int64(t.run.Duration)}
	if f.Duration > 0 && pause(measuring, f.Duration) {
		record.ToNS, err = int64(f.At+f.Duration), heal()
	}
	t.faults = append(t.faults, record)
	return err
}

// complete adds the checks and the availability to the statistics of the window.
func (t *trial) complete(ctx context.Context, r, predicted *reports.Result) error {
	t.network.setDelay(0)
	final, err := t.rows(ctx)
	if err != nil {
		return err
	}
	r.Isolation = result.Isolation{Promised: predicted.Isolation.Promised, Anomalies: []result.Anomaly{}}
	r.Resources = result.Resources{Stations: []result.Station{}, Messages: []result.Traffic{}}
	(&audit{t.workload, t.commits, final}).check(r)
	if r.Committed+r.RolledBack+r.GivenUp == 0 && !r.Verdict.Failed() {
		if r.Verdict, r.Why = reports.VerdictStalled, "no request completed in the measurement window"; r.AbortedAttempts > 0 {
			r.Verdict = reports.VerdictLivelocked
		}
	}
	if len(t.faults) > 0 {
		r.SetAvailability(t.availability(event.Time(r.VirtualNS), predicted))
	}
	return nil
}

// availability has the gaps between commits, from the fault until end, that reach the prediction's
// threshold for an outage.
func (t *trial) availability(end event.Time, predicted *reports.Result) *result.Availability {
	a := &result.Availability{
		Faults: t.faults, Outages: []result.Outage{}, Failovers: []result.Failover{},
		MinOutageNS: predicted.Availability.MinOutageNS, ElectionTimeoutNS: predicted.Availability.ElectionTimeoutNS,
	}
	previous := t.faults[0].FromNS
	gapEnds := func(at event.Time) {
		if now := int64(min(at, end)); now > previous {
			if now-previous >= a.MinOutageNS {
				a.Outages, a.UnavailableNS = append(a.Outages, result.Outage{FromNS: previous, ToNS: now}), a.UnavailableNS+now-previous
			}
			previous = now
		}
	}
	for _, c := range t.commits {
		gapEnds(c.End)
	}
	gapEnds(end)
	return a
}
