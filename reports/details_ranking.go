package reports

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
)

// rankingTable has the value of every protocol in every scene, for a ranking that is not the default.
func rankingTable(a *answer, p printer) string {
	if a.by.Default() {
		return ""
	}
	g := labelledTable(append([]string{"protocol"}, a.heads...), a.by.Metric().String(), ciHead, "rank")
	for i := range a.scenes {
		s := &a.scenes[i]
		best := s.best()
		for j, c := range s.inRankOrder() {
			half, place := "–", strconv.Itoa(j+1)
			if c.value.Known() {
				half = "±" + formatCell(a.by, c.value.Half)
			}
			switch {
			case !c.ranked():
				place = exclusionText(&c)
			case !c.serializable():
				place = "weaker"
			case c.name == best:
				place = p.style.Good("best")
			}
			g.Add(slices.Concat([]string{c.name}, s.texts(), []string{valueText(&c), half, place})...)
		}
	}
	notes := []string{"best: statistically significant lead; weaker: " + weakerHeading}
	for _, note := range rankingCaveats(a) {
		notes = append(notes, strings.ReplaceAll(note, "`", ""))
	}
	return p.titled(rankedByText(a.by), g, notes...)
}

// crossoverTable lists every crossover.
func crossoverTable(a *answer, p printer) string {
	g := &layout.Table{Heads: []string{"protocol", "overtakes", "confirmed", "between"}, Names: 3, Prose: 1}
	for _, c := range a.crossovers() {
		confirmed := "yes"
		if c.tentative {
			confirmed = "no"
		}
		g.Add(c.winner, c.overtaken, confirmed, bracket(a, &c))
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return p.titled("Crossovers in "+a.by.Metric().Title(), g, "confirmed: significant after correcting for the number of values compared")
}
