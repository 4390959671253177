package lockmgr

import "interleave/txnproto"

// thinLock is the lock on a key that only one transaction has requested, as is true of most keys. It
// has no Entry or Request: the holder's slot and the modes are packed into a negative number, which
// Table.index stores in place of an entry's ID.
//
// Table.entry inflates a thin lock into an Entry with one holder, much as InnoDB makes an implicit lock
// explicit. The rules for conflicts and queues therefore deal only with entries.
type thinLock int32

const (
	modeBits = 3
	modeMask = 1<<modeBits - 1
)

func newThinLock(holder *Txn, l Lock) thinLock {
	return ^thinLock(holder.Slot<<(2*modeBits) | int32(l.Gap)<<modeBits | int32(l.Row))
}

func isThin(id int32) bool { return id < 0 }

func (l thinLock) slot() int32 { return int32(^l) >> (2 * modeBits) }
func (l thinLock) held() Lock {
	return Lock{Row: Mode(^l) & modeMask, Gap: Mode(^l) >> modeBits & modeMask}
}

// acquireThin grants l on k to t if k is unlocked or has a thin lock of t, and reports whether it did.
func (tab *Table) acquireThin(t *Txn, k txnproto.Key, l Lock) bool {
	id, want := tab.index.Ref(k), newThinLock(t, l)
	switch own := thinLock(*id); {
	case own == 0:
		t.Keys = append(t.Keys, k)
		tab.addSorted(k)
	case !isThin(*id) || own.slot() != t.Slot:
		return false
	case own == want || Covers(own.held(), l):
		return true
	default:
		want = newThinLock(t, JoinLocks(own.held(), l))
	}
	*id = int32(want)
	tab.Work.Checks++
	return true
}

// inflate replaces the thin lock on k by an equivalent entry.
func (tab *Table) inflate(k txnproto.Key, l thinLock) *Entry {
	e := tab.newEntry(k)
	e.addHolder(tab.newRequest(tab.Txns[l.slot()], e), l.held())
	return e
}
