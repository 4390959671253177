package ranktext

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
)

// Optima returns a table of the best value of each row under each set of conditions. It has no rows if c is nil.
func Optima(c *rank.Choice) (t answer.Table) {
	if c == nil {
		return t
	}
	t.Heads = slices.Concat([]string{"protocol", c.By.Metric().Title()}, OptimumHeads(c))
	t.Names, t.Prose = 1, 2
	for _, conf := range c.Configurations {
		if title := Title(&conf); title != "" {
			t.Rows = append(t.Rows, answer.Row{Heading: title})
		}
		for _, v := range rank.InRowOrder(conf.InRankOrder()) {
			if v.UpperBound() {
				continue
			}
			name := v.Name // A row that the settings do not affect has no optimum, but may be the winner.
			if o := c.OptimumOf(&v); o != nil {
				name = o.Row.Name
			}
			cells := append(answer.Cells(name, ValueText(&v)), OptimumCells(c, &v)...)
			if !v.Serializable() {
				cells[0].Interval = "(" + finding.Mark(finding.Weaker) + ")"
			}
			t.Rows = append(t.Rows, answer.Row{Cells: cells})
		}
	}
	t.Note = EdgeLegend(t)
	return t
}

// EdgeMark follows an optimum that may lie beyond the range of the sweep.
const EdgeMark = "(edge)"

// EdgeLegend explains EdgeMark, or returns "" if the table does not have it.
func EdgeLegend(t answer.Table) string {
	for _, row := range t.Rows {
		if slices.ContainsFunc(row.Cells, func(c answer.Cell) bool { return strings.HasSuffix(c.Interval, EdgeMark) }) {
			return "edge: the sweep does not bracket the optimum"
		}
	}
	return ""
}

// OptimumHeads returns the headings of OptimumCells.
func OptimumHeads(c *rank.Choice) []string {
	// In a table, "best" marks a lead over the other rows, so a row's own best value is its optimum.
	return []string{"optimal " + strings.Replace(strings.Join(chosenNames(c), " / "), "number of ", "", 1), "ties with"}
}

// OptimumCells returns the best value of a row, and the values that it does not beat. v is a variant of c.
func OptimumCells(c *rank.Choice, v *rank.Variant) []answer.Cell {
	o := c.OptimumOf(v)
	if o == nil {
		return answer.Cells(valueName(c, v), "–")
	}
	best := answer.Cell{Text: valueName(c, v)}
	switch {
	case o.Outcome == rank.Unranked, o.Outcome == rank.Uncontested:
		best.Interval = "(not ranked)"
	case o.Outcome == rank.Unlike:
		return []answer.Cell{{Text: "no winner", Interval: "(other work)", Mark: answer.Warning}, {Text: "–"}}
	case o.Outcome == rank.Withheld:
		return []answer.Cell{{Text: "no winner", Interval: "(" + finding.Mark(o.Finding) + ")", Mark: answer.Warning}, {Text: "–"}}
	case o.MayLieBeyond():
		best.Interval = EdgeMark
	}
	if o.Outcome == rank.Untested { // A value that could not be tested is no tie.
		return []answer.Cell{best, {Text: Verdicts[rank.TooLittleData]}}
	}
	var tied []string
	for i := range o.Tied {
		tied = append(tied, valueName(c, &o.Tied[i]))
	}
	if len(tied)*len(c.Chosen) > prose.MaxListed {
		tied = []string{units.Plural(len(tied), "other")}
	}
	ties := answer.Cell{Text: prose.OrNone(prose.Unbroken(strings.Join(tied, ", ")))}
	if !o.IsTie() {
		ties.Interval = "(within noise)"
	}
	return []answer.Cell{best, ties}
}

// RingsNote explains the optima that a chart marks.
func RingsNote(by rank.By) string {
	return "Rings: the " + Superlative(by) + " of each series"
}

// AtBestValues says at which values a choice compares its rows.
func AtBestValues(c *rank.Choice) string {
	return "with the optimal " + prose.JoinAnd(chosenNames(c)) + " for each"
}

func chosenNames(c *rank.Choice) (names []string) {
	for _, d := range c.Chosen {
		names = append(names, cmp.Or(map[string]string{"mpl": "MPL", "clients": "number of clients"}[d.Name()], d.Name()))
	}
	return names
}

// valueName lists a variant's values in the order of chosenNames, with a dash for a setting that does not affect it.
func valueName(c *rank.Choice, v *rank.Variant) string {
	var values []string
	for _, d := range c.Chosen {
		values = append(values, prose.OrNone(v.Point.Of(d).Label()))
	}
	return prose.Unbroken(strings.Join(values, " / "))
}

// caveatsBetweenValues returns the caveats that one value of a setting has beside another. Those of a value by itself are
// among the caveats of its configuration.
func caveatsBetweenValues(optima []rank.Optimum) (all finding.Caveats) {
	for _, o := range optima {
		// The values of a protocol's parameter are rivals within their configuration already.
		if !slices.ContainsFunc(o.Top.Point, func(v dimension.Value) bool { return v.Within == "" }) {
			continue
		}
		for _, c := range o.Caveats(len(optima)) {
			if c.Rival != "" {
				c.Side, c.Scope = o.Row.PlainName, PointTitle(slices.Concat(o.Values, o.Variant(c.Side).Point))
				c.Rival = o.Row.PlainName + " (" + c.Rival + ")"
				all = append(all, c)
			}
		}
	}
	return all
}
