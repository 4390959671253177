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
func Text(c *regress.Report, p prose.Printer) string {
	var b strings.Builder
	for _, l := range introduction(c) {
		b.WriteString(p.Wrap(l))
	}
	if c.Different > 0 {
		b.WriteString("\n" + p.Titled(tableHeading(c), changeTable(c, p.Style)) + "\n")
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
	for _, f := range describeFindings(c, c.Findings, c.Unconfirmed) {
		show(f)
	}
	if len(c.Findings)+len(c.Unconfirmed) > 0 && c.Different > 0 {
		b.WriteString("\n")
	}
	for _, l := range certainty(c) {
		b.WriteString(p.Wrap(l))
	}
	for _, f := range allMissing(c) {
		show(f)
	}
	return b.String()
}

// introduction says what was compared.
func introduction(c *regress.Report) (lines []string) {
	if old, new := c.Commits[0], c.Commits[1]; old != new && old != "" && new != "" {
		lines = append(lines, "commits: "+shortCommit(old)+" → "+shortCommit(new))
	}
	if c.Settings != nil {
		lines = append(lines, "settings that differ: "+Settings(c))
	}
	if !c.Comparable() {
		lines = append(lines, "The results are from versions "+c.Versions[0]+" and "+c.Versions[1]+" of Interleave, whose cost models or defaults differ (see CHANGELOG.md). Changes are not counted as regressions.")
	}
	if c.Added > 0 {
		lines = append(lines, "only in the new results: "+units.Quantity(uint64(c.Added), "run", "runs"))
	}
	if c.ValuesDiffer > 0 {
		lines = append(lines, "Written values differ in "+units.Quantity(uint64(c.ValuesDiffer), "run", "runs")+" with otherwise identical events.")
	}
	if c.ValuesUnknown > 0 {
		lines = append(lines, "Written values were not compared for "+units.Quantity(uint64(c.ValuesUnknown), "run", "runs")+": older results have no value digest.")
	}
	all := units.Quantity(uint64(c.Same+c.Different), "run", "runs")
	switch {
	case c.Different == 0:
		lines = append(lines, all+", identical to the baseline")
	case c.Same == 0:
		lines = append(lines, all+", none identical to the baseline")
	default:
		lines = append(lines, units.Count(uint64(c.Same))+" of "+all+" identical to the baseline")
	}
	if c.Speed != nil && !c.Slower() {
		lines = append(lines, "Simulator speed: "+Speed(c.Speed))
	}
	return lines
}

// shortCommit is as much of a commit's name as people write, with what is said behind it.
func shortCommit(name string) string {
	hash, rest, _ := strings.Cut(name, ", ")
	return strings.TrimSuffix(hash[:min(len(hash), 12)]+", "+rest, ", ")
}

// tableHeading is that of the table.
func tableHeading(c *regress.Report) string {
	return "Changes (tolerance " + units.Share(c.Tolerance) + "; CI: confidence interval; pp: percentage points)"
}

// certainty says how far the judgement can be trusted.
func certainty(c *regress.Report) (lines []string) {
	if c.Different == 0 {
		return nil
	}
	if possible := possibleLosses(c); possible != "" {
		lines = append(lines, possible)
	}
	if !c.Comparable() {
		return lines
	}
	switch {
	case c.Findings != nil, c.Inconclusive():
	case c.Tests == 0:
		lines = append(lines, "No metric could be tested.")
	default:
		lines = append(lines, "No statistically significant regression beyond the "+units.Share(c.Tolerance)+" tolerance.")
	}
	if c.Tests > 0 {
		lines = append(lines, "Significance: 1% level, Holm-corrected for "+units.Quantity(uint64(c.Tests), "test", "tests")+". The CIs are uncorrected.")
	}
	return append(lines, power(c))
}

// possibleLosses names the unconfirmed losses that do not affect the verdict.
func possibleLosses(c *regress.Report) string {
	const named = 3
	var runs []string
	var figures []*regress.Change
	for _, run := range c.Changed {
		if run.Possible != nil {
			runs, figures = append(runs, runName(&c.Naming, run.New[0])+": "+listFigures(run.Possible, sizedChange)), append(figures, run.Possible...)
		}
	}
	if runs == nil {
		return ""
	}
	text := "POSSIBLE REGRESSION  " + strings.Join(runs[:min(named, len(runs))], "; ")
	if more := len(runs) - named; more > 0 {
		text += "; and " + units.Count(uint64(more)) + " more"
	}
	return text + ". " + remedy(c, figures)
}

// remedy says why the figures' changes are not confirmed, and which runs would settle them.
func remedy(c *regress.Report, figures []*regress.Change) string {
	if !c.Comparable() {
		return "The versions differ; rerun the baseline with the new version."
	}
	have, want, longer := 0, 0, ""
	for _, f := range figures {
		have, want = max(have, f.Seeds), max(want, f.RequiredSeeds(c.Tests))
		if f.FewCommits {
			longer = " and longer runs"
		}
	}
	return "Inconclusive with " + units.Quantity(uint64(have), "seed", "seeds") + "; rerun both sides with " + prose.Unbroken("--seed 1.."+strconv.Itoa(want)) + longer + "."
}

// power says which losses the comparison would find, and what finds smaller ones.
func power(c *regress.Report) string {
	least, most := regress.ChangedConfiguration{DetectableLoss: math.Inf(1)}, regress.ChangedConfiguration{}
	for _, run := range c.Changed {
		if run.DetectableLoss < least.DetectableLoss {
			least = run
		}
		if run.DetectableLoss > most.DetectableLoss {
			most = run
		}
	}
	name := func(run regress.ChangedConfiguration) string {
		if run.New == nil { // no loss is above 0
			return ""
		}
		return runName(&c.Naming, run.New[0])
	}
	text := "Smallest detectable throughput loss (90% power): "
	switch {
	case least.DetectableLoss >= 1:
		text = "No throughput loss is detectable with 90% power"
	case len(c.Changed) == 1:
		text += units.Share(least.DetectableLoss)
	case most.DetectableLoss >= 1:
		text += units.Share(least.DetectableLoss) + " for " + name(least) + "; none is detectable for " + name(most)
	default:
		text += units.Share(least.DetectableLoss) + " for " + name(least) + ", up to " + units.Share(most.DetectableLoss) + " for " + name(most)
	}
	if c.Unjudged {
		text += ". Some metrics have no confidence interval with one seed"
	}
	return text + ". To detect smaller losses, use more seeds (" + prose.Unbroken("--seed 1..10") + ") or more --requests on both sides."
}
