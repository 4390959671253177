package summary

import (
	"slices"
	"strconv"

	"interleave/internal/analysis/metric"
	"interleave/internal/analysis/rank"
	"interleave/internal/analysis/runset"
	"interleave/internal/base/layout"
	"interleave/internal/render/prose"
	"interleave/internal/render/ranktext"
)

// tie is the cell of a scene in which no protocol has a significant lead.
const tie = "tie"

// mapCell is the outcome of a configuration, for a narrow cell and for a row of its own.
type mapCell struct{ short, long string }

// mapped says what a map of scenes shows, and gives each scene's cell: who is best or, where
// only one protocol is in question, its value.
func (a *bodyWriter) mapped() (title string, cell func(*rank.Configuration) mapCell, ranking bool) {
	several, weak := false, false
	for i := range a.Configurations {
		rivals := a.Configurations[i].Contenders()
		several, weak = several || len(rivals) > 1, weak || !rivals[0].Serializable()
	}
	best := func(s *rank.Configuration) mapCell {
		rivals := s.Contenders()
		switch name := rank.Winner(rivals); {
		case rivals[0].Undefined:
			return mapCell{"–", "undefined"}
		case !a.By.Default() && !s.Testable() && !rivals[0].Unsteady():
			return mapCell{"untested", "untested"}
		case name != "":
			return mapCell{name, name}
		case rivals[0].Unsteady():
			return mapCell{prose.UnsteadyMark, "not in steady state"}
		default:
			return mapCell{tie, "no significant lead"}
		}
	}
	rate := func(s *rank.Configuration) mapCell {
		text := ranktext.ValueCell(&s.Contenders()[0])
		return mapCell{text, text}
	}
	one, of := a.Configurations[0].Contenders()[0].Name, " of "
	if a.By.Metric().Class != metric.All { // the heading ends in "of CLASS"
		of = " with "
	}
	switch {
	case several && weak:
		return prose.Capitalized(ranktext.Superlative(a.By)) + ", all weaker than serializable", best, true
	case several:
		return prose.Capitalized(ranktext.Superlative(a.By)) + " among serializable protocols", best, true
	case len(a.Configurations[0].Variants) > 1 && weak:
		return ranktext.MetricHeading(a.By) + of + one + " (see --details for the runs without isolation)", rate, false
	case len(a.Configurations[0].Variants) > 1:
		return ranktext.MetricHeading(a.By) + of + one + " (the others are weaker than serializable)", rate, false
	default:
		return ranktext.MetricHeading(a.By) + of + one, rate, false
	}
}

// crossTable is a map over the two settings that take several values.
func (a *bodyWriter) crossTable(room int) string {
	title, cell, ranking := a.mapped()
	if ranking {
		title += " (" + tie + ": no significant lead)"
	}
	cells := map[[2]runset.Value]string{}
	var rows, cols []runset.Value
	for i := range a.Configurations {
		s := &a.Configurations[i]
		row, col := s.Values[0], s.Values[1]
		if !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
		if !slices.Contains(cols, col) {
			cols = append(cols, col)
		}
		cells[[2]runset.Value{row, col}] = cell(s).short
	}
	all := len(rows)
	same := func(v runset.Value) runset.Value { return v }
	rows = sampledAround(rows, max(2, room-5), a.crossings, 0, same)
	down, labels := axis(rows)
	for n := min(len(cols), a.Width/leastColumn); ; n-- {
		shown := sampledAround(cols, n, a.crossings, 1, same)
		across, heads := axis(shown)
		g := &layout.Table{Heads: append([]string{down + ` \ ` + across}, heads...), Names: 1}
		for i, row := range rows {
			line := []string{labels[i]}
			for _, col := range shown {
				line = append(line, cells[[2]runset.Value{row, col}])
			}
			g.Add(line...)
		}
		if n <= 2 || g.OneLine(a.Width) {
			return a.Wrap(title) + g.Text(a.Width) + omissionNote(a.Printer, prose.OfAll(n, len(cols), "columns"), prose.OfAll(len(rows), all, "rows"))
		}
	}
}

// count says in how many scenes each protocol is best, or the range of the values of a single one.
func (a *bodyWriter) count() string {
	title, cell, ranking := a.mapped()
	wins := map[string]int{}
	var names []string
	least, most := &a.Configurations[0], &a.Configurations[0]
	for i := range a.Configurations {
		s := &a.Configurations[i]
		if name := cell(s).long; wins[name] == 0 {
			names = append(names, name)
		}
		wins[cell(s).long]++
		if s.Contenders()[0].Undefined {
			continue
		}
		if least.Contenders()[0].Undefined {
			least, most = s, s
		}
		if rate := s.Contenders()[0].Value.Mean; rate < least.Contenders()[0].Value.Mean {
			least = s
		} else if rate > most.Contenders()[0].Value.Mean {
			most = s
		}
	}
	if !ranking {
		return a.Wrap(title + ": from " + cell(least).long + " for " + ranktext.Title(least) + " to " + cell(most).long + " for " + ranktext.Title(most))
	}
	slices.SortStableFunc(names, func(x, y string) int { return wins[y] - wins[x] })
	g := &layout.Table{Heads: []string{"protocol", "configurations (of " + strconv.Itoa(len(a.Configurations)) + ")"}, Names: 1}
	for _, p := range names {
		g.Add(p, strconv.Itoa(wins[p]))
	}
	return a.Wrap(title) + g.Text(a.Width)
}
