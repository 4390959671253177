package charts

import (
	"math"
	"slices"
	"strings"

	"interleave/reports/analysis/stats"
	"interleave/reports/analysis/tunereport"
	"interleave/reports/render/draw"
	"interleave/reports/render/label"
	"interleave/reports/render/plot"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/render/tunetext"
	"interleave/reports/result"
)

// Tuning draws the result of simulate tune, with a group for each scenario: the curves of a single setting, default
// against tuned, the Pareto front, and the effect of each setting.
func Tuning(r *tunereport.Report) []Group {
	protocolOf := map[string]string{}
	for i := range r.Best {
		protocolOf[r.Best[i].Label()] = r.Best[i].Protocol
	}
	var groups []Group
	var all []Chart
	for _, searches := range r.Scenarios() {
		t := tuning{r, searches, seriesstyle.Assign(protocolOf), unfairSides(tunetext.Unmarked(r, searches))}
		objective, other := &r.Metrics[0], &r.Metrics[1]
		g := Group{Title: searches[0].Scenario}
		for _, c := range append(t.curves(), t.gains(objective), t.gains(other), t.pareto(other, objective), t.effects(objective), t.effects(other)) {
			if len(c.Data.Rows) == 0 {
				continue
			}
			for _, b := range searches {
				c.weak = c.weak || !b.Serializable()
				for _, command := range []string{b.Default.Command, b.Tuned.Command} {
					if command != "" && !slices.Contains(c.commands, command) {
						c.commands = append(c.commands, command)
					}
				}
			}
			if len(t.unfair) > 0 {
				c.notes = append(c.notes, unfairNote)
			}
			c.subject.stored = tunetext.Unmarked(r, searches)
			c.Under, c.facts = g.Title, r.Facts
			all = append(all, *c)
			countDuplicates(all)
			g.Charts = append(g.Charts, all[len(all)-1])
		}
		groups = append(groups, g)
	}
	return groups
}

// tuning holds the searches of one scenario.
type tuning struct {
	report   *tunereport.Report
	searches []*tunereport.Best
	styles   map[string]int
	unfair   map[string]bool // see unfairSides
}

// name labels a bar or a marker of a search's default or tuned configuration.
func (t *tuning) name(b *tunereport.Best, detail string, isDefault bool) string {
	side := b.Label()
	if isDefault && b.Default.Settings != b.Tuned.Settings {
		side = "untuned " + side
	}
	return marked(label.Series(tunetext.Name(b))+" "+detail, t.unfair[side])
}

func metricAxis(name string, m *tunereport.Metric, s *draw.Scale) axis {
	name = strings.ToUpper(name[:1]) + name[1:]
	if strings.HasPrefix(m.Title, "p") && m.Unit == tunereport.Time && strings.HasPrefix(name, "P") {
		name = "p" + name[1:] // p99
	}
	switch m.Unit {
	case tunereport.Time:
		a := timeAxis(name, &draw.Scale{To: max(s.To, -s.From), Logarithmic: s.Logarithmic})
		a.Scale = s
		return a
	case tunereport.Share:
		return axis{s, name, "%", 0.01}
	default:
		return axis{s, name, m.Unit, 0}
	}
}

func plainRow(texts ...string) Row {
	var r Row
	for _, text := range texts {
		r.Cells = append(r.Cells, plain(text))
	}
	return r
}

// halfWidthCell is empty if there is no confidence interval.
func halfWidthCell(v stats.Interval) string {
	if v.Half < 0 {
		return ""
	}
	return ftoa(v.Half)
}

// intervalBar is a row of a bar chart. If value is nil, the row shows its name and text but no bar.
type intervalBar struct {
	name, text string
	search     *tunereport.Best
	value      *stats.Interval
	pale       bool
}

