package sim

import (
	"fmt"
	"math"
	"time"

	"interleave/internal/units"
	"interleave/sim/event"
	"interleave/txnproto/client"
)

// The rules that end the warm-up and the measurement window. docs/measurement.md describes
// them, and scripts/validity measures the coverage that they achieve. They only observe: a run
// has the digest of the same run with its warm-up and requests given explicitly.

const (
	// Lengths in multiples of monitor.meanAge: what an extended run aims for, and what is too
	// short in any run.
	warmupAges, shortWarmupAges = 8, 3
	windowAges, shortWindowAges = 24, 12

	// warmupRounds is how many requests each client completes in the warm-up, on average.
	warmupRounds = 4
	// rateTolerance is the relative change of the completion rate that counts as a trend.
	rateTolerance = 0.25

	// windowPrecision is the relative half-width of the throughput's interval at which a window may end.
	windowPrecision = 0.1
	// A run whose requests lose contendedShare of their time to conflicts has a heavy latency
	// tail. It gets tailRequests however steady it looks: a short run that has not seen the tail
	// yet has a narrow interval around the wrong value.
	contendedShare, tailRequests = 0.03, 6000
	// Restarts that take less than occasionalShare come in rare bursts, which need more still.
	occasionalShare, burstRequests = 0.3, 20_000
	// Two kinds of run can look steady for long and then collapse: one in which a request needs
	// longRestartChain attempts, and an open loop whose requests queue.
	longRestartChain, metastableRequests = 100, 30_000
	// classSamples is how many requests of each class a window needs.
	classSamples = 10

	// Upper bounds of the extension, in requests and in monitor.work. Those in requests grow
	// with the minimum length, which grows with the clients.
	maxWarmupRequests, maxWarmupWork = 20_000, 1_500_000
	maxWindowRequests, maxWindowWork = 40_000, 3_000_000

	// firstLook is the length of the window at which a run with a precision first checks it.
	// Each further check is at 1.5 times the length: frequent checks stop on a lucky interval.
	firstLook = 100 * time.Millisecond
)

// length is the state of these rules.
type length struct {
	check       event.HandlerID
	checkedAt   event.Time // the last check of the warm-up
	checkedEnd  uint64     // requests ended by then
	checkedRate float64    // per second, up to that check from the one before

	extensible bool   // the window may grow beyond the spec's requests
	requests   uint64 // of the window, at which it ends or is checked again; 0: it ends by time
	workBefore uint64 // monitor.work when the window opened
}

// planWarmup schedules the end of the warm-up, or its first check.
func (r *run) planWarmup() {
	r.length.checkedAt, r.length.extensible = r.began, r.spec.ExtendsRequests()
	r.length.check = r.loop.Handle("run.window", func(uint64) {
		switch {
		case r.ended:
		case !r.spec.ExtendsWarmup() || r.warmupExhausted() || r.warm():
			r.openWindow()
		default:
			r.checkWarmupAt(r.elapsed() + r.elapsed()/4)
		}
	})
	r.loop.At(r.began.Add(r.spec.Warmup), r.length.check, 0)
}

// elapsed is the virtual time since the clients began.
func (r *run) elapsed() time.Duration { return r.loop.Now().Sub(r.began) }

// checkWarmupAt schedules a check for the first whole millisecond after elapsed.
func (r *run) checkWarmupAt(elapsed time.Duration) {
	next := min(elapsed.Truncate(time.Millisecond)+time.Millisecond, r.longestWarmup())
	r.loop.At(r.began.Add(next), r.length.check, 0)
}

// longestWarmup leaves most of a run's virtual time to its window.
func (r *run) longestWarmup() time.Duration {
	if r.spec.Duration > 0 {
		return r.spec.Duration / 3
	}
	return r.spec.MaxVirtualTime / 10
}

