package reports

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/internal/layout"
)

// The forms in which an answer compares protocols.

const promisesLess = "promises less than serializable"

// leastColumn is how much room a column of a table takes at least, with the gap before it.
const leastColumn = 3

// bars shows each scene by itself, with a line for each protocol. What has no room is
// named behind the others with its throughput.
func (a *answer) bars(room int) string {
	rows := a.columns()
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
		strong, weak, best := s.byRate(true), s.byRate(false), s.best()
		shown, also, top := strong, "", &s.rivals()[0]
		if len(strong)+len(weak)+2 > room {
			shown = strong[:min(len(strong), max(1, room-7))] // the heads and the rest take up to seven lines
			also = a.rates("also", strong[len(shown):])
		}
		for j := range shown {
			b.WriteString(rows.line(&shown[j], top, shown[j].name == best))
		}
		b.WriteString(also)
		switch {
		case len(weak) == 0:
		case also != "":
			b.WriteString(a.rates(promisesLess, weak))
		default:
			b.WriteString(promisesLess + "\n")
			for j := range weak {
				b.WriteString(rows.line(&weak[j], top, false))
			}
		}
	}
	return b.String()
}

// rates names contestants with their throughput.
func (a *answer) rates(lead string, all []contestant) string {
	if len(all) == 0 {
		return ""
	}
	var parts []string
	for i := range all {
		parts = append(parts, all[i].name+noBreak+all[i].rate()+"/s")
	}
	return a.wrap(lead + ": " + strings.Join(parts, ", "))
}

// title names a scene by its settings.
func (a *answer) title(s *scene) string { return a.titleWithout(s, -1) }

// titleWithout leaves out one of the settings.
func (a *answer) titleWithout(s *scene, left int) string {
	var parts []string
	for i, v := range s.label {
		switch {
		case i == left:
		case a.heads[i] == "distribution":
			parts = append(parts, v+" keys")
		default:
			parts = append(parts, a.heads[i]+" "+v)
		}
	}
	return strings.Join(parts, ", ")
}

// columns are the widths of a line and of what stands before its bar, and the longest bar's
// value.
type columns struct {
	width, name, rate int
	most              float64
}

// columns have room for all contestants.
func (a *answer) columns() *columns {
	w := &columns{width: a.width, rate: len("commits") - len("/s")}
	for i := range a.scenes {
		for j := range a.scenes[i].contestants {
			w.fit(&a.scenes[i].contestants[j])
		}
	}
	return w
}

const (
	otherCells = 36 // columns of what stands beside names, rates and bars
	reasonCell = 23 // and of the last cell
	leastBar   = 4
	ratioHead  = "vs best"
)

// reasons reports whether lines have room to end with a reason.
func (w *columns) reasons() bool { return w.name+w.rate+otherCells+reasonCell <= w.width }

// bar is the length of the longest bar, 0 if there is no room for any.
func (w *columns) bar() int {
	room := w.width - otherCells - w.name - w.rate - len("  livelocked")
	if w.reasons() {
		room = w.width - otherCells - w.name - w.rate - reasonCell
	}
	if room < leastBar {
		return 0
	}
	return min(room, w.width/4)
}

func (w *columns) fit(c *contestant) {
	w.name, w.rate = max(w.name, layout.Width(c.name)), max(w.rate, layout.Width(c.rate()))
	w.most = max(w.most, c.throughput.Mean)
}

// heads is the line that names the columns.
func (w *columns) heads() string {
	return w.row("", "commits", "95% CI", ratioHead, "", "aborts", "p99", "")
}

func (w *columns) row(name, rate, half, ratio, bar, aborts, p99, why string) string {
	parts := []string{
		layout.Pad(name, w.name), layout.PadLeft(rate, w.rate+len("/s")), layout.PadLeft(half, 7), layout.PadLeft(ratio, 7),
		layout.Pad(bar, w.bar()), layout.PadLeft(aborts, 6), layout.PadLeft(p99, 8), "", why,
	}
	return strings.TrimRight(strings.Join(parts, " "), " ") + "\n"
}

