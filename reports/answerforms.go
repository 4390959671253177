package reports

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/internal/analysis/metric"
	"interleave/internal/base/layout"
)

// The forms in which an answer compares protocols.

const weakerHeading = "weaker than serializable"

// tie is the cell of a scene in which no protocol has a significant lead.
const tie = "tie"

// untested is the cell of a scene whose best value has no confidence interval.
const untested = "untested"

// leastColumn is how much room a column of a table takes at least, with the gap before it.
const leastColumn = 3

// bars shows each scene by itself, with a line for each protocol. What has no room is
// named behind the others with its value.
func (a *answer) bars(room int) string {
	rows := a.columns()
	var listed []contestant
	var b strings.Builder
	for i := range a.scenes {
		s := &a.scenes[i]
		if i > 0 {
			b.WriteString("\n")
		} else {
			b.WriteString(rows.heads())
		}
		if len(a.scenes) > 1 {
			b.WriteString(a.title(s) + "\n")
		}
		strong, weak, best := s.byRank(true), s.byRank(false), s.best()
		shown, also, top := strong, "", &s.rivals()[0]
		if len(strong)+len(weak)+4 > room {
			shown = strong[:min(len(strong), max(1, room-9))] // the heads and the rest take up to nine lines
			also = a.rates("others", strong[len(shown):])
		}
		for j := range shown {
			b.WriteString(rows.line(&shown[j], top, shown[j].name == best))
		}
		listed = append(listed, shown...)
		b.WriteString(also)
		switch {
		case len(weak) == 0:
		case also != "":
			b.WriteString(a.rates(weakerHeading, weak))
		default:
			b.WriteString(a.style.Faint(weakerHeading) + "\n")
			listed = append(listed, weak...)
			for j := range weak {
				b.WriteString(rows.line(&weak[j], top, false))
			}
		}
	}
	if rows.overhead > 0 {
		b.WriteString(a.style.Faint(overheadNote(listed)))
	}
	return b.String()
}

// rates names contestants with their values.
func (a *answer) rates(lead string, all []contestant) string {
	if len(all) == 0 {
		return ""
	}
	var parts []string
	for i := range all {
		parts = append(parts, all[i].name+noBreak+all[i].text())
	}
	return a.wrap(lead + ": " + strings.Join(parts, ", "))
}

// title names a scene by its settings.
func (a *answer) title(s *scene) string { return a.titleWithout(s, -1, keysLabel) }

// titleWithout leaves out one of the settings.
func (a *answer) titleWithout(s *scene, left int, keys func(string) string) string {
	var parts []string
	for i, v := range s.label {
		switch {
		case i == left, v == "" && slices.Contains(conditionalSettings, a.heads[i]):
		case a.heads[i] == "distribution":
			parts = append(parts, keys(v))
		default:
			parts = append(parts, a.heads[i]+" "+v)
		}
	}
	return strings.Join(parts, ", ")
}

// contextColumn shows a metric beside the one that is ranked.
type contextColumn struct {
	heads [2]string
	width int
	cell  func(*contestant) string
}

var (
	abortColumn = contextColumn{[2]string{"abort", "rate"}, 5, func(c *contestant) string {
		return formatShare(c.mean(func(r *Result) float64 { return r.AbortRatio }))
	}}
	p99Column = contextColumn{[2]string{"p99", "latency"}, 8, func(c *contestant) string {
		return ofCommits(c.runs[0].Committed, FormatTime(c.mean(func(r *Result) float64 { return float64(r.Latency.P99NS) })))
	}}
	throughputColumn = contextColumn{[2]string{"", "txn/s"}, 7, func(c *contestant) string { return formatRate(c.throughput().Mean) }}
)

func (by Ranking) contextColumns() [2]contextColumn {
	switch {
	case by.Default():
		return [2]contextColumn{abortColumn, p99Column}
	case by.Metric().String() == "abort_ratio":
		return [2]contextColumn{throughputColumn, p99Column}
	default:
		return [2]contextColumn{throughputColumn, abortColumn}
	}
}

// columns are the widths of the summary's cells. A bar or overhead of 0 is left out.
type columns struct {
	name, rate, ratio, bar, overhead int
	most                             float64 // value of the longest bar
	by                               Ranking
	context                          [2]contextColumn
	style                            layout.Styler
}

const (
	ratioHead    = "vs best"
	overheadUnit = "(% of latency)"
	leastBar     = 4
)

