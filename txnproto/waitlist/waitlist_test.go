package waitlist

import (
	"fmt"
	"strings"
	"testing"

	"interleave/internal/kernel/event"
	"interleave/txnproto"
)

// host notes who is said to wait for whom.
type host struct {
	txnproto.Host
	stats   txnproto.ControlStats
	blocked []string
}

func (h *host) Shard() txnproto.ShardID       { return 0 }
func (h *host) Now() event.Time               { return 0 }
func (h *host) Stats() *txnproto.ControlStats { return &h.stats }

func (h *host) Blocked(tx *txnproto.Txn, key txnproto.Key, on []txnproto.TxnID) {
	h.blocked = append(h.blocked, fmt.Sprintf("%v for %v over %d", tx.ID, on, key))
}

// open returns n transactions, T1 in slot 0 and so on.
func open(n int) []*txnproto.Txn {
	txns := make([]*txnproto.Txn, n)
	for i := range txns {
		txns[i] = &txnproto.Txn{Info: txnproto.Info{ID: txnproto.TxnID(i + 1)}, Slot: i}
	}
	return txns
}

// released returns who is to be asked again when tx releases: "T2 T3".
func released(l *List, tx *txnproto.Txn) string {
	var names []string
	for _, w := range l.Release(tx) {
		names = append(names, w.Tx.ID.String())
	}
	return strings.Join(names, " ")
}

func expect(t *testing.T, what, got, want string) {
	t.Helper()
	if got != want {
		t.Errorf("%s: %q, want %q", what, got, want)
	}
}

func TestWaitersAreReleasedInOrderOfArrival(t *testing.T) {
	h := &host{}
	l, txns := New(h), open(4)
	op := &txnproto.Op{Key: 7}
	if v := l.Wait(txns[2], op, txns[0], 7); !v.IsWaiting() {
		t.Errorf("the verdict is %v", v)
	}
	l.Wait(txns[1], nil, txns[0], 8)
	l.Wait(txns[3], op, txns[1], 9)
	expect(t, "blocked", strings.Join(h.blocked, ", "), "T3 for [T1] over 7, T2 for [T1] over 8, T4 for [T2] over 9")
	if s := h.stats; s.QueueCount != 3 || s.QueueSum != 1+2+1 || s.QueueMax != 2 {
		t.Errorf("%d waits, lengths %d in sum, %d at most", s.QueueCount, s.QueueSum, s.QueueMax)
	}
	ws := l.Release(txns[0])
	if len(ws) != 2 || ws[0] != (Waiter{txns[2], op}) || ws[1] != (Waiter{txns[1], nil}) {
		t.Errorf("released: %v", ws)
	}
	expect(t, "after T1 again", released(&l, txns[0]), "")
	expect(t, "after T2", released(&l, txns[1]), "T4")
}

func TestLeave(t *testing.T) {
	for _, c := range []struct {
		leaves int
		want   string
	}{{1, "T3 T4"}, {2, "T2 T4"}, {3, "T2 T3"}} {
		l, txns := New(&host{}), open(4)
		for _, tx := range txns[1:] {
			l.Wait(tx, nil, txns[0], 0)
		}
		if !l.Leave(txns[c.leaves]) || l.Leave(txns[c.leaves]) {
			t.Errorf("%v waits once", txns[c.leaves].ID)
		}
		expect(t, "the others", released(&l, txns[0]), c.want)
	}
}

func TestAWaiterEndsWhileItWaits(t *testing.T) {
	l, txns := New(&host{}), open(4)
	l.Wait(txns[1], nil, txns[0], 0)
	l.Wait(txns[2], nil, txns[0], 0)
	l.Wait(txns[3], nil, txns[1], 0)
	expect(t, "after T2, which waited for T1", released(&l, txns[1]), "T4")
	// Its slot goes to another transaction.
	txns[1] = &txnproto.Txn{Info: txnproto.Info{ID: 5}, Slot: 1}
	l.Wait(txns[1], nil, txns[0], 0)
	expect(t, "after T1", released(&l, txns[0]), "T3 T5")
}

func TestWhoIsAskedAgainMayWaitAgain(t *testing.T) {
	l, txns := New(&host{}), open(3)
	l.Wait(txns[1], nil, txns[0], 0)
	l.Wait(txns[2], nil, txns[0], 0)
	for _, w := range l.Release(txns[0]) {
		l.Wait(w.Tx, w.Op, txns[0], 0) // it has not let go of everything
	}
	expect(t, "at its end", released(&l, txns[0]), "T2 T3")
}

func TestMistakesPanic(t *testing.T) {
	for name, wait := range map[string]func(l *List, txns []*txnproto.Txn){
		"for itself": func(l *List, txns []*txnproto.Txn) { l.Wait(txns[0], nil, txns[0], 0) },
		"twice": func(l *List, txns []*txnproto.Txn) {
			l.Wait(txns[1], nil, txns[0], 0)
			l.Wait(txns[1], nil, txns[2], 0)
		},
	} {
		t.Run(name, func(t *testing.T) {
			defer func() {
				if recover() == nil {
					t.Error("it does not panic")
				}
			}()
			l := New(&host{})
			wait(&l, open(3))
		})
	}
}

// Whoever held the lock that all want has a long queue behind it, one after the other:
// the memory must not be that of a long queue for each.
func TestMemoryDoesNotGrow(t *testing.T) {
	const clients = 100
	h := &host{}
	l, txns := New(h), open(clients)
	round := func() {
		for _, holder := range txns {
			for _, tx := range txns {
				if tx != holder {
					l.Wait(tx, nil, holder, 0)
				}
			}
			if n := len(l.Release(holder)); n != clients-1 {
				t.Fatalf("%d are released", n)
			}
		}
		h.blocked = h.blocked[:0]
	}
	round()
	places, released := cap(l.places), cap(l.released)
	round()
	if l.waiting != 0 || cap(l.places) != places || cap(l.released) != released || places > 2*clients || released > 2*clients {
		t.Errorf("%d wait; room for %d places and %d released", l.waiting, cap(l.places), cap(l.released))
	}
}
