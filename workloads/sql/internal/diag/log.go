package diag

import (
	"slices"

	"interleave/internal/base/message"
)

// Systems is a set of dialects.
type Systems uint8

// The systems.
const (
	Postgres Systems = 1 << iota
	InnoDB
	SQLite
	AllSystems = Postgres | InnoDB | SQLite
)

// Target identifies a dialect. Name is used in messages, and System is matched against Deviation.Systems.
type Target struct {
	Name   string
	System Systems
}

// Deviation is a known difference from some real systems. Statements are prepared before their
// dialect is known, so they carry the deviations of all dialects.
type Deviation struct {
	Systems    Systems
	Text       string          // the text of the caveat, or the name of the refused feature
	Message    message.Message // Text with its references to settings, if it has any
	Word       string          // the word that a refusal points at, or "" for a caveat
	persistent bool            // if found in the schema, it applies to all later statements
}

func (v Deviation) equal(o Deviation) bool {
	return v.Systems == o.Systems && v.Text == o.Text && v.Word == o.Word && v.persistent == o.persistent
}

// Log collects the diagnostics of the statement being prepared. Persistent deviations found in the schema carry
// over to later statements.
type Log struct {
	Deviations       []Deviation // the schema's deviations, followed by the current statement's
	schemaDeviations []Deviation
	Refused          []*Error // the refusals of the statement
	Incomplete       bool     // a statement of the schema was refused
	compiled         int      // the number of expressions compiled for the current statement
}

// BeginStatement discards the diagnostics of the previous statement.
func (l *Log) BeginStatement() {
	l.Refused, l.compiled, l.Deviations = nil, 0, slices.Clone(l.schemaDeviations)
}

// KeepSchemaDeviations saves the persistent deviations for later statements. It is called after each statement
// of a schema.
func (l *Log) KeepSchemaDeviations() {
	const limit = 20
	kept := slices.DeleteFunc(slices.Clone(l.Deviations), func(v Deviation) bool { return !v.persistent })
	l.schemaDeviations = kept[:min(len(kept), limit)]
}

// Refuse records a refusal of the current statement, unless it is a duplicate.
func (l *Log) Refuse(e *Error) {
	if !slices.ContainsFunc(l.Refused, func(o *Error) bool { return o.Text == e.Text }) && len(l.Refused) < 100 {
		l.Refused = append(l.Refused, e)
	}
}

// StopIfRefused ends the statement with its first refusal, if it has one.
func (l *Log) StopIfRefused() {
	if len(l.Refused) > 0 {
		panic(l.Refused[0])
	}
}
