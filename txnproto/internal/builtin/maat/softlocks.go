package maat

import (
	"iter"
	"slices"

	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// span is the key range [lo, hi) of a scan, or a single row.
type span struct{ lo, hi txnproto.Key }

func rowSpan(k txnproto.Key) span { return span{k, k + 1} }

func spanOf(op *txnproto.Op) span {
	if op.Kind == txnproto.Scan {
		return span{op.Key, op.End}
	}
	return rowSpan(op.Key)
}

func (s span) isRow() bool { return s.hi == s.lo+1 }

// softLocks records the uncommitted readers and writers of each row.
type softLocks struct {
	work  *txnproto.Work
	rows  keymap.Ordered[*rowLocks] // only those with a lock
	scans []scanLock
	free  []*rowLocks
}

type rowLocks struct {
	readers []*txn
	writers []writeLock
}

type writeLock struct {
	holder  *txn
	version txnproto.Version // the version that the write will install; 0 before validation
}

// scanLock is a soft read lock on all keys of a range, present or not.
type scanLock struct {
	holder *txn
	span
}

// row returns the soft locks of k, and creates the entry if necessary.
func (l *softLocks) row(k txnproto.Key) *rowLocks {
	r, ok := l.rows.Get(k)
	if ok {
		return r
	}
	if n := len(l.free); n > 0 {
		r, l.free = l.free[n-1], l.free[:n-1]
	} else {
		r = new(rowLocks)
	}
	l.rows.Set(k, r)
	return r
}

func (r *rowLocks) indexOfWriter(t *txn) int {
	return slices.IndexFunc(r.writers, func(w writeLock) bool { return w.holder == t })
}

func (l *softLocks) lockRead(t *txn, s span) {
	if !s.isRow() {
		l.scans, t.reads = append(l.scans, scanLock{t, s}), append(t.reads, s)
	} else if r := l.row(s.lo); !slices.Contains(r.readers, t) {
		r.readers, t.reads = append(r.readers, t), append(t.reads, s)
	}
}

func (l *softLocks) lockWrite(t *txn, k txnproto.Key) {
	if r := l.row(k); r.indexOfWriter(t) < 0 {
		r.writers, t.writes = append(r.writers, writeLock{holder: t}), append(t.writes, k)
	}
}

// unlockUndoneWrites releases the locks of writes that violated a constraint, or were rolled back
// to a savepoint.
func (l *softLocks) unlockUndoneWrites(t *txn) {
	t.writes = slices.DeleteFunc(t.writes, func(k txnproto.Key) bool {
		undone := t.tx.Put(k) == nil
		if undone {
			l.unlockWrite(t, k)
		}
		return undone
	})
}

func (l *softLocks) unlockAll(t *txn) {
	for _, s := range t.reads {
		l.unlockRead(t, s)
	}
	for _, k := range t.writes {
		l.unlockWrite(t, k)
	}
	t.reads, t.writes = t.reads[:0], t.writes[:0]
}

func (l *softLocks) unlockRead(t *txn, s span) {
	if !s.isRow() {
		l.scans = without(l.scans, slices.Index(l.scans, scanLock{t, s}))
		return
	}
	r := l.row(s.lo)
	r.readers = without(r.readers, slices.Index(r.readers, t))
	l.freeIfUnlocked(s.lo, r)
}

func (l *softLocks) unlockWrite(t *txn, k txnproto.Key) {
	r := l.row(k)
	r.writers = without(r.writers, r.indexOfWriter(t))
	l.freeIfUnlocked(k, r)
}

func without[T any](list []T, i int) []T { return slices.Delete(list, i, i+1) }

func (l *softLocks) freeIfUnlocked(k txnproto.Key, r *rowLocks) {
	if len(r.readers)+len(r.writers) == 0 {
		l.rows.Delete(k)
		l.free = append(l.free, r)
	}
}

// readers yields the holders of a soft read lock that covers k, other than self.
func (l *softLocks) readers(k txnproto.Key, self *txn) iter.Seq[*txn] {
	return func(yield func(*txn) bool) {
		var holders []*txn
		if r, ok := l.rows.Get(k); ok {
			holders = r.readers
		}
		l.work.Steps += uint64(len(holders) + len(l.scans))
		for _, u := range holders {
			if u != self && !yield(u) {
				return
			}
		}
		for _, s := range l.scans {
			if s.holder != self && s.lo <= k && k < s.hi && !yield(s.holder) {
				return
			}
		}
	}
}

// writers yields the soft write locks in s, other than those of self.
func (l *softLocks) writers(s span, self *txn) iter.Seq2[txnproto.Key, *txn] {
	return func(yield func(txnproto.Key, *txn) bool) {
		for k, r := range l.rows.Range(s.lo, s.hi) {
			l.work.Steps += uint64(len(r.writers))
			for _, w := range r.writers {
				if w.holder != self && !yield(k, w.holder) {
					return
				}
			}
		}
	}
}

// expectVersions notes the version that each write of t, which has just validated, will create.
func (l *softLocks) expectVersions(t *txn, store txnproto.Store) {
	for _, k := range t.writes {
		r, newest := l.row(k), store.Get(k).Version
		for _, w := range r.writers {
			newest = max(newest, w.version)
		}
		r.writers[r.indexOfWriter(t)].version = newest + 1
	}
}

// installedWriter returns a transaction whose write in s is already in the store, and that row, or
// nil. The log can apply several commits before the controller learns their timestamps.
func (l *softLocks) installedWriter(s span, store txnproto.Store) (*txn, txnproto.Key) {
	for k, r := range l.rows.Range(s.lo, s.hi) {
		for _, w := range r.writers {
			if w.version != 0 && w.version <= store.Get(k).Version {
				return w.holder, k
			}
		}
	}
	return nil, 0
}
