package timestamp

import (
	"iter"

	"interleave/internal/base/freelist"
	"interleave/txnproto"
	"interleave/txnproto/keymap"
)

// items is the timestamp table of the single-version protocols: R-ts, W-ts and the prewrites
// of every key accessed. Entries are never evicted, and take about 40 bytes each.
type items struct {
	index keymap.Map // key → itemID
	all   []item     // by itemID

	prewrites []prewrite // by prewriteID
	free      []prewriteID
	byTxn     []prewriteID // by Txn.Slot: the transaction's latest prewrite

	// absent holds the keys that have a W-ts or a prewrite but may have no row in the store:
	// deleted rows, and uncommitted inserts and deletes. A scan must check them too.
	absent keymap.Ordered[struct{}]
}

// Indexes into items.all and items.prewrites; 0 is none.
type (
	itemID     int32
	prewriteID int32
)

type item struct {
	rts          txnproto.Timestamp // R-ts: the highest timestamp of a reader
	committedWTS txnproto.Timestamp // the highest timestamp of a committed writer
	youngest     prewriteID         // the head of its list of prewrites, which is in descending timestamp order
	prepared     prewriteID         // the youngest of them that is prepared
}

// prewrite is an accepted write whose transaction has not finished.
type prewrite struct {
	tx       *txnproto.Txn
	ts       txnproto.Timestamp // tx.TS
	key      txnproto.Key
	item     itemID
	prepared bool       // tx has prepared, so the write may be installed at any time
	older    prewriteID // the item's next prewrite
	younger  prewriteID // the item's previous prewrite
	sibling  prewriteID // the transaction's previous prewrite
}

func newItems() items { return items{all: make([]item, 1), prewrites: make([]prewrite, 1)} }

func (s *items) at(x itemID) *item { return &s.all[x] }

// find returns the item of k, or 0.
func (s *items) find(k txnproto.Key) itemID { return itemID(s.index.Get(k)) }

// ensure returns the item of k, creating it if necessary.
func (s *items) ensure(k txnproto.Key) itemID {
	ref := s.index.Ref(k)
	if *ref == 0 {
		*ref = int32(len(s.all))
		s.all = append(s.all, item{})
	}
	return itemID(*ref)
}

// preparedWTS returns the highest timestamp of a committed or prepared writer of x.
func (s *items) preparedWTS(x itemID) txnproto.Timestamp {
	it := s.at(x)
	return max(it.committedWTS, s.prewrites[it.prepared].ts)
}

// youngestPrewriter returns the youngest transaction with a prewrite of x, or nil.
func (s *items) youngestPrewriter(x itemID) *txnproto.Txn { return s.prewrites[s.at(x).youngest].tx }

// olderPrewriter returns the youngest transaction below ts with a prewrite of x, or nil. It ignores
// a prewrite that is already obsolete under the Thomas write rule.
func (s *items) olderPrewriter(x itemID, ts txnproto.Timestamp) *txnproto.Txn {
	_, p := s.seek(x, ts-1)
	return s.writerOf(p)
}

// writerOf returns the transaction of p, or nil if p is 0 or obsolete.
func (s *items) writerOf(p prewriteID) *txnproto.Txn {
	if p == 0 || s.prewrites[p].ts < s.at(s.prewrites[p].item).committedWTS {
		return nil
	}
	return s.prewrites[p].tx
}

// hasPrewrite reports whether the transaction with timestamp ts has a prewrite of x.
func (s *items) hasPrewrite(x itemID, ts txnproto.Timestamp) bool {
	_, p := s.seek(x, ts)
	return p != 0 && s.prewrites[p].ts == ts
}

// seek returns the first prewrite of x with a timestamp of at most ts, and the one before it.
func (s *items) seek(x itemID, ts txnproto.Timestamp) (younger, p prewriteID) {
	p = s.at(x).youngest
	for p != 0 && s.prewrites[p].ts > ts {
		younger, p = p, s.prewrites[p].older
	}
	return younger, p
}

