package changes

import (
	"math"
	"strconv"
	"strings"

	"interleave/internal/analysis/regress"
	"interleave/internal/base/units"
	"interleave/internal/render/prose"
)

// Text returns the report for a terminal.
func Text(rep *regress.Report, p prose.Printer) string {
	var b strings.Builder
	for _, l := range introduction(rep) {
		b.WriteString(p.Wrap(l))
	}
	if rep.Different > 0 {
		b.WriteString("\n" + p.Titled(tableHeading(rep), changeTable(rep, p.Style)) + "\n")
	}
	show := func(f findingText) {
		b.WriteString(p.Wrap(p.Style.Bad(f.heading()) + "  " + f.run + f.what))
		for line := range strings.Lines(f.why) {
			b.WriteString(prose.Wrap("  "+strings.TrimSpace(line), min(p.Width, prose.MaxWidth), "    ") + "\n")
		}
		if f.command != "" {
			b.WriteString("  reproduce: " + f.command + "\n")
		}
	}
	for _, f := range describeFindings(rep, rep.Findings, rep.Unconfirmed) {
		show(f)
	}
	if len(rep.Findings)+len(rep.Unconfirmed) > 0 && rep.Different > 0 {
		b.WriteString("\n")
	}
	for _, l := range certainty(rep) {
		b.WriteString(p.Wrap(l))
	}
	for _, f := range allMissing(rep) {
		show(f)
	}
	return b.String()
}

// introduction states how the two sides differ in their programs and settings, and how many runs are
// identical.
func introduction(rep *regress.Report) (lines []string) {
	if old, new := rep.Commits[0], rep.Commits[1]; old != new && old != "" && new != "" {
		lines = append(lines, "commits: "+shortCommit(old)+" → "+shortCommit(new))
	}
	if rep.Settings != nil {
		lines = append(lines, "settings that differ: "+Settings(rep))
	}
	if !rep.Comparable() {
		lines = append(lines, "The results are from versions "+rep.Versions[0]+" and "+rep.Versions[1]+" of Interleave, whose cost models or defaults differ (see CHANGELOG.md). Changes are not counted as regressions.")
	}
	if rep.Added > 0 {
		lines = append(lines, "only in the new results: "+units.Quantity(uint64(rep.Added), "run", "runs"))
	}
	if rep.ValuesDiffer > 0 {
		lines = append(lines, "Written values differ in "+units.Quantity(uint64(rep.ValuesDiffer), "run", "runs")+" with otherwise identical events.")
	}
	if rep.ValuesUnknown > 0 {
		lines = append(lines, "Written values were not compared for "+units.Quantity(uint64(rep.ValuesUnknown), "run", "runs")+": older results have no value digest.")
	}
	all := units.Quantity(uint64(rep.Same+rep.Different), "run", "runs")
	switch {
	case rep.Different == 0:
		lines = append(lines, all+", identical to the baseline")
	case rep.Same == 0:
		lines = append(lines, all+", none identical to the baseline")
	default:
		lines = append(lines, units.Count(uint64(rep.Same))+" of "+all+" identical to the baseline")
	}
	if rep.Speed != nil && !rep.Slower() {
		lines = append(lines, "Simulator speed: "+Speed(rep.Speed))
	}
	return lines
}

// shortCommit abbreviates a commit hash to 12 digits, and keeps any remark that follows it.
func shortCommit(name string) string {
	hash, rest, _ := strings.Cut(name, ", ")
	return strings.TrimSuffix(hash[:min(len(hash), 12)]+", "+rest, ", ")
}

// tableHeading returns the heading of the table of changes.
func tableHeading(rep *regress.Report) string {
	return "Changes (tolerance " + units.Share(rep.Tolerance) + "; CI: confidence interval; pp: percentage points)"
}

// certainty states the significance level and the power of the tests.
func certainty(rep *regress.Report) (lines []string) {
	if rep.Different == 0 {
		return nil
	}
	if possible := possibleLosses(rep); possible != "" {
		lines = append(lines, possible)
	}
	if !rep.Comparable() {
		return lines
	}
	switch {
	case rep.Findings != nil, rep.Inconclusive():
	case rep.Tests == 0:
		lines = append(lines, "No metric could be tested.")
	default:
		lines = append(lines, "No statistically significant regression beyond the "+units.Share(rep.Tolerance)+" tolerance.")
	}
	if rep.Tests > 0 {
		lines = append(lines, "Significance: 1% level, Holm-corrected for "+units.Quantity(uint64(rep.Tests), "test", "tests")+". The CIs are uncorrected.")
	}
	return append(lines, power(rep))
}

// possibleLosses names the unconfirmed losses that do not affect the verdict.
func possibleLosses(rep *regress.Report) string {
	const named = 3
	var runs []string
	var changes []*regress.Change
	for _, run := range rep.Changed {
		if run.Possible != nil {
			runs, changes = append(runs, runName(&rep.Naming, run.New[0])+": "+listChanges(run.Possible, sizedChange)), append(changes, run.Possible...)
		}
	}
	if runs == nil {
		return ""
	}
	text := "POSSIBLE REGRESSION  " + strings.Join(runs[:min(named, len(runs))], "; ")
	if more := len(runs) - named; more > 0 {
		text += "; and " + units.Count(uint64(more)) + " more"
	}
	return text + ". " + remedy(rep, changes)
}

// remedy says why the changes are not confirmed, and what to rerun to confirm or rule them out.
func remedy(rep *regress.Report, changes []*regress.Change) string {
	if !rep.Comparable() {
		return "The versions differ; rerun the baseline with the new version."
	}
	have, want, longer := 0, 0, ""
	for _, c := range changes {
		have, want = max(have, c.Seeds), max(want, c.RequiredSeeds(rep.Tests))
		if c.FewCommits {
			longer = " and longer runs"
		}
	}
	return "Inconclusive with " + units.Quantity(uint64(have), "seed", "seeds") + "; rerun both sides with " + prose.Unbroken("--seed 1.."+strconv.Itoa(want)) + longer + "."
}

// power states the smallest detectable loss of throughput, and how to detect smaller ones.
func power(rep *regress.Report) string {
	least, most := regress.ChangedConfiguration{DetectableLoss: math.Inf(1)}, regress.ChangedConfiguration{}
	for _, run := range rep.Changed {
		if run.DetectableLoss < least.DetectableLoss {
			least = run
		}
		if run.DetectableLoss > most.DetectableLoss {
			most = run
		}
	}
	name := func(run regress.ChangedConfiguration) string {
		if run.New == nil { // every DetectableLoss is 0, so no configuration was selected
			return ""
		}
		return runName(&rep.Naming, run.New[0])
	}
	text := "Smallest detectable throughput loss (90% power): "
	switch {
	case least.DetectableLoss >= 1:
		text = "No throughput loss is detectable with 90% power"
	case len(rep.Changed) == 1:
		text += units.Share(least.DetectableLoss)
	case most.DetectableLoss >= 1:
		text += units.Share(least.DetectableLoss) + " for " + name(least) + "; none is detectable for " + name(most)
	default:
		text += units.Share(least.DetectableLoss) + " for " + name(least) + ", up to " + units.Share(most.DetectableLoss) + " for " + name(most)
	}
	if rep.Unjudged {
		text += ". Some metrics have no confidence interval with one seed"
	}
	return text + ". To detect smaller losses, use more seeds (" + prose.Unbroken("--seed 1..10") + ") or more --requests on both sides."
}