// columns fits all contestants. If room is short, the bars go first, then the overhead.
func (a *answer) columns() *columns {
	w := &columns{ratio: len(ratioHead), style: a.style, by: a.by, context: a.by.contextColumns()}
	for _, s := range a.scenes {
		for i := range s.contestants {
			c := &s.contestants[i]
			w.name, w.rate = max(w.name, layout.Width(c.name)), max(w.rate, layout.Width(c.text()))
			if w.most = max(w.most, c.value.Mean); c.unranked() != boundRank {
				w.ratio = max(w.ratio, len(c.unranked()))
			}
			if cell := c.overheadCell(a.style); cell != "" && !a.faulted() {
				w.overhead = max(w.overhead, len(overheadUnit), layout.Width(cell))
			}
		}
	}
	w.rate = max(w.rate, layout.Width(a.by.Metric().String())-w.name)
	room := a.width - layout.Width(w.row("", "", "", "", "", "", ""))
	if excess := -room - len("  "); excess > 0 { // the row ends in two spaces
		w.name -= excess // longer names get a line of their own
	}
	if w.overhead > room {
		w.overhead = 0
	}
	if room -= w.overhead; room >= leastBar {
		w.bar = min(room, a.width/5)
	}
	return w
}

func (w *columns) heads() string {
	overhead, unit := "", ""
	if w.overhead > 0 {
		overhead, unit = "main overhead", overheadUnit
	}
	x, y := w.context[0].heads, w.context[1].heads
	return endLine(w.row("", "", "", "", x[0], y[0], overhead)) + endLine(w.row(w.by.Metric().String(), "95% CI", ratioHead, "", x[1], y[1], unit))
}

func endLine(line string) string { return strings.TrimRight(line, " ") + "\n" }

func (w *columns) row(nameAndRate, half, ratio, bar, x, y, overhead string) string {
	return strings.Join([]string{
		layout.PadLeft(nameAndRate, w.name+1+w.rate), layout.PadLeft(half, 7), layout.PadLeft(ratio, w.ratio+1),
		layout.Pad(bar, w.bar), layout.PadLeft(x, w.context[0].width), layout.PadLeft(y, w.context[1].width), "", overhead,
	}, " ")
}

// line is one protocol, with its value relative to that of top.
func (w *columns) line(c, top *contestant, best bool) string {
	half, relative, overhead := "–", "–", ""
	if t := c.value; t.Known() && w.by.Metric().Unit == metric.Share { // a percentage of a percentage would mislead
		half = "±" + formatPercent(max(t.Half, 0.001))
	} else if t.Known() && t.Mean > 0 {
		half = "±" + formatShare(max(t.Half/t.Mean, 0.001))
	}
	switch {
	case !c.ranked() && c.unranked() != boundRank:
		relative = w.style.Bad(c.unranked())
	case c.otherWork: // a ratio would compare unlike things
	case best:
		relative = w.style.Good("best")
	case top.ranked() && top.value.Mean > 0 && c.value.Mean >= 0:
		relative = doubted(c.unsteady() || top.unsteady(), digits(c.value.Mean/top.value.Mean)+"×")
	}
	if w.overhead > 0 {
		overhead = c.overheadCell(w.style)
	}
	bar := w.style.Good(blocks(max(c.value.Mean, 0) / max(w.most, 1e-9) * float64(w.bar)))
	above, name := "", c.name
	if layout.Width(name) > w.name {
		above, name = name+"\n", ""
	}
	return above + endLine(w.row(layout.Pad(name, w.name+1)+layout.PadLeft(c.text(), w.rate), half, relative, bar, w.context[0].cell(c), w.context[1].cell(c), overhead))
}

// blocks draws a length in eighths of a column.
func blocks(length float64) string {
	eighths := int(math.Round(length * 8))
	return strings.Repeat("█", eighths/8) + []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
}

// table has the values, with a row for each protocol and a column for each scene, or for
// some of them where room is short.
func (a *answer) table(room int) summaryBody {
	for rows := max(1, room); ; rows-- {
		if body := a.sweep(a.inOrder(rows)); rows == 1 || strings.Count(body.text, "\n") <= room {
			return body
		}
	}
}

// sweep is the table for the protocols of order, with an overhead column if that fits.
func (a *answer) sweep(order []contestant) summaryBody {
	setting, values := a.axisOf(a.scenes)
	title, note := a.by.heading()+" by "+setting, ""
	g, n := a.fitting(order)
	overhead := n == len(a.scenes) && a.overheads() != nil && a.tableOf(a.scenes, order, true).OneLine(a.width)
	if overhead {
		g, note = a.tableOf(a.scenes, order, true), a.style.Faint(overheadNote(order))
		title += "; main overhead (% of latency) at " + strings.TrimPrefix(setting+" ", "distribution ") + values[n-1]
	}
	text := a.wrap(title) + g.Text(a.width) + a.omitted(ofAll(n, len(a.scenes), "columns")) + a.others(order) + note
	return summaryBody{text: text, hasOverhead: overhead}
}

