package collect

import (
	"math"
	"sort"
	"time"

	"interleave/internal/kernel/event"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
	"interleave/txnproto"
	"interleave/txnproto/engine/client"
)

// Phase is a period of a run that is reported separately.
type Phase struct {
	Name     string
	Settings map[string]string
	Rate     float64
	Clients  int
	From, To time.Duration // since the clients started
	// Thresholds, if set, replace Config.Thresholds for the requests that arrive in the phase.
	Thresholds []result.Threshold
}

// stepsPerRun is the usual length of the time series of all phases together. It is up to twice that if short phases would
// otherwise have too few steps for a confidence interval.
const stepsPerRun, stepsForInterval = 60, minBatches + 4

// phases has the statistics of the phases of a run. Its methods do nothing in a run without any.
type phases struct {
	all   []phaseStats
	began event.Time
	first int // the phase in which the window opened
}

type phaseStats struct {
	*Phase
	requests classStats // of those that arrived in the phase
	// These count what happened during the measured part of the phase.
	commits, timely, rejected uint64
	unserved                  map[string]uint64 // by class; see phases.starved

	step  time.Duration
	steps []phaseStep
}

type phaseStep struct {
	commits, aborts, arrivals uint64
	growth                    int64 // of the backlog
	latency                   time.Duration
}

func newPhases(list []Phase) (p phases) {
	for i := range list {
		length := list[i].To - list[i].From
		steps := max(1, min(stepsForInterval, 2*stepsPerRun/len(list)), int(math.Round(stepsPerRun*stats.Ratio(length, list[len(list)-1].To))))
		p.all = append(p.all, phaseStats{Phase: &list[i], requests: newSparseClassStats(), step: length / time.Duration(steps), steps: make([]phaseStep, steps)})
	}
	return p
}

// StartPhases says when the clients start, and with them the first phase.
func (c *Collector) StartPhases(now event.Time) { c.phases.began = now }

func (p *phases) indexAt(t event.Time) int {
	return sort.Search(len(p.all)-1, func(i int) bool { return p.all[i].To > t.Sub(p.began) })
}

// of returns the statistics that count a request, or nil. One that arrived in the warm-up belongs to the first measured phase.
func (p *phases) of(arrival event.Time) *classStats {
	if p.all == nil {
		return nil
	}
	return &p.all[max(p.first, p.indexAt(arrival))].requests
}

// at returns the phase at a time, and its step. REQUIRES: the run has phases.
func (p *phases) at(t event.Time) (*phaseStats, *phaseStep) {
	s := &p.all[p.indexAt(t)]
	return s, &s.steps[min(int((t.Sub(p.began)-s.From)/s.step), len(s.steps)-1)]
}

// openWindow discards what has been measured so far, apart from the time series.
func (p *phases) openWindow(now event.Time) {
	if p.all == nil {
		return
	}
	p.first = p.indexAt(now)
	for i := range p.all[:p.first+1] {
		s := &p.all[i]
		s.requests, s.commits, s.timely, s.rejected = newSparseClassStats(), 0, 0, 0
	}
}

func (p *phases) arrived(now event.Time, rejected bool) {
	if p.all == nil {
		return
	}
	s, step := p.at(now)
	step.arrivals++
	if rejected {
		s.rejected++
	} else {
		step.growth++
	}
}

func (p *phases) attemptEnded(a *client.AttemptRecord) {
	if p.all == nil {
		return
	}
	p.of(a.Arrival).attemptEnded(a)
	if _, step := p.at(a.End); a.Outcome == txnproto.Aborted && a.Reason != txnproto.NoReason {
		step.aborts++
	}
}

func (p *phases) requestEnded(r *client.RequestRecord, overdue bool) {
	if p.all == nil {
		return
	}
	s, step := p.at(r.End)
	step.growth--
	if r.Ending != client.EndCommitted {
		return
	}
	s.commits++
	step.commits++
	step.latency += r.End.Sub(r.Arrival)
	if !overdue {
		s.timely++
	}
}

// thresholdOf returns the starvation threshold of a request. REQUIRES: the collector has thresholds.
func (c *Collector) thresholdOf(s *slowRequest) result.Threshold {
	if c.phases.all != nil {
		if own := c.phases.all[c.phases.indexAt(s.arrival)].Thresholds; int(s.class) < len(own) {
			return own[s.class]
		}
	}
	return c.cfg.Thresholds[s.class]
}

