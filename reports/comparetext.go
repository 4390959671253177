package reports

import (
	"cmp"
	"io"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/layout"
)

// Text returns the comparison in lines of width columns.
func (c *Changes) Text(width int) string { return c.text(layout.Styler{}, width) }

// WriteText writes Text to w.
func (c *Changes) WriteText(w io.Writer, width int) error {
	_, err := io.WriteString(w, c.text(layout.StylerFor(w), width))
	return err
}

// styledTable is the table of changes with regressions and improvements marked.
func (c *Changes) styledTable(style layout.Styler) *layout.Table {
	t := c.table
	t.Rows = nil
	for _, row := range c.table.Rows {
		row = slices.Clone(row)
		switch assessment := &row[len(row)-1]; *assessment {
		case markWorse:
			*assessment = style.Bad(markWorse)
		case markBetter:
			*assessment = style.Good(markBetter)
		}
		t.Add(row...)
	}
	return &t
}

func (c *Changes) text(style layout.Styler, width int) string {
	var b strings.Builder
	prose := min(width, mostProse)
	for _, l := range c.summary() {
		b.WriteString(wrap(l, prose, "  ") + "\n")
	}
	if c.Different > 0 {
		b.WriteString("\n" + wrap(c.heading(), prose, "  ") + "\n" + c.styledTable(style).Text(width) + "\n")
	}
	show := func(f finding) {
		b.WriteString(wrap(style.Bad(f.mark)+"  "+f.run+f.what, prose, "  ") + "\n")
		for line := range strings.Lines(f.why) {
			b.WriteString(wrap("  "+strings.TrimSpace(line), prose, "    ") + "\n")
		}
		if f.command != "" {
			b.WriteString("  reproduce: " + f.command + "\n")
		}
	}
	for _, f := range slices.Concat(c.findings, c.doubts) {
		show(f)
	}
	if len(c.findings)+len(c.doubts) > 0 && c.Different > 0 {
		b.WriteString("\n")
	}
	for _, l := range c.certainty() {
		b.WriteString(wrap(l, prose, "  ") + "\n")
	}
	for _, f := range c.allMissing() {
		show(f)
	}
	return b.String()
}

// allMissing is the runs that only the old results have. Who compares a part of the runs has
// many of them, and wants the rest: several are one line.
func (c *Changes) allMissing() []finding {
	const named = 3
	if len(c.missing) < 2 {
		return c.missing
	}
	what := formatCount(uint64(len(c.missing))) + " configurations are only in the baseline: "
	for i, f := range c.missing[:min(named, len(c.missing))] {
		what += []string{"", "; "}[min(i, 1)] + f.run + f.what
	}
	if more := len(c.missing) - named; more > 0 {
		what += "; and " + formatCount(uint64(more)) + " more"
	}
	return []finding{{mark: "MISSING", what: what}}
}

// Comparable reports whether a change can count as worse: not between versions that differ in
// what things cost or in their defaults.
func (c *Changes) Comparable() bool { return c.versions == "" }

// Findings names what is worse, a line each.
func (c *Changes) Findings() []string { return findingLines(slices.Concat(c.findings, c.allMissing())) }

// Unconfirmed names the losses that are not confirmed as regressions, a line each. First come
// those that make the comparison Inconclusive.
func (c *Changes) Unconfirmed() []string {
	lines := findingLines(c.doubts)
	if possible := c.possible(); possible != "" {
		lines = append(lines, possible)
	}
	return lines
}

func findingLines(findings []finding) (lines []string) {
	for _, f := range findings {
		lines = append(lines, f.mark+"  "+f.run+cmp.Or(f.sized, f.what))
	}
	return lines
}

// ChangedSettings lists the settings in which runs differ from their counterparts, each with its
// old and new value. It is "" if there are none.
func (c *Changes) ChangedSettings() string { return strings.Join(c.settings, " · ") }

// Settings are those of the first run that is worse, as arguments of simulate run; "" when
// none is.
func (c *Changes) Settings() string {
	if c.findings == nil {
		return ""
	}
	return strings.TrimPrefix(c.findings[0].command, "simulate run ")
}

