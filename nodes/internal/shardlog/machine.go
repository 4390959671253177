package shardlog

import (
	"fmt"
	"slices"

	"interleave/internal/base/freelist"
	"interleave/nodes/storage"
	"interleave/txnproto"
)

// lastCommit is a client's newest committed request that wrote here: what a
// repeated question is answered from. A client has one attempt in progress at a time,
// so one entry a client is enough.
type lastCommit struct {
	request txnproto.RequestID
	txn     txnproto.TxnID
}

// Machine is a shard's replicated state at one replica: the rows and what
// atomic commit must remember. It implements nodes.StateMachine.
//
// Invariant: it depends on the entries applied and on nothing else, unless InstallUnlogged is used.
type Machine struct {
	Store    *storage.Store
	index    uint64            // applied up to
	deferred *deferredSnapshot // the newest, or nil

	Prepared TxnTable[Record] // of EntryPrepare
	Decided  TxnTable[Record] // of EntryCommit and EntryCommitAll with participants
	Kept     TxnTable[Record] // of EntryKeep
	// Ahead holds the commits that the leader has applied before their entries are durable; see RunAhead.
	Ahead       TxnTable[Record]
	ran         uint64 // number of those so far
	freeRecords []*Record

	last []lastCommit // by client
	// carried is, by client, the newest commit whose writes an EntryInstall has brought. A
	// client's commits come to a shard in order: see deferBehindOlder in package host.
	carried []txnproto.TxnID
	journal journal
	closed  txnproto.Timestamp // the highest of an EntryClose
}

// NewMachine returns the state machine of an empty log over s.
func NewMachine(s *storage.Store) *Machine {
	return &Machine{
		Store: s,
	}
}

// Apply applies the entry at index and fills in the versions of what it
// installs; for an EntryFinish that commits, e.Puts becomes what was prepared.
func (m *Machine) Apply(index uint64, e *Entry) {
	if index <= m.index {
		panic(fmt.Sprintf("nodes: shard %v applies entry %d after %d", storage.Shard(m.Store), index, m.index))
	}
	m.index = index
	for _, t := range e.Forget {
		m.free(m.Decided.Remove(t))
		m.free(m.Prepared.Remove(t))
		m.free(m.Kept.Remove(t))
	}
	if len(e.Data) > 0 {
		m.journal.apply(e)
	}
	switch e.Kind {
	case EntryNoop, EntryBatch:
	case EntryClose:
		m.closed = max(m.closed, e.CommitTS)
	case EntryCommit, EntryCommitAll:
		m.commit(e)
	case EntryKeep:
		m.keep(&m.Kept, e, e.Puts)
	case EntryPrepare:
		m.stage(e)
		for i := range e.Puts {
			storage.Prefetch(m.Store, e.Puts[i].Key) // for the EntryFinish
		}
	case EntryFinish, EntryInstall, EntryRan:
		r := m.Ahead.Remove(e.Txn)
		if r == nil {
			r = m.finish(e)
		}
		m.release(r, e)
		m.collect(e)
	default:
		panic("nodes: unknown entry kind")
	}
}

// Closed returns the closed timestamp: the store has every version up to it that will ever exist. No
// commit has timestamp 1.
func (m *Machine) Closed() txnproto.Timestamp { return max(m.closed, 1) }

// stage keeps an EntryPrepare.
func (m *Machine) stage(e *Entry) {
	if !e.Extends {
		m.keep(&m.Prepared, e, e.Puts)
		return
	}
	earlier, r := m.Prepared.Get(e.Txn), m.keep(&m.Prepared, e, e.Puts)
	if earlier == nil {
		return
	}
	for _, p := range earlier.Puts {
		if !slices.ContainsFunc(e.Puts, func(q txnproto.Put) bool { return q.Key == p.Key }) {
			r.Puts = append(r.Puts, p)
		}
	}
	m.free(earlier)
}

// commit applies a coordinator's decision. Its writes are in e, unless it has prepared them.
func (m *Machine) commit(e *Entry) {
	if _, violated := m.Violation(e.Guards); violated {
		e.Outcome, e.Puts = txnproto.Aborted, e.Puts[:0]
		return
	}
	if r := m.Prepared.Remove(e.Txn); r != nil {
		m.release(r, e)
	}
	m.install(e.Puts, e)
	m.collect(e)
	m.setLast(e.Client, lastCommit{e.Request, e.Txn})
	if len(e.Participants) > 0 {
		m.keep(&m.Decided, e, nil)
	}
}

