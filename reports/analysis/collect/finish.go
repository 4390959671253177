package collect

import (
	"interleave/internal/base/names"
	"interleave/internal/base/zones"
	"interleave/internal/kernel/event"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/percentile"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/steady"
	"interleave/reports/analysis/tally"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
	"interleave/txnproto/engine/wire"
)

// Finish returns the result of the window that ends at now, given the requests that are still in
// progress. The caller adds the spec, the verdict, the isolation check, the resources and, with
// SetControl, the controllers' counters.
func (c *Collector) Finish(now event.Time, open []Open) *result.Result {
	all := c.total()
	r, backlog := c.summarize(all, now, open)
	r.Confidence, r.OverTime = c.batches.confidence(now), c.batches.overTime(now)
	if c.cfg.Sequential {
		c.batches.widen(&r.Confidence, now)
	}
	if r.Goodput != nil {
		r.Confidence.Goodput = &result.Interval{Mean: *r.Goodput, Half: c.batches.goodputHalf(now, c.cfg.Sequential)}
	}
	if c.cfg.OpenLoop {
		c.flow.extend(&r.OverTime)
	}
	c.batches.tailIntervals(r, now, &all.latency)
	steady.Mark(r, backlog, c.batches.transient(now))
	r.Laws = c.laws(r, all)
	return r
}

// summarize returns the metrics that do not depend on the batches. all is the total of the classes.
func (c *Collector) summarize(all *classStats, now event.Time, open []Open) (*result.Result, steady.Backlog) {
	r := &result.Result{
		Digest: c.digest.sum(), Verdict: result.VerdictOK,
		WindowNS: int64(now.Sub(c.start)), VirtualNS: int64(now),
		Committed: all.endings[client.EndCommitted], RolledBack: all.endings[client.EndRolledBack],
		GivenUp: all.endings[client.EndGivenUp], Errors: all.errors, TurnedAway: c.turnedAway,
		Latency: all.latency.latencySummary(), AttemptLatency: c.lastAttempt.latencySummary(),
		Breakdown: result.Breakdown(all.parts), Attempts: all.attempts.attemptsSummary(),
		// Lock waits include those that ended in an abort, and those reported by WaitedForPlace.
		LockWaits: c.lockWaits, LockWaitNS: int64(c.lockWait),
		HottestKeys: c.keys.hottest(hotKeysShown), CycleLengths: []result.CycleLength{},
	}
	old := c.unfinished(r, now, c.withQueuedClasses(open))
	r.AbortedAttempts = all.aborts.Total()
	r.Aborts = all.aborts.ByName()
	if r.WindowNS > 0 {
		seconds := float64(r.WindowNS) / 1e9
		r.Throughput = float64(r.Committed) / seconds
		r.AttemptsPerS = float64(all.finished) / seconds
	}
	r.AbortRatio = stats.Ratio(r.AbortedAttempts, all.decided())
	r.AbortsPerCommit = stats.Ratio(r.AbortedAttempts, r.Committed)
	r.WastedWork = stats.Ratio(c.wastedWork, c.wastedWork+c.usefulWork)
	r.AgeRatio = stats.Ratio(r.Latency.P99NS, r.Latency.P50NS)
	r.Fairness = c.fairness()
	for i := range c.classes {
		r.Classes = append(r.Classes, c.resultWithHistograms(&c.classes[i], c.cfg.Classes[i]))
		defineReasons(r, c.classes[i].aborts)
		defineReasons(r, c.classes[i].starvedAborts)
	}
	for i := range c.groups {
		k := &c.cfg.Groups[i]
		r.ClientGroups = append(r.ClientGroups, result.ClientGroup{
			AheadFromNS: int64(k.From), AheadToNS: int64(k.To),
			Class: c.groups[i].result(names.ClockRange(k.From, k.To)),
		})
	}
	r.Zones, r.Phases = c.zoneResults(), c.phaseResults(now)
	c.starvation(r)
	c.deadlines(r)
	r.Failed = new(result.FailedMetric.Value(r, metric.All))
	return r, steady.Backlog{Clients: c.cfg.Clients, OpenLoop: c.cfg.OpenLoop, Old: old, Growth: c.backlogGrowth()}
}

func (c *Collector) backlogGrowth() float64 { return stats.Ratio(c.open-c.response, c.open) }

// total returns the statistics of all classes together. The caller must not change them.
func (c *Collector) total() *classStats {
	if len(c.classes) == 1 {
		return &c.classes[0] // Merging histograms takes as long as hundreds of requests.
	}
	all := newClassStats()
	for i := range c.classes {
		all.add(&c.classes[i])
	}
	return &all
}

func (s *classStats) add(o *classStats) {
	for i := range s.endings {
		s.endings[i] += o.endings[i]
		s.overdue[i] += o.overdue[i]
	}
	s.overdueOpen += o.overdueOpen
	s.errors += o.errors
	s.cutOff += o.cutOff
	s.attemptStats.add(&o.attemptStats)
	for i := range s.parts {
		s.parts[i] += o.parts[i]
	}
	s.starved += o.starved
	s.starvedAborts.Merge(o.starvedAborts)
	s.committedOps += o.committedOps
	s.latency.add(&o.latency)
	s.attempts.add(&o.attempts)
}

// decided returns the number of attempts that committed or aborted, the denominator of the abort rate. A
// rollback by the program says nothing about concurrency control.
func (s *classStats) decided() uint64 { return s.finished - s.endings[client.EndRolledBack] }

