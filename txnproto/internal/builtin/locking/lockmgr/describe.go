package lockmgr

import (
	"cmp"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/engine/lockstate"
)

// Entries returns the entries of the locked keys, in no particular order. A thin lock stays thin, and is
// represented by a temporary entry.
func (tab *Table) Entries() (entries []*Entry) {
	tab.index.Each(func(k txnproto.Key, id int32) {
		if !isThin(id) {
			entries = append(entries, tab.entries[id])
			return
		}
		e, l := &Entry{Key: k}, thinLock(id)
		e.addHolder(&Request{Txn: tab.Txns[l.slot()], Entry: e}, l.held())
		entries = append(entries, e)
	})
	return entries
}

// Locks lists the holders and then the waiters of each key, in key order. A gap is listed under the key at its
// upper end.
func (tab *Table) Locks() (locks []txnproto.LockState) {
	entries := tab.Entries()
	slices.SortFunc(entries, func(a, b *Entry) int { return cmp.Compare(a.Key, b.Key) })
	for _, e := range entries {
		for r := range e.Holders() {
			locks = append(locks, StateOf(r.Held, e.Key, r.Txn.ID, false))
		}
		for r := range e.Waiters() {
			locks = append(locks, StateOf(r.Want, e.Key, r.Txn.ID, true))
		}
	}
	return locks
}

// Describe formats the table, one line per key.
func (tab *Table) Describe(n *txnproto.Names) string { return lockstate.Format(n, tab.Locks()) }

// StateOf returns l as an entry of the lock on k.
func StateOf(l Lock, k txnproto.Key, txn txnproto.TxnID, waiting bool) txnproto.LockState {
	s := txnproto.LockState{Scope: txnproto.ScopeRow, Key: k, Txn: txn, Waiting: waiting}
	switch k {
	case Supremum:
		s.Scope = txnproto.ScopeEnd
	case TableKey:
		s.Scope = txnproto.ScopeTable
	}
	if l.Row != None || l.Gap == None {
		s.Mode = l.Row.String()
	}
	if l.Gap != None {
		s.Gap = l.Gap.String()
	}
	return s
}
