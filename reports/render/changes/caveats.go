package changes

import (
	"slices"

	"interleave/reports/analysis/caveat"
	"interleave/reports/analysis/regress"
	"interleave/reports/analysis/runset"
	"interleave/reports/finding"
	"interleave/reports/render/findings"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
	"interleave/reports/result"
	"interleave/reports/result/note"
)

// Qualifications returns the findings of all configurations, other than those that fail the comparison. A nightly report
// states those of tonight's runs once for all its comparisons, so they are then left out.
func (v View) Qualifications() findings.List {
	var caveats finding.Caveats
	var runs []*result.Result
	for _, run := range v.Changed {
		caveats = append(caveats, run.Caveats.In(v.RunName(run.New[0]))...)
		runs = append(runs, run.New...)
		if runset.IsMeasured(run.New[0]) { // A disturbed machine on either side looks like a change.
			runs = append(runs, run.Old()...)
		}
	}
	if v.Suggest.Command == suggest.Nightly {
		return v.writer().OfCaveats(slices.DeleteFunc(caveats, func(c finding.Caveat) bool { return c.Side == regress.NewSide && c.Rival == "" }))
	}
	return v.WithUnchanged(runs, caveats)
}

// WithUnchanged returns the findings of some runs and caveats, and of the configurations whose runs are identical on both sides.
func (v View) WithUnchanged(runs []*result.Result, caveats finding.Caveats) findings.List {
	for _, same := range v.Unchanged {
		caveats = append(caveats, caveat.Of(caveat.Side{Name: v.RunName(same[0]), Runs: same})...)
		runs = append(runs, same...)
	}
	return v.writer().OfRuns(runset.New(runs), caveats)
}

// writer words remedies by where the settings are changed, because the command that compares takes none.
func (v View) writer() findings.Writer {
	return findings.Writer{Wording: v.Wording, Advise: func(remedy note.Changes) (text string) {
		var advice, omitted []string
		for _, change := range remedy {
			if change.Value == "" {
				omitted = append(omitted, change.Setting)
			} else {
				advice = append(advice, v.Suggest.Setting(change.Setting, change.Value))
			}
		}
		if advice != nil {
			text = ". Use " + prose.JoinAnd(advice)
		}
		if omitted != nil {
			text += ". Also remove the setting " + prose.JoinAnd(omitted)
		}
		return text
	}}
}
