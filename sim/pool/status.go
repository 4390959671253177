package pool

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"interleave/internal/base/console"
)

// Status shows the progress of a command: as one changing line on a terminal, and otherwise as a
// line for each stage and occasional lines after that. It is safe for concurrent use.
type Status struct {
	w        io.Writer
	terminal bool // w interprets escape codes
	now      func() time.Time
	start    time.Time

	mu      sync.Mutex
	next    time.Time // nothing is shown before this time
	stage   string
	text    string // follows the stage
	meter   *Meter // of the current runs; it is shown if there is no text
	runs    int    // that have ended, in all stages
	visible bool   // the terminal's current line is the status
	stopped bool
}

const (
	statusDelay    = time.Second // shorter work shows no progress
	statusEvery    = 200 * time.Millisecond
	statusLogEvery = 30 * time.Second
	eraseLine      = "\r\x1b[K"
)

// NewStatus returns a status that shows nothing if the work is short.
func NewStatus(w io.Writer) *Status {
	return newStatus(w, console.EnableEscapes(w, os.Getenv), time.Now)
}

func newStatus(w io.Writer, terminal bool, now func() time.Time) *Status {
	s := &Status{w: w, terminal: terminal, now: now, start: now()}
	if s.next = s.start.Add(statusLogEvery); terminal {
		s.next = s.start.Add(statusDelay)
	}
	return s
}

// Show replaces the status, for work that has no stages.
func (s *Status) Show(text string) { s.ShowStage("", text) }

// ShowStage replaces the status. A stage that differs from the last one is shown as soon as the work has lasted a
// second. If text is "", the next Meter provides it.
func (s *Status) ShowStage(stage, text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if stage != s.stage {
		s.next = s.start.Add(statusDelay)
	}
	s.stage, s.text = stage, text
	s.meter = nil
	s.refresh()
}

// refresh shows the status, if it is due. REQUIRES: s.mu is held.
func (s *Status) refresh() {
	now := s.now()
	if s.stopped || now.Before(s.next) || s.text == "" && s.meter == nil {
		return
	}
	line := s.text
	if line == "" {
		line = s.meter.text(now)
	}
	if s.stage != "" {
		line = s.stage + ": " + line
	}
	if s.terminal {
		fmt.Fprint(s.w, eraseLine, line)
		s.next, s.visible = now.Add(statusEvery), true
	} else {
		fmt.Fprintf(s.w, "simulate: %s\n", line)
		s.next = now.Add(statusLogEvery)
	}
}

// Write prints a note in place of the status, which then reappears below it.
func (s *Status) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.erase()
	return s.w.Write(p)
}

// Stop erases the status from a terminal, and ignores further updates.
func (s *Status) Stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.erase()
	s.stopped = true
}

// erase removes the status from a terminal. REQUIRES: s.mu is held.
func (s *Status) erase() {
	if s.visible {
		fmt.Fprint(s.w, eraseLine)
	}
	s.visible = false
}
