package sensitivity

import (
	"slices"
	"strconv"

	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/finding"
	"interleave/reports/result"
	"interleave/sim/spec"
)

const (
	// loadFactor is the ratio between two consecutive loads of a ladder.
	loadFactor = 4
	// loadGain is the factor by which a step up must raise a row's throughput, or a step down must cut its latency,
	// for the row to count as gaining.
	loadGain = 1.25
	// A ladder takes no step up from this many clients, except its first, and has a limited number of steps each way.
	manyClients, maxLoadSteps = 4096, 6
	// safeScore is the score of a lead by a factor of two.
	safeScore = 1.0 / 3
	// minRequestsPerClient bounds the clients of a run whose number of requests is given.
	minRequestsPerClient = 4
)

// ladder is the loads at which a question looks for a reversal. Its steps lead down and up from the given load.
type ladder struct {
	setting string // clients, or rate in an open loop
	given   float64
	unit    int  // the number of clients after which their distribution over the zones repeats
	most    int  // the highest number of clients that a run can measure, or 0 if its length follows the clients
	combine bool // the nearest steps may be part of a combination

	down, up []*trial // in order from the given load
}

// newLadder returns the ladder of a question whose rows are like r.
func newLadder(s *spec.Spec, r *spec.Run) *ladder {
	l := &ladder{setting: "clients", given: float64(r.Clients), unit: 1}
	if r.Rate > 0 {
		l.setting, l.given = "rate", r.Rate
	}
	if zones, err := r.Geography().Zones(); err == nil {
		l.unit = zones.Cycle()
	}
	if s.GivenFor(r, "requests") && r.Duration == 0 && !r.Length().ExtendsRequests() {
		l.most = r.Requests / minRequestsPerClient
	}
	return l
}

// next returns the load one step from another. ok is false if the ladder ends there.
func (l *ladder) next(load float64, up bool) (next float64, ok bool) {
	switch clients := int(load); {
	case l.setting == "rate" && up:
		return load * loadFactor, true
	case l.setting == "rate":
		return load / loadFactor, true
	case up:
		return load * loadFactor, load == l.given || clients < manyClients && (l.most == 0 || clients*loadFactor <= l.most)
	default: // Fewer clients than l.unit would also move them to other zones.
		next = float64(max(clients/loadFactor/l.unit, 1) * l.unit)
		return next, next < load
	}
}

func (l *ladder) alternative(load float64) spec.Alternative {
	text := func(x float64) string { return strconv.FormatFloat(x, 'f', -1, 64) }
	return spec.Alternative{Changes: []spec.Change{{Setting: l.setting, Value: text(load)}}, From: text(l.given), Whole: l.setting == "clients"}
}

// searchLoads screens the ranking at lower and at higher loads.
func (q *question) searchLoads() (err error) {
	if q.ladder == nil {
		return nil
	}
	if q.ladder.down, err = q.climb(false); err == nil {
		q.ladder.up, err = q.climb(true)
	}
	return err
}

// climb adds and screens the steps of the ladder in one direction, for as long as a further step could reverse a lead.
// It returns those that some row accepts. A lead is followed while one of its two rows gains. To save time, it is
// dropped earlier in three cases: two rows have changed places and it is not a lead of the first row; its second row
// has stopped gaining and is behind by a factor of two (settles); or another row has taken over (keepTakeover).
func (q *question) climb(up bool) (steps []*trial, _ error) {
	previous, load, settled := q.given, q.ladder.given, make([]bool, len(q.leads))
	for len(steps) == 0 || len(steps) < maxLoadSteps && slices.Contains(settled, false) {
		var ok bool
		if load, ok = q.ladder.next(load, up); !ok {
			break
		}
		t := q.newTrial(q.ladder.alternative(load))
		if !slices.Contains(t.changed, true) || !q.add(t) {
			break
		}
		t.ignored, t.distant = slices.Clone(settled), len(steps) > 0
		t.standalone = t.distant || !q.ladder.combine
		if err := q.screen("load", []*trial{t}); err != nil {
			return nil, err
		}
		takesOver, reverses := q.keepTakeover(t), false
		q.each([]*trial{t}, candidate, func(_ *trial, p pair, _ *assessment) { reverses = reverses || !q.isTie(p) })
		for lead, p := range q.leads {
			// After a reversal, only a change of first place would add to the answer.
			answered := takesOver || reverses && p.first != q.focus.first && !q.isTie(p)
			settled[lead] = settled[lead] || answered || q.settles(previous, t, lead, up)
		}
		previous, steps = t, append(steps, t)
	}
	return steps, nil
}

