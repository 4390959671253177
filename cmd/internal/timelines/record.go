package timelines

import (
	"context"
	"errors"
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/result"
	"interleave/reports/timeline"
	"interleave/sim"
	"interleave/sim/spec"
	"interleave/txnproto"
)

const (
	// maxSpanRatio is the largest ratio between the spans of runs that share a time axis.
	maxSpanRatio = 5
	// idleSpan is the shortest span if clients pause between requests, so that the timeline is not empty.
	idleSpan = 200 * time.Millisecond
	// maxAttempts bounds the memory that a recording uses.
	maxAttempts = 50_000
)

// A Recording is a run with the attempts that its timeline shows. Without faults or phases, it begins after the warm-up that
// the run was given, even if the run has extended that.
type Recording struct {
	timeline.Stretch
	Run    *spec.Run
	Result *result.Result // nil after Replay
	Waited Waited         // over the whole run

	// retrying has the request of each client whose last attempt before From was aborted, and is to be retried.
	retrying map[txnproto.ClientID]txnproto.RequestID
}

// Waited divides the time for which attempts were blocked by its cause. A result has only the total, as lock waits.
type Waited struct {
	Epoch    time.Duration // for the end of a sequencer's epoch
	Blockers time.Duration // for transactions that the protocol has named
	Unnamed  time.Duration // for any others, such as those of the same batch
}

// add counts the waits of an attempt. Where those at several shards overlap, it counts the time once.
func (total *Waited) add(a *timeline.Attempt) {
	at := a.Begin
	for _, w := range a.Waits {
		d := max(w.End.Sub(max(at, w.Begin)), 0)
		at = max(at, w.End)
		switch {
		case w.Epoch:
			total.Epoch += d
		case len(w.For) > 0:
			total.Blockers += d
		default:
			total.Unnamed += d
		}
	}
}

// Record executes runs[i]. Its timeline is long enough for the given number of uncontended transactions in a row or,
// if the runs have a Horizon, for that. phase is one of their Phases, or "". progress receives the completed fraction.
func Record(ctx context.Context, runs []spec.Run, i int, phase string, transactions int, progress func(float64)) (*Recording, error) {
	run := &runs[i]
	report := func(done, total int64) { progress(float64(done) / float64(max(total, 1))) }
	if phase != "" {
		return recordPhase(ctx, run, phase, transactions, report)
	}
	if horizon := Horizon(runs); horizon > 0 {
		return recordWhole(ctx, run, horizon, report)
	}
	r := newRecording(run, run.Warmup, run.MaxVirtualTime) // The span depends on the result, so it is shortened afterwards.
	var err error
	r.Result, err = sim.Run(ctx, *run, sim.Options{Timeline: timeline.New(keeper{r, false}), Progress: report})
	if err != nil {
		return nil, err
	}
	span := r.suitableSpan(transactions)
	r.Shorten(span)
	warmup := time.Duration(r.Result.WarmupNS)
	if warmup >= run.Warmup || r.end() == r.To {
		return r, nil
	}
	// The run has shortened its warm-up, and ended too early for the timeline.
	earlier, err := Replay(ctx, run, warmup, span)
	if err != nil {
		return nil, err
	}
	earlier.Result, earlier.Waited = r.Result, r.Waited
	return earlier, nil
}

// Replay records the timeline of a given period. It stops the run as soon as the attempts in it have ended.
func Replay(ctx context.Context, run *spec.Run, from, span time.Duration) (*Recording, error) {
	r := newRecording(run, from, span)
	_, err := sim.Run(ctx, *run, sim.Options{Timeline: timeline.New(keeper{r, true})})
	if err != nil && !errors.Is(err, sim.ErrInterrupted) {
		return nil, err
	}
	return r, ctx.Err()
}

func newRecording(run *spec.Run, from, span time.Duration) *Recording {
	stretch := timeline.Stretch{From: event.Time(from), To: event.Time(from + span)}
	return &Recording{Stretch: stretch, Run: run, retrying: map[txnproto.ClientID]txnproto.RequestID{}}
}

