package cli

import (
	"fmt"
	"io"
	"strings"
	"unicode"
	"unicode/utf16"

	"interleave/internal/base/shell"
	"interleave/internal/base/units"
)

// Windows PowerShell decodes a program's output with a legacy code page before it redirects it to a file, which damages
// everything but ASCII. This file keeps the data on standard output to ASCII, so that it can be read back.

// printJSON prints what write produces, with escapes in place of other characters than ASCII.
func (e *environment) printJSON(write func(io.Writer) error) error {
	return e.printConverted(write, escapeJSON)
}

// printCSV prints what write produces. CSV has no escapes, and scripts select rows by the text of their cells, so
// microseconds are respelled only on Windows.
func (e *environment) printCSV(write func(io.Writer) error) error {
	if !shell.OnWindows {
		return write(e.out)
	}
	return e.printConverted(write, units.ASCIIDurations)
}

func (e *environment) printConverted(write func(io.Writer) error, convert func(string) string) error {
	var text strings.Builder
	if err := write(&text); err != nil {
		return err
	}
	_, err := io.WriteString(e.out, convert(text.String()))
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
