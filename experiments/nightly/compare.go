package nightly

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"interleave/experiments/formerdefaults"
	"interleave/experiments/search"
	"interleave/internal/base/input"
	"interleave/internal/base/units"
	"interleave/reports"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/changes"
	"interleave/reports/render/prose"
	"interleave/sim"
)

// night compares tonight's results with earlier ones. It changes nothing that the directory has recorded.
type night struct {
	job     *Job
	dir     *directory
	runner  *runner
	sizer   *sizer
	results []*reports.Result

	baseline    *baseline // nil if there is none, or if errBaseline says why it is unreadable
	errBaseline error

	// reference holds the runs whose variance decides what the job can detect: the baseline's if it has all of
	// tonight's, and otherwise tonight's.
	reference []*reports.Result

	entry  entry
	report report
	files  map[string][]*reports.Result // the results that join the baseline, by the names of their files
	// further holds the runs on further seeds, by the names of their files in the directory of tonight.
	further map[string][]*reports.Result
	// upgraded says that tonight replaces the baseline, whose version differs although its runs do not.
	upgraded bool
}

// compare completes the entry and the report. It fails only if a further run cannot be executed.
func (n *night) compare(ctx context.Context) error {
	r, d := &n.report, n.dir
	n.reference = n.results
	r.failures(n.results)
	r.tonight = r.view(regress.CompareNearest(n.results, n.results, n.job.Tolerance))
	r.tonightsCaveats = r.tonight.WithUnchanged(nil, nil).Beside(finding.Failed)
	n.judgeStability()
	base, last := d.baseline(), d.latest()
	switch {
	case d.damage != "":
		r.announce("Baseline", "The baseline is unknown: "+d.path(historyFile)+" "+d.damage+".")
		r.noBaseline()
	case base == nil:
		r.first = true
		r.announce("Baseline", "No earlier results: these become the baseline.")
	default:
		n.entry.Baseline = base.ID
		if err := n.compareWithBaseline(ctx, base); err != nil {
			return err
		}
		if len(r.dropped) > 0 {
			r.nameDropped(n.job.restorationAdvice(base))
		}
		if last.ID != base.ID {
			n.compareWithPrevious(last)
		}
		if n.job.Git {
			commits := commitsBetween(last.Commit, n.entry.Commit)
			n.entry.Commits = commits[:min(maxCommits, len(commits))]
		}
	}
	n.entry.Verdict = r.verdict().stored
	n.entry.Edit = r.edit()
	n.entry.Caveats = append(r.caveatMarks(), r.caveats().Footnotes(finding.Warning)...)
	n.entry.Critical, _ = r.tonightsCaveats.Lines(finding.Warning)
	n.entry.CaveatSentences = append(r.caveatSentences(), slices.Concat(r.caveats().Lines(finding.Warning))...)
	n.entry.Summary = strings.Join(r.briefReasons(1), "; ")
	if !r.passes() {
		n.entry.Findings = r.reasons()
	}
	if text := n.sizer.outcome(n.results); text != "" {
		r.inform("Run lengths", text)
	}
	if text := adoptionAdvice(n.job.Spec, n.job.Runs, n.entry.Defaults != ""); text != "" {
		r.inform("Defaults", text)
	}
	if text := changes.NotTested(n.job.Tolerance.Undefined(n.results)); text != "" {
		r.announce("Metrics", text)
	}
	r.forecast = r.view(regress.Forecast(n.reference, n.job.Tolerance))
	r.shortfall = n.sizer.shortfall(n.reference, r.forecast.Report)
	n.entry.Facts, n.entry.Power = search.Facts(n.sizer.asSpecified(n.results), len(r.failed)), prose.Breakable(r.power())
	for _, p := range r.forecast.Power {
		n.entry.DetectableLoss = max(n.entry.DetectableLoss, p.DetectableLoss(n.job.Tolerance.Of(regress.Throughput)))
	}
	r.finish(&n.entry, last)
	return nil
}

// judgeStability makes the night inconclusive if a configuration cannot rule out a regression, unless it has been
// accepted as unstable. Such a configuration would otherwise pass every night, because it cannot get much worse.
func (n *night) judgeStability() {
	r := &n.report
	lines := r.tonight.WithheldLines()
	for i, f := range r.tonight.Withheld {
		if slices.ContainsFunc(f.Runs, func(x *reports.Result) bool { return x.Verdict.Failed() }) {
			continue // It fails the night, and cannot be accepted.
		}
		key := keyOf(f.Runs[0])
		n.entry.Unstable = append(n.entry.Unstable, key)
		if slices.Contains(n.dir.unstable, key) {
			r.unguarded = append(r.unguarded, r.tonight.RunName(f.Runs[0]))
		} else {
			r.withheld = append(r.withheld, lines[i])
		}
	}
}

