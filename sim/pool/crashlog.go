package pool

import (
	"bytes"
	"io"
	"slices"
	"strings"
)

// crashLog receives what the runtime of a worker writes, which is a crash report or the text of the built-in println.
// It passes the text on until that resembles a crash report, and holds back the rest. Only the worker's exit shows what
// it was; see Process.Wait.
type crashLog struct {
	prints io.Writer
	// kill ends a worker whose allocation has failed: printing the stacks of thousands of goroutines would take a long time.
	kill      func()
	held      bytes.Buffer
	exhausted bool // A line says that an allocation has failed.
}

const maxCrashLog = 1 << 20 // bytes

// stackOpening begins the stack of each goroutine in a crash report.
const stackOpening = "goroutine "

var crashOpenings = []string{"panic: ", "fatal error: ", "runtime", "SIG", "Exception 0x", "unexpected fault", stackOpening}

func (l *crashLog) Write(p []byte) (int, error) {
	for piece := range strings.Lines(string(p)) {
		opensCrash := slices.ContainsFunc(crashOpenings, func(s string) bool { return strings.HasPrefix(piece, s) })
		if opensCrash || l.held.Len() > 0 {
			l.hold(piece)
		} else {
			_, _ = io.WriteString(l.prints, piece) // A lost print must not fail the run.
		}
	}
	return len(p), nil
}

// hold keeps a line, or a part of one.
func (l *crashLog) hold(piece string) {
	if l.held.Len() > maxCrashLog { // Only the beginning and the end are of use.
		l.held.Truncate(maxCrashLog / 2)
		l.held.WriteByte('\n')
	}
	start := bytes.LastIndexByte(l.held.Bytes(), '\n') + 1
	l.held.WriteString(piece)
	line := string(l.held.Bytes()[start:])
	l.exhausted = l.exhausted || AllocationFailed(line)
	if l.exhausted && strings.HasPrefix(line, stackOpening) {
		l.kill()
	}
}
