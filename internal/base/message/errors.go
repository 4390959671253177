package message

import (
	"fmt"
	"slices"
	"strings"

	"interleave/internal/base/names"
)

// Errorf is like fmt.Errorf, but keeps the references of its arguments for Of.
func Errorf(format string, args ...any) error {
	return &formattedError{fmt.Errorf(format, args...), interpolate(format, args)}
}

// ErrorIn is like Errorf, for an error in the value of a setting or an option. The error begins with that name and a
// colon, and a form can show it beside the field.
func ErrorIn(name, format string, args ...any) error {
	return Errorf("%v: %w", Name(names.Shown(name), ""), Errorf(format, args...))
}

type formattedError struct {
	error   // has the command line's text, and wraps the operands of %w
	message Message
}

// Message returns the error with its references.
func (e *formattedError) Message() Message { return e.message }

// Unwrap makes the operands of %w visible to errors.Is and errors.As.
func (e *formattedError) Unwrap() error { return e.error }

// Of returns the message of an error. An error has references if Errorf created it, if it has a method
// Message() Message, or if it wraps such an error.
func Of(err error) Message {
	switch e := err.(type) {
	case interface{ Message() Message }:
		return e.Message()
	case interface{ Unwrap() error }:
		return ofWrapper(err.Error(), e.Unwrap())
	case interface{ Unwrap() []error }:
		return ofWrapper(err.Error(), e.Unwrap()...)
	default:
		return Text(err.Error())
	}
}

// ofWrapper returns the message of an error that wraps causes. fmt.Errorf and errors.Join keep no format, but they
// copy the text of each cause verbatim and in order. What surrounds those copies is the wrapper's own text.
func ofWrapper(text string, causes ...error) (m Message) {
	for _, cause := range causes {
		if cause == nil {
			continue
		}
		inner := Of(cause)
		if before, after, found := strings.Cut(text, inner.String()); found {
			m, text = slices.Concat(m, Text(before), inner), after
		}
	}
	return append(m, Text(text)...)
}