// line is one protocol, with its throughput relative to that of top.
func (w *columns) line(c, top *contestant, best bool) string {
	why := ""
	switch waiting, again := c.lost(); {
	case !c.ranked():
		why = unranked(c.runs)
	case best:
		why = "best"
	case !w.reasons():
	case waiting > 0:
		why = "waits " + formatShare(waiting) + " of time"
	case again > 0:
		why = "retries " + formatShare(again) + " of time"
	}
	half, relative := "–", "–"
	if t := c.throughput; t.Known() && t.Mean > 0 {
		half = "±" + formatShare(max(t.Half/t.Mean, 0.001))
	}
	if c.ranked() && top.ranked() && top.throughput.Mean > 0 {
		relative = doubted(c.unsteady() || top.unsteady(), digits(c.throughput.Mean/top.throughput.Mean)+"×")
	}
	aborts := formatShare(c.mean(func(r *Result) float64 { return r.AbortRatio }))
	p99 := ofCommits(c.runs[0].Committed, formatTime(int64(c.mean(func(r *Result) float64 { return float64(r.Latency.P99NS) }))))
	return w.row(c.name, c.rate()+"/s", half, relative, blocks(c.throughput.Mean/max(w.most, 1e-9)*float64(w.bar())), aborts, p99, why)
}

// blocks draws a length in eighths of a column.
func blocks(length float64) string {
	eighths := int(math.Round(length * 8))
	return strings.Repeat("█", eighths/8) + []string{"", "▏", "▎", "▍", "▌", "▋", "▊", "▉"}[eighths%8]
}

// table has the throughputs, with a row for each protocol and a column for each scene, or for
// some of them where room is short.
func (a *answer) table(room int) string {
	room = max(1, room-5) // heads, what is said of the others, and the line above those that promise less
	order := a.inOrder(room)
	g, n := a.fitting(order)
	if n < len(a.scenes) { // which takes a line more
		order = a.inOrder(max(1, room-1))
		g, n = a.fitting(order)
	}
	return g.Text(a.width) + a.omitted(ofAll(n, len(a.scenes), "columns")) + a.others(order)
}

