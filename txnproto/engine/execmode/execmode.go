// Package execmode classifies protocols by how their transactions execute, and states what follows
// from each mode. Package client has one implementation for each. Other code asks for the property
// that it depends on, and does not test the protocol's flags.
package execmode

import (
	"time"

	"interleave/internal/base/param"
	"interleave/txnproto"
)

// Mode is a way to execute a transaction.
type Mode uint8

const (
	// Interactive sends each operation to its shard when the program issues it.
	Interactive Mode = iota
	// Predeclared locks the whole read and write set before the program runs.
	Predeclared
	// Sequenced obtains a position in a global order for the read and write set before the
	// program runs.
	Sequenced
)

// Of returns the mode of a protocol.
func Of(p *txnproto.Protocol) Mode {
	switch {
	case p.Declares:
		return Predeclared
	case p.Sequenced:
		return Sequenced
	default:
		return Interactive
	}
}

// NeedsAccessSet reports whether a transaction's read and write set must be known, and is locked,
// before it runs. That rules out SQL sessions, backward scans and buffered writes.
func (m Mode) NeedsAccessSet() bool { return m != Interactive }

// BatchesLocks reports whether a transaction requests all its locks at a shard in one message.
func (m Mode) BatchesLocks() bool { return m == Predeclared }

// LogsReads reports whether read-only transactions also pass through the replicated log, which
// confirms the leadership of their shard.
func (m Mode) LogsReads() bool { return m == Sequenced }

// CanRunAtShards reports whether the shards execute whole transactions in the global order if
// transaction logic runs at the nodes. They then log only inputs, and need no commit protocol.
func (m Mode) CanRunAtShards() bool { return m == Sequenced }

// Epoch returns the interval at which p's sequencers close a batch, or false if it has no sequencers.
func Epoch(p *txnproto.Protocol, params txnproto.Params) (time.Duration, bool) {
	if d := param.Find(p.Params, "epoch"); !p.Sequenced || d == nil || d.Kind != txnproto.ParamDuration {
		return 0, false
	}
	return params.Duration("epoch"), true
}

// ReleasesEarly reports whether p releases locks at a transaction's lock point, before the commit.
// This is independent of the mode.
func ReleasesEarly(p *txnproto.Protocol) bool { return p.Exposes() }

// NeedsFullReplication reports whether a protocol runs only with a replica in every region, as slog does. It then
// cannot run a schedule.
func NeedsFullReplication(p *txnproto.Protocol) bool { return p.Defaults["full-replication"] != "" }

// Latches returns the latches that p declares, or else the default of its family; see txnproto.Protocol.Latches.
func Latches(p *txnproto.Protocol) txnproto.Latches {
	if p.Latches != nil {
		return *p.Latches
	}
	return txnproto.Latches{Access: true, Install: true, Release: p.Family == txnproto.FamilyLocking}
}

// WhyUnbuffered returns the reason why each write must reach the protocol at once, or "" if writes may be buffered.
func WhyUnbuffered(p *txnproto.Protocol) string {
	switch {
	case Of(p).NeedsAccessSet():
		return "locks its write set before execution"
	case ReleasesEarly(p):
		return "exposes uncommitted writes"
	case p.LocksDatabase:
		return "takes the database's write lock at the first write"
	case p.Writes == txnproto.WritesImmediate:
		return "must see each write when it is issued"
	default:
		return ""
	}
}
