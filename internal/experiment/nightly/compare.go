package nightly

import (
	"context"
	"fmt"
	"os"
	"slices"

	"interleave/internal/analysis/regress"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/input"
	"interleave/internal/base/shell"
	"interleave/internal/experiment/formerdefaults"
	"interleave/reports"
	"interleave/sim"
	"interleave/sim/programs"
	"interleave/workloads/pgbench"
)

// night compares tonight's results with earlier ones. It writes no files.
type night struct {
	job     *Job
	dir     *directory
	results []*reports.Result

	// reference holds the runs whose variance decides what the job can detect: the baseline's if it has all of
	// tonight's, and otherwise tonight's.
	reference []*reports.Result

	entry  entry
	report report
	added  map[string][]*reports.Result // the new content of added.json, by night
	// upgraded says that tonight replaces the baseline, whose version differs although its runs do not.
	upgraded bool
}

// compare completes the entry and the report.
func (n *night) compare(ctx context.Context) {
	r, d := &n.report, n.dir
	n.reference = n.results
	r.failures(n.results)
	base, last := d.baseline(), d.latest()
	switch {
	case d.damage != "":
		r.announce("Baseline", "The baseline is unknown: "+d.path(historyFile)+" "+d.damage+".")
		r.noBaseline()
	case base == nil:
		r.announce("Baseline", "No earlier results: these become the baseline.")
	default:
		n.entry.Baseline = base.ID
		n.compareWithBaseline(ctx, base)
		if last.ID != base.ID {
			n.compareWith("the previous night", last)
		}
		if n.job.Git {
			commits := commitsBetween(last.Commit, n.entry.Commit)
			n.entry.Commits = commits[:min(maxCommits, len(commits))]
		}
	}
	n.entry.Verdict = r.verdict().stored
	if r.verdict().err != nil {
		n.entry.Findings = r.reasons()
	}
	r.forecast = view(regress.Forecast(n.reference, n.job.Tolerance))
	r.finish(last)
}

// compareWithBaseline compares metrics and CPU time. An unusable baseline is a finding.
func (n *night) compareWithBaseline(ctx context.Context, base *entry) {
	r := &n.report
	switch n.compareWith("the baseline", base) {
	case unreadable:
		r.noBaseline()
	case otherVersion:
		r.replaceBaseline("the baseline is from an incompatible version", "Regressions cannot be detected against this baseline.")
	case upgraded:
		n.upgraded = true
		r.announce(r.title, "Every run of the baseline is repeated exactly, so tonight's results become the baseline.")
	case compared:
		n.benchmark(ctx, base)
	}
}

// outcome says whether an earlier night could serve as a reference.
type outcome int

const (
	compared outcome = iota
	unreadable
	otherVersion // of the simulator, with other costs or defaults
	upgraded     // the baseline is from another version, but tonight repeats all its runs exactly
)

