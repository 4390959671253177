// Package commitwire has what nodes and clients both do for a commit protocol: convert its messages
// to and from their form on the network, merge its ballots, and derive its setting. It also chooses the default one.
package commitwire

import (
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/commit/coordinatorlog"
	"interleave/txnproto/commit/twophase"
	"interleave/txnproto/engine/wire"
)

// Pack copies the content of out to m. The caller sets m's kind, sender and receiver.
func Pack(m *wire.Message, out *commit.Message) { PackAs(m, out, &out.Tx, &out.Ballot) }

// PackAs is Pack with tx and b in place of out's own.
func PackAs(m *wire.Message, out *commit.Message, tx *txnproto.Info, b *commit.Ballot) {
	m.Tx = *tx // alone: a tuple assignment copies it twice
	m.Vote = b.Vote
	m.Outcome, m.Reason, m.ReadOnly, m.Presumed, m.OutOfBand = out.Outcome, out.Reason, out.ReadOnly, out.Presumed, out.OutOfBand
	m.Key, m.Series, m.Wrote, m.PrepareTS = out.Seed, out.Series, b.Wrote, b.PrepareTS
	if len(out.Shards)+len(out.Puts) > 0 || out.Payload != nil { // few have any
		m.Shards, m.Puts, m.Payload = append(m.Shards, out.Shards...), append(m.Puts, out.Puts...), out.Payload
	}
}

// Unpack makes in a view of m, which is valid until m is freed.
func Unpack(in *commit.Message, m *wire.Message) {
	in.Tx = m.Tx
	in.Ballot.Vote = m.Vote
	in.Kind, in.Outcome, in.Reason, in.ReadOnly, in.Presumed, in.OutOfBand = commit.Kind(m.Kind), m.Outcome, m.Reason, m.ReadOnly, m.Presumed, m.OutOfBand
	in.From, in.To, in.Seed, in.Ballot.Wrote, in.Ballot.PrepareTS = m.From, m.Shard, m.Key, m.Wrote, m.PrepareTS
	in.Shards, in.Puts, in.Payload, in.Series = m.Shards, m.Puts, m.Payload, m.Series
}

// Merge adds b to sum, and returns a reason if the controller's votes rule out a commit.
func Merge(sum *commit.Ballot, b commit.Ballot, controller *txnproto.Protocol) (reason txnproto.AbortReason) {
	sum.Wrote, sum.PrepareTS = sum.Wrote+b.Wrote, max(sum.PrepareTS, b.PrepareTS)
	if controller.Agree != nil {
		sum.Vote, reason = controller.Agree(sum.Vote, b.Vote)
	}
	return reason
}

// HasOwnCommitTS reports whether tx has a commit timestamp that Stamp must keep, because the client or
// the commit protocol has chosen it. drawn is the result of an earlier Stamp, or 0.
func HasOwnCommitTS(tx *txnproto.Info, drawn txnproto.Timestamp) bool {
	return tx.CommitTS != 0 && tx.CommitTS != drawn
}

// NewSetting returns the setting of a controller in a cluster whose nodes draw timestamps from their
// clocks, or that has an oracle, or neither.
func NewSetting(controller *txnproto.Protocol, clocks, oracle bool) commit.Setting {
	s := commit.Setting{Controller: controller}
	switch byCommit := controller.Versioning == txnproto.VersionByCommit; {
	case byCommit && oracle:
		s.Timestamps = commit.Oracle
	case clocks:
		s.Timestamps = commit.Clocks
	case byCommit:
		s.Timestamps = commit.Counter
	}
	return s
}

// KindNames returns the names of all kinds of messages in a run of p, indexed by kind.
func KindNames(p *commit.Protocol) []string {
	names := make([]string, commit.FirstKind)
	copy(names, wire.KindNames())
	for _, t := range p.Messages {
		names = append(names, t.Name)
	}
	return names
}

// DefaultProtocol returns the commit protocol that a controller has unless the run selects another.
func DefaultProtocol(controller *txnproto.Protocol) *commit.Protocol {
	if controller.CoordinatorLog {
		return coordinatorlog.Protocol
	}
	return twophase.Protocol
}
