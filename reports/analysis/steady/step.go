package steady

import "time"

// Phase is a part of a run.
type Phase int

// The phases. A run returns from Measuring to WarmingUp if its warm-up proves too short.
const (
	WarmingUp Phase = iota
	Measuring
	Done
)

// Step says what a run does next, and when it consults the stopping rule again.
type Step struct {
	Phase Phase
	// At is the time of the next check, since the clients started, or 0. Requests is the number of requests at the next
	// check, or 0. It counts those of the window, or all during the warm-up. A window with neither ends by Plan.Duration.
	At       time.Duration
	Requests uint64

	// The remaining fields are what the rule remembers.

	opening    bool   // the window opens at the next check
	closing    bool   // the window ends at the next check
	workBefore uint64 // Totals.Work when the window opened
	raised     bool   // the window may exceed its usual limits
}

// First returns the step with which a run starts.
func (p *Plan) First() Step {
	if p.fixesLengths() {
		return Step{Requests: p.driftWindow() / driftWarmupShare}
	}
	return Step{At: p.ShortestWarmup}
}

// Due reports whether a check is due after n requests, as Step.Requests counts them. It is cheap enough to call after
// each request.
func (p *Plan) Due(step *Step, n, work uint64, elapsed time.Duration) bool {
	switch {
	case step.Requests == 0:
		return false
	case step.Phase == WarmingUp:
		return n >= step.Requests || elapsed >= p.longestWarmup() || p.fixesLengths() && work >= raisedLimitFactor*maxWarmupWork
	default:
		return n >= p.ShortestRequests && (n >= step.Requests || p.windowExhausted(step, n, work, elapsed))
	}
}

// AtTime returns the step that follows the check at step.At. It is a pure function.
func (p *Plan) AtTime(step Step, s *Snapshot) Step {
	if step.closing {
		return Step{Phase: Done}
	}
	if step.Phase != WarmingUp {
		return p.checkPrecision(step, s)
	}
	return p.checkWarmup(step, s)
}

// AtRequest returns the step that follows a check that is Due. It is a pure function.
func (p *Plan) AtRequest(step Step, s *Snapshot) Step {
	if step.Phase == WarmingUp { // A window opens at a time, so that Plan.Warmup can repeat it.
		return Step{At: s.Elapsed.Truncate(time.Microsecond) + time.Microsecond, opening: true}
	}
	return p.checkWindow(step, s)
}

// openWindow ends the warm-up. The window has at least ShortestRequests.
func (p *Plan) openWindow(step Step, s *Snapshot) Step {
	step.Phase, step.At = Measuring, 0
	step.Requests, step.workBefore = p.ShortestRequests, s.Work
	if p.Precision > 0 {
		step.At = s.Elapsed + firstPrecisionCheck
	}
	return step
}

// firstPrecisionCheck is the length of the window at which a run with a target precision first checks its confidence
// interval. Each later check is at 1.5 times the previous length. More frequent checks would tend to stop the run when
// the interval is narrow by chance.
const firstPrecisionCheck = 100 * time.Millisecond

// checkPrecision ends a run that has reached the precision that it asked for.
func (p *Plan) checkPrecision(step Step, s *Snapshot) Step {
	// With a fixed warm-up, the window has no minimum length and only the precision decides.
	long := !p.ExtendsWarmup || s.Window.Length/windowAges >= s.MeanAge
	if long && s.Elapsed >= p.Recovered && s.Window.Precise(p.Precision) {
		step.Phase = Done
	} else {
		step.Phase, step.At = Measuring, s.Elapsed+s.Window.Length/2
	}
	return step
}
