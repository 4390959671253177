package diagnosis

import (
	"cmp"
	"strconv"
	"time"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/steady"
	"interleave/internal/base/message"
	"interleave/internal/base/note"
	"interleave/internal/base/units"
	"interleave/reports/result"
	"interleave/txnproto/client"
	"interleave/txnproto/wire"
)

// These constants are lengths of the warm-up and of the window, in multiples of the mean age of the requests. An
// automatically extended run aims for a warm-up of WarmupAges and a window of WindowAges. Any run gets a warning if its
// warm-up is below shortWarmupAges, or its window is below shortWindowAges.
const (
	WarmupAges, shortWarmupAges = 8, 3   // of the warm-up
	WindowAges, shortWindowAges = 24, 12 // of the window
)

// classSamples is how many requests of each class a window needs.
const classSamples = 10

// WarmupTooShort reports whether the initial transient extends into the window, and the window is too short to make
// the transient's effect negligible. The argument age is the mean age of the requests.
func WarmupTooShort(warmup, window, age time.Duration) bool {
	const dilutingAges = 100
	return warmup/shortWarmupAges < age && window/dilutingAges < age
}

// RareClass returns the index of a class that has too few samples in the window, or -1 if there is none. It ignores
// classes that occur neither in the window nor in the pilot run.
func RareClass(byClass []uint64, uncontended []time.Duration) int {
	for class, n := range byClass {
		if n < classSamples && (n > 0 || uncontended[class] > 0) {
			return class
		}
	}
	return -1
}

// noteRunLength adds a note for each setting that was too small for the run's requests, such as the warm-up, the
// length of the measurement window or the maximum backoff. It also decides whether the run is reported as unsteady
// (not in a steady state).
func (r *run) noteRunLength() {
	mean := units.ThreeDigits(time.Duration(r.result.Latency.MeanNS))
	longerHelps := len(r.result.NeverCommitted()) == 0
	ended := r.result.Committed + r.result.RolledBack + r.result.GivenUp
	advisor := lengthAdvisor{&r.Settings, time.Duration(r.result.WarmupNS), time.Duration(r.result.WindowNS), ended, r.Window.MeanAge}
	switch res := r.result; {
	case res.Verdict == result.VerdictCutShort:
	case res.Verdict.Failed():
		res.MarkUnsteady("the run ended with the verdict " + string(res.Verdict))
		res.Overloaded = res.Overloaded && res.Committed > 0
	case r.Window.Finite, len(r.Faults.Log) > 0, res.Resources.LeaderlessNS > 0, res.Resources.Elections > 0:
		// These runs are unsteady by design, because of a finite workload, a fault or a failover, so do not flag
		// them.
		res.Unsteady, res.Unstable = "", false
	case r.fallingBehind() != nil:
		res.MarkUnsteady(r.text(message.Sprintf("unstable: background writes fall ever further behind, so the %v cannot sustain this throughput", r.fallingBehind())))
		res.Unstable = true
		r.note(note.Unsteady, note.Args{Detail: res.Unsteady})
	case res.Unsteady != "":
		r.noteUnsteady(advisor)
		r.noteBeforeStart(advisor)
	case res.Committed > 0 && res.WindowNS > 0 && longerHelps:
		r.noteTooShort(advisor)
		if !WarmupTooShort(advisor.warmup, r.Window.Length, advisor.age) { // otherwise the run already has a note with the same advice
			r.noteBeforeStart(advisor)
		}
	}
	if res := r.result; res.Verdict == result.VerdictOK && res.WindowNS > 0 && ended == 0 && longerHelps {
		r.note(note.NothingCommitted, note.Args{Changes: advisor.firstCommits(r.Window.SlowestUncontended)})
	}
	if n := r.result.TurnedAway; n > 0 {
		r.note(note.ArrivalsRejected, note.Args{
			Count: n, Share: float64(n) / float64(n+ended), Setting: "max-open", Value: strconv.Itoa(r.Settings.MaxOpen),
		})
	}
	if r.Window.SlowestUncontended == 0 && r.Settings.StarvationAfter == 0 && r.result.Latency.MaxNS > 0 {
		typical := time.Duration(cmp.Or(r.result.Latency.P50NS, r.result.Latency.MeanNS, r.result.Latency.MaxNS))
		r.note(note.NoStarvationThreshold, note.Args{Changes: note.Changes{}.Set("starvation-after", oneDigit(metric.StarvationFactor*typical))})
	}
	if p := r.Settings.Precision; p > 0 && longerHelps && !r.Window.Precise {
		args := note.Args{Share: p}
		// Advise a longer run only if this run was steady. For an unsteady run, noteUnsteady has already advised a
		// length, and that advice takes precedence.
		if r.result.Unsteady == "" {
			args.Changes = advisor.precise(r.result)
		}
		r.note(note.PrecisionMissed, args)
	}
	if most := r.Settings.BackoffMax; r.Settings.Retry == client.RetryAdaptive && most < mean && r.result.AbortedAttempts > 0 {
		r.note(note.BackoffCapped, note.Args{Duration: time.Duration(r.result.Latency.MeanNS), Limit: most})
	}
}

