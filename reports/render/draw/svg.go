package draw

import (
	"html"
	"math"
	"strconv"
	"strings"
)

// SVG returns the picture as an inline element for a page whose style sheet includes the output of [CSS]. label is
// the alternative text; if it is empty, the picture is hidden from screen readers.
func (c *Canvas) SVG(width, height float64, label string) string {
	var b strings.Builder
	b.WriteString(`<svg class="picture" viewBox="0 0 ` + num(width) + " " + num(height) + `"`)
	if label == "" {
		b.WriteString(` aria-hidden="true">`)
	} else {
		b.WriteString(` role="img" aria-label="` + html.EscapeString(label) + `">`)
	}
	c.elements(&b)
	b.WriteString("</svg>")
	return b.String()
}

// File returns the picture as a stand-alone SVG file, which follows the reader's light or dark theme.
func (c *Canvas) File(width, height float64, label string) string {
	w, h := num(width), num(height)
	var b strings.Builder
	b.WriteString(`<svg xmlns="http://www.w3.org/2000/svg" class="picture" width="` + w + `" height="` + h + `" viewBox="0 0 ` + w + " " + h + `" role="img">
<title>` + html.EscapeString(label) + "</title>\n<style>\n" + CSS() + "</style>\n" + `<rect width="100%" height="100%" style="fill:var(--paper)"/>` + "\n")
	c.elements(&b)
	b.WriteString("\n</svg>\n")
	return b.String()
}

func (c *Canvas) elements(b *strings.Builder) {
	for i := range c.items {
		it := &c.items[i]
		switch it.kind {
		case beginItem:
			b.WriteString("<g" + classOf(it.class))
			for j := 0; j+1 < len(it.data); j += 2 {
				b.WriteString(" data-" + it.data[j] + `="` + html.EscapeString(it.data[j+1]) + `"`)
			}
			b.WriteByte('>')
			if it.text != "" {
				b.WriteString("<title>" + html.EscapeString(it.text) + "</title>")
			}
		case endItem:
			b.WriteString("</g>")
		case pathItem:
			b.WriteString("<path" + classOf(it.class) + ` d="`)
			it.path.write(b)
			b.WriteString(`"/>`)
		case textItem:
			b.WriteString("<text" + classOf(it.class) + ` x="` + num(it.x) + `" y="` + num(it.y) + `"`)
			if it.vertical {
				b.WriteString(rotation(it.x, it.y))
			}
			switch it.at {
			case Middle:
				b.WriteString(` text-anchor="middle"`)
			case End:
				b.WriteString(` text-anchor="end"`)
			case Start: // the default
			}
			b.WriteString(">" + html.EscapeString(it.text) + "</text>")
		}
	}
}

// rotation returns the attribute that makes a text at a point read upwards.
func rotation(x, y float64) string { return ` transform="rotate(-90 ` + num(x) + " " + num(y) + `)"` }

func classOf(class string) string {
	if class == "" {
		return ""
	}
	return ` class="` + html.EscapeString(class) + `"`
}

// Data returns the path as the attribute d of an SVG path.
func (p *Path) Data() string {
	var b strings.Builder
	p.write(&b)
	return b.String()
}

// write writes the path as SVG path data. It rounds the corners of a box rather than its width and height, so that
// adjacent boxes leave no gap.
func (p *Path) write(b *strings.Builder) {
	for _, s := range p.steps {
		switch s.kind {
		case moveStep:
			b.WriteString("M" + num(s.x) + " " + num(s.y))
		case lineStep:
			b.WriteString("L" + num(s.x) + " " + num(s.y))
		case closeStep:
			b.WriteString("z")
		case boxStep:
			x, y := round(s.x), round(s.y)
			w := num(round(s.x+s.w) - x)
			b.WriteString("M" + num(x) + " " + num(y) + "h" + w + "v" + num(round(s.y+s.h)-y) + "h-" + w + "z")
		case circleStep:
			r, d := num(s.w), num(2*s.w)
			b.WriteString("M" + num(s.x-s.w) + " " + num(s.y) + "a" + r + " " + r + " 0 1 0 " + d + " 0a" + r + " " + r + " 0 1 0 -" + d + " 0z")
		}
	}
}

func round(v float64) float64 { return math.Round(v*10) / 10 }

// num formats a coordinate with at most one decimal. That is precise enough to look at, and gives the
// same digits on every processor.
func num(v float64) string {
	return strconv.FormatFloat(round(v)+0, 'f', -1, 64) // adding 0 turns -0 into 0
}
