package timelines

import (
	"context"
	"slices"
	"time"

	"interleave/internal/base/units"
	"interleave/internal/kernel/event"
	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const (
	// columns is the resolution of a timeline with faults, which can have millions of attempts.
	columns = 1000
	// maxHorizons limits the timeline of a run that recovers much later than a healthy cluster would.
	maxHorizons = 4
	// minAftermath is the shortest time that a timeline shows after the last fault and the recovery from it.
	minAftermath = time.Second
)

// Horizon returns the time by which the phases of any of the runs are over, and a healthy cluster has recovered from their
// faults. It is 0 if nothing changes over time.
func Horizon(runs []spec.Run) (horizon time.Duration) {
	for i := range runs {
		if phases := runs[i].Timetable().Periods; len(phases) > 1 {
			horizon = max(horizon, phases[len(phases)-1].To)
		}
		if r := &runs[i]; r.Faults().Any() {
			plan, _ := r.Faults().Plan() // The spec has validated it.
			horizon = max(horizon, plan.End()+r.Faults().Timeouts().Recovery())
		}
	}
	return horizon
}

// recordWhole is Record for a comparison with a Horizon. The timeline begins when the clients start, so that it has the
// times of the fault plan and the phases.
func recordWhole(ctx context.Context, run *spec.Run, horizon time.Duration, progress func(done, total int64)) (*Recording, error) {
	r := newRecording(run, 0, maxHorizons*horizon)
	k := coarseKeeper{r, horizon, map[txnproto.ClientID]*timeline.Attempt{}}
	for _, client := range timeline.Shown(run.Clients) {
		k.last[client] = nil
	}
	var err error
	if r.Result, err = sim.Run(ctx, *run, sim.Options{Timeline: timeline.New(k), Progress: progress}); err != nil {
		return nil, err
	}
	r.Shorten(max(min(max(horizon, spanOfFaults(r.Result)), lengthOf(r.Result)), 1))
	return r, nil
}

// coarseKeeper fills a recording with at most two attempts for each column of a row.
type coarseKeeper struct {
	*Recording
	horizon time.Duration
	// last has an entry for each client with a row: its latest attempt in the recording, or nil.
	last map[txnproto.ClientID]*timeline.Attempt
}

// Keep implements timeline.Keeper. An attempt replaces its client's previous one if both fit in one column.
func (k coarseKeeper) Keep(a *timeline.Attempt) {
	k.Waited.add(a)
	last, hasRow := k.last[a.Client]
	if !hasRow || a.Begin >= k.To {
		return
	}
	kept := timeline.Attempt{Who: a.Who, Class: a.Class, Begin: a.Begin, End: a.End, Ending: a.Ending, Reason: a.Reason}
	column := k.horizon / columns
	if last != nil && a.End.Sub(last.Begin) < column {
		kept.Begin = last.Begin
		*last = kept
		return
	}
	for _, w := range a.Waits {
		if w.Lasted() >= column/2 {
			w.For = slices.Clone(w.For)
			kept.Waits = append(kept.Waits, w)
		}
	}
	k.Attempts, k.last[a.Client] = append(k.Attempts, &kept), &kept
}

// Enough implements timeline.Keeper. The result of the run is needed too.
func (coarseKeeper) Enough(_, _ event.Time) bool { return false }

// lengthOf returns the time from the start of the clients to the end of the measurement.
func lengthOf(r *result.Result) time.Duration { return time.Duration(r.WarmupNS + r.WindowNS) }

// spanOfFaults returns a round span that shows all marks of a run, and some time after them.
func spanOfFaults(r *result.Result) time.Duration {
	if r.Degraded() || r.ChangesOverTime() {
		return lengthOf(r)
	}
	var last time.Duration
	for _, m := range marksOf(r) {
		if last = max(last, m.From); m.Kind == markOutage || m.To < lengthOf(r) {
			last = max(last, m.To)
		}
	}
	return (last + max(last/5, minAftermath)).Round(minAftermath / 2)
}

// A Mark is a period or an instant of a run with faults or phases. Its times count from the start of the clients.
type Mark struct {
	Kind MarkKind      `json:"kind"`
	From time.Duration `json:"from"`
	To   time.Duration `json:"to"`
	Text string        `json:"text"`
}

// MarkKind is also the name of a CSS class.
type MarkKind string

const (
	markPhase    MarkKind = "phase"
	markFault    MarkKind = "fault"
	markOutage   MarkKind = "outage"
	markRecovery MarkKind = "recovery"
)

// marksOf returns the phases of a run, its faults, its outages and its recoveries.
func marksOf(r *result.Result) (marks []Mark) {
	for i := 0; i < len(r.Phases) && r.ChangesOverTime(); i++ {
		if p := &r.Phases[i]; time.Duration(p.FromNS) < lengthOf(r) {
			marks = append(marks, Mark{markPhase, time.Duration(p.FromNS), min(time.Duration(p.ToNS), lengthOf(r)), p.Name})
		}
	}
	if !r.Faulted() {
		return marks
	}
	period := func(kind MarkKind, name string, from, to int64) Mark {
		until := units.Time(to)
		if time.Duration(to) >= lengthOf(r) {
			until = "the end"
		}
		return Mark{kind, time.Duration(from), time.Duration(to), name + " from " + units.Time(from) + " to " + until}
	}
	a := r.Availability
	for _, f := range a.Faults {
		marks = append(marks, period(markFault, "Fault "+f.Name, f.FromNS, f.ToNS))
	}
	for _, o := range a.Outages {
		marks = append(marks, period(markOutage, "Outage", o.FromNS, o.ToNS))
	}
	for _, at := range a.RecoveredNS {
		marks = append(marks, Mark{markRecovery, time.Duration(at), time.Duration(at), "Recovered at " + units.Time(at)})
	}
	return marks
}

// alignFaults is Align for a comparison with a Horizon. All timelines show what any of them needs.
func alignFaults(spans []time.Duration, results []*result.Result) (aligned []time.Duration) {
	var needed time.Duration
	for _, r := range results {
		needed = max(needed, spanOfFaults(r))
	}
	for _, span := range spans {
		aligned = append(aligned, min(span, needed))
	}
	return aligned
}