// bars draws bars that start at zero, with their confidence intervals.
func (t *tuning) bars(title string, m *tunereport.Metric, bars []intervalBar, signed bool) (*draw.Canvas, float64) {
	var names []string
	least, most, room := 0.0, 0.0, 0.0
	for _, b := range bars {
		names, room = append(names, b.name), max(room, draw.TextWidth(b.text)+12)
		if b.value != nil {
			half := max(b.value.Half, 0)
			least, most = min(least, b.value.Mean-half), max(most, b.value.Mean+half)
		}
	}
	r := rowsOf(names, draw.Width)
	r.nameWidth += 8 // a setting's name has more wide letters than TextWidth assumes
	scale := draw.UpTo(most, 4, r.nameWidth, draw.Width-room)
	if signed && least < 0 {
		scale = draw.Covering(least, most, 4, r.nameWidth+8, draw.Width-room)
	}
	c, x := &draw.Canvas{}, metricAxis(title, m, scale)
	if signed && m.Unit == tunereport.Share {
		x.unit = "pp"
	}
	height := r.axis(c, x)
	for i, b := range bars {
		y := r.middle(i)
		c.Begin(seriesstyle.Colour(t.styles[b.search.Label()]), b.name+": "+b.text)
		r.write(c, i, b.text)
		if v := b.value; v != nil {
			class := "bar"
			if b.pale {
				class += " pale"
			}
			c.Box(class, min(x.At(0), x.At(v.Mean)), y-barHeight/2, max(math.Abs(x.At(v.Mean)-x.At(0)), 0.5), barHeight)
		}
		if v := b.value; v != nil {
			drawErrorBar(c, "range", plot.Symmetric(result.Interval(*v)), x.Scale, y)
		}
		c.End()
	}
	return c, height
}

// gains compares the default and the tuned configuration of each protocol.
func (t *tuning) gains(m *tunereport.Metric) *Chart {
	c := &Chart{Kind: "tuned", Of: m.Name, Title: "Default and tuned " + m.Title, Note: "Error bars: 95% CI over " + itoa(t.searches[0].Seeds) + " fresh seeds"}
	c.Data = Table{Heads: plainRow("protocol", "configuration", "status", "settings", m.Name, "half_width", "command").Cells, Left: 4}
	var bars []intervalBar
	for _, b := range t.searches {
		for i, config := range []*tunereport.Configuration{&b.Default, &b.Tuned} {
			kind := []string{"default", tunedLabel(b)}[i]
			bar, mean, half := intervalBar{name: t.name(b, kind, i == 0), text: tunetext.Value(m, config), search: b, pale: i == 0}, "", ""
			if v, ok := config.Metrics[m.Name]; ok {
				bar.value, bar.text, mean, half = &v, m.Format(v.Mean), ftoa(v.Mean), halfWidthCell(v)
			}
			bars = append(bars, bar)
			c.Data.Rows = append(c.Data.Rows, plainRow(b.Label(), kind, string(b.Status), config.Settings, mean, half, config.Command))
		}
	}
	c.Canvas, c.Height = t.bars(m.Title, m, bars, false)
	c.addHeading(c.Title)
	return c
}

// tunedLabel returns the label of the tuned configuration: its status if it misses a constraint, and
// otherwise "tuned".
func tunedLabel(b *tunereport.Best) string {
	if b.Status == tunereport.Infeasible || b.Status == tunereport.Inconclusive {
		return string(b.Status)
	}
	return "tuned"
}

// effects shows how much each tuned setting changes a metric.
func (t *tuning) effects(m *tunereport.Metric) *Chart {
	c := &Chart{Kind: "effects", Of: m.Name, Title: "Effect of each setting on " + m.Title, Note: "No effect was measured"}
	if seeds := tunetext.EffectSeeds(t.searches); seeds != "" {
		c.Note = "Against its default; 95% CI, " + seeds + "; pale: not significant"
	}
	c.Data = Table{Heads: plainRow("protocol", "setting", "default", "tuned", "seeds", m.Name+"_change", "half_width", "rejected_without").Cells, Left: 4}
	var bars []intervalBar
	for _, b := range t.searches {
		for _, e := range b.Effects {
			bar, mean, half := intervalBar{name: t.name(b, e.Setting+"="+e.Tuned, false), text: tunetext.EffectText(m, &e), search: b}, "", ""
			if v, ok := e.Corrected[m.Name]; ok {
				bar.text = tunetext.MeanDifference(m, v)
				bar.value, bar.pale, mean, half = &v, !e.Significant(m), ftoa(v.Mean), halfWidthCell(v)
			}
			bars = append(bars, bar)
			c.Data.Rows = append(c.Data.Rows, plainRow(b.Label(), e.Setting, e.Default, e.Tuned, itoa(e.Seeds), mean, half, e.RejectedWithout))
		}
	}
	c.Canvas, c.Height = t.bars("effect on "+m.Title, m, bars, true)
	c.addHeading(c.Title)
	return c
}
