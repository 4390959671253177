package repcrec

import "slices"

// A Snapshot is the state of the transaction manager after a step.
type Snapshot struct {
	// Availability has a line for the sites that are down, and for each group of unreadable copies.
	Availability []string
	Locks        []Lock // by variable, with the holders before the waiters
	Transactions []TxnState
}

// A Lock is held or requested on a variable, at any of its sites.
type Lock struct {
	Variable, Txn      string
	Exclusive, Waiting bool
}

// A TxnState is the state of a transaction that has not finished.
type TxnState struct {
	Txn           string
	Reads, Writes []string
	// WaitsOn is the variable for which it waits, if any. It has no Blockers if it waits for a site.
	WaitsOn  string
	Blockers []string
}

// takeSnapshot records the current state in the last step.
func (m *manager) takeSnapshot() {
	if !m.keepsSnapshots {
		return
	}
	s := &Snapshot{Availability: m.availability()}
	for _, x := range m.db.variables {
		s.Locks = append(s.Locks, m.locksOn(x)...)
	}
	for _, t := range m.txns {
		if !t.finished() {
			s.Transactions = append(s.Transactions, t.state())
		}
	}
	m.steps[len(m.steps)-1].Snapshot = s
}

func (m *manager) locksOn(x *variable) (locks []Lock) {
	for _, r := range x.replicas {
		for _, l := range r.locks {
			if held := (Lock{Variable: x.String(), Txn: l.holder.name, Exclusive: l.exclusive}); !slices.Contains(locks, held) {
				locks = append(locks, held)
			}
		}
	}
	for _, t := range m.queue {
		if t.wait.variable == x && t.wait.reason() == LockConflict {
			locks = append(locks, Lock{Variable: x.String(), Txn: t.name, Exclusive: t.wait.want.exclusive, Waiting: true})
		}
	}
	return locks
}

func (t *txn) state() TxnState {
	s := TxnState{Txn: t.name}
	for i := 1; i <= numVariables; i++ {
		if t.reads[i] != nil {
			s.Reads = append(s.Reads, variableName(i))
		}
		if t.writes[i] != nil {
			s.Writes = append(s.Writes, variableName(i))
		}
	}
	if t.wait != nil {
		s.WaitsOn, s.Blockers = variableName(t.pending[0].variable), txnNames(t.wait.blockers())
	}
	return s
}
