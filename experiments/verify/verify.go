// Package verify checks that runs are deterministic, and that stored results are intact and can be reproduced. It
// implements simulate verify.
//
// A difference is a finding, not an error: a [Verifier] prints it, calls Fail and returns nil. An error means that the
// input is bad or that the verification could not be completed.
package verify

import (
	"context"
	"fmt"
	"io"

	"interleave/experiments/htmlreport"
	"interleave/internal/base/exit"
	"interleave/internal/base/input"
	"interleave/internal/base/layout"
	"interleave/reports"
	"interleave/reports/render/suggest"
	"interleave/sim/pool"
	"interleave/sim/pool/store"
	"interleave/sim/spec"
)

// A Verifier repeats runs and compares their results. All its fields must be set.
type Verifier struct {
	Runner
	Formats
	Output
}

// Runner executes runs with the program under verification.
type Runner struct {
	Parallel int // the number of jobs that execute at once
	BuildID  func() (string, error)
	Execute  func(context.Context, []pool.Job) ([]*reports.Result, error)
	// ExecuteIsolated is like Execute, but gives each job a process of its own.
	ExecuteIsolated func(context.Context, []pool.Job) ([]*reports.Result, error)
	Replay          htmlreport.Replay
}

// Formats reads and derives stored files with the code of the commands that wrote them.
type Formats struct {
	KindOf      func(dir string) DirKind
	ReadResults func(file string) ([]*reports.Result, error)
	// SweepFiles returns, by name, the files that are derived from the results of a sweep.
	SweepFiles func(*spec.Spec, []*reports.Result, htmlreport.Pictures) (map[string]string, error)
	// SearchFiles does the same for a search, given its request. find returns the result in a run file, or nil.
	SearchFiles func(kind store.Kind, request string, find func(name string) (*reports.Result, error)) (map[string]string, error)
}

// Output receives the findings.
type Output struct {
	Out     io.Writer
	Show    func(text string) // prints text with the marks of a layout.Styled to Out
	Note    func(text string) // prints a note, in which control characters are already escaped
	Fail    func()            // is called for each failed verification
	Program suggest.Program   // starts the commands that reproduce a mismatch
}

// DirKind says which command a directory belongs to.
type DirKind int

// The kinds of directory.
const (
	PlainDir DirKind = iota // belongs to no command, or is not a directory
	SweepDir
	SearchDir
	NightlyDir
	LabDir
)

const errInterrupted = exit.Interrupted("interrupted")

var styler = layout.StylerFor(&layout.Styled{})

func (o *Output) note(text string) { o.Note(input.Printable(text)) }

func (o *Output) notef(format string, args ...any) { o.Note(fmt.Sprintf(format, args...)) }

// hanging returns the lines of a label and a text that is indented behind it.
func hanging(label, text string) string {
	var lines layout.Text
	lines.Wrap(label, text)
	return lines.String()
}
