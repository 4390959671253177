package deadlock

import (
	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Global is one shard's part in detecting cycles that span shards.
type Global interface {
	// OnWait and OnWaitEnd are called when a wait starts and ends.
	OnWait(t *lockmgr.Txn)
	OnWaitEnd(t *lockmgr.Txn)
	// Search looks for cycles through t, which is waiting and is on no local cycle.
	// REQUIRES: there are several shards.
	Search(t *lockmgr.Txn)
	// The caller of Receive and PeerReset must then call Manager.Settle.
	txnproto.Messenger
}

// Kinds of messages.
const (
	msgWait    uint8 = iota // Txn waits for Txns at the sender
	msgWaitEnd              // Txn's wait at the sender has ended
	msgAbort                // Txn is a victim, if it is still in the given wait at the receiver
	msgProbe                // Txn, the initiator, waits transitively for each of Txns
	msgReprobe              // a cycle through Txn, which waits at the receiver, has been broken
)

// Indexes in PeerMessage.Args. Probes have their own.
const (
	argEpoch   = iota // of the wait
	argSlot           // of the waiter
	argFirstTS        // msgWait: Candidate.FirstTS
	argCost           // msgWait: the waiter's costs for victim selection, packed by Candidate.packCost
	argKey            // msgWait: the key waited for
	argFlags          // msgWait: WaitFlags
)

// abortVictim handles a msgAbort.
func abortVictim(locks *lockmgr.Manager, m *txnproto.PeerMessage) {
	if slot, epoch := VictimOf(m); slot < len(locks.Table.Txns) {
		if t := locks.Table.Txns[slot]; t.ID == m.Txn && t.Waiting() && t.Wait.Epoch == epoch {
			locks.Abort(t, txnproto.Deadlock)
			return
		}
	}
	locks.Host.Stats().FalseDeadlocks++
}

// CountCycle records a deadlock of n transactions.
func CountCycle(s *txnproto.ControlStats, n int) {
	s.Deadlocks++
	s.CycleLength[min(n, len(s.CycleLength)-1)]++
}
