// Package stepwise executes a textbook schedule under a protocol, one operation at a time, and reports
// whether each operation was granted, blocked or aborted.
//
//	s, err := schedule.Parse("r1(x) r2(x) w1(x) w2(x) c1 c2")
//	r, err := stepwise.Run("2pl", map[string]string{"victim": "oldest"}, s, stepwise.Options{})
//	fmt.Print(r.Report())
//
// The types are aliases. [interleave/internal/course/run/stepwise] documents their fields and methods.
package stepwise

import (
	"io"

	"interleave/internal/course/run/stepwise"
	"interleave/txnproto/schedule"
)

// NewBench makes a bench. Call Start before anything else.
func NewBench(c BenchConfig) *Bench { return stepwise.NewBench(c) }

// Run runs s under a protocol: every transaction of s is the program of a
// client of its own, on one node without replication, under the real controller. A
// system such as spanner also runs its own commit protocol and services.
//
// Operations are submitted in the order of s, each when the one before it has been
// answered or waits, or at its time where s has times. A transaction whose operation
// waits keeps its later ones, and submits them at once when it goes on. What a write
// writes is computed from what its transaction has read. A transaction begins, and draws
// its timestamp, at its first operation; one without an end commits after the schedule.
// Declared timestamps replace the drawn ones; see [TimestampUse].
//
// param holds values of the protocol's parameters by name. The error names an
// unknown protocol or a parameter that is not allowed.
func Run(protocol string, param map[string]string, s *schedule.Schedule, opt Options) (*Result, error) {
	return stepwise.Run(protocol, param, s, opt)
}

// Table is what several protocols made of one schedule, a row each: who waited,
// who was aborted, the values at the end, and the isolation level found.
func Table(runs []*Result) string { return stepwise.Table(runs) }

// WriteTable writes Table to w.
func WriteTable(w io.Writer, runs []*Result) error { return stepwise.WriteTable(w, runs) }

// Bench is one machine without replication, with clients that somebody leads by the hand.
// Messages and the log take next to no time, so that what one step sets going is over long
// before the next.
type Bench = stepwise.Bench

// BenchConfig says what runs on a bench.
type BenchConfig = stepwise.BenchConfig

// Options say how a schedule is run. The zero value serves.
type Options = stepwise.Options

// StepTime is the time between two operations of a schedule without times: long
// against everything that an operation sets going, short against every timeout.
const StepTime = stepwise.StepTime

// StepEvent is what happened in a step of an executed schedule.
type StepEvent = stepwise.StepEvent

// The events.
const (
	StepBegun      = stepwise.StepBegun      // the transaction began
	StepGranted    = stepwise.StepGranted    // the operation was done
	StepWaits      = stepwise.StepWaits      // it has to wait
	StepCommitted  = stepwise.StepCommitted  // the commit took effect
	StepRolledBack = stepwise.StepRolledBack // by the program itself
	StepAborted    = stepwise.StepAborted    // by the protocol
	StepMarked     = stepwise.StepMarked     // a savepoint was set or released, or rolled back to
	StepPlaced     = stepwise.StepPlaced     // it has got its place in the global order
	StepComputed   = stepwise.StepComputed   // a local computation
)

// Step is one step of an executed schedule, in the order of what happened at the
// controller.
type Step = stepwise.Step

// ItemRead is what a read found of an item.
type ItemRead = stepwise.ItemRead

// Txn is how a transaction of an executed schedule fared.
type Txn = stepwise.Txn

// Result is a schedule as a protocol executed it.
type Result = stepwise.Result

// Textbook is the run of textbook timestamp ordering on a schedule that the protocol runs differently.
type Textbook = stepwise.Textbook

// TimestampUse is what the timestamps of transactions decide under a protocol. Snapshots and
// commit timestamps are not among these: they follow the order of operations.
type TimestampUse = stepwise.TimestampUse

// The uses.
const (
	TimestampsUnused = stepwise.TimestampsUnused
	// TimestampsOrder is the serialization order. A restart gets a timestamp above all others.
	TimestampsOrder = stepwise.TimestampsOrder
	// TimestampsAge decides who waits and who aborts. A restart keeps its timestamp.
	TimestampsAge = stepwise.TimestampsAge
	// TimestampsChooseVictim is the age by which a deadlock's victim is chosen. A restart keeps it.
	TimestampsChooseVictim = stepwise.TimestampsChooseVictim
)
