// Package tunetext words a tunereport.Report for the terminal, the charts, the HTML report and the web UI.
package tunetext

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
)

// Title states the optimization problem: the objective and its constraints.
func Title(r *tunereport.Report) string {
	title := "Minimize " + r.Objective
	if r.Metrics[0].Maximize {
		title = "Maximize " + r.Objective
	}
	if len(r.Constraints) > 0 {
		title += " subject to " + strings.Join(r.Constraints, " and ")
	}
	return title
}

// Text returns the report in lines of at most width columns.
func Text(r *tunereport.Report, style layout.Styler, width int, program suggest.Program) string {
	w := writer{Report: r, terminal: true}
	a := w.answer()
	a.Tables[0].Remove("chosen settings") // Their tables follow directly.
	var parts []answer.Part
	for _, group := range r.Scenarios() {
		parts = append(parts, w.parts(group)...)
	}
	parts = slices.Concat(parts, Failures(r, style), []answer.Part{{Texts: Notes(r)}})
	return prose.Wrap(Title(r), width, "") + "\n" + a.Text(parts, style, width, program)
}

// Parts returns the constraints, the effects and the command of each search of a scenario.
func Parts(r *tunereport.Report, group []*tunereport.Best) []answer.Part {
	return writer{Report: r}.parts(group)
}

func (w writer) parts(group []*tunereport.Best) (all []answer.Part) {
	if len(group) < len(w.Best) { // The answer has the recommendation of a single scenario.
		all = []answer.Part{{Heading: group[0].Scenario, Texts: []string{w.recommendation(group)}}}
	}
	// The recommended search comes first, so that its command is the first that a reader finds.
	recommended := w.RecommendationIn(group[0].Scenario).Protocol
	if at := slices.IndexFunc(group, func(b *tunereport.Best) bool { return b.Label() == recommended }); at > 0 {
		group = slices.Concat(group[at:at+1], group[:at], group[at+1:])
	}
	for _, b := range group {
		all = append(all, answer.Part{Heading: w.name(Name(b)) + ": " + effort(b), Texts: constraints(w.Report, b), Table: effects(w.Report, b), Command: b.Command})
	}
	return all
}

// Unmarked returns the caveats of a scenario's searches, except those that Name marks. Its asterisk does not tell two
// weak isolation levels apart, which matters if no protocol is serializable, because one of them then leads.
func Unmarked(r *tunereport.Report, group []*tunereport.Best) finding.Caveats {
	all := r.CaveatsIn(group[0].Scenario)
	if slices.ContainsFunc(group, (*tunereport.Best).Serializable) {
		return all.Without(finding.Weaker)
	}
	return all
}

// caveats returns those that go with the rows of a scenario. They leave out the reasons for a
// rejection, which remarks gives, and asynchronous replication, which has a note of its own.
func caveats(r *tunereport.Report, group []*tunereport.Best) finding.Caveats {
	all := Unmarked(r, group).Without(finding.Failed, finding.Unstable, finding.Undefined, finding.Async)
	if slices.ContainsFunc(group, func(b *tunereport.Best) bool { return b.Default.TooShort || b.ChoiceIsUnproven() }) {
		all = all.Without(finding.TooShort)
	}
	return all
}

// repeatWith introduces advice. It names the command, because simulate report prints the advice too.
const repeatWith = "repeat simulate tune with"

var statusTexts = map[tunereport.Status]string{
	tunereport.Improved:       "improved",
	tunereport.Feasible:       "now feasible",
	tunereport.NotSignificant: "not significant",
	tunereport.Unchanged:      "default kept",
	tunereport.Inconclusive:   "inconclusive",
	tunereport.Infeasible:     "infeasible",
	tunereport.Unstable:       "rejected",
}

var detailTexts = map[tunereport.Detail]string{
	tunereport.TooLittleData: "too little data",
	tunereport.Stabilized:    "now stable",
	tunereport.DefaultMisses: "meets the bounds",
}