// summary says what was compared.
func (c *Changes) summary() (lines []string) {
	if old, new := c.commits[0], c.commits[1]; old != new && old != "" && new != "" {
		lines = append(lines, "commits: "+shortCommit(old)+" → "+shortCommit(new))
	}
	if c.settings != nil {
		lines = append(lines, "settings that differ: "+c.ChangedSettings())
	}
	if c.versions != "" {
		lines = append(lines, "The results are from versions "+c.versions+" of Interleave, whose cost models or defaults differ (see CHANGELOG.md). Changes are not counted as regressions.")
	}
	if c.added > 0 {
		lines = append(lines, "only in the new results: "+plural(uint64(c.added), "run", "runs"))
	}
	if c.valuesDiffer > 0 {
		lines = append(lines, "Written values differ in "+plural(uint64(c.valuesDiffer), "run", "runs")+" with otherwise identical events.")
	}
	if c.valuesUnknown > 0 {
		lines = append(lines, "Written values were not compared for "+plural(uint64(c.valuesUnknown), "run", "runs")+": older results have no value digest.")
	}
	all := plural(uint64(c.Same+c.Different), "run", "runs")
	switch {
	case c.Different == 0:
		lines = append(lines, all+", identical to the baseline")
	case c.Same == 0:
		lines = append(lines, all+", none identical to the baseline")
	default:
		lines = append(lines, formatCount(uint64(c.Same))+" of "+all+" identical to the baseline")
	}
	if c.speed != nil && !c.slower() {
		lines = append(lines, "Simulator speed: "+c.speed.String())
	}
	return lines
}

// shortCommit is as much of a commit's name as people write, with what is said behind it.
func shortCommit(name string) string {
	hash, rest, _ := strings.Cut(name, ", ")
	return strings.TrimSuffix(hash[:min(len(hash), 12)]+", "+rest, ", ")
}

// heading is that of the table.
func (c *Changes) heading() string {
	return "Changes (tolerance " + formatShare(c.bound) + "; CI: confidence interval; pp: percentage points)"
}

// certainty says how far the judgement can be trusted.
func (c *Changes) certainty() (lines []string) {
	if c.Different == 0 {
		return nil
	}
	if possible := c.possible(); possible != "" {
		lines = append(lines, possible)
	}
	if c.versions != "" {
		return lines
	}
	switch {
	case c.findings != nil, c.Inconclusive:
	case c.judged == 0:
		lines = append(lines, "No metric could be tested.")
	default:
		lines = append(lines, "No statistically significant regression beyond the "+formatShare(c.bound)+" tolerance.")
	}
	if c.judged > 0 {
		lines = append(lines, "Significance: 1% level, Holm-corrected for "+plural(uint64(c.judged), "test", "tests")+". The CIs are uncorrected.")
	}
	return append(lines, c.power())
}

// possible names the unconfirmed losses that do not affect the verdict.
func (c *Changes) possible() string {
	const named = 3
	var runs []string
	var figures []*figure
	for _, run := range c.changed {
		if run.possible != nil {
			runs, figures = append(runs, run.name+": "+listFigures(run.possible, (*figure).String)), append(figures, run.possible...)
		}
	}
	if runs == nil {
		return ""
	}
	text := "POSSIBLE REGRESSION  " + strings.Join(runs[:min(named, len(runs))], "; ")
	if more := len(runs) - named; more > 0 {
		text += "; and " + formatCount(uint64(more)) + " more"
	}
	return text + ". " + c.remedy(figures)
}

// remedy says why the figures' changes are not confirmed, and which runs would settle them.
func (c *Changes) remedy(figures []*figure) string {
	if c.versions != "" {
		return "The versions differ; rerun the baseline with the new version."
	}
	have, want, longer := 0, 0, ""
	for _, f := range figures {
		have, want = max(have, f.seeds), max(want, f.seedsToTell(c.judged))
		if f.few {
			longer = " and longer runs"
		}
	}
	return "Inconclusive with " + plural(uint64(have), "seed", "seeds") + "; rerun both sides with " + unbroken("--seed 1.."+itoa(int64(want))) + longer + "."
}

func listFigures(figures []*figure, text func(*figure) string) string {
	var all []string
	for _, f := range figures {
		all = append(all, text(f))
	}
	return strings.Join(all, ", ")
}

// power says which losses the comparison would find, and what finds smaller ones.
func (c *Changes) power() string {
	least, most := changedRun{loss: math.Inf(1)}, changedRun{}
	for _, run := range c.changed {
		if run.loss < least.loss {
			least = run
		}
		if run.loss > most.loss {
			most = run
		}
	}
	text := "Smallest detectable throughput loss (90% power): "
	switch {
	case least.loss >= 1:
		text = "No throughput loss is detectable with 90% power"
	case len(c.changed) == 1:
		text += formatShare(least.loss)
	case most.loss >= 1:
		text += formatShare(least.loss) + " for " + least.name + "; none is detectable for " + most.name
	default:
		text += formatShare(least.loss) + " for " + least.name + ", up to " + formatShare(most.loss) + " for " + most.name
	}
	if c.Unjudged {
		text += ". Some metrics have no confidence interval with one seed"
	}
	return text + ". To detect smaller losses, use more seeds (" + unbroken("--seed 1..10") + ") or more --requests on both sides."
}
