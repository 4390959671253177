package charts

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"interleave/reports/analysis/rank"
	"interleave/reports/render/draw"
	"interleave/reports/render/plot"
	"interleave/reports/render/prose"
	"interleave/reports/render/ranktext"
	"interleave/reports/render/seriesstyle"
	"interleave/reports/render/summary"
	"interleave/reports/render/svgtext"
)

// Map is the chart of who wins where, in one metric.
type Map struct {
	Chart
	Metric   string // the heading of the metric
	Name     string // its name in flags and links
	Sentence string // says who wins where
	Cells    []MapCell
}

// MapCell is the place of a configuration in Map.Screen.
type MapCell struct {
	Standing            *rank.Standing
	Lines               []string // its settings and verdict, and then the value of each protocol
	X, Y, Width, Height float64
}

// Screen returns the picture, which has its title, and its height.
func (m *Map) Screen() (svg string, height float64) {
	var c draw.Canvas
	c.Place(m.picture, 0, -headingRoom)
	height = m.pictureHeight - headingRoom
	return c.SVG(m.Width(), height, strings.ReplaceAll(m.Sentence, "`", "")), height
}

// Maps returns a map for each main metric, beginning with the ranked one. It returns nil unless rivals ran under
// several swept settings.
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

// A map with few rows has room for several lines in a cell, and one with many for a single line.
const fewRows, manyRows = 5, 12

// mapDrawing draws one map. The leaders are named in their cell, or else have a letter there, and the cells without a
// lead have a word or a texture, so that nothing depends on colour.
type mapDrawing struct {
	*Set
	grid    summary.Grid
	canvas  draw.Canvas
	colours map[string]string // the class of each leader that is drawn, by its name
	legend  []Sample
	// lettered has the names for which cells have only a letter, because they lack the room.
	lettered []string
}

