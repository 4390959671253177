// Package draw makes the pictures of a comparison and of a run. One description of a
// picture serves a page, a file and a printed figure, so that all of them look the same.
//
//	var c draw.Canvas
//	x := draw.UpTo(3600, 4, 60, 340)                    // 0 to 4,000, between these places
//	c.Text("title", 0, 14, draw.Start, "Throughput (txn/s)")
//	c.Begin(draw.Protocol(0), "2pl: 3,600/s")           // a colour, and what hovering reads
//	c.Box("bar", x.Start, 30, x.At(3600)-x.Start, 14)
//	c.End()
//	svg := c.SVG(draw.Width, 60, "Throughput of 2pl")   // beside draw.CSS() on the same page
//
// A shape names classes, never colours. The classes are in style.go, each with its looks on
// a light screen and on a dark one. Colours alone tell nothing apart: on grey paper, lines
// differ in dashes and marks, parts of bars in letters.
//
// The package reads no file and no clock: it draws in a browser, too. Equal pictures are
// equal bytes, on every processor.
package draw

import "slices"

// Width is how wide pictures are, unless there is a reason: as wide as a telephone, and as
// a column of a paper, where a unit is two thirds of a point.
const Width = 360.0

// Canvas collects the shapes of a picture, the first one at the bottom. Its unit is a pixel
// at 100 %, x goes to the right and y down. The zero value is empty.
type Canvas struct{ items []item }

// item is a path or a text, or the beginning or the end of a group.
type item struct {
	kind  itemKind
	class string
	path  Path
	text  string // of a text, or the hint of a group
	x, y  float64
	at    Anchor
	data  []string
}

type itemKind uint8

const (
	beginItem itemKind = iota
	endItem
	pathItem
	textItem
)

// Anchor says which point of a text its place is.
type Anchor uint8

// The anchors.
const (
	Start Anchor = iota
	Middle
	End
)

// Begin starts a group, up to End. Its class gives the shapes in it their colour. The hint
// is what hovering over them reads, "" for none. Data are pairs of a name and a value for
// scripts: "protocol", "2pl" becomes data-protocol="2pl".
func (c *Canvas) Begin(class, hint string, data ...string) {
	c.items = append(c.items, item{kind: beginItem, class: class, text: hint, data: data})
}

// End closes the last group that is open.
func (c *Canvas) End() { c.items = append(c.items, item{kind: endItem}) }

// Text writes one line, its foot at y.
func (c *Canvas) Text(class string, x, y float64, at Anchor, text string) {
	c.items = append(c.items, item{kind: textItem, class: class, x: x, y: y, at: at, text: text})
}

// Path draws p. Many pieces that look the same are best one path.
func (c *Canvas) Path(class string, p Path) {
	c.items = append(c.items, item{kind: pathItem, class: class, path: p})
}

// Line draws a straight line.
func (c *Canvas) Line(class string, x1, y1, x2, y2 float64) {
	var p Path
	p.Move(x1, y1)
	p.Line(x2, y2)
	c.Path(class, p)
}

// Box draws a rectangle.
func (c *Canvas) Box(class string, x, y, width, height float64) {
	var p Path
	p.Box(x, y, width, height)
	c.Path(class, p)
}

// Add draws all of other on top.
func (c *Canvas) Add(other *Canvas) { c.items = append(c.items, other.items...) }

// Place draws all of other on top, moved by so much.
func (c *Canvas) Place(other *Canvas, right, down float64) {
	for _, it := range other.items {
		it.x, it.y = it.x+right, it.y+down
		it.path.steps = slices.Clone(it.path.steps)
		for i := range it.path.steps {
			it.path.steps[i].x += right
			it.path.steps[i].y += down
		}
		c.items = append(c.items, it)
	}
}

// Path is lines, boxes and circles, in any number. The zero value is empty.
type Path struct{ steps []step }

type step struct {
	kind       stepKind
	x, y, w, h float64 // w is the radius of a circle
}

type stepKind uint8

const (
	moveStep stepKind = iota
	lineStep
	closeStep
	boxStep
	circleStep
)

// Move begins a line at a point.
func (p *Path) Move(x, y float64) { p.steps = append(p.steps, step{kind: moveStep, x: x, y: y}) }

// Line goes on to a point.
func (p *Path) Line(x, y float64) { p.steps = append(p.steps, step{kind: lineStep, x: x, y: y}) }

// Close goes back to where the line began.
func (p *Path) Close() { p.steps = append(p.steps, step{kind: closeStep}) }

// Box adds a rectangle.
func (p *Path) Box(x, y, width, height float64) {
	p.steps = append(p.steps, step{kind: boxStep, x: x, y: y, w: width, h: height})
}

// Circle adds a circle around a point.
func (p *Path) Circle(x, y, radius float64) {
	p.steps = append(p.steps, step{kind: circleStep, x: x, y: y, w: radius})
}

// Empty reports whether there is nothing to draw.
func (p *Path) Empty() bool { return len(p.steps) == 0 }
