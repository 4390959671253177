package sensitivity

import (
	"cmp"
	"slices"

	"interleave/sim/spec"
)

const (
	// predictedCombinations are those whose parts, if their effects add up, come closest to a reversal.
	// randomCombinations can find the interactions that this prediction misses.
	predictedCombinations, randomCombinations = 6, 2
	// usesPerPart keeps one strong alternative from taking part in all predicted combinations.
	usesPerPart = 2
)

// combination is two alternatives, with the sum of their scores for a lead.
type combination struct {
	a, b      *trial
	predicted float64
}

// combine adds trials that make two alternatives at once, and returns them.
func (q *question) combine() []*trial {
	singles := slices.DeleteFunc(slices.Clone(q.trials), func(t *trial) bool { return t.standalone })
	before := len(q.trials)
	if q.significantLeads() == 0 || len(singles) < 2 {
		return nil
	}
	// The leads take turns, those of the best row first.
	queues := make([][]combination, len(q.leads))
	for lead := range queues {
		queues[lead] = q.promising(singles, lead)
	}
	uses := map[*trial]int{}
	room := func() bool { return len(q.trials) < before+predictedCombinations }
	for room() && slices.ContainsFunc(queues, func(queue []combination) bool { return len(queue) > 0 }) {
		for lead := range queues {
			for added := false; !added && room() && len(queues[lead]) > 0; queues[lead] = queues[lead][1:] {
				c := queues[lead][0]
				if added = uses[c.a] < usesPerPart && uses[c.b] < usesPerPart && q.addCombination(c.a, c.b); added {
					uses[c.a]++
					uses[c.b]++
				}
			}
		}
	}
	const drawsPerCombination = 10
	random, limit := q.sampler.block.Stream("combinations"), len(q.trials)+randomCombinations
	draw := func() *trial { return singles[random.Uint64n(uint64(len(singles)))] }
	for range randomCombinations * drawsPerCombination {
		if len(q.trials) < limit {
			q.addCombination(draw(), draw())
		}
	}
	return q.trials[before:]
}

// promising returns the combinations of alternatives that each narrow a lead without reversing it, the most
// promising first.
func (q *question) promising(singles []*trial, lead int) (all []combination) {
	p := q.leads[lead]
	given := q.screening(q.given, p)
	if q.isTie(p) || len(q.disqualification(given, p)) > 0 {
		return nil
	}
	var narrowing []*trial
	var scores []float64
	for _, t := range singles {
		if s := t.findings[lead].state; s != holds && s != undecided || !t.changed[p.first] && !t.changed[p.second] {
			continue
		}
		score := q.screening(t, p).score()
		if score >= given.score()-tieScore {
			continue
		}
		for i, other := range narrowing {
			all = append(all, combination{other, t, scores[i] + score})
		}
		narrowing, scores = append(narrowing, t), append(scores, score)
	}
	slices.SortStableFunc(all, func(x, y combination) int { return cmp.Compare(x.predicted, y.predicted) })
	return all
}

// addCombination adds the trial of two alternatives, unless they change the same setting or it is invalid or known.
func (q *question) addCombination(a, b *trial) bool {
	if slices.ContainsFunc(a.Changes, func(x spec.Change) bool {
		return slices.ContainsFunc(b.Changes, func(y spec.Change) bool { return x.Name() == y.Name() })
	}) {
		return false
	}
	t := q.newTrial(spec.Alternative{Changes: slices.Concat(a.Changes, b.Changes)}).withoutRedesignedRows()
	t.parts = []*trial{a, b}
	for lead, p := range q.leads {
		if !q.isTie(p) && t.initialState(lead, p) == open {
			return q.add(t)
		}
	}
	return false
}
