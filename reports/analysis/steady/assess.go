package steady

import (
	"math"
	"time"

	"interleave/internal/base/message"
	"interleave/reports/analysis/outcome"
	"interleave/reports/analysis/stats"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/reports/result/note"
	"interleave/txnproto/engine/wire"
)

// These constants are lengths of the warm-up and of the window, in multiples of the mean age of the requests. An
// automatically extended run aims for warmupAges and windowAges. Any run gets a note if it is below the short ones.
const (
	warmupAges, shortWarmupAges = 8, 3
	windowAges, shortWindowAges = 24, 12
)

// shortWarmup reports whether the initial transient extends into the window, and the window is too short to make
// the transient's effect negligible.
func (s *Snapshot) shortWarmup() bool {
	const dilutingAges = 100
	return s.warmup()/shortWarmupAges < s.MeanAge && s.Window.Length/dilutingAges < s.MeanAge
}

// Finished is a simulated run whose window has ended.
type Finished struct {
	Plan     Plan
	Snapshot Snapshot
	// Disturbed says that the run is not meant to reach a steady state, because of a finite workload, a fault or a
	// failover.
	Disturbed bool
	// FallingBehind names the resource that cannot keep up with background writes, or is nil.
	FallingBehind message.Message
	// Gap is the expected time between two commits of a client, or two arrivals, without contention.
	Gap time.Duration
}

func (f *Finished) advisor(r *result.Result) advisor {
	return advisor{&f.Plan, time.Duration(r.WarmupNS), time.Duration(r.WindowNS), ended(r), f.Snapshot.MeanAge, f.Gap}
}

// Assess completes what Mark has found, by what only a simulation can observe. It adds the notes that say why the run is
// not steady, and which lengths would make it so.
func (f *Finished) Assess(r *result.Result) {
	e, a, longerHelps := r.Evidence(), f.advisor(r), len(r.NeverCommitted()) == 0
	switch {
	case r.Verdict == result.VerdictCutShort:
	case r.Verdict.Failed():
		e.Stopped = string(r.Verdict)
	case f.Disturbed:
		e.Disturbed = true
	case f.FallingBehind != nil:
		e.FallingBehind = f.FallingBehind.String()
		r.AddNotes(finding.Note(finding.Unsteady, note.Args{DetailMessage: note.FallingBehind(f.FallingBehind)}))
	case r.ChangesOverTime() && !r.Outcome().Has(outcome.NotSteady): // Only a backlog that no phase explains is unplanned.
		e.Disturbed = true
		combinePhaseIntervals(r)
	case f.Plan.latencyDrifts(&f.Snapshot) && !e.Backlog.Grows && longerHelps:
		e.Drifts = true
		r.AddNotes(finding.Note(finding.Unsteady, note.Args{Detail: e.Reason(), Changes: a.orAutomatic(nil)}))
	case e.Steadiness() != 0:
		f.noteUnsteady(r, a)
		f.noteBeforeStart(r, a)
	case r.Committed > 0 && r.WindowNS > 0 && longerHelps:
		f.noteTooShort(r, a)
		if !f.Snapshot.shortWarmup() { // otherwise the run already has a note with the same advice
			f.noteBeforeStart(r, a)
		}
	}
	if e.Steadiness() != 0 {
		r.Confidence.Withdraw()
	}
	if r.Verdict == result.VerdictOK && r.WindowNS > 0 && ended(r) == 0 && longerHelps {
		r.AddNotes(finding.Note(finding.NothingCommitted, note.Args{Changes: a.firstCommits()}))
	}
}

// AssessPrecision adds a note if the run has not reached the precision that it asked for. REQUIRES: Assess was called.
func (f *Finished) AssessPrecision(r *result.Result) {
	if p := f.Plan.Precision; p > 0 && len(r.NeverCommitted()) == 0 && !f.Snapshot.Window.Precise(p) {
		args := note.Args{Share: p}
		if !r.Outcome().Has(outcome.NotSteady | outcome.FallsBehind) { // otherwise the advice for a steady state takes precedence
			args.Changes = f.advisor(r).precise(r)
		}
		r.AddNotes(finding.Note(finding.PrecisionMissed, args))
	}
}

