package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"interleave/internal/base/atomicfile"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/render/prose"
	"interleave/reports/render/suggest"
	"interleave/sim/pool"
)

// environment is the state of one invocation that all commands share.
type environment struct {
	args     []string // the command line, without the name of the program
	in       io.Reader
	out, err io.Writer
	terminal terminal // the capabilities of standard output
	program  program
	engine   pool.Engine
	workers  pool.IdleWorkers
	exitCode int // applies if the command returns no error

	cancel context.CancelFunc // cancels the command's context, as a signal does
	grace  atomic.Int64       // the grace period, in nanoseconds

	claim atomicfile.Claim // held while the command writes to its --out directory
}

// fail makes the process exit with code 1 when the command has completed.
func (e *environment) fail() { e.exitCode = exitFailed }

// withhold makes the command exit as inconclusive, unless it fails.
func (e *environment) withhold() { e.exitCode = cmp.Or(e.exitCode, exitInconclusive) }

// failOnVerdicts calls fail if any of the runs failed a check.
func (e *environment) failOnVerdicts(results ...*reports.Result) {
	if slices.ContainsFunc(results, func(r *reports.Result) bool { return r.Verdict.Failed() }) {
		e.fail()
	}
}

// setGracePeriod lets the command continue for up to d after its context is cancelled. By default,
// the process exits immediately.
func (e *environment) setGracePeriod(d time.Duration) { e.grace.Store(int64(d)) }

// note prints a note on standard error, and escapes its control characters.
func (e *environment) note(text string) { e.notef("%s", input.Printable(text)) }

// notef prints a formatted note on standard error. It escapes nothing.
func (e *environment) notef(format string, args ...any) {
	fmt.Fprintf(e.err, "simulate: note: %s\n", fmt.Sprintf(format, args...))
}

// show prints text on standard output, and colours the parts that styler has marked. It escapes
// control characters, which can only come from the user's input.
func (e *environment) show(text string) {
	text = input.PrintableLines(text)
	if e.terminal.colours {
		text = layout.ANSI(text)
	} else {
		text = layout.Plain(text)
	}
	_, _ = io.WriteString(e.out, text) // the function execute reports write errors
}

// newOutput returns a buffer for a renderer's text, in which commands invoke this program. Pass its text to show.
func (e *environment) newOutput(context suggest.Context) *prose.Output {
	context.Program = e.program.invocation
	return &prose.Output{Suggest: context}
}

// showJSON prints v as indented JSON on standard output. An encoding error begins with subject.
func (e *environment) showJSON(subject string, v any) error {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return fmt.Errorf("%s: %w", subject, err)
	}
	return e.printJSONText(append(text, '\n'))
}
