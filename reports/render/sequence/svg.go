package sequence

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"interleave/internal/base/layout"
	"interleave/nodes/causality"
	"interleave/reports/render/draw"
)

// Dimensions, in pixels.
const (
	timeMargin = 62.0  // the width of the column of start times
	laneMargin = 34.0  // from the column of start times to the first lifeline
	laneWidth  = 124.0 // between lifelines; less if all lanes together would exceed lanesWidth
	lanesWidth = 720.0
	minWidth   = 440.0
	rowHeight  = 16.0  // the least vertical distance between the starts of two steps
	minSlope   = 8.0   // the least vertical distance from a step's start to its end
	timeHeight = 220.0 // the height of the whole latency, unless the rows need more
	lineHeight = 16.0
	barWidth   = 8.0
)

// The CSS classes of steps and of held locks.
const (
	criticalClass = "c1"
	otherClass    = "faint"
	lockClass     = draw.Wait
)

// picture lays out a chart. Time runs down in its real order, and is to scale except that short
// intervals are stretched to make room for labels.
type picture struct {
	*Chart
	draw.Canvas
	rows       []row
	top, end   []float64 // by row
	ticks      []tick    // in order
	gap, width float64
}

// tick is the vertical position of an instant.
type tick struct {
	at time.Duration
	y  float64
}

// SVG returns the chart and its summary as an inline SVG element. The page must include draw.CSS.
func (c *Chart) SVG() string {
	p, height := c.draw(false)
	svg := p.Canvas.SVG(p.width, height, c.description())
	return strings.Replace(svg, "<svg ", `<svg width="`+strconv.Itoa(int(p.width))+`" `, 1)
}

// File returns an SVG file with the charts in a grid. If all is false, the middle of a long chart is omitted.
func File(charts []*Chart, all bool) string {
	const maxWidth, margin = 1500, 12
	var canvas draw.Canvas
	var titles []string
	x, y, width, height := 0.0, 0.0, 0.0, 0.0
	for _, c := range charts {
		p, h := c.draw(all)
		if x > 0 && x+p.width > maxWidth {
			x, y = 0, height+2*margin
		}
		canvas.Place(&p.Canvas, x+margin, y+margin)
		x += p.width + 2*margin
		width, height = max(width, x), max(height, y+h+2*margin)
		titles = append(titles, c.description())
	}
	return canvas.File(width, height, strings.Join(titles, " "))
}

// description returns the chart's alternative text.
func (c *Chart) description() string {
	text := "Message sequence chart of " + c.heading() + "."
	for _, line := range c.summary() {
		if line[0] != "" {
			text += " " + line[0] + ":"
		}
		text += " " + line[1] + "."
	}
	return text
}

// draw returns the chart's picture and its height.
func (c *Chart) draw(all bool) (*picture, float64) {
	p := &picture{Chart: c, rows: c.rows(all), gap: min(laneWidth, max(lanesWidth/float64(len(c.lanes)), 72))}
	for i := 1; i < len(c.lanes); i++ {
		p.gap = max(p.gap, min((draw.TextWidth(c.lanes[i-1].Name)+draw.TextWidth(c.lanes[i].Name))/2+barWidth, laneWidth))
	}
	p.width = max(p.x(len(c.lanes)-1)+laneWidth, minWidth)
	if c.folded > 0 { // the labels of the last lane also name a shard
		p.width += laneWidth
	}
	p.Text("title", 0, 14, draw.Start, draw.Shortened(c.heading(), p.width/1.15))
	y := p.heads(38)
	bottom := p.place(y+rowHeight) + rowHeight
	p.Text("mark", timeMargin-10, y-6, draw.End, "ms")
	for i := range c.lanes {
		p.Line("grid", p.x(i), y, p.x(i), bottom)
	}
	var holds []causality.Hold
	for _, l := range c.lanes {
		holds = append(holds, l.holds...)
	}
	slices.SortStableFunc(holds, func(a, b causality.Hold) int { return cmp.Compare(a.Start, b.Start) })
	for _, h := range holds {
		p.Begin(lockClass, "locks held for "+duration(h.End-h.Start))
		top := p.y(h.Start)
		p.Box("fill pale", p.x(c.column(h.Lane))-barWidth, top, 2*barWidth, max(min(p.y(h.End), bottom)-top, 2))
		p.End()
	}
	p.joinCriticalPath()
	for i := range p.rows {
		p.shape(i)
	}
	for i := range p.rows {
		p.caption(i)
	}
	return p, p.footer(bottom + 22)
}

