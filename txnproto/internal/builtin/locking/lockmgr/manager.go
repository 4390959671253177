package lockmgr

import (
	"slices"

	"interleave/txnproto"
)

// Manager runs the lock acquisition of operations: it blocks an operation on a conflict, and resumes
// it when its request is granted. Set LockOperation and Policy before use.
type Manager struct {
	// LockOperation acquires the locks that t.Op still needs, and reports whether the operation may
	// execute. It must return false as soon as Lock does, and is called again after each wait.
	LockOperation func(t *Txn) bool
	Policy        Policy
	// StatementErrors are the reasons that fail only the operation: the transaction keeps its locks
	// and may continue. Any other reason aborts it.
	StatementErrors []txnproto.AbortReason
	// OnQueueScan is required with Table.Barging. It is called for each key whose queue was scanned
	// after a release, once the granted operations have resumed.
	OnQueueScan func(*Entry)

	Host      txnproto.Host
	Table     Table
	Keys      KeySpace
	Release   Release
	WaitsFor  WaitsFor
	Scheduler Scheduler

	current        *Txn // the transaction in Run, which gets its answer as the return value, not by Host.Resolve
	currentGranted bool
}

// New returns the lock manager of h's shard.
func New(h txnproto.Host) *Manager {
	m := &Manager{
		Host:  h,
		Table: Table{Work: &h.Stats().Work, entries: []*Entry{nil}},
		// Lock waits are numbered (Wait.Epoch) from the current time in nanoseconds. A leader uses less
		// than one number per nanosecond, so the numbers keep increasing across leader changes.
		Scheduler: Scheduler{host: h, epoch: uint64(h.Now())},
	}
	m.WaitsFor = WaitsFor{table: &m.Table}
	m.Keys = KeySpace{host: h, table: &m.Table}
	m.Release = Release{table: &m.Table, keys: &m.Keys}
	return m
}

// Lookup returns the state of tx, or nil if it has none here.
func (m *Manager) Lookup(tx *txnproto.Txn) *Txn {
	if txns := m.Table.Txns; tx.Slot < len(txns) && txns[tx.Slot].ID == tx.ID {
		return txns[tx.Slot]
	}
	return nil
}

// Txn returns the state of tx, and creates it if necessary.
func (m *Manager) Txn(tx *txnproto.Txn) *Txn {
	for tx.Slot >= len(m.Table.Txns) {
		m.Table.Txns = append(m.Table.Txns, newTxn(len(m.Table.Txns)))
	}
	t := m.Table.Txns[tx.Slot]
	if t.ID != tx.ID {
		t.begin(tx)
	}
	return t
}

// TryFastPath grants a plain read or update of a row if a thin lock suffices. Otherwise it returns false,
// and the caller must call Run. forUpdate is the mode of a read for update.
// REQUIRES: the protocol takes only row locks for these operations.
func (m *Manager) TryFastPath(t *Txn, op *txnproto.Op, forUpdate Mode) bool {
	switch {
	case t.failure != txnproto.NoReason || t.Tx.Save > 0 || op.Named != txnproto.NotNamed:
		return false
	case op.Kind == txnproto.Read && !op.SQL.Has(txnproto.Candidate): // a SKIP LOCKED search may need no lock
		return m.Table.acquireThin(t, op.Key, Lock{Row: S})
	case op.Kind == txnproto.ReadForUpdate && op.Strength == txnproto.ForAnyUpdate:
		return m.Table.acquireThin(t, op.Key, Lock{Row: forUpdate})
	case op.Kind == txnproto.Write:
		return m.Table.acquireThin(t, op.Key, Lock{Row: X}) && m.Keys.Present(op.Key) // an insert also locks a gap
	default:
		return false
	}
}

// Run acquires the locks for op, and returns the answer to Controller.Access.
func (m *Manager) Run(t *Txn, op *txnproto.Op) txnproto.Answer {
	t.Op, t.Cursor = op, op.Key
	if t.failure != txnproto.NoReason { // t continues after a statement error
		t.ensureColdState()
		t.failure, t.insertIntention = txnproto.NoReason, nil
	}
	m.current = t
	m.currentGranted = m.LockOperation(t)
	m.Settle() // may grant or fail the operation, for example by breaking a deadlock
	m.current = nil
	switch {
	case t.failure != txnproto.NoReason:
		return m.failureOf(t)
	case m.currentGranted:
		return txnproto.Granted
	default:
		return txnproto.Waiting
	}
}

// Lock requests l on k for t's operation. It returns true if the operation can proceed, and false if
// it is now waiting or has failed.
func (m *Manager) Lock(t *Txn, k txnproto.Key, l Lock) bool {
	if t.Tx.Save > 0 {
		t.RecordUndo(k, m.Table.Held(t, k), l)
	}
	r := m.Table.Acquire(t, k, l)
	return r == nil || m.ResolveConflict(r)
}

// RecoverLock locks row k for a prepared transaction after a leader change.
func (m *Manager) RecoverLock(t *Txn, k txnproto.Key, mode Mode) {
	if m.Table.Acquire(t, k, Lock{Row: mode}) != nil {
		panic("locking: two prepared transactions wrote one key: " + t.ID.String())
	}
}

