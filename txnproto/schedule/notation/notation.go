// Package notation reads what course exercises add to the notation of schedules: lock requests,
// validation steps, hierarchies, and transactions that are named by letters.
//
// The meaning of a word depends on the whole exercise, whereas the order and the transaction of a step depend on the
// layout, which only the parser of package schedule knows. The work is therefore divided:
//
//	text ──Scan──▶ Tokens ──schedule's parser──▶ Steps in order of time ──Resolve──▶ Exercise
//
// [Scan] finds the steps and their places in the text. The parser takes a [Token] wherever it would read an
// operation, and gives it a transaction. [Text.Resolve] then decides what the words with several meanings stand for.
package notation

import (
	"fmt"
	"strings"
)

// Kind is the type of an exercise.
type Kind uint8

// The kinds.
const (
	Ordinary   Kind = iota // a schedule without lock requests and validation steps
	Locking                // it has lock requests
	Validation             // it has validation steps
)

// Action is what a step does.
type Action uint8

// The actions.
const (
	Begin Action = iota
	Read
	Write
	Commit
	Abort
	Lock
	Unlock    // with a Mode, it releases only that mode
	Downgrade // to S
	Validate
	Finish // the end of the write phase
)

// Mode is the abbreviation of a lock mode: S, X, U, IS, IX or SIX.
type Mode string

// The modes that the reader treats specially.
const (
	Shared    Mode = "S"
	Exclusive Mode = "X"
	Update    Mode = "U"
)

// Step is one operation of an exercise.
type Step struct {
	Action Action
	Txn    int32
	Mode   Mode
	// Items has exactly one item in a lock exercise. In a validation exercise, it is a set.
	Items []string

	word     string // the name under which it was written, in lower case
	from, to int    // its place in the text
}

// At returns s with its place in the text.
func (s Step) At(from, to int) Step {
	s.from, s.to = from, to
	return s
}

// Span is the bytes From to To of a text.
type Span struct{ From, To int }

// Span returns the place of s in the text. It is empty if the step is only implied.
func (s Step) Span() Span { return Span{s.from, s.to} }

// String returns the step in an unambiguous form: lock-S1(A), r1(A,B), v1.
func (s Step) String() string {
	name := [...]string{"b", "r", "w", "c", "a", "lock", "unlock", "downgrade", "v", "finish"}[s.Action]
	if s.Mode != "" {
		name += "-" + string(s.Mode)
	}
	return fmt.Sprintf("%s%d%s", name, s.Txn, s.arguments())
}

// Short returns the step as it appears in its transaction's column: S(A), r(A,B), validate.
func (s Step) Short() string {
	name := [...]string{"begin", "r", "w", "commit", "abort", string(s.Mode), "unlock", "downgrade", "validate", "finish"}[s.Action]
	if s.Action == Unlock && s.Mode != "" {
		name += "-" + string(s.Mode)
	}
	return name + s.arguments()
}

func (s Step) arguments() string {
	if len(s.Items) == 0 {
		return ""
	}
	return "(" + strings.Join(s.Items, ",") + ")"
}

// Exercise is a lock exercise or a validation exercise.
type Exercise struct {
	Kind  Kind
	Steps []Step
	// Unordered says that the text lists each transaction on a line of its own, without an interleaving.
	Unordered bool
	// Timestamps are nil, or declared for every transaction.
	Timestamps map[int32]uint64
	// Hierarchy is nil unless a lock exercise declares one. It then has every item.
	Hierarchy *Hierarchy
	// Title is the prose around the steps that was skipped, or empty.
	Title string
	// Notes say how the text was read.
	Notes []string
}

// String returns the steps, without timestamps.
func (e *Exercise) String() string {
	steps := make([]string, len(e.Steps))
	for i, s := range e.Steps {
		steps[i] = s.String()
	}
	return strings.Join(steps, " ")
}

// Error is a mistake at the bytes From to To of a text.
type Error struct {
	From, To int
	Msg      string
}

// Error returns the message.
func (e *Error) Error() string { return e.Msg }

func (s Step) errorf(format string, args ...any) *Error {
	return &Error{s.from, s.to, fmt.Sprintf(format, args...)}
}