// noteUnsteady adds a note that explains why the run is not in a steady state. It advises a longer run if
// that can help. A longer run cannot help if the backlog grows without bound, if a class never commits, or
// if an open loop is at capacity.
func (r *run) noteUnsteady(a lengthAdvisor) {
	res := r.result
	args := note.Args{Detail: res.Unsteady}
	a.age = max(a.age, time.Duration(res.OldestNS)) // the open requests are still getting older, so their mean age is an underestimate
	switch {
	case steady.Of(res).Kind == steady.TooShort && len(res.NeverCommitted()) == 0 && r.Settings.Rate == 0:
		args.Detail = "too short to tell whether it is stable (oldest unfinished request: " + units.Time(res.OldestNS) + ")"
		args.Changes = a.steady(0)
	case res.Unstable, len(res.NeverCommitted()) > 0, r.Settings.Rate > 0 && res.Breakdown.Share(wire.PartAdmission) >= 0.5:
	case r.Window.Transient:
		// An initial transient was found in the first half of the measurement window. Advise a warm-up as long as the
		// current warm-up and window together, which is enough to cover the transient.
		args.Changes = a.steady(a.warmup + a.window)
	case r.Settings.Rate == 0:
		args.Changes = a.steady(0)
	}
	n := note.Unsteady.With(args)
	res.Unsteady = n.Text
	res.AddNotes(n)
}

// noteBeforeStart warns of a window that opened while the clients of a closed loop were still starting.
func (r *run) noteBeforeStart(a lengthAdvisor) {
	if r.Settings.Rate == 0 && a.warmup < a.startSpread() {
		r.note(note.WarmupBeforeStart, note.Args{Duration: a.warmup, Limit: a.startSpread(), Changes: a.steady(0)})
	}
}

// noteTooShort warns if the warm-up or the window is short relative to the mean age of the requests. It
// also warns of a class with too few samples, and of drifting latency in an open loop.
func (r *run) noteTooShort(a lengthAdvisor) {
	const classMargin = 3
	switch c, rare := &r.result.Confidence, RareClass(r.Window.ByClass, r.Window.Uncontended); {
	case WarmupTooShort(a.warmup, r.Window.Length, a.age):
		r.note(note.WarmupTooShort, note.Args{Duration: a.warmup, Changes: a.steady(0)})
	case a.window/shortWindowAges < a.age:
		r.note(note.WindowTooShort, note.Args{Duration: a.window, Changes: a.longerBy(WindowAges * a.age.Seconds() / a.window.Seconds())})
	case rare >= 0 && len(r.result.Classes) > 1:
		n := r.Window.ByClass[rare]
		r.note(note.RareClass, note.Args{
			Subject: r.result.Classes[rare].Name, Count: uint64(n), Changes: a.longerBy(classMargin * classSamples / float64(max(n, 1))),
		})
	case r.Settings.Rate > 0 && c.Batches > 0 && !c.LatencyNS.Known():
		r.note(note.LatencyDrifts, note.Args{}) // no advice: an open loop at capacity never settles
	}
}
