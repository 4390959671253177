package layout

import (
	"io"
	"strings"
)

// A Styler marks text with its role, from which the terminal takes its colour. Marks have no
// width, so marked text can be padded, wrapped and put in tables. The zero Styler marks nothing.
type Styler struct{ enabled bool }

// The marks are Unicode noncharacters, which are reserved for a program's internal use.
const (
	markEnd   = "\ufdd0"
	markGood  = "\ufdd1"
	markBad   = "\ufdd2"
	markWait  = "\ufdd3"
	markFaint = "\ufdd4"

	markPrefix = "\xef\xb7" // the first two bytes of every mark
)

// The colours match the figures. Terminals keep these basic ones legible on any background.
var (
	toANSI  = strings.NewReplacer(markEnd, "\x1b[0m", markGood, "\x1b[32m", markBad, "\x1b[31m", markWait, "\x1b[35m", markFaint, "\x1b[2m")
	toPlain = strings.NewReplacer(markEnd, "", markGood, "", markBad, "", markWait, "", markFaint, "")
)

// Good marks commits, improvements and passed checks.
func (s Styler) Good(text string) string { return s.mark(markGood, text) }

// Bad marks aborts, regressions and failures.
func (s Styler) Bad(text string) string { return s.mark(markBad, text) }

// Wait marks blocking.
func (s Styler) Wait(text string) string { return s.mark(markWait, text) }

// Faint marks secondary text.
func (s Styler) Faint(text string) string { return s.mark(markFaint, text) }

// mark marks each word separately, so that a wrapped cell does not colour its neighbours.
func (s Styler) mark(role, text string) string {
	if !s.enabled {
		return text
	}
	var b strings.Builder
	for _, word := range strings.Fields(text) {
		space, rest, _ := strings.Cut(text, word)
		b.WriteString(space + role + word + markEnd)
		text = rest
	}
	return b.String() + text
}

// Styled collects marked text, which must go through ANSI or Plain before it is printed.
type Styled struct{ strings.Builder }

// StylerFor returns a Styler that marks text only if w is a *Styled. Exported functions that
// write reports use it, so that other callers get plain text.
func StylerFor(w io.Writer) Styler {
	_, styled := w.(*Styled)
	return Styler{enabled: styled}
}

// ANSI replaces the marks in text with terminal colours.
func ANSI(text string) string { return toANSI.Replace(text) }

// Plain removes the marks from text.
func Plain(text string) string {
	if !strings.Contains(text, markPrefix) {
		return text
	}
	return toPlain.Replace(text)
}