// fitting is tableOf with as many scenes as there is room for, and their number.
func (a *answer) fitting(order []contestant) (*layout.Table, int) {
	for n := min(len(a.scenes), a.width/leastColumn); ; n-- {
		if g := tableOf(layout.Sampled(a.scenes, n), order); n <= 2 || g.OneLine(a.width) {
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
	return a.wrap("shown: " + strings.Join(parts, ", ") + "; --details has all")
}

// inOrder returns at most that many contestants of the last scene, the one with most commits
// first, and who is best in some scene rather than others. Those that promise less come last,
// if there is room for all.
func (a *answer) inOrder(most int) []contestant {
	last := &a.scenes[len(a.scenes)-1]
	strong, weak := last.byRate(true), last.byRate(false)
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

// others names those that are not in the table.
func (a *answer) others(shown []contestant) string {
	last := &a.scenes[len(a.scenes)-1]
	text := ""
	for _, serializable := range []bool{true, false} {
		rest := slices.DeleteFunc(last.byRate(serializable), func(c contestant) bool {
			return slices.ContainsFunc(shown, func(o contestant) bool { return o.name == c.name })
		})
		lead := "also"
		if !serializable {
			lead = promisesLess
		}
		text += a.rates(lead+", in the last column", rest)
	}
	return text
}

// shorten takes the first word off all names, where it is the same, and returns it.
func shorten(names []string) (string, []string) {
	word, _, ok := strings.Cut(names[0], " ")
	var rest []string
	for _, n := range names {
		r, same := strings.CutPrefix(n, word+" ")
		ok = ok && same
		rest = append(rest, r)
	}
	if !ok {
		return "", names
	}
	return word, rest
}

// tableOf has a row for each protocol of order.
func tableOf(scenes []scene, order []contestant) *layout.Table {
	var labels []string
	for i := range scenes {
		labels = append(labels, strings.Join(scenes[i].label, " "))
	}
	word, labels := shorten(labels)
	g := &layout.Table{Heads: append([]string{strings.TrimSpace("commits/s " + word)}, labels...), Names: 1}
	for i, p := range order {
		if !p.serializable() && (i == 0 || order[i-1].serializable()) {
			g.Add(promisesLess)
		}
		cells := []string{p.name}
		for j := range scenes {
			cell := scenes[j].rate(p.name)
			if scenes[j].best() == p.name {
				cell = "best " + cell
			}
			cells = append(cells, cell)
		}
		g.Add(cells...)
	}
	return g
}

// rate is a protocol's throughput in the scene.
func (s *scene) rate(protocol string) string {
	for i := range s.contestants {
		if s.contestants[i].name == protocol {
			return s.contestants[i].rate()
		}
	}
	return "–"
}

// mapped says what a map of scenes shows, and gives each scene's cell: who is best or, where
// only one protocol is in question, what it commits.
func (a *answer) mapped() (title string, cell func(*scene) string) {
	several, weak := false, false
	for i := range a.scenes {
		rivals := a.scenes[i].rivals()
		several, weak = several || len(rivals) > 1, weak || !rivals[0].serializable()
	}
	best := func(s *scene) string {
		rivals := s.rivals()
		if name := winner(rivals); name != "" || !rivals[0].unsteady() {
			return cmp.Or(name, "=")
		}
		return Doubt
	}
	rate := func(s *scene) string { return s.rivals()[0].rate() }
	one := a.scenes[0].rivals()[0].name
	switch {
	case several && weak:
		return "Who commits most (none promises serializable; =: too close to tell)", best
	case several:
		return "Who commits most, of those that promise serializable (=: too close to tell)", best
	case len(a.scenes[0].contestants) > 1:
		return "Commits/s of " + one + " (the others promise less than serializable)", rate
	default:
		return "Commits/s of " + one, rate
	}
}

// crossTable is a map over the two settings that take several values.
func (a *answer) crossTable(room int) string {
	title, cell := a.mapped()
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
	rows = layout.Sampled(rows, max(2, room-5))
	for n := min(len(cols), a.width/leastColumn); ; n-- {
		shown := layout.Sampled(cols, n)
		word, heads := shorten(shown)
		g := &layout.Table{Heads: append([]string{strings.TrimSpace(a.heads[0] + ` \ ` + a.heads[1] + " " + word)}, heads...), Names: 1}
		for _, row := range rows {
			line := []string{row}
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

// count says in how many scenes each protocol is best, or between what one commits.
func (a *answer) count() string {
	title, cell := a.mapped()
	wins := map[string]int{}
	var names []string
	least, most := &a.scenes[0], &a.scenes[0]
	for i := range a.scenes {
		s := &a.scenes[i]
		if wins[cell(s)]++; wins[cell(s)] == 1 {
			names = append(names, cell(s))
		}
		if rate := s.rivals()[0].throughput.Mean; rate < least.rivals()[0].throughput.Mean {
			least = s
		} else if rate > most.rivals()[0].throughput.Mean {
			most = s
		}
	}
	if !strings.HasPrefix(title, "Who") {
		return a.wrap(title + ": from " + cell(least) + " (" + a.title(least) + ") to " + cell(most) + " (" + a.title(most) + ")")
	}
	slices.SortStableFunc(names, func(x, y string) int { return wins[y] - wins[x] })
	g := &layout.Table{Heads: []string{"", "of " + itoa(int64(len(a.scenes))) + " settings"}, Names: 1}
	for _, p := range names {
		g.Add(p, itoa(int64(wins[p])))
	}
	return a.wrap(title) + g.Text(a.width)
}
