package reports

import (
	"math"
	"strconv"
	"strings"

	"interleave/internal/base/units"
)

// changesText returns the report for a terminal.
func changesText(c *changeReport, p printer) string {
	var b strings.Builder
	for _, l := range introduction(c) {
		b.WriteString(p.wrap(l))
	}
	if c.different > 0 {
		b.WriteString("\n" + p.titled(tableHeading(c), changeTable(c, p.style)) + "\n")
	}
	show := func(f findingText) {
		b.WriteString(p.wrap(p.style.Bad(f.heading()) + "  " + f.run + f.what))
		for line := range strings.Lines(f.why) {
			b.WriteString(wrap("  "+strings.TrimSpace(line), min(p.width, mostProse), "    ") + "\n")
		}
		if f.command != "" {
			b.WriteString("  reproduce: " + f.command + "\n")
		}
	}
	for _, f := range describeFindings(c, c.findings, c.doubts) {
		show(f)
	}
	if len(c.findings)+len(c.doubts) > 0 && c.different > 0 {
		b.WriteString("\n")
	}
	for _, l := range certainty(c) {
		b.WriteString(p.wrap(l))
	}
	for _, f := range allMissing(c) {
		show(f)
	}
	return b.String()
}

// introduction says what was compared.
func introduction(c *changeReport) (lines []string) {
	if old, new := c.commits[0], c.commits[1]; old != new && old != "" && new != "" {
		lines = append(lines, "commits: "+shortCommit(old)+" → "+shortCommit(new))
	}
	if c.settings != nil {
		lines = append(lines, "settings that differ: "+settingsText(c))
	}
	if !c.comparable() {
		lines = append(lines, "The results are from versions "+c.versions[0]+" and "+c.versions[1]+" of Interleave, whose cost models or defaults differ (see CHANGELOG.md). Changes are not counted as regressions.")
	}
	if c.added > 0 {
		lines = append(lines, "only in the new results: "+units.Quantity(uint64(c.added), "run", "runs"))
	}
	if c.valuesDiffer > 0 {
		lines = append(lines, "Written values differ in "+units.Quantity(uint64(c.valuesDiffer), "run", "runs")+" with otherwise identical events.")
	}
	if c.valuesUnknown > 0 {
		lines = append(lines, "Written values were not compared for "+units.Quantity(uint64(c.valuesUnknown), "run", "runs")+": older results have no value digest.")
	}
	all := units.Quantity(uint64(c.same+c.different), "run", "runs")
	switch {
	case c.different == 0:
		lines = append(lines, all+", identical to the baseline")
	case c.same == 0:
		lines = append(lines, all+", none identical to the baseline")
	default:
		lines = append(lines, units.Count(uint64(c.same))+" of "+all+" identical to the baseline")
	}
	if c.speed != nil && !c.slower() {
		lines = append(lines, "Simulator speed: "+speedText(c.speed))
	}
	return lines
}

// shortCommit is as much of a commit's name as people write, with what is said behind it.
func shortCommit(name string) string {
	hash, rest, _ := strings.Cut(name, ", ")
	return strings.TrimSuffix(hash[:min(len(hash), 12)]+", "+rest, ", ")
}

// tableHeading is that of the table.
func tableHeading(c *changeReport) string {
	return "Changes (tolerance " + units.Share(c.tolerance) + "; CI: confidence interval; pp: percentage points)"
}

// certainty says how far the judgement can be trusted.
func certainty(c *changeReport) (lines []string) {
	if c.different == 0 {
		return nil
	}
	if possible := possibleLosses(c); possible != "" {
		lines = append(lines, possible)
	}
	if !c.comparable() {
		return lines
	}
	switch {
	case c.findings != nil, c.inconclusive():
	case c.tests == 0:
		lines = append(lines, "No metric could be tested.")
	default:
		lines = append(lines, "No statistically significant regression beyond the "+units.Share(c.tolerance)+" tolerance.")
	}
	if c.tests > 0 {
		lines = append(lines, "Significance: 1% level, Holm-corrected for "+units.Quantity(uint64(c.tests), "test", "tests")+". The CIs are uncorrected.")
	}
	return append(lines, power(c))
}

// possibleLosses names the unconfirmed losses that do not affect the verdict.
func possibleLosses(c *changeReport) string {
	const named = 3
	var runs []string
	var figures []*figure
	for _, run := range c.changed {
		if run.possible != nil {
			runs, figures = append(runs, runName(&c.naming, run.new[0])+": "+listFigures(run.possible, sizedChange)), append(figures, run.possible...)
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
func remedy(c *changeReport, figures []*figure) string {
	if !c.comparable() {
		return "The versions differ; rerun the baseline with the new version."
	}
	have, want, longer := 0, 0, ""
	for _, f := range figures {
		have, want = max(have, f.seeds), max(want, f.seedsToTell(c.tests))
		if f.few {
			longer = " and longer runs"
		}
	}
	return "Inconclusive with " + units.Quantity(uint64(have), "seed", "seeds") + "; rerun both sides with " + unbroken("--seed 1.."+strconv.Itoa(want)) + longer + "."
}

// power says which losses the comparison would find, and what finds smaller ones.
func power(c *changeReport) string {
	least, most := changedRun{loss: math.Inf(1)}, changedRun{}
	for _, run := range c.changed {
		if run.loss < least.loss {
			least = run
		}
		if run.loss > most.loss {
			most = run
		}
	}
	name := func(run changedRun) string {
		if run.new == nil { // no loss is above 0
			return ""
		}
		return runName(&c.naming, run.new[0])
	}
	text := "Smallest detectable throughput loss (90% power): "
	switch {
	case least.loss >= 1:
		text = "No throughput loss is detectable with 90% power"
	case len(c.changed) == 1:
		text += units.Share(least.loss)
	case most.loss >= 1:
		text += units.Share(least.loss) + " for " + name(least) + "; none is detectable for " + name(most)
	default:
		text += units.Share(least.loss) + " for " + name(least) + ", up to " + units.Share(most.loss) + " for " + name(most)
	}
	if c.unjudged {
		text += ". Some metrics have no confidence interval with one seed"
	}
	return text + ". To detect smaller losses, use more seeds (" + unbroken("--seed 1..10") + ") or more --requests on both sides."
}
