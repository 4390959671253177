// Package senstext words a sensreport.Report for the terminal, the charts, the HTML report and the web UI.
package senstext

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/shell"
	"interleave/internal/base/units"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/render/answer"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
)

// Detail selects how much of a report is shown, and how it names settings and commands.
type Detail struct {
	Wording message.Renderer // nil names their flags
	Program suggest.Program

	reversals, pairs, listed int
	full, terminal           bool
}

// Brief shows the most important reversals. Full shows every reversal and every alternative without a verdict.
var (
	Brief = Detail{reversals: 8, pairs: 3, listed: 3}
	Full  = Detail{reversals: math.MaxInt, pairs: math.MaxInt, listed: math.MaxInt, full: true}
)

// name returns a protocol as a flag has it or, beside charts, as they have it.
func (d Detail) name(protocol string) string {
	if d.terminal {
		return protocol
	}
	return label.Series(protocol)
}

// names is like name, for a list in a sentence.
func (d Detail) names(protocols []string) string {
	var all []string
	for _, p := range protocols {
		all = append(all, d.name(p))
	}
	return prose.JoinAnd(all)
}

// Text returns the report in lines of at most width columns.
func Text(r *sensreport.Report, style layout.Styler, width int, detail Detail) string {
	detail.terminal = true
	var parts []answer.Part
	for i := range r.Questions {
		parts = append(parts, Parts(r, &r.Questions[i], detail)...)
	}
	parts = append(parts, Failures(r, style)[:min(len(r.Failures), detail.listed)]...)
	footer := style.Faint(effort(r)+"    More: --details") + "\n"
	if detail.full {
		parts, footer = append(parts, answer.Part{Texts: Notes(r)}), ""
	}
	return answerIn(r, detail).Text(parts, style, width, detail.Program) + footer
}

// Failures has a heading and a command for each run that failed a check.
func Failures(r *sensreport.Report, style layout.Styler) (all []answer.Part) {
	for _, f := range r.Failures {
		all = append(all, answer.Part{Heading: style.Bad("FAILED") + " a check, with the verdict " + f.Verdict + ":", Command: f.Command})
	}
	return all
}

// renderFlags returns the flags of an assumption in the wording of detail. The user can paste those of the command line.
func renderFlags(a sensreport.Assumption, detail Detail) string {
	if detail.Wording == nil {
		return shell.Requote(a.Flags)
	}
	return detail.Wording.Render(message.Restore(a.Flags, a.FlagsMessage))
}

// conclusion says whether the ranking of a question holds.
func conclusion(r *sensreport.Report, q *sensreport.Question, detail Detail) string {
	all := units.Plural(q.CountTried(), "alternative")
	switch q.Outcome() {
	case sensreport.NothingTried:
		return "No alternative could be tried."
	case sensreport.Unmoved:
		return "None of " + all + " moves the " + r.Title + " significantly."
	case sensreport.Moved:
		return fmt.Sprintf("Of %s, %s moves the %s of `%s` most.", all, renderFlags(q.MainEffects()[0].Assumption, detail), r.Title, detail.name(q.First))
	case sensreport.NoRanking:
		return "No protocol has a significant lead, so there is no ranking to reverse."
	case sensreport.Untested:
		if q.Second == "" {
			return fmt.Sprintf("No effect is confirmed, but %d of %s could not be tested.", len(q.Untested()), all)
		}
		return fmt.Sprintf("No reversal is confirmed, but %d of %s could not be tested.", len(q.Untested()), all)
	case sensreport.AllUndecided:
		return "No reversal, but the ranking is undecided under every alternative."
	case sensreport.Robust:
		if q.CountTried() == 1 {
			return "The ranking holds under the one alternative."
		}
		return "The ranking holds under all " + all + "."
	case sensreport.PartlyUndecided:
		return fmt.Sprintf("No reversal: the ranking holds under %d of %s, and is undecided under %d.", q.Count(sensreport.Holds), all, q.Count(sensreport.Undecided))
	case sensreport.Reversed:
		count := "none"
		if n := r.CountNewLeaders(q); n > 0 {
			count = strconv.Itoa(n)
		} else if q.Ranking[0].LeadsNext {
			return fmt.Sprintf("The ranking changes under %d of %s, but `%s` is never overtaken.", q.Count(sensreport.Reverses), all, detail.name(q.First))
		}
		return fmt.Sprintf("The ranking changes under %d of %s, and first place under %s.", q.Count(sensreport.Reverses), all, count)
	default:
		panic("senstext: unknown outcome")
	}
}

