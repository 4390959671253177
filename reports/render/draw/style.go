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
	// The further colours of named rows.
	{"c8", "#b3182b", "#ff7b72"},
	{"c9", "#35a353", "#6fdc8c"},
	{"c10", "#111111", "#f0f3f6"},
	{"c11", "#a070dc", "#c9a7f5"},
	// Segments of bars. Their lightness (CIELAB) is near 30, 47, 70 or 90. The shades of Lost cycle through these levels.
	{"work0", "#6db3f2", "#6db3f2"},  // light blue
	{"work1", "#9c6424", "#9c6424"},  // brown
	{"work2", "#fbe566", "#fbe566"},  // yellow
	{"work3", "#8ff0e0", "#8ff0e0"},  // aqua
	{"work4", "#17427f", "#17427f"},  // navy
	{"work5", "#54bd6c", "#54bd6c"},  // green
	{"work6", "#6b7178", "#6b7178"},  // grey
	{"work7", "#f59b38", "#f59b38"},  // orange
	{"work8", "#0f5127", "#0f5127"},  // dark green
	{"wait0", "#7f5acc", "#7f5acc"},  // purple
	{"wait1", "#c0a0f5", "#c0a0f5"},  // lilac
	{"lost0", "#8f1010", "#8f1010"},  // dark red
	{"lost1", "#f59b38", "#f59b38"},  // orange
	{"lost2", "#2470c2", "#2470c2"},  // blue
	{"lost3", "#fbe566", "#fbe566"},  // yellow
	{"lost4", "#3d4249", "#3d4249"},  // charcoal
	{"lost5", "#f58ab0", "#f58ab0"},  // pink
	{"lost6", "#9c6424", "#9c6424"},  // brown
	{"lost7", "#bfe6fa", "#bfe6fa"},  // pale blue
	{"lost8", "#14235f", "#14235f"},  // navy
	{"lost9", "#35bcd0", "#35bcd0"},  // cyan
	{"lost10", "#d1246e", "#d1246e"}, // magenta
	{"lost11", "#fcd9c8", "#fcd9c8"}, // peach
	{"backoff-part", "#e2e4e8", "#e2e4e8"},
	{"fault-band", "#e8b04e", "#e8b04e"}, // the duration of a fault
}

// isDark reports whether white contrasts better than black with a colour of the form #rrggbb.
func isDark(colour string) bool {
	n, err := strconv.ParseUint(colour[1:], 16, 24)
	if err != nil {
		panic("draw: colour " + colour + ": " + err.Error())
	}
	return 30*(n>>16)+59*(n>>8&255)+11*(n&255) < 100*128
}

// Part returns the colour class of a bar's segment: the i-th shade of Work, Lost or Wait. Text of class
// "letter" is legible on it.
func Part(kind string, i int) string {
	shades := map[string]int{Work: 9, Wait: 2, Lost: 12}
	return kind + strconv.Itoa(i%shades[kind])
}

// Two names of colours depend on the enclosing group.
const (
	own      = "own"      // the group's colour
	contrast = "contrast" // black or white, whichever is legible on the group's colour in the light theme
)

// style is the style of a class of shapes or texts. If a shape has several classes, later entries of styles
// override earlier ones. Empty fields override nothing.
type style struct {
	class        string
	fill, stroke string // names of colours, own, contrast or "none"
	width        float64
	dash         string  // the lengths of the dashes and gaps
	opacity      float64 // the opacity of the fill; 0 means opaque
	size         float64
	bold         bool
}

var styles = []style{
	{class: "heading", size: 15, bold: true},
	{class: "title", size: 13, bold: true},
	{class: "mark", size: 11, fill: "faint"},    // a tick label
	{class: "letter", size: 11, fill: contrast}, // the label of a bar's segment
	{class: "grid", fill: "none", stroke: "rule", width: 1},
	{class: "axis", fill: "none", stroke: "faint", width: 1},
	{class: "fill", fill: own},
	{class: "bar", fill: own, stroke: own, width: 1},
	{class: "part", fill: own, stroke: "paper", width: 0.8},
	{class: "hatch", fill: "none", stroke: contrast, width: 0.5}, // the texture of a bar's segment
	{class: "line", fill: "none", stroke: own, width: 2},
	{class: "point", fill: own, stroke: own, width: 1.5},
	{class: "range", fill: "none", stroke: "ink", width: 1.2}, // an error bar
	{class: "spread", fill: "none", stroke: own, width: 1.2},  // an error bar in the colour of its line
	{class: "dotted", width: 1.4, dash: "1.4 2.6"},            // backoff
	{class: "pale", opacity: 0.25},
	{class: "hollow", fill: "paper"},
	{class: "shade0", opacity: 0.17}, // the cells of a map, on which ink stays legible
	{class: "shade1", opacity: 0.35},
	{class: "shade2", opacity: 0.53},
	{class: "in-cell", size: 11},
	{class: "map-title", bold: true},
	{class: "unknown", fill: "none", stroke: "faint", width: 0.4},
	{class: "d0"},
	{class: "d1", dash: "7 3"},
	{class: "d2", dash: "2 3"},
	{class: "d3", dash: "9 3 2 3"},
	{class: "d4", dash: "16 4"},
	{class: "d5", dash: "2 2 2 7"},
	{class: "d6", dash: "8 2 2 2 2 2"},
	{class: "d7", dash: "4 6"},
	{class: "d8", dash: "5 2 5 7"},
	{class: "d9", dash: "1 1.2"},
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
	var dark []string
	for _, c := range colours {
		if c.dark == c.light && isDark(c.light) {
			dark = append(dark, "."+c.name)
		}
	}
	b.WriteString("\n" + strings.Join(dark, ", ") + " { --contrast: white }\n")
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
	case "", "none":
		return name
	case contrast:
		return "var(--contrast, black)"
	case own:
		return "currentColor"
	default:
		return "var(--" + name + ")"
	}
}
