package bamboo

import (
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

type mode uint8

const (
	shared mode = iota
	exclusive
)

// lock is one transaction's lock on one key. An upgrade adds an exclusive lock beside the shared one.
type lock struct {
	txn   *txn
	entry *entry
	mode  mode

	granted   bool
	retired   bool
	dependent bool         // counted in the commit semaphore of txn
	write     txnproto.Put // the uncommitted write that later holders read; zero if there is none
}

func (l *lock) conflicts(other *lock) bool {
	return l.txn != other.txn && (l.mode == exclusive || other.mode == exclusive)
}

func (l *lock) exposed() bool { return l.write.Version != 0 }

// predecessors returns the locks before l in serialization order. REQUIRES: l is granted.
func (l *lock) predecessors() []*lock { return l.entry.holders[:slices.Index(l.entry.holders, l)] }

// successors returns the locks after l in serialization order.
func (l *lock) successors() []*lock { return l.entry.holders[len(l.predecessors())+1:] }

// entry is the lock entry of one key, whether or not its row exists.
type entry struct {
	key     txnproto.Key
	holders []*lock // the retired locks followed by the owner, in serialization order
	waiters []*lock // oldest first
}

// heldBy returns a granted lock of t that is at least as strong as mode, or nil.
func (e *entry) heldBy(t *txn, mode mode) *lock {
	for _, l := range e.holders {
		if l.txn == t && l.mode >= mode {
			return l
		}
	}
	return nil
}

func (e *entry) addWaiter(l *lock) {
	at := len(e.waiters)
	for at > 0 && l.txn.olderThan(e.waiters[at-1].txn) {
		at--
	}
	e.waiters = slices.Insert(e.waiters, at, l)
}

// rangeLock is a scan's shared lock on the keys from lo up to but not including hi.
type rangeLock struct {
	txn    *txn
	lo, hi txnproto.Key
}

// lockTable has an entry for each key with a holder or waiter.
type lockTable struct {
	entries keymap.Ordered[*entry]
	ranges  []rangeLock

	freeEntries []*entry
	freeLocks   []*lock
}

// find returns the entry of k, or nil.
func (lt *lockTable) find(k txnproto.Key) *entry {
	e, _ := lt.entries.Get(k)
	return e
}

// next returns the first entry at or after k, or nil.
func (lt *lockTable) next(k txnproto.Key) *entry {
	_, e, _ := lt.entries.Ceil(k)
	return e
}

// entry returns the entry of k. A new one inherits a retired shared lock from every range lock on k.
func (lt *lockTable) entry(k txnproto.Key, stats *txnproto.ControlStats) *entry {
	if e := lt.find(k); e != nil {
		return e
	}
	e := reuse(&lt.freeEntries)
	e.key = k
	lt.entries.Set(k, e)
	stats.Steps += uint64(len(lt.ranges))
	for _, r := range lt.ranges {
		if r.lo <= k && k < r.hi && e.heldBy(r.txn, shared) == nil {
			l := lt.newLock(r.txn, e, shared)
			l.granted, l.retired = true, true
			e.holders = append(e.holders, l)
		}
	}
	return e
}

func (lt *lockTable) dropIfUnused(e *entry) {
	if len(e.holders)+len(e.waiters) == 0 {
		lt.entries.Delete(e.key)
		lt.freeEntries = append(lt.freeEntries, e)
	}
}

// newLock returns a lock of t that is in neither list of e yet.
func (lt *lockTable) newLock(t *txn, e *entry, mode mode) *lock {
	l := reuse(&lt.freeLocks)
	*l = lock{txn: t, entry: e, mode: mode}
	t.locks = append(t.locks, l)
	return l
}

// remove takes l out of its entry.
func (lt *lockTable) remove(l *lock) {
	list := &l.entry.waiters
	if l.granted {
		list = &l.entry.holders
	}
	at := slices.Index(*list, l)
	*list = slices.Delete(*list, at, at+1)
	lt.freeLocks = append(lt.freeLocks, l)
}

// addRange takes a shared lock on the keys of a range that have no entry. The scan must lock the others
// one by one.
func (lt *lockTable) addRange(t *txn, lo, hi txnproto.Key) {
	t.scanned = true
	lt.ranges = append(lt.ranges, rangeLock{t, lo, hi})
}

func (lt *lockTable) removeRanges(t *txn) {
	if t.scanned {
		lt.ranges = slices.DeleteFunc(lt.ranges, func(r rangeLock) bool { return r.txn == t })
	}
}

// reuse returns an object from a free list, or a new one.
func reuse[T any](free *[]*T) *T {
	n := len(*free)
	if n == 0 {
		return new(T)
	}
	x := (*free)[n-1]
	*free = (*free)[:n-1]
	return x
}
