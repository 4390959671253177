package suite

import (
	"errors"
	"fmt"
	"path"
	"runtime"
	"runtime/debug"
	"strings"

	"interleave/internal/base/userbug"
	"interleave/internal/kernel/event"
)

// panicError is a panic during a check: a bug of the controller, or a breach of its contract with the host.
type panicError struct {
	text  string
	stack []byte
}

func (e *panicError) Error() string { return e.text }

// stackOf returns the stack of a panic on new lines, and "" for any other error.
func stackOf(err error) string {
	if p, ok := errors.AsType[*panicError](err); ok {
		return "\n" + string(p.stack)
	}
	return ""
}

// runGuarded runs c and turns a panic into an error, so that a later check can still find a smaller case.
func (c check) runGuarded() error { return guarded(c.run) }

// isPanic reports whether guarded has made err of a panic.
func isPanic(err error) bool {
	return errors.As(err, new(*panicError)) || errors.As(err, new(*userbug.Error))
}

func guarded(run func() error) (err error) {
	defer func() {
		switch v := recover().(type) {
		case nil:
		case *event.HandlerPanic: // Its handlers are those of the mock host.
			err = newPanicError(v.Value)
		default:
			err = newPanicError(v)
		}
	}()
	return run()
}

// newPanicError describes the panic in progress, with the innermost line of the protocol that led to it.
func newPanicError(value any) error {
	if err, ok := value.(error); ok && errors.As(err, new(*userbug.Error)) {
		return err // It has its place in the user's code already.
	}
	pcs := make([]uintptr, 128)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(0, pcs)])
	where := ""
	for more := true; more; {
		var f runtime.Frame
		f, more = frames.Next()
		switch {
		case f.Function == "runtime.gopanic":
			where = "" // the frames so far have only passed on an earlier panic
		case where == "" && !isLibrary(f.Function):
			where = fmt.Sprintf(" in %s (%s:%d)", path.Base(f.Function), path.Base(f.File), f.Line)
		}
	}
	return &panicError{fmt.Sprintf("panic%s:\n  %v", where, value), debug.Stack()}
}

// isLibrary reports whether a function belongs to code that panics on behalf of its caller.
func isLibrary(function string) bool {
	for _, prefix := range []string{
		"runtime.", "internal/", "slices.", "testing.", "interleave/internal/kernel/event.", "interleave/txnproto.",
		"interleave/txnproto/internal/mockhost.", "interleave/txnproto/keymap.", "interleave/txnproto/waitlist.",
	} {
		if strings.HasPrefix(function, prefix) {
			return true
		}
	}
	return false
}