// keepTakeover reports whether a row appears to be far ahead of the first one at a distant step, which ends the
// search. Only the large leads of the best such row then remain candidates. The other rows are usually thrashing, so
// their order would be expensive to confirm, and would say little.
func (q *question) keepTakeover(t *trial) bool {
	winner, best := -1, largeScore
	q.each([]*trial{t}, candidate, func(_ *trial, p pair, _ *assessment) {
		if score := -q.screening(t, p).score(); t.distant && p.first == q.focus.first && !q.isTie(p) && score > best {
			winner, best = p.second, score
		}
	})
	q.each([]*trial{t}, candidate, func(_ *trial, p pair, f *assessment) {
		if winner >= 0 && (p.second != winner || -q.screening(t, p).score() <= largeScore) {
			f.state = refused
		}
	})
	return winner >= 0
}

// settles reports whether the step from previous to t makes further steps needless for a lead.
func (q *question) settles(previous, t *trial, lead int, up bool) bool {
	p := q.leads[lead]
	if t.findings[lead].state == candidate || !t.isScreened(p) {
		return true
	}
	before, after := q.screening(previous, p), q.screening(t, p)
	switch {
	case q.disqualification(after, p).Has(finding.Weaker, finding.Async, finding.Unlogged):
		return true
	case gains(before.b, after.b, up):
		return false
	default: // Only a loss of the first row could still reverse the lead, which is unlikely if it is far ahead.
		return !gains(before.a, after.a, up) || after.score() > safeScore
	}
}

// gains reports whether a row does clearly better after a step: with more throughput at a higher load, or with less
// latency at a lower one. A row that is still overloaded can gain from a further step down.
func gains(before, after *rank.Variant, up bool) bool {
	collapsed := after.Exclusion() == rank.Collapsed
	if up {
		return !collapsed && after.Throughput().Mean > loadGain*before.Throughput().Mean
	}
	return collapsed || before.Exclusion() == rank.Collapsed || before.Mean(meanLatency) > loadGain*after.Mean(meanLatency)
}

// loadReport returns the answer about load, given the question's reversals and the leads that break its tie.
func (q *question) loadReport(reversals, tieLeads []sensreport.Reversal) *sensreport.Load {
	l := q.ladder
	if l == nil {
		return nil
	}
	given := l.alternative(l.given).From
	out := &sensreport.Load{Setting: l.setting, From: given, To: given, Status: sensreport.NotTried}
	out.NoPeak = slices.ContainsFunc(q.given.runs, hasNoPeak)
	steps := slices.Clone(l.down)
	slices.Reverse(steps)
	statuses := map[sensreport.Status]bool{}
	for _, t := range append(steps, l.up...) {
		status := q.alternative(t).Status
		if statuses[status] = true; status == sensreport.Undecided {
			out.UndecidedAt = append(out.UndecidedAt, t.Changes[0].Value)
		}
	}
	for _, status := range []sensreport.Status{sensreport.NoLead, sensreport.Holds, sensreport.Undecided, sensreport.Reverses} {
		if statuses[status] { // The later ones take precedence.
			out.Status = status
		}
	}
	if len(l.down) > 0 {
		out.From = l.down[len(l.down)-1].Changes[0].Value
	}
	if len(l.up) > 0 {
		out.To = l.up[len(l.up)-1].Changes[0].Value
	}
	if out.Status == sensreport.Reverses {
		out.SetWinner(reversals)
	} else {
		out.SetWinner(tieLeads)
	}
	return out
}

// hasNoPeak reports whether a run has settings that a search for its peak load refuses. The run may be nil.
func hasNoPeak(r *spec.Run) bool {
	return r != nil && (r.DedicatedClients || r.Faults().Any() || r.PerClient > 0 || r.HasPhases())
}

func meanLatency(r *result.Result) float64 { return float64(r.Latency.MeanNS) }
