// Package whytext puts the explanations of package why into words, for the terminal, the HTML report and the web UI.
package whytext

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/analysis/runset"
	"interleave/reports/analysis/why"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// controlWords has, for each control, its name in a table, its condition in a sentence, and the cause that it can show.
var controlWords = map[why.Kind]struct{ name, condition, cause string }{
	why.NoConflicts: {"no conflicts", "without conflicts", "conflicts"},
	why.OneClient:   {"one client", "with one client", "contention among the clients"},
	why.NoNetwork:   {"no network delay", "without network delay", "network delay"},
	why.NoLog:       {"free log writes", "with free log writes", "the log"},
	why.NoCPU:       {"no CPU time", "without CPU time", "CPU time"},
	why.NoSkew:      {"exact clocks", "with exact clocks", "clock uncertainty"},
	why.NoPageIO:    {"no page I/O", "without page I/O", "the data disks"},
	why.ShortEpochs: {"short epochs", "with short epochs", "the wait for an epoch"},
	why.Pipeline:    {"pipelining", "if both pipeline their operations", "round trips"},
	why.Procedures:  {"stored procedures", "if both run stored procedures", "round trips to the client"},
	why.EqualLoad:   {"equal load", "", "the load that each can sustain"},
	why.HeavyLoad:   {"heavy load", "", ""},
}

var costWords = map[why.Cost]string{
	why.Conflicts: "conflicts", why.Ordering: "waits for its batch and its turn", why.RoundTrips: "round trips", why.Commit: "the commit",
	why.Clocks: "timestamps", why.CPU: "CPUs", why.DataDisks: "data disks", why.Queueing: "queueing", why.Thinking: "think time",
}

var effectWords = map[why.Effect]string{
	why.Reverses: "reversed", why.Removes: "gone", why.Reduces: "smaller", why.Unchanged: "no clear change", why.Increases: "larger",
	why.Unclear: "too noisy to tell", why.Ineffective: "conflicts remain", why.Failed: "control failed", why.TooShort: "too short to tell",
	why.Fixed: "a protocol fixes that", why.Unsupported: "not possible for this workload or metric",
	why.Costly: "it would take too long", why.NotRun: "these settings do not allow it",
}

// Parts returns the text of a report.
func Parts(r why.Report) (parts []answer.Part) {
	if r.Leads == 0 {
		return []answer.Part{{Texts: []string{
			"The runs show no row to be significantly ahead of another, so there is no lead to explain. " +
				"More seeds may show one. To compare the values of a swept setting, make them named rows.",
		}}}
	}
	for i := range r.Explanations {
		e := &r.Explanations[i]
		heading := "Why " + e.Leader.Name + " leads " + e.Rival.Name
		if title := ranktext.Title(e.Configuration); title != "" {
			heading += " for " + title
		}
		parts = append(parts, answer.Part{Heading: heading, Texts: sentences(e)}, answer.Part{Table: table(e)}, answer.Part{Texts: notes(e)})
	}
	if r.Leads > why.MaxLeads {
		parts = append(parts, answer.Part{Texts: []string{
			fmt.Sprintf("A row leads in %d configurations, and at most %d are explained. To explain another, run it alone.", r.Leads, why.MaxLeads),
		}})
	}
	return parts
}

// names returns the names of a pair without their qualifiers, which the heading has, unless only those tell them apart.
func names(p why.Pair) (leader, rival string) {
	if p.Leader.PlainName == p.Rival.PlainName {
		return p.Leader.Name, p.Rival.Name
	}
	return p.Leader.PlainName, p.Rival.PlainName
}

// sentences states the lead, its two strongest causes, and the load at which it ends.
func sentences(e *why.Explanation) []string {
	all := []string{leadSentence(e)}
	for i, c := range e.Controls {
		words := controlWords[c.Kind]
		switch {
		case c.IsCause() && i == 0 && !c.ExplainsMostOf(e.Lead):
			all = append(all, fmt.Sprintf("No control removes most of the lead. %s, %s.", prose.Capitalized(condition(c)), remainder(e, c)))
		case c.IsCause() && i == 0:
			all = append(all, fmt.Sprintf("The main cause is %s: %s, %s.", words.cause, condition(c), remainder(e, c)))
		case c.IsCause() && i == 1:
			all = append(all, fmt.Sprintf("%s, %s.", prose.Capitalized(condition(c)), remainder(e, c)))
		case c.Kind == why.HeavyLoad && c.Shrinks():
			all = append(all, fmt.Sprintf("The lead depends on the load: %s, %s.", condition(c), remainder(e, c)))
		case c.Kind == why.HeavyLoad && c.Effect == why.Failed && c.Rival.Ranked():
			all = append(all, fmt.Sprintf("%s, only the runs of the leader are invalid.", prose.Capitalized(condition(c))))
		}
	}
	if e.HasRuns() && !e.Controls[0].IsCause() {
		all = slices.Insert(all, 1, "No control shows a cause, since none clearly reduces the lead.")
	}
	return all
}