// compareWithBaseline compares metrics and CPU time. An unusable baseline is a finding.
func (n *night) compareWithBaseline(ctx context.Context, base *entry) error {
	r, b, title := &n.report, n.baseline, comparedWith+base.label("the baseline")
	if b == nil {
		r.announce(title, unreadable+n.errBaseline.Error())
		r.noBaseline()
		return nil
	}
	if !sameSeries(b.own[0], n.results[0]) {
		n.compareAcrossVersions(title)
		return nil
	}
	matches, err := n.matchBaseline(ctx)
	if err != nil {
		return err
	}
	improved, err := n.compareMetrics(ctx, title, matches)
	if err != nil {
		return err
	}
	added := n.compareSpecs(title)
	if err := n.benchmark(ctx, base); err != nil || !r.passes() {
		return err
	}
	// Only a night that passes adds runs: further seeds would otherwise dilute the regression that it has found.
	if added != nil {
		n.extendBaseline(added, matches)
	}
	return n.protect(ctx, matches, improved)
}

// extendBaseline makes tonight the reference of the added runs that can have one.
func (n *night) extendBaseline(added []*reports.Result, matches []regress.Match) {
	joining := admissible(added, matches, n.job.Tolerance)
	if len(joining) > 0 {
		n.report.paragraph("Baseline", "Tonight's results become the reference for the added runs.")
		n.files[filepath.Join(nightsDir, n.entry.Baseline, addedFile)] = slices.Concat(n.baseline.added, joining)
	}
	if waiting, _ := split(added, joining); waiting != nil {
		n.report.announce("Baseline", "Not compared: "+units.Plural(len(waiting), "run")+
			" on added seeds, because the results have changed since the baseline. Use --accept to include them.")
		n.reference, _ = split(n.reference, waiting)
	}
}

const unreadable = "Cannot read the stored results: "

func otherVersion(stored *reports.Result) string {
	return "The stored results are from version " + input.Printable(stored.Version) + "; this is version " + sim.Version + "."
}

// compareAcrossVersions handles a baseline with other costs or defaults.
func (n *night) compareAcrossVersions(title string) {
	r, old := &n.report, n.baseline.current()
	r.paragraph(title, otherVersion(old[0]))
	c := comparison{title: title, ofBaseline: true, View: r.view(compareVersions(old, n.results, n.job.Tolerance))}
	n.upgraded = repeatsAll(old, n.results) && len(c.FindingLines())+len(c.UnconfirmedLines()) == 0
	switch {
	case n.upgraded && r.passes():
		r.table(c)
		r.announce(title, "Every run of the baseline is repeated exactly, so tonight's results become the baseline.")
	case n.upgraded:
		r.table(c)
	default:
		r.sideBySide(c)
		r.replaceBaseline("the model has changed since version "+input.Printable(old[0].Version)+" of the baseline", "Regressions cannot be detected against this baseline.")
		r.dropped = c.Unpaired
	}
}

// matchBaseline pairs tonight's runs with the baseline's, and repeats them at its load where a peak has moved.
func (n *night) matchBaseline(ctx context.Context) ([]regress.Match, error) {
	var lastPassed []*reports.Result
	if len(n.dir.regressed) > 0 {
		lastPassed, _, _ = n.dir.results(n.dir.passedID) // the user may have deleted that night
	}
	matches := n.baseline.match(n.results)
	for i := range matches {
		m := &matches[i]
		var err error
		if m.New, err = n.runner.sample(ctx, m.New.Runs, m.Old[0].Runs[0]); err != nil {
			return nil, err
		}
		n.report.failures(m.New.AtLoad)
		// A change that is undone exactly needs no further evidence.
		if !repeatsAll(m.New.Runs, lastPassed) {
			m.Regressed = n.dir.regressed[keyOf(m.New.Runs[0])]
		}
	}
	return matches, nil
}

