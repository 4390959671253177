package reports

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/layout"
)

// judged is a metric that two results are compared by.
type judged struct {
	name   string
	of     func(r *Result) float64
	has    func(r *Result) bool    // nil: every run has it
	half   func(r *Result) float64 // of its 95 % interval, within the run; below 0: it has none; nil: no run has
	format func(x float64) string
	sign   float64 // 1: more is better; -1: less is
	share  bool    // it is one, and its change is not taken relative to it
}

var judgedBy = []judged{
	{
		name: "throughput", sign: 1, format: func(x float64) string { return formatRate(x) + "/s" },
		of: func(r *Result) float64 { return r.Throughput }, half: halfThroughput,
	},
	{
		name: "mean latency", sign: -1, format: func(x float64) string { return formatTime(int64(x)) },
		of: func(r *Result) float64 { return float64(r.Latency.MeanNS) }, has: (*Result).anyCommit,
		half: func(r *Result) float64 { return r.ofBatches(r.Confidence.LatencyNS) },
	},
	{
		name: "p99 latency", sign: -1, format: func(x float64) string { return formatTime(int64(x)) },
		of: func(r *Result) float64 { return float64(r.Latency.P99NS) }, has: (*Result).anyCommit,
	},
	{
		name: "abort rate", sign: -1, format: formatPercent, share: true,
		of: func(r *Result) float64 { return r.AbortRatio }, has: (*Result).anyCommit,
		half: func(r *Result) float64 { return r.ofBatches(r.Confidence.AbortRatio) },
	},
}

// starvedShare is judged where any request starved, and only between runs of one definition.
var starvedShare = judged{
	name: "starved share", sign: -1, format: formatPercent, share: true,
	of:   func(r *Result) float64 { return r.Starved },
	half: func(r *Result) float64 { return r.ofBatches(r.Confidence.starved()) },
}

// ofClass is the latency of a class's slowest requests: what the many short ones gain hides what a
// few long ones lose.
func ofClass(name string) *judged {
	class := func(r *Result) *Class {
		for i := range r.Classes {
			if r.Classes[i].Name == name {
				return &r.Classes[i]
			}
		}
		return &Class{}
	}
	return &judged{
		name: "p99 latency of " + name, sign: -1, format: func(x float64) string { return formatTime(int64(x)) },
		of:  func(r *Result) float64 { return float64(class(r).Latency.P99NS) },
		has: func(r *Result) bool { return class(r).Committed > 0 },
	}
}

func (r *Result) anyCommit() bool { return r.Committed > 0 }

func (r *Result) ofBatches(i Interval) float64 {
	if r.Confidence.Batches == 0 {
		return noInterval
	}
	return i.Half
}

// Assessments of a metric's change.
const (
	markWorse   = "regression"
	markBetter  = "improvement"
	seedsNeeded = "needs more seeds"
	tooFewSeeds = "inconclusive"
)

// regressionFinding heads the finding on a run with a metric that regressed.
const regressionFinding = "REGRESSION"

// collapse is the factor by which a metric may be worse where the runs cannot tell how
// much of that is chance.
const collapse = 2

// halfThroughput is by batch means or, where there are too few commits for that, what the
// number of independent events would have.
func halfThroughput(r *Result) float64 {
	if r.Confidence.Batches > 0 || r.WindowNS == 0 {
		return r.ofBatches(r.Confidence.Throughput)
	}
	return 1.96 * math.Sqrt(float64(max(r.Committed, 1))) / (float64(r.WindowNS) / 1e9)
}

// Changes is how new results differ from old ones, run by run.
type Changes struct {
	Same, Different int  // runs, and seeds of a run, by whether everything happened alike
	Worse           bool // a metric is, or a run fails that did not, or is missing
	Unjudged        bool // a metric has changed, and single runs cannot tell whether by chance

	settings []string  // in which runs differ from their counterparts
	commits  [2]string // of the programs that made the old and the new results
	versions string    // that made the results, where their costs and defaults differ
	changed  []changedRun
	judged   int          // figures, all together
	table    layout.Table // a line with the name of each run, and its figures below
	runs     []testCase   // those that differ in their seeds alone as one
	findings []finding
	missing  []finding // runs that only the old results have
	added    int       // runs that only the new results have
	speed    *Speed    // of the programs, if it was measured
	bound    float64

	// Of the runs with equal digests: how many wrote different values, and how many lack a
	// value digest on either side.
	valuesDiffer, valuesUnknown int
}

// finding is what is worse of a run, and how to repeat it.
type finding struct{ run, mark, what, why, command string }

// changedRun is runs that differ in their seeds alone and are not the same event by event.
type changedRun struct {
	name    string
	old     []*Result
	new     []*Result
	figures []figure
	loss    float64 // share of the throughput that is found nine times in ten when lost
}

// pair is a run of old results with its counterpart.
type pair struct{ old, new *Result }

