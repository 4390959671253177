package steady

import (
	"math"
	"strconv"
	"time"

	"interleave/internal/base/units"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// advisor advises settings that lengthen a run that was too short.
type advisor struct {
	plan           *Plan
	warmup, window time.Duration // the lengths of the finished run's warm-up and window
	requests       uint64        // number of requests that ended in the window
	age            time.Duration // the mean age of the open requests
	gap            time.Duration // see Finished.Gap
}

// atLeast returns the settings for a warm-up and a window of at least the given lengths, in seconds. It
// returns no settings if such a run would be impractically long.
func (a advisor) atLeast(warmup, window float64) (c note.Changes) {
	const maxRequests, maxSeconds = 10e6, 1e6
	warmup, window = max(warmup, a.warmup.Seconds()), max(window, a.window.Seconds())
	requests := float64(a.requests) * window / a.window.Seconds()
	if !(requests <= maxRequests && warmup+window <= maxSeconds) {
		return c
	}
	if warmup > a.warmup.Seconds() {
		c = c.Set("warmup", roundedUp(warmup))
	}
	switch {
	case a.plan.Duration > 0:
		c = c.Set("duration", roundedUp(warmup+window))
	case window > a.window.Seconds():
		c = c.Set("requests", strconv.Itoa((int(requests)/100+1)*100))
	}
	// The longer run may have a lower throughput, so allow it twice the expected virtual time.
	if total := 2 * (warmup + window); total > a.plan.MaxVirtualTime.Seconds() {
		c = c.Set("max-virtual-time", strconv.Itoa(int(math.Ceil(total/1800)))+"h")
	}
	return c
}

// roundedUp formats a time in seconds with two significant digits.
func roundedUp(seconds float64) string {
	d, unit := time.Duration(seconds*float64(time.Second)), time.Duration(1)
	for d/unit >= 100 {
		unit *= 10
	}
	return units.Duration((d + unit - 1) / unit * unit)
}

// longerBy returns the settings for a window that is longer by the given factor. The advice also removes
// --precision, which would end the window early again.
func (a advisor) longerBy(factor float64) note.Changes {
	return a.orAutomatic(a.withoutPrecision(a.atLeast(0, float64(factor*a.window.Seconds()))))
}

// orAutomatic completes the advice to use certain lengths. They are estimated from a run that was too short, and are often
// too short again. The stopping rule does better, so the advice is to let it choose any length that was fixed. If it has
// reached its limits, the estimates become its minimums, which raises the limits.
func (a advisor) orAutomatic(lengths note.Changes) (c note.Changes) {
	switch p := a.plan; {
	case !p.CanExtend, p.fixesLengths(), p.Duration > 0 && a.tooSlowForDefaults():
		return lengths
	case p.Duration > 0:
		return a.withoutPrecision(c.Set("extend", "both").Omit("duration"))
	case !p.ExtendsWarmup || !p.ExtendsRequests:
		return a.withoutPrecision(c.Set("extend", "both"))
	case lengths == nil:
		return nil
	default:
		return lengths.Set("extend", "both")
	}
}

// tooSlowForDefaults reports whether a run of the default length might reach its limit of virtual time.
func (a advisor) tooSlowForDefaults() bool {
	perRequest := max(a.gap, a.window)
	if a.requests > 0 {
		perRequest = a.window / time.Duration(a.requests)
	}
	return perRequest > a.plan.MaxVirtualTime/tailRequests
}

// steady returns the settings for a run that can reach a steady state, with a warm-up of at least minWarmup.
func (a advisor) steady(minWarmup time.Duration) note.Changes {
	return a.orAutomatic(a.lengthsFor(minWarmup))
}

// lengthsFor estimates the lengths of such a run. The advised warm-up is at least warmupAges
// times the mean age of the requests, and at least minWarmup. The advised window is at least
// windowAges times the mean age.
func (a advisor) lengthsFor(minWarmup time.Duration) note.Changes {
	if !a.plan.OpenLoop && a.warmup < a.plan.StartSpread {
		minWarmup = max(minWarmup, 2*a.plan.StartSpread)
	}
	return a.withoutPrecision(a.atLeast(max(minWarmup, warmupAges*a.age).Seconds(), (windowAges * a.age).Seconds()))
}

func (a advisor) withoutPrecision(c note.Changes) note.Changes {
	if a.plan.Precision > 0 && c != nil {
		return c.Omit("precision")
	}
	return c
}

// precise returns the settings for a run that reaches the requested precision. The width of a confidence interval is
// inversely proportional to the square root of the window's length. A generous margin costs nothing, because the run
// stops as soon as it is precise enough.
func (a advisor) precise(res *result.Result) note.Changes {
	const margin = 4
	factor := max(1, minForPrecision/float64(max(res.Committed, 1)))
	if i := res.Confidence.Throughput; i.Known() {
		excess := i.Half / float64(i.Mean*a.plan.Precision)
		factor = max(factor, float64(excess*excess))
	}
	return a.atLeast(0, float64(margin*factor*a.window.Seconds()))
}

// firstCommits advises a longer window for a run in which no request has ended.
func (a advisor) firstCommits() note.Changes {
	return a.orAutomatic(a.atLeast(0, float64(windowAges*max(a.gap, a.age, a.window/2).Seconds())))
}
