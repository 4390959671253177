package details

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result/note"
)

// rankingTable shows the value of every variant in every configuration, unless the ranking is by
// throughput.
func rankingTable(c *rank.Comparison, p prose.Printer) string {
	if c.By.Metric() == rank.ByThroughput.Metric() {
		return ""
	}
	g := runtext.LabelledTable(append([]string{"protocol"}, c.Swept...), c.By.Metric().String(), prose.CIHead, "rank")
	for i := range c.Configurations {
		conf := &c.Configurations[i]
		standing := conf.Standing()
		for j, v := range conf.InRankOrder() {
			half, place := "–", strconv.Itoa(j+1)
			if v.Value.Known() {
				half = "±" + prose.Unbroken(c.By.Metric().FormatDifference(v.Value.Half))
			}
			switch standing.Mark(&v) {
			case rank.MarkUnranked:
				place = ranktext.ExclusionText(&v)
			case rank.MarkBest:
				place = p.Style.Good("best")
			case rank.MarkShared:
				place = "shared"
			case rank.MarkWeaker:
				place = "weaker"
			case rank.MarkBehind, rank.MarkLevel:
				place = cmp.Or(ranktext.Disqualification(standing, &v), place)
			}
			g.Add(slices.Concat([]string{v.Name}, conf.Texts(), []string{ranktext.ValueText(&v), half, place})...)
		}
	}
	notes := []string{"best: significant lead; shared: shares the lead; weaker: " + ranktext.WeakerHeading}
	for _, text := range note.Texts(c.SeedAdvice()) {
		notes = append(notes, strings.ReplaceAll(text, "`", ""))
	}
	return p.Titled(ranktext.RankedBy(c.By), g, notes...)
}

// crossoverTable lists every crossover.
func crossoverTable(c *rank.Comparison, p prose.Printer) string {
	g := &layout.Table{Heads: []string{"protocol", "overtakes", "between"}, Names: 2, Prose: 1}
	for _, x := range c.Crossovers() {
		g.Add(x.Winner, x.Overtaken, ranktext.Bracket(c, &x))
	}
	if len(g.Rows) == 0 {
		return ""
	}
	return p.Titled("Crossovers in "+c.By.Metric().Title(), g)
}
