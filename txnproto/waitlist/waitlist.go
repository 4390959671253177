// Package waitlist lets transactions wait for the end of others. It serves protocols
// whose waits are all of that kind, and whose order of waits excludes deadlocks, as when
// only older transactions wait for younger ones. A protocol makes one list for each of
// its controllers, and with it waits in three calls:
//
//	func (c *controller) Access(tx *txnproto.Txn, op *txnproto.Op) txnproto.Answer {
//		if holder := c.inTheWay(tx, op); holder != nil {
//			return c.waits.Wait(tx, op, holder, op.Key)
//		}
//		…
//		return txnproto.Granted
//	}
//
//	func (c *controller) Finish(tx *txnproto.Txn, _ txnproto.Outcome) {
//		… // let go of what tx holds
//		for _, w := range c.waits.Release(tx) {
//			if v := c.Access(w.Tx, w.Op); !v.IsWaiting() {
//				c.host.Resolve(w.Tx, v)
//			}
//		}
//	}
//
// The third call, Leave, is for waits that end before that, for instance by a timer.
//
// The list tells the host who waits for whom (Host.Blocked), and counts the lengths of
// the queues for the report (Host.Stats).
package waitlist

import (
	"fmt"

	"interleave/txnproto"
)

// List holds the waits at one shard. Its memory is proportional to the transactions that
// were open there at one time.
type List struct {
	host     txnproto.Host
	places   []place // by Txn.Slot
	waiting  int
	released []Waiter
	holder   [1]txnproto.TxnID // for Blocked, here so that it costs no allocation
}

// Waiter is a transaction that waits, and the operation with which it does: nil when it
// has asked to commit.
type Waiter struct {
	Tx *txnproto.Txn
	Op *txnproto.Op
}

// place is what the list knows of one transaction. Other transactions are named by their
// slot+1, so that 0 is nobody.
type place struct {
	Waiter               // Tx is nil while it does not wait
	holder         int32 // for whose end it waits
	earlier, later int32 // its neighbours among those who wait for the same one

	first, last int32 // who waits for its own end, in order of arrival
	length      int
}

// New makes the list of the controller that h is the host of.
func New(h txnproto.Host) List { return List{host: h} }

// Wait makes tx wait with op, or to commit when op is nil, until holder releases. They are
// in conflict over key. It returns txnproto.Waiting, the answer for the host.
func (l *List) Wait(tx *txnproto.Txn, op *txnproto.Op, holder *txnproto.Txn, key txnproto.Key) txnproto.Answer {
	for max(tx.Slot, holder.Slot) >= len(l.places) {
		l.places = append(l.places, place{})
	}
	w, h := &l.places[tx.Slot], &l.places[holder.Slot]
	if w.Tx != nil || w == h {
		panic(fmt.Sprintf("waitlist: %v at %v: %v cannot wait for %v: it is already waiting, or would wait for itself",
			l.host.Shard(), l.host.Now(), tx.ID, holder.ID))
	}
	w.Waiter, w.holder = Waiter{tx, op}, int32(holder.Slot)+1
	w.earlier, w.later = h.last, 0
	if h.last != 0 {
		l.places[h.last-1].later = int32(tx.Slot) + 1
	} else {
		h.first = int32(tx.Slot) + 1
	}
	h.last = int32(tx.Slot) + 1
	h.length++
	l.waiting++

	s := l.host.Stats()
	s.QueueCount++
	s.QueueSum += uint64(h.length)
	s.QueueMax = max(s.QueueMax, h.length)
	l.holder[0] = holder.ID
	l.host.Blocked(tx, key, l.holder[:])
	return txnproto.Waiting
}

// Leave ends the wait of tx although the one that it waits for goes on. It reports
// whether tx was waiting.
func (l *List) Leave(tx *txnproto.Txn) bool {
	if l.waiting == 0 || tx.Slot >= len(l.places) || l.places[tx.Slot].Tx == nil {
		return false
	}
	w := &l.places[tx.Slot]
	h := &l.places[w.holder-1]
	if w.earlier != 0 {
		l.places[w.earlier-1].later = w.later
	} else {
		h.first = w.later
	}
	if w.later != 0 {
		l.places[w.later-1].earlier = w.earlier
	} else {
		h.last = w.earlier
	}
	h.length--
	l.waiting--
	w.Waiter = Waiter{}
	return true
}

// Release ends the waits for tx, which has ended or has let go of something before its
// end, and returns who waited, in order of arrival: they are to be asked again. If tx was
// waiting itself, it does so no more. The slice is valid until the next Release.
func (l *List) Release(tx *txnproto.Txn) []Waiter {
	l.Leave(tx)
	if l.waiting == 0 || tx.Slot >= len(l.places) {
		return nil
	}
	h := &l.places[tx.Slot]
	l.released = l.released[:0]
	for s := h.first; s != 0; s = l.places[s-1].later {
		w := &l.places[s-1]
		l.released = append(l.released, w.Waiter)
		w.Waiter = Waiter{}
	}
	l.waiting -= h.length
	h.first, h.last, h.length = 0, 0, 0
	return l.released
}
