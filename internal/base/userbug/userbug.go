// Package userbug tells a bug in a user's protocol or workload from one in the simulator. The former is reported in a
// few lines that name the user's code, and only the latter as an internal error with a stack trace.
//
// A controller has no way to return an error, so a bug travels as a panic. Code that knows whose fault it is panics with
// an *Error. Any other panic is the user's if it arose while the engine was calling a registered package.
package userbug

import (
	"errors"
	"fmt"
	"path"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"

	"interleave/internal/base/registry"
)

// Error is a bug in a user's code.
type Error struct {
	Text    string // may have several lines
	Summary string // a few words for a list, if the first line of Text does not serve
	// Hang is set if the code does not end, so that every repetition takes seconds.
	Hang bool
	// Unrepeatable is set if the code is not deterministic.
	Unrepeatable bool

	cause error
}

// Error implements error.
func (e *Error) Error() string { return e.Text }

// Unwrap returns the value of the original panic, if that was an error.
func (e *Error) Unwrap() error { return e.cause }

// Nondeterministic returns the bug that some evidence shows, with its usual causes.
func Nondeterministic(evidence string) *Error {
	return &Error{Unrepeatable: true, Text: evidence + "\nDoes it use a clock, a global or static variable, unseeded random numbers,\n" +
		"or an order that depends on addresses or hashes?"}
}

// WrapperHint follows an error about a method that a controller lacks.
const WrapperHint = "To keep the methods of a controller that it wraps, embed txnproto.Wrapper\ninstead of txnproto.Controller."

// Errorf formats an Error.
func Errorf(format string, args ...any) *Error { return &Error{Text: fmt.Sprintf(format, args...)} }

// Of returns the bug that has caused the panic in progress, or nil if it is not the user's. A deferred function calls it
// with the value that it has recovered.
func Of(recovered any) *Error {
	cause, _ := recovered.(error)
	if bug, ok := errors.AsType[*Error](cause); ok {
		return bug
	}
	pcs := make([]uintptr, 256)
	at, ok := findCall(pcs[:runtime.Callers(0, pcs)], slices.Concat(hosts, []string{"workloads", "txnproto/engine/client"}))
	if !ok {
		return nil
	}
	return &Error{Text: fmt.Sprintf("panic in %s:\n  %v", at, recovered), cause: cause}
}

// Describe returns the text of the bug that Of finds, or else the value and the stack trace of the panic.
func Describe(recovered any) string {
	if bug := Of(recovered); bug != nil {
		return bug.Text
	}
	return fmt.Sprintf("panic: %v\n\n%s", recovered, debug.Stack())
}

// hosts are the directories of the packages that call controllers, commit protocols and policies.
var hosts = []string{"nodes", "txnproto/internal/mockhost", "sim/stepwise", "course", "experiments/realcluster", "txnproto/engine/policies"}

// call is a call from the engine into a registered package.
type call struct {
	entry runtime.Frame // the function that the engine has called
	inner runtime.Frame // the innermost function in a registered package
}

// String names the innermost function and its line.
func (c call) String() string {
	return fmt.Sprintf("%s (%s:%d)", path.Base(c.inner.Function), path.Base(c.inner.File), c.inner.Line)
}

// findCall returns the innermost call in a stack from a package below one of the directories.
func findCall(stack []uintptr, callers []string) (c call, found bool) {
	frames := runtime.CallersFrames(stack)
	for more := len(stack) > 0; more; {
		var f runtime.Frame
		f, more = frames.Next()
		switch {
		case f.Function == "runtime.gopanic":
			c, found = call{}, false // The frames so far have only passed on an earlier panic.
		case found:
		case registry.InExtension(f):
			if c.entry = f; c.inner.Function == "" {
				c.inner = f
			}
		case c.entry.Function != "":
			found = slices.ContainsFunc(callers, func(dir string) bool { return strings.HasPrefix(f.Function, registry.Module+"/"+dir) })
		}
	}
	return c, found
}
