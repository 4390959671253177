package load

import (
	"slices"

	"interleave/experiments/realcluster/transport"
	"interleave/txnproto"
	"interleave/txnproto/engine/commitpath"
)

// commit takes the cheapest path to an outcome that the protocol's declarations allow.
func (a *attempt) commit() error {
	protocol := a.s.db.Protocol
	if protocol.ComputesCommitTS {
		a.tx.CommitTS = max(a.readsAt, 1)
	}
	a.endBranches(transport.End, func(b *branch) bool {
		return !b.wrote && !b.locked && commitpath.SkipsReader(protocol, b.readsFinal)
	})
	if writer := slices.IndexFunc(a.branches, func(b *branch) bool { return b.wrote }); writer >= 0 {
		return a.commitAt(a.branches[writer])
	}
	switch commitpath.ReadOnly(protocol, len(a.branches), a.tx.ReadOnly) {
	case commitpath.Local:
		a.endBranches(transport.End, func(*branch) bool { return true })
		return nil
	case commitpath.OneRound: // Each shard validates its own reads.
		for _, b := range a.branches {
			a.send(b.shard, &transport.Message{Kind: transport.Commit, ReadsAt: a.readsAt})
		}
		return a.awaitOutcomes(len(a.branches))
	default:
		return a.commitAt(a.branches[0])
	}
}

func (a *attempt) commitAt(coordinator *branch) error {
	m := &transport.Message{Kind: transport.Commit}
	for _, b := range a.branches {
		if b != coordinator {
			m.Participants = append(m.Participants, b.shard)
		}
	}
	a.send(coordinator.shard, m)
	return a.awaitOutcomes(1)
}

// awaitOutcomes waits until n coordinators have committed, or one has aborted. They end all branches either way.
func (a *attempt) awaitOutcomes(n int) error {
	a.branches = nil
	for n > 0 {
		m, err := a.s.wait(a.inbox, nil, a.s.gaveUp, nil)
		switch {
		case err != nil:
			return err
		case m.Kind == transport.Killed: // The outcome will say so too, if that branch votes.
		case m.Reason != txnproto.NoReason:
			for _, key := range m.Conflicts {
				a.s.policies.Conflicted(a.tx.ID, key)
			}
			return &AbortError{Reason: m.Reason}
		default:
			a.wrote = m.Wrote
			n--
		}
	}
	return nil
}
