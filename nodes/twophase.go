package nodes

import "interleave/txnproto"

// twoPhase is two-phase commit with presumed abort (Mohan, Lindsay, Obermarck 1986).
//
//	coordinator ─ prepare ──► participant         validates with its controller
//	                          participant ─► log  EntryPrepare, with its writes: in doubt
//	coordinator ◄─ yes ────── participant
//	coordinator ─► log                            EntryCommit: decided; installs its own writes
//	coordinator ─ decision ─► participant         installs its writes, releases its locks
//	                          participant ─► log  EntryFinish
//	coordinator ◄─ ack ────── participant         the decision can be forgotten
//
// Each participant with writes costs four messages and two log entries. The client waits for
// two sequential log writes. An abort is never logged: a transaction without a logged decision
// is presumed aborted.
type twoPhase struct{ voting }

var _ votingStrategy = twoPhase{}

func (twoPhase) prepare(h *Host, b *branch) {
	e := h.proposer.newEntry(EntryPrepare, &b.tx.Info)
	e.Coordinator = b.coordinator
	e.Puts = append(e.Puts, b.tx.Puts...)
	e.Tag = uint64(b.tx.Slot)
	h.proposer.propose(e)
}

func (twoPhase) addToDecision(*Entry, *commitRecord, int) {}

func (twoPhase) commitEntry(h *Host, b *branch) *Entry {
	e := h.proposer.newEntry(EntryFinish, &b.tx.Info)
	e.Outcome = txnproto.Committed
	return e
}

func (twoPhase) onAbort(h *Host, b *branch) { h.proposer.forgetLater(b.tx.ID) }

func (twoPhase) votesCarryWrites() bool { return false }
