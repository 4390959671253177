package nightly

import (
	"bytes"
	"fmt"
	"html/template"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports/analysis/metric"
	"interleave/reports/render/draw"
	"interleave/reports/render/frame"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/render/svgtext"
	"interleave/reports/result"
)

const (
	trendFile = "trend.html"
	maxNights = 90 // in the charts and the table
)

// charted returns the metrics that have a chart per scenario: throughput, p99 latency, the load of a peak, and the
// protocols' own.
func charted(nights []entry) metric.Set {
	known, own := result.KnownMetrics(), map[string]float64{}
	for _, e := range nights {
		for _, s := range e.Runs {
			maps.Copy(own, s.ProtocolMetrics)
		}
	}
	all := metric.Set{known.MustParse("throughput"), known.MustParse("p99"), known.MustParse(peakClientsMetric)}
	for _, name := range slices.Sorted(maps.Keys(own)) {
		if m, err := known.ParseStored(name); err == nil {
			m.Name = name
			all = append(all, m)
		}
	}
	return all
}

// line is the values of one protocol, night by night. A night without a value has no hint.
type line struct {
	name   string
	colour string // a class
	style  int    // the marker and the line style; see package seriesstyle
	values []float64
	hints  []string
}

// writeTrend writes the trend page.
func (d *directory) writeTrend() error {
	var nights []entry
	marks := map[string][]string{} // reasons why a night became the baseline
	for _, e := range d.entries {
		if e.Accepted == "" {
			nights = append(nights, e)
		} else {
			marks[e.ID] = append(marks[e.ID], e.Accepted)
		}
	}
	if len(nights) == 0 {
		return nil
	}
	note := "Throughput and latency are relative to the first value shown (100%). A marker indicates a change: hover over it for the value and the build. " +
		"A vertical line marks a new baseline."
	if older := len(nights) - maxNights; older > 0 {
		nights = nights[older:]
		note += fmt.Sprintf(" Older nights (%d) are in %s.", older, historyFile)
	}
	atPeak := func(s summary) bool { return s.PeakClients > 0 }
	if slices.ContainsFunc(nights, func(e entry) bool { return slices.ContainsFunc(e.Runs, atPeak) }) {
		note += " Each night searches for the peak load again. Latency rises and falls with that load, " +
			"so the verdict compares it at the baseline's load, whereas the charts show it at each night's own."
	}
	names, scenarios := protocols(nights)
	styles, rows := seriesstyle.AssignByName(names), rowsOf(d.entries)
	p := frame.Page{Title: "Interleave nightly trends, " + rows[0].period(), Answer: d.answer(rows[0]), Markers: frame.Markers(styles)}
	var legend []template.HTML
	for _, name := range names {
		legend = append(legend, p.Markers[name]+template.HTML(template.HTMLEscapeString(name)))
	}
	const chartsInRow = 4
	figures := trendCharts(nights, scenarios, styles, marks)
	first := min(len(figures), chartsInRow)
	p.Charts = reportLink(d.latest()) + frame.Grid(figures[:first]...) + frame.Legend(legend...) + frame.Note(note)
	p.Sections = []frame.Section{{Title: "More charts", Body: frame.Grid(figures[first:]...)}, {Title: "History", Body: historyOf(rows[:min(maxNights, len(rows))])}}
	var text bytes.Buffer
	if err := p.Write(&text); err != nil {
		return err
	}
	return d.write(trendFile, text.Bytes())
}

// trendCharts returns the charts of throughput first.
func trendCharts(nights []entry, scenarios []string, styles map[string]int, marks map[string][]string) (figures []frame.Figure) {
	for i, m := range charted(nights) {
		for _, scenario := range scenarios {
			all := lines(m, scenario, styles, nights)
			if i < 2 || slices.ContainsFunc(all, func(l line) bool { return slices.Max(l.values) > 0 }) {
				figures = append(figures, frame.Figure{SVG: chart(strings.TrimSuffix(m.Heading()+", "+scenario, ", "), nights, marks, all)})
			}
		}
	}
	speed := line{name: "CPU time", colour: "faint", values: make([]float64, len(nights)), hints: make([]string, len(nights))}
	for i := range nights {
		if s := nights[i].CPURatio; s > 0 {
			speed.values[i], speed.hints[i] = s, strconv.FormatFloat(s, 'f', 2, 64)+" × baseline"
		}
	}
	if slices.Max(speed.values) > 0 {
		figures = append(figures, frame.Figure{SVG: chart("CPU time, baseline = 100%", nights, marks, []line{speed})})
	}
	return figures
}

