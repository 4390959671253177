package sensitivity

import "math"

const (
	// largeScore is the score of a lead by a factor of 1.5.
	largeScore = 0.2
	// promisingT is the t statistic that a candidate must be heading for, to get more seeds.
	promisingT = 2
)

// confirm tests the candidates on the fresh seeds. One that is not promising after one, two or four of them is
// dropped, which cannot cause a false positive.
func (q *question) confirm() error {
	tests := 0
	q.each(q.trials, candidate, func(*trial, pair, *finding) { tests++ })
	if err := q.chooseWindows(); err != nil {
		return err
	}
	level := alpha / float64(max(tests, len(q.trials)))
	for seeds := 2; seeds <= freshSeeds; seeds *= 2 {
		var samples []sample
		q.each(q.trials, candidate, func(t *trial, p pair, _ *finding) { samples = append(samples, t.confirmPair(p, seeds)...) })
		if err := q.sampler.measure("confirmation", samples); err != nil {
			return err
		}
		q.each(q.trials, candidate, func(t *trial, p pair, f *finding) {
			switch c := q.confirmation(t, p); {
			case c.leads(alpha):
				*f = finding{state: holds}
			case seeds == freshSeeds:
				*f = q.verdict(t, p, level)
			case c.score() >= -tieScore, seeds > 2 && -c.score() < promisingT*c.deviation()/math.Sqrt(freshSeeds):
				*f = tie(c)
			}
		})
	}
	return nil
}

// chooseWindows lets a trial be confirmed with the short window if all its reversals are large, in the screening and
// on one seed at full length. A short window alone can exaggerate a lead, or mistake a slow start for a collapse.
func (q *question) chooseWindows() error {
	var samples []sample
	q.each(q.trials, candidate, func(t *trial, p pair, _ *finding) {
		t.confirmation, samples = freshShort, append(samples, sample{t.runs[p.first], fresh, 1}, sample{t.runs[p.second], fresh, 1})
	})
	if err := q.sampler.measure("confirmation", samples); err != nil {
		return err
	}
	q.each(q.trials, candidate, func(t *trial, p pair, f *finding) {
		short, full := q.screening(t, p), newComparison(q.variant(t, p.first, fresh, 1), q.variant(t, p.second, fresh, 1))
		if full.score() > tieScore && short.score() > -largeScore {
			*f = tie(full)
		} else if max(short.score(), full.score()) > -largeScore || isRanked(short.a) != isRanked(full.a) || full.b.Unsteady() {
			t.confirmation = fresh
		}
	})
	return nil
}

// verdict interprets the confirmation of a reversal.
func (q *question) verdict(t *trial, p pair, level float64) finding {
	c := q.confirmation(t, p)
	challenge := c.swapped()
	switch reason := q.disqualification(c, p); {
	case !challenge.leads(level):
		return tie(c)
	case reason != "":
		return finding{state: undecided, reason: reason}
	case t.confirmation == fresh && !c.b.Beats(c.a): // simulate run would not confirm it
		return finding{state: undecided, reason: "the runs are not in steady state"}
	default:
		return finding{state: reversed}
	}
}
