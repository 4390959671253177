package draw

import (
	"cmp"
	"html"
	"slices"
	"strconv"
	"strings"
)

// Surface is an output device without CSS, such as a PDF page. It receives literal colours of the light
// theme, or "" for none.
type Surface interface {
	Move(x, y float64)               // starts a new line at a point
	Line(x, y float64)               // extends the line to a point
	Close()                          // connects the line to its starting point
	Box(x, y, width, height float64) // adds a rectangle, given its upper left corner
	Circle(x, y, radius float64)     // adds a circle, given its centre
	// Paint fills and strokes the path that the preceding calls have built, and ends it.
	Paint(Ink)
	// Text writes a line with its baseline at y.
	Text(x, y, size float64, at Anchor, colour, text string)
}

// A VerticalWriter is a Surface that can rotate text. Any other Surface receives vertical text through its method Text.
type VerticalWriter interface {
	// VerticalText writes a line that reads upwards, with its baseline at x and its middle at y.
	VerticalText(x, y, size float64, colour, text string)
}

// Ink is the fill and stroke style of a path.
type Ink struct {
	Fill, Stroke string // #rrggbb
	Opacity      float64
	Width        float64
	Dash         []float64
}

// Print draws the picture on s.
func (c *Canvas) Print(s Surface) {
	group := []string{hex("ink")}
	for i := range c.items {
		it := &c.items[i]
		own := group[len(group)-1]
		switch it.kind {
		case beginItem:
			for _, class := range strings.Fields(it.class) {
				if colour := hex(class); colour != "" {
					own = colour
				}
			}
			group = append(group, own)
		case endItem:
			group = group[:len(group)-1]
		case pathItem:
			for _, st := range it.path.steps {
				st.print(s)
			}
			s.Paint(inkOf(it.class, own))
		case textItem:
			l := styleOf(it.class)
			if w, ok := s.(VerticalWriter); ok && it.vertical {
				w.VerticalText(it.x, it.y, l.size, l.paint(l.fill, own), it.text)
			} else {
				s.Text(it.x, it.y, l.size, it.at, l.paint(l.fill, own), it.text)
			}
		}
	}
}

func (st *step) print(s Surface) {
	switch st.kind {
	case moveStep:
		s.Move(st.x, st.y)
	case lineStep:
		s.Line(st.x, st.y)
	case closeStep:
		s.Close()
	case boxStep:
		s.Box(st.x, st.y, st.w, st.h)
	case circleStep:
		s.Circle(st.x, st.y, st.w)
	}
}

// styleOf merges the styles of several classes, as the CSS cascade does.
func styleOf(classes string) style {
	all := style{fill: "ink", stroke: "none", size: FontSize}
	named := strings.Fields(classes)
	for _, l := range styles {
		if !slices.Contains(named, l.class) {
			continue
		}
		if l.fill != "" {
			all.fill = l.fill
		}
		if l.stroke != "" {
			all.stroke = l.stroke
		}
		if l.dash != "" {
			all.dash = l.dash
		}
		if l.opacity != 0 {
			all.opacity = l.opacity
		}
		all.width = cmp.Or(l.width, all.width)
		if l.size > 0 {
			all.size = l.size
		}
	}
	return all
}

func inkOf(classes, own string) Ink {
	l := styleOf(classes)
	ink := Ink{Fill: l.paint(l.fill, own), Stroke: l.paint(l.stroke, own), Opacity: 1, Width: l.width}
	if l.opacity != 0 {
		ink.Opacity = l.opacity
	}
	for _, n := range strings.Fields(l.dash) {
		length, err := strconv.ParseFloat(n, 64)
		if err != nil {
			panic("draw: dash " + l.dash + ": " + err.Error())
		}
		ink.Dash = append(ink.Dash, length)
	}
	return ink
}

// paint resolves the name of a colour to its value in the light theme.
func (l *style) paint(name, own string) string {
	switch name {
	case "none":
		return ""
	case contrast:
		if isDark(own) {
			return "#ffffff"
		}
		return "#000000"
	case "own":
		return own
	default:
		return hex(name)
	}
}

// hex returns the colour of a group's class in the light theme, or "" if the class is not a colour.
func hex(class string) string {
	for _, c := range colours {
		if c.name == class {
			return c.light
		}
	}
	return ""
}

// svgSurface writes presentation attributes instead of classes, because typesetting programs do not
// support CSS. Its first font is the one in the PDF files, and the fallbacks have the same metrics.
type svgSurface struct {
	b    strings.Builder
	path Path
}

// PrintSVG returns the picture as an SVG file for print, mm millimetres wide.
func (c *Canvas) PrintSVG(width, height, mm float64, label string) string {
	var s svgSurface
	s.b.WriteString(`<svg xmlns="http://www.w3.org/2000/svg" width="` + num(mm) + `mm" height="` + num(height/width*mm) + `mm" viewBox="0 0 ` + num(width) + " " + num(height) +
		`" font-family="Liberation Sans, Arial, Helvetica, sans-serif">` + "\n<title>" + html.EscapeString(label) + "</title>\n")
	c.Print(&s)
	return s.b.String() + "</svg>\n"
}

func (s *svgSurface) Move(x, y float64)      { s.path.Move(x, y) }
func (s *svgSurface) Line(x, y float64)      { s.path.Line(x, y) }
func (s *svgSurface) Close()                 { s.path.Close() }
func (s *svgSurface) Box(x, y, w, h float64) { s.path.Box(x, y, w, h) }
func (s *svgSurface) Circle(x, y, r float64) { s.path.Circle(x, y, r) }

func (s *svgSurface) Paint(ink Ink) {
	s.b.WriteString(`<path d="`)
	s.path.write(&s.b)
	s.path = Path{}
	s.b.WriteString(`" fill="` + cmp.Or(ink.Fill, "none") + `"`)
	if ink.Opacity < 1 {
		s.b.WriteString(` fill-opacity="` + strconv.FormatFloat(ink.Opacity, 'f', -1, 64) + `"`)
	}
	if ink.Stroke != "" {
		s.b.WriteString(` stroke="` + ink.Stroke + `" stroke-width="` + num(ink.Width) + `"`)
	}
	for i, n := range ink.Dash {
		s.b.WriteString([]string{` stroke-dasharray="`, " "}[min(i, 1)] + num(n))
	}
	if len(ink.Dash) > 0 {
		s.b.WriteString(`"`)
	}
	s.b.WriteString("/>\n")
}

func (s *svgSurface) Text(x, y, size float64, at Anchor, colour, text string) {
	s.text(x, y, size, at, colour, "", text)
}

func (s *svgSurface) VerticalText(x, y, size float64, colour, text string) {
	s.text(x, y, size, Middle, colour, rotation(x, y), text)
}

func (s *svgSurface) text(x, y, size float64, at Anchor, colour, attributes, text string) {
	s.b.WriteString(`<text x="` + num(x) + `" y="` + num(y) + `" font-size="` + num(size) + `" fill="` + colour + `" text-anchor="` + []string{"start", "middle", "end"}[at] + `"` + attributes + ">" + html.EscapeString(text) + "</text>\n")
}