// Compare sets each of the new results beside its counterpart among the old: the run that
// is told from the others of its side by the same settings. In what else they differ is
// what is compared. Runs that differ in their seeds alone are taken together.
//
// A metric is worse when it has changed for the worse by more than the tolerance, a share
// of the old value (for a ratio: the difference itself), and by more than chance explains.
// What chance explains is judged for all metrics of all runs together, so that of a hundred
// comparisons in which nothing but chance differs at most one finds something worse. It is
// known from the differences between seeds and from the runs' own intervals. Where a single
// run has none, it takes several seeds. Where runs have none, what is worse by more than a
// factor of collapse is worse without further proof. A metric that no single run has an
// interval of is judged with several seeds only.
func Compare(old, new []*Result, tolerance float64) (*Changes, error) {
	files := sqlFilesOf(slices.Concat(old, new))
	old, new = printable(old), printable(new)
	settings := settingsOf(slices.Concat(old, new))
	apart := tellApart(settings, old, new)
	c := &Changes{bound: tolerance, table: layout.Table{Heads: []string{"metric", "baseline", "new", "change", ciHead, "assessment"}, Names: 1, Prose: 1}}
	groups, added := matchUp(apart, old, new)
	names := c.nameRuns(settings, apart, groups, files)
	c.added = len(added)
	c.commits = [2]string{old[0].commit, new[0].commit}
	matched := 0
	if was, is := old[0].series(), new[0].series(); was != is {
		c.versions = was + " and " + is
	}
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
		return nil, errors.New("no new run matches the settings of a baseline run")
	}
	c.judge()
	return c, nil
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
	for _, p := range pairs {
		run.old, run.new = append(run.old, p.old), append(run.new, p.new)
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
	for i := range judgedBy {
		run.figures = append(run.figures, judgedBy[i].figure(pairs))
	}
	switch {
	case !slices.ContainsFunc(pairs, func(p pair) bool { return p.old.StarvedCount+p.new.StarvedCount > 0 }):
	case slices.ContainsFunc(pairs, func(p pair) bool { return p.old.starvedDefinition() != p.new.starvedDefinition() }):
		run.figures = append(run.figures, figure{judged: &starvedShare, none: true, mark: "definitions differ"})
	default:
		run.figures = append(run.figures, starvedShare.figure(pairs))
	}
	if classes := pairs[0].old.Classes; len(classes) > 1 {
		for i := range classes {
			run.figures = append(run.figures, ofClass(classes[i].Name).figure(pairs))
		}
	}
	c.changed = append(c.changed, run)
}

