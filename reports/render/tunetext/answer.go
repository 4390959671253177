package tunetext

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/findings"
	"interleave/reports/render/label"
	"interleave/reports/render/prose"
	"interleave/reports/result/note"
)

// writer words a report for one kind of output.
type writer struct {
	*tunereport.Report
	wording  message.Renderer
	terminal bool
}

// name returns a protocol as a flag has it or, beside charts, as they have it.
func (w writer) name(variant string) string {
	if w.terminal {
		return variant
	}
	return label.Series(variant)
}

func (w writer) quoted(variant string) string { return prose.Quoted(w.name(variant)) }

// Answer returns the first screen of a report, for all its scenarios. The series of a row is the Label of its search.
func Answer(r *tunereport.Report, wording message.Renderer) answer.Answer {
	return writer{Report: r, wording: wording}.answer()
}

func (w writer) answer() answer.Answer {
	a := answer.Answer{Sentence: w.headline(), Facts: w.Facts}
	t := answer.Table{Heads: []string{"protocol", "chosen settings", "default", "tuned", "change", "result"}, Names: 2, Prose: 1}
	var all finding.Caveats
	for _, group := range w.Scenarios() {
		scenario, scope := group[0].Scenario, ""
		if scenario != "" {
			t.Rows, scope = append(t.Rows, answer.Row{Heading: scenario}), " ("+scenario+")"
		}
		all = append(all, caveats(w.Report, group).In(scenario)...)
		for _, b := range group {
			t.Rows = append(t.Rows, w.row(b))
			if lines := remarks(w.Report, b, w.wording); lines != nil {
				a.Caveats = append(a.Caveats, w.quoted(b.Label())+scope+": "+strings.Join(lines, " "))
			}
			if b.Asynchronous && !slices.Contains(a.Caveats, label.AsyncNote) {
				a.Caveats = append(a.Caveats, label.AsyncNote)
			}
			if !b.Serializable() {
				t.Note = "* weaker than serializable"
			}
		}
	}
	advise := func(remedy note.Changes) string { return "; " + w.wording.Render(remedy.Advise(repeatWith)) }
	critical, warnings := findings.Writer{Wording: w.wording, Advise: advise}.OfCaveats(all).Sentences(finding.Warning)
	a.Critical, a.Caveats = critical, append(warnings, a.Caveats...)
	a.Tables = []answer.Table{t}
	return a
}

// row compares the objective of the default and the tuned configuration.
func (w writer) row(b *tunereport.Best) answer.Row {
	const tuned, change, result = 3, 4, 5
	m := &w.Metrics[0]
	cells := answer.Cells(w.name(Name(b)), choice(b, w.wording), Value(m, &b.Default), Value(m, &b.Tuned), "–",
		cmp.Or(detailTexts[b.Detail()], reasonTexts[b.Reason], statusTexts[b.Status]))
	if b.Change != nil && b.Tuned.Settings != "" {
		cells[change].Text = Difference(m, *b.Change)
	}
	if better := w.MetricNamed(b.TieBreak); better != nil {
		cells[result].Text = "better " + better.Title
	}
	if w.LeadIn(b.Scenario).Winner() == b.Label() && b.Choice() == &b.Tuned {
		cells[tuned].Mark = answer.Best
	}
	// The headline names the recommendation of a single scenario.
	if n := len(w.Scenarios()); 1 < n && n < len(w.Best) && w.RecommendationIn(b.Scenario).Protocol == b.Label() {
		cells[result].Text += "; recommended"
	}
	if !b.Status.Acceptable() {
		cells[result].Mark = answer.Warning
	}
	return answer.Row{Series: b.Label(), Cells: cells}
}

// choice lists the settings that a search has changed.
func choice(b *tunereport.Best, wording message.Renderer) string {
	var all []string
	for _, e := range b.Effects {
		all = append(all, wording.Render(message.Either(message.Text(e.Setting+"="+e.Tuned), message.SettingValue(e.Setting, e.Tuned))))
	}
	return cmp.Or(strings.Join(all, " "), b.Tuned.Settings, "–") // A rejected choice has no effects.
}

// headline returns the recommendation or, if there are several scenarios, what their recommendations have in common.
func (w writer) headline() string {
	scenarios := w.Scenarios()
	first := w.RecommendationIn(scenarios[0][0].Scenario)
	otherProtocol := func(c tunereport.Recommendation) bool { return c.Protocol != first.Protocol }
	otherSettings := func(c tunereport.Recommendation) bool { return c.Settings != first.Settings }
	switch {
	case len(scenarios) == 1:
		return w.recommendation(scenarios[0])
	case len(w.Recommendations) < len(scenarios):
		return fmt.Sprintf("Tuning recommends a configuration in %d of %d scenarios.", len(w.Recommendations), len(scenarios))
	case slices.ContainsFunc(w.Recommendations, otherProtocol):
		return "The protocol to use depends on the scenario."
	case slices.ContainsFunc(w.Recommendations, otherSettings):
		return "Use " + w.quoted(first.Protocol) + " in every scenario, with the settings found for each."
	default:
		return "Use " + w.configuration(first) + " in every scenario."
	}
}

// configuration names a recommended protocol with its settings.
func (w writer) configuration(c tunereport.Recommendation) string {
	b, name := w.Search(c.Scenario, c.Protocol), w.quoted(c.Protocol)
	if !b.Serializable() {
		name += " (weaker than serializable)"
	}
	if c.Settings == "" {
		return name + " with its default settings"
	}
	return name + " with " + choice(&b, w.wording)
}

// recommendation says which configuration to use in a scenario, what tuning gains, and how the runner-up compares.
func (w writer) recommendation(group []*tunereport.Best) string {
	c, m := w.RecommendationIn(group[0].Scenario), &w.Metrics[0]
	switch {
	case len(tunereport.Contenders(group)) == 0:
		return "Tuning found no acceptable settings."
	case c.Protocol == "":
		return "These runs support no recommendation."
	}
	b, text, format := w.Search(c.Scenario, c.Protocol), "Use "+w.configuration(c)+".", units.Percent
	if m.Unit == tunereport.Share {
		format = units.Points
	}
	if gain := b.Gain(m); gain != 0 {
		text += " Tuning improves its " + m.Title + " by " + format(gain) + "."
	}
	l, rival := w.LeadIn(c.Scenario), w.quoted(c.RunnerUp)
	switch better := w.MetricNamed(c.TieBreak); {
	case better != nil:
		second := w.Search(c.Scenario, c.RunnerUp)
		return text + fmt.Sprintf(" The %s breaks its tie with %s: %s against %s.", better.Title, rival, better.Format(b.Mean(better)), better.Format(second.Mean(better)))
	case l.First != c.Protocol || l.Second != c.RunnerUp:
		return text
	case l.Winner() == "":
		return text + " It has no clear lead over " + rival + "."
	default:
		size := stats.Interval{Mean: math.Abs(l.Difference.Mean), Half: l.Difference.Half}
		return text + " It leads " + rival + " by " + interval(m, size, "") + "."
	}
}