var reasonTexts = map[tunereport.Reason]string{
	tunereport.Tie:       "negligible",
	tunereport.OtherWork: "not comparable",
	tunereport.Untested:  "not tested",
	tunereport.Withheld:  "not valid",
	tunereport.TradeOff:  "trade-off",
}

// Value formats the metric's value in a configuration, or says why it has none.
func Value(m *tunereport.Metric, c *tunereport.Configuration) string {
	if c.TooShort {
		return "too short"
	}
	if c.Rejected != "" {
		return "rejected"
	}
	return interval(m, c.Metrics[m.Name], "%")
}

// interval formats a non-negative mean with its half-width, if it has one. unit follows the mean of a share, whose
// half-width is always in percentage points.
func interval(m *tunereport.Metric, i stats.Interval, unit string) string {
	switch {
	case m.Unit == tunereport.Share && i.Half < 0:
		return prose.Unbroken(mean(m, i.Mean) + cmp.Or(unit, " pp"))
	case m.Unit == tunereport.Share:
		return prose.Unbroken(mean(m, i.Mean) + unit + " ± " + mean(m, i.Half) + " pp")
	case i.Half < 0:
		return prose.Unbroken(m.Format(i.Mean))
	default:
		return prose.Unbroken(mean(m, i.Mean) + " ± " + m.Format(i.Half))
	}
}

// mean formats a non-negative mean. It omits the unit of a rate or a share, which follows the half-width.
func mean(m *tunereport.Metric, v float64) string {
	switch m.Unit {
	case tunereport.Share:
		return fmt.Sprintf("%.2f", 100*v)
	case tunereport.Rate:
		return units.Rate(v)
	default:
		return m.Format(v)
	}
}

// Difference formats a difference with its sign. A difference of shares is in percentage points.
func Difference(m *tunereport.Metric, i stats.Interval) string {
	return units.Signed(i.Mean, interval(m, stats.Interval{Mean: math.Abs(i.Mean), Half: i.Half}, ""))
}

// MeanDifference is Difference without the half-width.
func MeanDifference(m *tunereport.Metric, i stats.Interval) string {
	return units.Signed(i.Mean, prose.Unbroken(mean(m, math.Abs(i.Mean))))
}

// effort says how many configurations and runs the search tried, and how many configurations it rejected and
// why.
func effort(b *tunereport.Best) string {
	if len(b.Varied) == 0 {
		return "no setting is left to vary"
	}
	reasons, rejected := map[string]bool{}, 0
	for _, p := range b.Explored {
		if p.Rejected != "" {
			reasons[p.Rejected] = true
			rejected++
		}
	}
	text := units.Plural(len(b.Explored), "configuration") + " in " + units.Plural(b.Runs, "run")
	if rejected > 0 {
		text += fmt.Sprintf("; %d rejected (%s)", rejected, strings.Join(slices.Sorted(maps.Keys(reasons)), ", "))
	}
	return text
}

// Failures has a heading and a command for each search in which a run failed a check.
func Failures(r *tunereport.Report, style layout.Styler) (all []answer.Part) {
	for _, b := range r.Best {
		if len(b.Failures) > 0 {
			text := fmt.Sprintf("%s %s: %s failed a correctness check, the first with the verdict %s:",
				style.Bad("FAILED"), b.Label(), units.Plural(len(b.Failures), "run"), b.Failures[0].Verdict)
			all = append(all, answer.Part{Heading: text, Command: b.Failures[0].Command})
		}
	}
	return all
}

