package main

import (
	"bytes"
	_ "embed" // for the template
	"html/template"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/layout"
	"interleave/reports"
	"interleave/reports/draw"
)

//go:embed trend.html
var source string

var layoutOfPage = template.Must(template.New("trend").Parse(source))

const (
	trendFile  = "trend.html"
	mostNights = 90 // in the pictures and the table
)

// measure is what is drawn of each night.
type measure struct {
	title string
	of    func(*figure) float64
}

var measures = []measure{
	{"Throughput", func(f *figure) float64 { return f.Throughput }},
	{"p99 latency", func(f *figure) float64 { return f.P99NS }},
}

// line is the values of one protocol, night by night; 0: it did not run.
type line struct {
	name   string
	look   int // see draw.Protocol
	values []float64
	hints  []string
}

// page is what the template shows.
type page struct {
	Style  template.CSS
	Legend template.HTML
	Charts []template.HTML
	Rows   []row
	Older  int
}

// row is a night, or an accepted baseline, in the table.
type row struct {
	entry
	Day, Short string
}

// draw writes the page of all nights.
func (k *keeper) draw() error {
	var nights []entry
	marks := map[string][]string{} // reasons why a night became the baseline
	for _, e := range k.history {
		if e.Accepted == "" {
			nights = append(nights, e)
		} else {
			marks[e.ID] = append(marks[e.ID], e.Accepted)
		}
	}
	if len(nights) == 0 {
		return nil
	}
	p := page{Style: template.CSS(draw.CSS()), Older: max(0, len(nights)-mostNights)}
	nights = nights[p.Older:]
	names, unders := protocols(nights)
	for i, name := range names {
		var c draw.Canvas
		c.Begin(draw.Protocol(i), "")
		c.Line("line "+draw.Dash(i), 0, 7, 40, 7)
		c.Path("point", draw.Mark(i, 20, 7))
		c.End()
		p.Legend += template.HTML("<li>" + c.SVG(40, 14, "") + template.HTMLEscapeString(name) + "</li>")
	}
	for _, under := range unders {
		for i := range measures {
			m := &measures[i]
			p.Charts = append(p.Charts, chart(strings.TrimSuffix(m.title+", "+under, ", "), nights, marks, lines(m, under, names, nights)))
		}
	}
	speed := line{name: "CPU time", look: len(names), values: make([]float64, len(nights)), hints: make([]string, len(nights))}
	for i := range nights {
		if s := nights[i].Speed; s > 0 {
			speed.values[i], speed.hints[i] = s, strconv.FormatFloat(s, 'f', 2, 64)+" × baseline"
		}
	}
	if slices.Max(speed.values) > 0 {
		p.Charts = append(p.Charts, chart("CPU time, baseline = 100%", nights, marks, []line{speed}))
	}
	for _, e := range slices.Backward(k.history) {
		if len(p.Rows) < mostNights {
			p.Rows = append(p.Rows, row{entry: e, Day: strings.Replace(e.Time[:min(16, len(e.Time))], "T", " ", 1), Short: named(e.Commit)})
		}
	}
	var text bytes.Buffer
	if err := layoutOfPage.Execute(&text, p); err != nil {
		return err
	}
	return k.write(trendFile, text.Bytes())
}

// protocols returns those that ran in some night by name, and under what: what the matrix has
// now comes first.
func protocols(nights []entry) (names, unders []string) {
	for _, e := range slices.Backward(nights) {
		for _, f := range e.Runs {
			if !slices.Contains(names, f.Protocol) {
				names = append(names, f.Protocol)
			}
			if !slices.Contains(unders, f.Under) {
				unders = append(unders, f.Under)
			}
		}
	}
	slices.Sort(names) // so that each keeps its colour, whoever is the fastest
	return names, unders
}

// lines returns a measure's, as multiples of each one's first value.
func lines(m *measure, under string, names []string, nights []entry) []line {
	all := make([]line, len(names))
	for i, name := range names {
		l := line{name: name, look: i, values: make([]float64, len(nights)), hints: make([]string, len(nights))}
		first := 0.0
		for n := range nights {
			at := slices.IndexFunc(nights[n].Runs, func(f figure) bool { return f.Under == under && f.Protocol == name })
			if at < 0 {
				continue
			}
			v := m.of(&nights[n].Runs[at])
			if first == 0 {
				first = v
			}
			if first > 0 {
				l.values[n], l.hints[n] = v/first, reports.FormatRate(v)+" txn/s"
			}
			if m.title != measures[0].title {
				l.hints[n] = reports.FormatTime(v)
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
		for _, v := range l.values {
			if v > 0 {
				least, most = min(least, v), max(most, v)
			}
		}
	}
	y := draw.Between(math.Floor(least*20)/20, math.Ceil(most*20)/20, 5, bottom, top)
	x := &draw.Scale{From: 0, To: float64(max(1, len(nights)-1)), Start: left + 8, End: draw.Width - right}
	var c draw.Canvas
	c.Text("title", 0, 14, draw.Start, draw.Shortened(title, draw.Width))
	for _, v := range y.Marks {
		c.Line("grid", left, y.At(v), draw.Width, y.At(v))
		c.Text("mark", left-5, y.At(v)+4, draw.End, strconv.Itoa(int(math.Round(v*100)))+"%")
	}
	places := make([]int, len(nights))
	for i := range places {
		places[i] = i
	}
	for _, i := range layout.Sampled(places, 4) {
		day := strings.TrimPrefix(nights[i].day(), nights[i].Time[:min(5, len(nights[i].Time))])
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
			if v == 0 {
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
				continue // marks are where something has happened
			}
			hint := l.name + ": " + l.hints[n] + ", " + nights[n].day() + " " + named(nights[n].Commit)
			if new := nights[n].Commits; len(new) > 0 {
				hint += "\n" + strings.Join(new[:min(len(new), 8)], "\n")
			}
			points.Begin("", hint)
			points.Path("point", draw.Mark(l.look, px, py))
			points.End()
		}
		c.Begin(draw.Protocol(l.look), l.name)
		c.Path("line "+draw.Dash(l.look), path)
		c.Add(&points)
		c.End()
	}
	return template.HTML(c.SVG(draw.Width, bottom+22, title))
}