// shareRows divides a number of rows evenly among groups of the given sizes, as far as they can use them.
func shareRows(sizes []int, rows int) []int {
	shown := make([]int, len(sizes))
	for added := true; added; {
		added = false
		for i, size := range sizes {
			if rows > 0 && shown[i] < size {
				shown[i], rows, added = shown[i]+1, rows-1, true
			}
		}
	}
	return shown
}

// reversalTable lists the reversals of a question by pair of protocols.
func reversalTable(r *sensreport.Report, q *sensreport.Question, detail Detail) layout.Table {
	t := layout.Table{Heads: []string{"alternative", "lead", "reverses at", "loser's main overhead"}, Names: 1, Prose: 1}
	all := r.ReversalsByPair(q)
	groups := all[:min(len(all), detail.pairs)]
	var sizes []int
	for _, g := range groups {
		sizes = append(sizes, len(g))
	}
	for i, shown := range shareRows(sizes, detail.reversals) {
		g := groups[i]
		title := detail.name(g[0].Winner) + " overtakes " + detail.name(g[0].Loser)
		if shown < len(g) {
			title += fmt.Sprintf(" (%d of %d alternatives)", shown, len(g))
		}
		t.Add(title)
		for _, x := range g[:shown] {
			detail.addAlternative(&t, renderFlags(x.Assumption, detail), leadText(x), thresholdText(x.Threshold), cause(x))
		}
	}
	if more := len(all) - len(groups); more > 0 {
		t.Add("and reversals of " + units.Plural(more, "more pair"))
	}
	return t
}

// addAlternative adds a row below a title. In the terminal, it indents the row and wraps the flags.
func (d Detail) addAlternative(t *layout.Table, flags string, cells ...string) {
	const flagsWidth = 34 // leaves room for the other columns
	if d.terminal {
		lines := layout.Fill("  ", "    ", strings.Split(unbrokenFlags(flags), " "), flagsWidth)
		for _, line := range lines[:len(lines)-1] {
			t.Add(line)
		}
		flags = lines[len(lines)-1]
	}
	t.Add(append([]string{flags}, cells...)...)
}

// unbrokenFlags keeps each flag on one line with its value.
func unbrokenFlags(flags string) string {
	return strings.ReplaceAll(prose.Unbroken(flags), layout.NoBreak+"--", " --")
}

// leadText returns the lead, or a dash if the loser is not ranked.
func leadText(x sensreport.Reversal) string {
	if x.Collapse != "" {
		return "–"
	}
	return Factor(x.Lead)
}

// cause says why the loser falls behind.
func cause(x sensreport.Reversal) string {
	if x.Collapse != "" || x.Overhead == nil {
		return x.Collapse
	}
	return x.Overhead.Component + " " + units.Share(math.Round(100*x.Overhead.Share)/100)
}

// thresholdText returns the estimate, or else the range, or "" for nil.
func thresholdText(t *sensreport.Threshold) string {
	switch {
	case t == nil:
		return ""
	case t.Estimate != "":
		return "≈ " + t.Estimate
	default:
		return t.From + " to " + t.To
	}
}

// Factor returns the ratio as a factor.
func Factor(x sensreport.Ratio) string { return units.Times(x.Value, sensreport.MaxRatio) }

// effectTable lists the alternatives that move the metric of a single protocol most. It is empty for several.
func effectTable(r *sensreport.Report, q *sensreport.Question, detail Detail) layout.Table {
	t := layout.Table{Heads: []string{"alternative", r.Title, "change"}, Names: 1}
	if q.Second != "" {
		return t
	}
	effects := q.MainEffects()
	if detail.full {
		effects = q.LargestEffects()
	}
	for _, a := range effects {
		change := "–"
		if q.HasMargin() && a.Reason == "" {
			change = asChange(*a.Margin)
		}
		t.Add(renderFlags(a.Assumption, detail), cmp.Or(a.Reason, r.Format(a.Result)), change)
	}
	return t
}

func asChange(x sensreport.Ratio) string {
	if x.Value >= 1 {
		return Factor(x) + " better"
	}
	return Factor(sensreport.Ratio{Value: 1 / x.Value}) + " worse"
}

