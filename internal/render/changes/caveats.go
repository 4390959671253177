package changes

import (
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/base/input"
	"interleave/internal/base/note"
	"interleave/internal/render/caveattext"
	"interleave/internal/render/prose"
)

// Caveats returns the caveats of the changed configurations, other than those that are findings.
func (v View) Caveats() (all caveat.List) {
	for _, run := range v.Changed {
		all = append(all, run.Caveats.In(v.RunName(run.New[0]))...)
	}
	return all
}

// laterCaveats returns those that the introduction does not state.
func (v View) laterCaveats() caveat.List { return v.Caveats().Without(caveat.ClientLimit) }

// sentences words caveats without backquotes, because the sides have descriptions instead of names. The command that
// compares takes no settings, so advice says where to change them.
func (v View) sentences(caveats caveat.List) (all []string) {
	for _, same := range caveats.ByKind() {
		var advice []string
		for _, change := range same[0].Advice.List() {
			if change.Value != "" {
				advice = append(advice, v.Suggest.Setting(change.Setting, change.Value))
			}
		}
		same[0].Advice = note.Changes{}
		text := strings.ReplaceAll(caveattext.Sentences(same, v.Wording)[0], "`", "")
		if advice != nil {
			text += " Use " + input.Printable(prose.JoinAnd(advice)) + "."
		}
		all = append(all, text)
	}
	return all
}
