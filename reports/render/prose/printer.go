package prose

import (
	"io"
	"regexp"
	"slices"
	"strings"

	"interleave/internal/base/layout"
	"interleave/internal/base/message"
	"interleave/reports/render/suggest"
	"interleave/reports/result/note"
)

// Printer wraps and styles text for one output.
type Printer struct {
	Width   int // in columns
	Style   layout.Styler
	Suggest suggest.Context
	Wording message.Renderer // names the settings that the text refers to; nil names their flags
}

// Output collects the styled output of a command, and tells the renderers which command that is.
type Output struct {
	layout.Styled
	Suggest suggest.Context
}

// For returns a printer for w, with a width of at least layout.ScreenWidth.
func For(w io.Writer, width int) Printer {
	p := Printer{Width: max(width, layout.ScreenWidth), Style: layout.StylerFor(w), Suggest: suggest.Library}
	if out, ok := w.(*Output); ok {
		p.Style, p.Suggest = layout.StylerFor(&out.Styled), out.Suggest
	}
	return p
}

// Offer returns a command after the words that introduce it: on the same line if it fits, and otherwise below them.
func (c Printer) Offer(lead, command string) string {
	if line := lead + " " + command; layout.Width(line) <= c.Width {
		return line + "\n"
	}
	return c.Wrap(lead) + c.Suggest.Program.Wrap(command, c.Width)
}

// RerunLine returns the command to which the reader adds any setting that the text suggests, with the first of the
// remedies that it can take. It returns "" if that command is the command line itself.
func (c Printer) RerunLine(remedies ...note.Changes) string {
	if c.Suggest.Rerun == "" {
		return ""
	}
	for _, remedy := range remedies {
		if command := c.Suggest.RerunWith(remedy); command != "" {
			return c.Style.Faint(c.Offer("To change a setting, add its flag, as in:", command))
		}
	}
	return c.Style.Faint(c.Offer("To change a setting, add or replace its flag in:", c.Suggest.Rerun))
}

// ScreenLines is the height of one screen.
const ScreenLines = 24

// MaxWidth is the maximum width of prose, in columns. Longer lines are hard to read.
const MaxWidth = 120

// Wrap breaks a paragraph into lines that fit, and ends it with a newline.
func (c Printer) Wrap(text string) string {
	return Wrap(text, min(c.Width, MaxWidth), "  ") + "\n"
}

// Sentences wraps each sentence as its own paragraph, and removes the backquotes around names.
func (c Printer) Sentences(sentences []string) string {
	var b strings.Builder
	for _, s := range sentences {
		if s != "" {
			b.WriteString(c.Wrap(strings.ReplaceAll(s, "`", "")))
		}
	}
	return b.String()
}

// Titled returns a table with a title above it and footnotes below.
func (c Printer) Titled(title string, g *layout.Table, footnotes ...string) string {
	text := c.Wrap(title) + g.Text(c.Width)
	for _, note := range footnotes {
		text += c.Style.Faint(Wrap("  "+note, min(c.Width, MaxWidth), "    ")) + "\n"
	}
	return text
}

// Wrap breaks text between words so that no line is longer than width; lines
// after the first begin with indent. A number stays with its unit.
func Wrap(text string, width int, indent string) string {
	words := strings.Split(BindUnits(text), " ")
	return Breakable(strings.Join(layout.Fill("", indent, words, width), "\n"))
}

var numberWithUnit = regexp.MustCompile(`(\d) ([nµm]?s\b|h\b)`)

// BindUnits joins each number to its unit of time with a no-break space.
func BindUnits(text string) string {
	return numberWithUnit.ReplaceAllString(text, "$1"+layout.NoBreak+"$2")
}

// Unbroken keeps text on one line.
func Unbroken(text string) string { return strings.ReplaceAll(text, " ", layout.NoBreak) }

// Breakable undoes Unbroken, for text that is not wrapped. A shell does not split words at a no-break space.
func Breakable(text string) string { return strings.ReplaceAll(text, layout.NoBreak, " ") }

// Sections joins the non-empty blocks of lines with blank lines.
func Sections(blocks ...string) string {
	return strings.Join(slices.DeleteFunc(blocks, func(s string) bool { return s == "" }), "\n")
}

// DotList joins the non-empty items with dots. An item that fits on one line is not broken.
func DotList(parts []string) string {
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
