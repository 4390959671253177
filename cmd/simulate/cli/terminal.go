package cli

import (
	"io"
	"os"
	"strconv"
	"strings"

	"golang.org/x/term"

	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/internal/base/note"
	"interleave/reports"
)

// screen is what people read on: a terminal, or a pipe or file that stands for one.
type screen struct {
	width   int
	colours bool
}

// screenOf returns what out is. Its width is that of the terminal, and in pipes and files always
// the same, so that equal runs print equal bytes; the variable COLUMNS asks for another one.
// Only terminals get colours, unless the variable NO_COLOR is there (no-color.org).
func screenOf(out io.Writer, variable func(string) string) screen {
	s := screen{width: reports.Width}
	f, ok := out.(*os.File)
	if ok && term.IsTerminal(int(f.Fd())) {
		s.colours = variable("NO_COLOR") == "" && variable("TERM") != "dumb"
		if width, _, err := term.GetSize(int(f.Fd())); err == nil {
			s.width = width
		}
	}
	if width, err := strconv.Atoi(variable("COLUMNS")); err == nil {
		s.width = width
	}
	s.width = max(s.width, reports.Width)
	return s
}

// styler marks text that is passed to show.
var styler = layout.StylerFor(&layout.Styled{})

// show prints a report, colouring marked text. Control characters come from input, and are escaped.
func (a *app) show(text string) {
	text = input.PrintableLines(a.program.inCommands(text))
	if a.screen.colours {
		text = layout.ANSI(text)
	} else {
		text = layout.Plain(text)
	}
	_, _ = io.WriteString(a.out, text) // a.out keeps the error
}

// showResults prints results in a format of formats.
func (a *app) showResults(format string, results []*reports.Result) error {
	return a.showRanked(format, reports.Ranking{}, results)
}

// showRanked is showResults with a ranking.
func (a *app) showRanked(format string, by reports.Ranking, results []*reports.Result) error {
	var text layout.Styled
	var err error
	if format == "bench" || strings.HasPrefix(format, "csv") {
		a.noteCaveats(results)
	}
	switch format {
	case "json":
		return by.WriteJSON(a.out, results, commitFor(results))
	case "bench":
		return reports.WriteBenchmark(a.out, results)
	case "csv":
		return reports.WriteCSV(a.out, results)
	case "csv-wide":
		return reports.WriteWideCSV(a.out, results)
	case "table":
		err = by.WriteTable(&text, results, a.screen.width)
	default:
		err = by.WriteAnswer(&text, results, a.screen.width)
	}
	a.show(text.String())
	return err
}

// noteCaveats prints the caveats and warnings of results for which the output format has no place.
func (a *app) noteCaveats(results []*reports.Result) {
	seen := map[string]bool{}
	for _, r := range results {
		for _, n := range r.TypedNotes() {
			if n.Category == note.Caveat {
				n.Text = n.Args.Detail
			} else if n.Category != note.Server && n.Category != note.Warning {
				continue
			}
			if !seen[n.Text] {
				seen[n.Text] = true
				a.note(n.Text)
			}
		}
	}
}
