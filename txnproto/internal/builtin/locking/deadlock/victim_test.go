package deadlock

import (
	"slices"
	"testing"

	"interleave/txnproto"
	"interleave/txnproto/internal/builtin/locking/lockmgr"
)

// Two transactions tie under each policy. T1 and T2 are attempts of the oldest request, and T9 and T10 of the youngest.
// Among the others, the lower ID belongs to the younger request.
func TestVictimOfEachPolicy(t *testing.T) {
	var cycle []*lockmgr.Txn
	for _, c := range []Candidate{
		// ID, first timestamp, locks, operations, hits, priority
		{1, 10, 5, 5, 5, 0},
		{2, 10, 5, 5, 5, 0},
		{3, 70, 4, 5, 5, 1},
		{4, 60, 4, 5, 5, 0},
		{5, 50, 5, 4, 5, 1},
		{6, 40, 5, 4, 5, 0},
		{7, 30, 5, 5, 4, 1},
		{8, 20, 5, 5, 4, 1},
		{9, 80, 5, 5, 5, 1},
		{10, 80, 5, 5, 5, 1},
	} {
		txn := &lockmgr.Txn{ID: c.Txn, Tx: &txnproto.Txn{Info: txnproto.Info{FirstTS: c.FirstTS, Hits: c.Hits, Priority: c.Priority}}}
		txn.Tx.Ops = c.Ops
		txn.Keys = slices.Grow(txn.Keys, c.Locks)[:c.Locks]
		cycle = append(cycle, txn)
	}
	for want, policy := range map[txnproto.TxnID]VictimPolicy{
		10: Youngest, 1: Oldest, 3: FewestLocks, 5: LeastWork, 7: FewestHits, 4: LowestPriority(Youngest), 6: LowestPriority(LeastWork),
	} {
		for start, a := range cycle {
			if got := policy.Choose(slices.Concat(cycle[start:], cycle[:start])).ID; got != want {
				t.Errorf("starting at %v, the victim is %v, want %v", a.ID, got, want)
			}
			for _, b := range cycle {
				x, y := policy(CandidateOf(a), CandidateOf(b)), policy(CandidateOf(b), CandidateOf(a))
				if x && y || (x || y) != (a != b) {
					t.Errorf("the policy that chooses %v is not a strict order of %v and %v", want, a.ID, b.ID)
				}
			}
		}
	}
}

func TestEncodedCostsSaturate(t *testing.T) {
	huge := Candidate{Locks: 1 << 30, Ops: 1 << 30, Hits: 1 << 30}
	if got, want := unpackCandidate(0, 0, huge.packCost()), (Candidate{Locks: 0xfffff, Ops: 0xfffff, Hits: 0xffff}); got != want {
		t.Errorf("decoded %+v, want %+v", got, want)
	}
}
