// Package console decides whether an output stream may receive escape codes.
package console

import (
	"io"
	"os"

	"golang.org/x/term"
)

// Descriptor returns the file descriptor of w, and reports whether w is a terminal.
func Descriptor(w io.Writer) (fd int, ok bool) {
	f, ok := w.(*os.File)
	if !ok {
		return 0, false
	}
	return int(f.Fd()), term.IsTerminal(int(f.Fd()))
}

// EnableEscapes prepares w for ANSI escape codes, and reports whether it will interpret them. Each stream needs its own
// call, because the other may have been redirected.
func EnableEscapes(w io.Writer, getenv func(string) string) bool {
	fd, ok := Descriptor(w)
	return ok && getenv("TERM") != "dumb" && enableEscapes(fd)
}
