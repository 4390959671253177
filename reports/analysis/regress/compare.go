package regress

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/settingtable"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/stats"
	"interleave/reports/result"
)

// familyAlpha is the family-wise error rate: the probability that a comparison reports a regression
// although nothing has changed.
const familyAlpha = 0.01

// Compare pairs each new result with the old one that has the same values of the swept settings, and tests the
// differences. The tests of a configuration are unpaired if its two sides have no seed in common. Neither old nor new may
// be empty.
func Compare(old, new []*result.Result, tolerance Tolerance) (*Report, error) {
	files := sqlFilesOf(slices.Concat(old, new))
	old, new = prepare(old, new), prepare(new, old)
	settings := result.SettingNames(slices.Concat(old, new))
	apart := runset.Distinguishing(settings, old, new)
	groups, added := pairRuns(apart, old, new)
	rep := newReport(old[0], new[0], tolerance)
	rep.Added = len(added)
	matched := 0
	for i := range groups {
		g := &groups[i]
		if len(g.pairs) > 0 {
			if len(g.missing) > 0 {
				rep.Missing = append(rep.Missing, newFinding(MissingRun, g.missing...))
			}
			matched++
			rep.Runs = append(rep.Runs, g.pairs[0].new)
			rep.compare(g.pairs)
			continue
		}
		otherSeeds := slices.DeleteFunc(slices.Clone(added), func(r *result.Result) bool {
			return runset.Key(r, apart, "seed") != runset.Key(g.missing[0], apart, "seed")
		})
		switch {
		case len(otherSeeds) == 0:
			rep.Runs = append(rep.Runs, g.missing[0])
			rep.Missing = append(rep.Missing, newFinding(MissingRun, g.missing...))
		case failedSearch(otherSeeds[0]):
			matched++
			rep.Runs = append(rep.Runs, g.missing[0])
			rep.Findings = append(rep.Findings, newFinding(NewlyFailed, otherSeeds[0]))
		default:
			matched++
			g.pairs = crossed(g.missing, otherSeeds)
			rep.Added -= len(otherSeeds)
			rep.Independent = true
			rep.Runs = append(rep.Runs, otherSeeds[0])
			rep.compare(g.pairs)
		}
	}
	if matched == 0 {
		return nil, errors.New("no new run matches the settings of a baseline run" + firstMismatch(apart, old[0], new))
	}
	rep.diffSettings(settings, apart, groups, files)
	rep.assess()
	return rep, nil
}

