package charts

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/internal/analysis/rank"
	"interleave/internal/render/plot"
	"interleave/internal/render/ranktext"
	"interleave/internal/render/seriesstyle"
	"interleave/internal/render/summary"
	"interleave/internal/render/svgtext"
	"interleave/reports/draw"
)

// Map is the chart of who wins where, in one metric. It is part of the simulator's implementation.
type Map struct {
	Chart
	Metric   string // the name of the metric
	Sentence string // says who wins where
	Cells    []MapCell
}

// MapCell is the place of a configuration in Map.Screen. It is part of the simulator's implementation.
type MapCell struct {
	Standing            *rank.Standing
	Lines               []string // its settings and verdict, and then the value of each protocol
	X, Y, Width, Height float64
}

// Screen returns the picture without its heading, and its height.
func (m *Map) Screen() (svg string, height float64) {
	var c draw.Canvas
	c.Place(m.picture, 0, -headingRoom)
	height = m.pictureHeight - headingRoom
	return c.SVG(m.Width(), height, strings.ReplaceAll(m.Sentence, "`", "")), height
}

// Maps returns a map for each main metric, beginning with the ranked one. It returns nil unless rivals ran under
// several swept settings. It is part of the simulator's implementation.
func (s *Set) Maps() (all []Map) {
	if s.confs[0].Values == nil { // The caller has selected scenes.
		return nil
	}
	for i, g := range summary.Maps(s.view) {
		m := (&mapDrawing{Set: s, grid: g, colours: map[string]string{}}).draw()
		if i > 0 { // The ranked metric has the plain name.
			m.Of = g.By.Metric().Name
			if at := slices.IndexFunc(plot.Main, func(o plot.Measure) bool { return o.By.For(g.Results) == g.By }); at >= 0 {
				m.Of = plot.Main[at].Kind
			}
		}
		all = append(all, m)
	}
	return all
}

// The size of a map's text, the height of a line of it, and the width of a sample in its legend.
const mapFont, mapLine, swatchWidth = 11.0, 13.0, 20.0

// mapDrawing draws one map. Every winner is named in its cell, or else has its marker there, and the cells without a
// winner have a word or a texture, so that nothing depends on colour.
type mapDrawing struct {
	*Set
	grid    summary.Grid
	canvas  draw.Canvas
	colours map[string]string // the class of each winner that is drawn, by its name
	legend  []Sample
}

func (d *mapDrawing) draw() Map {
	g := d.grid
	m := Map{Metric: g.By.Metric().Heading(), Sentence: ranktext.Winners(g.Conclusion)}
	var titles []string
	for _, a := range g.Down {
		titles = append(titles, axisTitle(a))
	}
	top := d.write(svgtext.Wrap(strings.Join(titles, ", "), d.width), "", 0, headingRoom, draw.Start) + 4
	labels, left, height := d.rowLabels()
	width := (d.width - left - 1) / float64(len(g.Across.Labels))
	bottom := top + float64(height*float64(len(g.Cells)))
	for row, standings := range g.Cells {
		y := bottom - float64(height*float64(row+1))
		d.write(labels[row], "mark", left-5, y+(height-float64(mapLine*float64(len(labels[row]))))/2, draw.End)
		for column, s := range standings {
			if x := left + float64(width*float64(column)); s != nil {
				lines := ranktext.CellLines(g.Comparison, *s)
				d.cell(s, strings.Join(lines, "\n"), x, y, width, height)
				m.Cells = append(m.Cells, MapCell{s, lines, x, y - headingRoom, width, height})
			}
		}
	}
	end := d.write(svgtext.Wrap(axisTitle(g.Across), d.width-left), "", (left+d.width)/2, d.columnLabels(left, bottom+2, width)+1, draw.Middle)

	c := Chart{Kind: "map", Title: g.Title, Canvas: &d.canvas, Height: d.drawLegend(end + 6), Data: d.data(), Note: g.Omitted}
	c.shows = g.Title + ", with the winner's lead over the runner-up. " + m.Sentence
	c.notes = []string{"In a tie, the lead is negligible. Other leads are tested at the 5% level, with a Bonferroni correction over all cells"}
	m.Chart = d.showing(c, g.By, d.confs...)
	m.weak = false // Only contenders are drawn.
	m.addHeading(g.Title)
	return m
}

func axisTitle(a summary.GridAxis) string {
	title, unit := a.Title()
	return strings.TrimSuffix(title+" ("+unit+")", " ()")
}

// write draws lines of text from y downwards, and returns the y at which they end.
func (d *mapDrawing) write(lines []string, class string, x, y float64, at draw.Anchor) float64 {
	for _, line := range lines {
		d.canvas.Text(class, x, y+10.5, at, line)
		y += mapLine
	}
	return y
}

