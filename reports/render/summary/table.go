package summary

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/reports/analysis/dimension"
	"interleave/reports/analysis/rank"
	"interleave/reports/render/answer"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/result"
)

// table returns a table of values, with a row for each protocol and a column for each configuration. It
// omits rows and columns that do not fit.
func (w *bodyWriter) table(room int) summaryBody {
	for rows := max(1, room); ; rows-- {
		if body := w.sweep(chooseRows(w.Comparison, rows)); rows == 1 || strings.Count(body.text, "\n") <= room {
			return body
		}
	}
}

// sweep returns the table for the given variants, with an overhead column if that fits.
func (w *bodyWriter) sweep(order []rank.Variant) summaryBody {
	setting, values := axisOf(w.Configurations)
	title := w.tableTitle(setting)
	g, n := w.fitting(order)
	conflicts := !w.Faulted() && slices.ContainsFunc(order, func(v rank.Variant) bool { return v.MainOverhead().Share > 0 })
	if n == len(w.Configurations) && conflicts && w.tableOf(w.Configurations, order, true).OneLine(w.Width) {
		g = w.tableOf(w.Configurations, order, true)
		last := values[n-1]
		if setting != "distribution" { // the name of a distribution explains itself
			last = setting + " " + last
		}
		title += "; main overhead (% of latency) at " + last
	}
	text := w.Wrap(title) + g.Text(w.Width) + omissionNote(w.Printer, prose.OfAll(n, len(w.Configurations), "columns")) + w.others(order)
	if w.Choice() != nil && strings.Contains(g.Text(w.Width), string(answer.Best)) { // A reader may look for a row's optimum.
		text += w.Wrap("best: beats the other protocols in its column")
	}
	return summaryBody{text: text}
}

func (w *bodyWriter) tableTitle(setting string) string {
	title := ranktext.MetricHeading(w.By)
	if w.By == rank.ByGoodput {
		title += " and missed share"
	}
	return title + " by " + setting
}

// fitting calls tableOf with as many configurations as fit, and also returns their number.
func (w *bodyWriter) fitting(order []rank.Variant) (*layout.Table, int) {
	value := func(conf rank.Configuration) dimension.Value { return conf.Values[0] }
	for n := min(len(w.Configurations), w.Width/minColumnWidth); ; n-- {
		if g := w.tableOf(sampledAround(w.Configurations, n, w.crossovers, 0, value), order, false); n <= 2 || g.OneLine(w.Width) {
			return g, n
		}
	}
}

// chooseRows chooses the variants for a table whose number of rows is limited to most, and orders them by their
// rank in the last configuration. If all variants fit, those weaker than serializable follow the serializable
// ones. Otherwise it keeps only serializable variants, if there are any, and prefers those that are best in some
// configuration.
func chooseRows(c *rank.Comparison, most int) []rank.Variant {
	last := &c.Configurations[len(c.Configurations)-1]
	strong, weak := last.ByRank(true), last.ByRank(false)
	for _, v := range c.AbsentFrom(last) {
		if v.Serializable() {
			strong = append(strong, v)
		} else {
			weak = append(weak, v)
		}
	}
	if len(strong)+len(weak) <= most {
		return append(strong, weak...)
	}
	if len(strong) == 0 {
		strong = weak
	}
	var best []string
	for i := range c.Configurations {
		best = append(best, c.Configurations[i].Standing().Best())
	}
	for i := len(strong) - 1; i >= 0 && len(strong) > most; i-- {
		if !slices.Contains(best, strong[i].Name) {
			strong = slices.Delete(strong, i, i+1)
		}
	}
	return strong[:min(len(strong), most)]
}

// others lists the variants that the table omits.
func (w *bodyWriter) others(shown []rank.Variant) string {
	last := &w.Configurations[len(w.Configurations)-1]
	text := ""
	for _, serializable := range []bool{true, false} {
		rest := slices.DeleteFunc(last.ByRank(serializable), func(v rank.Variant) bool {
			return slices.ContainsFunc(shown, func(o rank.Variant) bool { return o.Name == v.Name })
		})
		lead := "others"
		if !serializable {
			lead = ranktext.WeakerHeading
		}
		text += w.listValues(lead+" (last column)", rest)
	}
	return text
}

// axis returns the name of a swept setting and the labels of its values. Zipfian distributions are
// labelled by their theta. The runs to which the setting does not apply have no value.
func axis(values []dimension.Value) (setting string, labels []string) {
	zipfian := !slices.ContainsFunc(values, func(v dimension.Value) bool { return !v.Zipfian() })
	for _, v := range values {
		if zipfian {
			setting, labels = "theta", append(labels, v.Keys.Theta)
		} else {
			setting, labels = v.Dimension().Name(), append(labels, cmp.Or(v.Label(), "n/a"))
		}
	}
	return setting, labels
}

// axisOf calls axis on the values of configurations that differ in only one setting.
func axisOf(confs []rank.Configuration) (string, []string) {
	var values []dimension.Value
	for i := range confs {
		values = append(values, confs[i].Values[0])
	}
	return axis(values)
}

// tableOf returns a table with a row for each variant in order.
func (w *bodyWriter) tableOf(confs []rank.Configuration, order []rank.Variant, overhead bool) *layout.Table {
	_, values := axisOf(confs)
	return w.columnsOf(confs, values, order, overhead)
}

