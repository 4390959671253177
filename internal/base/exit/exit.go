// Package exit defines the exit codes of the simulate command and the errors that select them.
package exit

import (
	"interleave/internal/base/message"
)

// Exit codes.
const (
	OK           = 0
	Failed       = 1   // a check failed, or a run crashed
	BadInput     = 2   // a flag, setting or file is invalid
	Inconclusive = 3   // the runs cannot decide a threshold, or a loss in a comparison
	Interrupt    = 130 // stopped by SIGINT, by shell convention
)

// InputError marks an error that the user's input caused.
type InputError struct{ error }

// Cause returns the error that was marked.
func (e InputError) Cause() error { return e.error }

// Message returns the error with its references to settings.
func (e InputError) Message() message.Message { return message.Of(e.error) }

// Bad marks err as an InputError. It returns nil for nil.
func Bad(err error) error {
	if err == nil {
		return nil
	}
	return InputError{err}
}

// Badf formats an InputError.
func Badf(format string, args ...any) error { return InputError{message.Errorf(format, args...)} }

// Interrupted is the error of a command that a signal stopped. It says how far the command got.
type Interrupted string

// Error implements error.
func (e Interrupted) Error() string { return string(e) }
