package tunetext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/message"
	"interleave/internal/base/units"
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
	a := answer.Answer{Sentence: strings.TrimSuffix(w.verdict()+"; "+w.leader(), "; ") + ".", Facts: w.Facts}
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
	if w.LeadIn(b.Scenario).Winner() == b.Label() {
		cells[tuned].Mark = answer.Best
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

// verdict says for which searches tuning helps.
func (w writer) verdict() string {
	having := func(statuses ...tunereport.Status) string {
		const named = 3
		var names []string
		for _, b := range w.Best {
			if slices.Contains(statuses, b.Status) {
				names = append(names, w.quoted(b.Label()))
			}
		}
		switch {
		case names == nil:
			return ""
		case len(names) > named || len(w.Scenarios()) > 1:
			return fmt.Sprintf(" in %d of %d searches", len(names), len(w.Best))
		default:
			return " for " + prose.JoinAnd(names)
		}
	}
	improved, feasible := having(tunereport.Improved), having(tunereport.Feasible)
	switch objective := w.Metrics[0].Title; {
	case improved != "":
		return "Tuning improves the " + objective + w.largestGain() + improved
	case feasible != "":
		return "Tuning finds acceptable settings" + feasible
	case slices.ContainsFunc(w.Best, func(b tunereport.Best) bool { return b.Reason == tunereport.TradeOff }):
		return "Tuning lowers the " + objective + ", but the remaining victims wait much longer"
	case having(tunereport.NotSignificant, tunereport.Unchanged) == "":
		return "Tuning found no acceptable settings"
	default:
		return "Tuning found no significant gain in " + objective + " over the defaults"
	}
}

// largestGain returns the size of the significant gains, as in " by up to 3.3%". It is "" if a default has the value 0.
func (w writer) largestGain() string {
	m, format := &w.Metrics[0], units.Percent
	gains := tunereport.Gains(slices.Concat(w.Scenarios()...), m)
	if gains == nil {
		return ""
	}
	if m.Unit == tunereport.Share {
		format = units.Points
	}
	if len(gains) > 1 {
		return " by up to " + format(slices.Max(gains))
	}
	return " by " + format(gains[0])
}

// leader returns the clause that compares the tuned protocols, or "" if none were compared.
func (w writer) leader() string {
	if len(w.Leads) == 0 {
		return ""
	}
	winner, scenarios := w.Leads[0].Winner(), w.Scenarios()
	hasOtherWinner := func(group []*tunereport.Best) bool { return w.LeadIn(group[0].Scenario).Winner() != winner }
	switch {
	case len(scenarios) == 1:
		return w.lead(w.Leads[0].Scenario)
	case winner == "" || slices.ContainsFunc(scenarios, hasOtherWinner):
		return afterTuning + "no protocol leads in every scenario"
	default:
		return afterTuning + w.quoted(winner) + " leads in every scenario"
	}
}