// rowLabels returns the lines of each row's label, the left edge of the cells, and the height of a row.
func (d *mapDrawing) rowLabels() (labels [][]string, left, height float64) {
	const fewRows, manyRows = 5, 12
	switch rows := len(d.grid.Cells); {
	case rows <= fewRows:
		height = 34
	case rows <= manyRows:
		height = 28
	}
	for row := range d.grid.Cells {
		var values []string
		for _, a := range d.grid.Down {
			values = append(values, cmp.Or(a.Labels[row], "none"))
		}
		lines := svgtext.Wrap(strings.Join(values, ", "), d.width/3)
		for _, line := range lines {
			left = max(left, draw.TextWidth(line)+7)
		}
		labels, height = append(labels, lines), max(height, float64(mapLine*float64(len(lines)))+4)
	}
	return labels, left, height
}

// columnLabels draws these from y downwards, and returns the y at which they end. Of many, it draws as many as fit.
func (d *mapDrawing) columnLabels(left, y, width float64) (end float64) {
	const fewColumns = 6
	labels, step := d.grid.Across.Labels, 1
	for _, text := range labels {
		if len(labels) > fewColumns {
			step = max(step, int(math.Ceil(draw.TextWidth(text)/width)))
		}
	}
	for i := 0; i < len(labels); i += step {
		lines := svgtext.Wrap(cmp.Or(labels[i], "none"), max(width*float64(step), mapLine))
		half := draw.TextWidth(lines[0]) / 2
		x := min(max(left+float64(width*(float64(i)+0.5)), half), d.width-half)
		end = max(end, d.write(lines, "mark", x, y, draw.Middle))
	}
	return end
}

// fitting returns the first of the alternatives whose lines fit a cell, or nil.
func fitting(width, height float64, alternatives ...[]string) []string {
	tooWide := func(line string) bool { return nameWidth(line)*mapFont/draw.FontSize > width-2 }
	for _, lines := range alternatives {
		lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
		if mapLine*float64(len(lines)) <= height && !slices.ContainsFunc(lines, tooWide) {
			return lines
		}
	}
	return nil
}

func (d *mapDrawing) cell(s *rank.Standing, hint string, x, y, width, height float64) {
	c, mark := &d.canvas, ranktext.MapCell(*s)
	var lines []string
	switch s.Verdict() {
	case rank.Won:
		named := fitting(width, height, []string{mark.Text}) != nil
		style := d.styles[summary.SeriesOf(d.view, &s.Leaders[0])]
		c.Begin(d.colour(ranktext.RowName(&s.Leaders[0]), style, named), hint)
		c.Box("part shade"+itoa(s.Shade()), x, y, width, height)
		if named {
			lines = fitting(width, height, []string{mark.Text, mark.Interval}, []string{mark.Text + " " + mark.Interval}, []string{mark.Text})
			break
		}
		if lines = fitting(width, height-mapLine, []string{mark.Interval}); len(lines) > 0 {
			lines = slices.Insert(lines, 0, "") // the line of the marker
		}
		c.Path("point", seriesstyle.Marker(style, x+width/2, y+(height-float64(mapLine*float64(len(lines)/2)))/2))
	case rank.TooLittleData:
		c.Begin("", hint)
		hatched(c, x, y, width, height)
		if lines = fitting(width, height, []string{ranktext.Candidates(*s)}); len(lines) > 0 {
			room := min(nameWidth(lines[0]), width-2)
			c.Box("hollow", x+(width-room)/2, y+(height-mapLine)/2, room, mapLine)
		}
	case rank.Tied, rank.Incomparable:
		c.Begin("", hint)
		c.Box("grid hollow", x, y, width, height)
		lines = fitting(width, height, []string{mark.Text, ranktext.Candidates(*s)}, []string{mark.Text})
	}
	class := map[bool]string{true: "in-cell", false: "mark"}[s.Verdict() == rank.Won]
	d.write(lines, class, x+width/2, y+(height-float64(mapLine*float64(len(lines))))/2, draw.Middle)
	c.End()
}

// hatched draws an outlined box with diagonal lines.
func hatched(c *draw.Canvas, x, y, width, height float64) {
	const gap = 6.0
	var lines draw.Path
	for offset := gap; offset < width+height; offset += gap {
		lines.Move(x+max(0, offset-height), y+min(offset, height))
		lines.Line(x+min(offset, width), y+max(0, offset-width))
	}
	c.Box("grid hollow", x, y, width, height)
	c.Path("unknown", lines)
}

