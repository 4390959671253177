package cli

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"golang.org/x/term"

	"interleave/internal/base/console"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/units"
	"interleave/reports"
)

// terminal describes the capabilities of standard output, which may also be a pipe or a file.
type terminal struct {
	width   int
	colours bool
}

// terminalOf returns the capabilities of out. Pipes and files have a fixed width, so that equal runs
// print equal bytes. The variable COLUMNS overrides the width. Only a real terminal gets colours,
// and only if NO_COLOR is not set (see no-color.org).
func terminalOf(out io.Writer, getenv func(string) string) terminal {
	t := terminal{width: reports.Width}
	if fd, ok := console.Descriptor(out); ok {
		t.colours = getenv("NO_COLOR") == "" && console.EnableEscapes(out, getenv)
		if width, _, err := term.GetSize(fd); err == nil {
			t.width = width
		}
	}
	if width, err := strconv.Atoi(getenv("COLUMNS")); err == nil {
		t.width = width
	}
	t.width = max(t.width, reports.Width)
	return t
}

// styler marks the parts of a text that environment.show colours.
var styler = layout.StylerFor(&layout.Styled{})

// helpWidth is the width of help texts and listings, in columns.
const helpWidth = 80

// describe writes a term in the given format, followed by its description with a hanging indent.
func describe(w io.Writer, format, term, text string) {
	for _, line := range layout.Hang(fmt.Sprintf(format, term), input.PrintableLines(text), helpWidth) {
		fmt.Fprintln(w, line)
	}
}

func plural(n int, noun string) string { return units.Plural(n, noun) }

// oneLine collapses white space and escapes control characters.
func oneLine(s string) string { return input.Printable(strings.Join(strings.Fields(s), " ")) }
