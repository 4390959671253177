package draw

import (
	"strconv"
	"strings"
)

// The group classes for the outcome of work. They have the same meaning in every picture.
const (
	Work = "work" // green: useful work, which commits
	Lost = "lost" // red: wasted work, which aborts
	Wait = "wait" // purple: blocked time
)

// colour is a class for groups, with its values in the light and the dark theme.
type colour struct{ name, light, dark string }

// colours lists the colour classes. Each is also a CSS variable: --ink, --paper and so on. Work, Lost and Wait
// differ in lightness, so they can be distinguished in greyscale.
var colours = []colour{
	{"ink", "#1f2328", "#e6edf3"},
	{"faint", "#59636e", "#9aa5b1"},
	{"paper", "#ffffff", "#12161c"},
	{"rule", "#d8dee4", "#333b45"},
	{"bad", "#b3261e", "#ff8a80"},
	{Work, "#4bb862", "#5fd07a"},
	{Lost, "#a31515", "#e0524d"},
	{Wait, "#7c4fc6", "#7950c8"},
	// The colours of protocols. They avoid the green, red and purple of Work, Lost and Wait.
	{"c0", "#0b5394", "#6cb2ff"},
	{"c1", "#d96a00", "#ffa64d"},
	{"c2", "#0a8ca3", "#5fd7e8"},
	{"c3", "#c0408a", "#f58cc4"},
	{"c4", "#977a00", "#e0c050"},
	{"c5", "#6b4423", "#c99a75"},
	{"c6", "#5a96d2", "#a9c9f0"},
	{"c7", "#555f6b", "#b5bec9"},
	// Segments of bars, light enough for black letters. Neighbours differ in lightness.
	{"work0", "#8fd19e", "#8fd19e"},
	{"work1", "#d3efc4", "#d3efc4"},
	{"work2", "#a3cf7a", "#a3cf7a"},
	{"work3", "#bfe8df", "#bfe8df"},
	{"wait0", "#b49ae6", "#b49ae6"},
	{"wait1", "#ddd0f5", "#ddd0f5"},
	{"lost0", "#f0a090", "#f0a090"},
	{"lost1", "#fbd9c0", "#fbd9c0"},
	{"lost2", "#e8b04e", "#e8b04e"},
	{"lost3", "#f8e3a0", "#f8e3a0"},
	{"lost4", "#dc8686", "#dc8686"},
	{"lost5", "#f5c6d0", "#f5c6d0"},
}

// Colours and Markers are the numbers of distinct values that Protocol and Mark return. They are coprime, so the
// first Colours*Markers indices all differ in colour or marker.
const (
	Colours = 8
	Markers = 7
)

const dashes = 4

// Protocol returns the colour class of the i-th protocol.
func Protocol(i int) string { return "c" + strconv.Itoa(i%Colours) }

// Dash returns the dash class of the i-th protocol's line. With Mark, it distinguishes 28 protocols in
// greyscale. Up to four indices with the same colour and marker have different dashes.
func Dash(i int) string {
	return "d" + strconv.Itoa((i%Markers+i/Markers+i/(Colours*Markers))%dashes)
}

// markers holds the shape of each marker, as a polygon around the origin.
var markers = [Markers][][2]float64{
	nil, // a circle
	{{-3.5, -3.5}, {3.5, -3.5}, {3.5, 3.5}, {-3.5, 3.5}},
	{{0, -4.5}, {4.5, 3.5}, {-4.5, 3.5}},
	{{0, -5}, {5, 0}, {0, 5}, {-5, 0}},
	{{0, 4.5}, {4.5, -3.5}, {-4.5, -3.5}},
	{{-1.5, -4.5}, {1.5, -4.5}, {1.5, -1.5}, {4.5, -1.5}, {4.5, 1.5}, {1.5, 1.5}, {1.5, 4.5}, {-1.5, 4.5}, {-1.5, 1.5}, {-4.5, 1.5}, {-4.5, -1.5}, {-1.5, -1.5}},
	{{-2, -4.5}, {2, -4.5}, {4.5, 0}, {2, 4.5}, {-2, 4.5}, {-4.5, 0}},
}

// Mark returns the i-th protocol's marker, centred on a point.
func Mark(i int, x, y float64) Path { return ScaledMark(i, x, y, 1) }

