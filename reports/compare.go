package reports

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
)

// Changes is how new results differ from old ones, run by run.
type Changes struct {
	Same, Different int  // runs, and seeds of a run, by whether everything happened alike
	Worse           bool // a metric is, or a run fails that did not, or is missing
	Unjudged        bool // a metric has changed, and single runs cannot tell whether by chance
	// Inconclusive says that a metric is much worse, but that the results cannot confirm it as a
	// regression. Such a comparison is not a pass.
	Inconclusive bool

	settings []string  // in which runs differ from their counterparts
	commits  [2]string // of the programs that made the old and the new results
	versions string    // that made the results, where their costs and defaults differ
	changed  []changedRun
	judged   int          // figures, all together
	table    layout.Table // a line with the name of each run, and its figures below
	runs     []testCase   // those that differ in their seeds alone as one
	findings []finding
	doubts   []finding // why the comparison is Inconclusive
	missing  []finding // runs that only the old results have
	added    int       // runs that only the new results have
	speed    *Speed    // of the programs, if it was measured
	bound    float64

	// Of the runs with equal digests: how many wrote different values, and how many lack a
	// value digest on either side.
	valuesDiffer, valuesUnknown int
}

// finding is what is worse of a run, and how to repeat it.
type finding struct {
	run, mark, what, why, command string
	sized                         string // what, with the size of each change; "" if what is complete
}

// Headings of findings.
const (
	regressionFinding   = "REGRESSION"
	inconclusiveFinding = "INCONCLUSIVE"
)

// changedRun is runs that differ in their seeds alone and are not the same event by event.
type changedRun struct {
	name     string
	old      []*Result
	new      []*Result
	figures  []figure
	possible []*figure // unconfirmed losses of a run without a finding
	loss     float64   // share of the throughput that is found nine times in ten when lost
}

// pair is a run of old results with its counterpart.
type pair struct{ old, new *Result }

func sides(pairs []pair) (old, new []*Result) {
	for _, p := range pairs {
		old, new = append(old, p.old), append(new, p.new)
	}
	return old, new
}

// Compare sets each of the new results beside its counterpart among the old: the run that
// is told from the others of its side by the same settings. In what else they differ is
// what is compared. Runs that differ in their seeds alone are taken together.
//
// A metric has regressed if it is worse by more than the tolerance, a share of the old value (for
// a ratio: the difference itself), and the change is statistically significant. The tests use the
// variation between seeds and the runs' own confidence intervals, and have a family-wise error
// rate of 1% over all metrics and runs. A large change that they cannot confirm makes the
// comparison Inconclusive. docs/nightly.md has the rules.
func Compare(old, new []*Result, tolerance float64) (*Changes, error) {
	files := sqlFilesOf(slices.Concat(old, new))
	old, new = printable(old), printable(new)
	settings := settingsOf(slices.Concat(old, new))
	apart := tellApart(settings, old, new)
	groups, added := matchUp(apart, old, new)
	c := newChanges(old[0], new[0], tolerance)
	names := c.nameRuns(settings, apart, groups, files)
	c.added = len(added)
	matched := 0
	for _, g := range groups {
		if len(g.missing) > 0 {
			c.Worse = true
			c.missing = append(c.missing, newFinding("MISSING", names.of(g.missing[0]), ofSeeds(g.missing), g.missing))
		}
		if len(g.pairs) == 0 {
			c.runs = append(c.runs, names.testCase(g.missing[0]))
			others := slices.DeleteFunc(slices.Clone(added), func(r *Result) bool { return r.key(apart, "seed") != g.missing[0].key(apart, "seed") })
			if len(others) > 0 {
				return nil, fmt.Errorf("%s: the baseline has seed %s and the new results have seed %s: want a seed in common",
					names.of(others[0]), seedsOf(g.missing, ", "), seedsOf(others, ", "))
			}
			continue
		}
		matched++
		c.runs = append(c.runs, names.testCase(g.pairs[0].new))
		c.compare(names, g.pairs)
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

// newChanges starts a comparison, given a result of each side.
func newChanges(old, new *Result, tolerance float64) *Changes {
	c := &Changes{bound: tolerance, commits: [2]string{old.commit, new.commit}}
	c.table = layout.Table{Heads: []string{"metric", "baseline", "new", "change", ciHead, "assessment"}, Names: 1, Prose: 1}
	if was, is := old.series(), new.series(); was != is {
		c.versions = was + " and " + is
	}
	return c
}

// tellApart returns those of the settings that it takes to tell the runs of each side
// apart, the first that do.
func tellApart(names []string, sides ...[]*Result) []string {
	var apart []string
	for _, n := range names {
		if slices.ContainsFunc(sides, func(runs []*Result) bool { return splits(n, apart, runs) }) {
			apart = append(apart, n)
		}
	}
	return apart
}

// splits reports whether two runs that are alike in the settings apart differ in n.
func splits(n string, apart []string, runs []*Result) bool {
	value := map[string]string{}
	for _, r := range runs {
		k := r.key(apart, "")
		if v, ok := value[k]; ok && v != r.Setting(n) {
			return true
		}
		value[k] = r.Setting(n)
	}
	return false
}

// key is the run's value of each of the settings but one.
func (r *Result) key(settings []string, but string) string {
	var b strings.Builder
	for _, n := range settings {
		if n != but {
			b.WriteString(r.Setting(n) + "\x00")
		}
	}
	return b.String()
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
		news[r.key(apart, "")] = r
	}
	at := map[string]int{}
	for _, r := range old {
		k := r.key(apart, "seed")
		i, ok := at[k]
		if !ok {
			i = len(groups)
			at[k] = i
			groups = append(groups, runGroup{})
		}
		if n := news[r.key(apart, "")]; n != nil {
			groups[i].pairs = append(groups[i].pairs, pair{r, n})
			delete(news, r.key(apart, ""))
		} else {
			groups[i].missing = append(groups[i].missing, r)
		}
	}
	return groups, slices.DeleteFunc(slices.Clone(new), func(r *Result) bool { return news[r.key(apart, "")] != r })
}

// compare notes the figures of one setting's runs, unless all are the same.
func (c *Changes) compare(names *runNames, pairs []pair) {
	different := 0
	run := changedRun{name: names.of(pairs[0].new)}
	run.old, run.new = sides(pairs)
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
			c.worse("FAILED", names.of(p.new), ": "+p.new.failure(), []*Result{p.new})
		}
	}
	c.Same += len(pairs) - different
	c.Different += different
	if different == 0 {
		return
	}
	run.figures = figuresOf(pairs, c.bound)
	c.changed = append(c.changed, run)
}