// compareMetrics tests the runs that the baseline has too, and returns the metrics that have improved.
func (n *night) compareMetrics(ctx context.Context, title string, matches []regress.Match) (metricsOf, error) {
	if matches == nil {
		return nil, nil
	}
	r, d := &n.report, n.dir
	rep, err := n.settle(ctx, matches)
	if err != nil {
		return nil, err
	}
	r.comparison(comparison{title: title, ofBaseline: true, View: r.view(rep), cause: causeOf(rep, n.executableSinceBaseline())})
	for _, e := range slices.Backward(d.entries) {
		if len(d.gains) > 0 && len(e.Improved) > 0 {
			r.announce(title, "The baseline includes the improvements confirmed up to "+e.day()+".")
			break
		}
	}
	if slices.ContainsFunc(rep.Changed, func(c regress.ChangedConfiguration) bool { return c.Repaired() }) {
		r.announce(title, "Requests that the baseline lost now commit. Use --accept to require that.")
	}
	if rep.Findings != nil {
		f, since := rep.Findings[0], d.baseline()
		if f.Changes != nil {
			since = d.night(d.reference(keyOf(f.Runs[0]), f.Changes[0].Name))
		}
		r.suspect = &suspectRange{since: since, title: since.label("the baseline"), settings: runset.Arguments(changes.CommandOf(f))}
	}
	n.entry.Regressed = assessedAs(regress.Regression, rep)
	return assessedAs(regress.Improvement, rep), nil
}

// compareSpecs reports the runs that only the baseline or only tonight has, and returns the latter.
func (n *night) compareSpecs(title string) (added []*reports.Result) {
	r, old := &n.report, n.baseline.current()
	added, _ = split(n.results, old)
	removed, kept := split(old, n.results)
	if added == nil && n.baseline.added == nil { // added seeds may have other SQL than the rest of their configuration
		n.reference = kept
	}
	counts := fmt.Sprintf("Runs added to the spec since then: %d. Runs removed: %d.", len(added), len(removed))
	switch {
	case added != nil && removed != nil:
		r.paragraph(title, counts)
		rep := regress.CompareNearest(removed, added, n.job.Tolerance)
		edits := slices.DeleteFunc(slices.Clone(rep.Settings), func(s regress.SettingChange) bool { return regress.IsLength(s.Setting) })
		if n.sizer.tonight != nil && len(edits) > 0 { // the new lengths only follow from the edit
			rep.Settings = edits
		}
		r.dropped = rep.Unpaired
		r.replacedRuns(len(removed), comparison{title: "Replaced runs", ofBaseline: true, View: r.view(rep), cause: causeOf(rep, n.executableSinceBaseline())})
	case added != nil || removed != nil:
		r.announce(title, counts)
		r.dropped = removed
	}
	const listed = 4
	r.remarks = slices.Concat(r.remarks, r.listRuns("Removed from the spec: ", removed, listed), r.listRuns("Added to the spec: ", added, listed))
	return added
}

// protect repeats the improved configurations on new seeds, and makes tonight the reference of what they confirm.
func (n *night) protect(ctx context.Context, matches []regress.Match, improved metricsOf) error {
	const title = "Improvements"
	r, gains := &n.report, metricsOf{}
	for _, m := range matches {
		key := keyOf(m.New.Runs[0])
		if improved[key] == nil {
			continue
		}
		fresh, err := n.runSeeds(ctx, &m, seedsAfter(m.New.Runs, len(m.New.Runs)))
		if err != nil {
			return err
		}
		if !r.passes() {
			clear(n.files)
			return nil
		}
		if metrics := confirmed(m, fresh, improved[key], n.job.Tolerance); len(metrics) > 0 {
			gains[key] = metrics
			r.paragraph(title, "CONFIRMED  "+r.comparisons[0].RunName(m.New.Runs[0])+": "+strings.Join(metrics, ", "))
			runsFile, atLoadFile := gainFiles(n.entry.Baseline, n.entry.ID, key)
			n.files[runsFile] = m.New.Runs
			if m.New.Runs[0].Peak != nil {
				n.files[atLoadFile] = m.New.AtLoad
			}
		}
	}
	n.entry.Improved = gains
	if len(gains) > 0 {
		r.announce(title, "New seeds confirm the gain of "+units.Plural(len(gains), "configuration")+". Later nights must keep it.")
	}
	if lucky := len(improved) - len(gains); lucky > 0 {
		r.announce(title, "New seeds do not confirm the gain of "+units.Plural(lucky, "configuration")+", so it is not protected.")
	}
	return nil
}