func (p *picture) x(column int) float64 {
	return timeMargin + laneMargin + float64(float64(column)*p.gap)
}

// heads writes the lanes' names and zones, starting at the vertical position y, and returns the position at
// which the lifelines start.
func (p *picture) heads(y float64) float64 {
	bottom := y
	for i, l := range p.lanes {
		at := y
		for _, line := range layout.Hang("", l.Name, int(p.gap/draw.TextWidth("x"))) {
			p.Text("", p.x(i), at, draw.Middle, line)
			at += 13
		}
		if l.zone != "" {
			p.Text("mark", p.x(i), at, draw.Middle, draw.Shortened(l.zone, p.gap))
			at += 13
		}
		bottom = max(bottom, at-7)
	}
	return bottom
}

// place assigns a vertical position to the start and the end of each row, beginning at y, and returns the last
// position.
func (p *picture) place(y float64) float64 {
	type instant struct {
		at    time.Duration
		row   int
		isEnd bool
	}
	var instants []instant
	for i := range p.rows {
		instants = append(instants, instant{p.rows[i].Start, i, false}, instant{p.rows[i].End, i, true})
	}
	slices.SortStableFunc(instants, func(a, b instant) int { return cmp.Compare(a.at, b.at) })
	p.top, p.end = make([]float64, len(p.rows)), make([]float64, len(p.rows))
	last, lastStart, lastEnd := time.Duration(0), math.Inf(-1), math.Inf(-1)
	for _, in := range instants {
		share := float64(in.at-last) / float64(max(p.trace.Latency, 1))
		if in.at > p.trace.Latency {
			share = min(share, 0.2) // a timer may end much later
		}
		y, last = y+float64(share*timeHeight), in.at
		if r := &p.rows[in.row]; !in.isEnd {
			y = max(y, lastStart+rowHeight)
			if r.From != r.To || r.note != "" { // its label is above it
				y = max(y, lastEnd+rowHeight-2)
			}
			p.top[in.row], lastStart = y, y
			if r.From == r.To && r.note == "" { // a bar's label is below its start
				lastEnd = max(lastEnd, y+rowHeight-3)
			}
		} else if r.note == "" {
			y = max(y, p.top[in.row]+minSlope)
			p.end[in.row], lastEnd = y, max(lastEnd, y)
		}
		p.ticks = append(p.ticks, tick{in.at, y})
	}
	return y
}

// y returns the vertical position of the first tick at time t or, if there is none, of the last tick before t.
func (p *picture) y(t time.Duration) float64 {
	i, found := slices.BinarySearchFunc(p.ticks, t, func(k tick, t time.Duration) int { return cmp.Compare(k.at, t) })
	if !found {
		i = max(i-1, 0)
	}
	return p.ticks[i].y
}

// joinCriticalPath draws vertical lines between consecutive steps of the critical path, so that the path is
// continuous. The gaps come from omitted CPU steps and from the space left for labels.
func (p *picture) joinCriticalPath() {
	var gaps draw.Path
	last := -1
	for i := range p.rows {
		switch r := &p.rows[i]; {
		case r.note != "":
			last = -1
		case r.Critical:
			if last >= 0 && p.rows[last].To == r.From {
				gaps.Move(p.x(p.column(r.From)), p.end[last])
				gaps.Line(p.x(p.column(r.From)), p.top[i])
			}
			last = i
		}
	}
	p.Begin(criticalClass, "")
	p.Path("line", gaps)
	p.End()
}