// ScaledMark is like Mark, with the marker's size multiplied by scale.
func ScaledMark(i int, x, y, scale float64) (p Path) {
	corners := markers[i%len(markers)]
	if corners == nil {
		p.Circle(x, y, 4*scale)
		return p
	}
	for j, at := range corners {
		if x, y := x+float64(scale*at[0]), y+float64(scale*at[1]); j == 0 {
			p.Move(x, y)
		} else {
			p.Line(x, y)
		}
	}
	p.Close()
	return p
}

// Part returns the colour class of a bar's segment: the i-th shade of Work, Lost or Wait. Text of class
// "letter" is legible on it.
func Part(kind string, i int) string {
	shades := map[string]int{Work: 4, Wait: 2, Lost: 6}
	return kind + strconv.Itoa(i%shades[kind])
}

// own stands for the colour of the enclosing group.
const own = "own"

// style is the style of a class of shapes or texts. If a shape has several classes, later entries of styles
// override earlier ones. Empty fields override nothing.
type style struct {
	class        string
	fill, stroke string // names of colours, own or "none"
	width        float64
	dash         string  // the lengths of the dashes and gaps
	opacity      float64 // the opacity of the fill; 0 means opaque
	size         float64
	bold         bool
}

var styles = []style{
	{class: "heading", size: 15, bold: true},
	{class: "title", size: 13, bold: true},
	{class: "mark", size: 11, fill: "faint"},   // a tick label
	{class: "letter", size: 11, fill: "black"}, // the label of a bar's segment
	{class: "grid", fill: "none", stroke: "rule", width: 1},
	{class: "axis", fill: "none", stroke: "faint", width: 1},
	{class: "fill", fill: own},
	{class: "bar", fill: own, stroke: own, width: 1},
	{class: "part", fill: own, stroke: "paper", width: 0.8},
	{class: "line", fill: "none", stroke: own, width: 2},
	{class: "point", fill: own, stroke: own, width: 1.5},
	{class: "range", fill: "none", stroke: "ink", width: 1.2}, // an error bar
	{class: "spread", fill: "none", stroke: own, width: 1.2},  // an error bar in the colour of its line
	{class: "pale", opacity: 0.25},
	{class: "hollow", fill: "paper"},
	{class: "d0"},
	{class: "d1", dash: "7 3"},
	{class: "d2", dash: "2 3"},
	{class: "d3", dash: "9 3 2 3"},
}

// FontSize is the size of text without a class.
const FontSize = 12.0

// CSS returns the style sheet of all pictures. A page may also use its variables.
func CSS() string {
	var b strings.Builder
	b.WriteString(":root { color-scheme: light dark;")
	for _, c := range colours {
		b.WriteString(" --" + c.name + ": " + c.light + ";")
	}
	b.WriteString(" }\n@media screen and (prefers-color-scheme: dark) { :root {")
	for _, c := range colours {
		if c.dark != c.light {
			b.WriteString(" --" + c.name + ": " + c.dark + ";")
		}
	}
	b.WriteString(" } }\n.picture { fill: var(--ink); font-size: " + num(FontSize) + `px; font-family: system-ui, "DejaVu Sans", Arial, sans-serif; }` + "\n")
	for _, c := range colours {
		b.WriteString("." + c.name + " { color: var(--" + c.name + ") } ")
	}
	b.WriteByte('\n')
	for _, l := range styles {
		if text := l.css(); text != "" {
			b.WriteString(".picture ." + l.class + " {" + text + " }\n")
		}
	}
	return b.String()
}

func (l *style) css() string {
	text := ""
	add := func(name, value string) {
		if value != "" {
			text += " " + name + ": " + value + ";"
		}
	}
	add("fill", cssColour(l.fill))
	add("stroke", cssColour(l.stroke))
	if l.width > 0 {
		add("stroke-width", num(l.width))
	}
	add("stroke-dasharray", l.dash)
	if l.opacity != 0 {
		add("fill-opacity", strconv.FormatFloat(l.opacity, 'f', -1, 64))
	}
	if l.size > 0 {
		add("font-size", num(l.size)+"px")
	}
	if l.bold {
		add("font-weight", "600")
	}
	return text
}

func cssColour(name string) string {
	switch name {
	case "", "none", "black":
		return name
	case own:
		return "currentColor"
	default:
		return "var(--" + name + ")"
	}
}
