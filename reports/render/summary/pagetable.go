package summary

import (
	"bytes"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/finding"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// The largest table that leaves room for a row of charts on a laptop's screen.
const pageRows, pageColumns = 12, 7

// pageTable makes the table of a first screen, in the most detailed of three forms that fits:
//
//	byRow     a row for each variant of each configuration, and a column for each metric
//	along     a column for each configuration, with the main value of each variant, and the leaders in the other metrics
//	Grid      a cell for each configuration; if there are rivals, the caller draws it as a map
type pageTable struct {
	*rank.Comparison
	view    *rank.View   // has the series of the charts
	choice  *rank.Choice // nil unless the variants are those of a choice
	atEdges []*rank.Optimum
	others  []*rank.Conclusion
	columns []pageColumn
	main    pageColumn
}

func newPageTable(s *screen, view *rank.View) *pageTable {
	t := &pageTable{Comparison: s.Applicable(), view: view}
	if s.JudgedByFaults() {
		t.Comparison = s.OnlyFaulted()
		t.addFaults(s)
		return t
	}
	choice := t.Choice()
	if choice != nil && !choice.OfValues { // The sentence on a single row says itself if its optimum is at an edge.
		t.atEdges = choice.AtEdges()
	}
	if choice != nil && choice.Summarizes() {
		t.choice, t.Comparison = choice, choice.Comparison
	}
	if t.choice != nil && !t.choice.OfValues {
		for i, head := range ranktext.OptimumHeads(t.choice) {
			t.columns = append(t.columns, pageColumn{head, func(_ int, v *rank.Variant) answer.Cell { return ranktext.OptimumCells(t.choice, v)[i] }})
		}
	}
	t.addMetrics(secondaryColumn)
	if view.Base != "" && t.Comparison == view.Comparison {
		t.addBesideMain(pageColumn{"vs " + view.Layout.RelativeTo, func(conf int, v *rank.Variant) answer.Cell {
			return answer.Cell{Text: fullCell(&t.Configurations[conf], v.Name, view.Base)}
		}})
	}
	return t
}

// caveats returns those that only this table's marks need: of rows at different values, and of the leaders in other metrics.
func (t *pageTable) caveats() (all finding.Caveats) {
	if t.choice != nil && !t.choice.OfValues {
		all = slices.DeleteFunc(ranktext.CaveatsOf(t.Conclusion()), func(c finding.Caveat) bool { return c.Rival == "" })
	}
	for _, other := range t.others {
		if other.Leads != nil || other.By == rank.ByStarved { // even a tie can hide that a rare class starves
			all = append(all, ranktext.CaveatsOf(other).Only(finding.HiddenGroup)...)
		}
	}
	return all
}

// edge warns if the optimum of a contender may lie beyond the range.
func (t *pageTable) edge() []string {
	var places []string
	for _, o := range t.atEdges {
		places = append(places, prose.Quoted(o.Row.PlainName)+" at "+ranktext.PointTitle(o.Top.Point))
	}
	if places = slices.Compact(slices.Sorted(slices.Values(places))); places == nil {
		return nil
	}
	if len(places) > prose.MaxListed {
		places = append(places[:prose.MaxListed-1], "others")
	}
	return []string{"The sweep does not bracket every optimum (" + strings.Join(places, "; ") + "); add values around these."}
}

func (t *pageTable) table() (out answer.Table) {
	if isLoadSweep(t.Comparison) && t.choice == nil {
		return loadTable(t.Comparison, pageRows, pageColumns, t.row)
	}
	if t.hasAllMetrics() {
		out = t.byRow(pageRows)
	} else {
		out = t.condensed()
	}
	if !t.isGrid() {
		out.Note = prose.Breakable(prose.DotList([]string{out.Note, t.symbols(out)}))
	}
	return out
}

// hasAllMetrics reports whether the table has the form byRow.
func (t *pageTable) hasAllMetrics() bool {
	const maxGroups = 3 // More configurations are easier to compare side by side.
	confs, rows := len(t.Configurations), len(t.Rows())
	return confs == 1 || confs <= maxGroups && rows > 1 && confs*(rows+1) <= pageRows
}

func (t *pageTable) isGrid() bool {
	return len(t.Swept) > 1 && len(t.Configurations) > pageColumns && !t.JudgedByFaults()
}

func (t *pageTable) condensed() answer.Table {
	if t.isGrid() {
		return newGrid(t.Conclusion(), pageRows, pageColumns).table()
	}
	return t.along()
}

// indexes returns those of the configurations.
func (t *pageTable) indexes() (all []int) {
	for i := range t.Configurations {
		all = append(all, i)
	}
	return all
}

// symbols explains the marks of a table that has a row for each variant.
func (t *pageTable) symbols(table answer.Table) string {
	var best, tied, verdicts, intervals, weaker string
	for _, row := range table.Rows {
		for _, c := range row.Cells {
			if c.Mark == answer.Best {
				best = "best: beats all its rivals"
			} else if c.Mark == answer.Tied {
				tied = "tied: negligibly behind the top"
			}
		}
	}
	if !t.hasAllMetrics() && len(t.others) > 0 && hasRivals(t.Comparison) {
		verdicts = ranktext.VerdictLegend
	}
	for _, v := range t.Rows() {
		if v.Value.Known() {
			intervals = "± 95% confidence interval"
		}
		if !v.Serializable() {
			weaker = "* " + ranktext.WeakerHeading
		}
	}
	return prose.DotList([]string{best, tied, verdicts, ranktext.EdgeLegend(table), intervals, weaker})
}

func (t *pageTable) byRow(maxVariants int) answer.Table {
	out := answer.Table{Heads: []string{t.rowHead()}, Names: 1}
	for _, c := range t.columns {
		out.Heads = append(out.Heads, c.head)
	}
	for _, i := range skewFirst(t.indexes(), func(i int) *result.Result { return firstRun(t.Configurations[i]) }) {
		conf := &t.Configurations[i]
		if title := ranktext.Title(conf); title != "" {
			out.Rows = append(out.Rows, answer.Row{Heading: title})
		}
		shown := conf.InRankOrder()[:min(len(conf.Variants), maxVariants)]
		out.Note = omitted(prose.OfAll(len(shown), len(conf.Variants), "rows"))
		for _, v := range t.ordered(shown) {
			row := t.row(&v)
			for _, c := range t.columns {
				row.Cells = append(row.Cells, c.cell(i, &v))
			}
			out.Rows = append(out.Rows, row)
		}
	}
	return out
}

func (t *pageTable) along() answer.Table {
	all := t.indexes()
	shown, out := layout.Sampled(all, pageColumns), answer.Table{Title: prose.Capitalized(t.main.head), Heads: []string{t.rowHead()}, Names: 1}
	head := func(conf int) string { return ranktext.Title(&t.Configurations[conf]) }
	if len(t.Swept) == 1 {
		setting, labels := axisOf(t.Configurations)
		out.Title += " by " + setting
		head = func(conf int) string { return labels[conf] }
		shown = sampledAround(all, pageColumns, t.Crossovers(), 0, func(conf int) dimension.Value { return t.Configurations[conf].Values[0] })
	}
	add := func(row answer.Row, cell func(conf int) answer.Cell) {
		for _, conf := range shown {
			row.Cells = append(row.Cells, cell(conf))
		}
		out.Rows = append(out.Rows, row)
	}
	for _, conf := range shown {
		out.Heads = append(out.Heads, head(conf))
	}
	rows := t.ordered(chooseRows(t.Comparison, pageRows-len(t.others)-1))
	for _, v := range rows {
		add(t.row(&v), func(conf int) answer.Cell { return t.mainCell(conf, v.Name) })
	}
	if len(t.others) > 0 {
		out.Rows = append(out.Rows, answer.Row{Heading: "Other metrics"})
	}
	for _, other := range t.others {
		name := ranktext.Superlative(other.By)
		if !hasRivals(t.Comparison) {
			name = other.By.Metric().Title() + " under " + ranktext.RowName(&rows[0])
		}
		add(answer.Row{Cells: answer.Cells(name)}, func(conf int) answer.Cell { return ranktext.LeaderCell(other.Standings[conf], hasRivals(t.Comparison)) })
	}
	out.Note = omitted(prose.OfAll(len(shown), len(all), "columns"), prose.OfAll(len(rows), len(t.Rows()), "rows"))
	return out
}

// mainCell returns the main value of the named variant. In a choice, the best value takes the place of the interval.
func (t *pageTable) mainCell(conf int, name string) answer.Cell {
	v := t.Configurations[conf].Variant(name)
	if v == nil {
		return answer.Cell{Text: "–"}
	}
	cell := t.main.cell(conf, v)
	if len(v.Point) > 0 && !t.choice.OfValues && cell.Mark != answer.Warning {
		cell.Interval = "at " + ranktext.PointTitle(v.Point)
		if o := t.choice.OptimumOf(v); o != nil && o.MayLieBeyond() {
			cell.Interval += " " + ranktext.EdgeMark
		}
	}
	return cell
}

func (t *pageTable) ofValues() bool { return t.choice != nil && t.choice.OfValues }

func (t *pageTable) rowHead() string {
	if t.ofValues() {
		return t.Results[0].Settings().ProtocolLabel
	}
	return "protocol"
}

// ordered puts named rows and the values of a setting into their own order. Other variants keep that of their ranks.
func (t *pageTable) ordered(variants []rank.Variant) []rank.Variant {
	if t.ofValues() {
		all := t.Rows()
		place := func(v rank.Variant) int {
			return slices.IndexFunc(all, func(o rank.Variant) bool { return o.Name == v.Name })
		}
		slices.SortFunc(variants, func(x, y rank.Variant) int { return place(x) - place(y) })
	}
	return rank.InRowOrder(variants)
}

// row starts the row of a variant.
func (t *pageTable) row(v *rank.Variant) answer.Row {
	row := answer.Row{Series: SeriesOf(t.view, v), Cells: answer.Cells(ranktext.RowName(v))}
	if !v.Serializable() {
		row.Cells[0].Text += " *"
	}
	return row
}

// SeriesOf returns the series of a variant's runs in a view, which may arrange them differently.
func SeriesOf(view *rank.View, v *rank.Variant) (id string) {
	for _, conf := range view.Configurations {
		for _, o := range conf.Variants {
			if x, y := v.Runs[0], o.Runs[0]; x.Command == y.Command && x.Measured == y.Measured && x.Row == y.Row && bytes.Equal(x.Spec, y.Spec) {
				id = o.ID
			}
		}
	}
	return id
}
