package reports

import (
	"io"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
)

// printer wraps and styles text for one output.
type printer struct {
	width int // in columns
	style layout.Styler
}

// printerFor returns a printer with the styles that w supports, and a width of at least
// layout.ScreenWidth.
func printerFor(w io.Writer, width int) printer {
	return printer{max(width, layout.ScreenWidth), layout.StylerFor(w)}
}

// mostProse is how wide lines of prose are at most: longer ones are hard to read.
const mostProse = 120

// wrap breaks prose into lines that fit, each with its end.
func (c printer) wrap(text string) string {
	return wrap(text, min(c.width, mostProse), "  ") + "\n"
}

// prose wraps each sentence separately.
func (c printer) prose(sentences []string) string {
	var b strings.Builder
	for _, s := range sentences {
		if s != "" {
			b.WriteString(c.wrap(strings.ReplaceAll(s, "`", "")))
		}
	}
	return b.String()
}

// titled is a table with a title above it and footnotes below.
func (c printer) titled(title string, g *layout.Table, footnotes ...string) string {
	text := c.wrap(title) + g.Text(c.width)
	for _, note := range footnotes {
		text += c.style.Faint(wrap("  "+note, min(c.width, mostProse), "    ")) + "\n"
	}
	return text
}

// wrap breaks text between words so that no line is longer than width; lines
// after the first begin with indent. A number stays with its unit.
func wrap(text string, width int, indent string) string {
	words := strings.Split(bindUnits(text), " ")
	return strings.ReplaceAll(strings.Join(layout.Fill("", indent, words, width), "\n"), layout.NoBreak, " ")
}

var numberWithUnit = regexp.MustCompile(`(\d) ([nµm]?s\b|h\b)`)

// bindUnits joins each number to its unit of time with a no-break space.
func bindUnits(text string) string {
	return numberWithUnit.ReplaceAllString(text, "$1"+layout.NoBreak+"$2")
}

// unbroken keeps text on one line.
func unbroken(text string) string { return strings.ReplaceAll(text, " ", layout.NoBreak) }

// sections joins the non-empty blocks of lines with blank lines.
func sections(blocks ...string) string {
	return strings.Join(slices.DeleteFunc(blocks, func(s string) bool { return s == "" }), "\n")
}

// listed joins those of the parts that are not empty. Lines break between them, not within one
// that has room in a line.
func listed(parts []string) string {
	var out []string
	for _, p := range parts {
		if layout.Width(p) < layout.ScreenWidth-2 {
			p = strings.ReplaceAll(p, " ", layout.NoBreak)
		}
		if p != "" {
			out = append(out, p)
		}
	}
	return strings.Join(out, " · ")
}
