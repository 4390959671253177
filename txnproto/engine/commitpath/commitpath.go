// Package commitpath decides which shards take part in a commit, and how. The client and the mock
// hosts of the conformance suite share it, so that the suite tests the shortcuts that runs take.
package commitpath

import "interleave/txnproto"

// Path is a way to commit.
type Path uint8

const (
	// Coordinated prepares the branches, and ends them after the decision.
	Coordinated Path = iota
	// OneRound prepares the branches of a read-only attempt in parallel. Each ends when it has
	// prepared, although others may still be waiting.
	OneRound
	// Local commits a read-only attempt without a prepare.
	Local
)

// ReadOnly returns the cheapest path that p allows for an attempt that has written nothing.
// shards counts the branches that SkipsReader does not leave out. declared says that it began as read-only.
func ReadOnly(p *txnproto.Protocol, shards int, declared bool) Path {
	if shards == 0 {
		return Local
	}
	oneRound := p.Agree == nil // otherwise the votes must be merged
	switch p.Reads {
	case txnproto.ReadsAsked:
		oneRound = oneRound && p.DropReadOnly
	case txnproto.ReadsValidated:
	case txnproto.ReadsTimed:
		oneRound = true
	case txnproto.ReadsLocked, txnproto.ReadsDeclared:
		if shards == 1 || declared && p.Reads == txnproto.ReadsDeclared {
			return Local
		}
	case txnproto.ReadsFinal:
		return Local
	default:
		panic("commitpath: unknown read rule")
	}
	if oneRound && shards > 1 {
		return OneRound
	}
	return Coordinated
}

// SkipsReader reports whether a commit leaves out a branch that has neither written nor locked. final is the branch's
// txnproto.Txn.ReadsFinal. Where reads cannot be invalidated, only updated partitions are prepared (Du, Elnikety and
// Zwaenepoel 2013).
func SkipsReader(p *txnproto.Protocol, final bool) bool {
	if p.Reads == txnproto.ReadsFinal {
		return final || p.Agree == nil
	}
	return final && p.Reads == txnproto.ReadsLocked
}

// Buffered returns p as it must run when its writes are buffered; see txnproto.WritesDeferrable.
//
//	T1 reads x at shard A and writes y at B; T2 reads y at B and writes x at A
//	both prepare where they have read, and release their read locks
//	both then get their write locks, and commit a write skew
func Buffered(p *txnproto.Protocol) *txnproto.Protocol {
	if p.Writes != txnproto.WritesDeferrable || !p.DropReadOnly {
		return p
	}
	kept := *p
	kept.DropReadOnly = false
	if p.Reads == txnproto.ReadsAsked { // read-only transactions keep their single round
		kept.Reads = txnproto.ReadsValidated
	}
	return &kept
}

// Locks reports whether an operation may take a lock without writing.
func Locks(k txnproto.OpKind) bool {
	return k == txnproto.ReadForUpdate || k == txnproto.LockShared || k == txnproto.LockExclusive
}
