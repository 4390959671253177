package changes

import (
	"strings"

	"interleave/internal/analysis/caveat"
	"interleave/internal/render/caveattext"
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

// sentences words caveats without backquotes, because the sides have descriptions instead of names.
func (v View) sentences(caveats caveat.List) (all []string) {
	for _, text := range caveattext.Sentences(caveats, v.Wording) {
		all = append(all, strings.ReplaceAll(text, "`", ""))
	}
	return all
}
