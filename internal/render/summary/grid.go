package summary

import (
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/dimension"
	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/base/layout"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
)

// These are the short and the long cell of a configuration in which no protocol beats all others.
const tie, noLeader = "tie", "no single leader"

// gridCell is the outcome of a configuration in two forms: short for a grid cell, and long for a table row.
type gridCell struct{ short, long string }

// gridCells returns the title of a grid of configurations, and a function that returns the cell of each
// configuration. If ranking is true, a cell names the best protocol. Otherwise there is only one protocol to
// rank, and a cell shows its value.
func (w *bodyWriter) gridCells() (title string, cell func(*rank.Configuration) gridCell, ranking bool) {
	several, weak := false, false
	for i := range w.Configurations {
		rivals := w.Configurations[i].Contenders()
		several, weak = several || len(rivals) > 1, weak || !rivals[0].Serializable()
	}
	best := func(conf *rank.Configuration) gridCell {
		switch s, top := conf.Standing(), conf.Contenders()[0]; {
		case s.Best() != "":
			return gridCell{s.Best(), s.Best()}
		case top.Undefined:
			return gridCell{"–", "undefined"}
		case s.Outcome == rank.Unlike:
			return gridCell{"no winner", "no winner"}
		case top.Unsteady():
			return gridCell{prose.UnsteadyMark, "not in steady state"}
		case s.Outcome == rank.Untested:
			return gridCell{"untested", "untested"}
		case s.Outcome == rank.Uncontested || s.Outcome == rank.Unranked:
			return gridCell{"–", "not compared"}
		default:
			return gridCell{tie, noLeader}
		}
	}
	rate := func(conf *rank.Configuration) gridCell {
		text := ranktext.ValueCell(&conf.Contenders()[0])
		return gridCell{text, text}
	}
	one, of := w.Configurations[0].Contenders()[0].Name, " of "
	if w.By.Metric().Class != metric.All { // the heading ends in "of CLASS"
		of = " with "
	}
	switch {
	case several && weak:
		return prose.Capitalized(ranktext.Superlative(w.By)) + ", all weaker than serializable", best, true
	case several:
		return prose.Capitalized(ranktext.Superlative(w.By)) + " among serializable protocols", best, true
	case len(w.Configurations[0].Variants) > 1 && weak:
		return ranktext.MetricHeading(w.By) + of + one + " (see --details for the runs without isolation)", rate, false
	case len(w.Configurations[0].Variants) > 1:
		return ranktext.MetricHeading(w.By) + of + one + " (the others are weaker than serializable)", rate, false
	default:
		return ranktext.MetricHeading(w.By) + of + one, rate, false
	}
}

// grid returns a grid over the two swept dimensions, with the best value in each cell.
func (w *bodyWriter) grid(room int) string {
	title, cell, ranking := w.gridCells()
	if ranking {
		title += " (" + tie + ": " + noLeader + ")"
	}
	cells := map[[2]dimension.Value]string{}
	var rows, cols []dimension.Value
	for i := range w.Configurations {
		conf := &w.Configurations[i]
		row, col := conf.Values[0], conf.Values[1]
		if !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
		if !slices.Contains(cols, col) {
			cols = append(cols, col)
		}
		cells[[2]dimension.Value{row, col}] = cell(conf).short
		if top := &conf.Contenders()[0]; ranking && !top.Undefined { // the value has the mark of an unsteady run
			cells[[2]dimension.Value{row, col}] = strings.TrimSpace(strings.TrimPrefix(cell(conf).short, prose.UnsteadyMark) + " " + ranktext.ValueCell(top))
		}
	}
	all := len(rows)
	same := func(v dimension.Value) dimension.Value { return v }
	rows = sampledAround(rows, max(2, room-5), w.crossovers, 0, same)
	down, labels := axis(rows)
	for n := min(len(cols), w.Width/minColumnWidth); ; n-- {
		shown := sampledAround(cols, n, w.crossovers, 1, same)
		across, heads := axis(shown)
		g := &layout.Table{Heads: append([]string{down + ` \ ` + across}, heads...), Names: 1}
		for i, row := range rows {
			line := []string{labels[i]}
			for _, col := range shown {
				line = append(line, cells[[2]dimension.Value{row, col}])
			}
			g.Add(line...)
		}
		if n <= 2 || g.OneLine(w.Width) {
			return w.Wrap(title) + g.Text(w.Width) + omissionNote(w.Printer, prose.OfAll(n, len(cols), "columns"), prose.OfAll(len(rows), all, "rows"))
		}
	}
}

// leadCounts says in how many configurations each protocol is best or, for a single protocol, the range of
// its values.
func (w *bodyWriter) leadCounts() string {
	title, cell, ranking := w.gridCells()
	wins := map[string]int{}
	var names []string
	least, most := &w.Configurations[0], &w.Configurations[0]
	for i := range w.Configurations {
		conf := &w.Configurations[i]
		if name := cell(conf).long; wins[name] == 0 {
			names = append(names, name)
		}
		wins[cell(conf).long]++
		if conf.Contenders()[0].Undefined {
			continue
		}
		if least.Contenders()[0].Undefined {
			least, most = conf, conf
		}
		if rate := conf.Contenders()[0].Value.Mean; rate < least.Contenders()[0].Value.Mean {
			least = conf
		} else if rate > most.Contenders()[0].Value.Mean {
			most = conf
		}
	}
	if !ranking {
		return w.Wrap(title + ": from " + cell(least).long + " for " + ranktext.Title(least) + " to " + cell(most).long + " for " + ranktext.Title(most))
	}
	slices.SortStableFunc(names, func(x, y string) int { return wins[y] - wins[x] })
	g := &layout.Table{Heads: []string{"protocol", "configurations (of " + strconv.Itoa(len(w.Configurations)) + ")"}, Names: 1}
	for _, p := range names {
		g.Add(p, strconv.Itoa(wins[p]))
	}
	return w.Wrap(title) + g.Text(w.Width)
}
