package input

import (
	"strconv"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// PlainRune returns the ASCII character that a word processor or a PDF replaced with c: a quote,
// a minus sign or a space. It returns -1 for zero-width characters and c for all others.
func PlainRune(c rune) rune {
	switch c {
	case '‘', '’', '‚':
		return '\''
	case '“', '”', '„':
		return '"'
	case '−', '‐', '‑', '‒', '–':
		return '-'
	case '\u200b', '\u2060', '\ufeff', '\u00ad':
		return -1
	}
	if unicode.Is(unicode.Zs, c) {
		return ' '
	}
	return c
}

// Plain applies PlainRune to a text that has no string literals or file names.
func Plain(s string) string { return strings.Map(PlainRune, s) }

// Unstyled returns the ordinary form of a styled character, such as x for the italic 𝑥.
func Unstyled(c rune) string { return norm.NFKC.String(string(c)) }

// Printable escapes line breaks, other control characters and bidirectional overrides, so that
// text from a file or a link cannot pass for the program's own output.
func Printable(s string) string { return escape(s, "") }

// PrintableLines is Printable for text that is laid out with line feeds and tabs.
func PrintableLines(s string) string { return escape(s, "\n\t") }

func escape(s, except string) string {
	var b strings.Builder
	for _, c := range s {
		if unicode.In(c, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control) && !strings.ContainsRune(except, c) {
			b.WriteString(strings.Trim(strconv.QuoteRuneToASCII(c), "'"))
		} else {
			b.WriteRune(c)
		}
	}
	return b.String()
}
