package history

import (
	"cmp"
	"slices"
)

// serialOrder is a candidate serial order of the committed transactions, with the edges that contradict that
// order. If every edge points forward, the order is a topological sort and the graph is acyclic.
//
// Otherwise a cycle can lie only where edges point backward. A cycle must get from its latest position
// back to its earliest, so its backward edges together span every position in between. The cycle
// therefore lies within one interval: a maximal range of positions that overlapping backward edges cover.
//
//	position   0   1   2   3   4   5   6   7
//	backward       ◀───────┘           ◀───┘
//	edges              ◀───────┘
//	intervals      [1 ........ 4]      [6  7]
type serialOrder struct {
	// rank maps a transaction's index in the txnTable to its position in the serial order. If rank is nil, the
	// position equals the index.
	rank []uint32
	// backFrom[p] is the latest position in the order that has a backward edge to position p, or 0 if there is no
	// such edge. The slice is nil if no edge points backward.
	backFrom []uint32
}

// bestSerialOrder tries two candidate orders: commit order and TxnID order. It returns the order in which backward
// edges span fewer transactions (see serialOrder), and the number of edges in the graph. It skips TxnID order if
// the backward edges of commit order span few transactions.
func bestSerialOrder(g *dsg) (order serialOrder, edges int) {
	byCommit, edges := trySerialOrder(g, nil)
	// If the backward edges span few transactions, searching those transactions for cycles is cheaper than trying
	// a second order, which takes another pass over all edges.
	if byCommit.covered() <= g.txns.committed/8 {
		return byCommit, edges
	}
	// Timestamp protocols serialize transactions in the order in which they began, which is usually the
	// order of their ids.
	byID, _ := trySerialOrder(g, rankBy(g.txns.ids[:g.txns.committed]))
	if byID.covered() < byCommit.covered() {
		return byID, edges
	}
	return byCommit, edges
}

// trySerialOrder returns the serialOrder with the given ranks (see serialOrder.rank), after finding the edges that
// point backward in that order. It also returns the total number of edges in g.
func trySerialOrder(g *dsg, rank []uint32) (order serialOrder, edges int) {
	var backFrom []uint32
	g.eachEdge(func(e edge) {
		edges++
		from, to := e.from, e.to
		if rank != nil {
			from, to = rank[from], rank[to]
		}
		if from < to {
			return
		}
		if backFrom == nil {
			backFrom = make([]uint32, g.txns.committed)
		}
		backFrom[to] = max(backFrom[to], from)
	})
	return serialOrder{rank: rank, backFrom: backFrom}, edges
}

// valid reports whether every edge points forward.
func (o serialOrder) valid() bool { return o.backFrom == nil }

// eachInterval calls visit for each maximal range of positions that overlapping backward edges cover, in ascending
// order. It passes the first and last position of the range.
func (o serialOrder) eachInterval(visit func(first, last uint32)) {
	for i := uint32(0); i < uint32(len(o.backFrom)); i++ {
		if o.backFrom[i] <= i {
			continue
		}
		first, last := i, o.backFrom[i]
		for i = first + 1; i <= last; i++ {
			last = max(last, o.backFrom[i])
		}
		i = last
		visit(first, last)
	}
}

// covered returns the number of transactions whose position lies within the span of some backward edge.
func (o serialOrder) covered() (n uint32) {
	o.eachInterval(func(first, last uint32) { n += last - first + 1 })
	return n
}

// selectIntervals returns the transactions that may lie on a cycle, in serial order. These are the transactions
// within the span of some backward edge. The result groups them by interval, which is a maximal range of positions
// that overlapping backward edges cover. No cycle spans two intervals.
//
// REQUIRES: o.valid() is false, that is, some edge points backward.
func (o serialOrder) selectIntervals() *selection {
	s := newSelection(uint32(len(o.backFrom)), o.covered())
	var nodeAt []uint32
	if o.rank != nil {
		nodeAt = invert(o.rank)
	}
	group := uint32(0)
	o.eachInterval(func(first, last uint32) {
		for p := first; p <= last; p++ {
			node := p
			if nodeAt != nil {
				node = nodeAt[p]
			}
			s.add(node, group)
		}
		group++
	})
	return s
}

// rankBy returns the position that each element of values would have after a stable sort.
func rankBy[T cmp.Ordered](values []T) []uint32 {
	order := make([]uint32, len(values))
	for i := range order {
		order[i] = uint32(i)
	}
	slices.SortStableFunc(order, func(a, b uint32) int { return cmp.Compare(values[a], values[b]) })
	return invert(order)
}

func invert(permutation []uint32) []uint32 {
	inverse := make([]uint32, len(permutation))
	for i, v := range permutation {
		inverse[v] = uint32(i)
	}
	return inverse
}