// remarks explains the status of a search, and says what its choice costs.
func remarks(r *tunereport.Report, b *tunereport.Best, wording message.Renderer) (lines []string) {
	add := func(format string, args ...any) { lines = append(lines, wording.Sprintf(format, args...)) }
	repeat := message.Sprintf("repeat %v with a larger %v", message.Either(message.Text("simulate tune"), message.Text("the search")), message.Option("budget"))
	lengthen := message.Sprintf("raise %v", message.Setting("requests"))
	if b.Advice != nil {
		lengthen = b.Advice.Advise(repeatWith)
	}
	switch {
	case b.Tuned.TooShort:
		add("The runs are too short to show that any configuration is stable; %v.", lengthen)
	case b.Status == tunereport.Unstable:
		add("No configuration was confirmed on fresh seeds. The command shows one that is rejected: %s.", b.Tuned.Rejected)
	case b.Status == tunereport.Infeasible && r.RecommendationIn(b.Scenario).Protocol != "": // Its row says enough.
	case b.Status == tunereport.Infeasible:
		add("No configuration was found that meets the constraints. The closest is shown.")
	case b.Status == tunereport.Inconclusive:
		add("The constraints were not confirmed on fresh seeds; %v.", repeat)
	case b.Discarded != nil && b.Discarded.TooShort:
		add("The search chose %s, but its runs are too short to show whether it is stable; %v.", b.Discarded.Settings, lengthen)
	case b.Discarded != nil && whyDiscarded(r, b) != "":
		add("The search chose %s, which %s.", b.Discarded.Settings, whyDiscarded(r, b))
	}
	switch {
	case b.Default.TooShort && !b.Tuned.TooShort:
		add("The runs are too short to show whether the default is stable, so it may be better; %v.", lengthen)
	case b.Default.ClearlyRejected() && b.Tuned.Settings != "":
		add("The default is rejected: %s.", b.Default.Rejected)
	}
	if b.Unproven != "" {
		add("%s may be better, but its runs are too short to show whether it is stable; %v.", b.Unproven, lengthen)
	}
	for _, m := range r.Metrics {
		if b.Status.Acceptable() && slices.Contains(b.Worsened, m.Name) {
			add("The %s worsens from %s to %s.", m.Title, m.Format(b.Default.Metrics[m.Name].Mean), m.Format(b.Tuned.Metrics[m.Name].Mean))
		}
	}
	return lines
}

// constraints gives the outcome of each constraint.
func constraints(r *tunereport.Report, b *tunereport.Best) (lines []string) {
	for i, c := range b.Tuned.Checks {
		line := c.Constraint + ": " + checkText(r, c)
		if c.Met && i < len(b.Default.Checks) && !b.Default.Checks[i].Met {
			line += ". Default: " + checkText(r, b.Default.Checks[i])
		}
		lines = append(lines, line)
	}
	return lines
}

func checkText(r *tunereport.Report, c tunereport.Check) string {
	outcome := map[bool]string{true: "met", false: "missed"}[c.Met]
	if !c.Significant {
		outcome += ", within the noise"
	}
	format := units.Percent
	if m := r.MetricOf(c); m != nil {
		format = m.Format
	}
	return fmt.Sprintf("%s (%s, bound %s)", outcome, format(c.Value), format(c.Bound))
}

// whyDiscarded explains why the configuration that the search chose was discarded after it was measured on fresh
// seeds. It returns "" if that configuration merely gained nothing.
func whyDiscarded(r *tunereport.Report, b *tunereport.Best) string {
	if b.Discarded.Rejected != "" {
		return "was rejected on fresh seeds: " + b.Discarded.Rejected
	}
	for _, c := range b.Discarded.Checks {
		if !c.Met {
			return "was not confirmed on fresh seeds: " + c.Constraint + " was " + checkText(r, c)
		}
	}
	return ""
}

