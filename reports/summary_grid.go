package reports

import (
	"slices"
	"strconv"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
)

// tie is the cell of a scene in which no protocol has a significant lead.
const tie = "tie"

// mapCell is the outcome of a configuration, for a narrow cell and for a row of its own.
type mapCell struct{ short, long string }

// mapped says what a map of scenes shows, and gives each scene's cell: who is best or, where
// only one protocol is in question, its value.
func (a *bodyWriter) mapped() (title string, cell func(*scene) mapCell, ranking bool) {
	several, weak := false, false
	for i := range a.scenes {
		rivals := a.scenes[i].rivals()
		several, weak = several || len(rivals) > 1, weak || !rivals[0].serializable()
	}
	best := func(s *scene) mapCell {
		rivals := s.rivals()
		switch name := winner(rivals); {
		case rivals[0].undefined:
			return mapCell{"–", "undefined"}
		case !a.by.Default() && !s.testable() && !rivals[0].unsteady():
			return mapCell{"untested", "untested"}
		case name != "":
			return mapCell{name, name}
		case rivals[0].unsteady():
			return mapCell{unsteadyMark, "not in steady state"}
		default:
			return mapCell{tie, "no significant lead"}
		}
	}
	rate := func(s *scene) mapCell { text := valueCell(&s.rivals()[0]); return mapCell{text, text} }
	one, of := a.scenes[0].rivals()[0].name, " of "
	if a.by.Metric().Class != metric.All { // the heading ends in "of CLASS"
		of = " with "
	}
	switch {
	case several && weak:
		return capitalized(superlative(a.by)) + ", all weaker than serializable", best, true
	case several:
		return capitalized(superlative(a.by)) + " among serializable protocols", best, true
	case len(a.scenes[0].contestants) > 1 && weak:
		return metricHeading(a.by) + of + one + " (see --details for the runs without isolation)", rate, false
	case len(a.scenes[0].contestants) > 1:
		return metricHeading(a.by) + of + one + " (the others are weaker than serializable)", rate, false
	default:
		return metricHeading(a.by) + of + one, rate, false
	}
}

// crossTable is a map over the two settings that take several values.
func (a *bodyWriter) crossTable(room int) string {
	title, cell, ranking := a.mapped()
	if ranking {
		title += " (" + tie + ": no significant lead)"
	}
	cells := map[[2]sweptSetting]string{}
	var rows, cols []sweptSetting
	for i := range a.scenes {
		s := &a.scenes[i]
		row, col := s.label[0], s.label[1]
		if !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
		if !slices.Contains(cols, col) {
			cols = append(cols, col)
		}
		cells[[2]sweptSetting{row, col}] = cell(s).short
	}
	all := len(rows)
	same := func(v sweptSetting) sweptSetting { return v }
	rows = sampledAround(rows, max(2, room-5), a.crossings, 0, same)
	down, labels := axis(rows)
	for n := min(len(cols), a.width/leastColumn); ; n-- {
		shown := sampledAround(cols, n, a.crossings, 1, same)
		across, heads := axis(shown)
		g := &layout.Table{Heads: append([]string{down + ` \ ` + across}, heads...), Names: 1}
		for i, row := range rows {
			line := []string{labels[i]}
			for _, col := range shown {
				line = append(line, cells[[2]sweptSetting{row, col}])
			}
			g.Add(line...)
		}
		if n <= 2 || g.OneLine(a.width) {
			return a.wrap(title) + g.Text(a.width) + omissionNote(a.printer, ofAll(n, len(cols), "columns"), ofAll(len(rows), all, "rows"))
		}
	}
}

// count says in how many scenes each protocol is best, or the range of the values of a single one.
func (a *bodyWriter) count() string {
	title, cell, ranking := a.mapped()
	wins := map[string]int{}
	var names []string
	least, most := &a.scenes[0], &a.scenes[0]
	for i := range a.scenes {
		s := &a.scenes[i]
		if name := cell(s).long; wins[name] == 0 {
			names = append(names, name)
		}
		wins[cell(s).long]++
		if s.rivals()[0].undefined {
			continue
		}
		if least.rivals()[0].undefined {
			least, most = s, s
		}
		if rate := s.rivals()[0].value.Mean; rate < least.rivals()[0].value.Mean {
			least = s
		} else if rate > most.rivals()[0].value.Mean {
			most = s
		}
	}
	if !ranking {
		return a.wrap(title + ": from " + cell(least).long + " for " + sceneTitle(least) + " to " + cell(most).long + " for " + sceneTitle(most))
	}
	slices.SortStableFunc(names, func(x, y string) int { return wins[y] - wins[x] })
	g := &layout.Table{Heads: []string{"protocol", "configurations (of " + strconv.Itoa(len(a.scenes)) + ")"}, Names: 1}
	for _, p := range names {
		g.Add(p, strconv.Itoa(wins[p]))
	}
	return a.wrap(title) + g.Text(a.width)
}
