package history

import (
	"slices"
	"sort"
)

// timeline defines the real-time order: T1 precedes T2 if T1 ended before T2 began.
type timeline struct {
	// The slices begin and end hold the times of each committed transaction, at the transaction's index in the
	// txnTable.
	begin, end []Time
	// rank maps a transaction's index in the txnTable to its index in order of end time. rank is nil if the two
	// orders are the same.
	rank []uint32
}

func newTimeline(g *dsg) *timeline {
	t := &timeline{}
	t.begin, t.end = g.source.times()
	if !slices.IsSorted(t.end) {
		t.rank = rankBy(t.end)
	}
	return t
}

// addTimeVertices returns g with the real-time order added. An edge for each ordered pair would take quadratic space.
// Instead, each of the n vertices u gets a time vertex n+u, which stands for the end time of u. There is an edge from
// u to its time vertex, and from each time vertex to the next one. Each transaction also has an incoming edge from
// the last time vertex before its begin.
//
//	T1          T2    ┌───▶ T3      T1 and T2 overlap, and T3 began after both had ended.
//	▼           ▼     │     ▼
//	end(T1) ──▶ end(T2) ──▶ end(T3)
//
// The argument sel divides the transactions into groups such that no cycle spans two groups, so edges are added only
// within a group. For two transactions in one group, the added edges form a path from the first to the second if and
// only if the first ended before the second began.
//
// REQUIRES: g was built from sel, and the vertices of each group are consecutive and in the order of their end times.
func (t *timeline) addTimeVertices(g *adjacency, sel *selection) *adjacency {
	n := uint32(len(g.node))
	// beginsAfter[u] lists the transactions for which u is the last transaction to end before they begin. Each of
	// them gets an incoming edge from the vertex that represents the end time of u.
	beginsAfter := make([][]uint32, n)
	for lo := uint32(0); lo < n; {
		hi := lo + 1
		for hi < n && sel.group[hi] == sel.group[lo] {
			hi++
		}
		group := g.node[lo:hi]
		for u := lo; u < hi; u++ {
			begin := t.begin[g.node[u]]
			endedBefore := sort.Search(len(group), func(i int) bool { return t.end[group[i]] >= begin })
			if endedBefore > 0 {
				last := lo + uint32(endedBefore) - 1
				beginsAfter[last] = append(beginsAfter[last], u)
			}
		}
		lo = hi
	}

	out := &adjacency{node: append(slices.Clone(g.node), g.node...), first: make([]uint32, 1, 2*n+1)}
	for u := range n {
		out.arcs = append(out.arcs, g.arcsOf(u)...)
		out.arcs = append(out.arcs, newArc(n+u, RealTime))
		out.first = append(out.first, uint32(len(out.arcs)))
	}
	for u := range n {
		if u+1 < n && sel.group[u+1] == sel.group[u] {
			out.arcs = append(out.arcs, newArc(n+u+1, RealTime))
		}
		for _, later := range beginsAfter[u] {
			out.arcs = append(out.arcs, newArc(later, RealTime))
		}
		out.first = append(out.first, uint32(len(out.arcs)))
	}
	return out
}

// txnVertices returns the number of vertices in g that represent transactions. g must be a result of addTimeVertices,
// so its other vertices represent the end times of those transactions.
func txnVertices(g *adjacency) uint32 { return uint32(len(g.node) / 2) }

// closeRealTimeCycle builds a cycle from a first edge and a path back, as closeCycle does, but in a graph that
// addTimeVertices has returned. It omits the vertices that represent end times. It also merges consecutive real-time
// edges into one, since the real-time order is transitive.
func closeRealTimeCycle(g *adjacency, from, firstArc uint32, pathBack []uint32) cycle {
	var c cycle
	previous := from // the last vertex that is a transaction
	for _, i := range append([]uint32{firstArc}, pathBack...) {
		to, kind := g.arcs[i].to(), g.arcs[i].kind()
		if to >= txnVertices(g) {
			continue
		}
		if n := len(c); kind == RealTime && n > 0 && c[n-1].kind == RealTime {
			c[n-1].to = g.node[to]
		} else {
			c = append(c, link{g.node[previous], g.node[to], kind})
		}
		previous = to
	}
	return c.normalize()
}
