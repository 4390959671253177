package changes

import (
	"slices"
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/analysis/regress"
	"interleave/internal/base/input"
	"interleave/internal/base/note"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/prose"
	"interleave/internal/render/suggest"
)

// Caveats returns the caveats of all configurations, other than those that are findings. A nightly report states those of
// tonight's runs once for all its comparisons, so they are then left out.
func (v View) Caveats() (all caveat.List) {
	for _, run := range v.Changed {
		all = append(all, run.Caveats.In(v.RunName(run.New[0]))...)
	}
	if v.Suggest.Command == suggest.Nightly {
		return slices.DeleteFunc(all, func(c caveat.Caveat) bool { return c.Side == regress.NewSide && c.Rival == "" })
	}
	return append(all, v.UnchangedCaveats()...)
}

// UnchangedCaveats returns the caveats of the configurations whose runs are identical on both sides.
func (v View) UnchangedCaveats() (all caveat.List) {
	for _, runs := range v.Unchanged {
		all = append(all, caveat.Of(caveat.Side{Name: v.RunName(runs[0]), Runs: runs})...)
	}
	return all
}

// laterCaveats returns those that the introduction does not state.
func (v View) laterCaveats() caveat.List { return v.Caveats().Without(caveat.ClientLimit) }

// CaveatSentences words caveats without backquotes, because the sides have descriptions instead of names. The command that
// compares takes no settings, so advice says where to change them.
func (v View) CaveatSentences(caveats caveat.List) (all []string) {
	for _, same := range caveats.ByKind() {
		var advice, omitted []string
		for _, change := range same[0].Advice.List() {
			if change.Value == "" {
				omitted = append(omitted, change.Setting)
			} else {
				advice = append(advice, v.Suggest.Setting(change.Setting, change.Value))
			}
		}
		same[0].Advice = note.Changes{}
		text := strings.ReplaceAll(caveattext.Sentences(same, v.Wording)[0], "`", "")
		if advice != nil {
			text += " Use " + input.Printable(prose.JoinAnd(advice)) + "."
		}
		if omitted != nil {
			text += " Also remove the setting " + input.Printable(prose.JoinAnd(omitted)) + "."
		}
		all = append(all, text)
	}
	return all
}