// prepare returns results that are safe to print. It leaves out predictions, which change with each fit. others is the
// other side.
func prepare(results, others []*result.Result) []*result.Result {
	return result.Printable(runset.Align(runset.WithoutPredictions(results), others...))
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

// newReport starts a report, given a result of each side.
func newReport(old, new *result.Result, tolerance Tolerance) *Report {
	return &Report{Tolerance: tolerance, Commits: [2]string{old.Commit(), new.Commit()}, Versions: [2]string{minorVersion(old), minorVersion(new)}}
}

// minorVersion returns the major and minor version that produced a result, such as "0.4". Cost models
// and defaults, and therefore digests, may change between minor versions.
func minorVersion(r *result.Result) string {
	numbers := strings.SplitN(r.Version, ".", 3)
	return strings.Join(numbers[:min(2, len(numbers))], ".")
}

// pair is an old run with its new counterpart.
type pair struct{ old, new *result.Result }

func (p pair) newlyFailed() bool { return p.new.Verdict.Failed() && !p.old.Verdict.Failed() }

// otherCode reports whether the file of the protocol has changed.
func (p pair) otherCode() bool {
	was, is := p.old.ProtocolFile, p.new.ProtocolFile
	return was != nil && is != nil && was.SHA256 != is.SHA256
}

// crossed pairs every old run with every new one, which is how two independent samples are represented. A mean over
// these pairs is the mean of each side, and a condition that holds for all of them holds however the runs are paired.
func crossed(old, new []*result.Result) (pairs []pair) {
	for _, was := range old {
		for _, is := range new {
			pairs = append(pairs, pair{was, is})
		}
	}
	return pairs
}

// sides returns the runs of each side. A run occurs once, even if the pairs are crossed.
func sides(pairs []pair) (old, new []*result.Result) {
	for _, p := range pairs {
		if !slices.Contains(old, p.old) {
			old = append(old, p.old)
		}
		if !slices.Contains(new, p.new) {
			new = append(new, p.new)
		}
	}
	return old, new
}

// runGroup is a group of old runs that differ only in their seeds.
type runGroup struct {
	pairs   []pair
	missing []*result.Result // the runs without a counterpart
}

// pairRuns pairs the old runs with their counterparts. It also returns the new runs that have none.
func pairRuns(apart []string, old, new []*result.Result) (groups []runGroup, added []*result.Result) {
	keyOf := func(r *result.Result) string {
		return runset.Key(r, apart, "") + strconv.Itoa(r.Settings().Sample().Repetition)
	}
	news := map[string]*result.Result{}
	for _, r := range new {
		news[keyOf(r)] = r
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
		n := news[keyOf(r)]
		if n == nil {
			n = withFailureDetection(r, apart, new)
		}
		if n != nil {
			groups[i].pairs = append(groups[i].pairs, pair{r, n})
			delete(news, keyOf(n))
		} else {
			groups[i].missing = append(groups[i].missing, r)
		}
	}
	return groups, slices.DeleteFunc(slices.Clone(new), func(r *result.Result) bool { return news[keyOf(r)] != r })
}

// withFailureDetection returns the successor of a fault plan's baseline from an earlier version, or nil. That baseline
// had no timeouts, whereas a sweep now has a baseline for each of their values. The first one takes its place.
func withFailureDetection(old *result.Result, apart []string, new []*result.Result) *result.Result {
	if old.Settings().FailureDetection {
		return nil
	}
	others := slices.DeleteFunc(slices.Clone(apart), func(name string) bool {
		return name == "failure-detection" || slices.Contains(settingtable.Timeouts, name)
	})
	for _, r := range new {
		if r.Settings().FailureDetection && minorVersion(r) != minorVersion(old) && runset.Key(r, others, "") == runset.Key(old, others, "") {
			return r
		}
	}
	return nil
}

// compare counts the identical and the different pairs of one configuration. If any pair differs, it estimates
// the change of each metric.
func (rep *Report) compare(pairs []pair) {
	if rep.count(pairs) {
		rep.addChanged(pairs, comparableChanges(pairs, rep.Tolerance), workChangeOf(pairs))
	}
}

func (rep *Report) addChanged(pairs []pair, changes []Change, work workChange) {
	_, new := sides(pairs)
	rep.Changed = append(rep.Changed, ChangedConfiguration{
		New: new, Changes: changes, Load: loadChangeOf(pairs[0]), Caveats: caveatsOf(pairs, work), pairs: pairs, work: work,
	})
}

// count records the new runs that are identical to their counterparts, the different ones, the new failures and the
// lost guarantees. It reports whether any differs.
func (rep *Report) count(pairs []pair) bool {
	_, new := sides(pairs)
	different := 0
	for _, p := range pairs[:len(new)] { // crossed pairs begin with one for each new run
		rep.OtherCode = rep.OtherCode || p.otherCode()
		switch {
		case p.old.Digest != p.new.Digest, !sameMeasurements(p.old, p.new):
			different++
		case !valuesComparable(p.old, p.new):
			rep.ValuesUnknown++
		case p.old.ValueDigest != p.new.ValueDigest:
			different++
			rep.ValuesDiffer++
		}
		if slices.ContainsFunc(pairs, func(q pair) bool { return q.new == p.new && q.newlyFailed() }) {
			rep.Findings = append(rep.Findings, newFinding(NewlyFailed, p.new))
		}
	}
	if pairs[0].lostPeak() {
		rep.Findings = append(rep.Findings, newFinding(NoPeak, new...))
	}
	rep.checkGuarantees(pairs)
	rep.Same += len(new) - different
	rep.Different += different
	if different == 0 {
		rep.Unchanged = append(rep.Unchanged, new)
	}
	return different > 0
}

// sameMeasurements reports whether two runs agree on the metrics that every release defines alike. Runs with equal
// digests differ in them only if a file was edited, or if the program measures the same events differently.
func sameMeasurements(a, b *result.Result) bool {
	return a.Committed == b.Committed && a.Throughput == b.Throughput && a.AbortRatio == b.AbortRatio && sameLatency(a, b)
}

// significant returns the changes that are significant after Holm's correction, and counts the tests. The metrics that
// only the user has named are a family of their own. They were singled out in advance, and naming one must not hide a
// regression of the usual metrics.
func (rep *Report) significant() map[*Change]bool {
	var usual, named []*Change
	for r := range rep.Changed {
		for i := range rep.Changed[r].Changes {
			switch c := &rep.Changed[r].Changes[i]; {
			case c.DF == 0:
			case c.named:
				named = append(named, c)
			default:
				usual = append(usual, c)
			}
		}
	}
	rep.Tests, rep.NamedTests = len(usual), len(named)
	significant := map[*Change]bool{}
	for _, family := range [][]*Change{usual, named} {
		var worse, better []float64
		for _, c := range family {
			share := cmp.Or(c.lookShare, 1)
			worse, better = append(worse, c.pValue(-c.sign)/share), append(better, c.pValue(c.sign)/share)
		}
		isWorse, isBetter := stats.Holm(worse, familyAlpha), stats.Holm(better, familyAlpha)
		for i, c := range family {
			significant[c] = c.worsened() && isWorse[i] || !c.worsened() && isBetter[i]
		}
	}
	return significant
}

// assess sets the Assessment of every change.
func (rep *Report) assess() {
	isSignificant := rep.significant()
	for r := range rep.Changed {
		run := &rep.Changed[r]
		rep.Power = append(rep.Power, run.Changes[0].power(run.New[0], rep.Tests))
		for i := range run.Changes {
			c := &run.Changes[i]
			significant := isSignificant[c]
			c.tolerance = rep.Tolerance.Of(c.Metric)
			c.Assessment = c.assess(significant, c.tolerance)
			if c.Assessment != Regression && c.regressedBefore && c.unresolved(c.tolerance) {
				c.Assessment, c.Persists = Regression, true
			}
			if c.Assessment == Regression && rep.OtherModel {
				c.Assessment = ModelDiffers
			}
			c.tolerated = c.Assessment == WithinTolerance && !rep.OtherModel && c.assess(significant, 0) == Regression
			rep.Unjudged = rep.Unjudged || c.Assessment == SeedsNeeded && !c.secondary
		}
		run.findDoubts(rep.Tests + rep.NamedTests)
		weakened := slices.ContainsFunc(rep.Findings, func(f Finding) bool { return f.Weakens() && about(run.New)(f) })
		failures := run.compareLikeWithLike(weakened)
		rep.conclude(run)
		for _, c := range failures {
			rep.failFor(run, c)
		}
	}
	rep.withhold()
}

// conclude records the configuration's regressions or, if it has none, its other changes that keep it from passing.
func (rep *Report) conclude(run *ChangedConfiguration) {
	found := func(kind FindingKind, changes []*Change) Finding {
		f := newFinding(kind, run.New...)
		pairs := changes[0].pairs
		was, is := sides(pairs)
		f.Changes, f.Compared = changes, is
		f.Cause = new(Cause)
		if !pairs[0].loadMoved() {
			f.Cause = causeOf(was, is)
		}
		return f
	}
	if worse := run.where(func(c *Change) bool { return c.Assessment == Regression }); worse != nil {
		rep.Findings = append(rep.Findings, found(Regressed, worse))
	} else if open := run.where((*Change).fails); open != nil {
		rep.Unconfirmed = append(rep.Unconfirmed, found(UnconfirmedLoss, open))
	} else if run.biased != nil {
		rep.Unconfirmed = append(rep.Unconfirmed, found(BiasedSide, run.biased))
	} else {
		run.Tolerated = run.where(func(c *Change) bool { return c.tolerated })
		run.Improved = run.where(func(c *Change) bool { return c.Assessment == Improvement })
	}
}
