package tunetext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/tunereport"
	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/internal/base/units"
	"interleave/internal/render/answer"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/label"
	"interleave/internal/render/prose"
)

// Answer returns the first screen of a report, for all its scenarios. The series of a row is the Label of its search.
func Answer(r *tunereport.Report, wording message.Renderer) answer.Answer {
	a := answer.Answer{Sentence: verdict(r) + leader(r) + ".", Facts: answer.StoredFacts(r.Facts, r.Version)}
	t := answer.Table{Heads: []string{"protocol", "chosen settings", "default", "tuned", "change", "result"}, Names: 2, Prose: 1}
	var all caveat.List
	for _, group := range r.Scenarios() {
		scenario, scope := group[0].Scenario, ""
		if scenario != "" {
			t.Rows, scope = append(t.Rows, answer.Row{Heading: scenario}), " ("+scenario+")"
		}
		all = append(all, caveats(r, group).In(scenario)...)
		for i, cells := range Summary(r, group, layout.Styler{}).Rows {
			b := group[i]
			t.Rows = append(t.Rows, row(r, b, slices.Insert(cells, 1, choice(b, wording))))
			if lines := findings(r, b, wording); lines != nil {
				a.Caveats = append(a.Caveats, shortName(b.Protocol, b.Label())+scope+": "+strings.Join(lines, " "))
			}
			if b.Asynchronous && !slices.Contains(a.Caveats, label.AsyncNote) {
				a.Caveats = append(a.Caveats, label.AsyncNote)
			}
			if !b.Serializable() {
				t.Note = weakerNote
			}
		}
	}
	a.Caveats = append(caveattext.SentencesAdvising(repeatWith, all, wording), a.Caveats...)
	a.Tables = []answer.Table{t}
	return a
}

func shortName(_, variant string) string { return prose.Quoted(label.Series(variant)) }

// row marks the cells of a search.
func row(r *tunereport.Report, b *tunereport.Best, texts []string) answer.Row {
	const name, tuned, result = 0, 3, 5
	cells := answer.Cells(texts...)
	cells[name].Text = label.Series(texts[name])
	if r.LeadIn(b.Scenario).Winner() == b.Label() {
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
func verdict(r *tunereport.Report) string {
	having := func(statuses ...tunereport.Status) string {
		const named = 3
		var names []string
		for _, b := range r.Best {
			if slices.Contains(statuses, b.Status) {
				names = append(names, shortName(b.Protocol, b.Label()))
			}
		}
		switch {
		case names == nil:
			return ""
		case len(names) > named || len(r.Scenarios()) > 1:
			return fmt.Sprintf(" in %d of %d searches", len(names), len(r.Best))
		default:
			return " for " + prose.JoinAnd(names)
		}
	}
	improved, feasible := having(tunereport.Improved), having(tunereport.Feasible)
	switch objective := r.Metrics[0].Title; {
	case improved != "":
		return "Tuning improves the " + objective + largestGain(r) + improved
	case feasible != "":
		return "Tuning finds acceptable settings" + feasible
	case having(tunereport.NotSignificant, tunereport.Unchanged) == "":
		return "Tuning found no acceptable settings"
	default:
		return "Tuning found no significant gain in " + objective + " over the defaults"
	}
}

// largestGain returns the size of the significant gains, as in " by up to 3.3%". It is "" if a default has the value 0.
func largestGain(r *tunereport.Report) string {
	m, format := &r.Metrics[0], units.Percent
	gains := tunereport.Gains(slices.Concat(r.Scenarios()...), m)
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
func leader(r *tunereport.Report) string {
	if len(r.Leads) == 0 {
		return ""
	}
	winner, scenarios := r.Leads[0].Winner(), r.Scenarios()
	hasOtherWinner := func(group []*tunereport.Best) bool { return r.LeadIn(group[0].Scenario).Winner() != winner }
	switch {
	case len(scenarios) == 1:
		return "; after tuning, " + lead(r, r.Leads[0].Scenario, shortName)
	case winner == "" || slices.ContainsFunc(scenarios, hasOtherWinner):
		return "; after tuning, no protocol leads in every scenario"
	default:
		return "; after tuning, " + shortName("", winner) + " leads in every scenario"
	}
}
