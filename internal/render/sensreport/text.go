package sensreport

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/internal/render/suggest"
	"interleave/txnproto/history"
)

// Detail selects how much of a report is shown, and how it names settings and commands.
type Detail struct {
	Wording message.Renderer // nil names their flags
	Program suggest.Program

	reversals, pairs, listed int
	full                     bool
}

// Brief fits a question on one screen. Full shows every reversal and every alternative without a verdict.
var (
	Brief = Detail{reversals: 8, pairs: 3, listed: 3}
	Full  = Detail{reversals: math.MaxInt, pairs: math.MaxInt, listed: math.MaxInt, full: true}
)

// Text returns the report in lines of at most width columns.
func (r *Report) Text(style layout.Styler, width int, detail Detail) string {
	var b strings.Builder
	wrap := func(text string) {
		if text != "" {
			b.WriteString(prose.Wrap(text, width, "  ") + "\n")
		}
	}
	for i := range r.Questions {
		q := &r.Questions[i]
		wrap(r.Heading(q))
		for _, s := range r.Sections(q, detail) {
			wrap(s.Text)
			if b.WriteString("\n"); s.Table != nil {
				b.WriteString(indented(s.Table).Text(width) + "\n")
			}
		}
		for _, line := range q.Findings(detail) {
			wrap(line)
		}
		b.WriteString(ReproductionAdvice + "\n" + prose.WrapCommand(detail.Program.Command(q.Command), width))
		if i < len(r.Questions)-1 {
			b.WriteString("\n")
		}
	}
	for _, f := range r.Failures[:min(len(r.Failures), detail.listed)] {
		b.WriteString(style.Bad("FAILED") + " a check, with the verdict " + f.Verdict + ":\n" + prose.WrapCommand(detail.Program.Command(f.Command), width))
	}
	if detail.full {
		for _, note := range r.Notes() {
			wrap(note)
		}
	} else {
		b.WriteString(style.Faint(r.Effort()+"    More: --details") + "\n")
	}
	return b.String()
}

// ReproductionAdvice introduces the command of a question.
const ReproductionAdvice = "To reproduce an alternative, add its flags to:"

// Heading states the ranking of a question.
func (r *Report) Heading(q *Question) string {
	text := prose.Capitalized(r.Title)
	if r.Title[0] == 'p' && r.Title[1] <= '9' { // p99
		text = r.Title
	}
	if q.Scenario != "" {
		text += " with " + q.Scenario
	}
	text += ":"
	for i, row := range q.Ranking {
		value := cmp.Or(row.Unranked, r.Format(row.Value.Mean))
		if row.Weaker {
			value += " (" + row.Isolation + ")"
		}
		text += " " + prose.Unbroken(row.Protocol+row.Qualifier+" "+value)
		switch {
		case i == len(q.Ranking)-1:
		case row.LeadsNext:
			text += ", ahead of"
		case !q.Ranking[i+1].ranked():
			text += ";"
		default:
			text += ", level with"
		}
	}
	return text
}

// ranked reports whether the row takes part in the ranking.
func (r *Row) ranked() bool { return r.Unranked == "" && r.Isolation != history.NoLevel.String() }

// HasMargin reports whether Margin is a ratio of two values. It is not if one of the two leading protocols is unstable,
// or has no valid value for another reason.
func (q *Question) HasMargin() bool {
	return !slices.ContainsFunc(q.Ranking, func(r Row) bool { return (r.Protocol == q.First || r.Protocol == q.Second) && r.Unranked != "" })
}

// render returns the Flags or the Refusal of an alternative in the wording of detail.
func (q *Question) render(text string, detail Detail) string {
	return detail.Wording.Render(q.Messages.Lookup(text))
}

func (q *Question) count(statuses ...Status) (n int) {
	for _, a := range q.Alternatives {
		if slices.Contains(statuses, a.Status) {
			n++
		}
	}
	return n
}

func (q *Question) countTried() int { return q.count(Holds, Reverses, Undecided, NoLead) }

// Conclusion says whether the ranking of a question holds.
func (r *Report) Conclusion(q *Question) string {
	tried, reversing := q.countTried(), q.count(Reverses)
	all := units.Plural(tried, "alternative")
	switch {
	case tried == 0:
		return "No alternative could be tried."
	case q.Second == "" && len(r.EffectTable(q, Brief).Rows) == 0:
		return "None of " + all + " moves it significantly."
	case q.Second == "":
		return "Of " + all + ", these move it most:"
	case q.Leads == 0:
		return "No protocol has a significant lead, so there is no ranking to reverse."
	case q.count(Holds) == 1 && tried == 1:
		return "The ranking holds under the one alternative."
	case q.count(Holds) == 0 && reversing == 0:
		return "No reversal, but the ranking is undecided under every alternative."
	case reversing == 0 && q.count(Undecided) == 0:
		return "The ranking holds under all " + all + "."
	case reversing == 0:
		return fmt.Sprintf("No reversal: the ranking holds under %d of %s, and is undecided under %d.", q.count(Holds), all, q.count(Undecided))
	}
	firstPlace := map[string]bool{}
	for _, x := range r.ReversalsOf(q) {
		if x.FirstPlace {
			firstPlace[x.Flags] = true
		}
	}
	count := "none"
	if len(firstPlace) > 0 {
		count = strconv.Itoa(len(firstPlace))
	}
	return fmt.Sprintf("The ranking changes under %d of %s, and first place under %s.", reversing, all, count)
}