func (s *classStats) result(name string) result.Class {
	return result.Class{
		Name: name, Committed: s.endings[client.EndCommitted], RolledBack: s.endings[client.EndRolledBack],
		GivenUp: s.endings[client.EndGivenUp], Unfinished: uint64(len(s.openAges)), Starved: s.starved, Errors: s.errors,
		AttemptsDone: s.finished, Aborted: s.aborts.Total(), AbortRatio: stats.Ratio(s.aborts.Total(), s.decided()),
		Aborts: s.aborts.ByName(), StarvedAborts: s.starvedAborts.ByName(), OpsMean: stats.Ratio(s.committedOps, s.endings[client.EndCommitted]),
		Attempts: s.attempts.attemptsSummary(), Latency: s.latency.latencySummary(),
		AttemptMean: int64(s.attemptTime) / int64(max(s.finished, 1)), Breakdown: result.Breakdown(s.parts),
	}
}

// resultWithHistograms is like result, for the requests that a metric can name. It cannot name a group of clients.
func (c *Collector) resultWithHistograms(s *classStats, name string) result.Class {
	k := s.result(name)
	k.Misses = c.missesOf(s)
	k.LatencyHistogram, k.UnfinishedHistogram = s.latency.encode(), percentile.Of(s.openAges...).Encode()
	return k
}

// unfinished counts the open requests, and returns how many of them are old: late, or
// restarting for most of the window.
func (c *Collector) unfinished(r *result.Result, now event.Time, open []Open) (old uint64) {
	r.Unfinished = uint64(len(open))
	fallback := c.fallbackAges(r)
	for i := range open {
		o := &open[i]
		age := now.Sub(o.Arrival)
		for _, s := range [...]*classStats{&c.classes[o.Class], c.groupOf(o.Client), c.zoneOf(o.Client), c.phases.of(o.Arrival)} {
			if s == nil {
				continue
			}
			s.openAges = append(s.openAges, int64(age))
			if c.overdue(o.Class, age) {
				s.overdueOpen++
			}
		}
		c.open += now.Sub(max(o.Arrival, c.start))
		r.OldestNS = max(r.OldestNS, int64(age))
		c.addUnfinishedWait(o, now)
		request := &slowRequest{
			request: o.Request, client: o.Client, class: o.Class, attempts: o.Attempts, arrival: o.Arrival,
			age: age, blocked: o.Blocked, restarting: o.Restarting, ended: stillOpen, reason: o.Reason,
		}
		delay := c.judgeUnfinished(request, o.ClientDead, r.Committed+r.RolledBack)
		if fallback[o.Class] > 0 && age > fallback[o.Class] {
			delay = starved
		}
		c.countStarvation(request, delay, nil)
		if delay >= late && !c.withinRareDelay(request) || o.Attempts > 2 && age > now.Sub(c.start)/2 {
			old++
		}
	}
	for i := range c.clients {
		c.longestWait = max(c.longestWait, c.clients[i].waited)
	}
	r.LongestWaitNS = int64(c.longestWait)
	return old
}

// addUnfinishedWait adds the age of an unfinished request to its client's waiting time.
func (c *Collector) addUnfinishedWait(o *Open, now event.Time) {
	if c.cfg.OpenLoop {
		c.longestWait = max(c.longestWait, now.Sub(o.Arrival))
		return
	}
	cl := c.client(o.Client)
	cl.waited += now.Sub(max(o.Arrival, cl.lastEnd))
	cl.lastEnd = now
}

func (c *Collector) fairness() result.Fairness {
	var f result.Fairness
	if !c.cfg.OpenLoop {
		x := make([]uint64, len(c.clients))
		for i := range c.clients {
			x[i] = c.clients[i].commits
		}
		f.Clients = stats.Jain(x)
	}
	if len(c.classes) > 1 {
		x := make([]uint64, len(c.classes))
		for i := range c.classes {
			x[i] = c.classes[i].endings[client.EndCommitted]
		}
		f.Classes = stats.Jain(x)
	}
	return f
}

// laws returns the consistency checks that every run must pass.
func (c *Collector) laws(r *result.Result, all *classStats) []result.Law {
	return []result.Law{
		result.NewLaw(result.LawRequestParts, 0, float64(c.badBreakdowns), 0),
		result.NewLaw(result.LawTotalParts, float64(r.Latency.SumNS), float64((*wire.Parts)(&r.Breakdown).Sum()), 0),
		// The lock wait check covers the whole run, because a request that ends in the window may have waited
		// before the window began.
		result.NewLaw(result.LawLockWaits, 0, float64(max(c.totalWaitInBreakdowns-c.totalWait, 0)), 0),
		result.NewLaw("finished attempts = aborted + committed + rolled back", float64(all.finished), float64(r.AbortedAttempts+r.Committed+r.RolledBack+all.continued), 0),
	}
}

func (c *Collector) zoneResults() *result.Zones {
	if c.zones == nil {
		return nil
	}
	return &result.Zones{Clients: c.groupResults(c.zones, c.cfg.ClientZones), Locality: c.groupResults(c.homes.stats, zones.LocalityNames)}
}

func (c *Collector) groupResults(groups []classStats, names []string) (all []result.Class) {
	for i := range groups {
		all = append(all, c.groupResult(&groups[i], names[i]))
	}
	return all
}

func (c *Collector) groupResult(s *classStats, name string) result.Class {
	k := c.resultWithHistograms(s, name)
	k.ByClass = s.byClass
	if c.cfg.Thresholds != nil {
		k.Starvation = c.withCause(s.starvation)
	}
	return k
}

// defineReasons stores in r the help text of each registered reason among aborts.
func defineReasons(r *result.Result, aborts tally.Aborts) {
	for _, c := range aborts {
		if c.Reason < txnproto.NumReasons {
			continue
		}
		if r.ReasonHelp == nil {
			r.ReasonHelp = map[string]string{}
		}
		r.ReasonHelp[c.Reason.String()] = c.Reason.Help()
	}
}
