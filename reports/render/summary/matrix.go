package summary

import (
	"cmp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/metric"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/runtext"
	"interleave/reports/result"
)

// A matrix shows one value of each variant, with a column for each value of a swept setting. If other settings are swept
// too, each combination of theirs is a panel of rows.
type matrix struct {
	heads  []string
	panels []panel
	cell   func(entry) answer.Cell
	// last returns the cell that ends the row of the named variant, under lastHead. It is nil if there is no such column.
	last     func(p panel, name string) answer.Cell
	lastHead string
}

// A panel has the index of the configuration in each column of a matrix, or -1 if that combination did not run.
type panel struct {
	title string
	confs []int
}

// newPanel places the members of p in the columns of the values xs.
func newPanel(p dimension.Panel, xs []dimension.Value) panel {
	out := panel{title: ranktext.PointTitle(p.Rest)}
	for _, x := range xs {
		conf := -1
		if at := slices.Index(p.Xs, x); at >= 0 {
			conf = p.Members[at]
		}
		out.confs = append(out.confs, conf)
	}
	return out
}

// matrixTable returns the table of some rows and columns of a matrix.
func (s *sheet) matrixTable(m matrix, rows []rank.Variant, columns []int) answer.Table {
	t := s.newTable(answer.Matrix)
	for _, i := range columns {
		t.Heads = append(t.Heads, m.heads[i])
	}
	if m.last != nil {
		t.Heads = append(t.Heads, m.lastHead)
	}
	for _, p := range m.panels {
		addHeading(&t, p.title)
		for row, v := range rows {
			var cells []answer.Cell
			for _, i := range columns {
				cell := answer.Cell{Text: "–"}
				if e, ran := s.entry(p.confs[i], v.Name); ran {
					cell = m.cell(e)
				}
				cells = append(cells, cell)
			}
			if m.last != nil {
				cells = append(cells, m.last(p, v.Name))
			}
			s.addRow(&t, rows, row, cells)
		}
	}
	return t
}

// byConfiguration returns the form with a row for each variant and a column for each configuration. If it must omit columns,
// it keeps those next to a crossover. In a terminal, its size counts one more column, for the main overhead.
func (s *sheet) byConfiguration() form {
	n, shown := len(s.Configurations), s.matrixColumn()
	m := matrix{panels: []panel{{confs: indexes(n)}}, cell: shown.cell}
	title, setting := shown.head, ""
	sample := func(columns int) []int { return layout.Sampled(indexes(n), columns) }
	if len(s.Swept) == 1 {
		values, crossovers := dimension.Along(s.Points(), s.Configurations[0].Values[0].Dimension()), s.Crossovers()
		setting, m.heads = axis(values)
		title += " by " + setting
		sample = func(columns int) []int {
			return sampledAround(indexes(n), columns, crossovers, 0, func(conf int) dimension.Value { return values[conf] })
		}
	} else {
		for i := range s.Configurations {
			m.heads = append(m.heads, ranktext.Title(&s.Configurations[i]))
		}
	}

	variants, leaderRows := len(s.Rows()), 0
	if s.page {
		leaderRows = len(s.others) + 1
	}
	return form{whole: size{variants + leaderRows, n + 1}, least: size{leaderRows + 1, min(2, n)}, table: func(z size) answer.Table {
		rows, columns := s.ordered(chooseRows(s.Comparison, s.standings, z.rows-leaderRows)), sample(z.columns)
		var t answer.Table
		if z.columns > n && !s.page && s.choice == nil && !s.Faulted() && slices.ContainsFunc(rows, hasOverhead) {
			t = s.matrixTable(s.withOverhead(m), rows, columns)
			t.Title, t.Prose = title+"; main overhead (% of latency) at "+valueName(setting, m.heads[n-1]), 1
		} else {
			t = s.matrixTable(m, rows, columns)
			t.Title = title
		}
		s.addLeaders(&t, &rows[0], columns)

		omittedColumns := prose.OfAll(len(columns), n, "columns")
		if s.page {
			t.Note = s.note(omitted(omittedColumns, prose.OfAll(len(rows), variants, "rows")), s.legend(t)...)
		} else {
			t.Note = s.note(omitted(omittedColumns), append(s.valuesOfOthers(rows), s.legend(t)...)...)
		}
		return t
	}}
}

// withOverhead adds the main overhead of each variant in the last configuration.
func (s *sheet) withOverhead(m matrix) matrix {
	m.lastHead = "main overhead"
	m.last = func(p panel, name string) answer.Cell {
		if e, ran := s.entry(p.confs[len(p.confs)-1], name); ran {
			return s.overhead(e)
		}
		return answer.Cell{}
	}
	return m
}

func valueName(setting, value string) string {
	if setting == "distribution" { // The name of a distribution explains itself.
		return value
	}
	return setting + " " + value
}

