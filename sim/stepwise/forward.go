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

// NewBench builds a bench. Call Start before anything else.
func NewBench(c BenchConfig) *Bench { return stepwise.NewBench(c) }

// Run executes s under a protocol. Each transaction of s is the program of its own client, on one node without
// replication, under the real controller. A system such as spanner also runs its own commit protocol and services.
//
// Operations are submitted in the order of s: each after the previous one has been answered or has blocked, or at
// its time if s has times. A blocked transaction holds back its later operations, and submits them at once when it
// resumes. The value of a write is computed from what its transaction has read. A transaction begins, and draws its
// timestamp, at its first operation. One without a commit or an abort commits after the schedule. Declared
// timestamps replace the drawn ones; see [TimestampUse].
//
// param holds values of the protocol's parameters by name. The error names an
// unknown protocol or a parameter that is not allowed.
func Run(protocol string, param map[string]string, s *schedule.Schedule, opt Options) (*Result, error) {
	return stepwise.Run(protocol, param, s, opt)
}

// Table compares the runs of one schedule. Each protocol has a row with its waits, aborts, final values and
// observed isolation level.
func Table(runs []*Result) string { return stepwise.Table(runs) }

// WriteTable writes Table to w.
func WriteTable(w io.Writer, runs []*Result) error { return stepwise.WriteTable(w, runs) }

// A Bench is a cluster of one node without replication, whose clients the caller starts and wakes one at a time.
// Messages and log writes take almost no time, so the effects of one step are complete long before the next.
type Bench = stepwise.Bench

// BenchConfig says what runs on a bench.
type BenchConfig = stepwise.BenchConfig

// StepEvent is what happened in a step of an executed schedule.
type StepEvent = stepwise.StepEvent

// The events.
const (
	StepBegun      = stepwise.StepBegun      // the transaction began
	StepGranted    = stepwise.StepGranted    // the operation was performed
	StepWaits      = stepwise.StepWaits      // the operation has blocked
	StepCommitted  = stepwise.StepCommitted  // the commit took effect
	StepRolledBack = stepwise.StepRolledBack // by the program itself
	StepAborted    = stepwise.StepAborted    // by the protocol
	StepMarked     = stepwise.StepMarked     // a savepoint was set or released, or rolled back to
	StepPlaced     = stepwise.StepPlaced     // the transaction has received its position in the global order
	StepComputed   = stepwise.StepComputed   // a local computation
)

// Step is one event of an executed schedule. Steps are in the order in which the events happened at the controller,
// so an operation that blocks has one step for its wait and another for its result.
type Step = stepwise.Step

// ItemRead is the value that a read has returned for one item.
type ItemRead = stepwise.ItemRead

// Txn is the outcome of one transaction of an executed schedule.
type Txn = stepwise.Txn

// Result is a schedule as a protocol executed it.
type Result = stepwise.Result

// Options say how a schedule is run. The zero value is valid.
type Options = stepwise.Options

// StepTime is the time between two operations of a schedule without times. It is long
// enough for all effects of an operation, and shorter than any timeout.
const StepTime = stepwise.StepTime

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
