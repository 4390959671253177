package deadlock

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/internal/testutil/suite"
	"interleave/txnproto"
)

// exclusiveQueue reports the waits for one exclusive lock to a detector.
type exclusiveQueue struct {
	d        *detector
	txns     []txnproto.TxnID // the holder, then the waiters
	reported map[txnproto.TxnID][]txnproto.TxnID
	last     txnproto.TxnID
}

func newExclusiveQueue(waiters int) *exclusiveQueue {
	q := &exclusiveQueue{
		d: newDetector(new(txnproto.Work), Youngest), txns: []txnproto.TxnID{1}, last: 1,
		reported: map[txnproto.TxnID][]txnproto.TxnID{},
	}
	for range waiters {
		q.arrive()
	}
	return q
}

func (q *exclusiveQueue) arrive() {
	q.last++
	q.txns = append(q.txns, q.last)
	q.report(len(q.txns) - 1)
}

func (q *exclusiveQueue) report(i int) {
	q.reported[q.txns[i]] = slices.Clone(q.txns[:i])
	q.d.addWait(1, &txnproto.PeerMessage{Kind: msgWait, Txn: q.txns[i], Txns: q.txns[:i]})
}

// leave ends the transaction at position i. If that is the holder, the first waiter is granted.
func (q *exclusiveQueue) leave(i int) {
	ended := q.txns[max(i, 1)]
	q.d.endWait(1, ended, 0)
	delete(q.reported, ended)
	q.txns = slices.Delete(q.txns, i, i+1)
}

func TestDetectorStoresAQueueInLinearSpace(t *testing.T) {
	const waiters = 1000
	q := newExclusiveQueue(waiters)
	for range 2 * waiters {
		q.leave(0)
		q.arrive()
	}
	if stored := storedEdges(q.d); stored > 2*waiters { // the waiters, and the blockers of the first that have ended since
		t.Errorf("%d edges are stored for %d waiters", stored, waiters)
	}
}

// Readers wait only for writers, and release their locks in any order.
func TestDetectorStoresAMixedQueueInLinearSpace(t *testing.T) {
	const waiters = 500
	type request struct {
		txn      txnproto.TxnID
		writer   bool
		blockers []txnproto.TxnID
	}
	rng, d := rand.New(rand.NewPCG(1, 1)), newDetector(new(txnproto.Work), Youngest)
	var queue []request // the holders, then the waiters
	for txn := txnproto.TxnID(1); txn < 4*waiters; txn++ {
		r := request{txn: txn, writer: rng.IntN(3) == 0}
		for _, ahead := range queue {
			if r.writer || ahead.writer {
				r.blockers = append(r.blockers, ahead.txn)
			}
		}
		m := txnproto.PeerMessage{Kind: msgWait, Txn: txn, Txns: r.blockers}
		if r.writer {
			m.Args[argFlags] = uint64(blockedByAll)
		}
		d.addWait(1, &m)
		if queue = append(queue, r); len(queue) > waiters {
			holder := rng.IntN(max(slices.IndexFunc(queue, func(r request) bool { return r.writer }), 1))
			d.endWait(1, queue[holder].txn, 0)
			queue = slices.Delete(queue, holder, holder+1)
		}
	}
	for _, r := range queue {
		checkEdges(t, d, r.txn, r.blockers)
	}
	if stored := storedEdges(d); stored > 6*waiters { // two sequences, and short prefixes
		t.Errorf("%d edges are stored for %d waiters", stored, waiters)
	}
	if err := d.verifyNodes(); err != nil {
		t.Error(err)
	}
}

func storedEdges(d *detector) (stored int) {
	for _, n := range d.nodes {
		stored += int(n.refs)
	}
	return stored
}

// checkEdges verifies that the edges of txn on shard 1 are those that it has reported.
func checkEdges(t *testing.T, d *detector, txn txnproto.TxnID, want []txnproto.TxnID) {
	t.Helper()
	edges := slices.Collect(d.nodes[d.index.Get(txnproto.Key(txn))].waitOn(1).blockers.all())
	if !slices.EqualFunc(edges, want, func(b nodeID, id txnproto.TxnID) bool { return d.nodes[b].Txn == id }) {
		t.Fatalf("the edges of %v differ from its report", txn)
	}
}

func TestSharedEdgeListsKeepTheirReports(t *testing.T) {
	for seed := range suite.Choose[uint64](t, 6, 20) {
		rng, q := rand.New(rand.NewPCG(seed, 1)), newExclusiveQueue(2*minSharedEdges)
		for step := 0; len(q.txns) > 1; step++ {
			switch waiter, dice := 1+rng.IntN(len(q.txns)-1), rng.IntN(20); {
			case dice == 0:
				q.leave(waiter)
			case dice == 1:
				q.leave(len(q.txns) - 1)
			case dice == 2:
				q.report(waiter)
			case dice < 12 && step < 200:
				q.arrive()
			default:
				q.leave(0)
			}
			if err := q.d.verifyNodes(); err != nil {
				t.Fatalf("seed %d, step %d: %v", seed, step, err)
			}
			for _, txn := range q.txns[1:] {
				checkEdges(t, q.d, txn, q.reported[txn])
			}
		}
		if n := q.d.index.Len(); n != 0 {
			t.Errorf("seed %d: %d nodes are left", seed, n)
		}
	}
}