const otherMetricsHeading = "Other metrics"

// addLeaders adds a row for each of the other metrics, with its leader in each configuration. Without rivals, the row has the
// values of the only contender.
func (s *sheet) addLeaders(t *answer.Table, contender *rank.Variant, confs []int) {
	if len(s.others) == 0 {
		return
	}
	addHeading(t, otherMetricsHeading)
	rivals := hasRivals(s.Comparison)
	for _, other := range s.others {
		cells := answer.Cells(ranktext.Superlative(other.By))
		if !rivals {
			cells = answer.Cells(other.By.Metric().Title() + " under " + s.name(contender))
		}
		for _, conf := range confs {
			cells = append(cells, ranktext.LeaderCell(other.Standings[conf], rivals))
		}
		t.Rows = append(t.Rows, answer.Row{Cells: cells})
	}
}

// valuesOfOthers lists the variants that a table omits, with their values in the last configuration.
func (s *sheet) valuesOfOthers(shown []rank.Variant) (lines []string) {
	last := &s.Configurations[len(s.Configurations)-1]
	for _, serializable := range []bool{true, false} {
		var values []string
		for _, v := range last.ByRank(serializable) {
			if !slices.ContainsFunc(shown, func(o rank.Variant) bool { return o.Name == v.Name }) {
				values = append(values, v.Name+layout.NoBreak+ranktext.ValueText(&v))
			}
		}
		lead := "others"
		if !serializable {
			lead = ranktext.WeakerHeading
		}
		if values != nil {
			lines = append(lines, lead+" (last column): "+strings.Join(values, ", "))
		}
	}
	return lines
}

// stacked returns the form of a sweep of several settings with a column for each value of the setting that has the most, and
// a panel for each combination of the others. It can omit only the variants that are weaker than serializable. ok is false
// if the panels have different columns.
func (s *sheet) stacked() (_ form, ok bool) {
	panels, shown := panelsOf(s.Comparison, s.longestAxis()), s.matrixColumn()
	xs := panels[0].Xs
	setting, heads := axis(xs)
	m := matrix{heads: heads, cell: shown.cell}
	for _, p := range panels {
		if !slices.Equal(p.Xs, xs) {
			return form{}, false
		}
		m.panels = append(m.panels, newPanel(p, xs))
	}
	all := s.Rows()
	serializable := slices.DeleteFunc(slices.Clone(all), func(v rank.Variant) bool { return !v.Serializable() })
	least := size{cmp.Or(len(serializable), len(all)), len(xs)}
	return form{whole: size{len(all), len(xs)}, least: least, table: func(z size) answer.Table {
		rows := chooseRows(s.Comparison, s.standings, z.rows)
		t := s.matrixTable(m, rows, indexes(len(xs)))
		t.Title = shown.head + " by " + setting
		t.Note = s.note(omitted(prose.OfAll(len(rows), len(all), "protocols (the others are weaker)")))
		return t
	}}, true
}

// byPanel returns all values of a view, with its x-axis in the columns, and a table for each combination of the other
// dimensions. It also returns their common heading.
func (s *sheet) byPanel() (heading string, tables []answer.Table) {
	heading, cell := ranktext.MetricHeading(s.By), s.matrixColumn().cell
	if s.base != nil {
		heading, cell = s.By.Metric().Heading()+" relative to "+s.base.PlainName, s.ratio
	}
	x := columnAxis(s.Comparison, s.view.Axis)
	if s.view.Layout.X != "" && s.view.Axis.Setting == "" { // The rows are the x-axis.
		x = dimension.Axis{}
	}
	if x.Setting != "" {
		name, _ := axis(dimension.Along(s.Points(), x.Dimension))
		heading += " by " + name
	}
	rows := s.ordered(s.Rows())
	for _, p := range panelsOf(s.Comparison, x) {
		m := matrix{heads: []string{s.By.Metric().Title()}, panels: []panel{{confs: p.Members}}, cell: cell}
		if p.Xs != nil {
			_, m.heads = axis(p.Xs)
		}
		t := s.matrixTable(m, rows, indexes(len(m.heads)))
		t.Title = ranktext.PointTitle(p.Rest)
		tables = append(tables, t)
	}
	return heading, tables
}

// isLoadSweep reports whether a comparison in throughput raises the arrival rate. All protocols that sustain a rate have
// the same throughput, so their latencies take its place.
func isLoadSweep(c *rank.Comparison) bool {
	isClosed := func(r *result.Result) bool { return r.Setting("rate") == "0" }
	return c.By.Default() && slices.Contains(c.Swept, "rate") && !c.Faulted() && !result.HasDeadlines(c.Results...) &&
		!slices.ContainsFunc(c.Results, isClosed)
}