// findings tabulates what moves the margin, the alternatives without a verdict, and what did not vary.
func findingsTable(q *sensreport.Question, detail Detail) layout.Table {
	t := layout.Table{Heads: []string{"outcome", "alternatives"}, Prose: 2, Rows: alternativeFindings(only(q, false), detail)}
	if q.Fixed != nil {
		t.Add("Fixed as given", strings.Join(q.Fixed, ", "))
	}
	if q.OmittedDesignChoices > 0 {
		t.Add("Not tried", units.Plural(q.OmittedDesignChoices, "design choice")+detail.Wording.Render(message.CommandLineOnly(" (add --design-choices)")))
	}
	if rows := alternativeFindings(only(q, true), detail); rows != nil {
		t.Add("Design choices")
		t.Rows = append(t.Rows, rows...)
	}
	return t
}

// alternativeFindings returns the rows on the margin, and on the alternatives without a verdict.
func alternativeFindings(q *sensreport.Question, detail Detail) (rows [][]string) {
	add := func(title string, items []string) {
		if len(items) > 0 {
			rows = append(rows, []string{title, firstOf(items, detail.listed)})
		}
	}
	var largest []string
	for _, a := range q.LargestEffects() {
		if q.Second != "" && (a.Margin.Value >= 1 || q.Leads == 0) && q.Tie == nil && q.HasMargin() {
			largest = append(largest, prose.Unbroken(renderFlags(a.Assumption, detail)+" ("+cmp.Or(a.Unranked, Factor(*a.Margin))+")"))
		}
	}
	if detail.full || q.Count(sensreport.Reverses) == 0 { // Otherwise the reversals are what matters.
		add(fmt.Sprintf("Margin %s/%s (%s) moves", detail.name(q.First), detail.name(q.Second), Factor(q.Margin)), largest)
	}

	// In full, each reason has a row.
	var titles []string
	items := map[string][]string{}
	list := func(title, reason, item string) {
		if detail.full {
			title += " (" + reason + ")"
		}
		if items[title] == nil {
			titles = append(titles, title)
		}
		items[title] = append(items[title], item)
	}
	unbroken := func(a sensreport.Alternative) string { return unbrokenFlags(renderFlags(a.Assumption, detail)) }
	margin := func(a sensreport.Alternative) float64 { return cmp.Or(a.Margin, &q.Margin).Value }
	for _, a := range slices.SortedStableFunc(slices.Values(q.Alternatives), func(a, b sensreport.Alternative) int { return cmp.Compare(margin(a), margin(b)) }) {
		if a.Untested {
			list("Untested", a.Reason, unbroken(a))
		} else if a.Status == sensreport.Undecided {
			list("Undecided", a.Reason, unbroken(a))
		}
	}
	for _, a := range q.Alternatives {
		switch {
		case a.Skipped == nil || a.Combined:
		case len(a.Skipped) == len(q.Ranking):
			list("Not possible", detail.Wording.Render(message.Restore(a.Refusal, a.RefusalMessage)), unbroken(a))
		default:
			list("Not possible", detail.Wording.Render(message.Restore(a.Refusal, a.RefusalMessage)), unbroken(a)+" with "+detail.names(a.Skipped))
		}
	}
	for _, title := range titles {
		add(title, items[title])
	}
	return rows
}

// effort says how many runs were executed, and by what.
func effort(r *sensreport.Report) string {
	text := units.Quantity(uint64(r.RunCount), "run", "runs")
	if r.ModelRuns > 0 {
		text += " (" + units.Count(uint64(r.RunCount-r.ModelRuns)) + " on hashicorp/raft, the rest on its model)"
	}
	return text
}

// Notes returns sentences on the protocols' own settings and on the method.
func Notes(r *sensreport.Report) (notes []string) {
	for _, row := range r.Questions[0].Ranking {
		if row.OwnSettings != nil {
			notes = append(notes, row.Protocol+" runs with "+strings.Join(row.OwnSettings, ", ")+".")
		}
	}
	return append(notes,
		"A reversal, or a lead that breaks a tie, is significant on fresh seeds, at 5% with a Bonferroni correction for the number of alternatives. "+
			"Other margins and the values at which an order reverses are estimates from short runs.",
		effort(r)+".")
}
