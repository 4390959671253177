package regress

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/runset"
	"interleave/internal/analysis/stats"
	"interleave/reports/result"
)

// falseAlarms is the share of comparisons that may call something worse although nothing but
// chance has changed it.
const falseAlarms = 0.01

// SeedMismatchError reports a configuration that both sides have, but without a common seed.
type SeedMismatchError struct {
	Naming   *Naming
	Old, New []*result.Result
}

func (*SeedMismatchError) Error() string { return "the old and the new runs have no seed in common" }

// Compare pairs each new result with the old one that has the same values of the swept settings,
// and tests the differences. tolerance is the change that does not count as a regression: a share of
// the old value or, for a metric that is a share, the difference itself. Each side must have a result.
func Compare(old, new []*result.Result, tolerance float64) (*Report, error) {
	files := sqlFilesOf(slices.Concat(old, new))
	old, new = result.Printable(old), result.Printable(new)
	settings := result.SettingNames(slices.Concat(old, new))
	apart := runset.Distinguishing(settings, old, new)
	groups, added := matchUp(apart, old, new)
	c := newChanges(old[0], new[0], tolerance)
	c.diffSettings(settings, apart, groups, files)
	c.Added = len(added)
	matched := 0
	for _, g := range groups {
		if len(g.missing) > 0 {
			c.Missing = append(c.Missing, newFinding(MissingRun, g.missing...))
		}
		if len(g.pairs) == 0 {
			c.Runs = append(c.Runs, g.missing[0])
			others := slices.DeleteFunc(slices.Clone(added), func(r *result.Result) bool {
				return runset.Key(r, apart, "seed") != runset.Key(g.missing[0], apart, "seed")
			})
			if len(others) > 0 {
				return nil, &SeedMismatchError{&c.Naming, g.missing, others}
			}
			continue
		}
		matched++
		c.Runs = append(c.Runs, g.pairs[0].new)
		c.compare(g.pairs)
	}
	if matched == 0 {
		return nil, errors.New("no new run matches the settings of a baseline run" + firstMismatch(apart, old[0], new))
	}
	c.judge()
	return c, nil
}

// firstMismatch names a setting in which a baseline run differs from all new ones, or returns "".
func firstMismatch(settings []string, old *result.Result, new []*result.Result) string {
	for _, name := range settings {
		if value := old.Setting(name); !slices.ContainsFunc(new, func(r *result.Result) bool { return r.Setting(name) == value }) {
			return fmt.Sprintf(": none has %s %s", name, value)
		}
	}
	return ""
}

// newChanges starts a report, given a result of each side.
func newChanges(old, new *result.Result, tolerance float64) *Report {
	return &Report{Tolerance: tolerance, Commits: [2]string{old.Commit(), new.Commit()}, Versions: [2]string{minorVersion(old), minorVersion(new)}}
}

// minorVersion is the version that made the result up to its second number, with which digests may
// move: costs or defaults are others then.
func minorVersion(r *result.Result) string {
	numbers := strings.SplitN(r.Version, ".", 3)
	if len(numbers) < 3 {
		return "0.1"
	}
	return numbers[0] + "." + numbers[1]
}

// pair is a run of old results with its counterpart.
type pair struct{ old, new *result.Result }

func sides(pairs []pair) (old, new []*result.Result) {
	for _, p := range pairs {
		old, new = append(old, p.old), append(new, p.new)
	}
	return old, new
}

// runGroup is the old runs that differ in nothing but their seed.
type runGroup struct {
	pairs   []pair
	missing []*result.Result // those without a counterpart
}

// matchUp returns the old runs with their counterparts, and the new ones that are none.
func matchUp(apart []string, old, new []*result.Result) (groups []runGroup, added []*result.Result) {
	news := map[string]*result.Result{}
	for _, r := range new {
		news[runset.Key(r, apart, "")] = r
	}
	at := map[string]int{}
	for _, r := range old {
		k := runset.Key(r, apart, "seed")
		i, ok := at[k]
		if !ok {
			i = len(groups)
			at[k] = i
			groups = append(groups, runGroup{})
		}
		if n := news[runset.Key(r, apart, "")]; n != nil {
			groups[i].pairs = append(groups[i].pairs, pair{r, n})
			delete(news, runset.Key(r, apart, ""))
		} else {
			groups[i].missing = append(groups[i].missing, r)
		}
	}
	return groups, slices.DeleteFunc(slices.Clone(new), func(r *result.Result) bool { return news[runset.Key(r, apart, "")] != r })
}

// compare counts the identical runs of one configuration and, unless all are, estimates its changes.
func (c *Report) compare(pairs []pair) {
	different := 0
	for _, p := range pairs {
		switch {
		case p.old.Digest != p.new.Digest:
			different++
		case !valuesComparable(p.old, p.new):
			c.ValuesUnknown++
		case p.old.ValueDigest != p.new.ValueDigest:
			different++
			c.ValuesDiffer++
		}
		if p.new.Verdict.Failed() && !p.old.Verdict.Failed() {
			c.Findings = append(c.Findings, newFinding(NewlyFailed, p.new))
		}
	}
	c.Same += len(pairs) - different
	c.Different += different
	if different > 0 {
		old, new := sides(pairs)
		c.Changed = append(c.Changed, ChangedConfiguration{old: old, New: new, Changes: figuresOf(pairs, c.Tolerance)})
	}
}

// judge assesses every change. Those that can be tested form one family of tests.
func (c *Report) judge() {
	var worse, better []float64
	for _, run := range c.Changed {
		for _, f := range run.Changes {
			if f.DF > 0 {
				worse, better = append(worse, f.pValue(-f.sign)), append(better, f.pValue(f.sign))
			}
		}
	}
	c.Tests = len(worse)
	isWorse, isBetter := stats.Holm(worse, falseAlarms), stats.Holm(better, falseAlarms)
	at := 0
	for r := range c.Changed {
		run := &c.Changed[r]
		run.DetectableLoss = run.Changes[0].loss(c.Tests, c.Tolerance)
		for i := range run.Changes {
			f := &run.Changes[i]
			significant := false
			if f.DF > 0 {
				significant = f.worsened() && isWorse[at] || !f.worsened() && isBetter[at]
				at++
			}
			f.Assessment = f.judge(significant, c.Tolerance)
			if f.Assessment == Regression && !c.Comparable() {
				f.Assessment = VersionsDiffer
			}
			c.Unjudged = c.Unjudged || f.Assessment == SeedsNeeded && !f.secondary
		}
		c.conclude(run)
	}
}

// conclude records the configuration's regressions or, if it has none, its large unconfirmed changes.
func (c *Report) conclude(run *ChangedConfiguration) {
	found := func(kind FindingKind, figures []*Change) Finding {
		f := newFinding(kind, run.New...)
		f.Changes, f.Cause = figures, causeOf(run.old, run.New)
		return f
	}
	if worse := run.where(func(f *Change) bool { return f.Assessment == Regression }); worse != nil {
		c.Findings = append(c.Findings, found(Regressed, worse))
	} else if large := run.where(func(f *Change) bool { return f.large(c.Tolerance) }); large != nil {
		c.Unconfirmed = append(c.Unconfirmed, found(LargeLoss, large))
	} else {
		run.Possible = run.where(func(f *Change) bool { return f.suspect(c.Tolerance) })
	}
}