// judge says of each figure what its change is. Only those are judged together of which it
// is known what chance does.
func (c *Changes) judge() {
	var worse, better []float64
	for _, run := range c.changed {
		for _, f := range run.figures {
			if f.df > 0 {
				worse, better = append(worse, f.chance()), append(better, 1-f.chance())
			}
		}
	}
	c.judged = len(worse)
	isWorse, isBetter := holmReject(worse, falseAlarms), holmReject(better, falseAlarms)
	at := 0
	for r := range c.changed {
		run := &c.changed[r]
		run.loss = run.figures[0].loss(c.judged, c.bound)
		c.table.Add(run.name)
		var names []string
		for i := range run.figures {
			f := &run.figures[i]
			beyond := false
			if f.df > 0 {
				beyond = isWorse[at] || isBetter[at]
				at++
			}
			f.mark = f.judge(beyond, c.bound)
			if f.mark == markWorse && c.versions != "" {
				f.mark = "versions differ"
			}
			c.Unjudged = c.Unjudged || f.mark == seedsNeeded
			if f.mark == markWorse {
				names = append(names, f.name)
			}
			c.table.Add(f.cells()...)
		}
		if names != nil {
			c.worse(regressionFinding, run.name, ": "+strings.Join(names, ", "), run.new)
			c.findings[len(c.findings)-1].why = cause(&Entry{Runs: run.old}, &Entry{Runs: run.new})
		}
	}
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

// figure is a metric of runs that differ in their seeds alone, with its change.
type figure struct {
	*judged
	old, new, change float64 // means over the seeds
	scale            float64 // what a change is a share of
	err              float64 // standard error of the change
	df               int     // degrees of freedom that err has; 0: nothing tells what is chance
	none             bool    // some run does not have the metric
	few              bool    // commits, in some run, for a mean of them
	mark             string  // what is said of the change
}

// worthOfRun is how many seeds more the runs' own intervals count for when they and the
// differences between seeds are made one variance, weighted by their degrees of freedom
// (Smyth 2004, Linear models and empirical Bayes methods for assessing differential
// expression; there the weight is estimated, here it is fixed). Five seeds alone have so few
// degrees of freedom that among many figures hardly any change is beyond chance.
const worthOfRun = 8

// figure returns the metric with its change, not yet judged.
func (m *judged) figure(pairs []pair) figure {
	was, is, by := make([]float64, len(pairs)), make([]float64, len(pairs)), make([]float64, len(pairs))
	own, known, few := 0.0, 0, false
	for i, p := range pairs {
		if m.has != nil && (!m.has(p.old) || !m.has(p.new)) {
			return figure{judged: m, none: true}
		}
		was[i], is[i] = m.of(p.old), m.of(p.new)
		by[i] = is[i] - was[i]
		few = few || m.has != nil && min(p.old.Committed, p.new.Committed) < minBatches*minPerBatch
		if v, ok := m.variance(p); ok {
			own += v
			known++
		}
	}
	f := figure{judged: m, old: intervalOf(was).Mean, new: intervalOf(is).Mean, scale: 1, df: len(pairs) - 1, few: few}
	if !m.share {
		f.scale = f.old
	}
	var squares float64
	f.change, squares = spread(by)
	if known == len(pairs) {
		squares += worthOfRun * own / float64(known)
		f.df += worthOfRun
	}
	if f.df > 0 {
		f.err = math.Sqrt(squares / float64(f.df) / float64(len(pairs)))
	}
	return f
}

// variance is that of the difference between two runs by their own intervals, if these tell
// anything: where as much as all there was may be chance, they do not.
func (m *judged) variance(p pair) (v float64, known bool) {
	if m.half == nil || m.half(p.old) == noInterval || m.half(p.new) == noInterval {
		return 0, false
	}
	half := math.Hypot(m.half(p.old), m.half(p.new))
	if !m.share && 2*half >= m.of(p.old) && p.old.Confidence.Batches > 0 {
		return 0, false
	}
	old, new := m.half(p.old)/p.old.quantile(), m.half(p.new)/p.new.quantile()
	return float64(old*old) + float64(new*new), true
}

// quantile is by what the run's intervals are wider than the standard error.
func (r *Result) quantile() float64 {
	if r.Confidence.Batches == 0 {
		return 1.96
	}
	return student95(r.Confidence.Batches - 1)
}

// chance is the probability that chance alone makes the metric so much worse.
func (f *figure) chance() float64 {
	if f.change == 0 {
		return 0.5
	}
	return studentAbove(-f.sign*f.change/f.err, f.df)
}

// loss is the smallest share of the old value that is found nine times in ten when it is
// lost, as one of so many figures that are judged together; 1 where there is none.
func (f *figure) loss(figures int, tolerance float64) float64 {
	if f.df == 0 || f.old == 0 {
		return 1
	}
	err := f.err / f.old
	least := max(tolerance, studentQuantile(falseAlarms/float64(figures), f.df)*err)
	return min(1, least+studentQuantile(0.1, f.df)*err)
}

// half95 is half of the 95 % interval of the change, judged by itself.
func (f *figure) half95() float64 { return student95(f.df) * f.err }

// seedsToTell is how many seeds it takes to find a change like this nine times in ten, as one
// of so many figures that are judged together. There are as many as seeds now.
func (f *figure) seedsToTell(figures, seeds int) int {
	for n := seeds + 1; ; n++ {
		df := f.df + n - seeds
		err := f.err * math.Sqrt(float64(seeds)/float64(n))
		if (studentQuantile(falseAlarms/float64(figures), df)+studentQuantile(0.1, df))*err <= math.Abs(f.change) {
			return n
		}
	}
}

// judge returns what is to be said of the change.
func (f *figure) judge(significant bool, tolerance float64) string {
	switch {
	case f.none:
		return f.mark
	case f.change == 0:
		return ""
	case f.df < worthOfRun && f.half != nil && !f.few && f.collapsed(f.old, f.new):
		return markWorse
	case f.df == 0 && (f.half == nil || f.few):
		return "not tested"
	case f.df == 0:
		return seedsNeeded
	case math.Abs(f.change) <= f.half95():
		return "not significant"
	case math.Abs(f.change) <= tolerance*f.scale:
		return "within tolerance"
	case !significant:
		return tooFewSeeds
	case f.change*f.sign > 0:
		return markBetter
	default:
		return markWorse
	}
}

// cells are those of its row.
func (f *figure) cells() []string {
	name := noBreak + noBreak + f.name // below that of the run
	if f.none {
		return []string{name, "–", "–", "–", "–", f.mark}
	}
	half := "–"
	if f.df > 0 {
		half = "±" + f.formatChange(f.half95(), f.scale)
	}
	return []string{name, f.format(f.old), f.format(f.new), signed(f.change, f.formatChange(math.Abs(f.change), f.scale)), half, f.mark}
}

// collapsed reports whether a metric is so much worse that it takes no interval to see.
func (m *judged) collapsed(old, new float64) bool {
	switch {
	case m.share:
		return (old-new)*m.sign > 1.0/collapse
	case m.sign > 0:
		return new*collapse < old
	default:
		return new > old*collapse
	}
}

func (m *judged) formatChange(x, scale float64) string {
	switch {
	case m.share:
		return strings.TrimSuffix(formatPercent(x), "%") + " pp"
	case scale == 0:
		return m.format(x)
	default:
		return formatShare(x / scale)
	}
}
