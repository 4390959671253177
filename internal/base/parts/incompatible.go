package parts

import (
	"interleave/internal/base/message"
	"interleave/internal/base/names"
)

// IncompatibleError is the error for parts of a system that do not work together, such as a commit
// protocol that is unsafe with a concurrency control protocol. spec.Run.Validate returns it.
// spec.Spec.Expand skips such runs with a note, and returns it only if no run remains.
type IncompatibleError struct {
	Setting, Value    string          // the part that is refused: commit, coordinator-log
	Other, OtherValue string          // the part that rules it out: protocol, bamboo
	Reason            string          // a predicate of the other part: "exposes uncommitted writes"
	Want              message.Message // a value of Setting that works
}

// Error implements error.
func (e *IncompatibleError) Error() string { return e.Message().String() }

// Message returns the error with its references to settings.
func (e *IncompatibleError) Message() message.Message {
	return message.Sprintf("%v: %s cannot be used with %v, which %s: want %v",
		message.Name(names.Shown(e.Setting), ""), e.Value, message.Name(e.Other, e.OtherValue), e.Reason, e.Want)
}