// byLoad returns the form with the p99 latency of each variant by arrival rate, and its highest throughput. It has a panel
// for as many combinations of the other settings as fit.
func (s *sheet) byLoad() form {
	latencies := s.newSheet(s.Under(rank.ByP99), s.view)
	rates, rows := s.Along(slices.Index(s.Swept, "rate")), s.ordered(s.Rows())
	_, heads := axis(rates)
	var all []panel
	for _, p := range panelsOf(s.Comparison, dimension.Axis{Setting: "rate", Discrete: true}) {
		all = append(all, newPanel(p, rates))
	}
	f := form{whole: size{len(all) * (len(rows) + 1), len(rates)}, least: size{columns: 2}}
	if !s.page {
		f.least.rows = prose.ScreenLines - 6 // A panel is worth more than the remarks that it pushes off the screen.
	}
	f.table = func(z size) answer.Table {
		panels, columns := layout.Sampled(all, max(2, z.rows/(len(rows)+1))), layout.Sampled(indexes(len(rates)), z.columns)
		m := matrix{heads: heads, panels: panels, cell: latencyUnderLoad, last: latencies.highestThroughput, lastHead: "txn/s"}
		t := latencies.matrixTable(m, rows, columns)
		t.Title = ranktext.MetricHeading(rank.ByP99) + " by arrival rate (requests/s), and highest throughput"
		t.Note = s.note(omitted(prose.OfAll(len(columns), len(rates), "rates"), prose.OfAll(len(panels), len(all), "groups")), s.weakerLegend())
		return t
	}
	return f
}

// latencyUnderLoad returns a variant's latency, or the reason why it cannot be compared.
func latencyUnderLoad(e entry) answer.Cell {
	return answer.Cell{Text: cmp.Or(ranktext.Disqualification(e.standing, e.Variant), ranktext.ValueCell(e.Variant))}
}

// highestThroughput returns that of a variant over the rates of a panel, or a dash if none of its runs there has succeeded.
func (s *sheet) highestThroughput(p panel, name string) answer.Cell {
	highest := -1.0
	for _, conf := range p.confs {
		if e, ran := s.entry(conf, name); ran && e.State().Failure == nil {
			highest = max(highest, e.Throughput().Mean)
		}
	}
	if highest < 0 {
		return answer.Cell{Text: "–"}
	}
	return answer.Cell{Text: units.Rate(highest)}
}

// matrixColumn returns the one value that a matrix has of each variant. Its head is the title of the matrix.
func (s *sheet) matrixColumn() column {
	switch title := ranktext.MetricHeading(s.By); {
	case s.faults:
		return column{head: prose.Capitalized(runtext.TimeToRecover.Title), cell: recoveryWithLosses}
	case s.atOptima():
		return column{head: title, cell: s.valueAtOptimum}
	case s.page || s.choice != nil:
		return column{head: title, cell: markedValue}
	case s.By == rank.ByGoodput:
		return column{head: title + " and missed share", cell: shortValue}
	default:
		return column{head: title, cell: shortValue}
	}
}

// shortValue has no confidence interval, so that a terminal has room for more columns. A warning precedes the number, which
// keeps the numbers aligned.
func shortValue(e entry) answer.Cell {
	cell := markedValue(e)
	if e.By == rank.ByGoodput && result.HasDeadlines(e.Runs...) {
		cell.Text += layout.NoBreak + "(" + runtext.ShareCell(result.MissedMetric.Metric, e.Runs...) + ")"
	}
	if cell.Mark == answer.Warning {
		cell.Text = cell.Interval + " " + cell.Text
	}
	return answer.Cell{Text: cell.Text, Mark: cell.Mark}
}

// valueAtOptimum has the best value of the chosen settings in place of the confidence interval.
func (s *sheet) valueAtOptimum(e entry) answer.Cell {
	cell := markedValue(e)
	if len(e.Point) > 0 && cell.Mark != answer.Warning {
		cell.Interval = "at " + ranktext.PointTitle(e.Point)
		if o := s.choice.OptimumOf(e.Variant); o != nil && o.MayLieBeyond() {
			cell.Interval += " " + ranktext.EdgeMark
		}
	}
	return cell
}

// recoveryWithLosses adds the share of lost requests to the time to recover. A protocol that recovers by giving up requests
// would otherwise seem to do so for free.
func recoveryWithLosses(e entry) answer.Cell {
	cell, lost := timeToRecover(e), result.FailedMetric.Metric
	if result.HasDeadlines(e.Runs...) {
		lost = result.MissedMetric.Metric
	}
	if share, _ := metric.Mean(lost, e.Runs); share > 0 {
		cell.Interval = prose.DotList([]string{cell.Interval, units.Share(share) + " " + lost.Name})
	}
	return cell
}