func leadSentence(e *why.Explanation) string {
	leader, rival := names(e.Pair)
	leader, rival = prose.Quoted(leader), prose.Quoted(rival)
	m := e.Leader.By.Metric()
	if !e.Leader.Serializable() && e.Rival.Serializable() {
		leader += ", which is " + ranktext.WeakerHeading + ","
	}
	var claim string
	switch f := e.Lead.Factor; {
	case f == nil:
		claim = fmt.Sprintf("%s leads %s in %s, with %s against %s.", leader, rival, m.Title(), ranktext.ValueText(e.Leader), ranktext.ValueText(e.Rival))
	case e.Leader.By.Sign() > 0:
		claim = fmt.Sprintf("%s has %s the %s of %s.", leader, times(f.Mean), m.Title(), rival)
	default:
		claim = fmt.Sprintf("%s has a %s lower %s than %s.", leader, times(f.Mean), m.Title(), rival)
	}
	switch own, other := e.Leader.Runs[0].Settings(), e.Rival.Runs[0].Settings(); {
	case e.Leader.Runs[0].Peak != nil && e.Rival.Runs[0].Peak != nil:
		return "At their peaks, " + claim
	case own.Rate > 0 && own.Rate == other.Rate:
		return "At " + units.Rate(own.Rate) + " requests/s, " + claim
	case own.Rate == 0 && other.Rate == 0 && own.Clients == other.Clients:
		return "With " + units.Plural(own.Clients, "client") + ", " + claim
	default:
		return claim
	}
}

// Name returns the name of a control.
func Name(c why.Control) string {
	if c.Cost == "" && c.HasRuns() {
		return runset.Clients(c.Leader.Runs[0]) + " clients"
	}
	return controlWords[c.Kind].name
}

func condition(c why.Control) string {
	if c.Cost == "" {
		return "with " + Name(c) + " for both"
	}
	return controlWords[c.Kind].condition
}

// remainder says what a control leaves of the lead. REQUIRES: it shrinks the lead.
func remainder(e *why.Explanation, c why.Control) string {
	_, rival := names(e.Pair)
	switch {
	case c.Effect == why.Removes:
		return "the lead is gone"
	case c.Effect == why.Reduces:
		return "the lead is " + Size(c.Pair, *c.Lead)
	case c.Lead.Factor == nil:
		return prose.Quoted(rival) + " leads"
	default:
		return prose.Quoted(rival) + " leads by " + times(1/c.Lead.Factor.Mean)
	}
}

// Size formats the lead of a pair as a factor, or else as a difference.
func Size(p why.Pair, l result.Lead) string {
	text := units.Signed(l.Difference.Mean, p.Leader.By.Metric().FormatDifference(max(l.Difference.Mean, -l.Difference.Mean)))
	if l.Factor != nil {
		text = times(l.Factor.Mean)
	}
	return prose.MarkUnsteady(p.Leader.Unsteady() || p.Rival.Unsteady(), text)
}

func times(factor float64) string {
	const limit = 1000
	return units.Times(factor, limit)
}

// AsMeasured names the runs of the comparison among its controls.
const AsMeasured = "as measured"

func table(e *why.Explanation) layout.Table {
	leader, rival := names(e.Pair)
	t := layout.Table{Heads: []string{"for both", leader, rival, "lead", prose.CIHead, "effect"}, Names: 1, Prose: 1}
	add := func(name string, p why.Pair, l *result.Lead, effect string) {
		size, interval := "–", "–"
		switch {
		case l == nil:
		case l.Factor != nil && l.Factor.Known():
			size, interval = Size(p, *l), fmt.Sprintf("±%.2f", l.Factor.Half)
		case l.Factor == nil && l.Difference.Known():
			size, interval = Size(p, *l), "±"+p.Leader.By.Metric().FormatDifference(l.Difference.Half)
		default:
			size = Size(p, *l)
		}
		t.Add(name, value(p.Leader), value(p.Rival), size, interval, effect)
	}
	add(AsMeasured, e.Pair, &e.Lead, "")
	for _, c := range e.Controls {
		if c.HasRuns() {
			add(Name(c), c.Pair, c.Lead, effectWords[c.Effect])
		}
	}
	return t
}

func value(v *rank.Variant) string {
	if !v.Ranked() {
		return ranktext.ExclusionText(v)
	}
	return ranktext.ValueText(v)
}

// notes says where the gap in latency lies, how the controls differ from the comparison, and which were not tried.
func notes(e *why.Explanation) (all []string) {
	var shares, skipped []string
	for _, s := range e.Gap {
		if s.IsNotable() {
			shares = append(shares, units.Time(int64(s.Time))+" more on "+costWords[s.Cost])
		}
	}
	if _, rival := names(e.Pair); shares != nil {
		all = append(all, fmt.Sprintf("On average, a request of %s takes %s longer. It spends %s.",
			prose.Quoted(rival), units.Time(int64(why.Total(e.Gap))), prose.JoinAnd(shares)))
	}
	hasUnsteady := e.Leader.Unsteady() || e.Rival.Unsteady()
	for _, c := range e.Controls {
		switch {
		case !c.HasRuns():
			skipped = append(skipped, Name(c)+" ("+effectWords[c.Effect]+")")
		case c.Kind == why.EqualLoad && len(e.Controls) > 1:
			all = append(all, "The other controls have "+Name(c)+" too, and their effects refer to the lead at that load.")
		}
		hasUnsteady = hasUnsteady || c.Lead != nil && (c.Leader.Unsteady() || c.Rival.Unsteady())
	}
	if max(len(e.Leader.Runs), len(e.Rival.Runs)) > why.MaxSeeds {
		all = append(all, fmt.Sprintf("The controls use the first %d seeds.", why.MaxSeeds))
	}
	if skipped != nil {
		all = append(all, "Not tried: "+strings.Join(skipped, "; ")+".")
	}
	if hasUnsteady {
		all = append(all, prose.UnsteadyMark+" "+finding.Mark(finding.Unsteady))
	}
	return all
}