// warmupExhausted reports whether the warm-up has reached an upper bound. With a fixed number
// of requests it is twice that number, so that a short run stays short.
func (r *run) warmupExhausted() bool {
	most := 2 * uint64(r.spec.Requests)
	if r.spec.ExtendsRequests() || r.spec.Duration > 0 {
		most = max(most, maxWarmupRequests)
	}
	return r.elapsed() >= r.longestWarmup() || r.clients.Ended() >= most || r.monitor.work >= maxWarmupWork
}

// warm reports whether the initial transient is over, or will never be.
func (r *run) warm() bool {
	now, open, ended := r.loop.Now(), r.clients.Open(), r.clients.Ended()
	level := r.length.rateIsLevel(now, ended)
	population := r.spec.Clients
	if r.spec.Rate > 0 {
		population = max(1, len(open))
	}
	turnedOver := len(open) == 0 || now.Sub(open[0].Arrival) <= r.elapsed()*3/4
	return r.swamped(open) ||
		level && turnedOver && ended >= uint64(warmupRounds*population) && r.elapsed()/warmupAges >= r.monitor.meanAge(now, open)
}

// rateIsLevel records a check, and reports whether requests ended at about the same rate as
// before the previous one, allowing for Poisson noise.
func (l *length) rateIsLevel(now event.Time, ended uint64) bool {
	seconds, n := now.Sub(l.checkedAt).Seconds(), float64(ended-l.checkedEnd)
	if seconds == 0 {
		return false
	}
	first, expected := l.checkedEnd == 0, float64(l.checkedRate*seconds)
	l.checkedAt, l.checkedEnd, l.checkedRate = now, ended, n/seconds
	return first || math.Abs(n-expected) <= max(float64(rateTolerance*expected), float64(3*math.Sqrt(n+expected)))
}

// swamped reports whether arrivals so far outnumber completions that no steady state will come.
func (r *run) swamped(open []client.OpenRequest) bool {
	queued := len(open) - r.spec.Clients
	return queued > 1000 && uint64(queued) > r.clients.Ended()/10
}

// openWindow starts the measurement: what was before was the warm-up.
func (r *run) openWindow() {
	r.inWindow = true
	r.resetStats()
	r.length.requests, r.length.workBefore = uint64(r.spec.Requests), r.monitor.work
	if r.allDone() {
		r.end(stopDone) // there is nothing to measure
	}
	if r.spec.Precision > 0 {
		r.endWhenPrecise()
	}
}

// resetStats discards what has been measured so far.
func (r *run) resetStats() {
	r.windowFrom = r.loop.Now()
	r.before = r.clients.Ended()
	clear(r.monitor.ended)
	r.paused = r.clients.Paused()
	r.collector.ResetWindow(r.loop.Now())
	r.cluster.ResetStats()
	r.net.ResetStats()
}

// requestEnded ends the window after its last request, or extends it.
func (r *run) requestEnded(ended uint64) {
	n := ended - r.before
	switch {
	case !r.inWindow || r.ended:
	case r.allDone():
		r.end(stopDone)
	case r.length.requests == 0 || n < uint64(r.spec.Requests):
	case r.windowExhausted(n):
		r.end(stopDone)
	case n >= r.length.requests:
		r.checkWindow(n)
	}
}

// windowExhausted reports whether a window of n requests, at least its minimum, may grow no more.
func (r *run) windowExhausted(n uint64) bool {
	return !r.length.extensible || n >= max(maxWindowRequests, 4*uint64(r.spec.Requests)) ||
		r.monitor.work-r.length.workBefore >= maxWindowWork || r.elapsed() >= r.spec.MaxVirtualTime/2
}

// checkWindow decides what becomes of an extensible window of n requests.
func (r *run) checkWindow(n uint64) {
	now, open := r.loop.Now(), r.clients.Open()
	age := r.monitor.meanAge(now, open)
	switch {
	case r.swamped(open):
		r.end(stopDone)
	case r.warmupTooShort(age) && r.spec.ExtendsWarmup() && !r.warmupExhausted():
		// Slow requests appeared only after the warm-up. The window so far becomes part of it.
		r.inWindow = false
		r.checkWarmupAt(r.elapsed())
	case n >= r.leastRequests() && r.rareClass() < 0 && now.Sub(r.windowFrom)/windowAges >= age && r.collector.Precise(now, windowPrecision):
		r.end(stopDone)
	case n < tailRequests:
		r.length.requests = min(2*n, tailRequests)
	default:
		r.length.requests = n + n/4
	}
}