func classOf(s *causality.Step) string {
	if s.Critical {
		return criticalClass
	}
	return otherClass
}

// shape draws the arrow or the bar of a row.
func (p *picture) shape(i int) {
	r, top, end := &p.rows[i], p.top[i], p.end[i]
	if r.note != "" {
		p.Begin(draw.Work, "")
		p.Line("spread d1", timeMargin, top, p.width, top)
		p.End()
		return
	}
	p.Begin(classOf(&r.Step), p.label(&r.Step)+": "+duration(r.End-r.Start))
	if from, to := p.x(p.column(r.From)), p.x(p.column(r.To)); from != to {
		p.arrow(from, top, to, end, r.Critical)
	} else {
		p.bar(from, top, end-top, r.Kind)
	}
	p.End()
}

func (p *picture) bar(x, top, height float64, k causality.Kind) {
	class := "bar hollow"
	if k == causality.LogWrite {
		class = "part"
	}
	p.Box(class, x-barWidth/2, top, barWidth, height)
}

func (p *picture) arrow(x1, y1, x2, y2 float64, critical bool) {
	const long, wide = 8, 3.2
	length := math.Sqrt(float64((x2-x1)*(x2-x1)) + float64((y2-y1)*(y2-y1)))
	dx, dy := (x2-x1)/length, (y2-y1)/length
	x, y := x2-float64(long*dx), y2-float64(long*dy)
	class := "spread"
	if critical {
		class = "line"
	}
	p.Line(class, x1, y1, x, y)
	var head draw.Path
	head.Move(x2, y2)
	head.Line(x-float64(wide*dy), y+float64(wide*dx))
	head.Line(x+float64(wide*dy), y-float64(wide*dx))
	head.Close()
	p.Path("fill", head)
}

// caption writes a row's start time, and its label beside the lifeline that it starts from.
func (p *picture) caption(i int) {
	r, y := &p.rows[i], p.top[i]+4
	p.Text("mark", timeMargin-10, y, draw.End, p.millis(r.Start))
	if r.note != "" {
		p.Text("", p.width, y-8, draw.End, r.note)
		return
	}
	text, class := p.label(&r.Step), ""
	if !r.Critical {
		class = "mark"
	}
	from, to := p.column(r.From), p.column(r.To)
	switch {
	case from == to:
		p.Text(class, p.x(from)+barWidth+4, y+5, draw.Start, text)
	case from < to:
		p.Text(class, p.x(from)+barWidth+4, y-4, draw.Start, text)
	default:
		p.Text(class, p.x(from)-barWidth-4, y-4, draw.End, text)
	}
}

// footer writes the legend and the summary, starting at the vertical position y, and returns the picture's
// height.
func (p *picture) footer(y float64) float64 {
	x := 0.0
	key := func(class, text string, sample func()) {
		p.Begin(class, "")
		sample()
		p.End()
		p.Text("mark", x+24, y, draw.Start, text)
		x += 30 + float64(0.92*draw.TextWidth(text))
	}
	key(criticalClass, "critical path", func() { p.arrow(x, y-4, x+20, y-4, true) })
	key(otherClass, "log write", func() { p.bar(x+16, y-10, 12, causality.LogWrite) })
	key(otherClass, "wait", func() { p.bar(x+16, y-10, 12, causality.Wait) })
	key(lockClass, "locks held", func() { p.Box("fill pale", x+4, y-10, 2*barWidth, 12) })
	const indent = 86
	y += 8
	for _, line := range p.summary() {
		p.Text("mark", 0, y+lineHeight, draw.Start, line[0])
		for _, text := range layout.Hang("", line[1], int((p.width-indent)/draw.TextWidth("x"))) {
			y += lineHeight
			p.Text("", indent, y, draw.Start, text)
		}
	}
	return y + 6
}