// fitting is tableOf with as many scenes as there is room for, and their number.
func (a *answer) fitting(order []contestant) (*layout.Table, int) {
	value := func(s scene) string { return s.label[0] }
	for n := min(len(a.scenes), a.width/leastColumn); ; n-- {
		if g := a.tableOf(sampledAround(a.scenes, n, a.crossings, 0, value), order, false); n <= 2 || g.OneLine(a.width) {
			return g, n
		}
	}
}

// ofAll says how many are shown, and "" where all are.
func ofAll(shown, all int, what string) string {
	if shown >= all {
		return ""
	}
	return itoa(int64(shown)) + " of " + itoa(int64(all)) + " " + what
}

// omitted says that a table has only these parts of what was compared, those that are not "".
func (a *answer) omitted(parts ...string) string {
	parts = slices.DeleteFunc(parts, func(p string) bool { return p == "" })
	if len(parts) == 0 {
		return ""
	}
	return a.wrap("Showing " + strings.Join(parts, ", ") + "; see --details for all.")
}

// inOrder returns at most that many contestants of the last scene, the best
// first, and who is best in some scene rather than others. Those that promise less come last,
// if there is room for all.
func (a *answer) inOrder(most int) []contestant {
	last := &a.scenes[len(a.scenes)-1]
	strong, weak := last.byRank(true), last.byRank(false)
	for _, c := range a.absentFrom(last) {
		if c.serializable() {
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
	for i := range a.scenes {
		best = append(best, a.scenes[i].best())
	}
	for i := len(strong) - 1; i >= 0 && len(strong) > most; i-- {
		if !slices.Contains(best, strong[i].name) {
			strong = slices.Delete(strong, i, i+1)
		}
	}
	return strong[:min(len(strong), most)]
}

// absentFrom returns the contestants that only other scenes have, since s is incompatible with
// their parts.
func (a *answer) absentFrom(s *scene) []contestant {
	var absent scene
	for i := range a.scenes {
		for _, c := range a.scenes[i].contestants {
			if s.contestant(c.name) == nil && absent.contestant(c.name) == nil {
				absent.contestants = append(absent.contestants, c)
			}
		}
	}
	return absent.contestants
}

// others names those that are not in the table.
func (a *answer) others(shown []contestant) string {
	last := &a.scenes[len(a.scenes)-1]
	text := ""
	for _, serializable := range []bool{true, false} {
		rest := slices.DeleteFunc(last.byRank(serializable), func(c contestant) bool {
			return slices.ContainsFunc(shown, func(o contestant) bool { return o.name == c.name })
		})
		lead := "others"
		if !serializable {
			lead = weakerHeading
		}
		text += a.rates(lead+" (last column)", rest)
	}
	return text
}

// axis names a swept setting and its values. Zipfian distributions are named by their theta.
func axis(setting string, values []string) (string, []string) {
	var thetas []string
	for _, v := range values {
		theta, ok := strings.CutPrefix(v, "zipfian ")
		if !ok {
			return setting, values
		}
		thetas = append(thetas, theta)
	}
	return "theta", thetas
}

// axisOf is the axis of scenes that differ in one setting.
func (a *answer) axisOf(scenes []scene) (string, []string) {
	var values []string
	for i := range scenes {
		values = append(values, scenes[i].label[0])
	}
	return axis(a.heads[0], values)
}

// tableOf has a row for each protocol of order.
func (a *answer) tableOf(scenes []scene, order []contestant, overhead bool) *layout.Table {
	_, values := a.axisOf(scenes)
	g := &layout.Table{Heads: append([]string{"protocol"}, values...), Names: 1}
	if overhead {
		g.Heads, g.Prose = append(g.Heads, "main overhead"), 1
	}
	for i, p := range order {
		if !p.serializable() && (i == 0 || order[i-1].serializable()) {
			g.Add(a.style.Faint(weakerHeading))
		}
		cells := []string{p.name}
		for j := range scenes {
			cell := "–"
			if c := scenes[j].contestant(p.name); c != nil {
				cell = c.cell()
			}
			if scenes[j].best() == p.name {
				cell = a.style.Good("best " + cell)
			}
			cells = append(cells, cell)
		}
		if overhead && scenes[len(scenes)-1].contestant(p.name) != nil {
			cells = append(cells, p.overheadCell(a.style))
		}
		g.Add(cells...)
	}
	return g
}

// contestant returns the one with this name, or nil.
func (s *scene) contestant(name string) *contestant {
	for i := range s.contestants {
		if s.contestants[i].name == name {
			return &s.contestants[i]
		}
	}
	return nil
}

// mapped says what a map of scenes shows, and gives each scene's cell: who is best or, where
// only one protocol is in question, its value.
func (a *answer) mapped() (title string, cell func(*scene) string, ranking bool) {
	several, weak := false, false
	for i := range a.scenes {
		rivals := a.scenes[i].rivals()
		several, weak = several || len(rivals) > 1, weak || !rivals[0].serializable()
	}
	best := func(s *scene) string {
		rivals := s.rivals()
		if rivals[0].undefined {
			return "–"
		}
		if !a.by.Default() && !s.testable() && !rivals[0].unsteady() {
			return untested
		}
		if name := winner(rivals); name != "" || !rivals[0].unsteady() {
			return cmp.Or(name, tie)
		}
		return Doubt
	}
	rate := func(s *scene) string { return s.rivals()[0].cell() }
	one, of := a.scenes[0].rivals()[0].name, " of "
	if a.by.Metric().Class != wholeRun { // the heading ends in "of CLASS"
		of = " with "
	}
	switch {
	case several && weak:
		return capitalized(a.by.best()) + ", all weaker than serializable", best, true
	case several:
		return capitalized(a.by.best()) + " among serializable protocols", best, true
	case len(a.scenes[0].contestants) > 1 && weak:
		return a.by.heading() + of + one + " (see --details for the runs without isolation)", rate, false
	case len(a.scenes[0].contestants) > 1:
		return a.by.heading() + of + one + " (the others are weaker than serializable)", rate, false
	default:
		return a.by.heading() + of + one, rate, false
	}
}

// crossTable is a map over the two settings that take several values.
func (a *answer) crossTable(room int) string {
	title, cell, ranking := a.mapped()
	if ranking {
		title += " (" + tie + ": no significant lead)"
	}
	cells := map[[2]string]string{}
	var rows, cols []string
	for i := range a.scenes {
		s := &a.scenes[i]
		row, col := s.label[0], s.label[1]
		if !slices.Contains(rows, row) {
			rows = append(rows, row)
		}
		if !slices.Contains(cols, col) {
			cols = append(cols, col)
		}
		cells[[2]string{row, col}] = cell(s)
	}
	all := len(rows)
	same := func(value string) string { return value }
	rows = sampledAround(rows, max(2, room-5), a.crossings, 0, same)
	down, labels := axis(a.heads[0], rows)
	for n := min(len(cols), a.width/leastColumn); ; n-- {
		shown := sampledAround(cols, n, a.crossings, 1, same)
		across, heads := axis(a.heads[1], shown)
		g := &layout.Table{Heads: append([]string{down + ` \ ` + across}, heads...), Names: 1}
		for i, row := range rows {
			line := []string{labels[i]}
			for _, col := range shown {
				line = append(line, cells[[2]string{row, col}])
			}
			g.Add(line...)
		}
		if n <= 2 || g.OneLine(a.width) {
			return a.wrap(title) + g.Text(a.width) + a.omitted(ofAll(n, len(cols), "columns"), ofAll(len(rows), all, "rows"))
		}
	}
}

// count says in how many scenes each protocol is best, or the range of the values of a single one.
func (a *answer) count() string {
	title, cell, ranking := a.mapped()
	wins := map[string]int{}
	var names []string
	least, most := &a.scenes[0], &a.scenes[0]
	for i := range a.scenes {
		s := &a.scenes[i]
		if wins[cell(s)]++; wins[cell(s)] == 1 {
			names = append(names, cell(s))
		}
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
		return a.wrap(title + ": from " + cell(least) + " for " + a.title(least) + " to " + cell(most) + " for " + a.title(most))
	}
	slices.SortStableFunc(names, func(x, y string) int { return wins[y] - wins[x] })
	g := &layout.Table{Heads: []string{"protocol", "configurations (of " + itoa(int64(len(a.scenes))) + ")"}, Names: 1}
	labels := map[string]string{tie: "no significant lead", Doubt: "not in steady state", "–": "undefined"}
	for _, p := range names {
		g.Add(cmp.Or(labels[p], p), itoa(int64(wins[p])))
	}
	return a.wrap(title) + g.Text(a.width)
}