// leastRequests is how long the window must be however steady it looks.
func (r *run) leastRequests() uint64 {
	m := &r.monitor
	switch noticeable := float64(contendedShare * m.response); {
	case m.mostAttempts >= longRestartChain, r.spec.Rate > 0 && m.queueing+m.blocking > noticeable:
		return metastableRequests
	case m.restarts > noticeable && m.restarts+m.blocking < occasionalShare*m.response:
		return burstRequests
	case m.restarts+m.blocking > noticeable:
		return tailRequests
	default:
		return 0
	}
}

// rareClass returns a class that occurs but has too few samples in the window, or -1.
func (r *run) rareClass() int {
	for class, n := range r.monitor.ended {
		if n < classSamples && (n > 0 || r.uncontended[class] > 0) {
			return class
		}
	}
	return -1
}

// warmupTooShort reports whether the initial transient reaches into the window, and the window
// is not long enough to dilute it.
func (r *run) warmupTooShort(age time.Duration) bool {
	const dilutingAges = 100
	return r.windowFrom.Sub(r.began)/shortWarmupAges < age && r.loop.Now().Sub(r.windowFrom)/dilutingAges < age
}

// endWhenPrecise ends the run at the first check that finds the requested precision.
func (r *run) endWhenPrecise() {
	window := firstLook
	var h event.HandlerID
	h = r.loop.Handle("run.precision", func(uint64) {
		// With a fixed warm-up, the precision alone decides, as in runs stored by earlier releases.
		long := !r.spec.ExtendsWarmup() || window/windowAges >= r.monitor.meanAge(r.loop.Now(), r.clients.Open())
		if long && r.collector.Precise(r.loop.Now(), r.spec.Precision) {
			r.end(stopDone)
			return
		}
		window += window / 2
		r.loop.At(r.windowFrom.Add(window), h, 0)
	})
	r.loop.At(r.windowFrom.Add(window), h, 0)
}

// noteTooShort warns of a warm-up or a window that is short for the age of the run's requests.
func (r *run) noteTooShort(open []client.OpenRequest) {
	age := r.monitor.meanAge(r.loop.Now(), open)
	warmup, window := time.Duration(r.result.WarmupNS), time.Duration(r.result.WindowNS)
	text := func(d time.Duration) string { return units.Duration(threeDigits(d)) }
	needed := float64(r.collector.Ended()) * windowAges * age.Seconds() / window.Seconds()
	longer := fmt.Sprintf("--requests %d or more", (int(needed)/100+1)*100)
	if r.spec.Duration > 0 {
		longer = "--duration " + text(max(warmup, warmupAges*age)+windowAges*age) + " or more"
	}
	if r.spec.Precision > 0 {
		longer += ", without --precision"
	}
	switch c, rare := &r.result.Confidence, r.rareClass(); {
	case r.warmupTooShort(age):
		advice := "--warmup " + text(warmupAges*age) + " or more"
		if r.spec.Duration > 0 && r.spec.Duration/(warmupAges+windowAges) < age {
			advice += ", and " + longer
		}
		r.note("the warm-up of %s is too short, so the results have initialization bias: use %s", text(warmup), advice)
	case window/shortWindowAges < age:
		r.note("the measurement window of %s is too short for reliable confidence intervals: use %s", text(window), longer)
	case rare >= 0 && len(r.result.Classes) > 1:
		r.note("the measurement window is too short for class %s (requests: %d): use a longer run (--requests, --duration)",
			r.result.Classes[rare].Name, r.monitor.ended[rare])
	case r.spec.Rate > 0 && c.Batches > 0 && !c.LatencyNS.Known():
		r.note("latency drifts over the measurement window, so the arrival rate is near or above capacity: a longer run (--requests, --duration) shows which")
	}
}
