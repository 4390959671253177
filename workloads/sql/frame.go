package sql

import (
	"time"

	"interleave/sim/rng"
	"interleave/txnproto"
)

// frame is what expressions are evaluated in: a row of each part of the from clause.
type frame struct {
	run    evalEnv   // nil for constants and generated rows
	rows   [][]Value // by part; nil: not known yet, or the empty side of an outer join
	found  []found   // likewise, for parts that are tables
	sums   []Value   // of aggregates, by their number
	around *frame

	expected int64 // a lower bound on the rows of the result
}

// found is a row as the database has it.
type found struct {
	key    txnproto.Key
	word   txnproto.Value
	locked bool
	own    bool // written by this transaction
}

func newFrame(r evalEnv, parts int, around *frame) *frame {
	if parts > 2 {
		return &frame{run: r, rows: make([][]Value, parts), found: make([]found, parts), around: around}
	}
	f := &struct { // mostly there is one part, and one piece of memory does
		frame
		rows  [2][]Value
		found [2]found
	}{}
	f.frame = frame{run: r, rows: f.rows[:parts], found: f.found[:parts], around: around}
	return &f.frame
}

// kept returns a copy that the next rows do not change.
func (f *frame) kept() *frame {
	k := newFrame(f.run, len(f.rows), f.around)
	copy(k.rows, f.rows)
	copy(k.found, f.found)
	k.sums = f.sums
	return k
}

// evalEnv is the environment in which expressions are evaluated: the statement, its session and the
// server. The executor implements it.
type evalEnv interface {
	// DialectName and Semantics describe the session's dialect, and Server the simulated server.
	DialectName() string
	Semantics() *semantics
	Server() serverRules
	// StrictMode reports whether the statement is a write in which division by zero is an error, even
	// if it is null in a query.
	StrictMode() bool

	// Variable returns the value of a script variable, and false if it is not set.
	Variable(name string) (Value, bool)
	Random() *rng.Stream
	// Draw returns the next value of a sequence.
	Draw(from counter) int64
	LastInsertID() int64
	// Elapsed returns the virtual time at a moment of the transaction.
	Elapsed(when moment) time.Duration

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

// counter is a source of generated numbers, such as a sequence.
type counter interface {
	Next() int64
}

// hasEnv reports whether f, which may be nil, belongs to a statement.
func (f *frame) hasEnv() bool { return f != nil && f.run != nil }

// noSemantics applies outside a session.
var noSemantics semantics

// semantics returns the rules of the session's dialect.
func (f *frame) semantics() *semantics {
	if !f.hasEnv() {
		return &noSemantics
	}
	return f.run.Semantics()
}

func (f *frame) server() serverRules {
	if !f.hasEnv() {
		return serverRules{}
	}
	return f.run.Server()
}