// judge assesses every figure. Those that can be tested form one family of tests.
func (c *Changes) judge() {
	var worse, better []float64
	for _, run := range c.changed {
		for _, f := range run.figures {
			if f.df > 0 {
				worse, better = append(worse, f.pValue(-f.sign)), append(better, f.pValue(f.sign))
			}
		}
	}
	c.judged = len(worse)
	isWorse, isBetter := stats.Holm(worse, falseAlarms), stats.Holm(better, falseAlarms)
	at := 0
	for r := range c.changed {
		run := &c.changed[r]
		run.loss = run.figures[0].loss(c.judged, c.bound)
		c.table.Add(run.name)
		for i := range run.figures {
			f := &run.figures[i]
			significant := false
			if f.df > 0 {
				significant = f.worsened() && isWorse[at] || !f.worsened() && isBetter[at]
				at++
			}
			f.mark = f.judge(significant, c.bound)
			if f.mark == markWorse && c.versions != "" {
				f.mark = versionsDiffer
			}
			c.Unjudged = c.Unjudged || f.mark == seedsNeeded && !f.secondary
			c.table.Add(f.cells()...)
		}
		c.conclude(run)
	}
}

// conclude records the run's regressions or, if it has none, its large unconfirmed changes.
func (c *Changes) conclude(run *changedRun) {
	why := cause(&Entry{Runs: run.old}, &Entry{Runs: run.new})
	if worse := run.where(func(f *figure) bool { return f.mark == markWorse }); worse != nil {
		c.worse(regressionFinding, run.name, ": "+listFigures(worse, func(f *figure) string { return f.name }), run.new)
		last := &c.findings[len(c.findings)-1]
		last.why, last.sized = why, ": "+listFigures(worse, (*figure).String)
	} else if large := run.where(func(f *figure) bool { return f.large(c.bound) }); large != nil {
		doubt := newFinding(inconclusiveFinding, run.name, ": "+listFigures(large, (*figure).String), run.new)
		doubt.why = strings.TrimSpace(c.remedy(large) + "\n" + why)
		c.Inconclusive, c.doubts = true, append(c.doubts, doubt)
	} else {
		run.possible = run.where(func(f *figure) bool { return f.suspect(c.bound) })
	}
}

// where returns the figures for which keep is true.
func (r *changedRun) where(keep func(*figure) bool) (kept []*figure) {
	for i := range r.figures {
		if keep(&r.figures[i]) {
			kept = append(kept, &r.figures[i])
		}
	}
	return kept
}

// series is the version that made the result up to its second number, with which digests may
// move: costs or defaults are others then.
func (r *Result) series() string {
	numbers := strings.SplitN(r.Version, ".", 3)
	if len(numbers) < 3 {
		return "0.1"
	}
	return numbers[0] + "." + numbers[1]
}

// worse notes what is worse of runs that differ in their seeds alone.
func (c *Changes) worse(mark, run, what string, runs []*Result) {
	c.Worse = true
	c.findings = append(c.findings, newFinding(mark, run, what, runs))
}

func newFinding(mark, run, what string, runs []*Result) finding {
	command := runs[0].Command
	if len(runs) > 1 {
		command = seedFlag.ReplaceAllString(command, "") + " --seed " + seedsOf(runs, ",")
	}
	return finding{run: run, mark: mark, what: what, command: command}
}

var seedFlag = regexp.MustCompile(` --seed \d+`)

// falseAlarms is the share of comparisons that may call something worse although nothing but
// chance has changed it.
const falseAlarms = 0.01