// groupBy groups reversals by a key, in the order of its first occurrence.
func groupBy[K comparable](all []Reversal, key func(Reversal) K) (groups [][]Reversal) {
	for _, x := range all {
		at := slices.IndexFunc(groups, func(g []Reversal) bool { return key(g[0]) == key(x) })
		if at < 0 {
			at, groups = len(groups), append(groups, nil)
		}
		groups[at] = append(groups[at], x)
	}
	return groups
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

// ReversalTable lists the reversals of a question by pair of protocols.
func (r *Report) ReversalTable(q *Question, detail Detail) *layout.Table {
	t := &layout.Table{Heads: []string{"alternative", "lead", "reverses at", "loser's main overhead"}, Names: 1, Prose: 1}
	all := groupBy(r.ReversalsOf(q), func(x Reversal) [2]string { return [2]string{x.Winner, x.Loser} })
	groups := all[:min(len(all), detail.pairs)]
	var sizes []int
	for _, g := range groups {
		sizes = append(sizes, len(g))
	}
	for i, shown := range shareRows(sizes, detail.reversals) {
		g := groups[i]
		title := g[0].Winner + " overtakes " + g[0].Loser
		if shown < len(g) {
			title += fmt.Sprintf(" (%d of %d alternatives)", shown, len(g))
		}
		t.Add(title)
		for _, x := range g[:shown] {
			t.Add(q.render(x.Flags, detail), x.leadText(), x.Threshold.String(), x.Cause())
		}
	}
	if more := len(all) - len(groups); more > 0 {
		t.Add("and reversals of " + units.Plural(more, "more pair"))
	}
	return t
}

// indented indents the rows of a table under their titles, and wraps the flags in its first column. It does not change
// a table without titles.
func indented(t *layout.Table) *layout.Table {
	const flagsWidth = 34 // leaves room for the other columns
	if len(t.Rows[0]) > 1 {
		return t
	}
	out := &layout.Table{Heads: t.Heads, Names: t.Names, Prose: t.Prose}
	for _, row := range t.Rows {
		if len(row) > 1 {
			lines := layout.Fill("  ", "    ", strings.Split(unbrokenFlags(row[0]), " "), flagsWidth)
			for _, line := range lines[:len(lines)-1] {
				out.Add(line)
			}
			row = append(lines[len(lines)-1:], row[1:]...)
		}
		out.Add(row...)
	}
	return out
}

// unbrokenFlags keeps each flag on one line with its value.
func unbrokenFlags(flags string) string {
	return strings.ReplaceAll(prose.Unbroken(flags), layout.NoBreak+"--", " --")
}

// leadText returns the lead, or a dash if the loser is not ranked.
func (x *Reversal) leadText() string {
	if x.Collapse != "" {
		return "–"
	}
	return x.Lead.String()
}

// Cause says why the loser falls behind.
func (x *Reversal) Cause() string {
	if x.Collapse != "" || x.Overhead == nil {
		return x.Collapse
	}
	return x.Overhead.Component + " " + units.Share(math.Round(100*x.Overhead.Share)/100)
}

// String returns the estimate, or else the range, or "" for nil.
func (t *Threshold) String() string {
	switch {
	case t == nil:
		return ""
	case t.Estimate != "":
		return "≈ " + t.Estimate
	default:
		return t.From + " to " + t.To
	}
}

// String returns the ratio as a factor.
func (x Ratio) String() string {
	switch {
	case x.Value >= MaxRatio:
		return "≥" + strconv.Itoa(MaxRatio) + "×"
	case x.Value <= 1.0/MaxRatio:
		return "≤0.01×"
	case x.Value >= 10:
		return fmt.Sprintf("%.0f×", x.Value)
	default:
		return fmt.Sprintf("%.2f×", x.Value)
	}
}

// LargestEffects returns the single alternatives that change the margin significantly, the largest change first.
func (q *Question) LargestEffects() []Alternative {
	const smallestShift = 1.05 // a smaller one may come from the short runs of the screening
	all := slices.DeleteFunc(slices.Clone(q.Alternatives), func(a Alternative) bool {
		return a.Combined || a.Margin == nil || a.Margin.Low <= q.Margin.High && a.Margin.High >= q.Margin.Low || q.Shift(&a) < smallestShift
	})
	slices.SortStableFunc(all, func(a, b Alternative) int { return cmp.Compare(q.Shift(&b), q.Shift(&a)) })
	return all
}

// Label returns a protocol's name with its qualifier.
func (q *Question) Label(protocol string) string {
	if i := slices.IndexFunc(q.Ranking, func(r Row) bool { return r.Protocol == protocol }); i >= 0 {
		return protocol + q.Ranking[i].Qualifier
	}
	return protocol
}

// Shift returns the factor, at least 1, by which an alternative changes the margin. REQUIRES: it has a margin.
func (q *Question) Shift(a *Alternative) float64 {
	return max(a.Margin.Value/q.Margin.Value, q.Margin.Value/a.Margin.Value)
}

// EffectTable lists the alternatives that move the metric of a single protocol most. It is empty for several.
func (r *Report) EffectTable(q *Question, detail Detail) *layout.Table {
	const moreThanReversals = 4 // the table has no titles
	t := &layout.Table{Heads: []string{"alternative", r.Title, "change"}, Names: 1}
	if q.Second != "" {
		return t
	}
	for i, a := range q.LargestEffects() {
		if i-moreThanReversals < detail.reversals && (detail.full || a.Margin.Seeds == q.Margin.Seeds) { // the others are estimates
			change := "–"
			if q.HasMargin() && a.Reason == "" {
				change = a.Margin.asChange()
			}
			t.Add(q.render(a.Flags, detail), cmp.Or(a.Reason, r.Format(a.Result)), change)
		}
	}
	return t
}

func (x Ratio) asChange() string {
	if x.Value >= 1 {
		return x.String() + " better"
	}
	return Ratio{Value: 1 / x.Value}.String() + " worse"
}

// Findings returns sentences on the margin, on the alternatives without a verdict, and on what did not vary.
func (q *Question) Findings(detail Detail) []string {
	lines := q.only(false).alternativeFindings(detail)
	for _, line := range q.only(true).alternativeFindings(detail) {
		lines = append(lines, "Design choices. "+line)
	}
	if q.Fixed != nil {
		lines = append(lines, "Kept fixed because you gave them: "+strings.Join(q.Fixed, ", "))
	}
	if q.OmittedDesignChoices > 0 {
		lines = append(lines, "Not tried: "+units.Plural(q.OmittedDesignChoices, "design choice")+", such as a protocol's parameters"+
			detail.Wording.Render(message.CommandLineOnly(" (add --design-choices)")))
	}
	if slices.ContainsFunc(q.Ranking, func(r Row) bool { return r.Asynchronous }) {
		lines = append(lines, label.AsyncNote)
	}
	return lines
}

// alternativeFindings returns sentences on the margin, and on the alternatives without a verdict.
func (q *Question) alternativeFindings(detail Detail) (lines []string) {
	add := func(title string, items []string) {
		if more := len(items) - detail.listed; more > 0 {
			items = append(items[:detail.listed], "and "+strconv.Itoa(more)+" more")
		}
		if len(items) > 0 {
			lines = append(lines, title+": "+strings.Join(items, "; "))
		}
	}
	var largest []string
	for _, a := range q.LargestEffects() {
		if q.Second != "" && (a.Margin.Value >= 1 || q.Leads == 0) && q.Tie == nil && q.HasMargin() {
			largest = append(largest, prose.Unbroken(q.render(a.Flags, detail)+" ("+cmp.Or(a.Unranked, a.Margin.String())+")"))
		}
	}
	add(fmt.Sprintf("The margin %s/%s (%v) moves most with", q.First, q.Second, q.Margin), largest)

	// In full, each reason has a line.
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
	unbroken := func(a Alternative) string { return unbrokenFlags(q.render(a.Flags, detail)) }
	margin := func(a Alternative) float64 { return cmp.Or(a.Margin, &q.Margin).Value }
	for _, a := range slices.SortedStableFunc(slices.Values(q.Alternatives), func(a, b Alternative) int { return cmp.Compare(margin(a), margin(b)) }) {
		if a.Status == Undecided {
			list("Undecided", a.Reason, unbroken(a))
		}
	}
	for _, a := range q.Alternatives {
		switch {
		case a.Skipped == nil || a.Combined:
		case len(a.Skipped) == len(q.Ranking):
			list("Not possible", q.render(a.Refusal, detail), unbroken(a))
		default:
			list("Not possible", q.render(a.Refusal, detail), unbroken(a)+" with "+prose.JoinAnd(a.Skipped))
		}
	}
	for _, title := range titles {
		add(title, items[title])
	}
	return lines
}

// Effort says how many runs were executed, and by what.
func (r *Report) Effort() string {
	text := units.Quantity(uint64(r.RunCount), "run", "runs")
	if r.ModelRuns > 0 {
		text += " (" + units.Count(uint64(r.RunCount-r.ModelRuns)) + " on hashicorp/raft, the rest on its model)"
	}
	return text
}

// Notes returns sentences on the protocols' own settings and on the method.
func (r *Report) Notes() (notes []string) {
	for _, row := range r.Questions[0].Ranking {
		if row.OwnSettings != nil {
			notes = append(notes, row.Protocol+" runs with "+strings.Join(row.OwnSettings, ", ")+".")
		}
	}
	return append(notes,
		"A reversal, or a lead that breaks a tie, is significant on fresh seeds, at 5% with a Bonferroni correction for the number of alternatives. "+
			"Other margins and the values at which an order reverses are estimates from short runs.",
		r.Effort()+".")
}
