package sensitivity

import (
	"math"

	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
)

const (
	// largeScore is the score of a lead by a factor of 1.5.
	largeScore = 0.2
	// promisingT is the t statistic that a candidate must be heading for, to get more seeds.
	promisingT = 2
	// interimShare is the part of the error rate that the test on half of the fresh seeds spends. It is that of the spending
	// function t³, which leaves the last test nearly all of its power.
	interimShare = 1.0 / 8
)

// confirm tests the candidates on the fresh seeds. One that is not promising after one, two or four of them is
// dropped, which cannot cause a false positive.
func (q *question) confirm() error {
	tests := 0
	q.each(q.trials, candidate, func(*trial, pair, *assessment) { tests++ })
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
	for seeds := 1; seeds <= freshSeeds; seeds *= 2 {
		var samples []sample
		q.each(q.trials, candidate, func(t *trial, p pair, _ *assessment) { samples = append(samples, t.confirmPair(p, seeds)...) })
		if err := q.sampler.measure("confirmation", samples); err != nil {
			return err
		}
		q.each(q.trials, candidate, func(t *trial, p pair, f *assessment) {
			c := q.confirmation(t, p)
			futile := c.isFutile()
			switch alpha, tested := q.look(c); {
			case seeds == 1 && !futile: // One seed can only show that more are useless.
			case c.leads(rank.Alpha):
				*f = assessment{state: holds}
			case seeds == freshSeeds, tested && c.swapped().leads(alpha):
				verdict := q.verdict(c, p, alpha)
				verdict.threshold = f.threshold // A retest follows the search for thresholds.
				*f = verdict
			case hopeless(c), futile:
				*f = inconclusive(c)
			}
		})
	}
	return nil
}

// look returns the two-sided error rate at which a confirmation is tested on the seeds that it has, and whether it is tested.
// The looks are a group sequential test, whose error rates add up to q.alpha.
func (q *question) look(c *comparison) (alpha float64, tested bool) {
	seeds := len(c.scores)
	if seeds == freshSeeds {
		return (1 - interimShare) * q.alpha, true
	}
	// A win over a row that collapses needs no test, so it spends nothing.
	return interimShare * q.alpha, seeds == freshSeeds/2 || seeds > 1 && c.alwaysCollapses()
}

// chooseWindows lets a trial be confirmed with the short window if all its reversals are large, in the screening and
// on one seed at full length. A short window alone can exaggerate a lead, or mistake a slow start for a collapse.
func (q *question) chooseWindows() error {
	var samples []sample
	q.each(q.trials, candidate, func(t *trial, p pair, _ *assessment) {
		t.confirmation, samples = freshShort, append(samples, sample{t.runs[p.first], fresh, 1}, sample{t.runs[p.second], fresh, 1})
	})
	if err := q.sampler.measure("confirmation", samples); err != nil {
		return err
	}
	q.each(q.trials, candidate, func(t *trial, p pair, f *assessment) {
		short, full := q.screening(t, p), newComparison(q.variant(t, p.first, fresh, 1), q.variant(t, p.second, fresh, 1))
		isSmall := max(short.score(), full.score()) > -largeScore
		dependsOnWindow := short.a.Ranked() != full.a.Ranked() || full.b.Unsteady()
		wouldBeRetested := needsFullLength(short.test().Caveats)
		switch {
		case full.score() > tieScore && short.score() > -largeScore:
			*f = inconclusive(full)
		case isSmall, dependsOnWindow, wouldBeRetested:
			t.confirmation = fresh
		}
	})
	return nil
}

// retest repeats at full length the reversals that a short window may have biased, and the findings that it has left
// untested. The analysis chose that window itself, so the user should not have to correct it.
func (q *question) retest() error {
	for _, combinations := range []bool{false, true} { // A reversal by one part makes the retest of a combination needless.
		for _, t := range q.trials {
			if (t.parts != nil) == combinations {
				q.reopen(t)
			}
		}
		if err := q.addFreshSeeds(func(c *comparison) bool { return len(c.scores) > 2 && c.untestable() }); err != nil {
			return err
		}
	}
	return nil
}

// reopen makes candidates of those findings of a trial that need runs of full length.
func (q *question) reopen(t *trial) {
	reopened := false
	for lead, p := range q.leads {
		f, fullLength := &t.findings[lead], t.confirmation == fresh && t.isConfirmed(p)
		switch {
		case fullLength, !f.untested && f.state != reversed, !needsFullLength(f.caveats):
		case t.hasPartIn(lead, reversed):
			*f = assessment{state: refused}
		default:
			f.state, reopened = candidate, true
		}
	}
	if reopened && t.confirmation != fresh { // All reversals of a trial share its window.
		q.each([]*trial{t}, reversed, func(_ *trial, _ pair, f *assessment) { f.state = candidate })
		t.confirmation = fresh
		clear(t.confirmed)
	}
}

// needsFullLength reports whether the caveats of short runs make their finding unreliable.
func needsFullLength(caveats finding.Caveats) bool {
	return caveats.Has(finding.TooShort, finding.Unsteady, finding.ShortWindow)
}

// verdict interprets the confirmation c of a reversal, at the two-sided error rate alpha.
func (q *question) verdict(c *comparison, p pair, alpha float64) assessment {
	f, test := assessment{state: reversed}, c.a.Versus(c.b, alpha)
	if obstacles := q.disqualification(c, p); len(obstacles) > 0 {
		f = undecidedBy(obstacles)
	} else if test.Winner != c.b {
		f = inconclusive(c)
	}
	f.caveats = test.Caveats
	return f
}