func (d *mapDrawing) draw() Map {
	g := d.grid
	m := Map{Metric: g.By.Metric().Heading(), Name: g.By.Metric().String(), Sentence: ranktext.Winners(g.Conclusion)}
	var titles []string
	for _, a := range g.Down {
		titles = append(titles, axisTitle(a))
	}
	// No axis names the metric, so the title is part of the picture, even in a figure for a paper.
	top := d.write(svgtext.Wrap(g.Title, d.width), "map-title", 0, headingRoom, draw.Start) + 4
	top = d.write(svgtext.Wrap(strings.Join(titles, ", "), d.width), "", 0, top, draw.Start) + 4
	labels, left, height := d.rowLabels()
	width := (d.width - left - 1) / float64(len(g.Across.Labels))
	height = max(height, d.heightForNames(width))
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
	c.shows = g.Title + ", with the lead over the best of the rest. " + m.Sentence
	c.notes = []string{"A lead is that of the best value over the protocols that its cell does not name. It is tested at the 5% level, with a Bonferroni correction over all cells"}
	m.Chart = d.showing(c, g.By, d.confs...)
	m.weak = false // Only contenders are drawn.
	m.picture, m.pictureHeight = m.Canvas, m.Height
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

// mapTextWidth returns the width of a text in a cell or in the legend.
func mapTextWidth(text string) float64 { return nameWidth(text) * mapFont / draw.FontSize }

// wrapWords breaks a text into lines. Unlike svgtext.Wrap, it never breaks a word, which may be a name.
func wrapWords(text string, width float64) (lines []string) {
	for word := range strings.FieldsSeq(text) {
		if last := len(lines) - 1; last >= 0 && mapTextWidth(lines[last]+" "+word) <= width-2 {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}

// heightForNames returns the height of a row in which every cell has room for its names and its margin, as far as the map
// can afford that.
func (d *mapDrawing) heightForNames(width float64) (height float64) {
	const maxNameLines, padding = 3, 6
	for _, s := range d.grid.Standings {
		if n := len(wrapWords(ranktext.FrontNames(s), width)); n <= maxNameLines && len(d.grid.Cells) <= fewRows {
			height = max(height, float64(mapLine*float64(n+1))+padding)
		}
	}
	return height
}

// fitting returns the first of the alternatives whose lines fit a cell, or nil.
func fitting(width, height float64, alternatives ...[]string) []string {
	tooWide := func(line string) bool { return mapTextWidth(line) > width-2 }
	for _, lines := range alternatives {
		lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
		if mapLine*float64(len(lines)) <= height && !slices.ContainsFunc(lines, tooWide) {
			return lines
		}
	}
	return nil
}

// cellText returns the lines of a cell. If names do not fit, it has their letter instead.
func (d *mapDrawing) cellText(s *rank.Standing, width, height float64) []string {
	mark := ranktext.MapCell(*s)
	withMargin := func(names string) []string {
		return fitting(width, height, append(wrapWords(names, width), mark.Interval), []string{names + " " + mark.Interval}, []string{names})
	}
	switch lines := withMargin(mark.Text); {
	case isHatched(*s):
		return nil
	case mark.Text == ranktext.MapMarks[rank.Tied]:
		return fitting(width, height, []string{mark.Text}, []string{ranktext.Verdicts[rank.Tied]})
	case lines == nil && ranktext.FrontNames(*s) != "":
		return withMargin(d.letter(mark.Text))
	default:
		return lines
	}
}

// letter returns the letter that stands for some names.
func (d *mapDrawing) letter(names string) string {
	if !slices.Contains(d.lettered, names) {
		d.lettered = append(d.lettered, names)
	}
	return strings.ToUpper(letterOf(slices.Index(d.lettered, names)))
}

func (d *mapDrawing) cell(s *rank.Standing, hint string, x, y, width, height float64) {
	c, lines, class := &d.canvas, d.cellText(s, width, height), "mark"
	c.Begin("", hint)
	c.Box("hollow", x, y, width, height)
	leaders, _ := s.Front()
	slices.SortFunc(leaders, func(a, b rank.Variant) int { return cmp.Compare(a.Name, b.Name) })
	for i := range leaders {
		c.Begin(d.colour(&leaders[i]), "")
		c.Path("fill shade"+itoa(s.Shade()), band(i, len(leaders), x, y, width, height))
		c.End()
		class = "in-cell"
	}
	if isHatched(*s) {
		hatch(c, x, y, width, height)
	}
	c.Box("grid", x, y, width, height)
	d.write(lines, class, x+width/2, y+(height-float64(mapLine*float64(len(lines))))/2, draw.Middle)
	c.End()
}

// band returns the i-th of n parts of a cell. The borders between them are slanted, so that they cannot pass for columns.
func band(i, n int, x, y, width, height float64) (p draw.Path) {
	border := func(i int) (top, bottom float64) {
		middle, slant := x+width*float64(i)/float64(n), width/float64(2*n)
		if i == 0 || i == n {
			return middle, middle
		}
		return middle + slant, middle - slant
	}
	topLeft, bottomLeft := border(i)
	topRight, bottomRight := border(i + 1)
	p.Move(topLeft, y)
	p.Line(topRight, y)
	p.Line(bottomRight, y+height)
	p.Line(bottomLeft, y+height)
	p.Close()
	return p
}

// isHatched reports whether there is too little data even to name the leaders.
func isHatched(s rank.Standing) bool {
	return s.Verdict() == rank.TooLittleData && s.Outcome != rank.Decided
}

// hatch fills a box with diagonal lines.
func hatch(c *draw.Canvas, x, y, width, height float64) {
	const gap = 6.0
	var lines draw.Path
	for offset := gap; offset < width+height; offset += gap {
		lines.Move(x+max(0, offset-height), y+min(offset, height))
		lines.Line(x+min(offset, width), y+max(0, offset-width))
	}
	c.Path("unknown", lines)
}

// colour returns the class of a leader, and adds it to the legend. It has the colour of its series, unless another leader
// has that too, as the variants of one protocol do.
func (d *mapDrawing) colour(v *rank.Variant) string {
	name := ranktext.RowName(v)
	if colour, known := d.colours[name]; known {
		return colour
	}
	colour, taken := seriesstyle.Colour(d.styles[summary.SeriesOf(d.view, v)]), slices.Sorted(maps.Values(d.colours))
	for i := draw.Colours - 1; i >= 0 && slices.Contains(taken, colour); i-- { // The first belong to the usual protocols.
		colour = draw.Protocol(i)
	}
	d.colours[name], d.legend = colour, append(d.legend, swatch(name, colour, 1))
	return colour
}

func swatch(text, colour string, shade int) Sample {
	s := Sample{Text: text, Width: swatchWidth}
	s.Canvas.Begin(colour, "")
	s.Canvas.Box("fill shade"+itoa(shade), 0, 1, swatchWidth, SampleHeight-2)
	s.Canvas.End()
	return s
}

// drawLegend draws the legend from y downwards, and returns the y at which it ends. It is part of the picture, and stands
// below the cells so that they stay in place if the reader chooses another metric.
func (d *mapDrawing) drawLegend(y float64) float64 {
	fills := d.legend
	if slices.ContainsFunc(d.grid.Standings, isHatched) {
		s := Sample{Text: ranktext.Verdicts[rank.TooLittleData], Width: swatchWidth}
		hatch(&s.Canvas, 0.5, 1, swatchWidth, SampleHeight-2)
		s.Canvas.Box("grid", 0.5, 1, swatchWidth, SampleHeight-2)
		fills = append(fills, s)
	}
	y = d.drawSamples(fills, y)
	if d.grid.Leads != nil {
		shades := []Sample{{Text: prose.Capitalized(ranktext.MarginLegend) + ":"}}
		for shade, text := range ranktext.ShadeLabels(d.grid.By) {
			shades = append(shades, swatch(text, "faint", shade))
		}
		y = d.drawSamples(shades, y)
	}
	var items, key []string
	for _, names := range d.lettered {
		items = append(items, d.letter(names)+": "+names)
	}
	for _, item := range append(items, ranktext.MapKey(d.grid.Conclusion)...) {
		if last := len(key) - 1; last >= 0 && mapTextWidth(key[last]+" · "+item) <= d.width {
			key[last] += " · " + item
		} else {
			key = append(key, wrapWords(item, d.width)...)
		}
	}
	return d.write(key, "mark", 0, y, draw.Start) + 2
}

// drawSamples draws entries of the legend in rows from y downwards, and returns the y at which they end.
func (d *mapDrawing) drawSamples(samples []Sample, y float64) float64 {
	x, end := 0.0, y
	for _, s := range samples {
		indent := s.Width + min(s.Width, sampleGap)
		width := indent + mapTextWidth(s.Text)
		if x > 0 && x+width > d.width {
			x, y = 0, end
		}
		d.canvas.Place(&s.Canvas, x, y)
		end = d.write(wrapWords(s.Text, d.width-indent), "in-cell", x+indent, y+1.5, draw.Start) + 2.5
		x += width + entryGap
	}
	return end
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
