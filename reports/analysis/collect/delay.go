package collect

import (
	"time"

	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/tally"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/clienthook"
)

// delay says how badly a request was delayed.
type delay int

const (
	inTime    delay = iota
	late            // over its threshold, but not starved
	undecided       // late and unfinished, in a run that is too short to show whether it is starved
	starved
)

// judge applies what all rules have in common. It returns late only if the order of completions must decide.
func (c *Collector) judge(s *slowRequest) delay {
	switch {
	case c.cfg.Thresholds == nil && s.attempts > c.cfg.StarvationAttempts:
		return starved
	case !c.overThreshold(s):
		return inTime
	case c.cfg.Overtaking:
		return late
	default:
		return starved
	}
}

// judgeEnded judges a request that has ended, and records its place in the order of completions.
func (c *Collector) judgeEnded(s *slowRequest, givenUp bool) delay {
	d := c.judge(s)
	if d == late && !givenUp && c.order.isOldest(s.arrival) {
		c.order.oldestLate++
		if 2*s.restarting > s.age {
			c.order.oldestPrevailed++
		}
	}
	abandoned := givenUp && c.overdue(s.class, s.age)
	if givenUp && !abandoned || d == late && c.passedOver(s) {
		d = starved
	}
	// Without its deadline, the request might have gone on to starve, unless it is known to have waited for its turn.
	if abandoned && (d == inTime || d == late && !c.queueMoves(s)) {
		c.classes[s.class].cutOff++
		if phase := c.phases.of(s.arrival); phase != nil {
			phase.cutOff++
		}
	}
	if c.cfg.Overtaking {
		c.order.end(s.arrival, s.arrival.Add(s.age), !givenUp, c.uncontended(s))
	}
	return d
}

// judgeUnfinished judges a request by its age. completed is the number of requests that committed or rolled back in the
// window.
func (c *Collector) judgeUnfinished(s *slowRequest, clientDead bool, completed uint64) delay {
	if d := c.judge(s); d != late || clientDead {
		return d
	}
	// A class that never finishes can occupy all clients, and then nobody is left to overtake it.
	k := &c.classes[s.class]
	neverFinishes := k.endings[client.EndCommitted]+k.endings[client.EndRolledBack] == 0 && (completed == 0 || k.aborts.Total() > 0)
	length := s.arrival.Sub(c.order.began) + s.age
	old := s.age > length/metric.AgesPerRun && s.arrival >= c.order.outageEnd
	switch {
	case neverFinishes, c.passedOver(s):
		return starved
	case old && !c.queueMoves(s):
		return undecided
	default:
		return late
	}
}

// passedOver reports whether a late request was overtaken. A rare delay can abort an attempt, or hold up the owner of a
// lock, so a request whose latency it may explain must also have lost conflicts repeatedly.
func (c *Collector) passedOver(s *slowRequest) bool {
	const repeatedly = 5
	w := c.waitOf(s)
	return c.order.passedOver(w) && (!c.withinRareDelay(s) || w.conflicts >= repeatedly)
}

// queueMoves reports whether requests were served oldest first while a late one waited.
func (c *Collector) queueMoves(s *slowRequest) bool {
	_, moves := c.order.judge(c.waitOf(s))
	return moves
}

// judgeAborted counts an aborted attempt if the oldest open request has lost a conflict.
func (c *Collector) judgeAborted(a *client.AttemptRecord) {
	if c.cfg.Overtaking && isConflict(a.Reason) && c.order.isOldest(a.Arrival) {
		c.order.oldestAborted++
	}
}

// isConflict reports whether the cause of an abort is other than a fault, a deadline or a timeout.
func isConflict(reason txnproto.AbortReason) bool {
	return reason != txnproto.RPCTimeout && reason != txnproto.LeaderChange && reason != clienthook.DeadlineAbort && reason != clienthook.TimeoutAbort
}

// waitOf describes a late request for the order of completions.
func (c *Collector) waitOf(s *slowRequest) wait {
	w := wait{arrival: s.arrival, age: s.age, uncontended: c.uncontended(s)}
	for _, aborts := range c.abortsOf(s) {
		if isConflict(aborts.Reason) {
			w.conflicts += aborts.N
		}
	}
	return w
}

// abortsOf returns the aborts of an open request. An arrival that is still queued has none.
func (c *Collector) abortsOf(s *slowRequest) tally.Aborts {
	if s.client < 0 {
		return nil
	}
	return c.aborted.At(s.client, s.request).aborts
}

// withinRareDelay reports whether a rare delay alone can make a request as slow as s; see result.Threshold.
func (c *Collector) withinRareDelay(s *slowRequest) bool {
	return c.cfg.Thresholds != nil && int64(s.age) < c.thresholdOf(s).RareDelayNS
}

// mostlyConflicts reports whether conflicts took most of a request's time. Without any aborts, a wait is no evidence of
// that: even on an idle cluster, a request can wait for a delayed message of the previous transaction or batch.
func (c *Collector) mostlyConflicts(s *slowRequest) bool {
	return 2*(s.blocked+s.restarting) > s.age && c.classes[s.class].aborts.Total() > 0
}

func (c *Collector) overThreshold(s *slowRequest) bool {
	if c.cfg.Thresholds == nil || c.withinRareDelay(s) && !c.mostlyConflicts(s) {
		return false
	}
	after := time.Duration(c.thresholdOf(s).AfterNS)
	return after > 0 && s.age > after
}

// uncontended returns the uncontended latency of a request's class. One that was too rare to be measured gets that of the slowest
// class, as it gets its threshold.
func (c *Collector) uncontended(s *slowRequest) time.Duration {
	ns := c.thresholdOf(s).UncontendedNS
	if ns == 0 {
		for _, t := range c.cfg.Thresholds {
			ns = max(ns, t.UncontendedNS)
		}
	}
	return time.Duration(ns)
}