// colour returns the class of a winner, and adds it to the legend, with its marker unless its name fits a cell. It has
// the colour of its series, unless another winner has that too, as the variants of one protocol do.
func (d *mapDrawing) colour(name string, style int, named bool) string {
	if colour, known := d.colours[name]; known {
		return colour
	}
	colour, taken := seriesstyle.Colour(style), slices.Sorted(maps.Values(d.colours))
	for i := draw.Colours - 1; i >= 0 && slices.Contains(taken, colour); i-- { // The first belong to the usual protocols.
		colour = draw.Protocol(i)
	}
	sample := Sample{Text: name, Width: swatchWidth}
	sample.Canvas.Begin(colour, "")
	sample.Canvas.Box("part shade1", 0, 1, swatchWidth, SampleHeight-2)
	if !named {
		sample.Canvas.Path("point", seriesstyle.Marker(style, swatchWidth/2, SampleHeight/2))
	}
	sample.Canvas.End()
	d.colours[name], d.legend = colour, append(d.legend, sample)
	return colour
}

// drawLegend draws the legend from y downwards, and returns the y at which it ends. It is part of the picture, and stands
// below the cells so that they stay in place if the reader chooses another metric.
func (d *mapDrawing) drawLegend(y float64) float64 {
	x := 0.0
	for _, s := range append(d.legend, d.keys()...) {
		lines := svgtext.Wrap(s.Text, d.width-s.Width-sampleGap)
		width := s.Width + sampleGap + nameWidth(s.Text)*mapFont/draw.FontSize
		if x > 0 && x+width > d.width {
			x, y = 0, y+SampleHeight+1
		}
		d.canvas.Place(&s.Canvas, x, y)
		y = d.write(lines, "in-cell", x+s.Width+sampleGap, y+1.5, draw.Start) - mapLine - 1.5
		x += width + entryGap
	}
	return y + SampleHeight + 1
}

// keys returns the part of the legend that follows the winners.
func (d *mapDrawing) keys() (all []Sample) {
	for _, verdict := range []rank.Verdict{rank.Tied, rank.TooLittleData, rank.Incomparable} {
		occurs := slices.ContainsFunc(d.grid.Standings, func(s rank.Standing) bool { return s.Verdict() == verdict })
		sample := Sample{Text: ranktext.Verdicts[verdict], Width: swatchWidth}
		sample.Canvas.Box("grid hollow", 0.5, 1, swatchWidth, SampleHeight-2)
		switch {
		case verdict == rank.TooLittleData:
			hatched(&sample.Canvas, 0.5, 1, swatchWidth, SampleHeight-2)
		case verdict == rank.Incomparable && !occurs:
			continue
		case verdict == rank.Incomparable:
			sample.Canvas.Text("mark", swatchWidth/2, 12, draw.Middle, "–")
		}
		all = append(all, sample)
	}
	if d.legend == nil {
		return all
	}
	if slices.ContainsFunc(d.grid.Standings, rank.Standing.Unopposed) {
		all = append(all, Sample{Text: ranktext.UnopposedLegend})
	}
	shades := Sample{Text: ranktext.ShadeLegend(d.grid.By), Width: swatchWidth * 1.5}
	shades.Canvas.Begin("faint", "")
	for i := range 3 {
		shades.Canvas.Box("part shade"+itoa(i), float64(i)*swatchWidth/2, 1, swatchWidth/2, SampleHeight-2)
	}
	shades.Canvas.End()
	return append(all, shades)
}

// data returns a row for each variant of every configuration, including those that the picture omits.
func (d *mapDrawing) data() Table {
	g := d.grid
	t, column := Table{Left: len(g.Swept) + 4}, g.By.Metric().String()
	for _, head := range slices.Concat(g.Swept, []string{"protocol", "verdict", "winner", "tied", column, column + "_half_width", "lead_factor", "lead_difference"}) {
		t.Heads = append(t.Heads, plain(head))
	}
	number := func(x float64, known bool) string { return map[bool]string{true: ftoa(x)}[known] }
	for _, s := range g.Standings {
		margin, bounded := s.Margin()
		winner := ""
		if s.Best() != "" {
			winner = s.Leaders[0].ID
		}
		for _, v := range s.Variants {
			row, won := Row{Runs: v.Runs, named: v.Runs[0].Row}, bounded && s.Best() == v.Name
			for _, text := range append(s.Texts(), v.ID, string(s.Verdict()), winner, strconv.FormatBool(s.IsTied(&v)),
				number(v.Value.Mean, !v.Undefined), number(v.Value.Half, v.Value.Known()),
				number(margin.Factor, won && margin.Factor > 0), number(margin.Difference, won)) {
				row.Cells = append(row.Cells, plain(text))
			}
			t.Rows = append(t.Rows, row)
		}
	}
	return t
}