// EffectSeeds says how many seeds the effects of the searches use, as in "2 to 5 seeds". That can be less than
// Best.Seeds in a report before release 0.13. It is empty if none was measured.
func EffectSeeds(searches []*tunereport.Best) string {
	var seeds []int
	for _, b := range searches {
		for _, e := range b.Effects {
			if e.Seeds > 0 {
				seeds = append(seeds, e.Seeds)
			}
		}
	}
	switch {
	case seeds == nil:
		return ""
	case slices.Min(seeds) == slices.Max(seeds):
		return units.Plural(seeds[0], "seed")
	default:
		return fmt.Sprintf("%d to %d seeds", slices.Min(seeds), slices.Max(seeds))
	}
}

// effects tabulates the effect of each tuned setting on the first two metrics.
func effects(r *tunereport.Report, b *tunereport.Best) layout.Table {
	metrics := r.Metrics[:2]
	if len(b.Effects) == 1 && b.Change != nil { // Its effect on the objective is the change in the Answer.
		metrics = metrics[1:]
	}
	t := layout.Table{Heads: []string{"setting", "default", "tuned"}, Names: 1}
	for _, m := range metrics {
		t.Heads = append(t.Heads, m.Name+" effect")
	}
	for _, e := range b.Effects {
		row := []string{e.Setting, e.Default, e.Tuned}
		for _, m := range metrics {
			row = append(row, EffectText(&m, &e))
		}
		t.Add(row...)
	}
	return t
}

// EffectText formats the change of the metric that a setting causes, in parentheses unless it is significant.
func EffectText(m *tunereport.Metric, e *tunereport.Effect) string {
	change, measured := e.Corrected[m.Name]
	switch {
	case e.RejectedWithout != "":
		return "required"
	case !measured:
		return "–"
	case e.OtherWork:
		return reasonTexts[tunereport.OtherWork]
	case e.Significant(m):
		return Difference(m, change)
	default:
		return "(" + Difference(m, change) + ")"
	}
}

// Notes says how the values were measured.
func Notes(r *tunereport.Report) []string {
	notes := []string{fmt.Sprintf("Default and tuned: means over %d fresh seeds with 95%% confidence intervals; each command reproduces the tuned values. Changes and effects are paired by seed", r.Best[0].Seeds)}
	if len(r.Best) > 1 {
		notes[0] += fmt.Sprintf(" and corrected for %d searches", len(r.Best))
	}
	notes[0] += "."
	add := func(applies bool, note string) {
		if applies && !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	seeds := EffectSeeds(slices.Concat(r.Scenarios()...))
	add(seeds != "", "Effect: tuned, minus tuned with that one setting at its default, over "+seeds+"; in brackets if not significant.")
	var library, all int
	for i := range r.Best {
		library, all = library+r.Best[i].LibraryRuns, all+r.Best[i].Runs
	}
	add(0 < library && library < all, fmt.Sprintf("Replication: hashicorp/raft executed %d of %d runs, its exact model the others.", library, all))
	for i := range r.Best {
		b := &r.Best[i]
		add(slices.ContainsFunc(b.Effects, func(e tunereport.Effect) bool { return e.RejectedWithout != "" }), "required: the configuration is rejected without that setting.")
		add(slices.ContainsFunc(b.Effects, func(e tunereport.Effect) bool { return e.Seeds == 0 }), "An effect of – was not measured: the budget ran out, or that setting cannot be reset alone.")
		add(b.Replication == "quorum", "Replication: the quorum model, without a replay on hashicorp/raft.")
		add(b.Replication != b.SearchReplication && b.LibraryRuns == 0, "Replication: searched on "+b.SearchReplication+", measured on "+b.Replication+".")
		add(b.OwnSettings != nil, b.Label()+" runs with "+strings.Join(b.OwnSettings, ", ")+".")
	}
	return notes
}

// Name returns Label followed by Qualifier, with an asterisk if the protocol is weaker than serializable.
func Name(b *tunereport.Best) string {
	if b.Serializable() {
		return b.Label() + b.Qualifier
	}
	if b.UpperBound() {
		return b.Label() + b.Qualifier + " (no isolation) *"
	}
	return b.Label() + b.Qualifier + " *"
}
