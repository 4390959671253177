package controltest

import (
	"interleave/internal/kernel/rng"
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
)

// RollBack, as the last operation of a program of conformance.RunCase or RunLoad, ends it by its own will.
var RollBack = mockhost.RollBack

// NewDriver makes a driver. It panics on parameters that the protocol does not take.
func NewDriver(c Config) *Driver { return mockhost.NewDriver(c) }

// RandomOp draws an operation on keys 0 to keys-1: half reads and modifies, the rest of every other kind.
func RandomOp(r *rng.Stream, keys txnproto.Key) txnproto.Op { return mockhost.RandomOp(r, keys) }
