package expr

import (
	"time"

	"interleave/internal/kernel/rng"
	"interleave/txnproto"
	"interleave/workloads/sql/internal/diag"
	"interleave/workloads/sql/internal/rowstore"
	"interleave/workloads/sql/internal/value"
)

// Frame is the context in which expressions are evaluated. It holds the current row of each relation in FROM.
type Frame struct {
	Env        Env             // nil for constants and generated rows
	Rows       [][]value.Value // by relation; nil if not yet read, or on the null side of an outer join
	Refs       []RowRef        // the stored version of each row, for relations that are tables
	Aggregates []value.Value   // the results of the query's aggregates
	Outer      *Frame

	MinRows int64 // a lower bound on the rows of the result
}

// RowRef identifies the stored version of a row.
type RowRef struct {
	Key     txnproto.Key
	Version txnproto.Value
	Locked  bool
	Own     bool // written by this transaction
}

// NewFrame returns an empty frame for a query with the given number of relations. outer is the frame of the
// enclosing query, or nil.
func NewFrame(env Env, relations int, outer *Frame) *Frame {
	if relations > 2 {
		return &Frame{Env: env, Rows: make([][]value.Value, relations), Refs: make([]RowRef, relations), Outer: outer}
	}
	f := &struct { // most queries have one or two relations, which then take a single allocation
		Frame
		rows  [2][]value.Value
		found [2]RowRef
	}{}
	f.Frame = Frame{Env: env, Rows: f.rows[:relations], Refs: f.found[:relations], Outer: outer}
	return &f.Frame
}

// Clone returns a copy of f that is not affected by reading further rows.
func (f *Frame) Clone() *Frame {
	k := NewFrame(f.Env, len(f.Rows), f.Outer)
	copy(k.Rows, f.Rows)
	copy(k.Refs, f.Refs)
	k.Aggregates = f.Aggregates
	return k
}

// Env is the environment in which expressions are evaluated: the statement, its session and the
// server. The executor implements it.
type Env interface {
	// DialectName and Semantics describe the session's dialect, and Server the simulated server.
	DialectName() string
	Semantics() *Semantics
	Server() ServerRules
	// StrictMode reports whether the statement is a write under MySQL's strict mode. Division by zero, and the
	// conversion of an invalid string to a number, are then errors.
	StrictMode() bool

	// Variable returns the value of a script variable, and false if it is not set.
	Variable(name string) (value.Value, bool)
	// Random returns the session's random stream.
	Random() *rng.Stream
	// Draw returns the next value of a sequence.
	Draw(from Counter) int64
	// LastInsertID returns the value of last_insert_id().
	LastInsertID() int64
	// Elapsed returns the virtual time at a moment of the transaction.
	Elapsed(when Moment) time.Duration

	// Sleep pauses the transaction, which keeps its locks.
	Sleep(d time.Duration)
	// AdvisoryLock acquires a transaction-level advisory lock. With try it does not wait, and reports
	// whether it got the lock.
	AdvisoryLock(key string, mode txnproto.NamedLock, try bool) bool

	// Caveat records a difference from the real server.
	Caveat(text string)
	// CountText charges a computed string to the statement's memory limit.
	CountText(bytes int)
}

// Counter is a source of generated numbers, such as a sequence.
type Counter interface {
	Next() int64
}

// hasEnv reports whether f, which may be nil, belongs to a statement.
func (f *Frame) hasEnv() bool { return f != nil && f.Env != nil }

// noSemantics applies outside a session.
var noSemantics Semantics

// semantics returns the rules of the session's dialect.
func (f *Frame) semantics() *Semantics {
	if !f.hasEnv() {
		return &noSemantics
	}
	return f.Env.Semantics()
}

func (f *Frame) server() ServerRules {
	if !f.hasEnv() {
		return ServerRules{}
	}
	return f.Env.Server()
}

// chargeString enforces the memory limits on a computed value, and returns it.
func (f *Frame) chargeString(v value.Value) value.Value {
	if len(v.Text()) > rowstore.MaxValue {
		diag.Raise(diag.LimitExceeded, "a string is longer than the limit of %d MiB", rowstore.MaxValue>>20)
	}
	const short = 1024 // shorter strings are counted only in the rows that contain them
	if len(v.Text()) > short && f.hasEnv() {
		f.Env.CountText(len(v.Text()))
	}
	return v
}
