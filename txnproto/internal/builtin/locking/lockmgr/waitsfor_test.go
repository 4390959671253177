package lockmgr

import (
	"math/rand/v2"
	"slices"
	"testing"

	"interleave/txnproto"
)

// hotRow is a lock table in which all transactions request one row.
type hotRow struct {
	graph WaitsFor
	txns  []*Txn
}

func newHotRow() *hotRow {
	return &hotRow{graph: WaitsFor{table: &Table{Work: &txnproto.Work{}, entries: []*Entry{nil}}}}
}

// arrive makes a new transaction request the row.
func (h *hotRow) arrive(m Mode) *Txn {
	t := newTxn(len(h.txns))
	t.ID, h.txns = txnproto.TxnID(len(h.txns)+1), append(h.txns, t)
	h.graph.table.Txns = h.txns
	h.request(t, m)
	return t
}

func (h *hotRow) request(t *Txn, m Mode) {
	if r := h.graph.table.Acquire(t, 0, Lock{Row: m}); r != nil {
		t.Wait.Request = r
	}
}

func TestNewExclusiveWaiterVisitsOnlyTheHolder(t *testing.T) {
	const waiters = 2000
	h := newHotRow()
	for range waiters {
		h.arrive(X)
	}
	last := h.arrive(X)
	if n := len(h.graph.BlockerIDs(last.Wait.Request)); n != waiters {
		t.Errorf("%d blockers, want %d", n, waiters)
	}
	if cycle := h.graph.FindCycle(last); cycle != nil {
		t.Errorf("a cycle of %d transactions in one queue", len(cycle))
	}
	if steps := h.graph.table.Work.Steps; steps != waiters {
		t.Errorf("charged %d steps, want one for each of %d blockers", steps, waiters)
	}
	if i := slices.IndexFunc(h.txns[1:waiters], func(t *Txn) bool { return t.Visited != 0 }); i >= 0 {
		t.Errorf("waiter %d was visited", i+1)
	}
}

// T1 holds row 0 and waits for row 1, which T2 holds. T2 and then T3 wait for row 0. Moving T3 ahead of T2 closes the
// cycle T3 → T1 → T2 → T3.
func TestCycleThroughAReorderedQueue(t *testing.T) {
	h := newHotRow()
	t1, t2, t3 := h.arrive(X), h.arrive(X), h.arrive(X)
	table := h.graph.table
	table.Force(t2, 1, Lock{Row: X})
	t1.Wait.Request = table.Acquire(t1, 1, Lock{Row: X})
	if cycle := h.graph.FindCycle(t3); cycle != nil {
		t.Fatalf("T3 is last in the queue, but on a cycle of %d transactions", len(cycle))
	}
	table.Reorder(t3.Wait.Request.Entry, []*Request{t3.Wait.Request, t2.Wait.Request})
	if cycle := h.graph.FindCycle(t3); !slices.Equal(cycle, []*Txn{t2, t1, t3}) {
		t.Errorf("got a cycle of %d transactions, want T2, T1 and T3", len(cycle))
	}
}

// In a plain queue FindCycle counts edges instead of following them. A queue that is marked as reordered
// gets the full search, which must charge the same.
func TestPlainQueueIsChargedAsIfSearched(t *testing.T) {
	for seed := range uint64(100) {
		rng, h := rand.New(rand.NewPCG(seed, 1)), newHotRow()
		modes := [][]Mode{{S, X}, {S, S, S, X}, {S, U, X}, {IS, IX, S, SIX, X}}[seed%4]
		for range 40 {
			h.arrive(modes[rng.IntN(len(modes))])
		}
		for _, txn := range h.txns {
			if !txn.Waiting() {
				continue
			}
			var steps []uint64
			for _, reordered := range []bool{false, true} {
				txn.Wait.Request.Entry.queue.reordered, h.graph.table.Work.Steps = reordered, 0
				checkBlockerIDs(t, &h.graph, txn.Wait.Request)
				h.graph.FindCycle(txn)
				steps = append(steps, h.graph.table.Work.Steps)
			}
			if steps[0] != steps[1] {
				t.Fatalf("seed %d: %v is charged %d steps, but the search takes %d", seed, txn.ID, steps[0], steps[1])
			}
		}
	}
}

