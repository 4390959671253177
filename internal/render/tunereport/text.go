package tunereport

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/stats"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
	"interleave/internal/render/suggest"
)

// Title states the optimization problem: the objective and its constraints.
func (r *Report) Title() string {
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
func (r *Report) Text(style layout.Styler, width int, program suggest.Program) string {
	wrap := func(lead, text string) string { return strings.Join(layout.Hang(lead, text, width), "\n") + "\n" }
	out := wrap("", r.Title())
	for _, group := range r.Scenarios() {
		if out += "\n"; group[0].Scenario != "" {
			out += wrap("", group[0].Scenario)
		}
		out += r.Summary(group, style).Text(width)
		if lead := r.Lead(group[0].Scenario); lead != "" {
			out += wrap("", lead)
		}
		for _, b := range group {
			out += "\n" + wrap("", b.Name()+": "+b.Search())
			for _, line := range r.Findings(b) {
				out += wrap("  ", line.String())
			}
			if t := r.Details(b); len(t.Rows) > 0 {
				out += indent(t.Text(width - 2))
			}
			out += prose.WrapCommand(program.Command(b.Command), width)
			for _, f := range b.Failures[:min(1, len(b.Failures))] {
				out += wrap("  ", style.Bad("FAILED")+" "+b.FailureText()) + prose.WrapCommand(program.Command(f.Command), width)
			}
		}
	}
	out += "\n"
	for _, note := range r.Notes() {
		out += wrap("", note)
	}
	return out
}

func indent(text string) string {
	return "  " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n  ") + "\n"
}

var statusTexts = map[Status]string{
	Improved: "improved", Feasible: "now feasible", NotSignificant: "not significant", Unchanged: "default is best",
	Inconclusive: "inconclusive", Infeasible: "infeasible", Unstable: "rejected",
}

// Valid reports whether s is one of the statuses.
func (s Status) Valid() bool { return statusTexts[s] != "" }

// Summary tabulates the objective of the default and the tuned configurations.
func (r *Report) Summary(group []*Best, style layout.Styler) *layout.Table {
	t := &layout.Table{Heads: []string{"protocol", "default", "tuned", "change", "result"}, Names: 1, Prose: 1}
	m := &r.Metrics[0]
	for _, b := range group {
		change, result := "–", statusTexts[b.Status]
		if b.Change != nil && b.Tuned.Settings != "" {
			change = m.Difference(*b.Change)
		}
		switch {
		case b.Status == NotSignificant && b.Default.TooShort, b.Tuned.TooShort:
			result = "too little data"
		case b.Status == Feasible && b.Default.Rejected != "" && !b.Default.TooShort:
			result = "now stable"
		case b.Status == NotSignificant && slices.ContainsFunc(b.Default.Checks, func(c Check) bool { return !c.Met }):
			result = "default may be feasible" // the doubt is about the constraint, and the change may well be significant
		}
		if b.Status == Improved || b.Status == Feasible {
			result = style.Good(result)
		} else if b.Status == Infeasible || b.Status == Unstable {
			result = style.Bad(result)
		}
		t.Add(b.Name(), m.Of(&b.Default), m.Of(&b.Tuned), change, result)
	}
	return t
}

// Of formats the metric's value in a configuration, or says why it has none.
func (m *Metric) Of(c *Configuration) string {
	if c.TooShort {
		return "too short"
	}
	if c.Rejected != "" {
		return "rejected"
	}
	return m.interval(c.Metrics[m.Name], "%")
}

// interval formats a non-negative mean with its half-width. percent is the unit of a share.
func (m *Metric) interval(i stats.Interval, percent string) string {
	half := m.Format(i.Half)
	if m.Unit == Share {
		half = m.mean(i.Half) + percent
	}
	return prose.Unbroken(m.mean(i.Mean) + " ± " + half)
}

// mean formats a non-negative mean. It omits the unit of a rate or a share, which follows the half-width.
func (m *Metric) mean(v float64) string {
	switch m.Unit {
	case Share:
		return fmt.Sprintf("%.2f", 100*v)
	case Rate:
		return units.Rate(v)
	default:
		return m.Format(v)
	}
}

// Difference formats a difference with its sign. A difference of shares is in percentage points.
func (m *Metric) Difference(i stats.Interval) string {
	return units.Signed(i.Mean, m.interval(stats.Interval{Mean: math.Abs(i.Mean), Half: i.Half}, " pp"))
}

// MeanDifference is Difference without the half-width.
func (m *Metric) MeanDifference(i stats.Interval) string {
	return units.Signed(i.Mean, prose.Unbroken(m.mean(math.Abs(i.Mean))))
}

// Lead says which tuned protocol is best in a scenario, or is empty.
func (r *Report) Lead(scenario string) string {
	at := slices.IndexFunc(r.Leads, func(l Lead) bool { return l.Scenario == scenario })
	if at < 0 {
		return ""
	}
	l, m := r.Leads[at], &r.Metrics[0]
	first, second := r.tuned(scenario, l.First), r.tuned(scenario, l.Second)
	x, y := label.FullName(first.Protocol, l.First), label.FullName(second.Protocol, l.Second)
	switch {
	case m.negligible(first.Tuned.Metrics[m.Name].Mean, second.Tuned.Metrics[m.Name].Mean):
		return fmt.Sprintf("After tuning, %s and %s tie.", x, y)
	case !l.Significant:
		return fmt.Sprintf("After tuning, %s and %s do not differ significantly.", x, y)
	default:
		lead := stats.Interval{Mean: math.Abs(l.Difference.Mean), Half: l.Difference.Half}
		return fmt.Sprintf("After tuning, %s leads %s by %s.", x, y, m.interval(lead, " percentage points"))
	}
}

// tuned returns the search with this label in a scenario. It is empty if a damaged report lacks that search.
func (r *Report) tuned(scenario, name string) Best {
	if at := slices.IndexFunc(r.Best, func(b Best) bool { return b.Scenario == scenario && b.Label() == name }); at >= 0 {
		return r.Best[at]
	}
	return Best{}
}

// negligible reports whether two values of the metric would tie in a ranking.
func (m *Metric) negligible(x, y float64) bool {
	if m.Unit == Share {
		return rank.Negligible(metric.Share, x, y)
	}
	return rank.Negligible(metric.Number, x, y)
}

// Search says how many configurations and runs the search tried, and how many configurations it rejected and
// why.
func (b *Best) Search() string {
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

// FailureText describes the runs that failed a check. REQUIRES: b.Failures is not empty.
func (b *Best) FailureText() string {
	return units.Plural(len(b.Failures), "run") + " failed a correctness check, the first with the verdict " + b.Failures[0].Verdict + ":"
}

// Findings explains the status, and gives the outcome of each constraint.
func (r *Report) Findings(b *Best) (lines []message.Message) {
	add := func(format string, args ...any) { lines = append(lines, message.Sprintf(format, args...)) }
	repeat := message.Sprintf("repeat %v with a larger %v", message.Either(message.Text("simulate tune"), message.Text("the search")), message.Option("budget"))
	switch {
	case b.Tuned.TooShort:
		add("The runs are too short to show that any configuration is stable; raise %v.", message.Setting("requests"))
	case b.Status == Unstable:
		add("No configuration was confirmed on fresh seeds. The command shows one that is rejected: %s.", b.Tuned.Rejected)
	case b.Status == Infeasible:
		add("No configuration was found that meets the constraints. The closest follows.")
	case b.Status == Inconclusive:
		add("The constraints were not confirmed on fresh seeds; %v.", repeat)
	case b.Discarded != nil:
		add("The search chose %s, which %s.", b.Discarded.Settings, r.whyDiscarded(b))
	}
	switch {
	case b.Default.TooShort && !b.Tuned.TooShort:
		add("The runs are too short to show whether the default is stable, so it may be better; raise %v.", message.Setting("requests"))
	case b.Default.Rejected != "" && !b.Default.TooShort && b.Tuned.Settings != "":
		add("The default is rejected: %s.", b.Default.Rejected)
	}
	if b.Lost >= 0.01 {
		add("It gives up or turns away %s of the requests, which its latencies leave out.", units.Percent(b.Lost))
	}
	for _, e := range r.EffectsOf(b) {
		m := &r.Metrics[0]
		if c, measured := e.Change[m.Name]; measured && len(r.Constraints) == 0 && math.Abs(c.Mean) > c.Half && (c.Mean < 0) == m.Maximize {
			add("On %s, %s=%s made the objective worse: leave it at %s, or %v.", units.Plural(e.Seeds, "fresh seed"), e.Setting, e.Tuned, e.Default, repeat)
		}
	}
	for i, c := range b.Tuned.Checks {
		line := c.Constraint + ": " + c.outcome()
		if c.Met && i < len(b.Default.Checks) && !b.Default.Checks[i].Met {
			line += ". Default: " + b.Default.Checks[i].outcome()
		}
		add("%s", line)
	}
	if seeds := effectSeeds(b); seeds != nil && seeds[0] < b.Seeds {
		add("The effects use only %d of the %d fresh seeds; for narrower intervals, %v.", seeds[0], b.Seeds, repeat)
	}
	return lines
}

func (c *Check) outcome() string {
	outcome := map[bool]string{true: "met", false: "missed"}[c.Met]
	if !c.Significant {
		outcome += ", within the noise"
	}
	return fmt.Sprintf("%s (%s, bound %s)", outcome, c.Format(c.Value), c.Format(c.Bound))
}

// whyDiscarded explains why the configuration that the search chose was discarded after it was measured on fresh
// seeds. The text claims no significance, because that configuration's objective was not tested against the
// default's.
func (r *Report) whyDiscarded(b *Best) string {
	if b.Discarded.Rejected != "" {
		return "was rejected on fresh seeds: " + b.Discarded.Rejected
	}
	for _, c := range b.Discarded.Checks {
		if !c.Met {
			return "was not confirmed on fresh seeds: " + c.Constraint + " was " + c.outcome()
		}
	}
	return "showed no gain over the default on fresh seeds (" + r.Metrics[0].Of(b.Discarded) + ")"
}

// effectSeeds returns the number of seeds used for each measured effect. That is less than Best.Seeds if the
// budget ran short.
func effectSeeds(searches ...*Best) (seeds []int) {
	for _, b := range searches {
		for _, e := range b.Effects {
			if e.Seeds > 0 {
				seeds = append(seeds, e.Seeds)
			}
		}
	}
	return seeds
}

// EffectSeeds says how many seeds the effects of the searches use, as in "2 to 5 seeds". It is
// empty if none was measured.
func EffectSeeds(searches []*Best) string {
	switch seeds := effectSeeds(searches...); {
	case seeds == nil:
		return ""
	case slices.Min(seeds) == slices.Max(seeds):
		return units.Plural(seeds[0], "seed")
	default:
		return fmt.Sprintf("%d to %d seeds", slices.Min(seeds), slices.Max(seeds))
	}
}

// Details tabulates the effect of each tuned setting on the first two metrics.
func (r *Report) Details(b *Best) *layout.Table {
	metrics := r.Metrics[:2]
	t := &layout.Table{Heads: []string{"setting", "default", "tuned", metrics[0].Name + " effect", metrics[1].Name + " effect"}, Names: 1}
	for _, e := range r.EffectsOf(b) {
		row := []string{e.Setting, e.Default, e.Tuned}
		for _, m := range metrics {
			row = append(row, m.Effect(&e))
		}
		t.Add(row...)
	}
	return t
}

// Effect formats the change of the metric that a setting causes, in parentheses unless it is significant.
func (m *Metric) Effect(e *Effect) string {
	change, measured := e.Change[m.Name]
	switch {
	case e.RejectedWithout != "":
		return "required"
	case !measured:
		return "–"
	case math.Abs(change.Mean) > change.Half:
		return m.Difference(change)
	default:
		return "(" + m.Difference(change) + ")"
	}
}

// Notes says how the values were measured.
func (r *Report) Notes() []string {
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
		add(slices.ContainsFunc(b.Effects, func(e Effect) bool { return e.RejectedWithout != "" }), "required: the configuration is rejected without that setting.")
		add(slices.ContainsFunc(b.Effects, func(e Effect) bool { return e.Seeds == 0 }), "An effect of – was not measured: the budget ran out, or that setting cannot be reset alone.")
		add(b.Replication == "quorum", "Replication: the quorum model, without a replay on hashicorp/raft.")
		add(b.Replication != b.SearchReplication && b.LibraryRuns == 0, "Replication: searched on "+b.SearchReplication+", measured on "+b.Replication+".")
		add(b.OwnSettings != nil, b.Label()+" runs with "+strings.Join(b.OwnSettings, ", ")+".")
		add(b.Asynchronous, label.AsyncNote)
		add(!b.Serializable(), "* weaker than serializable")
	}
	return notes
}
