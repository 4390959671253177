package nightly

import (
	"slices"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
)

const caveatsTitle, resultsTitle = "Caveats", "Results"

// caveatSentences states the caveats of tonight's runs. They do not depend on a baseline: a run that is unstable on every
// night never regresses, but neither does it guard anything.
func (r *report) caveatSentences() []string {
	return slices.Concat(r.tonightsCaveats.Lines(finding.Warning))
}

// caveatMarks is a short form of caveatSentences, which counts the configurations if there are several.
func (r *report) caveatMarks() []string {
	all := slices.Clone(r.tonightsCaveats)
	for i, f := range all {
		if len(f.Scope) > 1 && f.Note.Kind == "" {
			all[i].Scope = []string{units.Plural(len(f.Scope), "configuration")}
		}
	}
	return all.Footnotes(finding.Warning)
}

// throughputs returns a table of the first limit configurations of tonight, and counts the others. With deadlines, it
// shows goodput.
func (r *report) throughputs(limit int) string {
	all := r.tonight.Unchanged
	by := rank.By{}.For(slices.Concat(all...))
	t := &layout.Table{Heads: []string{"configuration", by.Metric().Title(), prose.CIHead}, Names: 1}
	for _, runs := range all[:min(limit, len(all))] {
		v := rank.NewVariant("", by, runs)
		half := "–"
		switch {
		case !v.Valid():
			half = ranktext.ExclusionText(v)
		case v.Value.Known() && v.Value.Mean > 0:
			half = "±" + units.Share(v.Value.Half/v.Value.Mean)
		}
		t.Add(r.tonight.RunName(runs[0]), ranktext.ValueText(v), half)
	}
	text := t.Text(printer.Width - 2) // the full report indents it
	if more := len(all) - limit; more > 0 {
		text += "and " + units.Plural(more, "more configuration") + "\n"
	}
	return text
}
