package charts

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"interleave/internal/base/units"
	"interleave/internal/kernel/rng"
	"interleave/reports/analysis/sensreport"
	"interleave/reports/finding"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/senstext"
	"interleave/reports/render/seriesstyle"
)

// maxTornadoRows is the number of settings that a tornado chart shows. Its table has all alternatives.
const maxTornadoRows = 14

// Tornadoes draws the result of simulate sensitivity. Each question has a chart of its two leading protocols. If its
// answer names another pair, the chart of that pair comes first.
func Tornadoes(r *sensreport.Report) (all []Chart) {
	for i := range r.Questions {
		q := &r.Questions[i]
		if pair := r.ReversedPair(q); pair != nil {
			all = append(all, tornado("reversal", r, pair))
		}
		all = append(all, tornado("sensitivity", r, q))
	}
	countDuplicates(all)
	return all
}

// swing is the range of the margin over the alternatives to one setting.
type swing struct {
	setting         string
	design          bool                    // the alternatives are design choices
	least, greatest *sensreport.Alternative // nil if no alternative is on that side of the given margin
}

// ends returns the margins at the two ends of the swing.
func (s *swing) ends(given float64) (least, greatest float64) {
	least, greatest = given, given
	if s.least != nil {
		least = s.least.Margin.Value
	}
	if s.greatest != nil {
		greatest = s.greatest.Margin.Value
	}
	return least, greatest
}

// swingsOf returns the widest swings of a question, the widest first, with the design choices below the assumptions.
func swingsOf(q *sensreport.Question) (all []swing) {
	given := q.Margin.Value
	for i := range q.Alternatives {
		a := &q.Alternatives[i]
		if a.Margin == nil || a.Combined && !a.Margin.BelowOne() { // a combination matters only if it reverses the order
			continue
		}
		at := slices.IndexFunc(all, func(s swing) bool { return s.setting == a.Setting && s.design == a.DesignChoice })
		if at < 0 {
			at, all = len(all), append(all, swing{setting: a.Setting, design: a.DesignChoice})
		}
		switch least, greatest := all[at].ends(given); {
		case a.Margin.Value < least:
			all[at].least = a
		case a.Margin.Value > greatest:
			all[at].greatest = a
		}
	}
	width := func(s swing) float64 { least, greatest := s.ends(given); return greatest / least }
	slices.SortStableFunc(all, func(a, b swing) int { return cmp.Compare(width(b), width(a)) })
	all = all[:min(len(all), maxTornadoRows)]
	assumptions := slices.DeleteFunc(slices.Clone(all), func(s swing) bool { return s.design })
	return append(assumptions, slices.DeleteFunc(all, func(s swing) bool { return !s.design })...)
}

// A row of a tornado chart has a line of labels above its bars, so that the bars can take the whole width.
const tornadoRow, tornadoBar, tornadoMargin = 30.0, 10.0, 10.0

// tornado draws a bar from the given margin to that under each setting's most extreme alternatives.
func tornado(kind string, r *sensreport.Report, q *sensreport.Question) Chart {
	c := Chart{
		Kind: kind, Of: r.Metric, Under: q.Scenario, Canvas: &draw.Canvas{}, Data: tornadoTable(q), commands: []string{q.Command}, facts: r.Facts,
		Title: "Margin " + label.Series(q.First) + "/" + label.Series(q.Second) + " in " + r.Title,
		Note:  "Below 1, " + label.Series(q.Second) + " leads. Solid: confirmed new lead. Error bars: 95% CI",
	}
	if q.Label(q.First) != q.First || q.Label(q.Second) != q.Second {
		c.Note = q.Label(q.First) + " against " + q.Label(q.Second) + ". " + c.Note
	}
	if q.Second == "" {
		c.Title, c.Note = "Relative "+r.Title+" of "+label.Series(q.First), "Above 1 is better. Error bars: 95% CI"
	}
	if !q.HasMargin() {
		c.notes = []string{"A protocol is not ranked under the given settings, so margins are not ratios"}
	}
	unfair := unfairSides(slices.DeleteFunc(slices.Clone(q.Caveats), func(c finding.Caveat) bool { return c.Scope != "" }))
	nameOf := func(side string) string { return marked(label.Series(side), unfair[side]) }
	axisTitle := "Relative " + r.Title + " of " + nameOf(q.First)
	if q.Second != "" {
		axisTitle = "Lead of " + nameOf(q.First) + " over " + nameOf(q.Second) + " in " + r.Title
	}
	if unfair[q.First] || unfair[q.Second] {
		c.notes = append(c.notes, unfairNote)
	}
	c.shows = axisTitle + " as each setting varies"
	c.captionOnly = tornadoCaveats(q)
	swings, given, colours := swingsOf(q), q.Margin.Value, sideColours(q)
	rows := &rows{names: make([][]string, len(swings)), width: draw.Width, height: tornadoRow}
	x := axis{Scale: marginScale(swings, given, tornadoMargin, draw.Width-tornadoMargin), name: axisTitle, unit: "×"}
	c.Height = rows.axis(c.Canvas, x)
	for i, s := range swings {
		y := rows.middle(i) + tornadoBar/2
		c.Canvas.Line("range", x.At(1), y-tornadoBar/2-2, x.At(1), y+tornadoBar/2+4) // It must not cross the labels.
		s.label(c.Canvas, x.At(given), y-tornadoBar/2-3)
		for side, a := range []*sensreport.Alternative{s.least, s.greatest} {
			if a == nil {
				continue
			}
			class, m := "bar", a.Margin.Extent()
			confirms := func(x sensreport.Reversal) bool { return x.Flags == a.Flags && x.Between(q.First, q.Second) }
			if q.Second != "" && !slices.ContainsFunc(r.Upsets(q), confirms) {
				class += " pale"
			}
			c.Canvas.Begin(colours[side], a.Flags+": "+senstext.Factor(m))
			c.Canvas.Box(class, min(x.At(given), x.At(m.Value)), y-tornadoBar/2, max(math.Abs(x.At(m.Value)-x.At(given)), 0.5), tornadoBar)
			c.Canvas.Line("range", x.At(m.Low), y, x.At(m.High), y)
			c.Canvas.End()
		}
	}
	c.addHeading(c.Title)
	return c
}

