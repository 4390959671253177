// Package sessions runs interleaved SQL sessions statement by statement.
//
// This package is kept for compatibility. To run SQL sessions, use the command "simulate schedule".
// The types are aliases. [interleave/internal/course/run/sessions] documents their fields and methods.
package sessions

import "interleave/internal/course/run/sessions"

// NotesOf returns the distinct notes of several interleavings.
func NotesOf(all []*Result) []string { return sessions.NotesOf(all) }

// Outcomes groups results by final state, errors and anomalies, the most
// frequent first. impossible counts the infeasible interleavings.
func Outcomes(all []*Result) (outcomes []Outcome, impossible int) { return sessions.Outcomes(all) }

// OutcomesText is a table of the distinct outcomes and the number of interleavings with each.
func OutcomesText(all []*Result) string { return sessions.OutcomesText(all) }

// Recognises reports whether a text is a script of SQL sessions, as opposed to a textbook schedule.
func Recognises(text string) bool { return sessions.Recognises(text) }

// IsSQL reports whether a text begins with an SQL statement.
func IsSQL(text string) bool { return sessions.IsSQL(text) }

// Parse reads a script. file is its name in messages.
func Parse(file, text string) (*Script, error) { return sessions.Parse(file, text) }

// MaxOrders limits the permutations.
const MaxOrders = sessions.MaxOrders

// Outcome is a group of interleavings with the same result.
type Outcome = sessions.Outcome

// Event is the released form of a step of Result.Trace. A statement has one event, or two if it blocks: the first
// has Waits set, and the second is Late and has the reply.
type Event = sessions.Event

// Table is the final content of a table, or the result of a query.
type Table = sessions.Table

// Result is the outcome of one interleaving under one protocol.
//
// Its methods read Events and not Trace, so that they also work on a result that has been decoded from JSON or
// recorded from a real server.
type Result = sessions.Result

// A Script is a database, the sessions that use it, and the interleavings of their steps.
//
// Parse creates it, and running it does not change it. Every run loads Setup into a new database, so the runs of
// different interleavings and protocols are independent.
type Script = sessions.Script

// A Session is one client connection of a script.
type Session = sessions.Session

// A Step is a sequence of statements that one session sends without a pause.
type Step = sessions.Step
