// Package draw is a small vector drawing layer. One description of a picture serves for the HTML
// report, for SVG files and for printed figures, so that they all look the same.
//
//	var c draw.Canvas
//	x := draw.UpTo(3600, 4, 60, 340)                    // 0 to 4,000, from x = 60 to 340
//	c.Text("title", 0, 14, draw.Start, "Throughput (txn/s)")
//	c.Begin(draw.Protocol(0), "2pl: 3,600/s")           // a colour and a tooltip
//	c.Box("bar", x.Start, 30, x.At(3600)-x.Start, 14)
//	c.End()
//	svg := c.SVG(draw.Width, 60, "Throughput of 2pl")   // the page must include draw.CSS()
//
// A shape names classes, never colours. style.go defines the classes, for a light and a dark theme. No
// meaning depends on colour alone: in greyscale, lines differ in their dashes and markers, and the
// segments of bars in their lightness, hatching and letters.
//
// The package uses neither files nor the clock, so it also runs in a browser. Equal pictures give equal
// bytes on every processor.
package draw

import "slices"

// Width is the default width of a picture. It fits a phone screen. Printed at two thirds of a point per unit, it
// fits one column of a paper.
const Width = 360.0

// Canvas collects the shapes of a picture; later ones are drawn on top. Its unit is a CSS pixel. x
// increases to the right, and y downwards. The zero value is empty.
type Canvas struct{ items []item }

// item is a path or a text, or the beginning or the end of a group.
type item struct {
	kind     itemKind
	class    string
	path     Path
	text     string // the content of a text, or the tooltip of a group
	x, y     float64
	at       Anchor
	vertical bool // the text reads upwards
	data     []string
}

type itemKind uint8

const (
	beginItem itemKind = iota
	endItem
	pathItem
	textItem
)

// Anchor is the horizontal alignment of a text with its position.
type Anchor uint8

// The anchors.
const (
	Start Anchor = iota
	Middle
	End
)

// Begin starts a group, which End closes. The group's class gives its shapes their colour. hint is their tooltip,
// or "" for none. data alternates names and values, which become attributes for scripts: "protocol", "2pl" becomes
// data-protocol="2pl".
func (c *Canvas) Begin(class, hint string, data ...string) {
	c.items = append(c.items, item{kind: beginItem, class: class, text: hint, data: data})
}

// End closes the innermost open group.
func (c *Canvas) End() { c.items = append(c.items, item{kind: endItem}) }

// Text writes one line, with its baseline at y.
func (c *Canvas) Text(class string, x, y float64, at Anchor, text string) {
	c.items = append(c.items, item{kind: textItem, class: class, x: x, y: y, at: at, text: text})
}

// VerticalText writes one line that reads upwards, with its baseline at x and its middle at y.
func (c *Canvas) VerticalText(class string, x, y float64, text string) {
	c.items = append(c.items, item{kind: textItem, class: class, x: x, y: y, at: Middle, vertical: true, text: text})
}

// Path draws p. Shapes of the same style are best combined into one path.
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

// Place draws all of other on top, translated by right and down.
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

// Path is a sequence of lines, rectangles and circles. The zero value is empty.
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

// Move starts a new line at a point.
func (p *Path) Move(x, y float64) { p.steps = append(p.steps, step{kind: moveStep, x: x, y: y}) }

// Line extends the current line to a point.
func (p *Path) Line(x, y float64) { p.steps = append(p.steps, step{kind: lineStep, x: x, y: y}) }

// Close connects the current line to its starting point.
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
