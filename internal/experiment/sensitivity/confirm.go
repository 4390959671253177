package sensitivity

import (
	"math"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/rank"
)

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
	// Only one direction counts, which doubles the two-sided error rate. It never exceeds that of simulate run.
	q.alpha = min(2*rank.Alpha/float64(max(tests, len(q.trials))), rank.Alpha)
	return q.addFreshSeeds(func(c *comparison) bool {
		return c.score() >= -tieScore || len(c.scores) > 2 && -c.score() < promisingT*c.deviation()/math.Sqrt(freshSeeds)
	})
}

// addFreshSeeds doubles the seeds of each candidate until its lead holds, it is hopeless, or it gets a verdict.
func (q *question) addFreshSeeds(hopeless func(*comparison) bool) error {
	for seeds := 2; seeds <= freshSeeds; seeds *= 2 {
		var samples []sample
		q.each(q.trials, candidate, func(t *trial, p pair, _ *finding) { samples = append(samples, t.confirmPair(p, seeds)...) })
		if err := q.sampler.measure("confirmation", samples); err != nil {
			return err
		}
		q.each(q.trials, candidate, func(t *trial, p pair, f *finding) {
			switch c := q.confirmation(t, p); {
			case c.leads(rank.Alpha):
				*f = finding{state: holds}
			case seeds == freshSeeds:
				verdict := q.verdict(t, p)
				verdict.threshold = f.threshold // A retest follows the search for thresholds.
				*f = verdict
			case hopeless(c):
				*f = inconclusive(c)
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
			*f = inconclusive(full)
		} else if max(short.score(), full.score()) > -largeScore || short.a.Ranked() != full.a.Ranked() || full.b.Unsteady() {
			t.confirmation = fresh
		}
	})
	return nil
}

// retest repeats at full length the reversals that a short window may have biased, and the findings that it has left
// untested. The analysis chose that window itself, so the user should not have to correct it.
func (q *question) retest() error {
	if !q.sampler.spec.RetestsShortRuns() {
		return nil
	}
	for _, t := range q.trials {
		q.reopen(t)
	}
	return q.addFreshSeeds(func(c *comparison) bool { return len(c.scores) > 2 && c.untestable() })
}

// reopen makes candidates of those findings of a trial that need runs of full length.
func (q *question) reopen(t *trial) {
	reopened := false
	for lead, p := range q.leads {
		f, fullLength := &t.findings[lead], t.confirmation == fresh && t.isConfirmed(p)
		if !fullLength && (f.untested || f.state == reversed) && f.caveats.Has(caveat.TooShort, caveat.Unsteady, caveat.ShortWindow) {
			f.state, reopened = candidate, true
		}
	}
	if reopened && t.confirmation != fresh { // All reversals of a trial share its window.
		q.each([]*trial{t}, reversed, func(_ *trial, _ pair, f *finding) { f.state = candidate })
		t.confirmation = fresh
		clear(t.confirmed)
	}
}

// verdict interprets the confirmation of a reversal.
func (q *question) verdict(t *trial, p pair) finding {
	c := q.confirmation(t, p)
	f, test := finding{state: reversed}, c.a.Versus(c.b, q.alpha)
	if obstacles := q.disqualification(c, p); len(obstacles) > 0 {
		f = undecidedBy(obstacles)
	} else if test.Winner != c.b {
		f = inconclusive(c)
	}
	f.caveats = test.Caveats
	return f
}
