package collect

import (
	"cmp"
	"time"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/stats"
	"interleave/internal/analysis/tally"
	"interleave/reports/result"
	"interleave/sim/event"
	"interleave/txnproto"
	"interleave/txnproto/client"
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

// delay says how badly a request was delayed.
type delay int

const (
	inTime    delay = iota
	late            // over its threshold, but not starved
	undecided       // late and unfinished, in a run that is too short to show whether it is starved
	starved
)

// judge applies what all rules have in common. It returns late only if the order of completions must decide.
func (c *Collector) judge(class txnproto.ClassID, age time.Duration, attempts int) delay {
	switch {
	case c.cfg.Thresholds == nil && attempts > c.cfg.StarvationAttempts:
		return starved
	case !c.overThreshold(class, age):
		return inTime
	case c.cfg.Overtaking:
		return late
	default:
		return starved
	}
}

// judgeEnded judges a request that has ended, and records its place in the order of completions.
func (c *Collector) judgeEnded(r *client.RequestRecord) delay {
	age, givenUp := r.End.Sub(r.Arrival), r.Ending == client.EndGivenUp
	d := c.judge(r.Class, age, r.Attempts)
	if givenUp || d == late && c.order.since(r.Arrival).passedOver(age, c.uncontended(r.Class)) {
		d = starved
	}
	if c.cfg.Overtaking {
		c.order.end(r.Arrival, r.End, !givenUp, c.uncontended(r.Class))
	}
	return d
}

// judgeUnfinished judges a request by its age. completed is the number of requests that committed or rolled back in the
// window.
func (c *Collector) judgeUnfinished(o *Open, now event.Time, completed uint64) delay {
	age := now.Sub(o.Arrival)
	if d := c.judge(o.Class, age, o.Attempts); d != late || o.ClientDead {
		return d
	}
	// A class that never finishes can occupy all clients, and then nobody is left to overtake it.
	k := &c.classes[o.Class]
	neverFinishes := k.endings[client.EndCommitted]+k.endings[client.EndRolledBack] == 0 && (completed == 0 || k.aborts.Total() > 0)
	passed, uncontended := c.order.since(o.Arrival), c.uncontended(o.Class)
	old := age > now.Sub(c.order.began)/metric.AgesPerRun && o.Arrival >= c.order.outageEnd
	switch {
	case neverFinishes, passed.passedOver(age, uncontended):
		return starved
	case old && !passed.inLine(age, uncontended):
		return undecided
	default:
		return late
	}
}

// countStarvation counts a completed or unfinished request. locality is nil if the request has none.
func (c *Collector) countStarvation(s *slowRequest, d delay, locality *classStats) {
	var one result.Starvation
	if s.attempts > c.cfg.StarvationAttempts {
		one.ByAttempts = 1
	}
	if d == inTime && one.ByAttempts == 0 {
		return
	}
	if c.overThreshold(s.class, s.age) {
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
	}
	var aborts tally.Aborts // empty for an arrival that is still queued
	if s.client >= 0 {
		aborts = c.aborted.At(s.client, s.request).aborts
	}
	if d == starved {
		blocking := min(s.blocked, s.age)
		restarts := min(s.restarting, s.age-blocking) // a backoff is counted in full when it begins
		if c.cfg.Thresholds != nil && s.attempts > 1 && int64(blocking)/int64(s.attempts) < shortWait*c.cfg.Thresholds[s.class].UncontendedNS {
			blocking, restarts = 0, restarts+blocking
		}
		one.BlockingNS, one.RestartsNS, one.OtherNS = int64(blocking), int64(restarts), int64(s.age-blocking-restarts)
		one.Unfinished, one.SlowestNS = one.LateUnfinished, int64(s.age)
		c.slowest.offer(*s)
	}
	for _, group := range [...]*classStats{&c.classes[s.class], c.groupOf(s.client), c.zoneOf(s.client), locality} {
		if group == nil {
			continue
		}
		addStarvation(&group.starvation, &one)
		if d == starved {
			group.addStarved(aborts)
		}
	}
}

func (c *Collector) overThreshold(class txnproto.ClassID, age time.Duration) bool {
	if c.cfg.Thresholds == nil {
		return false
	}
	after := time.Duration(c.cfg.Thresholds[class].AfterNS)
	return after > 0 && age > after
}

// uncontended returns the uncontended latency of a class. One that was too rare to be measured gets that of the slowest
// class, as it gets its threshold.
func (c *Collector) uncontended(class txnproto.ClassID) time.Duration {
	ns := c.cfg.Thresholds[class].UncontendedNS
	if ns == 0 {
		for _, t := range c.cfg.Thresholds {
			ns = max(ns, t.UncontendedNS)
		}
	}
	return time.Duration(ns)
}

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
	r.Starvation, r.Overloaded = c.withCause(all), 2*all.OverThreshold > r.Requests()
	r.Late = new(stats.Ratio(all.Late, r.Requests()))
	for i, t := range c.cfg.Thresholds {
		r.Classes[i].Starvation = c.withCause(c.classes[i].starvation)
		r.Classes[i].Starvation.Threshold = &t
		r.Classes[i].Starvation.Censored = c.classes[i].undecided && c.classes[i].starved == 0
	}
	if len(r.Classes) == 1 {
		r.Starvation.Threshold = r.Classes[0].Starvation.Threshold
	}
	for i := range c.groups {
		r.ClientGroups[i].Starvation = c.withCause(c.groups[i].starvation)
	}
}
