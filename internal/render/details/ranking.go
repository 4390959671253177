package details

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/runtext"
)

// rankingTable has the value of every protocol in every scene, for a ranking that is not the default.
func rankingTable(a *rank.Comparison, p prose.Printer) string {
	if a.By.Default() {
		return ""
	}
	g := runtext.LabelledTable(append([]string{"protocol"}, a.Swept...), a.By.Metric().String(), prose.CIHead, "rank")
	for i := range a.Configurations {
		s := &a.Configurations[i]
		best := s.Best()
		for j, c := range s.InRankOrder() {
			half, place := "–", strconv.Itoa(j+1)
			if c.Value.Known() {
				half = "±" + ranktext.FormatCell(a.By, c.Value.Half)
			}
			switch {
			case !c.Ranked():
				place = ranktext.ExclusionText(&c)
			case !c.Serializable():
				place = "weaker"
			case c.Name == best:
				place = p.Style.Good("best")
			}
			g.Add(slices.Concat([]string{c.Name}, s.Texts(), []string{ranktext.ValueText(&c), half, place})...)
		}
	}
	notes := []string{"best: statistically significant lead; weaker: " + ranktext.WeakerHeading}
	for _, note := range ranktext.Caveats(a) {
		notes = append(notes, strings.ReplaceAll(note, "`", ""))
	}
	return p.Titled(ranktext.RankedBy(a.By), g, notes...)
}

// crossoverTable lists every crossover.
func crossoverTable(a *rank.Comparison, p prose.Printer) string {
	g := &layout.Table{Heads: []string{"protocol", "overtakes", "confirmed", "between"}, Names: 3, Prose: 1}
	for _, c := range a.Crossovers() {
		confirmed := "yes"
		if c.Tentative {
			confirmed = "no"
		}
		g.Add(c.Winner, c.Overtaken, confirmed, ranktext.Bracket(a, &c))
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return p.Titled("Crossovers in "+a.By.Metric().Title(), g, "confirmed: significant after correcting for the number of values compared")
}
