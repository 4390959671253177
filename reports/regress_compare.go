package reports

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
)

// falseAlarms is the share of comparisons that may call something worse although nothing but
// chance has changed it.
const falseAlarms = 0.01

// seedMismatchError reports a configuration that both sides have, but without a common seed.
type seedMismatchError struct {
	naming   *runNames
	old, new []*Result
}

func (*seedMismatchError) Error() string { return "the old and the new runs have no seed in common" }

// compareRuns pairs each new result with the old one that has the same values of the swept settings,
// and tests the differences. tolerance is the change that does not count as a regression: a share of
// the old value or, for a metric that is a share, the difference itself. Each side must have a result.
func compareRuns(old, new []*Result, tolerance float64) (*changeReport, error) {
	files := sqlFilesOf(slices.Concat(old, new))
	old, new = printable(old), printable(new)
	settings := settingsOf(slices.Concat(old, new))
	apart := tellApart(settings, old, new)
	groups, added := matchUp(apart, old, new)
	c := newChanges(old[0], new[0], tolerance)
	c.diffSettings(settings, apart, groups, files)
	c.added = len(added)
	matched := 0
	for _, g := range groups {
		if len(g.missing) > 0 {
			c.missing = append(c.missing, newFinding(missingRun, g.missing...))
		}
		if len(g.pairs) == 0 {
			c.runs = append(c.runs, g.missing[0])
			others := slices.DeleteFunc(slices.Clone(added), func(r *Result) bool { return settingsKey(r, apart, "seed") != settingsKey(g.missing[0], apart, "seed") })
			if len(others) > 0 {
				return nil, &seedMismatchError{&c.naming, g.missing, others}
			}
			continue
		}
		matched++
		c.runs = append(c.runs, g.pairs[0].new)
		c.compare(g.pairs)
	}
	if matched == 0 {
		return nil, errors.New("no new run matches the settings of a baseline run" + firstMismatch(apart, old[0], new))
	}
	c.judge()
	return c, nil
}

// firstMismatch names a setting in which a baseline run differs from all new ones, or returns "".
func firstMismatch(settings []string, old *Result, new []*Result) string {
	for _, name := range settings {
		if value := old.Setting(name); !slices.ContainsFunc(new, func(r *Result) bool { return r.Setting(name) == value }) {
			return fmt.Sprintf(": none has %s %s", name, value)
		}
	}
	return ""
}

// newChanges starts a report, given a result of each side.
func newChanges(old, new *Result, tolerance float64) *changeReport {
	return &changeReport{tolerance: tolerance, commits: [2]string{old.Commit(), new.Commit()}, versions: [2]string{minorVersion(old), minorVersion(new)}}
}

// minorVersion is the version that made the result up to its second number, with which digests may
// move: costs or defaults are others then.
func minorVersion(r *Result) string {
	numbers := strings.SplitN(r.Version, ".", 3)
	if len(numbers) < 3 {
		return "0.1"
	}
	return numbers[0] + "." + numbers[1]
}

// pair is a run of old results with its counterpart.
type pair struct{ old, new *Result }

func sides(pairs []pair) (old, new []*Result) {
	for _, p := range pairs {
		old, new = append(old, p.old), append(new, p.new)
	}
	return old, new
}

// runGroup is the old runs that differ in nothing but their seed.
type runGroup struct {
	pairs   []pair
	missing []*Result // those without a counterpart
}

// matchUp returns the old runs with their counterparts, and the new ones that are none.
func matchUp(apart []string, old, new []*Result) (groups []runGroup, added []*Result) {
	news := map[string]*Result{}
	for _, r := range new {
		news[settingsKey(r, apart, "")] = r
	}
	at := map[string]int{}
	for _, r := range old {
		k := settingsKey(r, apart, "seed")
		i, ok := at[k]
		if !ok {
			i = len(groups)
			at[k] = i
			groups = append(groups, runGroup{})
		}
		if n := news[settingsKey(r, apart, "")]; n != nil {
			groups[i].pairs = append(groups[i].pairs, pair{r, n})
			delete(news, settingsKey(r, apart, ""))
		} else {
			groups[i].missing = append(groups[i].missing, r)
		}
	}
	return groups, slices.DeleteFunc(slices.Clone(new), func(r *Result) bool { return news[settingsKey(r, apart, "")] != r })
}

// compare counts the identical runs of one configuration and, unless all are, estimates its changes.
func (c *changeReport) compare(pairs []pair) {
	different := 0
	for _, p := range pairs {
		switch {
		case p.old.Digest != p.new.Digest:
			different++
		case !valuesComparable(p.old, p.new):
			c.valuesUnknown++
		case p.old.ValueDigest != p.new.ValueDigest:
			different++
			c.valuesDiffer++
		}
		if p.new.Verdict.Failed() && !p.old.Verdict.Failed() {
			c.findings = append(c.findings, newFinding(newlyFailed, p.new))
		}
	}
	c.same += len(pairs) - different
	c.different += different
	if different > 0 {
		old, new := sides(pairs)
		c.changed = append(c.changed, changedRun{old: old, new: new, figures: figuresOf(pairs, c.tolerance)})
	}
}

// judge assesses every change. Those that can be tested form one family of tests.
func (c *changeReport) judge() {
	var worse, better []float64
	for _, run := range c.changed {
		for _, f := range run.figures {
			if f.df > 0 {
				worse, better = append(worse, f.pValue(-f.sign)), append(better, f.pValue(f.sign))
			}
		}
	}
	c.tests = len(worse)
	isWorse, isBetter := stats.Holm(worse, falseAlarms), stats.Holm(better, falseAlarms)
	at := 0
	for r := range c.changed {
		run := &c.changed[r]
		run.loss = run.figures[0].loss(c.tests, c.tolerance)
		for i := range run.figures {
			f := &run.figures[i]
			significant := false
			if f.df > 0 {
				significant = f.worsened() && isWorse[at] || !f.worsened() && isBetter[at]
				at++
			}
			f.mark = f.judge(significant, c.tolerance)
			if f.mark == markWorse && !c.comparable() {
				f.mark = versionsDiffer
			}
			c.unjudged = c.unjudged || f.mark == seedsNeeded && !f.secondary
		}
		c.conclude(run)
	}
}

// conclude records the configuration's regressions or, if it has none, its large unconfirmed changes.
func (c *changeReport) conclude(run *changedRun) {
	found := func(kind findingKind, figures []*figure) finding {
		f := newFinding(kind, run.new...)
		f.figures, f.cause = figures, causeOf(run.old, run.new)
		return f
	}
	if worse := run.where(func(f *figure) bool { return f.mark == markWorse }); worse != nil {
		c.findings = append(c.findings, found(regressed, worse))
	} else if large := run.where(func(f *figure) bool { return f.large(c.tolerance) }); large != nil {
		c.doubts = append(c.doubts, found(unconfirmed, large))
	} else {
		run.possible = run.where(func(f *figure) bool { return f.suspect(c.tolerance) })
	}
}
