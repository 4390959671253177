package main

import (
	"io"
	"os"
	"regexp"
	"strconv"
	"strings"

	"golang.org/x/term"

	"interleave/internal/input"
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

// The colours are those of the pictures: green is work that commits, red is work that is
// thrown away and whatever failed, purple is waiting for others. All are among the basic ones,
// which a terminal shows so that they can be read on its background.
const (
	green  = "32"
	red    = "31"
	purple = "35"
	faint  = "2" // what promises less, and so is not compared with the rest
)

// paints are the words that have a colour, each where only a report puts it.
var paints = []struct {
	colour string
	words  *regexp.Regexp
}{
	{green, regexp.MustCompile(`(?m)█+[▏▎▍▌▋▊▉]?|[▏▎▍▌▋▊▉]|\bbest [\d.,]+|  best$|  better$|  committed$|\b\d+ committed after\b`)},
	{red, regexp.MustCompile(`(?m)^(FAILED|WORSE|MISSING|CUT SHORT)  |\b(ABORTED|BROKEN|NOT)\b|  retries [\d.<]+ % of time$|  (worse|unstable|livelocked|stalled|deadlocked)$|\b\d+ aborted after\b`)},
	{purple, regexp.MustCompile(`(?m)  waits ([\d.<]+ % of time|for T.*)$`)},
	{faint, regexp.MustCompile(`(?m)^promises less than serializable.*$`)},
}

// show prints a text for people. Control characters in it come from input, and are escaped.
func (a *app) show(text string) {
	text = input.PrintableLines(text)
	if a.screen.colours {
		for _, p := range paints {
			text = p.words.ReplaceAllString(text, "\x1b["+p.colour+"m$0\x1b[0m")
		}
	}
	_, _ = io.WriteString(a.out, text) // a.out keeps the error
}

// showResults prints results in a format of formats.
func (a *app) showResults(format string, results []*reports.Result) error {
	var text strings.Builder
	var err error
	switch format {
	case "json":
		return reports.WriteJSON(a.out, results, commitFor(results))
	case "bench":
		return reports.WriteBenchmark(a.out, results)
	case "csv":
		return reports.WriteCSV(a.out, results)
	case "csv-wide":
		return reports.WriteWideCSV(a.out, results)
	case "table":
		err = reports.WriteTable(&text, results, a.screen.width)
	default:
		err = reports.WriteAnswer(&text, results, a.screen.width)
	}
	a.show(text.String())
	return err
}