// stacked returns the tables of a sweep of several dimensions as one, with a subheading for each. It leaves out the
// variants that are weaker than serializable if they do not fit in room lines. It returns "" if the others do not fit.
func (w *bodyWriter) stacked(room int) string {
	x, _ := dimension.Longest(w.Points(), dimension.Dimension{})
	x = columnAxis(w.Comparison, x)
	panels, all := panelsOf(w.Comparison, x), chooseRows(w.Comparison, math.MaxInt)
	setting, values := axis(panels[0].Xs)
	if slices.ContainsFunc(panels, func(p dimension.Panel) bool { return !slices.Equal(p.Xs, panels[0].Xs) }) {
		return ""
	}
	for _, order := range [][]rank.Variant{all, slices.DeleteFunc(slices.Clone(all), func(v rank.Variant) bool { return !v.Serializable() })} {
		if len(order) == 0 || len(panels)*(len(order)+1) > room {
			continue
		}
		g := &layout.Table{Heads: append([]string{"protocol"}, values...), Names: 1}
		for _, p := range panels {
			var confs []rank.Configuration
			for _, member := range p.Members {
				confs = append(confs, w.Configurations[member])
			}
			if title := ranktext.PointTitle(p.Rest); title != "" {
				g.Add(title)
			}
			g.Rows = append(g.Rows, w.columnsOf(confs, values, order, false).Rows...)
		}
		text := w.Wrap(w.tableTitle(setting)) + g.Text(w.Width) + omissionNote(w.Printer, prose.OfAll(len(order), len(all), "protocols (the others are weaker)"))
		if g.OneLine(w.Width) && strings.Count(text, "\n") <= room {
			return text
		}
	}
	return ""
}

// columnsOf is tableOf with the given headings of the configurations.
func (w *bodyWriter) columnsOf(confs []rank.Configuration, values []string, order []rank.Variant, overhead bool) *layout.Table {
	g := &layout.Table{Heads: append([]string{"protocol"}, values...), Names: 1}
	if overhead {
		g.Heads, g.Prose = append(g.Heads, "main overhead"), 1
	}
	var standings []rank.Standing
	for i := range confs {
		standings = append(standings, confs[i].Standing())
	}
	for i, p := range order {
		if !p.Serializable() && (i == 0 || order[i-1].Serializable()) {
			g.Add(w.Style.Faint(ranktext.WeakerHeading))
		}
		cells := []string{p.Name}
		for j := range confs {
			cells = append(cells, w.cell(standings[j], confs[j].Variant(p.Name)))
		}
		if overhead && confs[len(confs)-1].Variant(p.Name) != nil {
			cells = append(cells, ranktext.OverheadCell(&p, w.Style))
		}
		g.Add(cells...)
	}
	return g
}

// cell returns the value of a variant, which may be nil, after its mark.
func (w *bodyWriter) cell(s rank.Standing, v *rank.Variant) string {
	if v == nil {
		return "–"
	}
	cell := ranktext.MarkedCell(s, v)
	if w.By == rank.ByGoodput && result.HasDeadlines(v.Runs...) {
		cell.Text += layout.NoBreak + "(" + missedColumn.cell(v) + ")"
	}
	switch cell.Mark {
	case answer.Best, answer.Tied:
		return w.Style.Good(string(cell.Mark) + " " + cell.Text)
	case answer.Warning:
		return w.Style.Bad(cell.Interval + " " + cell.Text)
	default:
		return cell.Text
	}
}

// minColumnWidth is the minimum width of a table column, including the gap before it.
const minColumnWidth = 3

// sampledAround selects n of the values of a swept setting, and returns them in order. It takes the first and
// the last value, then the values on both sides of as many crossovers as fit, and then values from the middle of
// the widest remaining gaps.
func sampledAround[T any](all []T, n int, crossovers []rank.Crossover, head int, value func(T) dimension.Value) []T {
	if len(all) <= n {
		return all
	}
	kept := []int{0, len(all) - 1}
	for _, c := range crossovers {
		if c.Axis != head {
			continue
		}
		with := slices.Clone(kept)
		for _, conf := range []*rank.Configuration{c.From, c.To} {
			with = append(with, slices.IndexFunc(all, func(x T) bool { return value(x) == conf.Values[head] }))
		}
		slices.Sort(with)
		if with = slices.Compact(with); len(with) <= n {
			kept = with
		}
	}
	if len(kept) == 2 {
		return layout.Sampled(all, n)
	}
	for len(kept) < n {
		widest := 1
		for i := range kept[1:] {
			if kept[i+1]-kept[i] > kept[widest]-kept[widest-1] {
				widest = i + 1
			}
		}
		kept = slices.Insert(kept, widest, (kept[widest-1]+kept[widest])/2)
	}
	sample := make([]T, n)
	for i, at := range kept {
		sample[i] = all[at]
	}
	return sample
}

// omitted states how much of a comparison a table shows. It ignores empty arguments, and returns "" if all are empty.
func omitted(parts ...string) string {
	parts = slices.DeleteFunc(parts, func(p string) bool { return p == "" })
	if len(parts) == 0 {
		return ""
	}
	return "showing " + strings.Join(parts, ", ")
}

func omissionNote(p prose.Printer, parts ...string) string { return seeDetails(p, omitted(parts...)) }

func seeDetails(p prose.Printer, omission string) string {
	if omission == "" {
		return ""
	}
	return p.Wrap(prose.Capitalized(omission) + "; see --details for all.")
}

// listValues lists variants with their values.
func (w *bodyWriter) listValues(lead string, all []rank.Variant) string {
	if len(all) == 0 {
		return ""
	}
	var parts []string
	for i := range all {
		parts = append(parts, all[i].Name+layout.NoBreak+ranktext.ValueText(&all[i]))
	}
	return w.Wrap(lead + ": " + strings.Join(parts, ", "))
}
