package reports

import "strconv"

// keptUp is the share of the arrivals that must end for a load to be carried: of 2,000 that
// arrive by chance, a tenth less is more than four standard deviations.
const keptUp = 0.9

// overload is the reason why a run does not sustain its load.
type overload int

// The reasons.
const (
	sustained      overload = iota
	runFailed               // its verdict is not ok
	saturated               // far fewer requests complete than arrive
	growingBacklog          // it is unstable
)

// overloadOf reports whether a run sustains its load, regardless of any metric.
func overloadOf(r *Result) overload {
	rate, _ := strconv.ParseFloat(r.Setting("rate"), 64) // 0 in a closed loop
	switch {
	case r.Verdict.Failed():
		return runFailed
	case completionRate(r) < keptUp*rate:
		return saturated
	case r.Unstable:
		return growingBacklog
	default:
		return sustained
	}
}

// completionRate returns the requests per second that ended in the window, with any outcome.
func completionRate(r *Result) float64 {
	return float64(r.Committed+r.RolledBack+r.GivenUp) / (float64(max(r.WindowNS, 1)) / 1e9)
}