// label writes the alternative of each side on its side of the given margin, which is at x, as far as there is room.
func (s *swing) label(c *draw.Canvas, x, baseline float64) {
	const gap = 5
	left, right := alternativeLabel(s.least), alternativeLabel(s.greatest)
	if left+right == "" {
		left = s.setting + " has no effect"
	}
	room := draw.Width - 2*gap
	left = draw.Shortened(left, max(room/2, room-draw.TextWidth(right)))
	right = draw.Shortened(right, room-draw.TextWidth(left))
	x = min(max(x, draw.TextWidth(left)+gap), draw.Width-gap-draw.TextWidth(right))
	c.Text("in-cell", x-gap, baseline, draw.End, left)
	c.Text("in-cell", x+gap, baseline, draw.Start, right)
}

// tornadoCaveats returns the caveats of the two protocols of the margin.
func tornadoCaveats(q *sensreport.Question) []string {
	var given, others finding.Caveats
	for _, c := range q.Caveats { // Those of the ranking come first.
		switch {
		case c.Side != q.First && c.Side != q.Second:
		case c.Scope == "":
			given = append(given, c)
		case !slices.ContainsFunc(given, func(g finding.Caveat) bool { return g.Kind == c.Kind && g.Side == c.Side }):
			others = append(others, c)
		}
	}
	notes := footnotes(given)
	for _, note := range footnotes(others) {
		notes = append(notes, note+" (under some alternatives)")
	}
	return notes
}

// sideColours returns the colours of the bars to the left and to the right of the given margin. Each is that of the
// protocol that the bar favours.
func sideColours(q *sensreport.Question) [2]string {
	var names []string
	for _, row := range q.Ranking {
		names = append(names, row.Protocol)
	}
	styles := seriesstyle.AssignByName(names)
	return [2]string{seriesstyle.Colour(styles[cmp.Or(q.Second, q.First)]), seriesstyle.Colour(styles[q.First])}
}

// marginScale returns a logarithmic scale with a tick at each end, which covers the given margin, 1 and the swings.
func marginScale(swings []swing, given, start, end float64) *draw.Scale {
	const maxTicks = 5
	least, most := min(given, 1), max(given, 1)
	for _, s := range swings {
		low, high := s.ends(given)
		least, most = min(least, low), max(most, high)
	}
	var marks []float64
	for _, ticks := range [][]float64{
		{0.7, 0.8, 0.9, 1, 1.1, 1.2, 1.3, 1.4},
		{0.3, 0.5, 0.7, 1, 1.5, 2, 3, 5},
		{0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20},
		{1.0 / sensreport.MaxRatio, 0.1, 1, 10, sensreport.MaxRatio},
	} {
		from := slices.IndexFunc(ticks, func(v float64) bool { return v > least }) - 1
		to := slices.IndexFunc(ticks, func(v float64) bool { return v >= most })
		if from >= 0 && to >= 0 && to-from < maxTicks {
			marks = ticks[from : max(to, from+1)+1] // A scale needs a range.
			break
		}
	}
	return &draw.Scale{Start: start, End: end, Logarithmic: true, From: marks[0], To: marks[len(marks)-1], Marks: marks}
}

func tornadoTable(q *sensreport.Question) Table {
	t := Table{Heads: plainRow("setting", "value", "status", "ratio", "low", "high", "seeds").Cells, Left: 3}
	add := func(setting, value, status string, m *sensreport.Ratio) {
		t.Rows = append(t.Rows, plainRow(setting, value, status, ftoa(m.Value), ftoa(m.Low), ftoa(m.High), itoa(m.Seeds)))
	}
	add("", "", "given", &q.Margin)
	for _, a := range q.Alternatives {
		if a.Margin != nil {
			add(a.Setting, a.Value, string(a.Status), a.Margin)
		}
	}
	return t
}

// alternativeLabel lists the settings and values of an alternative, which may be nil. A distribution with several
// parameters is given by its mean, after a tilde.
func alternativeLabel(a *sensreport.Alternative) string {
	if a == nil {
		return ""
	}
	var changes []string
	for _, c := range a.Changes {
		if d, err := rng.ParseDist(c.Value); err == nil && strings.Contains(c.Value, ",") {
			c.Value = "~" + units.Time(int64(d.Mean()))
		}
		changes = append(changes, c.Setting+" "+c.Value)
	}
	if a.DesignChoice {
		return "design: " + strings.Join(changes, ", ")
	}
	return strings.Join(changes, ", ")
}
