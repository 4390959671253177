package deadlock

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
	"interleave/txnproto/locking/lockmode"
)

// Several shards report random wait queues, whose locks gain new holders. Each shard's reports arrive
// in order, interleaved with those of the others. The cycles through each reported wait are broken, so
// a plain depth-first search must find none at the end.
func TestDetectorMissesNoCycle(t *testing.T) {
	const shards, keys, txns = 3, 2, 14
	type request struct {
		txn   txnproto.TxnID
		mode  lockmgr.Mode
		epoch uint64
	}
	var alike []txnproto.Key // keys that collide in detector.expanded
	for k := txnproto.Key(0); len(alike) < shards*keys; k++ {
		if hashKey(k) == 0 {
			alike = append(alike, k)
		}
	}
	for seed := range uint64(6000) {
		r := rand.New(rand.NewPCG(seed, 1))
		d := newDetector(new(txnproto.Work), Youngest)
		tell := make([][]txnproto.PeerMessage, shards)
		var holders, queues [shards * keys][]request
		say := func(k int, w request) {
			m := txnproto.PeerMessage{Kind: msgWait, Txn: w.txn}
			for _, o := range slices.Concat(holders[k], queues[k]) {
				if o.txn == w.txn {
					break
				}
				if !lockmode.Compatible(o.mode, w.mode) {
					m.Txns = append(m.Txns, o.txn)
				}
			}
			m.Args = [6]uint64{argEpoch: w.epoch, argKey: uint64(k), argFlags: uint64(rowOnly)}
			if w.mode == lockmgr.X {
				m.Args[argFlags] |= uint64(blockedByAll)
			}
			if seed%4 < 2 {
				m.Args[argFlags] |= uint64(refreshed)
			}
			if seed%2 == 0 {
				m.Args[argKey] = uint64(alike[k])
			}
			tell[k/keys] = append(tell[k/keys], m)
		}
		hold := func(k int) { // adds a holder that neither holds nor waits for k
			h := request{txn: txnproto.TxnID(r.IntN(txns) + 1), mode: []lockmgr.Mode{lockmgr.S, lockmgr.S, lockmgr.X}[r.IntN(3)]}
			if slices.ContainsFunc(slices.Concat(holders[k], queues[k]), func(o request) bool { return o.txn == h.txn }) {
				return
			}
			holders[k] = append(holders[k], h)
			for _, w := range queues[k] {
				if !lockmode.Compatible(h.mode, w.mode) {
					say(k, w)
				}
			}
		}
		for k := range holders {
			hold(k)
		}
		for i, txn := range r.Perm(txns) {
			k := r.IntN(len(queues))
			w := request{txnproto.TxnID(txn + 1), []lockmgr.Mode{lockmgr.S, lockmgr.X, lockmgr.X}[r.IntN(3)], uint64(i)}
			if !slices.ContainsFunc(holders[k], func(o request) bool { return o.txn == w.txn }) {
				queues[k] = append(queues[k], w)
				say(k, w)
			}
			if r.IntN(3) == 0 {
				hold(r.IntN(len(holders)))
			}
		}
		for left := shards; left > 0; {
			s := r.IntN(shards)
			if len(tell[s]) == 0 {
				left = 0
				for _, ms := range tell {
					left += len(ms)
				}
				continue
			}
			at, addsPath := d.addWait(txnproto.ShardID(s), &tell[s][0])
			tell[s] = tell[s][1:]
			for addsPath && d.findCycle(at) {
				v := d.cycle[r.IntN(len(d.cycle))]
				d.nodes[v.node].waits[v.wait].aborting = true
			}
		}
		if err := d.verifyAcyclic(func(*wait, txnproto.TxnID) bool { return true }); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
	}
}

func TestOvertakingAQueueNeedsNoSearch(t *testing.T) {
	const waiter, holder, overtaker, other = 1, 2, 3, 4
	d := newDetector(new(txnproto.Work), Youngest)
	report := func(txn txnproto.TxnID, blockers ...txnproto.TxnID) bool {
		_, addsPath := d.addWait(1, &txnproto.PeerMessage{Kind: msgWait, Txn: txn, Txns: blockers, Args: [6]uint64{argFlags: uint64(refreshed)}})
		return addsPath
	}
	if !report(holder, other) || !report(waiter, holder) {
		t.Error("a first report needs a search")
	}
	if report(waiter, holder, overtaker) {
		t.Error("a new blocker that is running needs no search")
	}
	if report(other, waiter); !report(waiter, holder, overtaker, other) {
		t.Error("a new blocker that is waiting needs a search")
	}
}

func TestCandidateSurvivesEncoding(t *testing.T) {
	want := Candidate{Txn: 7, FirstTS: 9, Locks: 1<<20 - 1, Ops: 1<<20 - 2, Hits: 1<<16 - 3, Priority: 254}
	if got := unpackCandidate(want.Txn, uint64(want.FirstTS), want.packCost()); got != want {
		t.Errorf("decoded %+v, want %+v", got, want)
	}
}
