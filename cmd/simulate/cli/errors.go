package cli

import (
	"errors"
	"fmt"
	"strings"

	"interleave/internal/base/exit"
	"interleave/internal/base/names"
)

// Exit codes.
const (
	exitOK           = exit.OK
	exitFailed       = exit.Failed
	exitBadInput     = exit.BadInput
	exitInterrupt    = exit.Interrupt
	exitInconclusive = exit.Inconclusive
)

// errInterrupted is returned by an interrupted command that has no progress to report.
const errInterrupted = exit.Interrupted("interrupted")

// bad marks err as bad input. It returns nil for nil.
func bad(err error) error { return exit.Bad(err) }

// badf formats an error for bad input.
func badf(format string, args ...any) error { return exit.Badf(format, args...) }

// causeOf returns the error that bad has marked, or else err.
func causeOf(err error) error {
	if marked, ok := errors.AsType[exit.InputError](err); ok {
		return marked.Cause()
	}
	return err
}

// unknownNameError reports that name is not a known value of subject, and suggests the nearest one.
func unknownNameError(subject, name string, known []string) error {
	return badf("%s: %q is unknown%s: want one of %s", subject, name, names.Suggestion(name, known), strings.Join(known, ", "))
}

// resultsWriteError wraps an error from printing the results. It returns nil for nil.
func resultsWriteError(err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("write the results: %w", err)
}