// phaseResults returns the results of the phases in the window that ends at now.
func (c *Collector) phaseResults(now event.Time) (all []result.Phase) {
	from, end := c.start.Sub(c.phases.began), now.Sub(c.phases.began)
	var backlog int64
	for i := range c.phases.all {
		s := &c.phases.all[i]
		p := result.Phase{
			Class: c.groupResult(&s.requests, s.Name), Settings: s.Settings, Rate: s.Rate, Clients: s.Clients, FromNS: int64(s.From), ToNS: int64(s.To),
			WindowNS: int64(max(0, min(s.To, end)-max(s.From, from))), TurnedAway: s.rejected, ShutOut: s.shutOut(),
		}
		p.OverTime, backlog = s.overTime(end, backlog, c.cfg.OpenLoop)
		p.Throughput = result.Interval{Mean: 1e9 * stats.Ratio(s.commits, p.WindowNS), Half: s.throughputHalf(from, end)}
		if c.cfg.Deadlines != nil {
			p.Goodput = new(1e9 * stats.Ratio(s.timely, p.WindowNS))
		}
		if p.Starvation != nil {
			p.Starvation.Censored = s.requests.censored()
		}
		if len(s.Thresholds) == 1 && len(c.classes) == 1 {
			p.Starvation.Threshold = &s.Thresholds[0]
		}
		all = append(all, p)
	}
	markBacklogs(all)
	return all
}

// complete returns the steps that have ended by the given time.
func (s *phaseStats) complete(end time.Duration) []phaseStep {
	return s.steps[:min(int(max(end-s.From, 0)/s.step), len(s.steps))]
}

// overTime returns the time series up to end and the backlog there, given the backlog at the start of the phase.
func (s *phaseStats) overTime(end time.Duration, backlog int64, openLoop bool) (result.OverTime, int64) {
	o := result.OverTime{StepNS: int64(s.step), Commits: []uint64{}, Aborts: []uint64{}}
	for _, step := range s.complete(end) {
		o.Commits, o.Aborts = append(o.Commits, step.commits), append(o.Aborts, step.aborts)
		o.LatencyNS = append(o.LatencyNS, int64(step.latency)/int64(max(step.commits, 1)))
		if backlog += step.growth; openLoop {
			o.Arrivals, o.Backlog = append(o.Arrivals, step.arrivals), append(o.Backlog, uint64(backlog))
		}
	}
	return o, backlog
}

// throughputHalf returns the half-width of the throughput's confidence interval, with the measured steps as batches. They are
// paired if there are enough, because longer batches are less correlated.
func (s *phaseStats) throughputHalf(from, end time.Duration) float64 {
	steps := s.complete(end)
	steps = steps[min(int(max(from-s.From+s.step-1, 0)/s.step), len(steps)):]
	perBatch := max(1, len(steps)/(3*minBatches/2))
	rates := make([]float64, len(steps)/perBatch)
	for i := range len(rates) * perBatch {
		rates[i/perBatch] += float64(steps[i].commits) / (time.Duration(perBatch) * s.step).Seconds()
	}
	if len(rates) < minBatches || s.commits < uint64(len(rates)*minPerBatch) {
		return stats.NoInterval
	}
	return stats.Series95(rates).Half
}

// markBacklogs finds the phases in which the backlog of an open loop grew, and how long each took to drain.
func markBacklogs(all []result.Phase) {
	var before uint64
	for i := range all {
		o := &all[i].OverTime
		if len(o.Backlog) == 0 {
			continue
		}
		// At capacity, the queue is a random walk with a standard deviation near the root of the arrivals. The constant is for short
		// phases, and for the requests that are merely in progress.
		arrivals := 100.0
		for _, n := range o.Arrivals {
			arrivals += float64(n)
		}
		deviation, after := uint64(math.Sqrt(arrivals)), o.Backlog[len(o.Backlog)-1]
		if after > before+3*deviation {
			b := &result.PhaseBacklog{Before: before, After: after}
			b.LastsNS, b.Drained = timeToDrain(all[i+1:], before+deviation)
			all[i].Backlog = b
		}
		before = after
	}
}

// timeToDrain returns how long the backlog stays above a level, from the start of the given phases.
func timeToDrain(later []result.Phase, level uint64) (ns int64, drained bool) {
	for i := range later {
		for _, backlog := range later[i].OverTime.Backlog {
			if ns += later[i].OverTime.StepNS; backlog <= level {
				return ns, true
			}
		}
	}
	return ns, false
}
