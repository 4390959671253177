package pool

import (
	"fmt"
	"io"
	"os"
	"time"

	"golang.org/x/term"
)

// Status shows the progress of work that has no known end: as one changing line on a terminal,
// and as occasional lines in a log. It is not safe for concurrent use.
type Status struct {
	w           io.Writer
	terminal    bool
	start, next time.Time
}

const (
	statusEvery    = 200 * time.Millisecond
	statusLogEvery = time.Minute
	eraseLine      = "\r\x1b[K"
)

// NewStatus returns a status that shows nothing if the work is short.
func NewStatus(w io.Writer) *Status {
	s := &Status{w: w, terminal: isTerminal(w), start: time.Now()}
	if s.next = s.start.Add(statusLogEvery); s.terminal {
		s.next = s.start.Add(meterDelay)
	}
	return s
}

// Show replaces the status.
func (s *Status) Show(text string) {
	now := time.Now()
	switch elapsed := now.Sub(s.start).Round(time.Second); {
	case now.Before(s.next):
	case s.terminal:
		fmt.Fprintf(s.w, "%s%v  %s", eraseLine, elapsed, text)
		s.next = now.Add(statusEvery)
	default:
		fmt.Fprintf(s.w, "simulate: %v: %s\n", elapsed, text)
		s.next = now.Add(statusLogEvery)
	}
}

// Stop erases the status from a terminal.
func (s *Status) Stop() {
	if s.terminal {
		fmt.Fprint(s.w, eraseLine)
	}
}

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}