// RunAhead applies e, a participant's commit, at the leader before it is durable. That is safe: the
// decision is in the coordinator's log, and the entries of transactions that depend on it follow e.
func (m *Machine) RunAhead(e *Entry) {
	r := m.finish(e)
	m.ran++
	r.set(e, m.ran)
	m.Ahead.Put(e.Txn, r)
}

// InstallUnlogged commits rows that the shard has derived from logged inputs, and fills in their versions. The other
// replicas of this log do not get them.
func (m *Machine) InstallUnlogged(tx *txnproto.Info, puts []txnproto.Put) {
	m.install(puts, &Entry{TS: tx.TS})
}

// finish ends a participant's branch, and returns a record, in no table, whose Puts are what it has
// installed.
func (m *Machine) finish(e *Entry) *Record {
	switch e.Kind {
	case EntryFinish:
		e.Puts = e.Puts[:0]                          // every replica has them
		if r := m.Prepared.Remove(e.Txn); r != nil { // otherwise e is a duplicate
			if e.Outcome == txnproto.Committed {
				m.install(r.Puts, e)
			} else {
				r.Puts = r.Puts[:0]
			}
			return r
		}
	case EntryInstall:
		m.carry(e)
	case EntryRan:
		m.install(e.Puts, e)
	default:
		panic("nodes: not the entry of a participant's commit")
	}
	r := freelist.Record(&m.freeRecords)
	r.Puts = append(r.Puts[:0], e.Puts...)
	return r
}

// install makes puts committed rows, with the versions that e's protocol numbers them by.
func (m *Machine) install(puts []txnproto.Put, e *Entry) {
	if m.deferred != nil {
		m.deferred.undo.Save(puts)
	}
	var v txnproto.Version
	switch storage.Versioning(m.Store) {
	case txnproto.VersionLatest:
	case txnproto.VersionByCommit:
		v = txnproto.Version(e.CommitTS)
	case txnproto.VersionByBegin, txnproto.VersionByAge:
		v = txnproto.Version(e.TS)
	case txnproto.VersionByExposure:
		for i := range puts {
			m.Store.Install(&puts[i], puts[i].Version)
		}
		return
	default:
		panic("nodes: unknown versioning")
	}
	for i := range puts {
		puts[i].Version = m.Store.Install(&puts[i], v)
	}
}

// collect lets go of versions that nobody will read any more, as e says.
func (m *Machine) collect(e *Entry) {
	if storage.Versioning(m.Store).KeepsOld() {
		m.Store.Collect(txnproto.Version(e.Watermark))
	}
}

func (m *Machine) setLast(c txnproto.ClientID, l lastCommit) {
	if last := freelist.At(&m.last, int(c)); l.txn > last.txn { // a commit that was acknowledged before it was logged may come late
		*last = l
	}
}

// InDoubt returns the prepared branches in log order.
func (m *Machine) InDoubt() []*Record { return inOrder(&m.Prepared) }

// RanAhead returns the commits that are applied but not durable, in the order of their application.
func (m *Machine) RanAhead() []*Record { return inOrder(&m.Ahead) }

// Committed reports whether the log holds the decision to commit txn of request.
func (m *Machine) Committed(client txnproto.ClientID, request txnproto.RequestID, txn txnproto.TxnID) bool {
	if m.Decided.Get(txn) != nil {
		return true
	}
	return int(client) < len(m.last) && m.last[client] == lastCommit{request, txn}
}

// Differs says in words how m and o differ, or "".
func (m *Machine) Differs(o *Machine) string {
	if k, ok := storage.Differs(m.Store, o.Store); ok {
		return fmt.Sprintf("key %d is %+v and %+v", k, m.Store.Get(k), o.Store.Get(k))
	}
	a, b := m.appendProtocolState(nil), o.appendProtocolState(nil)
	if string(a) != string(b) {
		return fmt.Sprintf("commit records: %d and %d prepared transactions, %d and %d decisions, %d and %d others",
			m.Prepared.Len(), o.Prepared.Len(), m.Decided.Len(), o.Decided.Len(), m.Kept.Len(), o.Kept.Len())
	}
	return ""
}