// protocols returns the protocols and scenarios of all nights, the latest scenarios first.
func protocols(nights []entry) (names, scenarios []string) {
	for _, e := range slices.Backward(nights) {
		for _, f := range e.Runs {
			if !slices.Contains(names, f.Protocol) {
				names = append(names, f.Protocol)
			}
			if !slices.Contains(scenarios, f.Scenario) {
				scenarios = append(scenarios, f.Scenario)
			}
		}
	}
	slices.Sort(names)
	return names, scenarios
}

// lines returns a metric's line for each protocol, relative to its first value.
func lines(m metric.Metric, scenario string, styles map[string]int, nights []entry) []line {
	all := make([]line, len(styles))
	for i, name := range slices.Sorted(maps.Keys(styles)) {
		l := line{name: name, colour: seriesstyle.Colour(styles[name]), style: styles[name]}
		l.values, l.hints = make([]float64, len(nights)), make([]string, len(nights))
		first := 0.0
		for n := range nights {
			at := slices.IndexFunc(nights[n].Runs, func(f summary) bool { return f.Scenario == scenario && f.Protocol == name })
			if at < 0 {
				continue
			}
			v := nights[n].Runs[at].value(m.Name)
			if first == 0 {
				first = v
			}
			if first > 0 {
				l.values[n], l.hints[n] = v/first, strings.Replace(m.Format(v), "/s", " txn/s", 1)
				if clients := nights[n].Runs[at].PeakClients; clients > 0 && m.Name != peakClientsMetric {
					l.hints[n] += " at " + units.Plural(clients, "client")
				}
			}
		}
		all[i] = l
	}
	return all
}

// chart draws lines over the nights, the first of each at 100 %.
func chart(title string, nights []entry, marks map[string][]string, lines []line) template.HTML {
	const left, right, top, bottom = 48.0, 8.0, 30.0, 190.0
	least, most := 0.9, 1.1
	for _, l := range lines {
		for n, v := range l.values {
			if l.hints[n] != "" {
				least, most = min(least, v), max(most, v)
			}
		}
	}
	y := draw.Between(math.Floor(least*20)/20, math.Ceil(most*20)/20, 5, bottom, top)
	x := &draw.Scale{From: 0, To: float64(max(1, len(nights)-1)), Start: left + 8, End: draw.Width - right}
	var c draw.Canvas
	for _, v := range y.Marks {
		c.Line("grid", left, y.At(v), draw.Width, y.At(v))
		c.Text("mark", left-5, y.At(v)+4, draw.End, strconv.Itoa(int(math.Round(v*100)))+"%")
	}
	places := make([]int, len(nights))
	for i := range places {
		places[i] = i
	}
	for _, i := range layout.Sampled(places, 4) {
		day := nights[i].day()[len("2026-"):]
		half := draw.TextWidth(day) / 2
		c.Text("mark", min(x.At(float64(i)), draw.Width-half), bottom+16, draw.Middle, day)
	}
	for i := range nights {
		if reasons := marks[nights[i].ID]; reasons != nil {
			c.Begin("", "new baseline: "+strings.Join(reasons, "; "))
			c.Line("axis", x.At(float64(i)), top, x.At(float64(i)), bottom)
			c.End()
		}
	}
	for _, l := range lines {
		var path draw.Path
		var points draw.Canvas
		begun := false
		for n, v := range l.values {
			if l.hints[n] == "" {
				begun = false
				continue
			}
			px, py := x.At(float64(n)), y.At(v)
			if begun {
				path.Line(px, py)
			} else {
				path.Move(px, py)
			}
			changed := !begun || v != l.values[n-1]
			begun = true
			if !changed {
				continue // only changes get a marker
			}
			hint := l.name + ": " + l.hints[n] + ", " + nights[n].day() + " " + shortCommit(nights[n].Commit)
			if new := nights[n].Commits; len(new) > 0 {
				hint += "\n" + strings.Join(new[:min(len(new), 8)], "\n")
			}
			points.Begin("", hint)
			points.Path("point", seriesstyle.Marker(l.style, px, py))
			points.End()
		}
		c.Begin(l.colour, l.name)
		c.Path("line "+seriesstyle.Line(l.style), path)
		c.Add(&points)
		c.End()
	}
	var titled draw.Canvas
	extra := svgtext.Title(&titled, title)
	titled.Place(&c, 0, extra)
	return template.HTML(titled.SVG(draw.Width, bottom+22+extra, title))
}
