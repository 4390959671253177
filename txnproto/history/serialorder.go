package history

import (
	"cmp"
	"slices"
)

// serialOrder is a candidate serial order of the committed nodes, with the edges that contradict
// it. If every edge points forward, the order is a topological sort and the graph is acyclic.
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
	// rank holds the position of each node. If it is nil, a node's position is its number.
	rank []uint32
	// backFrom holds, for each position, the last position that has an edge back to it, or 0. It is
	// nil if no edge points backward.
	backFrom []uint32
}

// bestSerialOrder tries two candidate orders: commit order and TxnID order. It returns the one whose
// intervals contain fewer transactions, and the number of edges in the graph. It skips TxnID order if the
// intervals of commit order are short.
func bestSerialOrder(g *dsg) (order serialOrder, edges int) {
	byCommit, edges := trySerialOrder(g, nil)
	// Searching short intervals is cheaper than another pass over all edges.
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

// trySerialOrder tests every edge against the order that rank gives, and also counts the edges.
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

// eachInterval visits the first and last position of each interval, in order.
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

// covered returns the number of positions in all intervals.
func (o serialOrder) covered() (n uint32) {
	o.eachInterval(func(first, last uint32) { n += last - first + 1 })
	return n
}

// selectIntervals selects the nodes of the intervals in order, with one group for each interval.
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