// compareWith compares tonight's results with those of the night e. Runs are matched by their
// commands.
func (n *night) compareWith(which string, e *entry) outcome {
	isBaseline := e.ID == n.entry.Baseline
	r, title := &n.report, comparedWith+e.label(which)
	own, addedBefore, err := n.dir.results(e.ID)
	if err != nil {
		r.announce(title, "Cannot read the stored results: "+err.Error())
		return unreadable
	}
	old := slices.Concat(own, addedBefore)
	if !sameSeries(old[0], n.results[0]) {
		r.paragraph(title, "The stored results are from version "+input.Printable(old[0].Version)+"; this is version "+sim.Version+".")
		if !isBaseline {
			return otherVersion
		}
		c := comparison{title: title, ofBaseline: true, View: view(compareVersions(old, n.results, n.job.Tolerance))}
		if repeatsAll(old, n.results) && len(c.FindingLines())+len(c.UnconfirmedLines()) == 0 {
			r.table(c)
			return upgraded
		}
		r.sideBySide(c)
		return otherVersion
	}
	added, _ := split(n.results, old)
	removed, kept := split(old, n.results)
	executable := n.executableSince(e)
	if executable == unchanged && addedBefore != nil { // they may be from another executable
		executable = unknown
	}
	explained := func(title string, changes *regress.Report) comparison {
		return comparison{title: title, ofBaseline: isBaseline, View: view(changes), cause: causeOf(changes, executable)}
	}
	groups := groupBySQL(own, kept)
	for _, group := range groups {
		_, tonight := split(n.results, group)
		changes, err := regress.Compare(group, tonight, n.job.Tolerance)
		if err != nil {
			r.announce(title, err.Error())
			return unreadable
		}
		r.comparison(e, explained(title, changes))
	}
	if added != nil || removed != nil {
		counts := fmt.Sprintf("Runs added to the spec since then: %d. Runs removed: %d.", len(added), len(removed))
		if isBaseline && (added == nil || removed == nil) {
			r.announce(title, counts)
		} else {
			r.paragraph(title, counts)
		}
	}
	// Runs that replace others must not join the stored ones: a loss would pass from the next night.
	if added != nil && removed == nil {
		r.paragraph(title, "Tonight's results become the reference for the added runs.")
		n.added[e.ID] = append(addedBefore, added...)
	}
	if isBaseline {
		if len(kept) == len(n.results) && len(groups) == 1 {
			n.reference = kept
		}
		if removed != nil && added != nil {
			r.replacedRuns(len(removed), explained("Replaced runs", regress.CompareNearest(removed, added, n.job.Tolerance)))
		}
		r.remarks = slices.Concat(r.remarks, listRuns("Removed from the spec: ", removed), listRuns("Added to the spec: ", added))
	}
	return compared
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
func compareVersions(old, tonight []*reports.Result, tolerance float64) *regress.Report {
	commands, matched := map[string]bool{}, map[string]bool{}
	for _, r := range tonight {
		commands[runset.RequestedCommand(r)] = true
	}
	kept := slices.DeleteFunc(slices.Clone(old), func(r *reports.Result) bool {
		repeat := formerdefaults.Command(r)
		matched[runset.RequestedCommand(r)], matched[repeat] = true, true
		return !commands[runset.RequestedCommand(r)] && !commands[repeat]
	})
	if len(kept) > 0 {
		old, tonight = kept, slices.DeleteFunc(slices.Clone(tonight), func(r *reports.Result) bool { return !matched[runset.RequestedCommand(r)] })
	}
	old, tonight = formerdefaults.Explicit(old, tonight)
	return regress.CompareNearest(old, tonight, tolerance)
}

// groupBySQL separates the results that were added to a night's own after its SQL was edited.
// Compared together, the SQL text would tell runs apart, and the older ones would count as missing.
func groupBySQL(own, results []*reports.Result) [][]*reports.Result {
	groups, index := make([][]*reports.Result, 1), map[string]int{}
	for _, r := range own {
		index[r.Setting(pgbench.FilesName)] = 0
	}
	for _, r := range results {
		sql := r.Setting(pgbench.FilesName)
		if _, ok := index[sql]; !ok {
			index[sql], groups = len(groups), append(groups, nil)
		}
		groups[index[sql]] = append(groups[index[sql]], r)
	}
	return slices.DeleteFunc(groups, func(g []*reports.Result) bool { return g == nil })
}

// sameSeries reports whether two results come from versions with the same costs and defaults.
func sameSeries(a, b *reports.Result) bool {
	changes, err := regress.Compare([]*reports.Result{a}, []*reports.Result{b}, 0)
	return err == nil && changes.Comparable()
}

// split divides results by whether others has a run with the same command. The command of a run at peak
// load does not depend on the load that was found.
func split(results, others []*reports.Result) (only, both []*reports.Result) {
	commands := map[string]bool{}
	for _, r := range others {
		commands[runset.RequestedCommand(r)] = true
	}
	for _, r := range results {
		if commands[runset.RequestedCommand(r)] {
			both = append(both, r)
		} else {
			only = append(only, r)
		}
	}
	return only, both
}

// benchmark compares the CPU time of the baseline's executable and tonight's.
func (n *night) benchmark(ctx context.Context, base *entry) {
	const title, benchmarkFailed = "CPU time compared with the baseline", "CPU time benchmark failed"
	r, arguments := &n.report, shell.Join(n.job.Benchmark...)
	old, new := n.dir.path(nightsDir, base.ID, executableFile), n.dir.path(stagingDir, executableFile)
	if _, err := os.Stat(old); err != nil {
		r.announce(title, "Cannot read the baseline's binary: "+err.Error())
		r.needsDecision(benchmarkFailed, "CPU time cannot be compared without it.")
		return
	}
	if n.executableSince(base) == unchanged {
		r.paragraph(title, "The binaries are identical.")
		n.entry.CPURatio = 1
		return
	}
	speed, _, err := programs.Time(ctx, old, new, n.job.Benchmark, n.job.Pairs, func(int) {})
	if err != nil {
		r.announce(title, err.Error())
		r.needsDecision(benchmarkFailed, "Both builds must be able to execute: simulate run "+arguments)
		return
	}
	n.entry.CPURatio = speed.Factor
	r.announce(title, speed.String())
	if speed.Slower() {
		r.findings = append(r.findings, title+": SLOWER  "+speed.String())
		r.problems = append(r.problems, "the executable uses more CPU time than the baseline's")
		if r.suspect == nil {
			r.suspect = &suspectRange{since: base, title: base.label("the baseline"), settings: arguments, cpuTime: true}
		}
	}
}
