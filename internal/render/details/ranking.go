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

// rankingTable shows the value of every variant in every configuration, unless the ranking is by
// throughput.
func rankingTable(c *rank.Comparison, p prose.Printer) string {
	if c.By.Default() {
		return ""
	}
	g := runtext.LabelledTable(append([]string{"protocol"}, c.Swept...), c.By.Metric().String(), prose.CIHead, "rank")
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		best := conf.Best()
		for j, v := range conf.InRankOrder() {
			half, place := "–", strconv.Itoa(j+1)
			if v.Value.Known() {
				half = "±" + ranktext.FormatCell(c.By, v.Value.Half)
			}
			switch {
			case !v.Ranked():
				place = ranktext.ExclusionText(&v)
			case !v.Serializable():
				place = "weaker"
			case v.Name == best:
				place = p.Style.Good("best")
			}
			g.Add(slices.Concat([]string{v.Name}, conf.Texts(), []string{ranktext.ValueText(&v), half, place})...)
		}
	}
	notes := []string{"best: statistically significant lead; weaker: " + ranktext.WeakerHeading}
	for _, note := range ranktext.Caveats(c, nil) {
		notes = append(notes, strings.ReplaceAll(note, "`", ""))
	}
	return p.Titled(ranktext.RankedBy(c.By), g, notes...)
}

// crossoverTable lists every crossover.
func crossoverTable(c *rank.Comparison, p prose.Printer) string {
	g := &layout.Table{Heads: []string{"protocol", "overtakes", "confirmed", "between"}, Names: 3, Prose: 1}
	for _, x := range c.Crossovers() {
		confirmed := "yes"
		if x.Tentative {
			confirmed = "no"
		}
		g.Add(x.Winner, x.Overtaken, confirmed, ranktext.Bracket(c, &x))
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return p.Titled("Crossovers in "+c.By.Metric().Title(), g, "confirmed: significant after correcting for the number of values compared")
}
