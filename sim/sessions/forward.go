// Package sessions runs interleaved SQL sessions statement by statement.
//
// This package is kept for compatibility. To run SQL sessions, use the command "simulate schedule".
// The types are aliases. [interleave/internal/course/run/sessions] documents their fields and methods.
package sessions

import (
	"interleave/internal/course/run/sessions"
)

// NotesOf returns the distinct notes of several interleavings.
func NotesOf(all []*Result) []string { return sessions.NotesOf(all) }

// Outcomes groups results by final state, errors and anomalies, the most
// frequent first. impossible counts the infeasible interleavings.
func Outcomes(all []*Result) (outcomes []Outcome, impossible int) { return sessions.Outcomes(all) }

// OutcomesText is a table of the distinct outcomes and the number of interleavings with each.
func OutcomesText(all []*Result) string { return sessions.OutcomesText(all) }

// Recognises reports whether a text is such a script, and not a schedule as textbooks write it.
func Recognises(text string) bool { return sessions.Recognises(text) }

// IsSQL reports whether a text begins as a statement of SQL does.
func IsSQL(text string) bool { return sessions.IsSQL(text) }

// Parse reads a script.
func Parse(file, text string) (*Script, error) { return sessions.Parse(file, text) }

// MaxOrders limits the permutations.
const MaxOrders = sessions.MaxOrders

// Outcome is a group of interleavings with the same result.
type Outcome = sessions.Outcome

// Event is a statement with its answer, or an answer that has come later.
type Event = sessions.Event

// Table is what a table holds in the end.
type Table = sessions.Table

// Result is what has come of one order.
type Result = sessions.Result

// Script is sessions with their statements, and the orders in which these come.
type Script = sessions.Script

// Session is somebody who types.
type Session = sessions.Session

// Step is what a session types at once.
type Step = sessions.Step