// compareWithPrevious shows what has changed since the night e. It does not affect the verdict: that night may have
// been lucky, and a loss since then would be forgotten tomorrow.
func (n *night) compareWithPrevious(e *entry) {
	r, label := &n.report, e.label("the previous night")
	title := comparedWith + label
	old, _, err := n.dir.results(e.ID)
	if err != nil {
		r.announce(title, unreadable+err.Error())
		return
	}
	if !sameSeries(old[0], n.results[0]) {
		r.paragraph(title, otherVersion(old[0]))
		return
	}
	if e.Verdict != passed && e.Baseline == n.entry.Baseline && n.baseline != nil {
		n.nameFixed(old)
	}
	matches := match(old, n.results)
	if matches == nil {
		return
	}
	rep := regress.CompareMatched(matches, n.job.Tolerance)
	if rep.Worse() && r.findings == nil || rep.Inconclusive() && !r.inconclusive && r.findings == nil {
		if e.Verdict == passed && rep.Worse() { // What a rejected change has gained is no loss when it is undone.
			r.announce(title, "That night had better results, but they were not a confirmed improvement.")
		}
		return
	}
	r.table(comparison{title: title, View: r.view(rep), cause: causeOf(rep, n.executableSince(e.ID))})
	if rep.Findings != nil { // this range is narrower than the baseline's
		r.suspect = &suspectRange{since: e, title: label, settings: runset.Arguments(changes.CommandOf(rep.Findings[0]))}
	}
}

// nameFixed lists the configurations that failed in old, the results of the previous night, and that pass tonight.
func (n *night) nameFixed(old []*reports.Result) {
	r := &n.report
	matches := n.baseline.match(old)
	if matches == nil {
		return
	}
	for i := range matches {
		matches[i].Regressed = n.dir.regressed[keyOf(matches[i].New.Runs[0])]
	}
	passing := map[string]bool{}
	for _, m := range n.baseline.match(n.results) {
		passing[keyOf(m.New.Runs[0])] = true
	}
	for _, c := range r.sinceBaseline() {
		for _, f := range slices.Concat(c.Findings, c.Unconfirmed, c.Withheld) {
			if f.Runs != nil {
				passing[keyOf(f.Runs[0])] = false
			}
		}
	}
	was := regress.CompareMatched(matches, n.job.Tolerance)
	was.Findings = slices.DeleteFunc(was.Findings, func(f regress.Finding) bool { return !passing[keyOf(f.Runs[0])] })
	r.fixed = r.view(was).FixedLines()
}

// repeatsAll reports whether every old result has a run tonight with the same events and written values. Early
// versions stored no digest of the values.
func repeatsAll(old, tonight []*reports.Result) bool {
	for _, o := range old {
		if !slices.ContainsFunc(tonight, func(r *reports.Result) bool {
			return r.Digest == o.Digest && (o.ValueDigest == "" || r.ValueDigest == o.ValueDigest)
		}) {
			return false
		}
	}
	return true
}

// compareVersions compares the runs that an earlier version's results have in common with tonight's, or
// all if there are none. A run keeps its command if the spec takes the new defaults, and its settings
// if the spec pins the version.
func compareVersions(old, tonight []*reports.Result, tolerance regress.Tolerance) *regress.Report {
	keys := map[*reports.Result][]string{}
	for _, r := range slices.Concat(old, tonight) {
		keys[r] = []string{runset.RequestedCommand(r), experimentKey(r)}
	}
	// inCommon returns those of the results that have a counterpart among the others.
	inCommon := func(results, others []*reports.Result) []*reports.Result {
		known := map[string]bool{}
		for _, r := range others {
			for _, key := range keys[r] {
				known[key] = key != ""
			}
		}
		return slices.DeleteFunc(slices.Clone(results), func(r *reports.Result) bool {
			return !slices.ContainsFunc(keys[r], func(key string) bool { return known[key] })
		})
	}
	kept := inCommon(old, tonight)
	var dropped []*reports.Result
	if len(kept) > 0 {
		dropped, _ = split(old, kept)
		old, tonight = kept, inCommon(tonight, kept)
	}
	old, tonight = formerdefaults.Explicit(old, tonight)
	rep := regress.CompareNearest(old, tonight, tolerance)
	rep.Unpaired = append(rep.Unpaired, dropped...)
	return rep
}

// sameSeries reports whether two results come from versions with the same costs and defaults.
func sameSeries(a, b *reports.Result) bool {
	rep, err := regress.Compare([]*reports.Result{a}, []*reports.Result{b}, regress.Tolerance{})
	return err == nil && rep.Comparable()
}
