package changes

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/regress"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
)

// Summary returns Text if that fits one screen, and otherwise as much of Brief as does.
func (v View) Summary() string {
	if text := v.Text(); fits(text, v.Width) {
		return text
	}
	return Fit(v.Width, func(limit int) string {
		return prose.Sections(v.Introduction(), v.Brief(limit), v.paragraphs([]string{v.measuredPower()})+
			v.Style.Faint("All metrics and runs: --details")+"\n")
	})
}

// Fit returns the text for the highest limit at which it fits one screen, or else for a limit of 1. The limit is
// the number of entries that each list of the text may have.
func Fit(width int, text func(limit int) string) string {
	for limit := prose.ScreenLines; ; limit-- {
		if t := text(limit); limit == 1 || fits(t, width) {
			return t
		}
	}
}

// fits reports whether a terminal of width columns, which wraps longer lines, shows text on one screen.
func fits(text string, width int) bool {
	rows := 0
	for line := range strings.Lines(text) {
		rows += 1 + max(0, layout.Width(strings.TrimSuffix(line, "\n"))-1)/max(1, width)
	}
	return rows <= prose.ScreenLines
}

// Introduction returns the lines that say how the two sides differ, and how many runs are identical.
func (v View) Introduction() string { return v.paragraphs(v.introduction()) }

// Brief lists at most limit findings, failures and the largest changes first, and counts the others. It then names
// the changes that do not affect the verdict.
func (v View) Brief(limit int) string {
	v.named = min(3, (limit+2)/3)
	findings := v.describeFindings(v.Findings, v.doubts())
	slices.SortStableFunc(findings, func(a, b findingText) int {
		return cmp.Or(cmp.Compare(urgency[a.kind], urgency[b.kind]), cmp.Compare(largest(b.changes), largest(a.changes)))
	})
	var b strings.Builder
	for i, f := range findings[:min(limit, len(findings))] {
		b.WriteString(v.Wrap(v.briefFinding(f, i == 0)))
		if i == 0 && f.kind == regress.Regressed && limit > len(findings) {
			b.WriteString(v.explanation(findingText{why: f.why}))
		}
		if i == 0 && limit > len(findings)+1 {
			b.WriteString(v.Suggest.Program.Wrap("reproduce: "+f.command, v.Width))
		}
	}
	lines := []string{countFindings(findings[min(limit, len(findings)):])}
	var changes []*regress.Change
	for _, f := range v.Unconfirmed {
		if f.Kind == regress.UnconfirmedLoss {
			changes = append(changes, f.Changes...)
		}
	}
	if changes != nil || v.Inconclusive() && v.OtherModel {
		lines = append(lines, v.remedy(changes))
	}
	lines = append(lines, oneLineEach(v.allMissing())...)
	lines = append(lines, v.loadChanges(v.named)...)
	if limit > 1 || findings == nil {
		lines = append(lines, v.ToleratedLosses(), v.improvements())
	}
	if limit > 1 {
		_, warnings := v.Qualifications().Lines(finding.Warning)
		lines = append(lines, warnings...)
	} else {
		lines = append(lines, strings.Join(v.Qualifications().Footnotes(finding.Warning), " · "))
	}
	return b.String() + v.paragraphs(append(lines, v.noRegression()))
}

// briefFinding returns a finding with the sizes of its changes. Unless all is set, it omits the metrics after the
// first that do not fit on the line.
func (v View) briefFinding(f findingText, all bool) string {
	lead := v.Style.Bad(f.heading()) + "  " + f.run
	text := lead + cmp.Or(f.sized, f.what)
	for n := len(f.changes) - 1; !all && n > 0 && layout.Width(text) > v.Width; n-- {
		text = lead + ": " + listChanges(f.changes[:n], sizedChange) + ", …"
	}
	return text
}

// urgency orders the findings of a summary.
var urgency = map[regress.FindingKind]int{
	regress.NewlyFailed: 0, regress.NoPeak: 1, regress.Weakened: 2, regress.FewerCopies: 3, regress.NewAnomaly: 4,
	regress.BecameUnstable: 5, regress.DifferentWork: 6, regress.SlowerProgram: 7, regress.Regressed: 8, regress.UnconfirmedLoss: 9,
	regress.BiasedSide: 10, regress.Untestable: 11,
}

var findingNouns = map[regress.FindingKind]string{
	regress.NewlyFailed: "failed run", regress.SlowerProgram: "slower executable", regress.Regressed: "smaller regression", regress.UnconfirmedLoss: "inconclusive change",
	regress.NoPeak: "lost peak", regress.DifferentWork: "work difference", regress.BecameUnstable: "unstable configuration",
	regress.BiasedSide: "biased comparison", regress.Weakened: "weaker guarantee", regress.NewAnomaly: "anomalous configuration",
	regress.Untestable: "untestable configuration", regress.FewerCopies: "replica reduction",
}

// countFindings returns a line with the number of omitted findings of each kind, or "". They are sorted by kind.
func countFindings(omitted []findingText) string {
	var counts []string
	for len(omitted) > 0 {
		n := 1
		for n < len(omitted) && omitted[n].kind == omitted[0].kind {
			n++
		}
		counts, omitted = append(counts, units.Plural(n, findingNouns[omitted[0].kind])), omitted[n:]
	}
	if counts == nil {
		return ""
	}
	return "Not shown: " + strings.Join(counts, ", ") + "."
}

// improvements names the significant gains, which the full text shows only in its table.
func (v View) improvements() string {
	runs := v.selected(func(c *regress.ChangedConfiguration) []*regress.Change { return c.Improved })
	if runs == nil {
		return ""
	}
	return v.Style.Good("IMPROVED") + "  " + v.listRuns(runs, sizedChange) + "."
}
