package nodes

import (
	"testing"
	"time"

	"interleave/txnproto"
)

// TestBankUnderTwoPhaseLocking runs thousands of transfers over three shards
// through the whole of clients, network, hosts and the quorum model.
func TestBankUnderTwoPhaseLocking(t *testing.T) {
	for _, replicas := range []int{1, 3} {
		p := guard(&txnproto.Protocol{Name: "test-2pl", New: newTestLocks}, t.Errorf)
		w := newWorld(t, setup{seed: 7, replicas: replicas, protocol: p})
		w.clients.Start()
		w.loop.RunUntil(w.loop.Now().Add(2 * time.Second))
		w.finish()
		if n := len(w.seen.committed); n < 3000 {
			t.Errorf("%d commits in 2 s", n)
		}
		if w.seen.reasons[txnproto.WaitDie] == 0 {
			t.Error("nothing died: the test has no contention")
		}
	}
}

// TestSameSeedSameRun compares two runs event for event.
func TestSameSeedSameRun(t *testing.T) {
	run := func(seed uint64) (uint64, int, txnproto.TxnID) {
		w := newWorld(t, setup{seed: seed})
		w.clients.Start()
		w.loop.RunUntil(w.loop.Now().Add(200 * time.Millisecond))
		events, ended := w.loop.Processed(), w.seen.ended
		var last txnproto.TxnID
		for txn := range w.seen.committed {
			last = max(last, txn)
		}
		w.finish()
		return events, ended, last
	}
	e1, n1, l1 := run(3)
	e2, n2, l2 := run(3)
	if e1 != e2 || n1 != n2 || l1 != l2 {
		t.Errorf("%d events, %d ended, %v last; the second time %d, %d, %v", e1, n1, l1, e2, n2, l2)
	}
	if e3, _, _ := run(4); e3 == e1 {
		t.Error("another seed gives as many events: the seed does nothing")
	}
}

// Once the pools are warm, sessions, messages, hosts, commits, the quorum log and the store
// allocate almost nothing. The slow tests cover every protocol.
func TestRequestsRarelyAllocate(t *testing.T) {
	checkAllocations(t, &txnproto.Protocol{Name: "grant-all", New: newGrantAll}, 50)
	checkAllocations(t, txnproto.MustProtocol("2pl"), 10)
}

// checkAllocations allows one allocation for so many requests.
func checkAllocations(t *testing.T, p *txnproto.Protocol, requests float64) {
	t.Helper()
	checkAllocationsIn(t, setup{protocol: p}, requests)
}

func checkAllocationsIn(t *testing.T, s setup, requests float64) {
	t.Helper()
	w := newWorld(t, s)
	w.seen.light = true
	w.clients.Start()
	// A step goes on if no request has ended, because a deadlock stalls postgres for its deadlock_timeout of 1 s.
	run := func() {
		before, limit := w.seen.ended, w.loop.Now().Add(1500*time.Millisecond)
		for w.seen.ended == before && w.loop.Now() < limit {
			w.loop.RunUntil(w.loop.Now().Add(100 * time.Millisecond))
		}
	}
	for range 10 {
		run()
	}
	before := w.seen.ended
	allocs := testing.AllocsPerRun(5, run)
	if n := float64(w.seen.ended-before) / 6; n < 100 || allocs > n/requests {
		t.Errorf("%s: %v allocations for %v requests", s.protocol.Name, allocs, n)
	}
}
