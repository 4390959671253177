package cli

import (
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf16"
)

// Windows PowerShell decodes a program's output with a legacy code page before it redirects it to a file, which damages
// everything but ASCII. JSON on standard output is therefore escaped. CSV has no escapes, and scripts select rows by the
// text of their cells, so package input repairs its microseconds instead.

// printJSON prints what write produces, with escapes in place of characters other than ASCII.
func (e *environment) printJSON(write func(io.Writer) error) error {
	var text strings.Builder
	if err := write(&text); err != nil {
		return err
	}
	_, err := io.WriteString(e.out, escapeJSON(text.String()))
	return err
}

// escapeJSON needs no parser, because valid JSON is ASCII outside its strings.
func escapeJSON(text string) string {
	var b strings.Builder
	b.Grow(len(text))
	for _, c := range text {
		if c <= unicode.MaxASCII {
			b.WriteByte(byte(c))
			continue
		}
		for _, unit := range utf16.AppendRune(nil, c) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	return b.String()
}
