package repcrec

import (
	"slices"

	"interleave/sim/stepwise/trace"
	"interleave/txnproto"
	"interleave/txnproto/schedule"
)

// recordState sets the state of the last step to the current one.
func (m *manager) recordState() {
	if !m.keepsStates {
		return
	}
	s := &trace.State{Availability: m.availability()}
	for _, x := range m.db.variables {
		if q := m.lockQueue(x); q.Holders != nil || q.Queue != nil {
			s.Locks = append(s.Locks, q)
		}
	}
	for _, t := range m.txns {
		if t.finished() {
			continue
		}
		s.Transactions = append(s.Transactions, t.state())
		for _, e := range waitsFor(t) {
			s.Waits = append(s.Waits, schedule.WaitEdge{From: t.id, To: e.to.id, Over: e.label})
		}
	}
	m.steps[len(m.steps)-1].State = s
}

// lockQueue merges the locks on all copies of x.
func (m *manager) lockQueue(x *variable) trace.LockQueue {
	q := trace.LockQueue{Scope: txnproto.ScopeRow, Item: x.item()}
	for _, r := range x.replicas {
		for _, l := range r.locks {
			if held := (trace.LockRequest{Txn: l.holder.id, Mode: l.mode()}); !slices.Contains(q.Holders, held) {
				q.Holders = append(q.Holders, held)
			}
		}
	}
	for _, t := range m.queue {
		if t.wait.variable == x && t.wait.reason() == trace.LockConflict {
			q.Queue = append(q.Queue, trace.LockRequest{Txn: t.id, Mode: t.wait.want.mode()})
		}
	}
	return q
}

func (t *txn) state() trace.TxnState {
	s := trace.TxnState{Txn: t.id, Status: trace.StatusActive}
	if t.wait != nil {
		s.Status = trace.StatusBlocked
	}
	for i := 1; i <= numVariables; i++ {
		if t.reads[i] != nil {
			s.ReadSet = append(s.ReadSet, schedule.Item(variableName(i)))
		}
		if t.writes[i] != nil {
			s.WriteSet = append(s.WriteSet, schedule.Item(variableName(i)))
		}
	}
	return s
}