// keeper fills a recording.
type keeper struct {
	*Recording
	mayStop bool // the result of the run is not needed
}

// Keep implements timeline.Keeper.
func (k keeper) Keep(a *timeline.Attempt) {
	k.Waited.add(a)
	if a.End <= k.From {
		k.retrying[a.Client] = k.retried(a)
	}
	if len(k.Attempts) == maxAttempts {
		k.To = min(k.To, a.End)
	}
	k.Stretch.Keep(a)
}

// Enough implements timeline.Keeper.
func (k keeper) Enough(now, oldest event.Time) bool {
	return k.mayStop && k.Stretch.Enough(now, oldest)
}

// retried returns the request of an attempt that is to be retried, and otherwise 0.
func (r *Recording) retried(a *timeline.Attempt) txnproto.RequestID {
	if a.Lost() && (r.Run.MaxAttempts == 0 || a.Number < r.Run.MaxAttempts) {
		return a.Request
	}
	return 0
}

// end returns the end of the timeline, or that of the run if it is known to be earlier.
func (r *Recording) end() event.Time {
	if r.Result == nil {
		return r.To
	}
	return min(r.To, event.Time(lengthOf(r.Result)))
}

// Span returns the length of the timeline.
func (r *Recording) Span() time.Duration { return r.To.Sub(r.From) }

// Shorten discards the attempts that begin after the given span.
func (r *Recording) Shorten(span time.Duration) {
	r.To = min(r.To, r.From.Add(span))
	r.Attempts = slices.DeleteFunc(r.Attempts, func(a *timeline.Attempt) bool { return a.Begin >= r.To })
}

// suitableSpan returns 1, 2 or 5 times a power of ten, in which the given number of uncontended transactions fit.
func (r *Recording) suitableSpan(transactions int) time.Duration {
	var latency time.Duration // of the fastest class
	for _, class := range r.Result.Classes {
		if s := class.Starvation; s != nil && s.Threshold != nil && s.Threshold.UncontendedNS > 0 {
			own := time.Duration(s.Threshold.UncontendedNS)
			if class.Committed > 0 { // A protocol that needs fewer round trips than the pilot run is faster than that.
				own = min(own, time.Duration(class.Latency.MeanNS))
			}
			if latency == 0 || own < latency {
				latency = own
			}
		}
	}
	if latency == 0 && r.Result.Throughput > 0 { // The run had no pilot; by Little's law, this is the time per request.
		latency = time.Duration(float64(r.Run.Clients) / r.Result.Throughput * float64(time.Second))
	}
	minSpan := time.Duration(transactions) * latency
	if latency == 0 || r.Run.Rate > 0 || r.Run.Changes("think") {
		minSpan = max(minSpan, idleSpan)
	}
	for unit := time.Microsecond; ; unit *= 10 {
		for _, n := range []time.Duration{1, 2, 5} {
			if n*unit >= minSpan {
				return n * unit
			}
		}
	}
}

// Align returns the spans to show of several recordings. They all get the shortest one, unless that would show too
// little of a slow run. No span extends beyond the measurement.
func Align(spans []time.Duration, results []*result.Result, phase string) []time.Duration {
	if phase == "" && slices.ContainsFunc(results, func(r *result.Result) bool { return r.Faulted() || r.ChangesOverTime() }) {
		return alignFaults(spans, results)
	}
	shortest, window := slices.Min(spans), time.Duration(1)
	for _, r := range results {
		window = max(window, time.Duration(r.WindowNS))
	}
	aligned := make([]time.Duration, len(spans))
	for i, span := range spans {
		if slices.Max(spans) <= maxSpanRatio*shortest {
			aligned[i] = min(shortest, window)
		} else {
			aligned[i] = min(span, max(time.Duration(results[i].WindowNS), 1))
		}
	}
	return aligned
}
