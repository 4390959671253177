package collect

import (
	"cmp"
	"time"

	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// shortWait is the mean lock wait per attempt, in multiples of the uncontended latency, below which a starved
// request's lock waits are attributed to restarts. Such short waits cause starvation only because restarts
// repeat them.
const shortWait = 2

// stillOpen is the ending of an unfinished request.
const stillOpen = "unfinished"

func addStarvation(s *result.Starvation, o *result.Starvation) {
	s.OverThreshold += o.OverThreshold
	s.ByAttempts += o.ByAttempts
	s.Unfinished += o.Unfinished
	s.Late += o.Late
	s.LateUnfinished += o.LateUnfinished
	s.SlowestNS = max(s.SlowestNS, o.SlowestNS)
	s.BlockingNS += o.BlockingNS
	s.RestartsNS += o.RestartsNS
	s.OtherNS += o.OtherNS
}

// withCause returns a copy of s with Rule and Cause set.
func (c *Collector) withCause(s result.Starvation) *result.Starvation {
	s.Rule = result.RuleLate
	if c.cfg.Overtaking {
		s.Rule = result.RuleOvertaken
	}
	switch max(s.BlockingNS, s.RestartsNS, s.OtherNS) {
	case 0:
	case s.BlockingNS:
		s.Cause = result.CauseBlocking
	case s.RestartsNS:
		s.Cause = result.CauseRestarts
	default:
		s.Cause = result.CauseOther
	}
	return &s
}

// countStarvation counts a completed or unfinished request. locality is nil if the request has none.
func (c *Collector) countStarvation(s *slowRequest, d delay, locality *classStats) {
	var one result.Starvation
	if s.attempts > c.cfg.StarvationAttempts {
		one.ByAttempts = 1
	}
	if len(c.classes) > 1 {
		for _, group := range [...]*classStats{c.zoneOf(s.client), locality, c.phases.of(s.arrival)} {
			if group != nil {
				c.countInClass(group, s, d, one.ByAttempts)
			}
		}
	}
	if d == inTime && one.ByAttempts == 0 {
		return
	}
	if c.overThreshold(s) {
		one.OverThreshold = 1
	}
	if d >= late {
		one.Late = 1
		if s.ended == stillOpen {
			one.LateUnfinished = 1
		}
	}
	if d == undecided {
		c.classes[s.class].undecided = true
		if phase := c.phases.of(s.arrival); phase != nil {
			phase.undecided = true
		}
	}
	if d == starved {
		blocking := min(s.blocked, s.age)
		restarts := min(s.restarting, s.age-blocking) // a backoff is counted in full when it begins
		if c.cfg.Thresholds != nil && s.attempts > 1 && int64(blocking)/int64(s.attempts) < shortWait*c.thresholdOf(s).UncontendedNS {
			blocking, restarts = 0, restarts+blocking
		}
		one.BlockingNS, one.RestartsNS, one.OtherNS = int64(blocking), int64(restarts), int64(s.age-blocking-restarts)
		one.Unfinished, one.SlowestNS = one.LateUnfinished, int64(s.age)
		c.slowest.offer(*s)
		if !c.cfg.OpenLoop {
			c.phases.starved(s, c.cfg.Classes[s.class])
		}
	}
	for _, group := range [...]*classStats{&c.classes[s.class], c.groupOf(s.client), c.zoneOf(s.client), locality, c.phases.of(s.arrival)} {
		if group == nil {
			continue
		}
		addStarvation(&group.starvation, &one)
		if d == starved {
			group.addStarved(c.abortsOf(s))
		}
	}
}

// countInClass counts a request under its class within a group.
func (c *Collector) countInClass(group *classStats, s *slowRequest, d delay, byAttempts uint64) {
	if group.byClass == nil {
		for _, name := range c.cfg.Classes {
			group.byClass = append(group.byClass, result.ClassCounts{Name: name})
		}
	}
	counts := &group.byClass[s.class]
	counts.Requests++
	counts.ByAttempts += byAttempts
	if d >= late {
		counts.Late++
	}
	if d == starved {
		counts.Starved++
	}
}

// censored returns result.Starvation.Censored.
func (s *classStats) censored() bool { return s.undecided && s.starved == 0 || s.cutOff > s.starved }

// fallbackAges returns, for each class, the age above which an unfinished request counts as starved if the
// collector has no thresholds: ten times the median latency. An age of 0 means no limit.
func (c *Collector) fallbackAges(r *result.Result) []time.Duration {
	ages := make([]time.Duration, len(c.classes))
	if c.cfg.Thresholds == nil {
		for i := range ages {
			ages[i] = 10 * time.Duration(cmp.Or(c.classes[i].latency.latencySummary().P50NS, r.Latency.P50NS))
		}
	}
	return ages
}

// starvation sets the starvation metrics of r. REQUIRES: r has its classes and client groups.
func (c *Collector) starvation(r *result.Result) {
	var all result.Starvation
	for i := range c.classes {
		r.StarvedCount += c.classes[i].starved
		addStarvation(&all, &c.classes[i].starvation)
	}
	r.Starved = stats.Ratio(r.StarvedCount, r.Requests())
	r.StarvedBy = make([]result.Starved, c.slowest.n)
	for i := range r.StarvedBy {
		s := &c.slowest.list[i]
		r.StarvedBy[i] = result.Starved{
			Request: uint64(s.request), Client: int32(s.client), Class: c.cfg.Classes[s.class],
			Attempts: s.attempts, AgeNS: int64(s.age), Ended: s.ended, Reason: s.reason.String(),
		}
	}
	if c.cfg.Thresholds == nil {
		return
	}
	r.Starvation = c.withCause(all)
	r.Late = new(stats.Ratio(all.Late, r.Requests()))
	for i, t := range c.cfg.Thresholds {
		r.Classes[i].Starvation = c.withCause(c.classes[i].starvation)
		r.Classes[i].Starvation.Threshold = &t
		r.Classes[i].Starvation.Censored = c.classes[i].censored()
	}
	if len(r.Classes) == 1 {
		r.Starvation.Threshold = r.Classes[0].Starvation.Threshold
	}
	for i := range c.groups {
		r.ClientGroups[i].Starvation = c.withCause(c.groups[i].starvation)
	}
}