// ResolveConflict decides what happens to r, which has just been enqueued: first by the operation's
// NOWAIT or SKIP LOCKED clause, then by the policy. It returns true if the operation proceeds without
// the lock, and false if it is now waiting or has failed.
func (m *Manager) ResolveConflict(r *Request) bool {
	op := r.Txn.Op
	switch op.Wait {
	case txnproto.WaitBlock:
	case txnproto.WaitNot:
		m.Reject(r, txnproto.CannotLock)
		return false
	case txnproto.WaitSkip:
		if op.Kind != txnproto.Scan { // a scan cannot skip single rows, so it waits
			op.Skip = true
			m.Table.cancel(r)
			return true
		}
	default:
		panic("locking: unknown wait mode")
	}
	if reason := m.Policy.OnConflict(r); reason != txnproto.NoReason {
		m.Reject(r, reason)
	} else {
		m.startWait(r)
	}
	return false
}

func (m *Manager) startWait(r *Request) {
	t := r.Txn
	t.Wait.Request, t.Wait.Epoch, t.Wait.Checked = r, m.Scheduler.NextEpoch(), false
	t.Wait.overtaken = 0
	stats, queued := m.Host.Stats(), r.Entry.QueueLen()
	stats.QueueCount++
	stats.QueueSum += uint64(queued)
	stats.QueueMax = max(stats.QueueMax, queued)
	key := r.Entry.Key
	if key == TableKey { // reports name the row that the operation accesses
		key = t.Op.Key
	}
	m.Host.Blocked(t.Tx, key, m.WaitsFor.BlockerIDs(r))
	if d, ok := m.Policy.Timeout(t.Op); ok {
		m.Scheduler.TimeoutAfter(t, d)
	}
	m.Policy.OnWait(t)
}

func (m *Manager) endWait(t *Txn) {
	t.Wait.Request = nil
	m.Scheduler.CancelTimers(t)
	m.Policy.OnWaitEnd(t)
}

// CancelWait withdraws t's waiting request, if it has one, without answering the operation.
func (m *Manager) CancelWait(t *Txn) {
	if t.HasWait() {
		r := t.Wait.Request
		m.endWait(t)
		m.Table.cancel(r)
	}
}

// Reject fails the operation of r, which has just been enqueued, instead of letting it wait.
func (m *Manager) Reject(r *Request, reason txnproto.AbortReason) {
	t := r.Txn
	m.Table.cancel(r)
	m.Abort(t, reason)
}

// Abort fails t's operation and ends its wait. Unless reason is one of StatementErrors, the host then
// aborts the transaction, which releases its locks.
func (m *Manager) Abort(t *Txn, reason txnproto.AbortReason) {
	t.failure = reason
	m.CancelWait(t)
	if t != m.current {
		m.Host.Resolve(t.Tx, m.failureOf(t))
	}
}

func (m *Manager) failureOf(t *Txn) txnproto.Answer {
	if slices.Contains(m.StatementErrors, t.failure) && !t.Preparing {
		return txnproto.Refuse(t.failure)
	}
	return txnproto.Abort(t.failure)
}

// Timer handles a timer of the Scheduler.
func (m *Manager) Timer(arg uint64) {
	m.Scheduler.fire(arg, m.Table.Txns, func(t *Txn) { m.Abort(t, txnproto.LockTimeout) })
	m.Settle()
}

// Settled reports whether Settle has nothing to do.
func (m *Manager) Settled() bool {
	return len(m.Table.granted)|len(m.Table.reblocked)|len(m.Table.scanned)|len(m.Scheduler.due) == 0
}

// Settle resumes the operations whose requests were granted, and runs the deadlock checks that are
// due. A resumed operation can wait again, and a check can abort a waiter and so unblock others, so
// it repeats until no work is left. Grants go first, so that a check does not see a finished wait.
func (m *Manager) Settle() {
	if m.Settled() {
		return
	}
	tab, s := &m.Table, &m.Scheduler
	for resumed, checked := 0, 0; ; {
		switch {
		case resumed < len(tab.granted):
			resumed++
			m.resume(tab.granted[resumed-1])
		case len(tab.scanned) > 0:
			for _, e := range tab.scanned {
				m.OnQueueScan(e)
			}
			tab.scanned = tab.scanned[:0]
		case len(tab.reblocked) > 0:
			last := len(tab.reblocked) - 1
			r := tab.reblocked[last]
			if tab.reblocked = tab.reblocked[:last]; r.Waiting() {
				m.Policy.OnNewBlocker(r.Txn)
			}
		case checked < len(s.due):
			checked++
			if t := s.due[checked-1]; t.Waiting() {
				t.Wait.Checked = true
				m.Policy.Check(t)
			}
		default:
			tab.granted, s.due = tab.granted[:0], s.due[:0]
			return
		}
	}
}

// resume continues t's operation after its request was granted.
func (m *Manager) resume(t *Txn) {
	m.endWait(t)
	switch {
	case !m.LockOperation(t):
	case t == m.current:
		m.currentGranted = true
	default:
		m.Host.Resolve(t.Tx, txnproto.Granted)
	}
}

// End frees t's slot, and calls Settle. REQUIRES: t's locks have been released.
func (m *Manager) End(t *Txn) {
	t.ID, t.Tx, t.Op = 0, nil, nil
	m.Settle()
}
