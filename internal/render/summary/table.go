package summary

import (
	"slices"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
)

// table has the values, with a row for each protocol and a column for each scene, or for
// some of them where room is short.
func (a *bodyWriter) table(room int) summaryBody {
	for rows := max(1, room); ; rows-- {
		if body := a.sweep(a.inOrder(rows)); rows == 1 || strings.Count(body.text, "\n") <= room {
			return body
		}
	}
}

// sweep is the table for the protocols of order, with an overhead column if that fits.
func (a *bodyWriter) sweep(order []rank.Variant) summaryBody {
	setting, values := axisOf(a.Configurations)
	title, note := ranktext.MetricHeading(a.By)+" by "+setting, ""
	g, n := a.fitting(order)
	overhead := n == len(a.Configurations) && ranktext.Overheads(a.Comparison) != nil && a.tableOf(a.Configurations, order, true).OneLine(a.Width)
	if overhead {
		g, note = a.tableOf(a.Configurations, order, true), a.Style.Faint(ranktext.OverheadNote(order))
		last := values[n-1]
		if setting != "distribution" { // the name of a distribution explains itself
			last = setting + " " + last
		}
		title += "; main overhead (% of latency) at " + last
	}
	text := a.Wrap(title) + g.Text(a.Width) + omissionNote(a.Printer, prose.OfAll(n, len(a.Configurations), "columns")) + a.others(order) + note
	return summaryBody{text: text, hasOverhead: overhead}
}

// fitting is tableOf with as many scenes as there is room for, and their number.
func (a *bodyWriter) fitting(order []rank.Variant) (*layout.Table, int) {
	value := func(s rank.Configuration) runset.Value { return s.Values[0] }
	for n := min(len(a.Configurations), a.Width/leastColumn); ; n-- {
		if g := a.tableOf(sampledAround(a.Configurations, n, a.crossings, 0, value), order, false); n <= 2 || g.OneLine(a.Width) {
			return g, n
		}
	}
}

// inOrder returns at most that many contestants of the last scene, the best
// first, and who is best in some scene rather than others. Those that promise less come last,
// if there is room for all.
func (a *bodyWriter) inOrder(most int) []rank.Variant {
	last := &a.Configurations[len(a.Configurations)-1]
	strong, weak := last.ByRank(true), last.ByRank(false)
	for _, c := range a.AbsentFrom(last) {
		if c.Serializable() {
			strong = append(strong, c)
		} else {
			weak = append(weak, c)
		}
	}
	if len(strong)+len(weak) <= most {
		return append(strong, weak...)
	}
	if len(strong) == 0 {
		return weak[:most]
	}
	var best []string
	for i := range a.Configurations {
		best = append(best, a.Configurations[i].Best())
	}
	for i := len(strong) - 1; i >= 0 && len(strong) > most; i-- {
		if !slices.Contains(best, strong[i].Name) {
			strong = slices.Delete(strong, i, i+1)
		}
	}
	return strong[:min(len(strong), most)]
}

// others names those that are not in the table.
func (a *bodyWriter) others(shown []rank.Variant) string {
	last := &a.Configurations[len(a.Configurations)-1]
	text := ""
	for _, serializable := range []bool{true, false} {
		rest := slices.DeleteFunc(last.ByRank(serializable), func(c rank.Variant) bool {
			return slices.ContainsFunc(shown, func(o rank.Variant) bool { return o.Name == c.Name })
		})
		lead := "others"
		if !serializable {
			lead = ranktext.WeakerHeading
		}
		text += a.rates(lead+" (last column)", rest)
	}
	return text
}

// axis returns the name of a swept setting and the labels of its values. Zipfian distributions are
// labelled by their theta.
func axis(values []runset.Value) (setting string, labels []string) {
	zipfian := !slices.ContainsFunc(values, func(v runset.Value) bool { return !v.Zipfian() })
	for _, v := range values {
		if zipfian {
			setting, labels = "theta", append(labels, v.Keys.Theta)
		} else {
			setting, labels = v.Setting, append(labels, v.Text)
		}
	}
	return setting, labels
}

// axisOf is the axis of scenes that differ in one setting.
func axisOf(scenes []rank.Configuration) (string, []string) {
	var values []runset.Value
	for i := range scenes {
		values = append(values, scenes[i].Values[0])
	}
	return axis(values)
}

// tableOf has a row for each protocol of order.
func (a *bodyWriter) tableOf(scenes []rank.Configuration, order []rank.Variant, overhead bool) *layout.Table {
	_, values := axisOf(scenes)
	g := &layout.Table{Heads: append([]string{"protocol"}, values...), Names: 1}
	if overhead {
		g.Heads, g.Prose = append(g.Heads, "main overhead"), 1
	}
	for i, p := range order {
		if !p.Serializable() && (i == 0 || order[i-1].Serializable()) {
			g.Add(a.Style.Faint(ranktext.WeakerHeading))
		}
		cells := []string{p.Name}
		for j := range scenes {
			cell := "–"
			if c := scenes[j].Variant(p.Name); c != nil {
				cell = ranktext.ValueCell(c)
			}
			if scenes[j].Best() == p.Name {
				cell = a.Style.Good("best " + cell)
			}
			cells = append(cells, cell)
		}
		if overhead && scenes[len(scenes)-1].Variant(p.Name) != nil {
			cells = append(cells, ranktext.OverheadCell(&p, a.Style))
		}
		g.Add(cells...)
	}
	return g
}

// leastColumn is how much room a column of a table takes at least, with the gap before it.
const leastColumn = 3

// sampledAround returns n of the values of a swept setting, in order: the first and the last, the
// two ends of as many crossovers as fit, and then those that fill the widest gaps.
func sampledAround[T any](all []T, n int, crossovers []rank.Crossover, head int, value func(T) runset.Value) []T {
	if len(all) <= n {
		return all
	}
	kept := []int{0, len(all) - 1}
	for _, c := range crossovers {
		if c.Axis != head {
			continue
		}
		with := slices.Clone(kept)
		for _, s := range []*rank.Configuration{c.From, c.To} {
			with = append(with, slices.IndexFunc(all, func(x T) bool { return value(x) == s.Values[head] }))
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

// omissionNote says that a table has only these parts of what was compared, those that are not "".
func omissionNote(a prose.Printer, parts ...string) string {
	parts = slices.DeleteFunc(parts, func(p string) bool { return p == "" })
	if len(parts) == 0 {
		return ""
	}
	return a.Wrap("Showing " + strings.Join(parts, ", ") + "; see --details for all.")
}