// link makes two prewrites neighbours in the list of x. 0 stands for an end of the list.
func (s *items) link(x itemID, younger, older prewriteID) {
	if younger != 0 {
		s.prewrites[younger].older = older
	} else {
		s.at(x).youngest = older
	}
	if older != 0 {
		s.prewrites[older].younger = younger
	}
}

// prewritesOf yields tx's prewrites, latest first.
func (s *items) prewritesOf(tx *txnproto.Txn) iter.Seq[*prewrite] {
	return func(yield func(*prewrite) bool) {
		for p := *txnproto.BySlot(&s.byTxn, tx); p != 0 && yield(&s.prewrites[p]); {
			p = s.prewrites[p].sibling
		}
	}
}

// addPrewrite buffers tx's prewrite of x, whose key is k.
func (s *items) addPrewrite(x itemID, tx *txnproto.Txn, k txnproto.Key, deletes bool, store txnproto.Store) {
	p := freelist.Index(&s.prewrites, &s.free)
	latest := txnproto.BySlot(&s.byTxn, tx)
	s.prewrites[p] = prewrite{tx: tx, ts: tx.TS, key: k, item: x, sibling: *latest}
	*latest = p
	younger, older := s.seek(x, tx.TS)
	s.link(x, younger, p)
	s.link(x, p, older)
	if deletes || !store.Get(k).Exists {
		s.markAbsent(k)
	}
}

func (s *items) setPrepared(tx *txnproto.Txn) {
	for id := *txnproto.BySlot(&s.byTxn, tx); id != 0; id = s.prewrites[id].sibling {
		p := &s.prewrites[id]
		p.prepared = true
		if it := s.at(p.item); p.ts > s.prewrites[it.prepared].ts {
			it.prepared = id
		}
	}
}

// removePrewrites removes all of tx's prewrites.
func (s *items) removePrewrites(tx *txnproto.Txn, store txnproto.Store) {
	for link := txnproto.BySlot(&s.byTxn, tx); *link != 0; {
		*link = s.remove(*link, store)
	}
}

// removeUndone removes the prewrites of keys that are no longer in tx's write set, and reports
// whether there were any.
func (s *items) removeUndone(tx *txnproto.Txn, store txnproto.Store) bool {
	removed := false
	for link := txnproto.BySlot(&s.byTxn, tx); *link != 0; {
		if p := &s.prewrites[*link]; tx.Put(p.key) != nil {
			link = &p.sibling
		} else {
			*link, removed = s.remove(*link, store), true
		}
	}
	return removed
}

// remove unlinks a prewrite from its item, and returns the same transaction's previous prewrite.
func (s *items) remove(id prewriteID, store txnproto.Store) prewriteID {
	p := &s.prewrites[id]
	it := s.at(p.item)
	s.link(p.item, p.younger, p.older)
	p.prepared = false
	for it.prepared != 0 && !s.prewrites[it.prepared].prepared {
		it.prepared = s.prewrites[it.prepared].older
	}
	s.free = append(s.free, id)
	// With no prewrite left, the key stays in absent only if its row was deleted.
	if s.absent.Len() > 0 && it.youngest == 0 && (it.committedWTS == 0 || store.Get(p.key).Exists) {
		s.absent.Delete(p.key)
	}
	return p.sibling
}

func (s *items) markAbsent(k txnproto.Key) { s.absent.Set(k, struct{}{}) }

// nextKey returns the lowest key at or above k that a scan must check.
func (s *items) nextKey(k txnproto.Key, store txnproto.Store) (txnproto.Key, bool) {
	next, ok := store.NextKey(k)
	if absent, _, found := s.absent.Ceil(k); found && (!ok || absent < next) {
		return absent, true
	}
	return next, ok
}

// purge lets scans skip a deleted row once no open transaction is older than its delete.
func (s *items) purge(x itemID, k txnproto.Key, clock txnproto.Clock) {
	if it := s.at(x); it.youngest == 0 && it.committedWTS < clock.OldestTS() {
		s.absent.Delete(k)
	}
}
