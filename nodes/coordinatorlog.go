package nodes

import (
	"encoding/binary"
	"fmt"

	"interleave/txnproto"
)

// coordinatorLog is the coordinator log protocol of Stamos and Cristian (1990, 1993). A
// participant logs nothing when it votes. Its vote carries its writes, the coordinator's single
// entry holds the writes of all shards, and each participant logs its own when it receives the
// decision. That saves one entry, and one log write before the decision.
//
//	coordinator ─ prepare ──────► participant         validates; nothing is logged
//	coordinator ◄─ yes, writes ── participant         in doubt
//	coordinator ─► log                                EntryCommitAll: decided; installs its own writes
//	coordinator ─ decision ─────► participant         installs its writes, releases its locks
//	                              participant ─► log  EntryInstall
//	coordinator ◄─ ack ────────── participant         the decision can be forgotten
//
// Each participant with writes costs four messages and one log entry. The client waits for one
// log write.
//
// The cost moves to leader changes. A participant's new leader knows neither the branches that
// its predecessor prepared nor the commits that it applied but had not logged. Before it serves,
// the other shards send it those commits with its writes (handover.go). It applies the decided
// ones and restores the others as prepared branches.
//
// One decided commit can depend on another: the predecessor released a row's lock at the first
// decision, and the second transaction then wrote the row. So a participant numbers its writes
// when it votes, the coordinators log the numbers, and the new leader applies them in that
// order. Undecided commits come last, since they still held their locks.
//
// A participant can learn of one commit from two leaders, or find it already applied by an
// earlier leader's entry. To apply it only once, the state machine records each client's newest
// installed commit. That suffices because a client's commits reach a shard in order: its next
// attempt's operations wait for the previous attempt (executor.deferBehindOlder).
type coordinatorLog struct{ voting }

var _ votingStrategy = coordinatorLog{}

func (coordinatorLog) prepare(h *Host, b *branch) {
	h.participant.sendVote(b, txnproto.Committed, false, txnproto.NoReason)
}

func (coordinatorLog) addToDecision(e *Entry, co *commitRecord, i int) {
	e.Kind = EntryCommitAll
	e.Remote, e.Remotes = append(e.Remote, co.puts[i]...), append(e.Remotes, int32(len(co.puts[i])))
}

func (coordinatorLog) commitEntry(h *Host, b *branch) *Entry {
	e := h.proposer.newEntry(EntryInstall, &b.tx.Info)
	e.Outcome = txnproto.Committed
	e.Puts = append(e.Puts, b.tx.Puts...)
	return e
}

func (coordinatorLog) onAbort(*Host, *branch) {} // the participant has logged nothing

func (coordinatorLog) votesCarryWrites() bool { return true }

// carry installs a participant's writes of a commit, once.
func (m *machine) carry(e *Entry) {
	if m.hasCarried(e.Client, e.Txn) {
		e.Puts = e.Puts[:0]
		return
	}
	for int(e.Client) >= len(m.carried) {
		m.carried = append(m.carried, 0)
	}
	m.carried[e.Client] = e.Txn
	m.install(e.Puts, e)
}

// hasCarried reports whether the commit's writes here are installed.
func (m *machine) hasCarried(c txnproto.ClientID, t txnproto.TxnID) bool {
	return int(c) < len(m.carried) && m.carried[c] >= t
}

func appendRemote(b []byte, e *Entry) []byte {
	le := binary.LittleEndian
	if len(e.Remotes) != len(e.Participants) {
		panic(fmt.Sprintf("nodes: %v commits at %d shards with the writes of %d", e.Txn, len(e.Participants), len(e.Remotes)))
	}
	for _, n := range e.Remotes {
		b = le.AppendUint32(b, uint32(n))
	}
	for i := range e.Remote {
		b = le.AppendUint64(appendPut(b, &e.Remote[i]), uint64(e.Remote[i].Version))
	}
	return b
}

// remote reads the participants' writes, which end the buffer, and reports whether
// they are well formed.
func (r *reader) remote(e *Entry) bool {
	sum := uint64(0)
	for range e.Participants {
		n := r.u32()
		sum += uint64(n)
		e.Remotes = append(e.Remotes, int32(n))
	}
	if r.bad || sum*(putBytes+versionBytes) != uint64(len(r.b)) {
		return false
	}
	for range sum {
		p := r.put()
		p.Version = txnproto.Version(r.u64())
		e.Remote = append(e.Remote, p)
	}
	return true
}