// Expand must charge for all edges and reach all blockers, but return each waiter once per mode.
func TestExpandAgreesWithBlockers(t *testing.T) {
	modes := []Mode{S, S, U, X}
	for seed := range uint64(200) {
		rng, h := rand.New(rand.NewPCG(seed, 1)), newHotRow()
		for range 60 {
			h.arrive(modes[rng.IntN(len(modes))])
			switch other := h.txns[rng.IntN(len(h.txns))]; {
			case rng.IntN(4) > 0:
			case other.Waiting():
				h.graph.table.cancel(other.Wait.Request)
				other.Wait.Request = nil
			default:
				h.request(other, X)
			}
			if last := h.txns[len(h.txns)-1]; last.Waiting() {
				checkBlockerIDs(t, &h.graph, last.Wait.Request)
			}
		}
		h.graph.NewSearch()
		returned := map[*Txn]int{}
		for _, i := range rng.Perm(len(h.txns)) {
			if !h.txns[i].Waiting() {
				continue
			}
			r, work := h.txns[i].Wait.Request, h.graph.table.Work
			work.Steps = 0
			for _, b := range h.graph.Expand(r) {
				if returned[b]++; b.Waiting() && !b.Wait.Request.Upgrade && returned[b] > 3 {
					t.Fatalf("seed %d: %v was returned %d times for three modes", seed, b.ID, returned[b])
				}
			}
			want := r.AppendBlockers(nil)
			if work.Steps != uint64(len(want)) || slices.ContainsFunc(want, func(b *Txn) bool { return returned[b] == 0 }) {
				t.Fatalf("seed %d: %v was charged %d steps for %d blockers, or one is missing", seed, r.Txn.ID, work.Steps, len(want))
			}
		}
	}
}

// searchFrom expands every waiter that it reaches, and returns the other transactions and the number of expansions.
func (h *hotRow) searchFrom(start *Txn, first func(*Request) []*Txn) (holders []*Txn, expansions int) {
	search, expand := h.graph.NewSearch(), first
	h.graph.table.Work.Steps = 0
	for frontier := []*Txn{start}; expansions < len(frontier); expansions++ {
		for _, b := range expand(frontier[expansions].Wait.Request) {
			switch {
			case b.Visited == search:
			case b.Waiting():
				frontier = append(frontier, b)
			default:
				holders = append(holders, b)
			}
			b.Visited = search
		}
		expand = h.graph.Expand
	}
	return holders, expansions
}

func TestExpandWithinKeyIsChargedAsIfSearched(t *testing.T) {
	for seed := range uint64(100) {
		rng, h := rand.New(rand.NewPCG(seed, 1)), newHotRow()
		modes, work := [][]Mode{{X}, {S, X}, {S, S, S, X}, {S, U, X}}[seed%4], h.graph.table.Work
		for range 30 {
			last := h.arrive(modes[rng.IntN(len(modes))])
			if !last.Waiting() {
				continue
			}
			want, _ := h.searchFrom(last, h.graph.Expand)
			steps := work.Steps
			got, expansions := h.searchFrom(last, h.graph.ExpandWithinKey)
			if !slices.Equal(got, want) || work.Steps != steps {
				t.Fatalf("seed %d: %d holders in %d steps, want %d in %d", seed, len(got), work.Steps, len(want), steps)
			}
			if expansions > 2 && !slices.Contains(modes, U) {
				t.Fatalf("seed %d: %d waiters were expanded, want at most 2", seed, expansions)
			}
		}
	}
}

// The third and fourth transactions arrive out of order. Once they have left, the queue is no longer searched.
func TestFavouriteOfASortedQueueNeedsNoSearch(t *testing.T) {
	const n = 200
	h, comparisons := newHotRow(), 0
	rank := func(slot int32) int32 {
		if slot == 2 || slot == 3 {
			return 5 - slot
		}
		return slot
	}
	table := h.graph.table
	table.SetGranting("rank", Order(func(a, b *Txn) bool {
		comparisons++
		return rank(a.Slot) < rank(b.Slot)
	}))
	for range n {
		h.arrive(X)
	}
	for i := range int32(n) {
		next := h.txns[rank(i)]
		if next.Waiting() {
			t.Fatalf("%v still waits after %d releases", next.ID, i)
		}
		(&Release{table: table, KeepGaps: true}).All(next)
	}
	if comparisons > 5*n {
		t.Errorf("%d comparisons for %d waiters", comparisons, n)
	}
}

func checkBlockerIDs(t *testing.T, g *WaitsFor, r *Request) {
	t.Helper()
	var want []txnproto.TxnID
	for _, b := range r.AppendBlockers(nil) {
		if !slices.Contains(want, b.ID) {
			want = append(want, b.ID)
		}
	}
	if got := g.BlockerIDs(r); !slices.Equal(got, want) {
		t.Fatalf("the blockers of %v are %v, want %v", r.Txn.ID, got, want)
	}
}

// In a queue that is sorted by age, BlockerIDs filters the modes instead of following the links. Upgrades can stand
// anywhere in such a queue, and each of their transactions must still be named once.
func TestBlockersInAnOrderedQueue(t *testing.T) {
	for seed := range uint64(60) {
		rng, h := rand.New(rand.NewPCG(seed, 2)), newHotRow()
		ages := rng.Perm(30)
		h.graph.table.Precedes = func(a, b *Txn) bool { return ages[a.ID-1] > ages[b.ID-1] }
		modes := [][]Mode{{S, S, X}, {S, U, X}, {IS, IX, S, SIX, X}}[seed%3]
		for range ages {
			h.arrive(modes[rng.IntN(len(modes))])
		}
		if first := h.txns[0]; seed%2 == 1 {
			h.request(first, X)
		}
		for _, txn := range h.txns {
			if txn.Waiting() {
				checkBlockerIDs(t, &h.graph, txn.Wait.Request)
			}
		}
	}
}
