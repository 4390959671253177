package cli

import (
	"bufio"
	"fmt"
	"io"
	"unicode/utf16"
	"unicode/utf8"
)

// Windows PowerShell decodes a program's output with a legacy code page before it redirects it to a file, which damages
// everything but ASCII. JSON on standard output is therefore escaped. CSV has no escapes, and scripts select rows by the
// text of their cells, so package input repairs its microseconds instead.

// printJSON prints what write produces, with escapes in place of characters other than ASCII.
func (e *environment) printJSON(write func(io.Writer) error) error {
	w := &jsonEscaper{out: bufio.NewWriter(e.out)}
	if err := write(w); err != nil {
		return err
	}
	return w.out.Flush()
}

// printJSONText is printJSON for text that is already encoded.
func (e *environment) printJSONText(text []byte) error {
	return e.printJSON(func(w io.Writer) error {
		_, err := w.Write(text)
		return err
	})
}

// jsonEscaper needs no parser, because valid JSON is ASCII outside its strings. Flushing out reports any write error.
type jsonEscaper struct {
	out     *bufio.Writer
	partial []byte // the beginning of a character, which a later write may complete
}

func (w *jsonEscaper) Write(p []byte) (int, error) {
	for _, b := range p {
		if b < utf8.RuneSelf && len(w.partial) == 0 {
			_ = w.out.WriteByte(b)
			continue
		}
		if w.partial = append(w.partial, b); !utf8.FullRune(w.partial) {
			continue
		}
		c, size := utf8.DecodeRune(w.partial)
		for _, unit := range utf16.AppendRune(nil, c) {
			fmt.Fprintf(w.out, `\u%04x`, unit)
		}
		rest := w.partial[size:] // not empty only after an invalid byte
		w.partial = nil
		_, _ = w.Write(rest)
	}
	return len(p), nil
}