// noteUnsteady adds a note that explains why the run is not in a steady state. It advises a longer run if
// that can help. A longer run cannot help if the backlog grows without bound, if a class never commits, or
// if an open loop is at capacity.
func (f *Finished) noteUnsteady(r *result.Result, a advisor) {
	args, open := note.Args{Detail: r.Evidence().Reason()}, f.Plan.OpenLoop
	a.age = max(a.age, time.Duration(r.OldestNS)) // the open requests are still getting older, so their mean age is an underestimate
	switch {
	case r.Outcome().Has(outcome.TooShort) && len(r.NeverCommitted()) == 0 && !open:
		args.Detail = note.Ageing(r.OldestNS)
		args.Changes = a.steady(0)
	case r.Outcome().Has(outcome.TooShort) && len(r.NeverCommitted()) == 0:
		args.Changes = a.orAutomatic(nil)
	case r.Outcome().Has(outcome.GrowingBacklog), len(r.NeverCommitted()) > 0, open && r.Breakdown.Share(wire.PartAdmission) >= 0.5:
	case f.Snapshot.Window.Transient.Length > 0: // it is in the first half of the window, so this warm-up covers it
		args.Changes = a.steady(a.warmup + a.window)
	case open:
		args.Changes = a.orAutomatic(nil)
	default:
		args.Changes = a.steady(0)
	}
	if r.ChangesOverTime() { // The phases decide its length.
		args.Changes = nil
	}
	r.AddNotes(finding.Note(finding.Unsteady, args))
}

// noteBeforeStart warns of a window that opened while the clients of a closed loop were still starting.
func (f *Finished) noteBeforeStart(r *result.Result, a advisor) {
	if !f.Plan.OpenLoop && a.warmup < f.Plan.StartSpread {
		r.AddNotes(finding.Note(finding.WarmupBeforeStart, note.Args{Duration: a.warmup, Limit: f.Plan.StartSpread, Changes: a.lengthsFor(0)}))
	}
}

// noteTooShort warns if the warm-up or the window is short relative to the mean age of the requests. It
// also warns of a class with too few samples.
func (f *Finished) noteTooShort(r *result.Result, a advisor) {
	const classMargin = 3
	switch rare := f.Snapshot.Window.rareClass(); {
	case f.Snapshot.shortWarmup():
		r.AddNotes(finding.Note(finding.ShortWindow, note.Args{Subject: finding.Warmup, Duration: a.warmup, Changes: a.steady(0)}))
	case a.window/shortWindowAges < a.age:
		r.AddNotes(finding.Note(finding.ShortWindow, note.Args{Duration: a.window, Changes: a.longerBy(windowAges * a.age.Seconds() / a.window.Seconds())}))
	case rare >= 0 && len(r.Classes) > 1:
		n := f.Snapshot.Window.ByClass[rare]
		r.AddNotes(finding.Note(finding.RareClass, note.Args{
			Subject: r.Classes[rare].Name, Count: n, Changes: a.longerBy(classMargin * classSamples / float64(max(n, 1))),
		}))
	}
}

// combinePhaseIntervals replaces the run's confidence intervals, whose batches would take the planned changes for noise. Only
// the throughput gets a new one, from those of the phases.
func combinePhaseIntervals(r *result.Result) {
	r.Confidence.Withdraw()
	var squares float64
	for i := range r.Phases {
		p := &r.Phases[i]
		if p.WindowNS > 0 && !p.Throughput.Known() {
			return
		}
		half := float64(p.Throughput.Half * stats.Ratio(p.WindowNS, r.WindowNS))
		squares += float64(half * half)
	}
	r.Confidence.Throughput.Half = math.Sqrt(squares)
}
