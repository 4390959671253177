package postgres

import (
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// The capacity of an 8 kB page: a B-tree leaf on an integer key, and a heap page of a table with four
// integer columns.
const (
	indexPageEntries = 407
	heapPageRows     = 185
)

// pageMap divides each relation into pages of adjacent keys. It splits lazily: when a reader needs the
// page of a key, that page is halved until it holds at most capacity keys. The cost therefore does not
// depend on the size of the relation. Pages never merge.
type pageMap struct {
	capacity int
	pages    keymap.Ordered[page] // by first key
}

type page struct {
	last   txnproto.Key
	target lockTarget
	room   int // the number of inserts after which the page is checked for overflow again
}

func relationOf(k txnproto.Key) (first, last txnproto.Key) {
	const mask = 1<<txnproto.RelationBits - 1
	return k &^ mask, k | mask
}

// at returns the page that holds k and that page's first key, without splitting an overfull page. It
// returns false if k's relation has no pages yet, because no reader has needed one.
func (m *pageMap) at(k txnproto.Key) (first txnproto.Key, p page, ok bool) {
	first, p, ok = m.pages.Floor(k)
	return first, p, ok && k <= p.last
}

// noteInsert counts a new key towards the size of its page.
func (m *pageMap) noteInsert(k txnproto.Key) {
	if first, p, ok := m.at(k); ok && p.room > 0 {
		p.room--
		m.pages.Set(first, p)
	}
}

// pageOf returns the page of k, after splitting it if it has overflowed.
func (m *pageMap) pageOf(store txnproto.Store, k txnproto.Key, locks *predicateLocks) page {
	const leastRoom = 16 // the minimum number of inserts between two overflow checks of a page
	for {
		first, p, ok := m.at(k)
		if ok && p.room > 0 {
			return p
		}
		if !ok {
			first, p.last = relationOf(k)
			p.target = locks.newPage(0)
		}
		if n := countKeys(store, first, p.last, m.capacity+1); n <= m.capacity {
			p.room = max(m.capacity-n, leastRoom)
		} else {
			lowest, _ := store.NextKey(first)
			middle := lowest + (highestKey(store, lowest, p.last)-lowest)/2
			right := page{last: p.last, target: locks.newPage(p.target)}
			m.pages.Set(middle+1, right)
			p.last, p.room = middle, 0
		}
		m.pages.Set(first, p)
	}
}

// countKeys counts the present keys from first to last, up to a limit.
func countKeys(s txnproto.Store, first, last txnproto.Key, limit int) (n int) {
	for k, ok := s.NextKey(first); ok && k <= last && n < limit; k, ok = s.NextKey(k + 1) {
		n++
	}
	return n
}

// highestKey returns the largest key in [present, last] that has a row. REQUIRES: the key present has a
// row.
func highestKey(s txnproto.Store, present, last txnproto.Key) txnproto.Key {
	for present < last {
		middle := last - (last-present)/2
		if k, ok := s.NextKey(middle); ok && k <= last {
			present = k
		} else {
			last = middle - 1
		}
	}
	return present
}
