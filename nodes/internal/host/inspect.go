package host

import (
	"slices"
	"time"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
	"interleave/txnproto/commit"
	"interleave/txnproto/engine/wire"
)

// What a node and its tests can read of a leader's state.

// Host returns the controller's view of the leader.
func (l *Leader) Host() *Host { return &l.host }

// ApplyEffects applies the answers and kills that a test has requested through Host.
func (l *Leader) ApplyEffects() { l.host.effects.drain() }

// Controller returns the shard's concurrency controller.
func (l *Leader) Controller() txnproto.Controller { return l.host.ctl }

// HasBranch reports whether an attempt has a branch here, even an aborted one.
func (l *Leader) HasBranch(txn txnproto.TxnID) bool { return l.host.branches.find(txn, -1) != nil }

// IsAlive reports whether the branch of operation m has not been aborted.
func (l *Leader) IsAlive(m *wire.Message) bool { return l.host.branches.find(m.Tx.ID, m.Slot).alive() }

// HasOnlyRead reports whether an attempt has an idle branch without writes.
func (l *Leader) HasOnlyRead(tx *txnproto.Info) bool {
	b := l.host.branches.of(tx)
	return b != nil && b.state == branchIdle && len(b.tx.Puts) == 0
}

// BlockedFor returns how long the operation of an attempt has been blocked, or 0 if it is not blocked.
func (l *Leader) BlockedFor(tx *txnproto.Info) time.Duration {
	if b := l.host.branches.of(tx); b != nil && b.state == branchWaitingOp {
		return l.host.Now().Sub(b.waitSince)
	}
	return 0
}

// PageAccount returns where the data disk time of operation m is charged.
func (l *Leader) PageAccount(m *wire.Message) *time.Duration {
	if b := l.host.branches.find(m.Tx.ID, max(m.Slot, 0)); b != nil {
		return &b.pages
	}
	return &l.host.node.Work.WastedPages
}

// PendingCPU returns the CPU time spent on attempts that have not ended.
func (l *Leader) PendingCPU() time.Duration {
	cpu, _ := l.host.cpu.pending()
	return cpu
}

// BranchInfo describes a branch.
type BranchInfo struct {
	Tx    *txnproto.Txn
	State string
	// Blocked is set while the controller delays its operation or its prepare.
	Blocked   bool
	Ended     bool // the controller has aborted it, but its client does not know yet
	WaitSince event.Time
	WaitKey   txnproto.Key
	ClockAt   event.Time // until when its operation waits for the node's clock
}

var branchStateNames = [numBranchStates]string{
	branchServing: "served", branchIdle: "idle", branchWaitingOp: "waits", branchWaitingPrepare: "waits to prepare",
	branchPrepared: "prepared", branchDead: "dead",
}

// Branches yields the branches in order of slot.
func (l *Leader) Branches(yield func(BranchInfo) bool) {
	for _, b := range l.host.branches.slots {
		if b.state == branchFree {
			continue
		}
		info := BranchInfo{
			Tx: &b.tx, State: branchStateNames[b.state], Blocked: b.state == branchWaitingOp || b.state == branchWaitingPrepare,
			WaitSince: b.waitSince, WaitKey: b.waitKey, Ended: b.state == branchDead,
		}
		if b.state == branchServing && b.extra != nil {
			info.ClockAt = b.extra.clockAt
		}
		if !yield(info) {
			return
		}
	}
}

// Blockers returns the attempts that the controller has named as the cause of the current wait of tx, if it has
// named any. REQUIRES: tx is a blocked branch of this leader.
func (l *Leader) Blockers(tx *txnproto.Txn) []txnproto.TxnID {
	b := l.host.branches.slots[tx.Slot]
	if b.extra == nil || b.extra.blockedAt < b.waitSince {
		return nil
	}
	return b.extra.blockers
}

// Coordinations yields the open coordinations in order of slot.
func (l *Leader) Coordinations(yield func(commit.Coordination) bool) {
	for _, co := range l.host.coordinations.slots {
		if co.tx.ID != 0 && !yield(co) {
			return
		}
	}
}

// Executor returns the executor, or nil unless the mode is Deterministic.
func (l *Leader) Executor() commit.Executor { return l.host.executor }

// LeakedRecord returns a kept record that is not being forgotten, and has neither a coordination nor a
// branch.
func (l *Leader) LeakedRecord() (effect string, txn txnproto.TxnID, ok bool) {
	h := &l.host
	for e, name := range [...]string{commit.Stage: "Stage", commit.Commit: "Commit", commit.Keep: "Keep"} {
		if name == "" || h.c.commit.KeepsRecords {
			continue
		}
		for _, r := range h.env.Records(commit.Effect(e)) {
			if !slices.Contains(h.proposer.forget, r.Tx.ID) && h.env.Coordination(r.Tx.ID) == nil && h.branches.of(&r.Tx) == nil {
				return name, r.Tx.ID, true
			}
		}
	}
	return "", 0, false
}
