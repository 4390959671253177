package controltest

import (
	"interleave/sim/rng"
	"interleave/txnproto"
	"interleave/txnproto/internal/mockhost"
)

// The types of the driver. "go doc interleave/txnproto/internal/mockhost NAME" shows the fields and methods of each.
type (
	// Config is what a Driver runs.
	Config = mockhost.Config
	// Driver is a set of shards under one protocol.
	Driver = mockhost.Driver
	// Shard is one shard with its controller; it is the controller's Host.
	Shard = mockhost.Shard
	// Attempt is one transaction attempt.
	Attempt = mockhost.Attempt
	// ReadOf is a version of a key that was read or written.
	ReadOf = mockhost.ReadOf
	// Read is a version that was read, by a scan or by itself.
	Read = mockhost.Read
	// Write is a version that was installed, of a row or of its absence.
	Write = mockhost.Write
	// Run is one interleaving that Explore has tried.
	Run = mockhost.Run
	// RunError is the failure of one interleaving.
	RunError = mockhost.RunError
	// WorldConfig is a random run: clients with random programs, random delays of every message, and changes of leader
	// at random times.
	WorldConfig = mockhost.WorldConfig
	// WorldResult says how a random run went.
	WorldResult = mockhost.WorldResult
	// Edge is a dependency between two committed attempts.
	Edge = mockhost.Edge
)

// AwaitPrepares is the step of a plan in which the clock advances for prepares that wait for a timer.
const AwaitPrepares = mockhost.AwaitPrepares

// RollBack, as the last operation of a program, ends it by its own will.
var RollBack = mockhost.RollBack

// ErrStarved is the error of a run in which a request was aborted time and again.
var ErrStarved = mockhost.ErrStarved

// NewDriver makes a driver. It panics on parameters that the protocol does not take.
func NewDriver(c Config) *Driver { return mockhost.NewDriver(c) }

// Explore runs the programs in every interleaving of their steps, calls visit at the end of each, and returns the number
// of runs. The first error ends it. That is a *RunError, and so is the value of a panic during a run.
func Explore(c Config, programs [][]txnproto.Op, visit func(Run) error) (int, error) {
	return mockhost.Explore(c, programs, visit)
}

// Follow runs the programs in one order of steps. Each entry of plan is the program that takes its next step, NewLeader
// of a shard, or AwaitPrepares. What the plan leaves is done at the end, the first program's steps first.
func Follow(c Config, programs [][]txnproto.Op, plan []int) Run {
	return mockhost.Follow(c, programs, plan)
}

// NewLeader is the step of a plan in which a shard gets a new leader.
func NewLeader(s txnproto.ShardID) int { return mockhost.NewLeader(s) }

// RunWorld runs the clients to their end. The error names a transaction that waits for ever, was retried without end, or
// left something behind.
func RunWorld(c WorldConfig) (WorldResult, error) { return mockhost.RunWorld(c) }

// RandomOp draws an operation on keys 0 to keys-1: half reads and modifies, the rest of every other kind.
func RandomOp(r *rng.Stream, keys txnproto.Key) txnproto.Op { return mockhost.RandomOp(r, keys) }

// Edges returns the direct serialization graph of a history.
func Edges(history []*Attempt) []Edge { return mockhost.Edges(history) }

// Serializable returns an error that shows a cycle of dependencies, or nil.
func Serializable(history []*Attempt) error { return mockhost.Serializable(history) }
